// The topics of events_subscribe, and the form of each event's `data`. The reference prints them.
import { z } from 'zod';
import type { Topic } from '../../rpc/src/protocol/events.js';
import { headerFields } from '../../rpc/src/methods/block.js';
import {
  accountText,
  flag,
  hash,
  integer,
  list,
  marketId,
  text,
} from '../../rpc/src/methods/forms.js';
import { receiptLine } from '../../rpc/src/methods/leaves/schemas.js';

const id = hash('id of the transaction or boundary step');
const height = integer('block height');
const account = accountText("the event's account");

const marketEvent = z.object({
  type: text('kind of the transaction, or `system` for a boundary step'),
  step: text('name of the boundary step, such as `clear` or `settle`').optional(),
  parked: flag('present if the step was not executed').optional(),
  market: marketId,
  period: integer('delivery period; times `periodMs`, it is its start in chain ms').nullable(),
  id,
  height,
  price: integer('mean price of that energy, rounded to the tick; null: no trade')
    .nullable()
    .optional(),
  energyWh: integer('energy that this event traded').optional(),
});

interface TopicForms {
  readonly summary: string;
  readonly forms: readonly z.ZodObject[];
}

export const EVENT_FORMS: Readonly<Record<Topic, TopicForms>> = {
  headers: {
    summary: 'One event for each block.',
    forms: [z.object({ hash: hash('hash of the header'), ...headerFields })],
  },
  blocks: {
    summary: 'One event for each block.',
    forms: [
      z.object({
        hash: hash('hash of the header'),
        height,
        time: headerFields.time,
        transactions: list(id).describe('ids of its boundary steps, then of its transactions'),
      }),
    ],
  },
  market: {
    summary:
      'One event for each transaction or boundary step of a market; `market:ID` selects one ' +
      'market. Each `clear` step, and any other event that makes trades, has `price` and ' +
      '`energyWh`. A period can trade in several events, for example in a `continuous` market ' +
      'or a large auction: add them up. In a `metered` market, the last `settle` step has the ' +
      "period's total, for as long as the node keeps the period. Events count a resold right " +
      'again, and do not subtract a contract that is cancelled later. They leave out residual ' +
      "sharing, ties, a listing's later periods, and contracts that another market settles. " +
      "`market_prices` has each period's final figures.",
    forms: [marketEvent],
  },
  account: {
    summary:
      'One event for each transaction that an account has sent, and one for each event in a ' +
      'receipt; `account:ID` selects one account.',
    forms: [
      z.object({
        type: z.literal('transaction'),
        account,
        id,
        kind: text('kind of the transaction'),
        code: text('OK, or the code that says why it had no effect'),
        height,
      }),
      z.object({
        type: z.literal('line'),
        account,
        id,
        height,
        line: receiptLine.pick({ kind: true, fields: true, before: true, after: true }),
      }),
    ],
  },
};

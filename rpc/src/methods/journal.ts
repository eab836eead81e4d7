// account_journal: what moved the money of an account. Walks the receipts of final blocks backwards
// (lines.ts); an index by account would make it one look-up: it belongs to the store.
import { z } from 'zod';
import { printAccount } from '../../../core/src/ids.js';
import { isLineOf } from '../../../core/src/receipt.js';
import { account, accountText, bytes, flag, integer, list, paged, signed, text } from './forms.js';
import { refused } from './hide.js';
import { type LineAt, lineAt, linesOf, scanLines } from './lines.js';
import { method } from './method.js';
import { scanMovements } from './movements.js';
import { showLine } from './show.js';

const entry = lineAt.extend({
  type: text('why money moved'),
  market: text('empty: no market'),
  period: integer('delivery period'),
  counterparty: accountText('the other party').nullable(),
  available: signed('change of the available balance'),
  locked: signed('change of the locked balance'),
  cause: bytes('id of the transaction or boundary step'),
  after: z.object({
    available: signed('available balance at that point'),
    locked: signed('locked balance at that point'),
  }),
});

export const journalMethods = {
  account_journal: method({
    scope: 'read',
    household: true,
    summary: "Lists an account's journal entries, newest first.",
    params: z.strictObject({
      account: account('the account'),
      ...linesOf,
      movements: flag('only top-ups, payouts and transfers, which is faster').optional(),
    }),
    result: paged({ entries: list(entry) }),
    run: (view, { account: of, movements, ...query }) =>
      movements
        ? scanMovements(view, { account: of, ...query }, entryView)
        : scanLines(view, query, (line, at) =>
            isLineOf(line, 'entry', of) ? entryView(line, at) : undefined,
          ),
    forHomes(answer, sight, { account: of }) {
      if (sight.home(printAccount(of))) return answer;
      throw refused('the journal of this account');
    },
    hidden: "A household's token gets only the journal of its own accounts.",
  }),
};

function entryView(line: Uint8Array, at: LineAt): z.output<typeof entry> {
  const { fields, after } = showLine(line);
  const { type, market, period, counterparty, available, locked, cause } = fields;
  return {
    ...at,
    type: String(type),
    market: String(market),
    period: period as bigint,
    counterparty: counterparty === '' ? null : String(counterparty),
    available: available as bigint,
    locked: locked as bigint,
    cause: cause as Uint8Array,
    after,
  };
}

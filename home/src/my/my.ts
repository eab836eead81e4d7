// What a home tells its owner, and what it does for them: behind it the page of the desk, and
// programs. Three have it: `busbar home`, each home of the demo, and a home in a browser. What the
// chain holds is not here: that is asked with the methods of a node, and proved.
//
// These schemas are the truth: types, checks and docs/reference/home.md follow from them.
// Everything is JSON as it goes over the line: energies in Wh, money in base units, prices in base
// units per kWh and chain times in ms, as decimal strings.
import { z } from 'zod';
import {
  account,
  accountText,
  bytes,
  flag,
  hash,
  integer,
  list,
  marketId,
  named,
  side,
  signed,
  text,
} from '../../../rpc/src/methods/forms.js';
import type { Scope } from '../../../rpc/src/server/access.js';
import type { Encoded } from '../../../rpc/src/protocol/encode.js';
import type { AgentEvent } from '../agent/events.js';
import { REMARKS } from '../agent/remarks.js';
import { QUIET_REASONS } from '../agent/sentences.js';
import { CONDITION_NAMES } from '../alerts/conditions.js';
import type { PhoneMethods } from '../phones/methods.js';

const terms = z.object({
  sellFrom: integer('never sells below; null: whatever is better than the grid').nullable(),
  buyUpTo: integer('never buys above; null: likewise').nullable(),
  onlyGreen: flag('buys of green sellers and of the grid alone'),
  paused: flag('trades nothing new; the meter is read as ever'),
  reserve: integer('money that trading leaves on the account'),
});

const flow = z.object({
  at: integer('when it was measured, chain ms'),
  importW: integer('from the street into the home, W'),
  exportW: integer('out of the home'),
  roofW: integer('of the roof; missing: nobody measures it').optional(),
  batteryW: signed('above 0 out of the battery, below into it; missing likewise').optional(),
  neighboursW: integer('the part of import or export that neighbours have a contract for'),
});

const node = z.object({
  name: text('of the node'),
  state: z
    .enum(['asked', 'spare', 'away', 'lied'])
    .describe('whether it is the one that is asked, or why not'),
  why: text('code of what it told that does not hold, or of why it does not serve').optional(),
});

const home = z.object({
  keeper: z.enum(['home', 'demo', 'browser']).describe('who holds the keys and trades'),
  name: text('of the home'),
  account: accountText('of the home'),
  now: integer('chain time, ms'),
  rate: z.number().describe('how much faster than life the chain runs'),
  chain: z.object({
    id: hash('of the chain'),
    name: text('of the community'),
    currency: text('of its money'),
    priceDecimals: z.number().describe('of prices; money has three more'),
    timeZone: text('in which its days begin'),
  }),
  market: z
    .object({
      id: marketId,
      mechanism: text('how it trades'),
      periodMs: integer('of a delivery period'),
    })
    .nullable()
    .describe('that settles the meter; null: none does, or it is not known yet'),
  terms,
  flow: flow.nullable().describe('what flows now; null: nobody measures it'),
  attention: list(
    z.object({
      about: z.enum(CONDITION_NAMES),
      text: text('in English; a page has words of its own'),
    }),
  ).describe('what needs a person'),
  nodes: list(node).describe('those that the home may ask'),
});

const period = z.object({
  start: integer('of the delivery period, or of the day, chain ms'),
  state: z
    .enum(['planned', 'running', 'counted', 'settled', 'substitute', 'missing'])
    .describe(
      'planned: a forecast; running: what was counted so far; counted by the meter; settled; ' +
        'substitute: settled without a reading; missing: over, and the meter said nothing yet',
    ),
  importWh: integer('from the street'),
  exportWh: integer('into the street'),
  roofWh: integer('of the roof; missing: nobody measures it').optional(),
  batteryWh: signed('above 0 out of the battery, below into it; missing likewise').optional(),
  soldWh: integer('to neighbours: by contract until it is settled'),
  boughtWh: integer('from neighbours, likewise'),
  money: signed('income positive; null: not settled').nullable(),
  gridOnly: signed('the same with the grid alone').nullable(),
});

const expected = z.object({
  start: integer('of the delivery period, chain ms'),
  likelyWh: signed('on average; above 0: fed in, below 0: taken'),
  lowWh: signed('it is less one time in ten'),
  highWh: signed('it is more one time in ten'),
});

const plan = z.object({
  market: marketId,
  start: integer('of the delivery period, chain ms'),
  until: integer('until when the owner can change it, chain ms'),
  side: side.nullable().describe('null: it neither sells nor buys'),
  energyWh: integer('of the bid; of a trade what was traded'),
  price: integer('at least, or at most; of a trade on average'),
  state: z
    .enum(['planned', 'sent', 'traded', 'untraded', 'none'])
    .describe('not sent yet; stands or is sealed; traded; found nobody; nothing'),
  by: z.enum(['home', 'owner']).describe('whose wish it is'),
  why: z
    .enum(QUIET_REASONS)
    .nullable()
    .describe('why it does nothing; null: it has something over, or needs something'),
  lasts: integer(
    'until when more is over, or needed, by its forecast; null: it cannot tell',
  ).nullable(),
});

/** An event of the agent (agent/events.ts), as JSON. */
export type MyNews = Encoded<AgentEvent> & { readonly id: string };

const news = named(
  'id, atMs, startMs, market, and by `what`: bid, quiet, traded, untraded, shared, limits, ' +
    'right, void, forfeited, lostOpening, auction, auctionDiffers, refused, ownFile',
) as unknown as z.ZodType<MyNews, MyNews>;

export interface MyMethodOf<P extends z.ZodObject, R extends z.ZodType> {
  readonly scope: Scope;
  readonly summary: string;
  readonly params: P;
  readonly result: R;
}

const method = <P extends z.ZodObject, R extends z.ZodType>(
  definition: MyMethodOf<P, R>,
): MyMethodOf<P, R> => definition;

const none = z.strictObject({});

export const MY_METHODS = {
  my_home: method({
    scope: 'read',
    summary: 'The home now: what flows, on which terms it trades, and what needs a person.',
    params: none,
    result: home,
  }),
  my_periods: method({
    scope: 'read',
    summary: 'What the home used, gave, paid and earned, period by period; later ones by forecast.',
    params: z.strictObject({
      from: integer('chain ms'),
      to: integer('chain ms, not included'),
      by: z.literal('day').describe('sums of days; default: single delivery periods').optional(),
    }),
    result: z.object({ periods: list(period) }),
  }),
  my_forecasts: method({
    scope: 'read',
    summary: 'What the home expected of periods that have begun, when a bid for them was due.',
    params: z.strictObject({ from: integer('chain ms'), to: integer('chain ms, not included') }),
    result: z.object({ forecasts: list(expected) }),
  }),
  my_plan: method({
    scope: 'read',
    summary: 'What the home does or will do in the next delivery periods, and why.',
    params: none,
    result: z.object({ plans: list(plan) }),
  }),
  my_news: method({
    scope: 'read',
    summary: 'What the home did, and what came of it: newest first, some days back.',
    params: z.strictObject({
      before: text('id of an event: those before it').optional(),
      limit: integer('how many at most').optional(),
    }),
    result: z.object({ news: list(news) }),
  }),
  my_terms: method({
    scope: 'trade',
    summary: 'Changes some of the terms and keeps the rest.',
    params: z.strictObject(terms.partial().shape),
    result: z.object({
      terms,
      remarks: list(z.enum(REMARKS)).describe('on terms that limit nothing, or leave nothing'),
    }),
  }),
  my_wish: method({
    scope: 'trade',
    summary: 'Buys or sells by hand in a period to come, in place of what the home would do.',
    params: z.strictObject({
      start: integer('of the delivery period, chain ms'),
      market: marketId.describe('default: the one that settles the meter').optional(),
      side: z
        .enum(['sell', 'buy', 'auto'])
        .nullable()
        .describe('null: neither, and an order that stands is cancelled; auto: the home decides'),
      energyWh: integer('to sell or buy').optional(),
      price: integer('at least, or at most').optional(),
    }),
    result: z.object({ plan }),
  }),
  my_send: method({
    scope: 'trade',
    summary: "Signs a transaction with the owner's key and hands it in; tx_get tells the rest.",
    params: z.strictObject({
      kind: text('of the transaction: transactions.md'),
      body: named(
        'its fields by name: integers as decimal strings, bytes as hex, accounts as bb1...',
      ),
    }),
    result: z.object({ id: hash('of the transaction') }),
  }),
  my_agree: method({
    scope: 'trade',
    summary:
      'Signs the terms of a contract for the other party, and leaves the signature at the nodes: ' +
      'who has both lists it with my_send (list, count 1, no note).',
    params: z.strictObject({
      market: marketId,
      period: integer('delivery period'),
      seller: account('who sells'),
      buyer: account('who buys'),
      energyWh: integer('of the contract'),
      price: integer('per kWh'),
    }),
    result: z.object({ signature: bytes('over the terms', 64) }),
  }),
  my_blame: method({
    scope: 'trade',
    summary: 'Says that a node told what does not hold: another one is asked from now on.',
    params: z.strictObject({
      node: text('its name, as `toldBy` of its answer'),
      code: text('of what is wrong: BAD_PROOF, BAD_HEADER, ...'),
    }),
    result: z.object({ next: text('who is asked now; null: there is no other').nullable() }),
  }),
};

type Table = typeof MY_METHODS;

/** Questions and answers by the name of the method, as JSON. Only `busbar home` has phones. */
export type MyMethods = PhoneMethods & {
  readonly [M in keyof Table]: {
    readonly params: z.input<Table[M]['params']>;
    readonly result: z.input<Table[M]['result']>;
  };
};

/** Whoever trades for a household: questions as code has them, answers as JSON. */
export type MyKeeper = {
  readonly [M in keyof Table]: (
    asked: z.output<Table[M]['params']>,
  ) => MyMethods[M]['result'] | Promise<MyMethods[M]['result']>;
};

export type MyHomeAnswer = z.input<typeof home>;
export type MyTerms = z.input<typeof terms>;
export type MyFlow = z.input<typeof flow>;
export type MyPeriod = z.input<typeof period>;
export type MyExpected = z.input<typeof expected>;
export type MyPlan = z.input<typeof plan>;
export type MyWish = MyMethods['my_wish']['params'];
/** A transaction that the owner wants signed and sent. */
export type MyDraft = MyMethods['my_send']['params'];
export type MyRemark = (typeof REMARKS)[number];

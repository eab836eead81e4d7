// The methods for a member's own programs, and for managing their tokens. Only `busbar home` serves
// them. As in my/my.ts, integers are decimal strings in base units, and times are chain ms.
import { z } from 'zod';
import {
  MY_MAX_EVENTS,
  MY_MAX_ORIGINS,
  MY_MAX_PROGRAM_NAME,
  MY_MAX_WAIT_MS,
} from '../../../core/src/programLimits.js';
import {
  count,
  flag,
  integer,
  list,
  marketId,
  side,
  signed,
  text,
} from '../../../rpc/src/methods/forms.js';
import { forfeited, method, news, outcome, requestKey } from './forms.js';

const order = z.object({
  id: text('id of the order'),
  program: text('name of the program that placed it; null: the member').nullable(),
  market: marketId,
  start: integer('start of the delivery period, chain ms'),
  until: integer('deadline for cancelling or replacing the order, chain ms'),
  side,
  energyWh: integer('energy ordered'),
  price: integer('price limit per kWh'),
  state: z
    .enum(['placed', 'revealed', 'filled', 'unmatched', 'cancelled', 'replaced', 'refused'])
    .describe('placed: the home has stored it and sends it in time; filled: wholly or in part'),
  isFinal: flag('false: the state can still change, even that of a cancelled or refused order'),
  filledWh: integer('energy traded; 0 until the order is filled'),
  filledPrice: integer('average price of its trades; null: not filled').nullable(),
  code: text('error code of a refused order; otherwise null').nullable(),
  outcome: outcome.describe('how a final order ended, unless it was withdrawn').optional(),
  forfeited,
  gain: signed('with an outcome: money more than was expected without a bid').optional(),
});

const program = z.object({
  id: text('id of the token'),
  name: text('name that the member gave the program'),
  dailyLimit: integer('money that it may commit in a day; null: it may only read').nullable(),
  spentToday: integer('money that counts towards the limit today'),
  origins: list(text('web origin')).describe('web pages that may use the token in a browser'),
  since: integer('when the token was created, UTC ms'),
  lastUsed: integer('when the token was last used, UTC ms; null: never').nullable(),
});

const stamp = {
  cursor: text('pass this to my_events to continue after this event'),
  at: integer('when the home recorded the event, chain ms'),
};

export const myEvent = z.discriminatedUnion('type', [
  z.object({ type: z.literal('order'), ...stamp, order }).describe('an order has changed'),
  z
    .object({
      type: z.literal('price'),
      ...stamp,
      market: marketId,
      start: integer('start of the delivery period, chain ms'),
      price: integer('mean price of all trades; null: no trade').nullable(),
      energyWh: integer('energy that the whole market traded'),
    })
    .describe("a period's result, as a node reports it"),
  z
    .object({
      type: z.literal('balance'),
      ...stamp,
      available: integer('money that is free'),
      locked: integer('money that orders and trades have locked'),
    })
    .describe("the member's balance has changed"),
  z.object({ type: z.literal('news'), ...stamp, news }).describe('an entry of my_news'),
]);

const orderId = z.string().max(64).describe('id of the order');
const ownMarket = marketId.describe("default: the market that settles the home's meter").optional();
const waitMs = (until: string) =>
  count(`wait up to so many ms (at most ${MY_MAX_WAIT_MS}) until ${until}; default: 0`).optional();

const units = {
  currency: text('currency of the community'),
  priceDecimals: z.number().describe('decimal places of prices: with 4, "2500" is 0.25 per kWh'),
  moneyDecimals: z.number().describe('decimal places of money: with 7, "2500000" is 0.25'),
};

export const PROGRAM_METHODS = {
  my_balance: method({
    scope: 'read',
    summary: "Returns the member's proved balance, and the units of prices and money.",
    params: z.strictObject({}),
    result: z.object({
      available: signed('money that is free'),
      locked: integer('money that orders and trades have locked'),
      arrears: integer('money that the member owes'),
      ...units,
    }),
  }),
  my_market: method({
    scope: 'read',
    summary: "Returns a market's prices and limits, and the next period that takes an order.",
    params: z.strictObject({ market: ownMarket }),
    result: z.object({
      market: marketId,
      mechanism: text('mechanism of the market'),
      periodMs: integer('length of a delivery period, ms'),
      ...units,
      retail: integer("the grid's selling price per kWh"),
      feedIn: integer("the grid's buying price per kWh"),
      tick: integer('the price of an order is a multiple of this'),
      minOrderWh: integer('smallest order'),
      maxBuyWh: integer('largest purchase that the grid connection allows'),
      maxSellWh: integer('largest sale that the grid connection allows'),
      next: z
        .object({
          start: integer('start of the delivery period, chain ms'),
          until: integer('deadline for its orders, chain ms'),
          forecastWh: signed('expected export, negative for import; null: unknown').nullable(),
        })
        .nullable()
        .describe('the default period of my_order; null: the market takes no orders'),
    }),
  }),
  my_order: method({
    scope: 'trade',
    summary:
      "Places an order, which replaces the home's automatic order and the caller's earlier " +
      'order for that period. The home signs, seals and reveals it.',
    params: z.strictObject({
      side,
      energyWh: integer('energy to sell or buy'),
      price: integer(
        'minimum price when selling, maximum price when buying; with `pricing = "internal"`, ' +
          'a buyer pays up to the retail price whatever this says',
      ),
      market: ownMarket,
      start: integer('start of the delivery period, chain ms; default: the next open').optional(),
      key: requestKey.optional(),
    }),
    result: z.object({ order }),
  }),
  my_order_get: method({
    scope: 'read',
    summary: 'Returns an order, and can wait for its result.',
    params: z.strictObject({ id: orderId, waitMs: waitMs('the order is final') }),
    result: z.object({ order }),
  }),
  my_order_cancel: method({
    scope: 'trade',
    summary: 'Cancels an order; the home then places none in that period. Repeating it is safe.',
    params: z.strictObject({ id: orderId }),
    result: z.object({ order }),
  }),
  my_events: method({
    scope: 'read',
    summary:
      `Returns up to ${MY_MAX_EVENTS} events after a cursor, oldest first, without gaps or ` +
      'repeats, also after a restart. Ignore events of unknown types.',
    params: z.strictObject({
      cursor: z.string().max(64).describe('default: after the newest event').optional(),
      waitMs: waitMs('there is an event'),
    }),
    result: z.object({
      events: list(myEvent).describe('the section Events has the fields of each type'),
      cursor: text('pass this to the next call'),
    }),
  }),
  my_program: method({
    scope: 'read',
    summary: "Returns the name, limit and spending of the caller's token.",
    params: z.strictObject({}),
    result: z.object({ program: program.nullable().describe('null: the caller is the member') }),
  }),
};

/** No program may call these. */
export const TOKEN_METHODS = {
  my_programs: method({
    scope: 'trade',
    summary: "Lists the tokens of the member's programs.",
    params: z.strictObject({}),
    result: z.object({ programs: list(program) }),
  }),
  my_program_add: method({
    scope: 'operate',
    summary: 'Creates a token for a program. The home stores only its hash.',
    params: z.strictObject({
      name: z.string().max(MY_MAX_PROGRAM_NAME).describe('name of the program'),
      dailyLimit: program.shape.dailyLimit,
      origins: z
        .array(z.string().max(255))
        .max(MY_MAX_ORIGINS)
        .describe('web pages that may use the token, such as https://panel.example')
        .optional(),
    }),
    result: z.object({ program, token: text('the token, which is never shown again') }),
  }),
  my_program_remove: method({
    scope: 'trade',
    summary: "Revokes a program's token, and withdraws its orders whose deadline has not passed.",
    params: z.strictObject({ id: z.string().max(64).describe('id of the token') }),
    result: z.object({ name: text('name of the program') }),
  }),
};

type Table = typeof PROGRAM_METHODS & typeof TOKEN_METHODS;

/** Parameters and results by method, as JSON. */
export type ProgramMethods = {
  readonly [M in keyof Table]: {
    readonly params: z.input<Table[M]['params']>;
    readonly result: z.input<Table[M]['result']>;
  };
};

export type MyOrder = z.input<typeof order>;
export type MyProgram = z.input<typeof program>;
export type MyEvent = z.input<typeof myEvent>;

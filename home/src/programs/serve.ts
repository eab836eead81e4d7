// The methods of methods.ts for one caller, and the list of what a program's token may call.
import type { z } from 'zod';
import { MONEY_MORE } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { METHODS } from '../../../rpc/src/methods/table.js';
import type { Method, Methods } from '../../../rpc/src/server/method.js';
import { marketOf } from '../../../state/src/chain.js';
import { limitOf } from '../../../state/src/tx/locks.js';
import type { HomeEvents } from '../../../client/src/events.js';
import type { Keeper } from '../../../client/src/my/keeper.js';
import { methodsBy } from '../serve/myMethods.js';
import { MY_METHODS, type MyKeeper } from '../../../client/src/my/my.js';
import {
  PROGRAM_METHODS,
  type ProgramMethods,
  TOKEN_METHODS,
} from '../../../client/src/my/programMethods.js';
import type { Caller } from './orders.js';
import type { Programs } from './programs.js';
import type { ProgramToken } from './tokens.js';

interface ServeOptions {
  readonly programs: Programs;
  readonly keeper: Keeper;
  readonly events: Pick<HomeEvents, 'tell'>;
  readonly proveBalance: () => Promise<
    Readonly<Record<'available' | 'locked' | 'arrears', bigint>>
  >;
}

export interface ProgramAccess {
  /** The methods of methods.ts as the member calls them. */
  readonly methods: Methods;
  /** Returns what the token with that id gets of the member's methods. Throws RPC_TOKEN. */
  restrict(id: string, all: Methods): Methods;
}

type Handlers<Table extends Readonly<Record<string, { readonly params: z.ZodType }>>> = {
  readonly [M in keyof Table & keyof ProgramMethods]: (
    asked: z.output<Table[M]['params']>,
  ) => ProgramMethods[M]['result'] | Promise<ProgramMethods[M]['result']>;
};

function describeUnits({ options: { home } }: Programs) {
  const { priceDecimals } = home.chain;
  return { currency: home.currency, priceDecimals, moneyDecimals: priceDecimals + MONEY_MORE };
}

async function describeMarket(
  { programs, keeper }: ServeOptions,
  id: string | undefined,
): Promise<ProgramMethods['my_market']['result']> {
  const usual = programs.getMarket(id);
  const { home, agent } = programs.options;
  const next = programs.orders.findNext(usual);
  const market = (next && marketOf(home.chain, usual.id, next.start / usual.periodMs)) ?? usual;
  const connection = agent()?.account ?? { pMaxImportW: 0n, pMaxExportW: 0n };
  const span = next && { from: next.start, to: next.start + 1n };
  const [period] = span === undefined ? [] : (await keeper.my_periods(span)).periods;
  const forecastWh = period && String(BigInt(period.exportWh) - BigInt(period.importWh));
  return {
    market: market.id,
    mechanism: market.mechanism,
    periodMs: String(market.periodMs),
    ...describeUnits(programs),
    retail: String(market.params.retail),
    feedIn: String(market.params.feedIn),
    tick: String(market.params.tick),
    minOrderWh: String(market.params.minOrderWh),
    maxBuyWh: String(limitOf(connection, market, 'buy')),
    maxSellWh: String(limitOf(connection, market, 'sell')),
    next:
      next === undefined
        ? null
        : { start: String(next.start), until: String(next.until), forecastWh: forecastWh ?? null },
  };
}

function createHandlers(options: ServeOptions, caller: Caller): Handlers<typeof PROGRAM_METHODS> {
  const { programs } = options;
  const { orders, log, waiting } = programs;
  const wait = <T>(waitMs: number | undefined, read: () => T, isDone: (value: T) => boolean) => {
    const readIfValid = (): T => {
      if (caller !== undefined) programs.options.tokens.get(caller.id);
      return read();
    };
    return waiting.wait({ caller: caller?.id, waitMs, read: readIfValid, isDone });
  };
  return {
    async my_balance() {
      const { available, locked, arrears } = await options.proveBalance();
      return {
        available: String(available),
        locked: String(locked),
        arrears: String(arrears),
        ...describeUnits(programs),
      };
    },
    my_market: ({ market }) => describeMarket(options, market),
    my_order: (asked) => ({ order: programs.act(() => orders.place(caller, asked)) }),
    my_order_cancel: ({ id }) => ({ order: programs.act(() => orders.cancel(caller, id)) }),
    my_order_get: ({ id, waitMs }) =>
      wait(
        waitMs,
        () => ({ order: orders.get(id) }),
        ({ order }) => order.isFinal,
      ),
    my_events({ cursor: given, waitMs }) {
      const cursor = given ?? programs.act(() => log.read().cursor);
      return wait(
        waitMs,
        () => log.read(cursor),
        ({ events }) => events.length > 0,
      );
    },
    my_program: () => ({ program: caller === undefined ? null : programs.describe(caller) }),
  };
}

function createTokenHandlers({ programs, events }: ServeOptions): Handlers<typeof TOKEN_METHODS> {
  const { tokens } = programs.options;
  return {
    my_programs: () => ({ programs: tokens.all.map((token) => programs.describe(token)) }),
    my_program_add(asked) {
      const { entry, token } = programs.act(() => tokens.add(asked));
      events.tell('news', 'program', `a token was created for the program "${entry.name}"`);
      return { program: programs.describe(entry), token };
    },
    my_program_remove({ id }) {
      const { name } = tokens.remove(id);
      events.tell('news', 'program', `the token of the program "${name}" was revoked`);
      programs.update();
      return { name };
    },
  };
}

/** Any other kind could give away value that the limit cannot count, or the account itself. */
function createSend({ programs, keeper }: ServeOptions, token: ProgramToken): MyKeeper['my_send'] {
  return ({ kind, body, key }) => {
    if (kind !== 'transfer')
      throw new ProtocolError(
        'RPC_TOKEN',
        "a program's token may send only the kind transfer: place orders with my_order",
      );
    return keeper.send({ kind, body, key }, token.id, (signed) =>
      programs.act(() => programs.chargeTransfer(token, signed, signed.body as BodyOf<'transfer'>)),
    );
  };
}

const refuseAlways = (message: string, { params }: Method): Method => ({
  scope: 'read',
  params,
  quick: (given) => given,
  call() {
    throw new ProtocolError('RPC_TOKEN', message);
  },
});

/** Only these tables are open to programs, so a new table of the home is closed to them. */
const READABLE: Readonly<Record<string, Pick<Method, 'scope'>>> = {
  ...METHODS,
  ...MY_METHODS,
  'rpc.discover': { scope: 'read' },
};

/** Restricts the member's methods to what a program may call, and binds them to its token. */
function createProgramMethods(options: ServeOptions, token: ProgramToken, all: Methods): Methods {
  const own = {
    ...methodsBy(PROGRAM_METHODS, createHandlers(options, token)),
    ...methodsBy({ my_send: MY_METHODS.my_send }, { my_send: createSend(options, token) }),
  };
  const restrict = (name: string, method: Method): Method => {
    const allowed = own[name] ?? (READABLE[name]?.scope === 'read' ? method : undefined);
    if (allowed === undefined)
      return refuseAlways(
        `a program's token may not call ${name}; it may read, order with my_order, and transfer ` +
          'with my_send',
        method,
      );
    if (allowed.scope !== 'read' && token.dailyLimit === null)
      return refuseAlways('this token may only read: create one with a daily limit', method);
    return {
      ...allowed,
      call(context, params) {
        // A request may have begun before the token was revoked.
        options.programs.options.tokens.get(token.id);
        return allowed.call(context, params);
      },
    };
  };
  return Object.fromEntries(Object.entries(all).map(([name, one]) => [name, restrict(name, one)]));
}

export const createProgramAccess = (options: ServeOptions): ProgramAccess => ({
  methods: {
    ...methodsBy(PROGRAM_METHODS, createHandlers(options, undefined)),
    ...methodsBy(TOKEN_METHODS, createTokenHandlers(options)),
  },
  restrict: (id, all) =>
    createProgramMethods(options, options.programs.options.tokens.get(id), all),
});

// Puts a connection to a node together.
import { toHex } from '../../../core/src/bytes.js';
import { asHash } from '../../../core/src/hash.js';
import { PUBLIC_KEY_BYTES, parseAccount, printAccount } from '../../../core/src/ids.js';
import { RPC_ANSWER_MS } from '../../../core/src/limits.js';
import { parseClock } from '../../../client/src/agent/clock.js';
import { configOf } from '../../../client/src/marketConfig.js';
import { repeatWhileBusy } from '../../../rpc/src/client/busy.js';
import { accountOf, bytesOf } from '../../../client/src/sending/transactions.js';
import { createUnits } from '../amounts.js';
import { ProtocolError } from '../errors.js';
import { listOrders, listTrades } from '../history.js';
import { type MarketNow, MarketReader } from '../markets.js';
import type { NodeClient, NodeOptions, NodeReader } from './types.js';
import { parseTransfer, refuse } from '../requests.js';
import { type Call, type ConnectOptions, createCall, MAX_TIMER_MS } from '../transport.js';
import type { Signer, Store } from '../types.js';
import { createVerifyEvent } from '../verifying.js';
import { sleep } from '../waiting.js';
import { watchJournal } from './journal.js';
import { Orders } from './orders.js';
import { Sender } from './sender.js';
import { findNextPeriod, refreshClock, type Session } from './session.js';

type Chain = Omit<Session, 'signer' | 'account' | 'store'>;

function describeMarket({ parameters, clock }: Chain, id: string | undefined): MarketNow {
  const found = parameters.markets.find((market) => id === undefined || market.id === id);
  if (found === undefined) throw new ProtocolError('UNKNOWN_MARKET', `unknown market ${id}`);
  const { period, deadlineMs } = findNextPeriod(configOf(found), clock);
  const periodMs = Number(found.periodMs);
  const nextMs = Number(period) * periodMs;
  const nowMs = clock.now();
  return { id: found.id, mechanism: found.mechanism, periodMs, nowMs, nextMs, deadlineMs };
}

/** A key that has replaced a lost one signs for that key's account. */
async function findAccount({ call, chainId }: Chain, signer: Signer) {
  const { publicKey } = signer ?? {};
  if (!(publicKey instanceof Uint8Array) || publicKey.length !== PUBLIC_KEY_BYTES)
    refuse('signer', `{ publicKey, sign } with a key of ${PUBLIC_KEY_BYTES} bytes`);
  const { account } = await call('account_find', { publicKey: toHex(publicKey) });
  if (account !== null) return parseAccount(account);
  throw new ProtocolError('UNKNOWN_ACCOUNT', "the signer's key belongs to no account here", {
    account: printAccount(accountOf(chainId, publicKey)),
  });
}

const addPrefix = (store: Store, prefix: string): Store => ({
  get: (name) => store.get(prefix + name),
  set: (name, value) => store.set(prefix + name, value),
  delete: (name) => store.delete(prefix + name),
});

function createNodeCall(options: ConnectOptions): Call {
  const [call, { maxBusyMs: maxMs = 0 }] = [createCall(options), options];
  if (!(maxMs >= 0 && maxMs <= MAX_TIMER_MS))
    refuse('maxBusyMs', `a number from 0 to ${MAX_TIMER_MS}`);
  return (method, params, given) =>
    repeatWhileBusy(() => call(method, params, given), {
      maxMs,
      sleep: (ms) => sleep(ms, given?.signal),
    });
}

export async function openNode(options: ConnectOptions | NodeOptions): Promise<NodeReader> {
  const untyped = createNodeCall(options);
  const call = untyped as NodeReader['call'];
  const parameters = await call('chain_parameters', {});
  const chain: Chain = {
    call,
    parameters,
    chainId: asHash(bytesOf(parameters.chainId)),
    clock: parseClock(parameters.clock),
    units: createUnits(Number(parameters.money.priceDecimals)),
    timeoutMs: options.timeoutMs ?? RPC_ANSWER_MS,
  };
  const id = 'signer' in options ? await findAccount(chain, options.signer) : undefined;
  const account = id && printAccount(id);
  const own = account && (await call('account_get', { account })).market;
  const reader = new MarketReader({
    call: untyped,
    units: chain.units,
    rate: chain.clock.rate,
    isStepped: chain.clock.isStepped,
    async fetchMarket(market) {
      await refreshClock(chain);
      return describeMarket(chain, market ?? own ?? undefined);
    },
  });
  const reading: NodeReader = {
    currency: parameters.money.currency,
    call,
    getPrices: (given) => reader.getPrices(given),
    getPeriods: (given) => reader.getPeriods(given),
    watchPrices: (given) => reader.watchPrices(given),
    watchPeriods: (given = {}) => reader.watchPeriods(given, async (periods) => periods),
    verifyEvent: createVerifyEvent(untyped, options),
  };
  if (!('signer' in options) || id === undefined) return reading;
  // An account's id is made of the chain's, so it tells chains apart too.
  const store = addPrefix(options.store ?? new Map<string, string>(), `busbar.${account}.`);
  return addSigning(reading, reader, { ...chain, signer: options.signer, account: id, store });
}

async function addSigning(
  reading: NodeReader,
  reader: MarketReader,
  session: Session,
): Promise<NodeClient> {
  const account = printAccount(session.account);
  const orders = await Orders.open(session);
  const sender = new Sender(session, orders);
  const history = { account, call: session.call as Call, units: session.units, reader };
  return {
    ...reading,
    account,
    getBalance: (options) => reader.getBalance(account, options),
    placeOrder: (order, options = {}) => orders.place(order, options),
    getOrder: async (id) => orders.get(id),
    getOrders: (options = {}) => listOrders(history, options),
    getTrades: (options = {}) => listTrades(history, options),
    send: (tx, options = {}) => sender.send(tx, options),
    transfer: async (request, options = {}) =>
      sender.send({ kind: 'transfer', body: parseTransfer(request, session.units) }, options),
    watchEvents: (options = {}) => watchJournal(session, options),
    close: () => orders.close(),
  };
}

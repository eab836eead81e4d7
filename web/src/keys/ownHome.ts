// A home that lives in a browser: its owner decides each trade, and it signs, opens what was sealed
// and tells what came of it, as `busbar home` does (home/src/run/program.ts), for as long as the
// page is open. It has no meter of its own, so it foresees nothing and bids nothing by itself.
import { toHex } from '../../../core/src/bytes.js';
import { publicKeyOf, sign } from '../../../core/src/ed25519.js';
import type { AccountId, PublicKey } from '../../../core/src/ids.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import { MemoryKeep } from '../../../client/src/agent/keep.js';
import { MeterPast } from '../../../client/src/agent/past.js';
import { DEFAULT_TERMS } from '../../../client/src/agent/terms.js';
import { type Wallet, walletOf } from '../../../client/src/agent/wallet.js';
import { ProvenState } from '../../../client/src/verify/state.js';
import { HomeEvents } from '../../../client/src/events.js';
import { submitToNodes } from '../../../client/src/my/hand.js';
import { Keeper } from '../../../client/src/my/keeper.js';
import type { Nodes } from '../../../client/src/nodes.js';
import { Outbound } from '../../../client/src/trading/outbound.js';
import { Trading } from '../../../client/src/trading/trading.js';
import type { Headers } from '../belief/headers.js';
import type { BrowserKeep } from './kept.js';
import { KeptNews } from './keptNews.js';
import { newestOf } from './newest.js';
import { OwnTerms } from './ownTerms.js';
import { getTimeZone } from '../../../client/src/timeZone.js';

const monotonic = (): number => performance.now();

interface OwnKey {
  readonly seed: Uint8Array;
  /** undefined: its id is made of the key. */
  readonly account: AccountId | undefined;
}

export const walletIn = ({ seed, account }: OwnKey, name: string, { chain }: HomeChain): Wallet => {
  const secret = { seed, account, publicKey: publicKeyOf(seed) as PublicKey };
  const keyPair = () => ({
    publicKey: secret.publicKey,
    sign: (message: Uint8Array) => sign(seed, message),
  });
  // Its meter signs for itself, elsewhere: nothing here reads one.
  const keys = { name, owner: secret, meter: secret };
  return walletOf(keys, { chainId: chain.chainId, backend: { keyPair } });
};

export interface OwnHomeOptions {
  readonly wallet: Wallet;
  readonly home: HomeChain;
  readonly headers: Headers;
  readonly events: HomeEvents;
  readonly nodes: Nodes;
  readonly keep: BrowserKeep;
}

/** How long a node has for what it took, wall ms. */
const PATIENCE_MS = 3000;
/** Accounts change without their owners, as when money is paid in; wall ms. */
const LOOK_MS = 10_000;

export interface OwnHome {
  readonly keeper: Keeper;
  readonly terms: OwnTerms;
}

/** Begins at once, and ends with the worker. */
export async function liveIn(options: OwnHomeOptions): Promise<OwnHome> {
  const { wallet, home, headers, events, nodes, keep } = options;
  const news = new KeptNews(keep);
  const outbound = new Outbound({
    ...{ nodes, now: monotonic, patienceMs: PATIENCE_MS },
    onRefused({ kind, about }, code) {
      if (about !== undefined)
        news.note({ what: 'refused', kind, code, atMs: home.clock.now(), ...about });
    },
  });
  const state = new ProvenState({
    belief: newestOf(headers, nodes),
    nodes,
    home,
  });
  const trading = new Trading({
    ...{ home, state, outbound, keep, events, nodes, account: wallet.id, now: monotonic },
    past: new MeterPast(new MemoryKeep()),
    agent: {
      ...{ wallet, isByHand: true, terms: () => DEFAULT_TERMS },
      forecast: () => undefined,
      strategy: () => undefined,
      tell(event) {
        // Of every period without a wish.
        if (event.what !== 'quiet' || event.why !== 'owner') news.note(event);
      },
    },
  });
  const turn = (): void => {
    void trading.turn();
    setTimeout(turn, trading.turnMs);
  };
  // From then on it is known in which market it trades.
  await trading.turn();
  turn();
  setInterval(() => trading.hurry(), LOOK_MS);
  const terms = new OwnTerms(trading);
  return { keeper: keeperOf(options, { trading, news, terms }), terms };
}

interface Living {
  readonly trading: Trading;
  readonly news: KeptNews;
  readonly terms: OwnTerms;
}

function keeperOf(options: OwnHomeOptions, { trading, news, terms }: Living): Keeper {
  const { wallet, home, events, nodes } = options;
  const { chain, currency, clock } = home;
  const { priceDecimals, chainId, markets, consensus } = chain;
  return new Keeper({
    ...{ keeper: 'browser', name: wallet.name, wallet, clock, markets, news },
    past: new MeterPast(new MemoryKeep()),
    chain: {
      ...{ id: toHex(chainId), name: home.name, currency, priceDecimals },
      timeZone: getTimeZone(home),
    },
    maxTxWindowMs: consensus.maxTxWindowMs,
    agent: () => trading.agent,
    async handIn(parcel) {
      const answer = await submitToNodes(nodes, parcel);
      if (answer.status !== 'rejected') trading.send(parcel);
      return answer;
    },
    tellAll: (message) => nodes.tellAll(message),
    market: () => trading.market,
    marketTerms: () => home.chain.terms,
    aside: () => undefined,
    hasReadings: () => trading.hasReadings,
    shown: () => undefined,
    flows: { now: () => undefined },
    billed: (fromMs, toMs) => trading.bill.between(fromMs, toMs),
    terms,
    outage: () => trading.checkOutage(),
    bondRisk: () => trading.bondRisk,
    attention: () => [...events.standing].map(([about, text]) => ({ about, text })),
    nodes: () => [],
    blame: () => undefined,
  });
}

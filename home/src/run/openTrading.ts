// Connects the trading of a running home with its nodes, its folder, its log and its news.
import { randomBytes } from 'node:crypto';
import { present } from '../../../core/src/assert.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { nodeBackend } from '../../../platform/src/crypto/backend.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import { type AgentEvent, needsPerson } from '../../../client/src/agent/events.js';
import { Pace } from '../../../client/src/agent/pace.js';
import type { MeterPast } from '../../../client/src/agent/past.js';
import { describeRefusal, sentenceOf } from '../../../client/src/agent/sentences.js';
import { parseTerms } from '../../../client/src/agent/terms.js';
import type { Wallet } from '../../../client/src/agent/wallet.js';
import type { ProvenState } from '../../../client/src/verify/state.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import { readNodeClock } from '../belief/clocks.js';
import type { RunningDevices } from '../devices/running.js';
import type { HomeEvents } from '../../../client/src/events.js';
import { saveMarketTerms } from '../folder/marketTerms.js';
import { readMoveOut } from '../folder/moveOut.js';
import type { Notebook } from '../folder/notebook.js';
import { homePaths } from '../folder/paths.js';
import type { HomeSettings } from '../folder/settings.js';
import { readTermsFile } from '../folder/terms.js';
import type { Nodes } from '../../../client/src/nodes.js';
import type { OwnFunctions } from '../own.js';
import type { Sources } from '../sources/sources.js';
import { findInclusionCheck } from '../../../client/src/trading/inclusion.js';
import { Outbound } from '../../../client/src/trading/outbound.js';
import { Trading } from '../../../client/src/trading/trading.js';

interface Folder {
  readonly dir: string;
  readonly settings: HomeSettings;
  readonly home: HomeChain;
  readonly keep: Notebook;
  readonly own: OwnFunctions;
  readonly wallet: Wallet;
  readonly events: HomeEvents;
  readonly devices: RunningDevices | undefined;
  readonly sources: Sources | undefined;
  /** Without its meter the home must not bid, even if somebody resumes trading. */
  readonly isMovedOut: boolean;
}

interface Connections {
  readonly state: ProvenState;
  readonly past: MeterPast;
  readonly nodes: Nodes;
  /** Monotonic ms. */
  readonly now: () => number;
  /** Adds an entry to the home's news. */
  readonly note: (event: AgentEvent) => void;
}

/** How long a node has for what it took, as a part of a period and at least, wall ms. */
const PATIENCE_PARTS = 60;
const LEAST_PATIENCE_MS = 3000;

const isDetail = (event: AgentEvent): boolean =>
  ['bid', 'quote', 'quiet', 'untraded', 'tieOffer'].includes(event.what) ||
  ((event.what === 'shared' || event.what === 'tieTraded') && event.energyWh === 0n);

export function logEvent(
  { events, home }: Pick<Folder, 'events' | 'home'>,
  event: AgentEvent,
): void {
  const { currency, chain } = home;
  const text = sentenceOf(event, { currency, priceDecimals: chain.priceDecimals });
  const weight = needsPerson(event) ? 'warning' : isDetail(event) ? 'detail' : 'news';
  events.tell(weight, 'market', text);
}

/** undefined: nothing is sealed there. */
function createPace(
  { clock }: HomeChain,
  market: MarketConfig,
  outbound: Outbound,
): Pace | undefined {
  const window = windowOf(market, 1n as never, 'reveal');
  if (window === undefined) return undefined;
  const windowMs = Number(window.endMs - window.startMs) / clock.rate;
  return new Pace({ windowMs, waits: () => outbound.waitsMs, finalityMs: undefined });
}

export function openTrading(
  folder: Folder,
  { state, past, nodes, now, note }: Connections,
): Trading {
  const { home, keep, events, wallet, own, dir, devices, sources } = folder;
  const periodMs = Math.min(...home.chain.markets.map((one) => Number(one.periodMs)));
  const outbound = new Outbound({
    nodes,
    now,
    findInclusionCheck: (bytes) => findInclusionCheck(home.chain, bytes),
    patienceMs: Math.max(LEAST_PATIENCE_MS, periodMs / home.clock.rate / PATIENCE_PARTS),
    onRefused: ({ kind, about }, code) => {
      events.tell('warning', 'market', describeRefusal(kind, code));
      if (about !== undefined)
        note({ what: 'refused', kind, code, atMs: home.clock.now(), ...about });
    },
  });
  const paces = new Map<string, Pace | undefined>();
  const findPace = (market: MarketConfig): Pace | undefined => {
    if (!paces.has(market.id)) paces.set(market.id, createPace(home, market, outbound));
    return paces.get(market.id);
  };
  const { priceDecimals } = home.chain;
  const termsPath = homePaths(dir).terms;
  const trading: Trading = new Trading({
    home,
    state,
    outbound,
    keep,
    past,
    events,
    now,
    nodes,
    account: wallet.id,
    readNodeClock: (link) => readNodeClock(link, home.clock),
    isVerifier: folder.settings.verify !== false,
    createKeys: () => nodeBackend().keyPair(randomBytes(32)),
    onMarketTerms: (terms) => saveMarketTerms(dir, terms),
    agent: {
      wallet,
      forecast: sources?.addWeather(own.forecast) ?? own.forecast,
      strategy: own.strategy,
      devices: devices?.steward,
      isMovingOut: () => readMoveOut(dir) !== undefined,
      terms: () =>
        parseTerms(
          { ...readTermsFile(termsPath), ...(folder.isMovedOut && { paused: true }) },
          priceDecimals,
        ),
      tell: (event) => {
        const market = home.chain.markets.find(({ id }) => id === event.market);
        // Sitting periods out would cost more than a bond that follows the bid.
        if (event.what === 'forfeited' && event.wasSent && market?.params.bondByBid === false)
          findPace(market)?.lost();
        note(event);
        logEvent(folder, event);
        devices?.steward.note(event);
      },
      isLate: () => findPace(present(trading.market, 'it trades'))?.isLate ?? false,
    },
  });
  return trading;
}

// The keeper of a running home (my/keeper.ts): what it hands to it.
import { toHex } from '../../../core/src/bytes.js';
import { MONEY_MORE, printMinimal } from '../../../core/src/decimal.js';
import type { Steward } from '../../../client/src/agent/devices/steward.js';
import type { Past } from '../../../client/src/agent/past.js';
import { parseTerms as termsIn, type Terms } from '../../../client/src/agent/terms.js';
import type { Wallet } from '../../../client/src/agent/wallet.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { HomeEvents } from '../../../client/src/events.js';
import type { NewsFile } from '../folder/newsFile.js';
import { changeTerms, readTerms, type WrittenTerms } from '../folder/terms.js';
import { submitToNodes } from '../../../client/src/my/hand.js';
import { Keeper } from '../../../client/src/my/keeper.js';
import type { MyHomeAnswer } from '../../../client/src/my/my.js';
import type { Nodes, NodeStanding } from '../../../client/src/nodes.js';
import type { Programs } from '../programs/programs.js';
import { getTimeZone } from '../../../client/src/timeZone.js';
import type { Auditing } from './auditing.js';
import type { Gauge } from './gauge.js';
import type { History } from './history.js';
import { findBilledFromMs } from '../../../client/src/trading/bill.js';
import type { Trading } from '../../../client/src/trading/trading.js';
import type { RunningSignal } from './signal.js';
import { readSavedStatement } from './statements.js';

export interface OwnerOptions {
  readonly dir: string;
  readonly name: string;
  readonly wallet: Wallet;
  readonly home: HomeChain;
  readonly trading: Trading;
  readonly gauge: Pick<Gauge, 'behind' | 'flows' | 'counter'>;
  readonly past: Past;
  readonly news: NewsFile;
  readonly events: HomeEvents;
  readonly nodes: Nodes;
  readonly history: Pick<History, 'days' | 'balance'>;
  readonly programs: Programs;
  readonly priceSignal: Pick<RunningSignal, 'listSlots'>;
  readonly audit: Pick<Auditing, 'summary'>;
  readonly steward: Steward | undefined;
}

export function keeperOf(options: OwnerOptions): Keeper {
  const { dir, name, wallet, home, trading, gauge, past, news, events, nodes } = options;
  const { chain, currency, clock } = home;
  const { priceDecimals, chainId, markets } = chain;
  return new Keeper({
    ...{ keeper: 'home', name, wallet, clock, markets, past, news, flows: gauge.flows },
    chain: {
      ...{ id: toHex(chainId), name: home.name, currency, priceDecimals },
      timeZone: getTimeZone(home),
    },
    maxTxWindowMs: chain.consensus.maxTxWindowMs,
    keep: options.programs.options.keep,
    findProgram: (order) => options.programs.orders.findProgram(order),
    agent: () => trading.agent,
    async handIn(parcel) {
      const answer = await submitToNodes(nodes, parcel);
      if (answer.status !== 'rejected') trading.send(parcel);
      return answer;
    },
    tellAll: (message) => nodes.tellAll(message),
    market: () => trading.market,
    marketTerms: () => home.chain.terms,
    aside: () => gauge.behind.aside,
    ...{ days: options.history.days, steward: options.steward },
    provedBalance: () => options.history.balance.newest,
    readStatement: (month) => readSavedStatement({ dir, nodes }, month),
    hasReadings: () => gauge.counter.newest !== undefined || trading.hasReadings,
    shown: () => gauge.flows.home.newest,
    billed: (fromMs, toMs) => trading.bill.between(fromMs, toMs),
    billedFromMs: () => findBilledFromMs(trading.market, trading.known?.profile.meter),
    terms: {
      read: () => termsIn(readTerms(dir), priceDecimals),
      change: (changes) => void changeTerms(dir, written(changes, priceDecimals)),
    },
    listSignal: () => options.priceSignal.listSlots(),
    audit: () => options.audit.summary,
    outage: () => trading.checkOutage(),
    bondRisk: () => trading.bondRisk,
    attention: () => [...events.standing].map(([about, text]) => ({ about, text })),
    nodes: () => nodes.standing.map(shownNode),
    blame: (node, code) => nodes.blame(node, code),
  });
}

/** As they stand in the file, with prices and money as people write them. */
function written(changes: Partial<Terms>, priceDecimals: number): Partial<WrittenTerms> {
  const { onlyGreen, preferGreen, paused, reserve } = changes;
  const price = (value: bigint | undefined): string | null =>
    value === undefined ? null : printMinimal(value, priceDecimals);
  return {
    ...('sellFrom' in changes && { sellFrom: price(changes.sellFrom) }),
    ...('buyUpTo' in changes && { buyUpTo: price(changes.buyUpTo) }),
    ...(onlyGreen !== undefined && { onlyGreen }),
    ...(preferGreen !== undefined && { preferGreen }),
    ...(paused !== undefined && { paused }),
    ...(reserve !== undefined && { reserve: printMinimal(reserve, priceDecimals + MONEY_MORE) }),
  };
}

function shownNode(node: NodeStanding): MyHomeAnswer['nodes'][number] {
  const { name, isAsked, blamed, troubleCode } = node;
  if (blamed !== undefined) return { name, state: 'lied', why: blamed };
  if (isAsked) return { name, state: 'asked' };
  return troubleCode === undefined
    ? { name, state: 'spare' }
    : { name, state: 'away', why: troubleCode };
}

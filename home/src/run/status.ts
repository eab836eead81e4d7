// How the home is, at a glance: for its owner, and as JSON with decimals as people write them.
import type { Confirmation } from '../../../client/src/confirm/confirmation.js';
import { MONEY_MORE, printFixed, printMinimal } from '../../../core/src/decimal.js';
import { divHalfAway } from '../../../core/src/amount.js';
import { computeCorrectionMoney, type GapCorrection } from '../../../core/src/gapCorrection.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { RunningDevices } from '../devices/running.js';
import type { DeviceStatus } from '../devices/shown.js';
import { type HomeEvents, timeText } from '../../../client/src/events.js';
import type { AuditStatus } from './auditing.js';
import type { ProvedBalance } from '../money/balanceFile.js';
import type { Balance } from '../../../state/src/tables/accounts.js';
import type { Counter } from '../meters/counter.js';
import type { NodeStanding } from '../../../client/src/nodes.js';
import type { Outage } from '../../../client/src/trading/outage.js';
import type { Known, Trading } from '../../../client/src/trading/trading.js';
import { isRealTime, readWallMs } from '../../../client/src/agent/clock.js';
import { explainLoss, type LossReason } from '../../../client/src/my/loss.js';

export interface StatusOptions {
  readonly name: string;
  readonly account: string;
  readonly home: HomeChain;
  readonly isPaused: boolean;
  readonly outage?: Outage | undefined;
  readonly trading: Pick<Trading, 'bondRisk' | 'known' | 'market' | 'bill'>;
  readonly meter: {
    readonly about: string;
    readonly counter: Pick<Counter, 'newest' | 'heardAt'>;
    /** Why its newest value was left out. */
    readonly wrong: string | undefined;
    /** Describes a recent stall. */
    readonly stalled: string | undefined;
    readonly post: unknown;
  };
  readonly devices?: Pick<RunningDevices, 'attention' | 'status'> | undefined;
  readonly sources?: { readonly attention: readonly string[] } | undefined;
  readonly signal?: { readonly attention: readonly string[] };
  readonly nodes: readonly NodeStanding[];
  readonly events: Pick<HomeEvents, 'standing'>;
  readonly url: string | undefined;
  readonly notices?: readonly string[];
  readonly provedBalance?: ProvedBalance | undefined;
  readonly audit?: AuditStatus | undefined;
  readonly confirmation?: Confirmation | undefined;
}

export interface HomeStatus {
  readonly name: string;
  readonly account: string;
  readonly chain: string;
  readonly isPaused: boolean;
  /** Present while trading is interrupted; `since` is in UTC. */
  readonly outage?: { readonly cause: Outage['cause']; readonly since: string };
  /** What needs a person, in words. */
  readonly attention: readonly string[];
  /** Currency; null: nothing is known yet. */
  readonly money: {
    readonly currency: string;
    readonly available: string;
    readonly locked: string;
    readonly arrears: string;
  } | null;
  /** The newest balance whose proof the home keeps in `file`. It outlasts a restart. */
  readonly provedBalance?: NonNullable<HomeStatus['money']> &
    NonNullable<HomeStatus['proved']> & { readonly file: string };
  readonly market: { readonly id: string; readonly mechanism: string } | null;
  /** Of the periods of today that are settled; energies in kWh. */
  readonly today: {
    /** More than with the grid alone. */
    readonly earned: string;
    /** Present if `earned` is negative: what caused that. */
    readonly losses?: readonly LossReason<string>[];
    readonly sold: string;
    readonly bought: string;
  };
  readonly meter: {
    readonly about: string;
    /** kWh, and when that was, UTC. */
    readonly import?: string;
    readonly export?: string;
    readonly heardAt?: string;
    /** Where other programs post what it shows. */
    readonly postTo?: string;
  };
  /** The newest correction of a long gap: times in UTC; a positive amount was credited. */
  readonly correction?: { readonly from: string; readonly to: string; readonly amount: string };
  /** Battery and car, where it plans any. */
  readonly devices?: readonly DeviceStatus[];
  /** Absent in `sharing`. */
  readonly audit?: AuditStatus | undefined;
  /** Absent unless households countersign. */
  readonly confirmation?: (Confirmation & { readonly beginsAt?: string }) | undefined;
  /** The state that money and market were proven in. */
  readonly proved: { readonly height: string; readonly time: string } | null;
  readonly nodes: readonly { readonly name: string; readonly state: string }[];
  /** The nodes that are too old for this program; absent if it has met none. */
  readonly outdatedNodes?: readonly string[];
  /** Where programs of this machine ask the home. */
  readonly url: string | null;
}

/** Midnight where the home is; where the chain's clock runs faster, that of its own days. */
export function todayMs({ clock }: Pick<HomeChain, 'clock'>): number {
  const now = clock.now();
  if (!isRealTime(clock)) return Math.floor(now / DAY_MS) * DAY_MS;
  const wallMs = readWallMs(clock);
  return now - (wallMs - new Date(wallMs).setHours(0, 0, 0, 0));
}

function stateOf({ isAsked, blamed, trouble }: NodeStanding): string {
  if (blamed !== undefined) return `told what does not hold (${blamed})`;
  if (trouble !== undefined) return trouble;
  return isAsked ? 'asked' : 'not needed now';
}

export function statusOf(options: StatusOptions): HomeStatus {
  const { name, account, home, isPaused, trading, nodes, events, url, meter, devices } = options;
  const { known, market } = trading;
  const { provedBalance: kept, outage } = options;
  const outdatedNodes = nodes.filter((node) => node.isOutdated).map((node) => node.name);
  return {
    ...{ name, account, chain: home.name, isPaused },
    ...(outage && {
      outage: { cause: outage.cause, since: timeText(home.clock.wallAt(outage.sinceMs)) },
    }),
    attention: [
      // The warning about the bond already says that no node responds.
      ...[...events.standing].flatMap(([name, text]) =>
        name === trading.bondRisk?.cause ? [] : name === 'notices' ? (options.notices ?? []) : text,
      ),
      ...[meter.wrong, meter.stalled].filter((text) => text !== undefined),
      ...(devices?.attention ?? []),
      ...(options.sources?.attention ?? []),
      ...(options.signal?.attention ?? []),
    ],
    money: known === undefined ? null : moneyOf(home, known.profile),
    ...(kept && {
      provedBalance: { ...moneyOf(home, kept), ...provedAt(home, kept), file: kept.file },
    }),
    market: market === undefined ? null : { id: market.id, mechanism: market.mechanism },
    today: todayOf(options),
    meter: meterOf(options),
    ...(known?.correction && { correction: summariseCorrection(home, known.correction) }),
    ...(devices && { devices: devices.status }),
    audit: options.audit,
    confirmation: options.confirmation && addBeginning(home, options.confirmation),
    proved: known === undefined ? null : provedAt(home, known),
    nodes: nodes.map((node) => ({ name: node.name, state: stateOf(node) })),
    ...(outdatedNodes.length > 0 && { outdatedNodes }),
    url: url ?? null,
  };
}

function addBeginning({ clock }: HomeChain, of: Confirmation): HomeStatus['confirmation'] {
  return of.beginsMs === undefined ? of : { ...of, beginsAt: timeText(clock.wallAt(of.beginsMs)) };
}

function summariseCorrection({ clock, chain }: HomeChain, of: GapCorrection) {
  return {
    from: timeText(clock.wallAt(Number(of.fromMs))),
    to: timeText(clock.wallAt(Number(of.toMs))),
    amount: printFixed(cents(computeCorrectionMoney(of), chain.priceDecimals), 2),
  };
}

function provedAt({ clock }: HomeChain, { height, timeMs }: Pick<Known, 'height' | 'timeMs'>) {
  return { height: String(height), time: timeText(clock.wallAt(Number(timeMs))) };
}

function moneyOf({ chain, currency }: HomeChain, balance: Balance) {
  const print = (value: bigint): string => printFixed(cents(value, chain.priceDecimals), 2);
  const { available, locked, arrears } = balance;
  return {
    currency,
    available: print(available),
    locked: print(locked),
    arrears: print(arrears),
  };
}

/** Base units to hundredths of the currency. */
const cents = (value: bigint, priceDecimals: number): bigint =>
  divHalfAway(value, 10n ** BigInt(priceDecimals + MONEY_MORE - 2));

function todayOf({ home, trading }: StatusOptions): HomeStatus['today'] {
  // Not a day long: twice a year days have other lengths.
  const span = [todayMs(home), home.clock.now()] as const;
  const { money, gridOnly, soldWh, boughtWh } = trading.bill.sum(...span);
  const print = (value: bigint): string => printFixed(cents(value, home.chain.priceDecimals), 2);
  const earned = print(money - gridOnly);
  const losses = explainLoss(money - gridOnly, trading.bill.between(...span)).map(
    ({ cause, amount }) => ({ cause, amount: print(amount) }),
  );
  return {
    earned,
    ...(earned.startsWith('-') && { losses }),
    sold: printMinimal(soldWh, 3),
    bought: printMinimal(boughtWh, 3),
  };
}

function meterOf({ meter: { about, counter, post }, url }: StatusOptions): HomeStatus['meter'] {
  const { newest: last, heardAt } = counter;
  return {
    about,
    ...(last && { import: printMinimal(last.importWh, 3), export: printMinimal(last.exportWh, 3) }),
    ...(heardAt !== undefined && { heardAt: timeText(heardAt) }),
    ...(post !== undefined && url !== undefined && { postTo: `${url}/meter` }),
  };
}

// bindMeter, bindHashedMeter and enrol: which meter belongs to whom, and which market settles it
// (settlement 1.5, meters-and-grid "Meters").
import {
  type ChainMs,
  largest,
  least,
  MAX_AMOUNT,
  type PeriodIndex,
} from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { FULL_CREDIT } from '../../../core/src/draw.js';
import { checkKey } from '../../../core/src/ed25519.js';
import { type AccountId, accountIdOf, type PublicKey } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { openedMs } from '../../../core/src/marketTerms.js';
import { computeMeterReference, isPlainNumber } from '../../../core/src/meterNumber.js';
import { supports } from '../../../core/src/rules.js';
import { findEarliestStartMs } from '../../../core/src/leastNotice.js';
import { readLeastNotice } from '../changes/leastNotice.js';
import { hasTrait, takesMeters } from '../../../core/src/mechanismTraits.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { periodTimes, firstPeriodFrom, tradingPeriod } from '../boundary/timing.js';
import { type Chain, isClosing, marketOf } from '../chain.js';
import { hasBus } from '../markets/reputation/network.js';
import { type ChainAt, checkEnrolmentRoom, recordEnrolment } from '../meters/enrolments.js';
import { forgetImports } from '../meters/peaks.js';
import { MAX_REGISTER_WH } from '../meters/registers.js';
import { METER_FACTS } from '../meters/tables.js';
import {
  type Account,
  ACCOUNTS,
  ENROLLED,
  KEYS,
  type Meter,
  METER_NUMBERS,
  METERS,
  PERIODS,
  POSITIONS,
  REGISTERS,
  type PeriodKey,
} from '../schema.js';
import { NO_METERS, TURNOVER } from '../tables/accounts.js';
import {
  accountOf,
  type CheckContext,
  enrolledFromMs,
  isCentre,
  isUnbound,
  meterOf,
  type TxRule,
} from './context.js';
import { isKeyUsed, openAccount } from './admit.js';
import { NOTED } from '../totals/tables.js';

export interface Binding {
  readonly participant: AccountId;
  readonly number: string;
  readonly meterKey: PublicKey;
  readonly market: string;
  readonly importWh: bigint;
  readonly exportWh: bigint;
  /** First period that the meter counts for. */
  readonly fromPeriod: PeriodIndex;
}

/** Its registers now are the start of its first period. The account of the meter may be there. */
export function bind({ world, chain, timeMs }: ChainAt, b: Binding): void {
  const id = world.get(KEYS, b.meterKey)?.account ?? accountIdOf(chain.chainId, b.meterKey);
  const owner = present(world.get(ACCOUNTS, b.participant), 'participant is admitted');
  const market = marketOf(chain, b.market);
  // What an earlier meter of the home has counted stays with it. In no market, the registers are
  // those of the time of the binding; older rules date them to the end of the earlier meter.
  const earlierMs = meterOf(world, owner)?.endMs ?? 0n;
  const beforeMs = supports(chain.version, 'keepsEnrolments') ? timeMs : earlierMs;
  const startMs = (market === undefined ? beforeMs : b.fromPeriod * market.periodMs) as ChainMs;
  const isNew = world.get(ACCOUNTS, id) === undefined;
  const meterAccount: Account = {
    ...owner,
    publicKey: b.meterKey,
    role: 'meter',
    status: 'active',
    commitment: undefined,
    partner: b.participant,
    expiresMs: 0n as ChainMs,
    credit: FULL_CREDIT,
  };
  if (isNew) openAccount(world, id, meterAccount);
  // Substitutes are of what it counts from now on.
  else forgetImports(world, id);
  // What was said of the meter before it does not hold for this one.
  if (world.get(METER_FACTS, id) !== undefined) world.delete(METER_FACTS, id);
  world.set(ACCOUNTS, b.participant, { ...owner, partner: id });
  world.set(METER_NUMBERS, b.number, { account: id });
  const registers = { importWh: b.importWh, exportWh: b.exportWh } as Pick<
    Meter,
    'importWh' | 'exportWh'
  >;
  const meter: Meter = {
    participant: b.participant,
    number: b.number,
    market: b.market,
    fromPeriod: b.fromPeriod,
    previousMarket: '',
    sequence: 0n,
    endMs: startMs,
    ...registers,
  };
  recordEnrolment({ world, chain, timeMs }, id, meter);
  world.set(METERS, id, meter);
  if (market === undefined) return;
  world.set(
    REGISTERS,
    { meter: id, endMs: startMs },
    { ...registers, sequence: 0n, spread: false },
  );
  countEnrolled({ world, chain }, b.market, { side: 'joined', owner });
}

/** Counts a meter that joins or leaves a market. The sums name no account (settlement 1.5a). */
export function countEnrolled(
  { world, chain }: Pick<ChainAt, 'world' | 'chain'>,
  market: string,
  { side, owner }: { readonly side: 'joined' | 'left'; readonly owner: Account },
): void {
  if (market === '') return;
  const meters = (world.get(ENROLLED, market)?.meters ?? 0) + (side === 'joined' ? 1 : -1);
  world.set(ENROLLED, market, { meters });
  if (!supports(chain.version, 'countsTurnover')) return;
  const old = world.get(TURNOVER, market) ?? { joined: NO_METERS, left: NO_METERS };
  const sums = {
    meters: old[side].meters + 1n,
    importW: least(old[side].importW + owner.pMaxImportW, MAX_AMOUNT),
    exportW: least(old[side].exportW + owner.pMaxExportW, MAX_AMOUNT),
  };
  world.set(TURNOVER, market, { ...old, [side]: sums });
}

/** A home that is on its way to a market can neither turn back nor move out: it is not long. */
const MOST_AHEAD_MS = 86_400_000n;

const takesNoMeters = (chain: Chain, id: string): boolean =>
  hasTrait(marketOf(chain, id)?.mechanism, 'publishesBooks');

/** Whether it does by then. */
const takesHomes = (chain: Chain, id: string, timeMs: bigint): boolean =>
  marketOf(chain, id) !== undefined && !isClosing(chain, id) && openedMs(chain.terms, id) <= timeMs;

export const bindMeter: TxRule<'bindMeter'> = (context, { body }) =>
  judgeBinding(context, body, isPlainNumber(body.number));

export const bindHashedMeter: TxRule<'bindHashedMeter'> = (context, { body }) =>
  judgeBinding(context, { number: computeMeterReference(body.numberHash), ...body }, true);

function judgeBinding(
  context: Parameters<TxRule<'bindMeter'>>[0],
  body: BodyOf<'bindMeter'>,
  isNumberValid: boolean,
): ReturnType<TxRule<'bindMeter'>> {
  const { chain, world, timeMs } = context;
  if (!isCentre(context)) return 'NOT_ALLOWED';
  const participant = accountOf(context, body.participant);
  if (participant === undefined) return 'UNKNOWN_ACCOUNT';
  if (participant.role !== 'prosumer') return 'NOT_ALLOWED';
  const before = meterOf(world, participant);
  if (before !== undefined && !isOver(context, before)) return 'METER_BOUND';
  if (!isNumberValid) return 'BAD_ENCODING';
  if (world.get(METER_NUMBERS, body.number) !== undefined) return 'METER_BOUND';
  if (body.importWh > MAX_REGISTER_WH || body.exportWh > MAX_REGISTER_WH) return 'AMOUNT_RANGE';
  if (!checkKey(body.meterKey)) return 'BAD_KEY';
  const meter = world.get(KEYS, body.meterKey)?.account;
  const isOwn = before !== undefined && meter !== undefined && equalBytes(before.id, meter);
  if (!isOwn && isKeyUsed(context, body.meterKey)) return 'ALREADY_ADMITTED';
  // What it shows now is the start of its first period, which has to be a next one.
  if (takesNoMeters(chain, body.market)) return 'WRONG_MECHANISM';
  if (body.market !== '' && !takesHomes(chain, body.market, timeMs)) return 'UNKNOWN_MARKET';
  if (before !== undefined && movesWithoutNotice(context, before, body.market))
    return 'NOTICE_TOO_SHORT';
  const refusal = isOwn && body.market !== '' ? checkEnrolmentRoom(context, before.id) : undefined;
  if (refusal !== undefined) return refusal;
  return () => {
    const market = marketOf(chain, body.market);
    const fromPeriod = market === undefined ? 0n : firstPeriod(market, { timeMs, before });
    bind(context, { ...body, fromPeriod: fromPeriod as PeriodIndex });
  };
}

/**
 * The last one that takes orders now. After an earlier binding there is a period between: the
 * registers of both may stand under one key, and each has neighbours of its own to be corrected by.
 */
function firstPeriod(
  market: MarketConfig,
  { timeMs, before }: { readonly timeMs: ChainMs; readonly before: Meter | undefined },
): bigint {
  const trading = tradingPeriod(market, timeMs);
  if (before === undefined) return trading;
  return largest<bigint>(trading, firstPeriodFrom(market, before.endMs + market.periodMs + 1n));
}

/**
 * A centre that ends a binding and binds the household in another market changes its prices, so it
 * waits for the least notice (consensus 8.5q). The household itself can move at once, with `enrol`.
 */
function movesWithoutNotice(context: CheckContext, ended: Meter, market: string): boolean {
  const { chain, timeMs } = context;
  if (market === '' || market === ended.previousMarket) return false;
  if (chain.markets.filter(takesMeters).length < 2) return false;
  return timeMs < findEarliestStartMs(readLeastNotice(context), ended.fromPeriod);
}

/** The binding has ended, and its last period is settled: the participant can have another one. */
const isOver = (context: CheckContext, meter: Meter): boolean =>
  isUnbound(meter) && !isMoving(context, meter);

/** The last change of market has not come, or the market before has not settled its last period. */
export function isMoving({ chain, world, timeMs }: CheckContext, meter: Meter): boolean {
  const fromMs = enrolledFromMs(chain, meter);
  if (fromMs > timeMs) return true;
  const previous = marketOf(chain, meter.previousMarket);
  if (previous === undefined) return false;
  const last = (fromMs / previous.periodMs - 1n) as PeriodIndex;
  if (timeMs < periodTimes(previous, last).settle) return true;
  return world.entries(PERIODS, previous.id).some(({ key }) => key.period <= last);
}

/** The old market has opened its orders for the next period: it ends after that one. */
export function movesAt({ chain, timeMs }: CheckContext, meter: Meter): bigint {
  const old = marketOf(chain, meter.market);
  return old === undefined ? timeMs : (tradingPeriod(old, timeMs) + 1n) * old.periodMs;
}

/** A contract, trade or right of the meter is for a period that ends after it would move (1.5). */
export function isBound({ chain, world }: CheckContext, meter: Meter, moveMs: bigint): boolean {
  const old = marketOf(chain, meter.market);
  if (old === undefined) return false;
  const account = meter.participant;
  // Only the household's settlement takes these amounts into its running totals.
  const hasUnbilled = (key: PeriodKey): boolean =>
    supports(chain.version, 'billsBeforeMove') &&
    world.get(NOTED, { account, ...key }) !== undefined;
  return world
    .entries(PERIODS, old.id)
    .filter(({ key }) => periodTimes(old, key.period).deliveryEnd > moveMs)
    .some(
      ({ key }) =>
        (world.get(POSITIONS, { ...key, account })?.tradedWh ?? 0n) > 0n || hasUnbilled(key),
    );
}

/** The meter's first period in the market that it moves to. */
function findFirstPeriod(context: CheckContext, meter: Meter, next: MarketConfig): PeriodIndex {
  const { chain } = context;
  const earliestMs = largest(movesAt(context, meter), openedMs(chain.terms, next.id));
  const old = marketOf(chain, meter.market);
  if (old === undefined || !supports(chain.version, 'keepsEnrolments'))
    return firstPeriodFrom(next, earliestMs);
  // The old market finishes its period, so that less than one new period lies between the two.
  return firstPeriodFrom(next, firstPeriodFrom(old, earliestMs) * old.periodMs);
}

/** A household that its market cannot place names its bus, and stays there (consensus 8.5s). */
function nameFirstBus(
  { chain, world }: CheckContext,
  { participant }: Meter,
  { next: market, bus }: { readonly next: MarketConfig; readonly bus: string },
): ReturnType<TxRule<'enrol'>> {
  const account = world.get(ACCOUNTS, participant) as Account;
  if (!supports(chain.version, 'addsFirstFeeder') || bus === account.node) return 'METER_BOUND';
  if (hasBus(chain, market, account.node)) return 'METER_BOUND';
  if (!hasBus(chain, market, bus)) return 'NO_NODE';
  return () => world.set(ACCOUNTS, participant, { ...account, node: bus });
}

export const enrol: TxRule<'enrol'> = (context, { body }) => {
  const { chain, world, timeMs } = context;
  const meter = meterOf(world, context.sender);
  if (meter === undefined) return 'UNKNOWN_METER';
  if (isUnbound(meter)) return 'METER_ENDED';
  const next = marketOf(chain, body.market);
  if (next === undefined || !takesHomes(chain, next.id, timeMs + MOST_AHEAD_MS))
    return 'UNKNOWN_MARKET';
  if (takesNoMeters(chain, next.id)) return 'WRONG_MECHANISM';
  if (meter.market === body.market) return nameFirstBus(context, meter, { next, bus: body.node });
  const freeMs = movesAt(context, meter);
  if (isMoving(context, meter) || isBound(context, meter, freeMs)) return 'OPEN_CONTRACTS';
  const refusal = checkEnrolmentRoom(context, meter.id);
  if (refusal !== undefined) return refusal;
  return () => {
    const { id, ...rest } = meter;
    const fromPeriod = findFirstPeriod(context, meter, next);
    const moved = { ...rest, previousMarket: meter.market, market: body.market, fromPeriod };
    recordEnrolment(context, id, moved);
    world.set(METERS, id, moved);
    const account = world.get(ACCOUNTS, meter.participant) as Account;
    world.set(ACCOUNTS, meter.participant, { ...account, node: body.node });
    countEnrolled(context, meter.market, { side: 'left', owner: account });
    countEnrolled(context, body.market, { side: 'joined', owner: account });
  };
};

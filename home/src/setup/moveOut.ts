// Moving out. Only the centre can end a meter's binding (meters-and-grid "Meters"), so the home
// does what lies with the household: it stops trading, waits until nothing is open, pays out the
// rest, and stops reading the meter, so that the next resident's energy is not sent in its name.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { periodTimes } from '../../../state/src/boundary/timing.js';
import { marketOf } from '../../../state/src/chain.js';
import type { Keep } from '../../../client/src/agent/keep.js';
import { Promises } from '../../../client/src/agent/promises.js';
import { Wishes } from '../../../client/src/agent/wishes.js';
import { type MoveOutRecord, readMoveOut, writeMoveOut } from '../folder/moveOut.js';
import { changeTerms, readTerms } from '../folder/terms.js';
import { findInvoicedMarket } from '../money/invoiced.js';
import { type PayoutOptions, type Payouts, requireKnown } from '../money/payouts.js';
import type { Known } from '../../../client/src/trading/trading.js';
import type { MoveOut } from './householdMethods.js';
import type { SetupKeeper } from './methods.js';
import type { SetupOptions } from './setup.js';

export interface MoveOutOptions
  extends PayoutOptions,
    Pick<SetupOptions, 'gauge' | 'applySettings'> {
  readonly keep: Keep;
}

type Asked = Parameters<SetupKeeper['my_move_out_set']>[0];

/** When the last period with an order or contract is settled, in any market; 0: there is none. */
function findLastSettlement({ home, keep }: MoveOutOptions): number {
  const wishes = new Wishes(keep);
  const promised = [...new Promises(keep).all].filter(({ energyWh }) => energyWh > 0n);
  const times = home.chain.markets.flatMap((market) => {
    const isOrder = (period: bigint): boolean =>
      wishes.at({ market: market.id, period: period as PeriodIndex })?.bid !== undefined;
    const periods = [
      ...promised.filter((one) => one.market === market.id).map(({ period }) => period),
      ...wishes.in(market.id).filter(isOrder),
    ];
    return periods.map((period) => Number(periodTimes(market, period as PeriodIndex).settle));
  });
  return Math.max(0, ...times);
}

/** An ended meter has no market, and the end of its last period in `fromPeriod`. */
function findBilledUntil(
  { home }: MoveOutOptions,
  { profile: { meter } }: Known,
): bigint | undefined {
  if (meter === null || meter.market !== '' || meter.fromPeriod === 0n) return undefined;
  const market = marketOf(home.chain, meter.previousMarket);
  return meter.fromPeriod + (market?.params.readingDeadlineMs ?? 0n);
}

/** Once the operator has entered the final registers, those count. */
function findReading(options: MoveOutOptions, known: Known): MoveOut['reading'] {
  const { meter } = known.profile;
  const booked = meter && {
    atMs: Number(meter.endMs),
    importWh: meter.importWh,
    exportWh: meter.exportWh,
  };
  const isEnded = findBilledUntil(options, known) !== undefined && meter?.previousMarket !== '';
  const saved = readMoveOut(options.dir)?.reading;
  if (saved && !isEnded) return saved;
  const own = isEnded ? undefined : options.gauge.counter.newest;
  const newest = own ?? (meter?.sequence === 0n ? null : booked);
  if (newest === null) return null;
  const { atMs, importWh, exportWh } = newest;
  return { at: String(Math.round(atMs)), importWh: String(importWh), exportWh: String(exportWh) };
}

function describeMoveOut(options: MoveOutOptions): MoveOut {
  const { dir, home, trading } = options;
  const known = requireKnown(trading);
  const { available, locked, arrears } = known.profile;
  const openMs = findLastSettlement(options);
  return {
    state: readMoveOut(dir)?.state ?? 'none',
    isInvoiced: findInvoicedMarket(home.chain.markets) !== undefined,
    isPaused: readTerms(dir).paused,
    hasMandate: known.hasMandate,
    openUntil: openMs > Number(known.timeMs) ? String(openMs) : null,
    available: String(available),
    locked: String(locked),
    arrears: String(arrears),
    reading: findReading(options, known),
    billedUntil: findBilledUntil(options, known)?.toString() ?? null,
  };
}

function start({ dir, events }: MoveOutOptions, record: MoveOutRecord | undefined): void {
  if (record?.state === 'finished')
    throw new ProtocolError('CONFLICT', 'the household has moved out already');
  writeMoveOut(
    dir,
    record ?? { state: 'started', wasPaused: readTerms(dir).paused, reading: null },
  );
  changeTerms(dir, { paused: true });
  events.tell('news', 'terms', 'trading was paused, because the household is moving out');
}

async function finish(
  options: MoveOutOptions,
  record: MoveOutRecord | undefined,
  payOut: () => Promise<unknown>,
): Promise<void> {
  if (record?.state === 'finished') return;
  const { isPaused, hasMandate, openUntil, locked, reading } = describeMoveOut(options);
  if (record === undefined || !isPaused || hasMandate || openUntil !== null || locked !== '0')
    throw new ProtocolError(
      'OPEN_CONTRACTS',
      'the home may still trade, or has open orders or contracts: start moving out, revoke any ' +
        'mandate, and wait until everything is settled',
    );
  await payOut();
  writeMoveOut(options.dir, { ...record, state: 'finished', reading });
  options.events.tell(
    'news',
    'program',
    'the household has moved out: the meter is no longer read',
  );
  await options.applySettings({});
}

async function callOff(options: MoveOutOptions, record: MoveOutRecord | undefined): Promise<void> {
  if (record === undefined) return;
  changeTerms(options.dir, { paused: record.wasPaused });
  writeMoveOut(options.dir, undefined);
  options.events.tell('news', 'program', 'moving out was called off');
  if (record.state === 'finished') await options.applySettings({});
}

export function createMoveOutMethods(
  options: MoveOutOptions,
  payouts: Payouts,
): Pick<SetupKeeper, 'my_move_out' | 'my_move_out_set'> {
  const payOut = async ({ payout }: Asked): Promise<void> => {
    if (payout === undefined) return;
    const { state } = await payouts.request(payout.key, payout.amount);
    if (state === 'failed')
      throw new ProtocolError('EXPIRED', 'the payout with this key has failed: use a new key');
  };
  return {
    my_move_out() {
      // An idle home looks at the chain only once a period, and somebody is waiting here.
      options.trading.hurry();
      return describeMoveOut(options);
    },
    async my_move_out_set(asked) {
      const { state, payout } = asked;
      if (payout !== undefined && state !== 'finished')
        throw new ProtocolError('USAGE', 'payout: only the state `finished` has one');
      const record = readMoveOut(options.dir);
      if (state === 'started') start(options, record);
      else if (state === 'finished') await finish(options, record, () => payOut(asked));
      else await callOff(options, record);
      return { state };
    },
  };
}

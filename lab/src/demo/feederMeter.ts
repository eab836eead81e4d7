// The meter in the substation of a demo: it counts what the homes really take and give, and after
// each period is set beside their readings, as `busbar meter feeder` does it. Plants have meters of
// their own, and are left out.
import { largest, sumOf } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { FeederCheck, type Finding, reportOf } from '../../../community/src/meterChecks/feeder.js';
import { metersOf } from '../../../community/src/meterChecks/meters.js';
import type { Homes } from './homes.js';
import type { NodePool } from './pool.js';
import type { Profiles } from './profiles.js';

/** With the meter of one home the other way round: twice is as before. Throws USAGE. */
export function withReversed(profiles: Profiles, name: string | undefined): Profiles {
  if (name === undefined) return profiles;
  const { homes } = profiles;
  const home = homes.find((one) => one.name === name);
  if (home === undefined || home.devices !== undefined) {
    const known = `${homes[0]?.name} to ${homes.at(-1)?.name}`;
    const why = home ? 'has a battery or a car: choose another home' : `is not one of ${known}`;
    throw new ProtocolError('USAGE', `--reversed-meter: ${name} ${why}`);
  }
  const { importWh, exportWh, before } = home;
  const reversed = {
    ...{ ...home, importWh: exportWh, exportWh: importWh },
    before: before && { importWh: before.exportWh, exportWh: before.importWh },
  };
  return { ...profiles, homes: homes.map((one) => (one === home ? reversed : one)) };
}

export interface FeederMeterOptions {
  readonly market: MarketConfig;
  readonly homes: Homes;
  readonly pool: NodePool;
  /** The home whose meter is reversed. */
  readonly reversed: string | undefined;
  readonly onFinding: (finding: Finding) => void;
}

/** The lines of a demo lose nothing. */
const LOSSES_PPM = 0n;

export class FeederMeter {
  readonly #options: FeederMeterOptions;
  readonly #check = new FeederCheck(LOSSES_PPM, 1n);
  #judged = -1n;

  constructor(options: FeederMeterOptions) {
    this.#options = options;
  }

  /** Of the period that has ended last, as soon as it is read. Throws what a call does. */
  async look(nowMs: number): Promise<void> {
    const { market, homes, pool, onFinding } = this.#options;
    const period = homes.comingPeriod(nowMs) - 2n;
    if (period <= this.#judged || homes.indexOf(period) === undefined) return;
    const [startMs, endMs] = [period, period + 1n].map((p) => Number(p * market.periodMs));
    if (startMs === undefined || endMs === undefined) return;
    const own = new Set(homes.all.map(({ wallet }) => wallet.account));
    const meters = (await metersOf(pool.reader())).filter((one) => own.has(one.participant));
    const isRead = meters.every((one) => Number(one.endMs) >= endMs);
    if (!isRead && nowMs < endMs + Number(market.params.readingDeadlineMs) / 2) return;
    const drawnWh = this.#drawnIn(period);
    const finding = await this.#check.judge(pool.reader(), meters, [
      { atMs: startMs, importWh: 0n, exportWh: 0n },
      { atMs: endMs, importWh: largest(drawnWh, 0n), exportWh: largest(-drawnWh, 0n) },
    ]);
    this.#judged = period;
    onFinding(finding);
    // The page may ask any of them.
    const report = reportOf(finding, { meters });
    await Promise.allSettled(pool.clients.map((node) => node.call('meter_report', report)));
  }

  /** Less what was fed in. */
  #drawnIn(period: bigint): bigint {
    const { homes, reversed } = this.#options;
    const ended = Number(period - (homes.periods[0] ?? 0n));
    return sumOf(
      homes.all.map(({ profile, registersAt }) => {
        const [start, end] = [registersAt(ended), registersAt(ended + 1)];
        const netWh = end.importWh - start.importWh - (end.exportWh - start.exportWh);
        return profile.name === reversed ? -netWh : netWh;
      }),
    );
  }
}

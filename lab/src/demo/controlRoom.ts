// What the grid company of a demo does about its lines (market-reputation 1.9). It publishes what
// it expects of solar plants that do not trade. During a delivery it sees what they really feed in,
// and curtails the contracts for which a line then has no room. Words for it: lineWords.ts.
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { largest, least, magnitude, type WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { HOUR_MS } from '../../../core/src/time.js';
import { between, chance } from '../../../home/src/agent/draw.js';
import type { Caller } from '../../../home/src/agent/news.js';
import type { Parcel } from '../../../home/src/agent/outbox.js';
import { type Flows, flowsWith } from '../../../market/src/grid/flow.js';
import type { Grid } from '../../../market/src/grid/tree.js';
import { pagesOf } from '../../../operator/src/connection/allPages.js';
import { sunOf } from './feederOption.js';
import type { GridCompany } from './gridCompany.js';
import type { Profiles } from './profiles.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

/** With all its lines. */
export type PeriodLines = ResultOf<'market_lines'>;
export type LoadedLine = PeriodLines['lines'][number];

/** A line on which the company has asked for less. */
export interface Cut {
  readonly period: bigint;
  readonly line: LoadedLine;
  /** What the plants put on it in truth, away from the grid positive. */
  readonly plantsWh: bigint;
  readonly energyWh: bigint;
}

export interface ControlRoomOptions {
  readonly market: MarketConfig;
  readonly grid: Grid;
  readonly company: GridCompany;
  readonly plantsW: Readonly<Record<string, number>>;
  readonly profiles: Profiles;
  /** Of a delivery period in the profiles; undefined: not of this run. */
  readonly indexOf: (period: bigint) => number | undefined;
  readonly seed: number;
  readonly send: (parcel: Parcel) => void;
  readonly onLines: (lines: PeriodLines) => void;
  readonly onCut: (cut: Cut) => void;
}

/** Its weather forecast is off by at most so much. */
const FORECAST_ERROR = 0.25;
/** It measures for this part of a period before it acts. */
const MEASURED = 1 / 12;
/** Periods that are remembered: more than a day has. */
const KEPT = 400n;

export class ControlRoom {
  readonly #options: ControlRoomOptions;
  /** By period of the profiles, 0 to 1. */
  readonly #sun: readonly number[];
  readonly #seen = new Map<bigint, PeriodLines>();
  #published = { period: -1n, baseWh: '' };
  /** Of the delivery under way: lines that were cut, and how much had been before the last cut. */
  #cuts = { period: -1n, lines: new Set<string>(), beforeWh: '' };

  constructor(options: ControlRoomOptions) {
    this.#options = options;
    const sun = sunOf(options.profiles);
    const most = Number(sun.reduce(largest, 1n));
    this.#sun = sun.map((wh) => Number(wh) / most);
  }

  /** Throws what a call does. */
  async look(node: Caller, nowMs: number): Promise<void> {
    const { market, indexOf } = this.#options;
    const periods = nowMs / Number(market.periodMs);
    const running = BigInt(Math.floor(periods));
    // Orders for the next period are open: what is published now holds for the one after it.
    this.#publish(running + 2n);
    this.#seen.delete(running - KEPT);
    if (indexOf(running + 1n) !== undefined) await this.linesOf(node, running + 1n);
    if (indexOf(running) === undefined) return;
    const lines = await this.linesOf(node, running);
    if (hasTrait(market.mechanism, 'needsFeeder') && periods % 1 >= MEASURED) this.#curtail(lines);
  }

  /** With the base flows and flags that the chain had, and has forgotten since. */
  async linesOf(node: Caller, period: bigint): Promise<PeriodLines> {
    const asked = { market: this.#options.market.id, period: String(period) };
    const pages = await pagesOf((more) => node.call('market_lines', { ...asked, ...more }));
    const before = this.#seen.get(period)?.lines;
    const lines = pages
      .flatMap((page) => page.lines)
      .map((line, i) => ({
        ...line,
        baseWh: line.baseWh ?? before?.[i]?.baseWh ?? null,
        flags: line.flags.length > 0 ? line.flags : (before?.[i]?.flags ?? []),
      }));
    const whole = { ...present(pages[0], 'a first page'), lines };
    this.#seen.set(period, whole);
    this.#options.onLines(whole);
    return whole;
  }

  /** By line: what the plants feed in during a period, times a factor. */
  plantFlows(period: bigint, factor = 1): Flows {
    const { grid, market, plantsW, indexOf } = this.#options;
    const hours = Number(market.periodMs) / HOUR_MS;
    const share = factor * hours * (this.#sun[indexOf(period) ?? -1] ?? 0);
    const toGrid = Object.entries(plantsW).map(([node, powerW]) => ({
      sellNode: present(grid.nodes.get(node), 'a plant is at a node of the feeder'),
      buyNode: grid.nodeAbove.indexOf(-1),
      energyWh: BigInt(Math.round(powerW * share)) as WattHour,
    }));
    return flowsWith(grid, Array<bigint>(grid.lines.length).fill(0n), toGrid);
  }

  #publish(period: bigint): void {
    const { market, company, seed, plantsW, indexOf, send } = this.#options;
    const isNew = period !== this.#published.period && indexOf(period) !== undefined;
    if (!isNew || Object.keys(plantsW).length === 0) return;
    const luck = chance(seed, 'weather', Number(period));
    const baseWh = this.plantFlows(period, between(1 - FORECAST_ERROR, 1 + FORECAST_ERROR, luck));
    if (baseWh.join() !== this.#published.baseWh) send(company.publish(market, period, baseWh));
    this.#published = { period, baseWh: baseWh.join() };
  }

  /** One line at a time: a cut lowers the flow on others, too. */
  #curtail({ lines, cuts, ...of }: PeriodLines): void {
    const { market, company, send, onCut } = this.#options;
    const period = BigInt(of.period);
    if (this.#cuts.period !== period) this.#cuts = { period, lines: new Set(), beforeWh: '' };
    if (this.#cuts.beforeWh === cuts.curtailedWh) return;
    const plants = this.plantFlows(period);
    const [cut] = lines
      .map((line, i): Cut => {
        const plantsWh = plants[i] ?? 0n;
        return { period, line, plantsWh, energyWh: excessOf(line, plantsWh) };
      })
      .filter(({ line, energyWh }) => energyWh > 0n && !this.#cuts.lines.has(line.id))
      .sort((a, b) => Number(b.energyWh - a.energyWh));
    if (cut === undefined) return;
    this.#cuts.lines.add(cut.line.id);
    this.#cuts.beforeWh = cuts.curtailedWh;
    send(company.curtail(market, period, { line: cut.line.id, energyWh: cut.energyWh }));
    onCut(cut);
  }
}

/** What is too much on a line, as far as contracts cause it and `curtail` would find them. */
function excessOf({ capacityWh, tradedWh, baseWh }: LoadedLine, plantsWh: bigint): bigint {
  const traded = BigInt(tradedWh);
  const [real, known] = [traded + plantsWh, traded + BigInt(baseWh ?? 0)];
  if (real * traded <= 0n || known * traded <= 0n) return 0n;
  return least(magnitude(real) - BigInt(capacityWh), magnitude(traded));
}

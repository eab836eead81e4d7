// Who looks after the feeder of a community that was given one: the DSO's program, and the meter in
// the substation. All they say is written down; people at the terminal hear of the first periods,
// since the later ones are alike.
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Grid } from '../../../market/src/grid/tree.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { gridsOf } from '../../../state/src/markets/reputation/network.js';
import { type Finding, findingText } from '../../../community/src/meterChecks/feeder.js';
import { computeFlows, type FlowSource } from '../../../operator/src/grid/branches.js';
import { GridProgram, type GridProgramOptions } from '../../../operator/src/grid/program.js';
import { HOUR_MS } from '../../../core/src/time.js';
import type { Flows } from '../../../market/src/grid/flow.js';
import { LineHistory } from './lineHistory.js';
import { type PlantOptions, simulatePlants } from './plants.js';
import { FeederMeter, type FeederMeterOptions } from './feederMeter.js';
import { LineWords } from './lineWords.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';

export interface FeederWatchOptions
  extends Omit<PlantOptions, 'periodMs' | 'indexOf'>,
    Omit<FeederMeterOptions, 'onFinding'> {
  readonly genesis: Genesis;
  readonly dso: GridProgramOptions;
  readonly say: (text: string) => void;
  readonly log: (text: string) => void;
}

const TOLD_PERIODS = 3;
/** More than a day has periods. */
const KEPT_FINDINGS = 400;

export class FeederWatch {
  readonly grid: Grid;
  readonly program: GridProgram;
  readonly history: LineHistory;
  readonly plantsW: Readonly<Record<string, number>>;
  /** Oldest first. */
  readonly findings: Finding[] = [];
  readonly #options: FeederWatchOptions;
  readonly #plants: FlowSource;
  readonly #meter: FeederMeter;
  /** Starts of the periods of which people have heard. */
  readonly #told = new Set<number>();
  #hasPointedToLog = false;
  #looking: Promise<void> | undefined;

  constructor(options: FeederWatchOptions) {
    const { genesis, market, homes } = options;
    this.#options = options;
    this.plantsW = options.plantsW;
    this.grid = present(gridsOf(genesis.feeder, [market]).get(market.id), 'there is a feeder');
    const { priceDecimals, currency } = genesis;
    const words = new LineWords({ market, priceDecimals, currency, tell: this.#tell });
    this.history = new LineHistory(market.id, (lines) => words.onLines(lines));
    const indexOf = (period: bigint): number | undefined => homes.indexOf(period);
    this.#plants = simulatePlants({ ...options, periodMs: Number(market.periodMs), indexOf });
    this.program = new GridProgram({
      ...options.dso,
      flows: this.#plants,
      tell: (event) => words.onEvent(event),
    });
    this.#meter = new FeederMeter({ ...options, onFinding: (one) => this.#note(one) });
  }

  /** Nobody has to wait for it: where a node does not answer, there is a next time. */
  look(nowMs: number): Promise<void> {
    const { genesis } = this.#options;
    if (nowMs < genesis.chainStartMs) return Promise.resolve();
    this.#looking ??= this.#manageLines(nowMs)
      .then(() => this.#meter.look(nowMs))
      .catch((error: unknown) => {
        if (!(error instanceof ProtocolError)) throw error;
      })
      .finally(() => {
        this.#looking = undefined;
      });
    return this.#looking;
  }

  /** By line: what the plants really feed in during a period. */
  computePlantFlows(period: bigint): Flows {
    const periodMs = Number(this.#options.market.periodMs);
    const startMs = Number(period) * periodMs;
    const power = this.#plants.measure(startMs, startMs + periodMs) ?? new Map<string, number>();
    return computeFlows(this.grid, power, periodMs / HOUR_MS);
  }

  async #manageLines(nowMs: number): Promise<void> {
    const { pool, market, homes } = this.#options;
    const node = pool.reader();
    const running = BigInt(Math.floor(nowMs)) / market.periodMs;
    await this.program.publish(node, nowMs);
    for (const period of [running + 1n, running])
      if (homes.indexOf(period) !== undefined) await this.history.fetch(node, period);
    await this.program.curtail(node, nowMs);
  }

  readonly #tell = (text: string, startMs: number): void => {
    const { say, log } = this.#options;
    log(text);
    if (this.#told.size < TOLD_PERIODS || this.#told.has(startMs)) {
      this.#told.add(startMs);
      say(text);
      return;
    }
    if (this.#hasPointedToLog) return;
    this.#hasPointedToLog = true;
    say('For line events in later periods, see homes.log and the map in the web UI.');
  };

  /** A mistake is said when it begins. */
  #note(finding: Finding): void {
    const { say, log } = this.#options;
    const text = `Meters until ${timeOfDay(Number(finding.endMs))}: ${findingText(finding)}`;
    log(text);
    if (finding.fits === false && this.findings.at(-1)?.fits !== false) say(text);
    this.findings.push(finding);
    this.findings.splice(0, this.findings.length - KEPT_FINDINGS);
  }
}

// Who looks after the feeder of a community that was given one: the control room of the grid
// company, and the meter in the substation. All they say is written down; people at the terminal
// hear of the first periods, since the later ones are alike.
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Grid } from '../../../market/src/grid/tree.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { gridsOf } from '../../../state/src/markets/reputation/network.js';
import { type Finding, findingText } from '../../../operator/src/meterChecks/feeder.js';
import { ControlRoom, type ControlRoomOptions } from './controlRoom.js';
import { FeederMeter, type FeederMeterOptions } from './feederMeter.js';
import { LineWords } from './lineWords.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';

export interface FeederWatchOptions
  extends Omit<ControlRoomOptions, 'grid' | 'indexOf' | 'onLines' | 'onCut'>,
    Omit<FeederMeterOptions, 'onFinding'> {
  readonly genesis: Genesis;
  readonly say: (text: string) => void;
  readonly log: (text: string) => void;
}

const TOLD_PERIODS = 3;
/** More than a day has periods. */
const KEPT_FINDINGS = 400;

export class FeederWatch {
  readonly grid: Grid;
  readonly room: ControlRoom;
  readonly plantsW: Readonly<Record<string, number>>;
  /** Oldest first. */
  readonly findings: Finding[] = [];
  readonly #options: FeederWatchOptions;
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
    const { priceDecimals } = genesis;
    const words = new LineWords({ market, priceDecimals, tell: this.#tell });
    this.room = new ControlRoom({
      ...{ ...options, grid: this.grid },
      indexOf: (period) => homes.indexOf(period),
      onLines: (lines) => words.onLines(lines),
      onCut: (cut) => words.onCut(cut),
    });
    this.#meter = new FeederMeter({ ...options, onFinding: (one) => this.#note(one) });
  }

  /** Nobody has to wait for it: where a node does not answer, there is a next time. */
  look(nowMs: number): Promise<void> {
    const { pool, genesis } = this.#options;
    if (nowMs < genesis.chainStartMs) return Promise.resolve();
    this.#looking ??= this.room
      .look(pool.reader(), nowMs)
      .then(() => this.#meter.look(nowMs))
      .catch((error: unknown) => {
        if (!(error instanceof ProtocolError)) throw error;
      })
      .finally(() => {
        this.#looking = undefined;
      });
    return this.#looking;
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

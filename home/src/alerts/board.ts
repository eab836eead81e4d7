// Who has to be told what. Each way (mail, MQTT, webhook) knows some conditions as standing; what
// it knows is brought in line with what is so. Hence one message when something begins and one when
// it is over, whatever is noted in between, however often, and through restarts. A server that
// does not answer is asked less and less often, and learns then how things are by that time.
// Time is told: ms that never go back.
import { z } from 'zod';
import { CALM_MS } from '../../../client/src/conditions.js';
import { ALERT_NAMES, ALERTS, type AlertName } from './owner.js';

const conditionForm = z.enum(ALERT_NAMES);

/** What outlives the program. */
export const keptForm = z.object({
  /** What stands, with the words of who noted it. */
  standing: z.partialRecord(conditionForm, z.string()),
  /** What each way was told of it. */
  told: z.record(z.string(), z.array(conditionForm)),
});
export type Kept = z.output<typeof keptForm>;

export interface Due {
  readonly way: string;
  readonly condition: AlertName;
  readonly isOn: boolean;
  readonly text: string;
}

interface Noted {
  readonly isOn: boolean;
  readonly sinceMs: number;
  readonly text: string;
}

const MAX_TEXT_LENGTH = 4000;
const FIRST_PAUSE_MS = 60_000;
const LONGEST_PAUSE_MS = 3_600_000;

export class Board {
  readonly #noted = new Map<AlertName, Noted>();
  readonly #standing: Map<AlertName, string>;
  readonly #told: Map<string, Set<AlertName>>;
  /** Words for what is over. */
  readonly #endings = new Map<AlertName, string>();
  readonly #pauses = new Map<string, { readonly untilMs: number; readonly pauseMs: number }>();

  constructor({ standing, told }: Kept = { standing: {}, told: {} }) {
    this.#standing = new Map(Object.entries(standing) as [AlertName, string][]);
    this.#told = new Map(Object.entries(told).map(([way, names]) => [way, new Set(names)]));
  }

  /** The same again, with whatever words, changes nothing but the words. */
  note(condition: AlertName, { isOn, text, nowMs }: Noting): void {
    const before = this.#noted.get(condition);
    const sinceMs = before?.isOn === isOn ? before.sinceMs : nowMs;
    this.#noted.set(condition, { isOn, sinceMs, text });
  }

  /** Makes a standing condition due again. A channel that has not sent the old text gets both. */
  renew(condition: AlertName, text: string): void {
    const old = this.#standing.get(condition);
    if (old === undefined) return;
    const channels = [...this.#told.values()];
    const isSent = channels.every((known) => known.has(condition));
    this.#standing.set(condition, isSent ? text : `${text}. ${old}`.slice(0, MAX_TEXT_LENGTH));
    for (const known of channels) known.delete(condition);
  }

  /** Takes over what has held long enough; true where something has changed. */
  settle(nowMs: number): boolean {
    let changed = false;
    for (const [condition, { isOn, sinceMs, text }] of this.#noted) {
      const holdMs = isOn ? ALERTS[condition].afterMs : CALM_MS;
      if (isOn === this.#standing.has(condition) || nowMs - sinceMs < holdMs) continue;
      if (isOn) this.#standing.set(condition, text);
      else this.#standing.delete(condition);
      this.#endings.set(condition, text);
      changed = true;
    }
    return changed;
  }

  /** What stands, for people who look. */
  get standing(): ReadonlyMap<AlertName, string> {
    return this.#standing;
  }

  /** Nothing stands, and nobody believes that something does. */
  get isQuiet(): boolean {
    return this.#standing.size === 0 && [...this.#told.values()].every(({ size }) => size === 0);
  }

  /**
   * What one way does not know yet; nothing while it rests after a failure, and nothing of a
   * condition that seems to be changing just now.
   */
  due(way: string, nowMs: number): readonly Due[] {
    if (nowMs < (this.#pauses.get(way)?.untilMs ?? nowMs)) return [];
    const known = this.#told.get(way);
    return ALERT_NAMES.flatMap((condition) => {
      const isOn = this.#standing.has(condition);
      if (isOn === (known?.has(condition) ?? false)) return [];
      if ((this.#noted.get(condition)?.isOn ?? isOn) !== isOn) return [];
      const words = isOn ? this.#standing.get(condition) : this.#endings.get(condition);
      return [{ way, condition, isOn, text: words ?? '' }];
    });
  }

  told({ way, condition, isOn }: Due): void {
    this.#pauses.delete(way);
    const known = this.#told.get(way) ?? new Set();
    this.#told.set(way, known);
    if (isOn) known.add(condition);
    else known.delete(condition);
  }

  /** A way that is set up again later begins anew. */
  forgetOthers(ways: readonly string[]): void {
    for (const way of this.#told.keys()) if (!ways.includes(way)) this.#told.delete(way);
  }

  /** Ms until the way is tried again. */
  failed(way: string, nowMs: number): number {
    const before = this.#pauses.get(way)?.pauseMs;
    const pauseMs = before === undefined ? FIRST_PAUSE_MS : Math.min(2 * before, LONGEST_PAUSE_MS);
    this.#pauses.set(way, { untilMs: nowMs + pauseMs, pauseMs });
    return pauseMs;
  }

  kept(): Kept {
    const told = [...this.#told].map(([way, known]) => [way, [...known]]);
    return { standing: Object.fromEntries(this.#standing), told: Object.fromEntries(told) };
  }
}

interface Noting {
  readonly isOn: boolean;
  readonly text: string;
  readonly nowMs: number;
}

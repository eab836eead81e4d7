// The events that programs follow with my_events. Each is on the disk before anybody sees it, and
// has the next number, so a cursor resumes without gaps or repeats after a restart.
import { randomBytes } from 'node:crypto';
import { ProtocolError } from '../../../core/src/errors.js';
import { MY_KEPT_EVENTS, MY_MAX_EVENTS } from '../../../core/src/programLimits.js';
import type { Keep } from '../../../client/src/agent/keep.js';
import type { MyEvent, ProgramMethods } from '../../../client/src/my/programMethods.js';

type Unstamped<Event> = Event extends MyEvent ? Omit<Event, 'cursor' | 'at'> : never;
export type NewEvent = Unstamped<MyEvent>;

const LOG_ID = 'log';
const RESTORED = 'restored';
const HEAD = 'event/';

const createLogId = (): string => randomBytes(4).toString('hex');

/**
 * After a test's revert, numbers are given out again. The log therefore gets a new id, and a cursor
 * with another id continues after the restored events at the latest.
 */
export function markRestored(keep: Keep): void {
  const newest = [...keep.entries()].findLast(([name]) => name.startsWith(HEAD));
  keep.put(RESTORED, newest?.[0].slice(HEAD.length) ?? '0');
  keep.put(LOG_ID, createLogId());
}

export class EventLog {
  readonly #keep: Keep;
  readonly #now: () => number;
  /** Tells this log from an earlier one, whose cursors must not be accepted. */
  #id: string | undefined;
  /** As JSON, oldest first. */
  readonly #texts: string[] = [];
  #newest = 0;
  /** The newest event that the last revert restored; undefined: there was no revert. */
  #restored: number | undefined;

  /** `now`: chain ms. */
  constructor(keep: Keep, now: () => number) {
    this.#keep = keep;
    this.#now = now;
    for (const [name, text] of keep.entries()) {
      if (name === LOG_ID) this.#id = text;
      if (name === RESTORED) this.#restored = Number(text);
      if (!name.startsWith(HEAD)) continue;
      const number = Number(name.slice(HEAD.length));
      // If a line was deleted from the file, only the events after it are complete.
      if (number !== this.#newest + 1) this.#texts.length = 0;
      this.#texts.push(text);
      this.#newest = number;
    }
  }

  /** A home records nothing until a program is used. */
  get isStarted(): boolean {
    return this.#id !== undefined;
  }

  start(): void {
    if (this.#id !== undefined) return;
    const id = createLogId();
    this.#keep.put(LOG_ID, id);
    this.#id = id;
  }

  add(event: NewEvent): void {
    const number = this.#newest + 1;
    const at = String(Math.floor(this.#now()));
    const text = JSON.stringify({ ...event, cursor: `${this.#id}:${number}`, at });
    this.#keep.put(`${HEAD}${number}`, text);
    this.#newest = number;
    this.#texts.push(text);
    while (this.#texts.length > MY_KEPT_EVENTS) {
      this.#texts.shift();
      this.#keep.drop([`${HEAD}${number - this.#texts.length}`]);
    }
  }

  findLast<Found>(pick: (event: MyEvent) => Found | undefined): Found | undefined {
    for (let i = this.#texts.length - 1; i >= 0; i--) {
      const found = pick(JSON.parse(this.#texts[i] as string) as MyEvent);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** Throws USAGE, HISTORY_PRUNED. */
  read(cursor = `${this.#id}:${this.#newest}`): ProgramMethods['my_events']['result'] {
    const [, id, number] = /^([0-9a-f]+):(\d{1,15})$/.exec(cursor) ?? [];
    if (id === undefined)
      throw new ProtocolError('USAGE', 'cursor: expected a cursor that my_events returned');
    const last = id === this.#id ? Number(number) : this.#restored;
    const after = Math.min(Number(number), last ?? 0);
    const from = after - (this.#newest - this.#texts.length);
    if (last === undefined || from < 0 || from > this.#texts.length)
      throw new ProtocolError(
        'HISTORY_PRUNED',
        `this home does not have the events after that cursor; it keeps its newest ` +
          `${MY_KEPT_EVENTS}. Start again without a cursor`,
      );
    const page = this.#texts.slice(from, from + MY_MAX_EVENTS);
    const events = page.map((text) => JSON.parse(text) as MyEvent);
    return { events, cursor: events.at(-1)?.cursor ?? `${this.#id}:${after}` };
  }
}

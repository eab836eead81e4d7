// Calls a person: whoever sees that something needs one notes it here, as often as it looks. When
// and how often that is told is decided in board.ts, by which ways in home.json. Nothing here
// throws or keeps anybody waiting: a home trades on while its mail server is broken.
import { ProtocolError } from '../../../core/src/errors.js';
import type { ConditionName, HomeEvents } from '../../../client/src/events.js';
import { readJsonIfThere, writeJsonDurably } from '../folder/durable.js';
import { homePaths } from '../folder/paths.js';
import { readSettings } from '../folder/settings.js';
import { Board, type Due, type Kept, keptForm } from './board.js';
import { isInvoiced } from '../money/invoiced.js';
import { type Balance, balanceWarning } from '../money/lasts.js';
import { CONDITION_NAMES } from '../../../client/src/conditions.js';
import { followMqttSettings } from './homeAssistant/follow.js';
import type { Sources } from './homeAssistant/figures.js';
import { oneLine } from './message.js';
import { ALERTS, type AlertName } from './owner.js';
import { send } from './send.js';
import { type AlertSettings, WAYS, type WayName } from './settings.js';
import { convertTimes } from '../../../client/src/timeZone.js';

export interface AlertsOptions {
  /** Folder of the home. */
  readonly dir: string;
  readonly home: string;
  readonly account: string;
  /** The zone in which messages give times; the default is UTC. */
  readonly timeZone?: string | undefined;
  /** Read again for each round of messages, so that a change needs no new start. */
  settings(): AlertSettings;
  /** For the log of the home. */
  say(text: string): void;
  /** Ms that never go back. */
  now?(): number;
}

const LOOK_EVERY_MS = 15_000;

export interface StartOptions {
  /** Folder of the home. */
  readonly dir: string;
  readonly account: string;
  readonly events: HomeEvents;
  readonly timeZone?: string;
  /** The account as it was proven last; undefined while nothing is known. */
  balance(): Balance | undefined;
  /** What Home Assistant is shown where alerts go by MQTT; absent: only the alerts. */
  readonly sources?: Sources;
}

export interface RunningAlerts {
  /** Done when everything that is due is out or has failed. */
  look(): Promise<void>;
  close(): Promise<void>;
}

/**
 * Calls a person for every condition that the program of the home tells, until it is closed; tells
 * of a low balance itself.
 */
export function startAlerts(options: StartOptions): RunningAlerts {
  const { dir, account, events, sources } = options;
  const alerts = new Alerts({
    dir,
    home: readSettings(dir).name,
    account,
    timeZone: options.timeZone,
    settings: () => readSettings(dir).alerts ?? {},
    say: (text) => events.tell('news', 'alerts', text),
  });
  const { meterSilent } = standingIn(dir);
  if (meterSilent !== undefined) events.condition('meterSilent', true, meterSilent);
  // What ended while the program was off is told by nobody: it is over unless it is told again.
  for (const name of CONDITION_NAMES)
    if (!events.standing.has(name))
      alerts.note(name, false, 'The problem ended while the home program was not running');
  const stop = events.listen((event) => {
    if (event.kind !== 'condition') return;
    if (event.isRenewed) alerts.renew(event.name, event.text);
    alerts.note(event.name, event.isOn, event.text);
  });
  const watch = balanceWatch(options);
  const timer = setInterval(watch, BALANCE_EVERY_MS).unref();
  watch();
  const listStanding = (): ConditionName[] =>
    CONDITION_NAMES.filter((name) => alerts.standing.has(name));
  const leave = sources && followMqttSettings({ dir, account, events, sources, listStanding });
  return {
    look: () => alerts.look(),
    close() {
      clearInterval(timer);
      stop();
      leave?.();
      return alerts.close();
    },
  };
}

const BALANCE_EVERY_MS = 2000;
/** Looks after which an account that is as it was is looked at again: its days go on. */
const SAME_LOOKS = 30;

/** How long money lasts takes the bills of a week: that is asked where the money has changed. */
function balanceWatch({ events, balance, sources }: StartOptions): () => void {
  let last = '';
  let looks = 0;
  return () => {
    const known = balance();
    if (known === undefined) return;
    // Members of a sharing community pay invoices, and need no money on their account.
    if (isInvoiced(sources?.market())) return events.condition('balanceLow', false);
    const { available, locked, arrears } = known;
    const now = [available, locked, arrears].join();
    looks = now === last ? looks + 1 : 0;
    last = now;
    if (looks % SAME_LOOKS !== 0) return;
    const { isOn, text } = balanceWarning(known, events.standing.has('balanceLow'));
    events.condition('balanceLow', isOn, text);
  };
}

/** What stood when the program last looked. */
export const standingIn = (dir: string): Kept['standing'] =>
  readKept({ dir, say: () => undefined })?.standing ?? {};

export class Alerts {
  readonly #options: AlertsOptions;
  readonly #board: Board;
  readonly #timer: NodeJS.Timeout;
  #sending = Promise.resolve();
  #said = '';

  constructor(options: AlertsOptions) {
    this.#options = options;
    this.#board = new Board(readKept(options));
    this.#timer = setInterval(() => void this.look(), LOOK_EVERY_MS).unref();
  }

  /** Free to call whenever it is known; `text` says what happened and what to do. */
  note(condition: AlertName, isOn: boolean, text: string): void {
    const nowMs = this.#now();
    this.#board.note(condition, { isOn, text: oneLine(text), nowMs });
    void this.look();
  }

  renew(condition: ConditionName, text: string): void {
    this.#board.renew(condition, oneLine(text));
    this.#keep();
  }

  /** What stands, with its words. */
  get standing(): ReadonlyMap<AlertName, string> {
    return this.#board.standing;
  }

  /** Sends what is due, one round after the other; done when it is out or has failed. */
  look(): Promise<void> {
    this.#sending = this.#sending.then(() => this.#round());
    return this.#sending;
  }

  close(): Promise<void> {
    clearInterval(this.#timer);
    return this.#sending;
  }

  #now(): number {
    return this.#options.now?.() ?? performance.now();
  }

  async #round(): Promise<void> {
    try {
      if (this.#board.settle(this.#now())) this.#keep();
      if (this.#board.isQuiet) return;
      const settings = this.#options.settings();
      const ways = WAYS.filter((way) => settings[way] !== undefined);
      this.#board.forgetOthers(ways);
      await Promise.all(ways.map((way) => this.#tell(way, settings)));
    } catch (error) {
      this.#say('Alerts cannot be sent', error);
    }
  }

  async #tell(way: WayName, settings: AlertSettings): Promise<void> {
    const { dir, home, account, say, timeZone = 'UTC' } = this.#options;
    for (const due of this.#board.due(way, this.#now())) {
      const { condition: about, isOn } = due;
      const local = convertTimes(due.text, timeZone);
      const text = local === due.text ? local : `${local} (time zone ${timeZone})`;
      const standing = [...this.#board.standing.keys()];
      try {
        await send({ home, account, about, isOn, text, standing }, way, { dir, settings });
      } catch (error) {
        const pauseMs = this.#board.failed(way, this.#now());
        this.#say(
          `Could not send an alert by ${way}, next try in ${Math.round(pauseMs / 60_000)} min`,
          error,
        );
        return;
      }
      this.#board.told(due);
      this.#keep();
      say(`Sent an alert by ${way}: ${wordsOf(due)}`);
    }
  }

  #keep(): void {
    try {
      writeJsonDurably(homePaths(this.#options.dir).alerts, this.#board.kept());
    } catch (error) {
      this.#say(
        'Could not save the list of sent alerts, so they may be repeated after a restart',
        error,
      );
    }
  }

  /** What stays as it is fills no log. */
  #say(what: string, error: unknown): void {
    const text = `${what}: ${reasonOf(error)}`;
    if (text !== this.#said) this.#options.say(text);
    this.#said = text;
  }
}

const wordsOf = ({ condition, isOn }: Due): string =>
  `${isOn ? '' : 'resolved: '}${ALERTS[condition].title}`;

/** In the words of a server, for a log or a terminal. */
export const reasonOf = (error: unknown): string =>
  oneLine(error instanceof Error ? error.message || String((error as { code?: string }).code) : '');

/** A damaged file costs one message too many, not the home. */
function readKept({ dir, say }: Pick<AlertsOptions, 'dir' | 'say'>): Kept | undefined {
  const path = homePaths(dir).alerts;
  try {
    const json = readJsonIfThere(path);
    return json === undefined ? undefined : keptForm.parse(json);
  } catch (error) {
    const why = error instanceof ProtocolError ? error.message : `${path}: the file is damaged`;
    say(`Could not read the list of sent alerts, so they may be repeated: ${why}`);
    return undefined;
  }
}

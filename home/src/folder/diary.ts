// home.log: what the home did, a line each, in plain words: time, weight, subject, text, with two
// blanks between them. The newest megabyte is kept, and the one before it.
import { appendFileSync, renameSync, statSync } from 'node:fs';
import { type HomeEvent, timeText, type Weight } from '../../../client/src/events.js';
import { PRIVATE, readIfThere } from './durable.js';

export interface DiaryLine {
  /** RFC 3339, UTC. */
  readonly time: string;
  readonly weight: Weight;
  readonly about: string;
  readonly text: string;
}

const MAX_BYTES = 1 << 20;
const LOOK_EVERY = 100;

/** Names and reasons come from others: a line stays a line, and a terminal is told nothing. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is replaced
const oneLine = (text: string): string =>
  text.replace(/[\u0000-\u001f\u007f-\u009f\u2028\u2029]+/g, ' ');

export const printLineOf = ({ time, weight, about, text }: DiaryLine): string =>
  `${time}  ${weight}  ${about}  ${oneLine(text)}`;

const LINE = /^(\S+) {2}(detail|news|warning) {2}(\S+) {2}(.*)$/;

function parseLine(line: string): DiaryLine | undefined {
  const found = LINE.exec(line);
  if (found === null) return undefined;
  const [, time = '', weight, about = '', text = ''] = found;
  return { time, weight: weight as Weight, about, text };
}

export class Diary {
  readonly #path: string;
  readonly #echo: (line: DiaryLine) => void;
  #written = 0;

  /** `echo`: where people look while the program runs. */
  constructor(path: string, echo: (line: DiaryLine) => void) {
    this.#path = path;
    this.#echo = echo;
  }

  readonly note = (event: HomeEvent): void => {
    const time = timeText(Date.now());
    const line: DiaryLine =
      event.kind === 'told'
        ? { time, weight: event.weight, about: event.about, text: event.text }
        : {
            time,
            weight: event.isOn ? 'warning' : 'news',
            about: 'attention',
            text: textOf(event),
          };
    this.#echo(line);
    try {
      if (this.#written++ % LOOK_EVERY === 0) this.#turnOver();
      appendFileSync(this.#path, `${printLineOf(line)}\n`, { mode: PRIVATE });
    } catch {
      // A full disk stops what must be durable, with its own words; it does not stop for its diary.
    }
  };

  #turnOver(): void {
    const size = statSync(this.#path, { throwIfNoEntry: false })?.size ?? 0;
    if (size > MAX_BYTES) renameSync(this.#path, `${this.#path}.1`);
  }
}

const textOf = ({ text, isOn }: { readonly text: string; readonly isOn: boolean }): string =>
  isOn ? text : `Resolved: ${text}`;

/** The newest lines, oldest first; of the file before too, where this one is short. */
export function readDiary(path: string, count: number): readonly DiaryLine[] {
  const linesIn = (file: string): readonly string[] =>
    (readIfThere(file) ?? '').split('\n').filter((line) => line !== '');
  const newest = linesIn(path);
  const all = newest.length < count ? [...linesIn(`${path}.1`), ...newest] : newest;
  return all
    .slice(-count)
    .map(parseLine)
    .filter((line) => line !== undefined);
}

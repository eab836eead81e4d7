// Somebody who follows an illustrated page of the manual in a browser. They use the page's bold
// labels one after another and no others, and compare its pictures with what they see.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { Screen, type Subject } from './screen.js';

const WIDTH = 1000;

const listMatches = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, found = '']) => found.replace(/\s+/g, ' '));

export const listLabels = (markdown: string): string[] => listMatches(markdown, /\*\*(.+?)\*\*/gs);

/** A line for each heading, numbered step, code block, picture and label, without their words. */
export const listStructure = (markdown: string): string[] =>
  listMatches(markdown, /(^#+ \d*|^\d+\. |^```\w+|\(pictures\/.*?\)|\*\*)/gm);

const matchStart = (text: string): RegExp => new RegExp(`^${RegExp.escape(text)}`);

export interface Reading {
  /** The English page, whose labels the test names. */
  readonly path: string;
  /** The page that is followed instead. Its labels stand in the same order. */
  readonly translation?: string;
  /** The heading at which the steps that are followed end. */
  readonly until?: string;
  /** For a reader whose answers differ from those in the pictures. */
  readonly skipsPictures?: boolean;
}

export class Reader {
  readonly page: Page;
  /** Of the page that is followed. */
  readonly text: string;
  readonly #folder: string;
  readonly #screen: Screen | undefined;
  readonly #english: string[];
  readonly #labels: string[];
  readonly #pictures: string[];
  readonly #complaints: string[] = [];

  constructor(page: Page, { path, translation = path, until, skipsPictures }: Reading) {
    const read = (file: string): string => {
      const text = readFileSync(file, 'utf8');
      return until === undefined ? text : text.slice(0, text.indexOf(`\n${until}\n`));
    };
    this.page = page;
    this.text = read(translation);
    this.#folder = posix.join(posix.dirname(translation), 'pictures');
    this.#screen = skipsPictures ? undefined : new Screen(page, WIDTH);
    this.#english = listLabels(read(path));
    this.#labels = listLabels(this.text);
    this.#pictures = listMatches(this.text, /!\[[^\]]+\]\(pictures\/(.*?)\.png\)/g);
  }

  /** Returns the page's next label in its own language. */
  takeLabel(english: string): string {
    assert.equal(this.#english.shift(), english, 'the page has another label here');
    return this.#labels.shift() ?? assert.fail(`the translation ends before ${english}`);
  }

  readonly findButton = (label: string): Locator =>
    this.page.getByRole('button', { name: this.takeLabel(label), exact: true });

  readonly findField = (label: string): Locator =>
    this.page.getByLabel(matchStart(this.takeLabel(label)));

  readonly press = (label: string): Promise<void> => this.findButton(label).click();

  readonly fill = (label: string, value: string): Promise<void> =>
    this.findField(label).fill(value);

  readonly follow = (label: string): Promise<void> =>
    this.page
      .getByRole('link', { name: matchStart(this.takeLabel(label)) })
      .first()
      .click();

  readonly see = (label: string): Promise<void> =>
    this.page
      .getByText(matchStart(this.takeLabel(label)))
      .filter({ visible: true })
      .first()
      .waitFor();

  /** Returns the file that the button downloads. */
  readonly save = async (label: string): Promise<Buffer> => {
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.press(label)]);
    return readFileSync(await download.path());
  };

  /** A picture that differs does not end the steps, so that one run reports them all. */
  readonly compare = async (name: string, subject: Subject): Promise<void> => {
    assert.equal(this.#pictures.shift(), name, 'the page has another picture here');
    const complaint = await this.#screen?.illustrate(`${this.#folder}/${name}.png`, subject);
    if (complaint !== undefined) this.#complaints.push(complaint);
  };

  finish(): void {
    assert.deepEqual([...this.#labels, ...this.#pictures], [], 'the page goes on');
    assert.deepEqual(this.#complaints, []);
  }
}

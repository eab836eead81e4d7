// Reads the manual's Markdown for the tests of its commands and links. It supports only the syntax
// that the manual uses: fenced blocks, code spans, inline links and `#` headings.
import { existsSync, readdirSync, readFileSync } from 'node:fs';

export interface Page {
  /** Relative to the repository's root. */
  readonly path: string;
  readonly text: string;
}

export interface Excerpt {
  readonly line: number;
  readonly text: string;
}

export interface FencedBlock extends Excerpt {
  readonly language: string;
}

const FENCED_BLOCK = /^ *```(\w*)\n([\s\S]*?)^ *```$/gm;
/** A span may continue on the next line, but not in the next paragraph. */
const CODE_SPAN = /`((?:[^`\n]|\n(?!\n))+)`/g;
const LINK_TARGET = /\]\(([^)\s]+)(?: "[^"]*")?\)/g;
const HEADING = /^#{1,6} +(.+)$/gm;

/** Reads the Markdown files at the repository's root and under docs/, and each package's README. */
export function readPages(): readonly Page[] {
  const manual = readdirSync('docs', { recursive: true, encoding: 'utf8' });
  const top = readdirSync('.').filter((name) => name !== 'docs');
  const readmes = top.map((name) => `${name}/README.md`).filter(existsSync);
  return [...top, ...readmes, ...manual.map((name) => `docs/${name}`)]
    .filter((path) => path.endsWith('.md'))
    .sort()
    .map((path) => ({ path, text: readFileSync(path, 'utf8') }));
}

const findLine = (text: string, index: number): number => text.slice(0, index).split('\n').length;

/** Removes the matches but keeps their line breaks, so that line numbers stay valid. */
const blankOut = (text: string, pattern: RegExp): string =>
  text.replace(pattern, (match) => match.replace(/[^\n]/g, ''));

function listMatches(text: string, pattern: RegExp): readonly Excerpt[] {
  return [...text.matchAll(pattern)].map((match) => ({
    line: findLine(text, match.index),
    text: (match[1] ?? '').replace(/\n\s*/g, ' '),
  }));
}

export function listFencedBlocks(text: string): readonly FencedBlock[] {
  return [...text.matchAll(FENCED_BLOCK)].map(({ index, 1: language = '', 2: body = '' }) => ({
    line: findLine(text, index) + 1,
    text: body,
    language,
  }));
}

export function listCodeSpans(text: string): readonly Excerpt[] {
  return listMatches(blankOut(text, FENCED_BLOCK), CODE_SPAN);
}

/** Lists the targets of links and images. */
export function listLinks(text: string): readonly Excerpt[] {
  return listMatches(blankOut(blankOut(text, FENCED_BLOCK), CODE_SPAN), LINK_TARGET);
}

/** Lists the anchors that GitHub generates for the headings. */
export function listAnchors(text: string): ReadonlySet<string> {
  const anchors = new Set<string>();
  for (const heading of listMatches(blankOut(text, FENCED_BLOCK), HEADING)) {
    const slug = heading.text
      .replace(LINK_TARGET, '')
      .toLowerCase()
      .replace(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-');
    let anchor = slug;
    for (let repeat = 1; anchors.has(anchor); repeat++) anchor = `${slug}-${repeat}`;
    anchors.add(anchor);
  }
  return anchors;
}

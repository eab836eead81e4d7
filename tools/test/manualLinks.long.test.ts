// The manual's links resolve, the program names only pages that exist, every page is reachable from
// the index, and the README, the guides and the glossary stay short.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { test } from 'node:test';
import { listFiles } from '../lint/git.js';
import { listAnchors, listCodeSpans, listLinks, type Page, readPages } from './manual/markdown.js';

const PAGES = readPages();
const INDEX = 'docs/README.md';
const MAX_README_WORDS = 700;
const MAX_GUIDE_WORDS = 75_000;
const MAX_GLOSSARY_TERMS = 60;

const EXTERNAL_LINK = /^[a-z]+:/;
const MANUAL_PATH = /(?<=^|[^\w/.-]|busbar\/)docs\/[\w/.#-]*\w/gm;
/** Tests and test data invent paths, and the linter's list records former ones. */
const NOT_SHIPPED = /(^|\/)test\/|^tools\/lint\/exempt\.txt$/;

/** Returns the path from the repository's root, with the anchor if the link has one. */
function resolveLink(page: string, link: string): string {
  return link.startsWith('#') ? `${page}${link}` : posix.join(posix.dirname(page), decodeURI(link));
}

function isValidTarget(target: string): boolean {
  const [path = '', anchor] = target.split('#');
  if (path.startsWith('../') || !existsSync(path)) return false;
  if (anchor === undefined) return true;
  return path.endsWith('.md') && listAnchors(readFileSync(path, 'utf8')).has(anchor);
}

function findBrokenLinks({ path, text }: Page): readonly string[] {
  return listLinks(text)
    .filter((link) => !EXTERNAL_LINK.test(link.text))
    .filter((link) => !isValidTarget(resolveLink(path, link.text)))
    .map((link) => `${path}:${link.line}: ${link.text}`);
}

/** Source files cite a decision by its number alone, as in docs/decisions/0025. */
function isDecisionNumber(target: string): boolean {
  const number = /^docs\/decisions\/(\d{4})$/.exec(target)?.[1];
  return readdirSync('docs/decisions').some((name) => name.startsWith(`${number}-`));
}

function findBrokenPaths({ path, text }: Page): readonly string[] {
  return [...text.matchAll(MANUAL_PATH)]
    .filter(([target]) => !isValidTarget(target) && !isDecisionNumber(target))
    .map(([target]) => `${path}: ${target}`);
}

function findUnreachablePages(pages: readonly Page[]): readonly string[] {
  const reached = new Set([INDEX]);
  // A Set's iterator also visits the entries that are added during the loop.
  for (const path of reached)
    for (const link of listLinks(pages.find((page) => page.path === path)?.text ?? ''))
      reached.add(resolveLink(path, link.text).replace(/#.*/, ''));
  return pages.map(({ path }) => path).filter((path) => /^docs\//.test(path) && !reached.has(path));
}

test('every relative link and anchor resolves', () => {
  assert.ok(PAGES.flatMap(({ text }) => listLinks(text)).length > 300);
  assert.deepEqual(PAGES.flatMap(findBrokenLinks), []);
});

test('a broken link or anchor is detected', () => {
  const valid = '[a](tour.md#the-demo) [b](https://example.org) `[c](code.md)` [d](../LICENSE)';
  const text = `${valid}\n![e](gone.png)\n[f](tour.md#gone) [g](#gone)`;
  assert.deepEqual(findBrokenLinks({ path: INDEX, text }), [
    `${INDEX}:2: gone.png`,
    `${INDEX}:3: tour.md#gone`,
    `${INDEX}:3: #gone`,
  ]);
  const headings = '# 1. The `call` market\n## Again\n## Again\n```sh\n# comment\n```\n';
  assert.deepEqual([...listAnchors(headings)], ['1-the-call-market', 'again', 'again-1']);
});

test('every page that source files, deploy/ and examples/ name exists', () => {
  const files = listFiles('.')
    .filter((path) => !NOT_SHIPPED.test(path) && !PAGES.some((page) => page.path === path))
    .map((path) => ({ path, text: readFileSync(path, 'utf8') }));
  assert.ok(files.filter(({ text }) => text.includes('docs/')).length > 20);
  assert.deepEqual(files.flatMap(findBrokenPaths), []);

  const text = 'See docs/tour.md, docs/decisions/0025, docs/decisions/9999 and docs/gone.md.';
  assert.deepEqual(findBrokenPaths({ path: 'a.ts', text }), [
    'a.ts: docs/decisions/9999',
    'a.ts: docs/gone.md',
  ]);
});

test('every page is reachable from the index', () => {
  assert.deepEqual(findUnreachablePages(PAGES), []);
  const orphan = { path: 'docs/orphan.md', text: '[index](README.md)' };
  assert.deepEqual(findUnreachablePages([...PAGES, orphan]), [orphan.path]);
});

test('every source path in ARCHITECTURE.md and the READMEs of packages exists', () => {
  const paths = PAGES.filter(({ path }) => /^(ARCHITECTURE|\w+\/README)\.md$/.test(path))
    .flatMap(({ text }) => listCodeSpans(text).map((span) => span.text))
    .filter((text) => /^(\w+\/(src|test)|tools|test)\/[\w/.]+$/.test(text));
  assert.ok(paths.length > 200);
  assert.deepEqual(
    paths.filter((path) => !existsSync(path)),
    [],
  );
});

test(`the README has at most ${MAX_README_WORDS} words`, () => {
  const words = readFileSync('README.md', 'utf8').trim().split(/\s+/).length;
  assert.ok(words <= MAX_README_WORDS, `README.md has ${words} words; move details to docs/`);
});

test(`the English guides have at most ${MAX_GUIDE_WORDS} words`, () => {
  const guides = PAGES.filter(({ path }) =>
    /^docs\/(?!de\/|decisions|figures|reference|spec)/.test(path),
  );
  const words = guides.reduce((sum, { text }) => sum + text.trim().split(/\s+/).length, 0);
  assert.ok(guides.length > 50 && words <= MAX_GUIDE_WORDS, `they have ${words} words; say less`);
});

test(`the glossary has at most ${MAX_GLOSSARY_TERMS} terms`, () => {
  const rows = readFileSync('docs/glossary.md', 'utf8').match(/^\| (?!term \||---)/gm) ?? [];
  assert.ok(rows.length > 0 && rows.length <= MAX_GLOSSARY_TERMS, `it has ${rows.length} terms`);
});

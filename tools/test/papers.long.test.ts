// The table of docs/spec/papers.md: each distinct command runs once, and must print the texts of
// its rows. A cited test only has to exist, because the suite runs it.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { type TestContext, test } from 'node:test';

interface Row {
  readonly section: string;
  readonly mechanism: string;
  /** A command, or the path of a test file. */
  readonly source: string;
  readonly text: string;
}

const MAX_OUTPUT_BYTES = 64_000_000;

/** Tables are aligned with spaces, so the amount of white space does not count. */
const collapseSpaces = (text: string): string => text.replace(/\s+/g, ' ');

function readRows(): readonly Row[] {
  const lines =
    readFileSync('docs/spec/papers.md', 'utf8').split('## Each mechanism')[1]?.split('\n') ?? [];
  return lines
    .filter((line) => line.startsWith('|'))
    .slice(2)
    .map((line) => {
      const cells = line.split('|').map((cell) => cell.trim().replace(/^`([^`]*)`$/, '$1'));
      const [, section = '', mechanism = '', source = '', text = ''] = cells;
      assert.equal(cells.length, 6, `expected four cells: ${line}`);
      return { section, mechanism, source, text };
    });
}

/** Runs in a folder of its own, because commands write their results to the current one. */
function runBusbar(t: TestContext, command: string): string {
  const cwd = mkdtempSync(join(tmpdir(), 'busbar-papers-'));
  t.after(() => rmSync(cwd, { recursive: true, force: true }));
  for (const path of ['examples', 'test/vectors'])
    cpSync(path, join(cwd, path), { recursive: true });
  const args = [resolve('bin/busbar.js'), ...command.split(' ').slice(1)];
  const options = { cwd, encoding: 'utf8', maxBuffer: MAX_OUTPUT_BYTES } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
  assert.equal(status, 0, stderr);
  return stdout;
}

function listMissing(source: string, output: string): readonly string[] {
  const searched = collapseSpaces(output);
  return ROWS.filter((row) => row.source === source && !searched.includes(row.text)).map(
    ({ section, mechanism, text }) => `${section} (${mechanism}): ${source} lacks "${text}"`,
  );
}

const ROWS = readRows();
const SOURCES = [...new Set(ROWS.map(({ source }) => source))];
const isCommand = (source: string): boolean => source.startsWith('busbar ');
const isTestFile = (source: string): boolean => /^[\w/.-]+\.test\.ts$/.test(source);

test('the table has all five papers in order, and every row names its evidence', () => {
  const sections = ROWS.map(({ section }) => section);
  assert.deepEqual(sections, sections.toSorted());
  const papers = new Set(sections.map((section) => section.split(',')[0]));
  assert.deepEqual([...papers], ['000', '001', '002', '003', '004']);
  for (const { section, source, text } of ROWS)
    assert.ok((isCommand(source) || isTestFile(source)) && text !== '', `${section}: ${source}`);
});

test('every cited test exists', () => {
  const files = SOURCES.filter(isTestFile);
  assert.deepEqual(
    files.flatMap((file) => listMissing(file, readFileSync(file, 'utf8'))),
    [],
  );
});

for (const command of SOURCES.filter(isCommand))
  test(command, (t) => {
    const output = runBusbar(t, command);
    const missing = listMissing(command, output);
    assert.equal(missing.length, 0, `${missing.join('\n')}\n${output.slice(0, 4000)}`);
  });

// Samples, scratch files and summaries for the tests of the reader of interval data.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after } from 'node:test';
import { printMinimal } from '../../core/src/decimal.js';
import { type ReadOptions, readIntervalFiles } from '../../formats/src/intervals/read.js';
import type { IntervalFile, IntervalSeries } from '../../formats/src/intervals/series.js';

export const SAMPLES = join(import.meta.dirname, '../../../examples/sharing/formats');

const scratch = mkdtempSync(join(tmpdir(), 'busbar-intervals-'));
after(() => rmSync(scratch, { recursive: true }));

export const loadSample = (name: string): string => readFileSync(join(SAMPLES, name), 'utf8');

export function writeFolder(files: Record<string, string | Uint8Array>): string {
  const folder = mkdtempSync(join(scratch, 'case-'));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

export function readOne(path: string, options?: ReadOptions): IntervalFile {
  const files = [...readIntervalFiles([path], options)];
  assert.equal(files.length, 1);
  return files[0] as IntervalFile;
}

/** The file has no extension, so only its content can tell its format. */
export const readContent = (content: string | Uint8Array, options?: ReadOptions): IntervalFile =>
  readOne(writeFolder({ data: content }), options);

/** For each series: direction, quantity, kWh, and its measured/substitute/provisional values. */
export const summarise = ({ series }: IntervalFile): string[] =>
  series.map(({ direction, quantity, values }) => {
    const sum = values.reduce((total, { microKwh }) => total + microKwh, 0n);
    const counts = ['measured', 'substitute', 'provisional'].map(
      (wanted) => values.filter(({ quality }) => quality === wanted).length,
    );
    return `${direction} ${quantity} ${printMinimal(sum, 6)} ${counts.join('/')}`;
  });

/** Asserts that the values follow each other without a gap. */
export function assertGrid(
  series: IntervalSeries | undefined,
  from: string,
  minutes: number,
): void {
  assert.ok(series);
  const durationMs = minutes * 60_000;
  assert.deepEqual(
    series.values.map((value) => [value.startMs, value.durationMs]),
    series.values.map((_, index) => [Date.parse(from) + index * durationMs, durationMs]),
  );
}

// Time and memory of reading a month of interval data: an EDA workbook with six columns for each
// metering point, or the plain table. The file is read in a process of its own.
//   npm run bench -- intervals [--points 500] [--plain]
import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { strToU8, Zip, ZipDeflate } from 'fflate';
import { readIntervalFiles } from '../../formats/src/intervals/read.js';

const { values: options } = parseArgs({
  options: {
    points: { type: 'string', default: '500' },
    plain: { type: 'boolean', default: false },
    read: { type: 'string' },
  },
});
const POINTS = Array.from(
  { length: Number(options.points) },
  (_, index) => `AT${String(index).padStart(31, '0')}`,
);
const TIMES = Array.from({ length: 2976 }, (_, index) =>
  new Date(Date.UTC(2026, 0, 1, 0, 15 * index)).toISOString(),
);
const CODES = [
  'Gesamtverbrauch lt. Messung',
  'Anteil gemeinschaftliche Erzeugung',
  'Eigendeckung gemeinschaftliche Erzeugung',
];

const formatKwh = (row: number, column: number): string =>
  `0.${100_000 + ((row * 7919 + column * 104_729) % 900_000)}`;

const formatColumn = (index: number): string =>
  (index < 26 ? '' : formatColumn(Math.floor(index / 26) - 1)) +
  String.fromCharCode(65 + (index % 26));

function* listSheetPieces(): Generator<string> {
  const columns = POINTS.flatMap((point) => CODES.map((code) => ({ point, code })));
  const letters = Array.from({ length: 2 * columns.length + 1 }, (_, index) => formatColumn(index));
  let line = 0;
  const formatRow = (cells: readonly string[]): string => {
    line++;
    const tags = cells.map((cell, index) => {
      const start = `<c r="${letters[index]}${line}" s="0"`;
      if (cell === 'L1') return `${start} t="s"><v>0</v></c>`;
      if (cell.startsWith('0.')) return `${start}><v>${cell}</v></c>`;
      return `${start} t="inlineStr"><is><t>${cell}</t></is></c>`;
    });
    return `<row r="${line}">${tags.join('')}</row>`;
  };
  yield '<worksheet><sheetData>';
  yield formatRow(['MeteringpointID', ...columns.flatMap(({ point }) => [point, 'MM'])]);
  yield formatRow(['Energy direction', ...columns.flatMap(() => ['CONSUMPTION', ''])]);
  yield formatRow(['Metercode', ...columns.flatMap(({ code }) => [code, ''])]);
  for (const [row, time] of TIMES.entries())
    yield formatRow([time.slice(0, 16), ...columns.flatMap((_, at) => [formatKwh(row, at), 'L1'])]);
  yield '</sheetData></worksheet>';
}

function writeWorkbook(file: string): void {
  const zip = new Zip((_error, piece) => appendFileSync(file, piece));
  const parts: Record<string, Iterable<string>> = {
    'xl/workbook.xml': ['<workbook><sheets><sheet name="Data" r:id="a"/></sheets></workbook>'],
    'xl/_rels/workbook.xml.rels': ['<r><Relationship Id="a" Target="sheet.xml"/></r>'],
    'xl/sharedStrings.xml': ['<sst><si><t>L1</t></si></sst>'],
    'xl/sheet.xml': listSheetPieces(),
  };
  for (const [name, pieces] of Object.entries(parts)) {
    const entry = new ZipDeflate(name, { level: 1 });
    zip.add(entry);
    for (const piece of pieces) entry.push(strToU8(piece));
    entry.push(new Uint8Array(), true);
  }
  zip.end();
}

function writePlainTable(file: string): void {
  appendFileSync(file, 'ts,point,direction,kwh\n');
  for (const [row, time] of TIMES.entries()) {
    const lines = POINTS.map((point, at) => `${time},${point},consumption,${formatKwh(row, at)}\n`);
    appendFileSync(file, lines.join(''));
  }
}

function measure(file: string): void {
  let count = 0;
  for (const { series } of readIntervalFiles([file]))
    for (const { values } of series) count += values.length;
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  const seconds = ((userCPUTime + systemCPUTime) / 1e6).toFixed(1);
  const size = `${Math.round(statSync(file).size / 1e6)} MB`;
  console.log(`${size}, ${count} values: ${seconds} s of CPU, ${Math.round(maxRSS / 1000)} MB`);
}

if (options.read === undefined) {
  const folder = mkdtempSync(join(tmpdir(), 'busbar-intervals-'));
  const file = join(folder, 'month');
  try {
    (options.plain ? writePlainTable : writeWorkbook)(file);
    const script = fileURLToPath(import.meta.url);
    const { status } = spawnSync(process.execPath, [script, '--read', file], { stdio: 'inherit' });
    process.exitCode = status ?? 1;
  } finally {
    rmSync(folder, { recursive: true });
  }
} else measure(options.read);

// CPU time of `busbar import` for a month, with each number of metering points.
// `--against` runs another built checkout on the same files, in turn. The fastest run counts.
//   npm run bench -- importing [--points 50,500] [--runs 3] [--against DIR]
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { assert } from '../../core/src/assert.js';
import { MAX_DATA_HOMES } from '../../core/src/limits.js';
import { createCommunity, listPoints } from './support/setUp.js';

const { values: options } = parseArgs({
  options: {
    points: { type: 'string', default: '50,500' },
    runs: { type: 'string', default: '3' },
    against: { type: 'string' },
  },
});
const ROOT = mkdtempSync(join(tmpdir(), 'busbar-importing-'));
const BUILDS = [fileURLToPath(new URL('../../../', import.meta.url)), options.against ?? []].flat();
const REPORT_CPU = `process.on('exit', () => { const { user, system } = process.cpuUsage();
  console.error('cpu', user + system); })`;
/** The quarter hours of January by the clock in Vienna. */
const TIMES = Array.from({ length: 2976 }, (_, index) =>
  new Date(Date.UTC(2026, 0, 1, 0, 15 * index)).toISOString().slice(0, 16),
);

const formatKwh = (row: number, column: number): string =>
  `0.${100 + ((row * 7919 + column * 104_729) % 900)}`;
const writeLines = (path: string, lines: readonly string[]): void =>
  writeFileSync(path, `${lines.join('\n')}\n`);

const LAYOUTS: Record<string, (folder: string, points: readonly string[]) => void> = {
  'the plain table': (folder, points) =>
    writeLines(join(folder, 'month.csv'), [
      'ts,point,direction,kwh',
      ...TIMES.flatMap((time, row) =>
        points.map((point, at) => `${time}+01:00,${point},consumption,${formatKwh(row, at)}`),
      ),
    ]),
  'a column for each point': (folder, points) =>
    writeLines(join(folder, 'month.csv'), [
      `time;${points.map((point) => `${point} load (kWh)`).join(';')}`,
      ...TIMES.map((time, row) => `${time};${points.map((_, at) => formatKwh(row, at)).join(';')}`),
    ]),
  'a download for each point': (folder, points) => {
    for (const [at, point] of points.entries())
      writeLines(join(folder, `${point}.csv`), [
        'Zeit;Verbrauch (kWh);Status',
        ...TIMES.map((time, row) => `${time};${formatKwh(row, at)};L1`),
      ]);
  },
};

function runCommand(
  build: string,
  args: readonly string[],
): { seconds: number; status: number | null; stdout: string } {
  const hook = `data:text/javascript,${encodeURIComponent(REPORT_CPU)}`;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--import', hook, join(build, 'bin/busbar.js'), ...args],
    { encoding: 'utf8', maxBuffer: 1 << 28 },
  );
  const micros = [...stderr.matchAll(/^cpu (\d+)$/gm)].map((found) => Number(found[1]));
  return { seconds: Math.max(...micros) / 1e6, status, stdout };
}

function measureImport(
  build: string,
  community: string,
  folder: string,
): ReturnType<typeof runCommand> {
  const dir = join(ROOT, 'copy');
  cpSync(community, dir, { recursive: true });
  const result = runCommand(build, ['import', folder, '--dir', dir, '--json']);
  rmSync(dir, { recursive: true });
  return result;
}

function writeLayout(layout: string, points: readonly string[]): string {
  const folder = join(ROOT, 'files');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  LAYOUTS[layout]?.(folder, points);
  return folder;
}

async function measureSize(count: number): Promise<object[]> {
  const points = listPoints(count);
  const locate = (index: number): string => join(ROOT, `community-${count}-${index}`);
  for (const [index, build] of BUILDS.entries())
    await createCommunity(build, locate(index), points);
  return Object.keys(LAYOUTS).map((layout) => {
    console.error(`${count} points, ${layout}`);
    const folder = writeLayout(layout, points);
    const fastest = BUILDS.map(() => Number.POSITIVE_INFINITY);
    for (let run = 0; run < Number(options.runs); run++)
      for (const [index, build] of BUILDS.entries()) {
        const { seconds, stdout } = measureImport(build, locate(index), folder);
        assert(JSON.parse(stdout).values.new === count * TIMES.length, 'values were not imported');
        fastest[index] = Math.min(seconds, fastest[index] as number);
      }
    const [own = 0, other] = fastest;
    const ratio = other === undefined ? {} : { 'of the other build': (own / other).toFixed(2) };
    return { points: count, layout, 'CPU s': own.toFixed(1), ...ratio };
  });
}

try {
  const sizes = options.points.split(',').map(Number);
  const rows: object[] = [];
  for (const count of sizes) rows.push(...(await measureSize(count)));
  console.table(rows);
  const folder = writeLayout('a column for each point', listPoints(MAX_DATA_HOMES + 1));
  const { status, seconds } = measureImport(
    BUILDS[0] ?? '',
    join(ROOT, `community-${sizes[0]}-0`),
    folder,
  );
  console.log(
    `${MAX_DATA_HOMES + 1} columns: status ${status} after ${seconds.toFixed(1)} s of CPU`,
  );
} finally {
  rmSync(ROOT, { recursive: true });
}

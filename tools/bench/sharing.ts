// A month of a sharing community: imports a file for each point, allocates, commits and publishes.
// Each size runs in a process of its own, which also holds the one validator that checks the books.
// Run: npm run bench -- sharing [--points 50,500]
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { SharingCommunity, ZONE } from '../../cli/test/sharingCommunity.js';
import { loadNativeCommitments } from '../../platform/src/crypto/commitments.js';
import { importData } from '../../community/src/importing/importData.js';
import { createLocalDay, parseDay } from '../../bills/src/sharing/calendar.js';

const QUARTER_MS = 900_000;
const INTERVALS = 31 * 96;
const { values } = parseArgs({
  options: { points: { type: 'string', default: '50,500' }, one: { type: 'string' } },
});

/** Every fifth point is a roof. The values are uneven, so that shares have remainders. */
function formatFile(id: string, place: number): string {
  const { startMs } = createLocalDay(ZONE, parseDay('2025-07-01'), QUARTER_MS);
  const isRoof = id.endsWith('G');
  const rows = Array.from({ length: INTERVALS }, (_, i) => {
    const noise = ((i * 7919 + place * 104_729) % 997) / 997;
    const sun = Math.max(0, -Math.cos((2 * Math.PI * i) / 96));
    const kwh = isRoof ? sun * (0.2 + noise) : 0.02 + 0.2 * noise;
    const ts = new Date(startMs + i * QUARTER_MS).toISOString();
    return `${ts},${id},${isRoof ? 'generation' : 'consumption'},${kwh.toFixed(3)}\n`;
  });
  return `ts,point,direction,kwh\n${rows.join('')}`;
}

interface Time {
  readonly wallS: number;
  readonly cpuS: number;
}
type Result = Readonly<Record<'import' | 'allocate' | 'commit', Time>> & {
  readonly peakMb: number;
};

function readClocks(): Time {
  const { user, system } = process.cpuUsage();
  return { wallS: performance.now() / 1000, cpuS: (user + system) / 1e6 };
}
const subtract = (a: Time, b: Time): Time => ({ wallS: a.wallS - b.wallS, cpuS: a.cpuS - b.cpuS });

async function measure(points: number): Promise<Result> {
  const ids = Array.from({ length: points }, (_, i) => `AT${i}${i % 5 === 0 ? 'G' : 'C'}`);
  const members = ids.map((id) => [id]);
  const community = await SharingCommunity.start({ members, intervalMs: QUARTER_MS });
  try {
    const folder = community.node.file('data');
    mkdirSync(folder);
    for (const [i, id] of ids.entries())
      writeFileSync(join(folder, `${id}.csv`), formatFile(id, i));
    const start = readClocks();
    importData(community.register, [folder]);
    const imported = readClocks();
    let frozen = imported;
    await community.close('2025-07-31', {
      onProgress(step, done, total) {
        if (step === 'computing invoices' && done === total) frozen = readClocks();
      },
    });
    return {
      import: subtract(imported, start),
      allocate: subtract(frozen, imported),
      commit: subtract(readClocks(), frozen),
      peakMb: Math.round(process.resourceUsage().maxRSS / 1024),
    };
  } finally {
    await community.stop();
  }
}

if (values.one !== undefined) console.log(JSON.stringify(await measure(Number(values.one))));
else {
  console.log(`commitments: ${loadNativeCommitments() ? 'native module' : '@noble/curves'}`);
  let first: { points: string; cpuS: number } | undefined;
  for (const points of values.points.split(',')) {
    const output = execFileSync(process.execPath, [import.meta.filename, '--one', points]);
    const { peakMb, ...steps } = JSON.parse(String(output)) as Result;
    const times = Object.entries(steps).map(
      ([step, { wallS, cpuS }]) => `${step} ${wallS.toFixed(1)} s (CPU ${cpuS.toFixed(1)} s)`,
    );
    const cpuS = Object.values(steps).reduce((sum, time) => sum + time.cpuS, 0);
    first ??= { points, cpuS };
    const ratio = `${(cpuS / first.cpuS).toFixed(1)} times the CPU of ${first.points} points`;
    console.log(`${points} points: ${times.join(', ')}; peak ${peakMb} MB; ${ratio}`);
  }
}

// Imports a month of quarter-hours with `busbar import`, and measures time and peak memory. Then it
// kills further imports at random moments: each must leave whole files only, and a repeat must end
// with the same values. Last, it erases a member.
//   npm run bench -- register [--points 500] [--kills 5]
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { PROGRAM } from '../../operator/src/installation.js';
import { useRegister } from '../../community/src/office/openRegister.js';
import { writeSettings } from '../../community/src/register/settings.js';

const { values } = parseArgs({
  options: { points: { type: 'string', default: '500' }, kills: { type: 'string', default: '5' } },
});
const DAYS = 30;
const START_MS = Date.parse('2026-03-31T22:00Z');
const REPORT_USAGE =
  'data:text/javascript,process.on("exit",()=>{const u=process.resourceUsage();' +
  'console.error(((u.userCPUTime+u.systemCPUTime)/1e6).toFixed(1),"s of CPU,",' +
  'u.maxRSS>>10,"MB")})';

const root = mkdtempSync(join(tmpdir(), 'busbar-register-'));
const [empty, inbox] = [join(root, 'empty'), join(root, 'inbox')];
const ids = Array.from(
  { length: Number(values.points) },
  (_, i) => `AT${`${i}`.padStart(31, '0')}`,
);

/** Returns the time that the command took, in ms. */
async function runBusbar(args: readonly string[], killAfterMs?: number): Promise<number> {
  const startMs = performance.now();
  const child = spawn(process.execPath, ['--import', REPORT_USAGE, PROGRAM, ...args], {
    stdio: ['ignore', 'ignore', 'inherit'],
    ...(killAfterMs !== undefined && { timeout: killAfterMs, killSignal: 'SIGKILL' }),
  });
  const [status] = await once(child, 'exit');
  assert.ok(status === 0 || killAfterMs !== undefined);
  return Math.round(performance.now() - startMs);
}

const readState = (dir: string) =>
  useRegister(dir, (register) => {
    const rows = register.all<{ data: Uint8Array }>(
      'SELECT data FROM deliveries ORDER BY day, point',
    );
    const hash = createHash('sha256');
    for (const { data } of rows) hash.update(data);
    return { days: rows.length / ids.length, digest: hash.digest('hex') };
  });

function writeDay(day: number): void {
  const lines = ids.flatMap((id, point) =>
    Array.from({ length: 96 }, (_, slot) => {
      const time = new Date(START_MS + (day * 96 + slot) * 900_000).toISOString();
      return `${time},${id},consumption,0.${100 + ((point * 31 + slot * 7 + day) % 900)}\n`;
    }),
  );
  writeFileSync(join(inbox, `${day}.csv`), `ts,point,direction,kwh\n${lines.join('')}`);
}

try {
  mkdirSync(inbox);
  for (let day = 0; day < DAYS; day++) writeDay(day);
  const list = join(root, 'members.csv');
  writeFileSync(
    list,
    `name,consumption point\n${ids.map((id, i) => `Member ${i},${id}\n`).join('')}`,
  );
  console.log(`members import: ${await runBusbar(['members', 'import', list, '--dir', empty])} ms`);
  const settings = {
    community: 'Bench',
    zone: 'Europe/Vienna',
    currency: 'EUR',
    market: 'sharing',
  };
  await useRegister(empty, (register) =>
    writeSettings(register, { ...settings, intervalMs: 900_000, key: 'dynamic' }),
  );
  const copyEmpty = (name: string): string => {
    cpSync(empty, join(root, name), { recursive: true });
    return join(root, name);
  };
  const whole = copyEmpty('whole');
  const importMs = await runBusbar(['import', inbox, '--dir', whole]);
  console.log(`import of ${DAYS} days of ${ids.length} points: ${importMs} ms`);
  const killed = copyEmpty('killed');
  for (let kill = 0; kill < Number(values.kills); kill++) {
    const afterMs = Math.ceil(Math.random() * importMs);
    await runBusbar(['import', inbox, '--dir', killed], afterMs);
    const { days } = await readState(killed);
    console.log(`killed after ${afterMs} ms: ${days} days`);
    assert.ok(Number.isInteger(days));
  }
  console.log(`import again: ${await runBusbar(['import', inbox, '--dir', killed])} ms`);
  assert.deepEqual(await readState(killed), await readState(whole));
  const erase = ['members', 'erase', 'M1', '--yes', '--force', '--dir', whole];
  console.log(`erase: ${await runBusbar(erase)} ms`);
} finally {
  rmSync(root, { recursive: true });
}

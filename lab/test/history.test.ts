// What homes of a demo have counted before its first period, and days that come again.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { profilesSince } from '../src/data/day.js';
import { readData } from '../../formats/src/intervals/folder.js';
import { generateProfiles } from '../src/demo/generate.js';
import { liveProfiles } from '../src/demo/live.js';
import { flowedBy, type Profiles, registerAt, registersOf } from '../src/demo/profiles.js';

const HOUR_MS = 3_600_000;

test('a generated day is the same, whatever its homes remember', () => {
  const options = { seed: 3, homes: 3, days: 1 };
  const [alone, since] = [options, { ...options, daysBefore: 2 }].map(generateProfiles);
  assert.equal(since?.startMs, alone?.startMs);
  assert.deepEqual(
    since?.homes.map(({ before: _, ...home }) => home),
    alone?.homes,
  );
  for (const { before } of since?.homes ?? []) assert.equal(before?.importWh.length, 2 * 96);
});

test('the days of a file before the chosen one are history, back to the first gap', (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-history-'));
  t.after(() => rmSync(dir, { recursive: true }));
  const rows = [1, 2, 3, 4].flatMap((day) =>
    Array.from({ length: 24 }, (_, hour) => {
      const ts = `2026-03-0${day}T${String(hour).padStart(2, '0')}:00:00`;
      return `${ts},H1,${day}\n${day === 2 && hour === 5 ? '' : `${ts},H2,${day}\n`}`;
    }),
  );
  const file = join(dir, 'homes.csv');
  writeFileSync(file, `ts,household,load_kwh\n${rows.join('')}`);
  const { homes } = profilesSince(readData(file, undefined), { day: 4, periodMs: HOUR_MS });
  for (const { before, importWh } of homes) {
    assert.deepEqual(before?.importWh, Array(24).fill(3000n), 'the third day');
    assert.deepEqual(importWh, Array(24).fill(4000n));
  }
});

test('the registers of a live home go on rising when its week begins again', () => {
  const registers = registersOf([5n, 0n, 7n]);
  assert.deepEqual(
    [0, 1, 3, 4, 6, 8].map((ended) => registerAt(registers, ended)),
    [...[0n, 5n, 12n, 17n, 24n, 29n]],
  );
});

test('a live home has its noon at noon, whenever its chain began', () => {
  const chainOf = (startMs: number) => ({
    genesis: { chainStartMs: BigInt(startMs), markets: [{ periodMs: BigInt(HOUR_MS) }] },
    homes: [{ name: 'home-1' }, { name: 'home-2' }],
  });
  const [morning, evening] = [6, 20].map((hour) =>
    liveProfiles(chainOf(Date.UTC(2026, 11, 22, hour)) as never),
  );
  assert.equal(morning?.homes[1]?.name, 'home-2');
  const sunAt = (profiles: Profiles | undefined, period: number) =>
    profiles?.homes[1]?.pvWh[period];
  assert.equal(sunAt(morning, 6), sunAt(evening, 7 * 24 - 8), 'noon of the first day');
  assert.ok((sunAt(morning, 6) ?? 0n) > 500n);
  assert.equal(sunAt(evening, 3), 0n);
});

test('of the period that runs as much has flowed as of its time; one to come is a plan', () => {
  const by = (nowMs: number): bigint => flowedBy(1000n, { startMs: 900, periodMs: 900, nowMs });
  assert.deepEqual([0, 900, 1125, 1799, 1800, 9000].map(by), [1000n, 0n, 250n, 998n, 1000n, 1000n]);
});

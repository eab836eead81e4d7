// A folder with a member register, and the commands that work on it.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { TestContext } from 'node:test';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import type { Register } from '../../community/src/register/database.js';
import { openRegister } from '../../community/src/office/openRegister.js';
import {
  RETENTION_DAY_META,
  type Settings,
  writeSettings,
} from '../../community/src/register/settings.js';
import { readDayValues } from '../../community/src/register/values.js';
import * as backup from '../src/commands/backup.js';
import * as importing from '../src/commands/import.js';
import * as members from '../src/commands/members.js';
import * as restore from '../src/commands/restore.js';
import { runCommand } from './run.js';

export const QUARTER_MS = 900_000;
export const SETTINGS: Settings = {
  community: 'Test',
  zone: 'Europe/Vienna',
  intervalMs: QUARTER_MS,
  key: 'dynamic',
  market: 'sharing',
  currency: 'EUR',
};

export interface Rows {
  readonly from: string;
  readonly count: number;
  readonly kwh: string;
  readonly stepMs?: number;
}

/** A plain file with one constant value for each point. */
export function formatValues(points: Readonly<Record<string, Rows>>): string {
  const lines = Object.entries(points).flatMap(([id, { from, count, kwh, stepMs = QUARTER_MS }]) =>
    Array.from({ length: count }, (_, i) => {
      const time = new Date(Date.parse(from) + i * stepMs).toISOString().replace('.000', '');
      return `${time},${id},consumption,${kwh}\n`;
    }),
  );
  return `ts,point,direction,kwh\n${lines.join('')}`;
}

export const readMetered = (register: Register, id: string, day: string) =>
  readDayValues(register, {
    id,
    direction: 'consumption',
    quantity: 'metered',
    day: parseDay(day),
  });

/** The files below a folder that contain the text or bytes. */
export const searchFiles = (dir: string, mark: string | Uint8Array): string[] =>
  readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((path) => readFileSync(path).includes(Buffer.from(mark)));

/** Makes the register believe its clock after a jump, as a running node would. */
export const trustDate = (register: Register): void =>
  register.writeMeta(RETENTION_DAY_META, Math.floor(register.now() / 86_400_000) - 1);

export function createRegisterFolder(t: TestContext, now?: () => number) {
  const root = mkdtempSync(join(tmpdir(), 'busbar-register-'));
  const dir = join(root, 'node');
  const register = openRegister(dir, { create: true, ...(now && { now }) });
  t.after(() => {
    register.close();
    rmSync(root, { recursive: true });
  });
  writeSettings(register, SETTINGS);
  const write = (name: string, content: string | Uint8Array): string => {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), content);
    return join(root, name);
  };
  const run = (...args: string[]) =>
    runCommand(
      [members, importing, backup, restore],
      args.includes('--dir') ? args : [...args, '--dir', dir],
    );
  const json = async (...args: string[]) => {
    const { code, message, out } = await run(...args, '--json');
    assert.equal(code, undefined, `${message}\n${out}`);
    return JSON.parse(out);
  };
  return { root, dir, register, write, run, json };
}

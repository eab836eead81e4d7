// Energy sharing on real node processes: a close that is killed, bills that verify, validators that
// hold nothing personal, and an erasure that leaves the others' bills valid.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import * as audit from '../../cli/src/commands/audit.js';
import * as backup from '../../cli/src/commands/backup.js';
import * as importing from '../../cli/src/commands/import.js';
import * as members from '../../cli/src/commands/members.js';
import * as sharing from '../../cli/src/commands/sharing.js';
import * as snapshot from '../../cli/src/commands/snapshot.js';
import * as verify from '../../cli/src/commands/verify.js';
import { runCommand } from '../../cli/test/run.js';
import { FLAT_TARIFF, formatRows, ZONE } from '../../cli/test/sharingCommunity.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { selectMember } from '../../community/src/office/editMember.js';
import { useRegister } from '../../community/src/office/openRegister.js';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { until } from '../support/until.js';
import { DevNetwork, reporting } from './devNetwork.js';

const DAY = '2025-04-01';
const MARKED = { name: 'Marked Member', mail: 'marked@example.org', point: 'AT00MARKED4711C' };
/** The marked member's value, and the public sum that includes it; both in 10^-6 kWh. */
const [VALUE, SUM] = [271_828_183, 273_828_185];
const OTHERS = ['AT002C', 'AT003C', 'AT004G', 'AT005G', 'AT006G'];

/** As text in both units, and as an integer in both byte orders. */
function listForms(microKwh: number): Buffer[] {
  const bytes = Buffer.from(microKwh.toString(16).padStart(8, '0'), 'hex');
  const texts = [String(microKwh), String(microKwh / 1e6)].map((text) => Buffer.from(text));
  return [...texts, bytes, Buffer.from(bytes).reverse()];
}

const readTree = (path: string): Buffer[] =>
  statSync(path).isDirectory()
    ? readdirSync(path).flatMap((name) => readTree(join(path, name)))
    : [readFileSync(path)];

const contains = (files: readonly Buffer[], marks: readonly (Buffer | string)[]): boolean =>
  files.some((file) => marks.some((mark) => file.includes(mark)));

const net = new DevNetwork({
  rate: 1,
  homes: 1,
  layout: 'tree',
  more: ['--market', 'sharing'],
});
const locate = (name: string): string => join(net.dir, name);
test.after(() => net.close());

async function run(args: readonly string[], dir = net.dir): Promise<Record<string, unknown>> {
  const modules = [audit, backup, importing, members, sharing, snapshot, verify];
  const { code, message, out } = await runCommand(modules, [...args, '--dir', dir, '--json']);
  assert.equal(code, undefined, `${args.join(' ')}: ${message} ${out}`);
  return JSON.parse(out) as Record<string, unknown>;
}

function write(name: string, text: string): string {
  writeFileSync(locate(name), text);
  return locate(name);
}

async function setUp(): Promise<void> {
  await net.up();
  await run(['sharing', 'init', '--zone', ZONE]);
  const list = OTHERS.map(
    (id, i) => `Member ${i + 2},,${id},${id.endsWith('G') ? 'generation' : 'consumption'}\n`,
  );
  const marked = `${MARKED.name},${MARKED.mail},${MARKED.point},consumption\n`;
  const table = `name,mail,point,direction\n${marked}${list.join('')}`;
  await run(['members', 'import', write('members.csv', table), '--yes']);
  await run(['sharing', 'tariff', write('tariff.toml', FLAT_TARIFF)]);
  const rows = [
    { day: DAY, point: MARKED.point, kwh: { 48: String(VALUE / 1e6) } },
    ...OTHERS.map((point) => ({ day: DAY, point, kwh: { 48: '1.000001' } })),
  ];
  await run(['import', write('values.csv', formatRows(rows, 900_000))]);
}

const CLOSE = ['sharing', 'close', '--to', DAY, '--allow-no-address'];

/** Kills a close once its first commitments are on the chain; two more blocks lie ahead of it. */
async function killClose(): Promise<void> {
  const args = [PROGRAM, ...CLOSE, '--dir', net.dir];
  const child = spawn(process.execPath, args, { stdio: 'ignore' });
  const ended = once(child, 'exit');
  try {
    await until('the first commitments', async () => {
      const asked = { market: 'spot', day: String(parseDay(DAY)) };
      return (await net.client('centre').call('sharing_day', asked)).parts[0];
    });
  } finally {
    child.kill('SIGKILL');
    await ended;
  }
}

async function verifyBills(out: string): Promise<number> {
  const { bills } = await run(['sharing', 'bills', '--out', locate(out)]);
  for (const { file } of bills as { file: string }[]) await run(['verify', file]);
  return (bills as unknown[]).length;
}

async function searchValidator(marks: readonly (Buffer | string)[]): Promise<void> {
  const dir = locate('validator-1');
  await net.reach(await net.tip(), ['validator-1']);
  await run(['snapshot', 'export', locate('v.snapshot')], dir);
  await run(['backup', locate('v.backup'), '--state'], dir);
  const places = {
    'store and log': readTree(dir),
    snapshot: readTree(locate('v.snapshot')),
    backup: [gunzipSync(readFileSync(locate('v.backup')))],
  };
  for (const [place, files] of Object.entries(places)) {
    assert.ok(contains(files, listForms(SUM)), `the search finds the public sum in the ${place}`);
    assert.ok(!contains(files, marks), `nothing marked is in the ${place}`);
  }
  assert.ok(!contains(readTree(locate('centre')), marks), "nor in the centre's node");
}

test(
  'bills verify after a killed close and an erasure, and validators hold nothing personal',
  reporting(net)(async () => {
    await setUp();
    await killClose();
    const closed = await run(CLOSE);
    assert.deepEqual([closed.run, closed.sharedMicroKwh], [1, '3000003']);
    assert.equal(await verifyBills('bills'), 6);
    const { secret } = await useRegister(net.dir, (one) => selectMember(one, MARKED.point));
    const erasable = [...listForms(VALUE), Buffer.from(secret), MARKED.mail];
    await searchValidator([...erasable, MARKED.name, MARKED.point]);
    assert.ok(contains(readTree(locate('register')), listForms(VALUE)));
    await run(['members', 'erase', MARKED.point, '--yes', '--force']);
    assert.ok(!contains(readTree(locate('register')), erasable));
    assert.equal(await verifyBills('bills-after'), 5);
    assert.match(String((await run(['audit'])).unchecked), /1-0001 are erased/);
  }),
);

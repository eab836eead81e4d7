// Reliability D31: a bit flips in any file of a running sole validator, its register or its backup,
// and a week of restore points passes. BUSBAR_FLIPS sets the number of cases.
// The gate runs: /^flip (1 of|2 of seed 1 )/
import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { after, afterEach, test } from 'node:test';
import { listDocuments } from '../../community/src/invoices/documents.js';
import { readRecoveryCode } from '../../community/src/recovery/code.js';
import { Register } from '../../community/src/register/database.js';
import { formatLocalUrl } from '../../community/src/office/open.js';
import { useRegister } from '../../community/src/office/openRegister.js';
import { addMember } from '../../community/src/register/members.js';
import { TestConsole } from '../../community/test/console.js';
import { DAY_MS } from '../../core/src/time.js';
import { listDamage } from '../../node/src/backup/damage.js';
import { findBackupProblem, findState } from '../../node/src/backup/state.js';
import { openClient } from '../../operator/src/connection/client.js';
import { readRealMs } from '../support/followClock.js';
import { SharedClock } from '../support/sharedClock.js';
import { until } from '../support/until.js';
import { YEAR } from '../../community/test/monthFiles.js';
import { restoreCommunity } from '../../launcher/src/setup/restore.js';
import { inspectStore } from '../../node/src/backup/checkStore.js';
import { loadOptions } from '../../node/src/config.js';
import { readOwnGenesis } from '../../node/src/process/genesisFile.js';
import { hashContent } from '../../platform/src/fileGroup.js';
import { createRandom, type Random } from '../../state/test/whole/random.js';
import { listRuns } from '../seed.js';
import { DamagedSite } from './damagedSite.js';
import { flipBit } from './flipBit.js';

/** A kind is drawn first, because most files are chunks of the backup. */
const KINDS = [
  /^community\/data\/store\/\d+\.ldb$/,
  /^community\/data\/store\/(\d+\.log|MANIFEST-\d+|CURRENT|LOG.*)$/,
  /^community\/register\/register\.db$/,
  /^community\/register\/(?!register\.db$)/,
  /^community\/data\/(?!store\/)/,
  /^community\/(?!data\/|register\/)/,
  /^usb\/[^/]+\/chunks\//,
  /^usb\/[^/]+\/(?!chunks\/)/,
];
/** These are gone before a bit can flip. */
const PASSING = /\.(part|next)$|\/store\/check\//;
const NODE_FILES = ['genesis.json', 'keys/node.json', 'password', 'register/erasures.txt'];
/** Nothing reads these: LevelDB's own messages, and the empty databases that serve as locks. */
const UNREAD = /\/(LOG|LOG\.old|\w+\.lock.*)$/;
/** Only a start reads these notes, and it must write a damaged one again. */
const READ_AT_START = /\/data\/(genesis-checked|release)$/;

const clock = new SharedClock();
const community = await DamagedSite.create((ms) => clock.setAhead(ms - readRealMs()));
const site = new TestConsole(community.dir, formatLocalUrl(loadOptions(community.config)));
afterEach(() => site.halt('SIGKILL').then(() => community.stop()));
after(community.remove);
const options = loadOptions(community.config);
const client = openClient({ config: community.config });
const genesis = readOwnGenesis(options);

/** Of the rows that no later day changes. */
function readLastingRows(dir: string): string {
  const register = new Register(join(dir, 'register', 'register.db'), Date.now);
  const tables = [
    'members WHERE id <= 20',
    'points',
    'sources',
    'deliveries',
    'invoices WHERE run = 1',
  ];
  const rows = tables.map((table) => register.all(`SELECT * FROM ${table}`));
  register.close();
  const text = JSON.stringify(rows, (_, value) => (typeof value === 'bigint' ? `${value}` : value));
  return hashContent(Buffer.from(text));
}

const listInvoices = (register: Register): string[] =>
  listDocuments(register).map(({ document }) => `${document.number} ${document.grossCents}`);

const readFiles = (dir: string): string[] => {
  const sources = community.listFiles().filter((path) => path.includes('/register/sources/'));
  const names = [...NODE_FILES, ...sources.map((path) => path.replace('community/', ''))];
  return names.map((name) => hashContent(readFileSync(join(dir, name))));
};

async function readTip() {
  const { height, time } = await client.call('node_status', {});
  const { hash } = await client.call('chain_block', { height: height.final });
  return { height: height.final, hash, timeMs: Number(time) };
}

function listReports(): string[] {
  const problem = findBackupProblem(community.dataDir)?.kind;
  const found = listDamage(community.dataDir).map(({ subject, remaining }) =>
    remaining.length > 0 ? subject : `${subject} repaired`,
  );
  return problem === 'registerDamaged' ? [...found, 'register'] : found;
}

/** Waits for a block of the next day, and for that day's check. It restarts the node as systemd. */
async function passDay(trace: string[]) {
  const dayMs = Date.now() + DAY_MS + 60_000;
  clock.jumpTo(dayMs);
  const describe = () => `a day (${listReports()}):\n${site.log.slice(-1500)}`;
  return until(describe, async () => {
    if (!site.isRunning) {
      trace.push('the node ended');
      await site.start();
    }
    const tip = await readTip().catch(() => undefined);
    const { checkedMs = 0 } = findState(community.dataDir, 'saved') ?? {};
    const isChecked = checkedMs >= dayMs || listReports().includes('register');
    return isChecked && (tip?.timeMs ?? 0) >= dayMs && tip;
  });
}

/** Only damage to the register may refuse the operator, and the refusal must then say so. */
const attempt = (work: () => Promise<unknown>): Promise<boolean> =>
  work().then(
    () => true,
    (error) => {
      if (/register(\.db)? is damaged/.test(error.message)) return false;
      throw error;
    },
  );

const addNamed = (name: string) =>
  useRegister(community.dir, (register) => register.transact(() => addMember(register, { name })));

async function closeMay(): Promise<void> {
  await site.signIn();
  await site.call('billing_close', { month: `${YEAR}-05` });
}

async function play(random: Random, trace: string[]): Promise<void> {
  await community.rewind();
  await site.start();
  await addNamed('Before');
  let tip = random.below(2) === 0 ? await passDay(trace) : await readTip();
  const [rows, files] = [readLastingRows(community.dir), readFiles(community.dir)];
  let invoices = await useRegister(community.dir, listInvoices);
  const lasting = community.listFiles().filter((path) => !PASSING.test(path));
  const kinds = KINDS.map((kind) => lasting.filter((path) => kind.test(path)));
  const name = random.pick(random.pick(kinds.filter(({ length }) => length > 0)));
  const path = join(community.root, name);
  const [at, bit] = [random.below(2 ** 30) % statSync(path).size, random.below(8)];
  trace.push(`${name} at ${at}, bit ${bit}`);
  flipBit(path, at, bit);
  const flipped = /\/(store\/|register\.db)/.test(name) ? undefined : readFileSync(path);

  const [billingDay, restartDay] = [1 + random.below(7), 1 + random.below(14)];
  const seen = new Set<string>();
  for (let day = 1; day <= 7; day++) {
    tip = await passDay(trace);
    for (const report of listReports()) seen.add(report);
    if (seen.has('register')) continue;
    if (day === restartDay) {
      trace.push(`restart on day ${day}`);
      await site.halt();
      await site.start();
    }
    await attempt(() => addNamed(`Day ${day}`));
    if (day === billingDay && (await attempt(closeMay)))
      invoices = await useRegister(community.dir, listInvoices);
  }
  await site.halt();
  trace.push([...seen].join(', ') || 'no report');
  const reports = listReports();
  const problem = findBackupProblem(community.dataDir)?.kind;
  assert.equal(problem, reports.includes('register') ? 'registerDamaged' : undefined);

  // What is not reported as damaged must be sound.
  if (!reports.includes('register')) assert.equal(readLastingRows(community.dir), rows);
  assert.deepEqual(readFiles(community.dir), files);
  if (!reports.includes('store'))
    assert.equal(await inspectStore(community.dataDir, { genesis }), undefined);
  if (READ_AT_START.test(name)) await site.start().then(() => site.halt());
  const isStillFlipped = flipped && existsSync(path) && readFileSync(path).equals(flipped);
  assert.ok(seen.size > 0 || !isStillFlipped || UNREAD.test(name), 'the flip went unnoticed');

  const restored = join(community.root, 'restored');
  await restoreCommunity(community.usb, restored, { keys: readRecoveryCode(community.code) });
  assert.equal(await inspectStore(join(restored, 'data'), { genesis }), undefined);
  assert.deepEqual([readLastingRows(restored), readFiles(restored)], [rows, files]);
  rmSync(restored, { recursive: true });
  await community.restore();
  const block = await community.site.office.client.call('chain_block', { height: tip.height });
  assert.equal(block.hash, tip.hash);
  assert.ok(invoices.length >= 20);
  assert.deepEqual(listInvoices(community.site.register).slice(0, invoices.length), invoices);
}

for (const { seed, count } of listRuns(Number(process.env.BUSBAR_FLIPS ?? 8)))
  for (let i = 1; i <= count; i++)
    test(`flip ${i} of seed ${seed} is reported or repaired, and nothing is lost`, async (t) => {
      const trace: string[] = [];
      await play(createRandom(seed * 1000 + i), trace).finally(() =>
        t.diagnostic(trace.join('; ')),
      );
    });

// A community that a release set up goes on with today's build: its folder opens, its backups are
// restored, members, invoices, payments and the ledger are as they were, its saved profile reads
// the same values, and the next days are billed.
// The gate runs: /of the last release/
import assert from 'node:assert/strict';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { listDocuments } from '../../community/src/invoices/documents.js';
import { openClient } from '../../operator/src/connection/client.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { computeCents, formatReport } from '../../community/test/monthFiles.js';
import {
  Community,
  CORRECTED,
  ENCRYPTED_BACKUP,
  HOUR_MS,
  moveToFreePorts,
  type Recorded,
} from '../released/community.js';
import { assertMappingsRead } from '../released/mappings.js';
import { missing } from '../released/questions.js';
import { listArchives, releases, unpackArchive } from '../released/stored.js';
import { until } from '../support/until.js';

type Correction = NonNullable<Recorded['correction']>;

const PLAIN_BACKUP = 'community.backup';

/** Bills three days of May, and returns what the last member owes by hand calculation, in cents. */
async function billSharing(community: Community): Promise<bigint> {
  await community.advanceTo(Date.parse('2026-06-02T08:00:00Z'));
  const { site } = community;
  const upload = await site.upload('may.csv', formatReport('2026-05-01', 3));
  await site.call('data_import', { uploads: [upload] });
  await site.call('billing_close', { to: '2026-05-03' });
  return BigInt(computeCents(20, 3));
}

/** Bills the first of May, and returns what the chain settled for the last home, in cents. */
async function billPrepaid(community: Community): Promise<bigint> {
  // The recording ends with the reading at 03:00 in Vienna. One more hour has consumption.
  const startMs = Date.parse('2026-05-01T01:00:00Z');
  await community.submitReadings(startMs + HOUR_MS, 8);
  await community.submitReadings(startMs + 21 * HOUR_MS, 8);
  // A day is closed once a period of the next day is settled, which takes more readings.
  for (const hours of [23, 24, 25]) await community.submitReadings(startMs + hours * HOUR_MS, 8);
  await community.site.signIn();
  // The node settles the periods that the clock skipped over several blocks.
  const day = { to: '2026-05-01' };
  await until('the day is settled', async () => {
    const { obstacles } = await community.site.call('billing_preview', day);
    return obstacles.length === 0 || undefined;
  });
  await community.site.call('billing_close', day);
  // In each of four hours it got 2.4 kWh from its neighbour at 19 cents, and 1.6 kWh at 30.
  return BigInt(Math.round(4 * 2.4 * 19) + Math.round(4 * 1.6 * 30));
}

async function goOn(community: Community, kind: string, format: number): Promise<void> {
  const expected = await (kind === 'sharing' ? billSharing : billPrepaid)(community);
  const { site, parent } = community;
  const member = (await site.call('members_list', {})).length;
  const { number } = (await site.call('billing_documents', { run: 2, member }))[0] ?? assert.fail();
  writeFileSync(join(parent, 'new.pdf'), await site.download('billing_pdf', { number }));
  const verified = await community
    .run('verify', 'new.pdf', '--dir', community.dir, '--json')
    .catch((error) => error.stdout || assert.fail(error));
  const { valid, verdict, unproved, document } = JSON.parse(verified);
  // Chains before version 9 publish no fees.
  const reason = /^the line .* of 0\.97 /;
  const findings = unproved.filter((text: string) => format >= 7 || !text.includes('has no seal'));
  const isPartly = kind === 'prepaid' && verdict === 'partly-verified' && findings.length === 1;
  assert.ok(valid || (isPartly && reason.test(findings[0])), verified.slice(0, 500));
  const settled = BigInt(document.grossCents) - BigInt(document.dueCents);
  assert.equal(kind === 'sharing' ? BigInt(document.dueCents) : settled, expected);

  await community.importPayments(await community.collect());
  // The release left the last invoice of its debit file unpaid.
  assert.equal((await site.call('bank_summary', {})).receivable.count, 1);
}

/** The whole files, and the continuous backups: a copy, because a restore takes the folder over. */
function listBackups({ parent, dir }: Community): readonly string[] {
  const files = [PLAIN_BACKUP, ENCRYPTED_BACKUP].map((name) => join(parent, name));
  const folder = join(parent, 'backups');
  cpSync(join(dir, 'backups'), folder, { recursive: true });
  const isContinuous = readdirSync(folder, { recursive: true }).some((name) =>
    `${name}`.endsWith('.point'),
  );
  return [...files.filter(existsSync), ...(isContinuous ? [folder] : [])];
}

async function assertRestores(backup: string, recorded: Recorded): Promise<void> {
  const { stoppedMs, recoveryCode } = recorded;
  const restored = new Community(mkdtempSync(`${backup}-restored-`), PROGRAM, stoppedMs);
  try {
    const flags = ['--restore', backup, '--old-machine-off'];
    if (recoveryCode !== undefined && basename(backup) !== PLAIN_BACKUP) {
      await assert.rejects(restored.start(...flags), /NOT_ALLOWED/);
      await restored.stop();
      flags.push('--recovery-code', recoveryCode, '--without-neighbours');
    }
    await restored.start(...flags);
    await restored.assertRestored(recorded);
  } finally {
    await restored.stop();
  }
}

async function assertProfileReads(
  { site, parent }: Community,
  recorded: Correction,
): Promise<void> {
  // A known file would keep the mapping of its import, so this one has one more line end.
  const table = `${readFileSync(join(parent, CORRECTED.file), 'utf8')}\n`;
  const [read] = await site.call('data_import', { uploads: [await site.upload('new.csv', table)] });
  assert.deepEqual(missing(recorded, read, false), []);
  assert.deepEqual([read?.questions, read?.values.unchanged], [[], 96]);
}

/** The reissue has settled April, so May's run bills that member nothing else. */
async function assertReissueStands({ site }: Community): Promise<void> {
  const { member } = CORRECTED;
  const documents = await site.call('billing_documents', { member });
  assert.equal(documents.length, 4, 'an invoice, its cancellation and reissue, and that of May');
  const account = await site.call('ledger_account', { member });
  const invoices = account.filter(({ kind }) => kind === 'invoice');
  assert.equal(invoices.at(-1)?.cents, BigInt(computeCents(member, 3)));
  assert.equal(account.at(-1)?.balanceCents, 0n);
}

const name = (release: string): string =>
  release === releases().at(-1) ? 'the last release' : release;

for (const release of releases())
  for (const kind of listArchives(release, 'communities'))
    test(`the ${kind} community of ${name(release)} is restored and bills on`, async (t) => {
      const parent = mkdtempSync(join(tmpdir(), 'busbar-community-'));
      unpackArchive(release, `communities/${kind}`, parent);
      const recorded: Recorded = JSON.parse(readFileSync(join(parent, 'recorded.json'), 'utf8'));
      const opened = new Community(parent, PROGRAM, recorded.stoppedMs);
      t.after(async () => {
        await opened.stop();
        rmSync(parent, { recursive: true, force: true });
      });

      const backups = listBackups(opened);
      assert.ok(backups.length > 0);
      for (const backup of backups)
        await t.test(`restore from ${basename(backup)}`, () => assertRestores(backup, recorded));

      await moveToFreePorts(opened);
      assert.equal((await opened.start()).origin, 'existing');
      assert.deepEqual(missing(recorded.answers, await opened.describe(), false), []);
      if (recorded.correction) await assertProfileReads(opened, recorded.correction);
      if (recorded.hasMappings) await assertMappingsRead(opened.site);
      const { format } = JSON.parse(readFileSync(join(opened.dir, 'genesis.json'), 'utf8'));
      await goOn(opened, kind, format);
      if (recorded.correction) await assertReissueStands(opened);
    });

test("a prepaid community of 0.7.0, upgraded in its meters' gap, bills all of it", async (t) => {
  const parent = mkdtempSync(join(tmpdir(), 'busbar-community-'));
  unpackArchive('a219cf1', 'communities/prepaid', parent);
  const startMs = Date.parse('2026-05-01T01:00:00Z');
  const community = new Community(parent, PROGRAM, startMs + 30 * HOUR_MS);
  t.after(async () => {
    await community.stop();
    rmSync(parent, { recursive: true, force: true });
  });
  await moveToFreePorts(community);
  await community.advanceTo(community.nowMs);
  const { site, dir } = community;
  await community.run('upgrade', 'propose', '--hours', '1', '--yes', '--dir', dir);
  const client = openClient({ dir });
  const readHeight = async () => (await client.call('node_status', {})).height.final;
  while (Number((await client.call('chain_parameters', {})).version) < 7) {
    const height = await readHeight();
    community.setClock(community.nowMs + 121_000);
    await until('an idle block', async () => (await readHeight()) !== height);
  }
  // The meters had counted seven hours. The gap ends at midnight after the second of May.
  for (const hours of [45, 47, 48, 49])
    await community.submitReadings(startMs + hours * HOUR_MS, 7 + 45);
  await site.signIn();
  const day = { to: '2026-05-02' };
  await until(
    'the days are settled',
    async () => (await site.call('billing_preview', day)).obstacles.length === 0,
  );
  await site.call('billing_close', day);
  const billed = await site.useOffice(({ register }) =>
    listDocuments(register, { run: 2, member: 3 }),
  );
  const kwh = billed
    .flatMap(({ document }) => document.lines)
    .reduce(
      (sum, { unit, microUnits }) => sum + (unit === 'kWh' ? Number(microUnits) / 1e6 : 0),
      0,
    );
  assert.equal(kwh.toFixed(3), '192.000', 'the last home used 4 kWh in each of 48 hours');
});

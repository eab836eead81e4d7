// node dist/test/released/keepCommunities.js COMMIT CHECKOUT [sharing|prepaid]
// Lets the built checkout of a release set up a community of each kind, bill a month, import
// payments, reissue an invoice, and write documents and backups. Keeps all of it in the folder of
// the release.
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { present } from '../../core/src/assert.js';
import * as files from '../../community/test/monthFiles.js';
import {
  Community,
  COMMUNITY_KINDS,
  type CommunityKind,
  CORRECTED,
  ENCRYPTED_BACKUP,
  HOMES,
  HOUR_MS,
  type Recorded,
} from './community.js';
import { admitHome, foundPrepaid, LANGUAGES, MONTH_END_MS, SETUP } from './founding.js';
import { saveMappings } from './mappings.js';
import { fileOf, keepArchive } from './stored.js';

const PARTLY_VERIFIED_STATUS = 3;

async function setUpSharing(community: Community): Promise<void> {
  await community.start(...SETUP, '--market', 'sharing', '--price', '0.12');
  const { site } = community;
  const upload = await site.upload('members.csv', files.formatMemberList());
  await site.call('members_importList', { upload, mayChangePayment: true });
  const report = await site.upload('april.csv', files.formatReport('2026-04-01', 30));
  await site.call('data_import', { uploads: [report] });
  for (const [i, language] of LANGUAGES.entries())
    await site.call('members_save', { id: i + 1, details: { language } });
}

async function setUpPrepaid(community: Community): Promise<void> {
  await foundPrepaid(community);
  const terms = { vatPercent: '20', creditVatPercent: '0' };
  await community.site.call('billing_setTerms', terms);
  const fee = {
    name: '',
    amount: '30',
    per: 'month',
    vatPercent: '20',
    from: '2020-01-01',
  } as const;
  await community.site.call('fees_save', fee);
  for (const n of HOMES.keys()) await admitHome(community, n + 1, '20');
  // The registers count from the first reading, four hours before the month ends. It can be closed
  // once the first hour of May is settled.
  for (let hours = 0; hours <= 7; hours++)
    await community.submitReadings(MONTH_END_MS + (hours - 4) * HOUR_MS, hours);
  await community.site.signIn();
}

/** The first three members have one language each. */
async function saveDocuments(community: Community, kind: CommunityKind): Promise<void> {
  const { site, parent, dir } = community;
  const folder = join(parent, 'documents');
  fs.mkdirSync(folder);
  fs.copyFileSync(join(dir, 'genesis.json'), join(folder, 'genesis.json'));
  for (const [i, language] of LANGUAGES.entries()) {
    const rows = await site.call('billing_documents', { member: i + 1 });
    for (const { number } of rows) {
      const pdf = await site.download('billing_pdf', { number });
      fs.writeFileSync(join(folder, `invoice-${number}-${language}.pdf`), pdf);
    }
    const own = ['--language', language, '--dir', dir];
    if (kind === 'sharing') {
      await community.run('sharing', 'bills', '--out', language, ...own);
      const pages = fs.readdirSync(join(parent, language)).filter((one) => one.endsWith('.html'));
      const page = join(parent, language, present(pages.sort()[i], 'a bill'));
      fs.copyFileSync(page, join(folder, `bill-${language}.html`));
    } else {
      const { account } = (await site.call('members_get', { id: i + 1 })).details;
      const span = ['--month', '2026-04', '--zone', 'Europe/Vienna'];
      const out = ['--out', join(folder, `statement-${language}.html`)];
      await community.run('statement', account, ...span, ...own, ...out);
    }
  }
}

/** One day in Wh, with each interval named by its end. Only a profile can know either. */
function formatPortalTable(): string {
  const rows = Array.from({ length: 96 }, (_, i) => {
    const time = new Date(Date.parse('2026-04-15') + (i + 1) * 900_000).toISOString();
    const stamp = `${time.slice(0, 10)} ${time.slice(11, 16)}`;
    return `${stamp};${files.namePoint(CORRECTED.member)};${200 + 10 * (i % 7)}`;
  });
  return `${['Stamp;Site;Channel A', ...rows].join('\n')}\n`;
}

/** Corrects a paid invoice: imports other values, saves their profile, and reissues. */
async function reissue({ site, parent }: Community): Promise<NonNullable<Recorded['correction']>> {
  const { member, file } = CORRECTED;
  const table = formatPortalTable();
  fs.writeFileSync(join(parent, file), table);
  const columns = [
    { title: 'Stamp', holds: 'time' },
    { title: 'Site', holds: 'point' },
    { title: 'Channel A', holds: 'consumption', unit: 'Wh' },
  ] as const;
  const reading = {
    mapping: { columns: [...columns], stamps: 'end' as const },
    saveProfile: 'portal',
  };
  const uploads = [await site.upload(file, table)];
  const [imported] = await site.call('data_import', { uploads, reading });
  const { savedProfile, totals, notes, questions } = present(imported, 'an import');
  const profile = present(
    savedProfile,
    `the table is imported: ${JSON.stringify([notes, questions])}`,
  );
  const { number } = present((await site.call('billing_documents', { member }))[0], 'an invoice');
  await site.call('billing_reissue', { number, reason: 'Corrected meter values' });
  for (const { number } of await site.call('billing_documents', { member })) {
    const pdf = await site.download('billing_pdf', { number });
    fs.writeFileSync(join(parent, 'documents', `reissue-${number}.pdf`), pdf);
  }
  return { profile, totals };
}

/** Fees and reissues follow from no proof, so the release itself verifies them only in part. */
async function saveVerdicts(community: Community): Promise<void> {
  const folder = join(community.parent, 'documents');
  const partly: string[] = [];
  for (const name of fs.readdirSync(folder).filter((one) => one.endsWith('.pdf')))
    await community
      .run('verify', join(folder, name), '--genesis', join(folder, 'genesis.json'))
      .catch((error) => {
        if (error.code !== PARTLY_VERIFIED_STATUS) throw error;
        partly.push(name);
      });
  fs.writeFileSync(join(folder, 'partly.json'), JSON.stringify(partly));
}

/** Also encrypts the continuous backups. Returns the recovery code. */
async function saveEncryptedBackup({ site, parent }: Community): Promise<string> {
  const { code } = await site.call('recovery_newCode', {});
  await site.call('backups_setEncryption', { code });
  fs.writeFileSync(join(parent, ENCRYPTED_BACKUP), await site.download('backups_download', {}));
  return code;
}

async function record(community: Community, kind: CommunityKind): Promise<void> {
  await (kind === 'sharing' ? setUpSharing : setUpPrepaid)(community);
  const { site, parent } = community;
  await site.call('settings_save', files.COMMUNITY);
  await site.call('billing_close', { month: '2026-04' });
  // The last invoice stays open.
  await community.importPayments((await community.collect()).slice(0, -1));
  await saveDocuments(community, kind);
  const correction = kind === 'sharing' && (await reissue(community));
  const hasMappings = kind === 'sharing';
  if (hasMappings) await saveMappings(site);
  // No restore point holds this change, so a restore must take it from the continuous backup.
  await site.call('members_save', { id: 1, details: { mail: 'moved@example.org' } });
  if (kind === 'sharing') await community.run('backup', 'community.backup', '--dir', community.dir);
  const recoveryCode = kind === 'sharing' ? await saveEncryptedBackup(community) : undefined;
  const answers = await community.describe();
  await community.stop();
  const recorded = JSON.stringify({
    stoppedMs: community.nowMs,
    answers,
    hasMappings,
    recoveryCode,
    ...(correction && { correction }),
  });
  fs.writeFileSync(join(parent, 'recorded.json'), recorded);
}

const [release = '', checkout = '', only] = process.argv.slice(2);
for (const kind of COMMUNITY_KINDS.filter((one) => one === (only ?? one))) {
  const parent = fs.mkdtempSync(join(tmpdir(), 'busbar-keep-'));
  const startMs = MONTH_END_MS + (kind === 'sharing' ? 34 : -5.5) * HOUR_MS;
  const community = new Community(parent, resolve(checkout, 'bin/busbar.js'), startMs);
  try {
    await record(community, kind);
    await saveVerdicts(community);
    const names = ['community', 'recorded.json'];
    if (kind === 'sharing') names.push('community.backup', ENCRYPTED_BACKUP, CORRECTED.file);
    else names.push(...HOMES.map((home) => `${home}/keys`));
    for (const folder of ['communities', 'documents'])
      fs.mkdirSync(fileOf(release, folder), { recursive: true });
    keepArchive(release, `communities/${kind}`, { dir: parent, names });
    keepArchive(release, `documents/${kind}`, { dir: join(parent, 'documents'), names: ['.'] });
    console.log(`kept the ${kind} community`);
  } finally {
    await community.stop();
    fs.rmSync(parent, { recursive: true, force: true });
  }
}

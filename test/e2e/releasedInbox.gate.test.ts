// A community that a release left in the middle of its correspondence goes on with today's build:
// its grouped files come back from the backup, its queued mails leave once, and the grid operator's
// answer to its request counts.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { type TestContext, test } from 'node:test';
import { type Eda, startEda } from '../../community/test/edaMailbox.js';
import { startProvider } from '../../community/test/provider.js';
import { readMail } from '../../community/test/readLetters.js';
import { findManifest } from '../../node/src/backup/manifest.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { Community, HOUR_MS, moveToFreePorts } from '../released/community.js';
import {
  DAYS,
  fetchMailbox,
  INBOX_ARCHIVE,
  MEMBERS,
  type RecordedInbox,
  readNewcomerState,
} from '../released/inbox.js';
import { missing } from '../released/questions.js';
import { listArchives, releases, unpackArchive } from '../released/stored.js';
import { DOVECOT_SKIP as skip } from '../support/dovecot.js';
import { createTempFolder } from '../support/tempFolder.js';
import { until } from '../support/until.js';

function unpack(t: TestContext, release: string) {
  const parent = createTempFolder('inbox');
  unpackArchive(release, INBOX_ARCHIVE, parent);
  const recorded: RecordedInbox = JSON.parse(readFileSync(join(parent, 'recorded.json'), 'utf8'));
  const community = new Community(parent, PROGRAM, recorded.stoppedMs);
  t.after(() => community.stop());
  return { community, recorded };
}

function hashImportedFiles({ dir }: Community): string[] {
  const folder = join(dir, 'register', 'sources');
  const hash = (name: string): string =>
    createHash('sha256')
      .update(readFileSync(join(folder, name)))
      .digest('hex');
  return readdirSync(folder)
    .map((name) => `${name} ${hash(name)}`)
    .sort();
}

/**
 * Gives the stopped register the ports and the certificate of this test's servers. It uses plain
 * SQL, so that today's program is the first to open the register, and sets nothing up again.
 */
function moveServers({ dir }: Community, { form }: Eda, providerPort: number): void {
  using database = new DatabaseSync(join(dir, 'register', 'register.db'));
  const setMeta = database.prepare(
    'UPDATE meta SET value = json_set(value, ?, CAST(? AS INT)) WHERE name = ?',
  );
  const setSource = database.prepare(
    `UPDATE inbox_sources
     SET settings = json_set(settings, '$.port', CAST(? AS INT), '$.certificate', ?)`,
  );
  const results = [
    setMeta.run('$.port', providerPort, 'mail'),
    setMeta.run('$.smtpPort', form.smtpPort, 'eda'),
    setSource.run(form.imapPort, form.certificate),
  ];
  assert.deepEqual(
    results.map(({ changes }) => changes),
    [1, 1, 1],
  );
}

for (const release of releases().filter((one) => listArchives(one, 'inbox').length > 0)) {
  test(`the files that ${release} stored in groups are restored`, async (t) => {
    const { community, recorded } = unpack(t, release);
    const backups = join(community.parent, 'backups');
    cpSync(join(community.dir, 'backups'), backups, { recursive: true });
    const [own = ''] = readdirSync(backups);
    const names = findManifest(join(backups, own, 'latest'))?.files.map(({ name }) => name) ?? [];
    assert.ok(
      names.some((name) => name.endsWith('.group')),
      `${names}`,
    );
    const stored = hashImportedFiles(community);
    assert.ok(stored.length >= DAYS * MEMBERS);

    const restored = new Community(createTempFolder('restored'), PROGRAM, recorded.stoppedMs);
    t.after(() => restored.stop());
    await restored.start('--restore', backups, '--old-machine-off');
    assert.deepEqual(hashImportedFiles(restored), stored);
    await restored.assertRestored(recorded);
  });

  test(`the queued mails of ${release} leave once, and its request is answered`, {
    skip,
  }, async (t) => {
    const { community, recorded } = unpack(t, release);
    const now = (): number => community.nowMs;
    const [eda, provider] = await Promise.all([startEda(now), startProvider(t, now)]);
    t.after(() => eda.stop());
    await eda.imap.setPassword(recorded.password);
    // The new mailbox lacks the mails that were fetched, so it must not continue their numbers.
    eda.imap.resetIds();
    moveServers(community, eda, provider.settings.port);
    await moveToFreePorts(community);
    // The provider's hour is not over yet.
    provider.perHour = 0;
    await community.start();
    assert.deepEqual(missing(recorded.answers, await community.describe(), false), []);
    assert.equal(await readNewcomerState(community.site), 'requested');

    const stored = hashImportedFiles(community);
    for (const message of recorded.outstanding) eda.deliver(message);
    await fetchMailbox(community.site);
    assert.equal(await readNewcomerState(community.site), 'active');
    assert.deepEqual(hashImportedFiles(community), stored);

    provider.perHour = Number.POSITIVE_INFINITY;
    await community.advanceTo(community.nowMs + 2 * HOUR_MS);
    assert.ok(recorded.queued.length > 0);
    await until('the queued mails', () => provider.got.length >= recorded.queued.length);
    assert.equal((await community.site.call('mail_send', { run: 1 })).mailed, 0);
    const mails = await Promise.all(provider.got.map(readMail));
    assert.deepEqual(
      mails.map(({ to, pdfs }) => [to.join(), pdfs.length]).sort(),
      recorded.queued.map((address) => [address, 1]).sort(),
    );
    await eda.answer();
    assert.deepEqual(
      eda.grid.requests.filter(({ code }) => code === 'ANFORDERUNG_ECON'),
      [],
      'the request is not repeated',
    );
  });
}

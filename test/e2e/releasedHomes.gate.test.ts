// Home programs of a release go on with today's build, on a countersigned chain whose first blocks
// have expired: they keep the books of their audits, raise no alarm, and confirm further periods.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Books } from '../../client/src/audit/books.js';
import type { ReleasedBooks } from '../../client/src/audit/released.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { Community, HOUR_MS, moveToFreePorts, type Recorded } from '../released/community.js';
import { missing } from '../released/questions.js';
import { listArchives, releases, unpackArchive } from '../released/stored.js';
import { STREET_ARCHIVE, Street } from '../released/street.js';
import { createTempFolder } from '../support/tempFolder.js';

/** The recording ends shortly before a checkpoint, at which homes countersign. */
const HOURS = 2;

async function assertExpiredInvoiceVerifies(community: Community) {
  const { site, parent, dir } = community;
  const { firstDay = '' } = await site.call('retention_get', {});
  assert.ok(firstDay > '2026-05-01', 'the first billed days have expired');
  const { number } = (await site.call('billing_documents', { member: 3 }))[0] ?? assert.fail();
  writeFileSync(join(parent, 'old.pdf'), await site.download('billing_pdf', { number }));
  assert.ok(JSON.parse(await community.run('verify', 'old.pdf', '--dir', dir, '--json')).valid);
}

for (const release of releases().filter((one) => listArchives(one, 'homes').length > 0))
  test(`the homes of ${release} continue their audits, and countersign`, async (t) => {
    const parent = createTempFolder('homes');
    unpackArchive(release, STREET_ARCHIVE, parent);
    const { stoppedMs, answers }: Recorded = JSON.parse(
      readFileSync(join(parent, 'recorded.json'), 'utf8'),
    );
    const community = new Community(parent, PROGRAM, stoppedMs);
    const street = new Street(community);
    t.after(() => street.stop().then(() => community.stop()));
    const stored = street.readBooks();
    await moveToFreePorts(community);
    await community.start();
    assert.deepEqual(missing(answers, await community.describe(), false), []);
    await assertExpiredInvoiceVerifies(community);
    const countPeriods = () =>
      street.client.call('chain_confirmation', { from: `${stoppedMs - 48 * HOUR_MS}` });
    const before = await countPeriods();
    assert.ok(Number(before.confirmed) > 0);

    await street.start();
    for (let hour = 1; hour <= HOURS; hour++)
      await street.liveUntil(stoppedMs - (stoppedMs % HOUR_MS) + hour * HOUR_MS);
    await street.waitFor(
      'a confirmed period',
      async () => Number((await countPeriods()).confirmed) > Number(before.confirmed),
    );
    // The recording skips weeks, so a neighbour is missing until it has signed again.
    await street.awaitSignatures();
    await street.auditNow();
    for (const { attention } of await street.readStatuses())
      assert.deepEqual(
        attention.filter((text) => !/the meter has sent no value/.test(text)),
        [],
      );
    const earned = street.readBooks().map((books, i) => {
      const old = (stored[i] as Books | ReleasedBooks | undefined) ?? assert.fail();
      // Release 0.9.0 kept its books in another form.
      const [sinceMs, cash] =
        'expected' in old ? [old.timeMs, old.expected.balance] : [old.sinceMs, old.figures.cash];
      assert.equal(books?.sinceMs, sinceMs, 'the books continue those of the release');
      return Number(books?.figures.cash) - Number(cash);
    });
    // In each hour, the buyers share 300 Wh at 0.19 and get 200 Wh from the grid at 0.30.
    const hourly = [300 * 1900, -60 * 1900 - 40 * 3000, -240 * 1900 - 160 * 3000];
    assert.deepEqual(
      earned,
      hourly.map((units) => HOURS * units),
    );
  });

// node dist/test/released/keepHomes.js COMMIT CHECKOUT
// Lets a release run a prepaid community with three home programs, which trade, audit their bills
// and countersign, until the first blocks have expired. Keeps the folders of all four.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { COMMUNITY } from '../../community/test/monthFiles.js';
import { createTempFolder } from '../support/tempFolder.js';
import { Community, HOMES, HOUR_MS, type Recorded } from './community.js';
import { admitHome, foundPrepaid } from './founding.js';
import { fileOf, keepArchive } from './stored.js';
import { FIRST_HOUR_MS, STREET_ARCHIVE, Street } from './street.js';

/** The shortest retention that the market of `busbar setup` allows. */
const RETENTION_DAYS = 30;
/** A gap of over two days between blocks does not count towards their age. */
const STEP_HOURS = 42;

async function record(community: Community, street: Street): Promise<Recorded> {
  await foundPrepaid(community);
  const { site } = community;
  await site.call('settings_save', COMMUNITY);
  await site.call('retention_propose', { centreDays: RETENTION_DAYS, nodeDays: RETENTION_DAYS });
  for (const n of HOMES.keys()) await admitHome(community, n + 1, '200');
  await street.start();
  let endMs = FIRST_HOUR_MS;
  const live = async (steps: number, hours: number): Promise<void> => {
    for (let step = 0; step < steps; step++) {
      endMs += hours * HOUR_MS;
      await street.liveUntil(endMs);
      console.log(`reached ${new Date(endMs).toISOString()}`);
    }
    await site.signIn();
  };
  await live(3, 1);
  await live(3, STEP_HOURS);
  await site.call('billing_close', { to: '2026-05-03' });
  await live(17, STEP_HOURS);
  await live(2, 1);
  await street.auditNow();
  await street.waitFor('an expiry', async () => (await site.call('retention_get', {})).firstDay);
  await street.waitFor(
    'a confirmed period',
    async () => Number((await street.client.call('chain_confirmation', {})).confirmed) > 0,
  );
  return { answers: await community.describe(), stoppedMs: community.nowMs };
}

const [release = '', checkout = ''] = process.argv.slice(2);
const parent = createTempFolder('keep');
const program = resolve(checkout, 'bin/busbar.js');
const community = new Community(parent, program, FIRST_HOUR_MS - 0.5 * HOUR_MS);
const street = new Street(community);
try {
  writeFileSync(join(parent, 'recorded.json'), JSON.stringify(await record(community, street)));
} finally {
  await street.stop();
  await community.stop();
}
mkdirSync(fileOf(release, 'homes'), { recursive: true });
keepArchive(release, STREET_ARCHIVE, {
  dir: parent,
  names: ['community', 'recorded.json', ...HOMES],
});
console.log('kept the community and its homes');

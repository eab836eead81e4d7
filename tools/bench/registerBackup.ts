// What does the backup of one payment cost, in a register with years of entries?
//   npm run bench -- registerBackup [--members 500] [--years 5] [--payments 200] [--against DIR]
// DIR is another built checkout, which fills and saves a register of its own. The mean includes the
// saves that copy the whole database because its log has restarted. There are no interval values.
import { existsSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import type { Register } from '../../community/src/register/database.js';
import { ANY_PORTS } from '../../launcher/src/setup/ports.js';
import { COMMUNITY, createIban, YEAR } from '../../community/test/monthFiles.js';

const { values } = parseArgs({
  options: {
    members: { type: 'string', default: '500' },
    years: { type: 'string', default: '5' },
    payments: { type: 'string', default: '200' },
    against: { type: 'string' },
  },
});
/** A checkout that reads the whole register for each payment needs only a few. */
const MAX_CPU_MS = 30_000;
const root = mkdtempSync(join(tmpdir(), 'busbar-register-backup-'));

async function measure(checkout: string) {
  const load = (path: string) => import(`${pathToFileURL(resolve(checkout, 'dist', path))}.js`);
  // Releases up to 0.9.0 have the set-up in `community`.
  const setUpBy = existsSync(resolve(checkout, 'launcher')) ? 'launcher' : 'community';
  const { createCommunity } = await load(`${setUpBy}/src/setup/create`);
  const { openRegister, useRegister } = await load('community/src/office/openRegister');
  const { writeCommunity } = await load('community/src/register/community');
  const { addMember } = await load('community/src/register/members');
  const { postEntry } = await load('community/src/ledger/post');
  const { saveContinuous } = await load('community/src/backups/continuous');
  const { addYears } = await load('tools/bench/support/ledgerYears');
  const dir = join(mkdtempSync(join(root, 'checkout-')), 'community');
  const answers = { name: 'Bench', country: 'AT', zone: 'UTC', market: 'sharing', price: '0.1' };
  const { config } = await createCommunity({ ...answers, dir, ports: ANY_PORTS });
  // Like the console, this connection stays open, and each save opens another.
  const own: Register = openRegister(dir);
  const members = Number(values.members);
  own.transact(() => {
    writeCommunity(own, COMMUNITY);
    for (let i = 1; i <= members; i++)
      addMember(own, {
        name: `Member ${i}`,
        iban: createIban(i),
        mandate: `M${i}`,
        mandateDate: '2015-01-01',
      });
  });
  const entries: number = addYears(dir, Number(values.years), `${YEAR}-07`);
  const save = (what: string): Promise<unknown> =>
    useRegister(dir, (register: Register) => saveContinuous({ config, register }, { what }));
  await save('point');
  let [payments, cpuMs] = [0, 0];
  for (; payments < Number(values.payments) && cpuMs < MAX_CPU_MS; payments++) {
    const paid = { account: `member:${1 + (payments % members)}`, cents: -100n };
    const lines = [paid, { account: 'cash', cents: 100n }];
    postEntry(own, { kind: 'cash', source: `cash ${payments}`, lines });
    const before = process.cpuUsage();
    await save('changes');
    const { user, system } = process.cpuUsage(before);
    cpuMs += (user + system) / 1000;
  }
  own.close();
  const registerMB = Math.round(statSync(join(dir, 'register', 'register.db')).size / 1e6);
  const meanMs = Math.round(cpuMs / payments);
  console.log(JSON.stringify({ checkout, entries, registerMB, payments, meanMs }));
  return meanMs;
}

const ownMs = await measure('.');
if (values.against !== undefined)
  console.log(JSON.stringify({ ratio: (ownMs / (await measure(values.against))).toFixed(3) }));
rmSync(root, { recursive: true });

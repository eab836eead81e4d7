// The CPU time of the console's reports in a register with years of sums, invoices and payments.
// Run: npm run bench -- reports [--members 500] [--years 5]
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { reportsRoutes } from '../../community/src/console/routes/reports.js';
import { releaseHeld } from '../../community/src/invoices/held.js';
import { completeDrafts, type Draft } from '../../community/src/invoices/issue.js';
import { saveDocument } from '../../community/src/invoices/documents.js';
import { settleItem } from '../../community/src/ledger/post.js';
import { openRegister } from '../../community/src/office/openRegister.js';
import { readCommunity } from '../../community/src/register/community.js';
import type { Register } from '../../community/src/register/database.js';
import { addMember, type Member } from '../../community/src/register/members.js';
import * as store from '../../community/src/reports/energyStore.js';
import { createReport } from '../../community/src/reports/report.js';

const LAST_YEAR = 2025;
const { values } = parseArgs({
  options: { members: { type: 'string', default: '500' }, years: { type: 'string', default: '5' } },
});
const firstYear = LAST_YEAR + 1 - Number(values.years);
const ENERGY = { used: 9_000_000, generated: 6_000_000, bought: 3_000_000, sold: 3_000_000 };

function createDraft(number: string, { firstDay, lastDay }: store.Days): Draft {
  const line = { text: 'Energy', detail: '', microUnits: 90_000_000n, netCents: 1000n };
  return {
    number,
    side: 'charges',
    corrects: [],
    from: formatDay(firstDay),
    to: formatDay(lastDay),
    lines: [{ unit: 'kWh', vatCategory: 'S', vatPpm: 200_000n, ...line }],
    vat: [{ category: 'S', ratePpm: 200_000n, netCents: 1000n, vatCents: 200n }],
    remarks: [],
    netCents: 1000n,
    grossCents: 1200n,
    prepaidCents: 0n,
    savingCents: 500n,
  };
}

function billMonth(register: Register, members: readonly Member[], run: number, month: store.Days) {
  for (let day = month.firstDay; day <= month.lastDay; day++) {
    for (const { id: member } of members) store.saveDayEnergy(register, { day, member }, ENERGY);
    store.saveHours(register, day, new Array(store.HOURS_PER_DAY).fill(ENERGY));
  }
  store.sumMonths(register, [month.firstDay]);
  const day = month.lastDay + 5;
  const issuing = { register, community: readCommunity(register), run, day, currency: 'EUR' };
  for (const member of members) {
    const item = `${run}-${member.id}`;
    const drafts = [createDraft(item, month)];
    for (const document of completeDrafts(issuing, { member, isCorrection: true }, drafts))
      saveDocument(register, member.id, document);
    releaseHeld(register);
    const payment = { item, cents: 1200n, day: day + 30, source: `hand ${item}` };
    settleItem(register, { from: 'cash', kind: 'cash', ...payment });
  }
}

const dir = mkdtempSync(join(tmpdir(), 'busbar-reports-'));
const register = openRegister(dir, { create: true, skipsUpkeep: true });
try {
  register.transact(() => {
    const members = Array.from({ length: Number(values.members) }, (_, i) =>
      addMember(register, { name: `Member ${i + 1}` }),
    );
    let day = parseDay(`${firstYear}-01-01`);
    for (let run = 1; run <= 12 * Number(values.years); run++) {
      billMonth(register, members, run, store.findMonth(day));
      day = store.findMonth(day).lastDay + 1;
    }
  });
  const context = { register } as never;
  const report = (from: string, to: string) => () =>
    createReport(register, { firstDay: parseDay(from), lastDay: parseDay(to), by: 'delivery' });
  const queries = {
    overview: () => reportsRoutes.reports_overview.run(context, {}),
    'one year': report(`${LAST_YEAR}-01-01`, `${LAST_YEAR}-12-31`),
    'all years, with parts of months': report(`${firstYear}-01-02`, `${LAST_YEAR}-12-30`),
    'one member': () => reportsRoutes.reports_member.run(context, { member: 1 }),
  };
  for (const [name, query] of Object.entries(queries)) {
    const before = process.cpuUsage();
    await query();
    const { user, system } = process.cpuUsage(before);
    console.log(`${name}: ${Math.round((user + system) / 1000)} ms of CPU`);
  }
} finally {
  register.close();
  rmSync(dir, { recursive: true, force: true });
}

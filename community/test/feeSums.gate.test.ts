// Fees over random years against a count day by day, their documents against EN 16931, and the
// monthly fee of a register that release 0.7.0 stored.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { divHalfAway, sumOf } from '../../core/src/amount.js';
import { drawOf } from '../../market/test/books.js';
import { unpackArchive } from '../../test/released/stored.js';
import { SECOND_SEED } from '../../test/seed.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { addFreeLine } from '../src/fees/freeLines.js';
import { draftFees } from '../src/fees/issue.js';
import { type DatedFee, listFees, NO_END, removeFee, saveFee } from '../src/fees/list.js';
import { recordHomeDays, saveMembership } from '../src/fees/memberDays.js';
import { renderPdf } from '../src/invoicePdf/render.js';
import { listDocuments } from '../src/invoices/documents.js';
import { releaseHeld } from '../src/invoices/held.js';
import { saveRunDocuments } from '../src/invoices/issue.js';
import { openNumbering } from '../src/invoices/numbering.js';
import { listDocumentRuns } from '../src/invoices/runTable.js';
import { openRegister } from '../src/office/openRegister.js';
import { readCommunity, writeCommunity } from '../src/register/community.js';
import type { Register } from '../src/register/database.js';
import { addMember, listMembers } from '../src/register/members.js';
import { listMemberPoints, savePoint } from '../src/register/points.js';
import { writeSettings } from '../src/register/settings.js';

/** 2024 is a leap year. */
const [FIRST_DAY, LAST_DAY] = [parseDay('2023-10-15'), parseDay('2025-02-10')];
const DAYS = Array.from({ length: parseDay('2026-01-01') - FIRST_DAY }, (_, i) => FIRST_DAY + i);

function createRegister(t: TestContext): Register {
  const register = openRegister(createTempFolder('fees'), { create: true });
  t.after(() => register.close());
  const names = { community: 'Club', zone: 'UTC', market: 'share', currency: 'EUR' };
  writeSettings(register, { ...names, intervalMs: 3_600_000, key: 'dynamic' });
  return register;
}

/** Closes the open days up to `lastDay`, without any energy. */
function closeFees(register: Register, lastDay: number) {
  const last = listDocumentRuns(register).at(-1);
  const [run, firstDay] = [(last?.run ?? 0) + 1, last ? last.lastDay + 1 : FIRST_DAY];
  const day = lastDay + 1;
  const issuing = { register, community: readCommunity(register), run, day, currency: 'EUR' };
  return register.transact(() => {
    const takeNumber = openNumbering(register, issuing);
    const { issued, record } = draftFees(issuing, { firstDay, lastDay, takeNumber, earlier: [] });
    saveRunDocuments(register, { run, firstDay, lastDay, day, stage: 'released' }, issued);
    releaseHeld(register);
    record();
    return issued.flatMap(({ documents }) => documents);
  });
}

type Span = readonly [first: number, last: number];
const covers = ([first, last]: Span, day: number): boolean => first <= day && day <= last;

function countNaively(fee: DatedFee, own: Span, points: readonly Span[]): bigint {
  const counts = (day: number): boolean =>
    covers(own, day) &&
    covers([fee.firstDay, fee.lastDay], day) &&
    fee.members !== (points.some((one) => covers(one, day)) ? 'withoutMeter' : 'withMeter');
  if (fee.per === 'once') return counts(own[0]) && own[0] <= LAST_DAY ? fee.cents : 0n;
  const periods = new Map<string, number[]>();
  for (const day of DAYS.filter((one) => counts(one) && (fee.per === 'year' || one <= LAST_DAY))) {
    const name = formatDay(day).slice(0, fee.per === 'year' ? 4 : 7);
    if (!periods.get(name)?.push(day)) periods.set(name, [day]);
  }
  const amounts = [...periods].map(([name, days]) => {
    const [year = 0, month] = name.split('-').map(Number);
    const length = month ? new Date(Date.UTC(year, month, 0)).getUTCDate() : year % 4 ? 365 : 366;
    const isReached = (days[0] ?? 0) <= LAST_DAY;
    return isReached ? divHalfAway(fee.cents * BigInt(days.length), BigInt(length)) : 0n;
  });
  return sumOf(amounts);
}

function playYears(register: Register, seed: number): void {
  const draw = drawOf(seed);
  const pick = <Item>(...items: readonly Item[]): Item => items[draw(items.length)] as Item;
  const drawSpan = (): Span => {
    const first = FIRST_DAY + pick(0, draw(400));
    return [first, pick(NO_END, first + draw(400))];
  };
  const facts = [0, 1, 2].map((count) => ({
    member: addMember(register, { name: `Member ${count}` }).id,
    own: drawSpan(),
    points: Array.from({ length: count }, drawSpan),
  }));
  const changeMember = (one: (typeof facts)[number]): void => {
    const { member } = one;
    [one.own, one.points] = [drawSpan(), one.points.map(drawSpan)];
    saveMembership(register, member, { firstDay: one.own[0], lastDay: one.own[1] });
    for (const [i, [firstDay, lastDay]] of one.points.entries()) {
      const point = { member, id: `P${member}${i}`, direction: 'consumption' } as const;
      savePoint(register, {
        ...listMemberPoints(register, member)[i],
        ...point,
        firstDay,
        lastDay,
      });
    }
  };
  const changeFee = (id?: number): void => {
    const [firstDay, lastDay] = drawSpan();
    const fee: DatedFee = {
      name: `Fee ${draw(1_000_000)}`,
      cents: BigInt(1 + draw(5000)),
      per: pick('month', 'year', 'once'),
      each: pick('member', 'point'),
      members: pick('all', 'all', 'withMeter', 'withoutMeter'),
      vatPpm: pick(0n, 100_000n, 200_000n),
      groups: [],
      firstDay,
      lastDay,
    };
    saveFee(register, fee, { id, changeDay: 0 });
  };
  for (const one of facts) changeMember(one);
  for (let i = 0; i < 5; i++) changeFee();
  const longest = pick(40, 120, 366);
  for (let day = FIRST_DAY + draw(longest); day < LAST_DAY; day += 1 + draw(longest)) {
    closeFees(register, day);
    const fee = pick(...listFees(register))?.id;
    const remove = () => fee && removeFee(register, fee);
    pick<() => unknown>(
      changeFee,
      remove,
      () => changeFee(fee),
      () => changeMember(pick(...facts)),
    )();
  }
  closeFees(register, LAST_DAY);
  for (const { member, own, points } of facts) {
    const held = points.map(([a, b]): Span => [Math.max(a, own[0]), Math.min(b, own[1])]);
    const due = listFees(register).flatMap((fee) =>
      (fee.each === 'point' ? held : [own]).map((span) => countNaively(fee, span, points)),
    );
    const issued = listDocuments(register, { member }).map(({ document }) => document.netCents);
    assert.equal(sumOf(issued), sumOf(due), `member ${member}, BUSBAR_SEED=${seed}`);
  }
}

test('however often a community bills and corrects, members pay what the final facts say', (t) => {
  const register = createRegister(t);
  const seeds = Array.from({ length: 15 }, (_, i) => [1 + i, SECOND_SEED + i]).flat();
  for (const seed of seeds) register.rehearse(() => playYears(register, seed));
});

const python = process.env.BUSBAR_INVOICE_PYTHON ?? '';
const skip = python === '' && 'set BUSBAR_INVOICE_PYTHON to a Python with factur-x and saxonche';
const SCRIPT = fileURLToPath(new URL('../../../community/test/checkEInvoices.py', import.meta.url));

test('fees, their corrections and free lines pass EN 16931', { skip }, async (t) => {
  const register = createRegister(t);
  const address = 'Street 1\n1010 Town';
  writeCommunity(register, {
    address,
    country: 'AT',
    vatId: 'ATU12345678',
    iban: 'AT611904300234573201',
  });
  const { id: member } = addMember(register, { name: 'Member 1', address });
  const fee = { each: 'member', members: 'all', groups: [], firstDay: 0, lastDay: NO_END } as const;
  const ids = [
    saveFee(register, { ...fee, name: 'Dues', per: 'year', cents: 2000n, vatPpm: 0n }),
    saveFee(register, { ...fee, name: '', per: 'month', cents: 199n, vatPpm: 200_000n }),
  ];
  addFreeLine(register, { member, text: '<b>&"', cents: -500n, vatPpm: 100_000n });
  const documents = closeFees(register, parseDay('2023-12-31'));
  for (const id of ids) removeFee(register, id);
  addFreeLine(register, { member, text: 'Goodwill', cents: -500n, vatPpm: 0n });
  documents.push(...closeFees(register, parseDay('2024-01-31')));
  assert.deepEqual(
    documents[0]?.lines.map(
      ({ microUnits, unit, netCents }) => `${microUnits} ${unit} ${netCents}`,
    ),
    ['78000000 day 427', '17000000 day 109', '2000000 month 398', '1000000 piece -500'],
  );
  const files = documents.map(({ number }) => join(register.dir, `${number}.pdf`));
  for (const [i, document] of documents.entries())
    writeFileSync(files[i] ?? '', await renderPdf({ document, days: [], footer: '' }));
  const printed = execFileSync(python, [SCRIPT, ...files], { encoding: 'utf8', stdio: 'pipe' });
  assert.deepEqual(JSON.parse(printed), { '1-0001': [], '2-0001': [], '2-0002': [] });
});

test('the monthly fee of release 0.7.0 goes on from the first open day', (t) => {
  const dir = createTempFolder('fees');
  unpackArchive('a219cf1', 'communities/prepaid', dir);
  const register = openRegister(join(dir, 'community'));
  t.after(() => register.close());
  const firstDay = (listDocumentRuns(register).at(-1)?.lastDay ?? 0) + 1;
  const members = listMembers(register);
  const may = Array.from({ length: 31 }, (_, i) => firstDay + i);
  register.transact(() => {
    for (const { id } of members) recordHomeDays(register, id, may);
  });
  assert.deepEqual(
    closeFees(register, firstDay + 30).map(({ from, grossCents, lines }) => [
      from,
      grossCents,
      lines[0]?.unit,
    ]),
    members.map(() => [formatDay(firstDay), 3600n, 'month']),
  );
  assert.ok(members.length > 0);
});

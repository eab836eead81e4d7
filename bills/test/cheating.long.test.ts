// Each kind of cheating by an operator, on the real state machine, and who catches it first. The
// manual's table (docs/households/sharing-bill.md) must say the same.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { sumOf } from '../../core/src/amount.js';
import { ProtocolError } from '../../core/src/errors.js';
import type { SharingKey } from '../../core/src/sharing.js';
import { allocateShares } from '../../market/src/sharing/allocate.js';
import { SHARING_INDEXES, SHARING_TARIFFS } from '../../state/src/markets/sharing/tables.js';
import type { Bill } from '../src/sharing/bill.js';
import { compareBill } from '../src/sharing/compare.js';
import { nameLeaf } from '../src/sharing/leaves.js';
import { renderBill } from '../src/sharing/page.js';
import { isRaise } from '../src/sharing/raises.js';
import { type CheckedBill, findBill, verifyBill } from '../src/sharing/verify.js';
import {
  type Conduct,
  createCorrection,
  createDays,
  createDownload,
  createTariff,
  type Day,
  type DayBodies,
  type Draft,
  FIRST_DAY,
  MARKET,
  NOON,
  OPERATOR,
  Operator,
  type Point,
} from './operator.js';
import { formatEnglish } from '../../messages/src/explainedError.js';

const VALIDATORS = 'validators';
const MEMBER = 'the member';
const NOTE = 'the member, by a note';
const DOWNLOAD = 'the member, with their DSO file';
const AUDIT = 'only the audit';

interface Cheat extends Conduct {
  readonly what: string;
  /** Who catches it, and with which code, failed check or notice. */
  readonly by: readonly [who: string, how: string];
  /** What member 1 gets in place of what was booked. */
  readonly sent?: (draft: Draft, operator: Operator) => Draft;
  readonly bill?: (bill: Bill) => Bill;
  readonly page?: (html: string) => string;
}

const KWH = 1_000_000n;
const first = <T>(all: readonly T[]): T => all[0] as T;

const findPoint = (days: readonly Day[], member: number, direction = 'consumption'): Point =>
  first(first(days).points.filter((one) => one.member === member && one.direction === direction));

function add(values: readonly bigint[], amount: bigint, interval = NOON): void {
  (values as bigint[])[interval] = (values[interval] as bigint) + amount;
}

function moveShare(days: readonly Day[]): void {
  add(findPoint(days, 1).shared, -KWH / 2n);
  add(findPoint(days, OPERATOR).shared, KWH / 2n);
}

function addCents(draft: Draft, cents: bigint): void {
  const { lines, netCents, totalCents } = draft.amounts;
  const fee = { ...first(lines), kind: 'fee', name: 'Handling', cents, vatPpm: 0n } as const;
  const totals = { netCents: netCents + cents, totalCents: totalCents + cents };
  draft.amounts = { ...draft.amounts, lines: [...lines, fee], ...totals };
}

function leaveOutMember(days: readonly Day[]): void {
  for (const day of days) day.points = day.points.filter(({ member }) => member !== 1);
}

function setFactor(days: readonly Day[], factorPpm: bigint): void {
  for (const day of days) findPoint([day], 1).factorPpm = factorPpm;
}

/**
 * The operator's point takes a negative value, which lowers the public sum of consumption. Every
 * other share follows from that false sum, and the operator's point takes what is left over.
 */
function offsetThroughOwnPoint(days: readonly Day[]): void {
  const own = findPoint(days, OPERATOR);
  const consumers = first(days).points.filter(({ direction }) => direction === 'consumption');
  const sum = (of: 'measured' | 'shared') => sumOf(consumers.map((one) => one[of][NOON] as bigint));
  const shared = sum('shared');
  add(own.measured, -5n * KWH);
  for (const one of consumers)
    one.shared[NOON] = (shared * (one.measured[NOON] as bigint)) / sum('measured');
  add(own.shared, shared - sum('shared'));
  assert.ok((own.measured[NOON] as bigint) < 0n);
}

const CHEATS: readonly Cheat[] = [
  {
    what: 'Publishes a sum that is not that of the commitments',
    by: [VALIDATORS, 'SUM_MISMATCH'],
    bodies: (bodies) => add(first(bodies).sums.consumption.measured, KWH),
  },
  {
    what: "Drops a member's commitment, but keeps the sums",
    by: [VALIDATORS, 'SUM_MISMATCH'],
    bodies(bodies) {
      const { parts, sums } = first(bodies);
      first(parts).commitments = first(parts).commitments.slice(1);
      sums.consumption = { ...sums.consumption, count: sums.consumption.count - 1 };
    },
  },
  {
    what: 'Publishes another key than the one in the commitments',
    by: [VALIDATORS, 'SUM_MISMATCH'],
    bodies: (bodies) => Object.assign(first(bodies).sums, { key: 'priority' }),
  },
  {
    what: 'Books more shared consumption than shared generation',
    by: [VALIDATORS, 'NOT_BALANCED'],
    shares: (days) => add(findPoint(days, 1).shared, KWH),
  },
  {
    what: 'Shares more than was generated',
    by: [VALIDATORS, 'NOT_BALANCED'],
    key: 'priority',
    shares(days) {
      add(findPoint(days, 3).shared, KWH);
      add(findPoint(days, OPERATOR, 'generation').shared, KWH);
    },
  },
  {
    what: 'Shares less than the key `dynamic` gives',
    by: [VALIDATORS, 'NOT_BALANCED'],
    shares(days) {
      add(findPoint(days, 1).shared, -KWH);
      add(findPoint(days, 2, 'generation').shared, -KWH);
    },
  },
  {
    what: 'Invoices more energy than the days shared',
    by: [VALIDATORS, 'NOT_BALANCED'],
    prices: (_, days) => add(findPoint(days, 1).shared, KWH),
  },
  {
    what: "Leaves a member's invoice out of the run",
    by: [VALIDATORS, 'NOT_BALANCED'],
    invoices: (drafts) => drafts.shift(),
  },
  {
    what: 'Publishes less money than the invoices add up to',
    by: [VALIDATORS, 'SUM_MISMATCH'],
    totals: (totals) => Object.assign(totals, { totalCents: totals.totalCents - 100n }),
  },
  {
    what: 'Leaves a day out of the middle of a run',
    by: [VALIDATORS, 'OUT_OF_ORDER'],
    readings: (days) => days.splice(1, 1),
  },
  {
    what: 'Bills a day again in the next run',
    by: [VALIDATORS, 'ALREADY_PUBLISHED'],
    closed: (operator, bodies: DayBodies[]) =>
      operator.send('sharingDay', { ...first(bodies).sums, run: 2 }),
  },
  {
    what: 'Changes a published index price',
    by: [VALIDATORS, 'ALREADY_PUBLISHED'],
    late: (operator) => operator.publishIndex(7000n),
  },
  {
    what: 'Shows a member other values than it committed to',
    by: [MEMBER, 'commitment share'],
    prices: (_, days) => add(findPoint(days, 1).metered, KWH, 0),
  },
  {
    what: 'Shows a member another participation factor than it used',
    by: [MEMBER, 'commitment share'],
    readings: (days) => setFactor(days, 500_000n),
    prices: (_, days) => setFactor(days, KWH),
  },
  {
    what: "Moves part of a member's share to another point (`dynamic`)",
    by: [MEMBER, 'share'],
    shares: moveShare,
  },
  {
    what: 'Gives a member less than their fraction (`static`)',
    by: [MEMBER, 'share'],
    key: 'static',
    shares: moveShare,
  },
  {
    what: "Credits a producer's energy to its own roof",
    by: [MEMBER, 'share'],
    shares(days) {
      add(findPoint(days, 2, 'generation').shared, -1000n, NOON + 1);
      add(findPoint(days, OPERATOR, 'generation').shared, 1000n, NOON + 1);
    },
  },
  {
    what: 'Charges a price that it never published',
    by: [MEMBER, 'amount'],
    prices: ({ tariffs }) => tariffs.push(createTariff(FIRST_DAY - 1, 13_000n)),
  },
  {
    what: 'Charges a published tariff that is no longer in force',
    by: [MEMBER, 'amount'],
    prices: ({ tariffs }) => tariffs.pop(),
    totals: (totals) => Object.assign(totals, { tariffs: [1] }),
  },
  {
    what: 'Does the same, and leaves the newer tariff out of the proofs',
    by: [MEMBER, 'BAD_PROOF'],
    prices: ({ tariffs }) => tariffs.pop(),
    totals: (totals) => Object.assign(totals, { tariffs: [1] }),
    bill(bill) {
      const { kind, key } = nameLeaf(SHARING_TARIFFS, { market: MARKET, number: 2 });
      const leaves = bill.proof.leaves.filter((leaf) => leaf.kind !== kind || leaf.key !== key);
      return { ...bill, proof: { ...bill.proof, leaves } };
    },
  },
  {
    what: 'Pays producers less than the published index',
    by: [MEMBER, 'amount'],
    prices: ({ indexes }) => (first(indexes).prices as bigint[]).fill(7000n),
  },
  {
    what: 'Applies the time bands in another time zone',
    by: [MEMBER, 'amount'],
    prices(_, days) {
      const { calendar } = first(days);
      const clockMinutes = calendar.clockMinutes.map((minutes) => (minutes + 60) % 1440);
      first(days).calendar = { ...calendar, clockMinutes };
    },
  },
  {
    what: 'Invoices in another currency',
    by: [MEMBER, 'run'],
    invoices: (drafts) => Object.assign(first(drafts), { currency: 'CHF' }),
  },
  {
    what: 'Adds a fee that is in no tariff',
    by: [MEMBER, 'amount'],
    invoices: (drafts) => addCents(first(drafts), 200n),
  },
  {
    what: 'Sends another invoice than it booked',
    by: [MEMBER, 'invoice'],
    invoices: (drafts) => addCents(first(drafts), -200n),
    sent: (_, operator) => operator.draft(1, operator.days),
  },
  {
    what: "Changes an invoice's bank account after the run closed",
    by: [MEMBER, 'invoice'],
    sent: (draft) => ({ ...draft, issuer: { ...draft.issuer, iban: 'AT000000000000000000' } }),
  },
  {
    what: 'Prints another total than the data in the page',
    by: [MEMBER, 'page'],
    page: (html) => html.replace('data-is="total">', 'data-is="total">1'),
  },
  {
    what: 'Invoices a member whom it left out of the books',
    by: [MEMBER, 'invoice commitment share'],
    readings: leaveOutMember,
    sent(_, operator) {
      const days = createDays('dynamic');
      for (const { key, points } of days)
        for (const [i, shares] of allocateShares(key, points).entries())
          Object.assign(points[i] as Point, shares);
      return operator.draft(1, days);
    },
  },
  {
    what: "Leaves a day's values out of a bill",
    by: [MEMBER, 'days amount'],
    bill: (bill) => ({ ...bill, values: bill.values.slice(1) }),
  },
  {
    what: 'Invents a correction that names no earlier run',
    by: [MEMBER, 'amount'],
    // The two cancel, so the public total of the corrections is 0.
    invoices: (drafts) =>
      drafts.push(
        createCorrection(first(drafts), 25_000n),
        createCorrection(drafts.find(({ to }) => to === OPERATOR) as Draft, -25_000n),
      ),
  },
  {
    what: 'Publishes a higher tariff after the days have passed',
    by: [MEMBER, 'raised'],
    late: (operator) => operator.publishTariff(createTariff(FIRST_DAY, 20_000n)),
  },
  {
    what: 'Leaves a member out for a day, and shortens their membership',
    by: [NOTE, 'partOfRun'],
    readings: (days) => leaveOutMember(days.slice(1, 2)),
  },
  {
    what: "Lowers a member's participation factor everywhere",
    by: [NOTE, 'factor'],
    readings: (days) => setFactor(days, 500_000n),
  },
  {
    what: 'Changes to a key whose shares members cannot check',
    by: [NOTE, 'shareNotChecked'],
    readings: (days) => Object.assign(first(days), { key: 'priority' }),
  },
  {
    what: "Raises a member's metered value everywhere",
    by: [DOWNLOAD, '2025-03-29T12:00+01:00'],
    readings: (days) => add(findPoint(days, 1).metered, KWH),
  },
  {
    what: "Moves a member's consumption into a dearer interval",
    by: [DOWNLOAD, '2025-03-29T12:00+01:00 2025-03-29T13:00+01:00'],
    readings(days) {
      add(findPoint(days, 1).metered, -KWH);
      add(findPoint(days, 1).metered, KWH, NOON + 1);
    },
  },
  {
    what: 'Offsets a false sum through its own point',
    by: [AUDIT, 'shares'],
    shares: offsetThroughOwnPoint,
  },
  {
    what: 'Invents generation at its own point',
    by: [AUDIT, 'values'],
    readings: (days) => add(findPoint(days, OPERATOR, 'generation').metered, 5n * KWH),
  },
  {
    what: 'Serves itself first under the key `priority`',
    by: [AUDIT, 'shares'],
    key: 'priority',
    shares: moveShare,
  },
  {
    what: 'Leaves a member out, and sends them no bill',
    by: [AUDIT, 'values'],
    readings: leaveOutMember,
  },
  {
    what: 'Credits itself money on its own invoice',
    by: [AUDIT, 'invoices'],
    invoices: (drafts) => addCents(drafts.find(({ to }) => to === OPERATOR) as Draft, -5000n),
  },
];

type Finding = readonly [who: string, how: string];

/** What each member but the operator sees. A bill that cannot be printed is sent as JSON. */
async function checkBills(operator: Operator, cheat: Partial<Cheat>) {
  const booked = operator.drafts.filter(({ to }) => to !== OPERATOR);
  const own = cheat.sent?.(first(booked), operator);
  const drafts = own === undefined ? booked : [own, ...booked.filter(({ to }) => to !== 1)];
  return (await operator.issue(drafts)).map((issued, i) => {
    const member = (drafts[i] as Draft).to;
    const bill = member === 1 ? (cheat.bill?.(issued) ?? issued) : issued;
    const text = member === 1 && cheat.page ? cheat.page(renderBill(bill)) : JSON.stringify(bill);
    return { member, checked: verifyBill(findBill(text) ?? assert.fail(), operator.known) };
  });
}

const listNotes = (bills: readonly { readonly checked: CheckedBill }[]): string[] =>
  bills.flatMap(({ checked }) => checked.notices.map(({ kind }) => kind));

/** What only somebody with everybody's values sees: the books against the DSO's files. */
function compareWithSources(operator: Operator, key: SharingKey): string | undefined {
  const show = (value: unknown): string =>
    JSON.stringify(value, (_, v) => (typeof v === 'bigint' ? `${v}` : v));
  const list = (days: readonly Day[]) => days.map(({ points }) => points.map((one) => one.metered));
  const { days, drafts } = operator;
  if (show(list(days)) !== show(list(createDays(key)))) return 'values';
  for (const { points } of days) {
    const booked = points.map(({ measured, shared }) => [measured, shared]);
    const due = allocateShares(key, points).map(({ measured, shared }) => [measured, shared]);
    if (show(booked) !== show(due)) return 'shares';
  }
  const isDue = (one: Draft) => show(one.amounts) === show(operator.draft(one.to, days).amounts);
  return drafts.every(isDue) ? undefined : 'invoices';
}

async function findCatcher(cheat: Partial<Cheat>): Promise<Finding | undefined> {
  const { key = 'dynamic' } = cheat;
  const operator = new Operator().close(cheat);
  if (operator.refusals.length > 0) return [VALIDATORS, first(operator.refusals)];
  let bills: Awaited<ReturnType<typeof checkBills>>;
  try {
    bills = await checkBills(operator, cheat);
  } catch (error) {
    assert.ok(error instanceof ProtocolError, String(error));
    return [MEMBER, error.code];
  }
  const failed = new Set(bills.flatMap(({ checked }) => checked.faults.map(({ check }) => check)));
  if (failed.size > 0) return [MEMBER, [...failed].join(' ')];
  if (bills.some(({ checked }) => checked.unchecked.some(isRaise))) return [MEMBER, 'raised'];
  const usual = key === 'priority' ? ['shareNotChecked'] : [];
  const note = listNotes(bills).find((kind) => !usual.includes(kind));
  if (note !== undefined) return [NOTE, note];
  const differences = bills
    .flatMap(({ member, checked }) => compareBill(checked.books, createDownload(member)))
    .flatMap((series) => series.differences.map(({ interval }) => interval));
  if (differences.length > 0) return [DOWNLOAD, differences.join(' ')];
  const found = compareWithSources(operator, key);
  return found === undefined ? undefined : [AUDIT, found];
}

for (const key of ['dynamic', 'static', 'priority'] as const)
  test(`nobody accuses an honest operator under the key ${key}`, async () => {
    assert.equal(await findCatcher({ key }), undefined);
  });

for (const cheat of CHEATS)
  test(`${cheat.what}: ${cheat.by[0]}`, async () => {
    assert.deepEqual(await findCatcher(cheat), cheat.by);
  });

test('a bill without its index prices names the first interval that lacks one', async () => {
  const operator = new Operator().close();
  const bills = await operator.issue(operator.drafts.filter(({ to }) => to !== OPERATOR));
  const faults = bills.flatMap((bill) => {
    const leaves = bill.proof.leaves.filter(({ kind }) => kind !== String(SHARING_INDEXES.kind));
    const text = JSON.stringify({ ...bill, proof: { ...bill.proof, leaves } });
    return verifyBill(findBill(text) ?? assert.fail(), operator.known).faults;
  });
  assert.ok(faults.length > 0);
  for (const { explanation } of faults)
    assert.match(
      formatEnglish(explanation),
      /^the published prices do not cover the invoice: the index "spot" has no price for [^;]*$/,
    );
});

test("the manual's table names the same kinds of cheating and the same catchers", () => {
  const manual = readFileSync('docs/households/sharing-bill.md', 'utf8');
  const table = manual.slice(manual.indexOf('| the operator | caught by |')).split('\n\n')[0] ?? '';
  assert.deepEqual(
    table.trim().split('\n').slice(2),
    CHEATS.map(({ what, by }) => `| ${what} | ${by[0]} |`),
  );
});

// A verdict separates honest from dishonest: one community bills four months with prices and fees
// that were published in time, and with some that were changed afterwards.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, test } from 'node:test';
import type { DocumentLine, FeeBasis, Printable } from '../../bills/src/document/model.js';
import {
  decideVerdict,
  describeUnproved,
  mergeChecked,
  verifyDocument,
} from '../../bills/src/document/verify.js';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { countFrom } from '../../bills/src/sharing/leaves.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { bookByHand } from '../../community/src/bank/manual.js';
import { auditCommunity } from '../../community/src/billing/audit.js';
import { openPrinter } from '../../community/src/billing/printable.js';
import { sealDocuments } from '../../community/src/billing/seals.js';
import type { Route } from '../../community/src/console/route.js';
import { memberRoutes } from '../../community/src/console/routes/member.js';
import { ROUTES } from '../../community/src/console/routeTable.js';
import { addFreeLine } from '../../community/src/fees/freeLines.js';
import { renderPdf } from '../../community/src/invoicePdf/render.js';
import { listDocuments } from '../../community/src/invoices/documents.js';
import { listOwnInvoices } from '../../community/src/memberPage/invoices.js';
import { writeCommunity } from '../../community/src/register/community.js';
import { findMember } from '../../community/src/register/members.js';
import { publishTariff } from '../../community/src/sharing/publishPrices.js';
import { readTariffFile } from '../../formats/src/prices/tariffFile.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import type { Call } from '../../web/src/member/check/chain.js';
import { checkBooks } from '../../web/src/member/check/check.js';
import {
  describeInvoice,
  dismissFindings,
  listOpenFindings,
  type Memory,
  NO_MEMORY,
} from '../../web/src/member/check/memory.js';
import * as verifyCommand from '../src/commands/verify.js';
import { runCommand } from './run.js';
import { SharingCommunity } from './sharingCommunity.js';

const [IBAN, NEW_IBAN] = ['AT611904300234573201', 'AT710000000000007000'];
const FEE = { name: 'Membership of Ann Example', per: 'month', from: '2025-04-01' };
const MONTHLY_20 = '[[group.fees]]\nname = "Service"\nper = "month"\namount = "20"\n';

const formatTariff = (from: string, buy: string, sell: string): string =>
  `from = ${from}\n[[group]]\nname = "standard"\nbuy = "${buy}"\nsell = "${sell}"\n`;

// The community is set up late in its first month, and dates its first tariff back.
const community = await SharingCommunity.start({
  members: [['1C'], ['2G'], []],
  tariff: formatTariff('2025-01-01', '0.12', '0.12'),
  currency: 'EUR',
  startMs: BigInt(Date.parse('2025-04-28')),
});
after(() => community.stop());
const { register, actor, node } = community;
const office = { register, client: actor.client, openCentre: async () => actor };
const known = knownGenesis(node.view.genesis, BigInt(Date.parse('2026-01-01')));
const genesis = community.write(JSON.stringify(community.genesis), 'json');
writeCommunity(register, { iban: IBAN });

const moveTo = (day: string): unknown => node.view.block(BigInt(Date.parse(day)));
const publish = (tariff: string): Promise<unknown> =>
  publishTariff(register, actor, readTariffFile(community.write(tariff, 'toml')));

async function saveFee(params: object): Promise<void> {
  const route: Route = ROUTES.fees_save;
  await route.run(office as never, route.params.parse({ ...FEE, ...params }));
}

/** Shares 96 kWh on the first day. Returns the documents of each member. */
async function bill(from: string, to: string): Promise<Printable[][]> {
  for (const { document, openCents } of listDocuments(register))
    if (openCents !== 0n) bookByHand(register, { number: document.number, kind: 'cash' });
  const days = countFrom(parseDay(from), parseDay(to) - parseDay(from) + 1).map(formatDay);
  community.import(
    ...['1C', '2G'].flatMap((point) =>
      days.map((day) => ({ day, point, kwh: { 12: day === from ? '96' : '0' } })),
    ),
  );
  const { run } = await community.close(to, { allowUnusualPrices: true });
  assert.equal(await sealDocuments(office), undefined);
  const { load } = await openPrinter(office, run);
  const print = (member: number) => Promise.all(listDocuments(register, { run, member }).map(load));
  return Promise.all([1, 2, 3].map(print));
}

let files = 0;

async function save(printable: Printable | undefined): Promise<string> {
  const path = node.file(`invoice-${++files}.pdf`);
  writeFileSync(path, await renderPdf(printable ?? assert.fail('no such document')));
  return path;
}

const verify = async (printable: Printable | undefined, ...options: string[]) =>
  runCommand([verifyCommand], ['verify', await save(printable), '--genesis', genesis, ...options]);

function check(printable: Printable | undefined) {
  const { cancellation: _, ...inputs } = printable ?? assert.fail('no such document');
  return verifyDocument({ ...inputs, json: inputs.document }, known);
}

/** The verdict, and what is not proved. */
function describe(printable: Printable | undefined): string {
  const checked = check(printable);
  const findings = [...checked.faults, ...checked.unchecked].map(formatEnglish);
  return [decideVerdict(checked), ...findings].join('\n');
}

moveTo('2025-05-05');
await saveFee({ amount: '2' });
const april = await bill('2025-04-01', '2025-04-30');
const honest = april[0]?.[0] ?? assert.fail();

test('an honest invoice with a fee is valid, and the first tariff gets no note', async () => {
  const { valid, document, notes, unprovedCents } = JSON.parse(
    (await verify(honest, '--json')).out,
  );
  assert.deepEqual([valid, document.grossCents, unprovedCents], [true, '1352', '0']);
  assert.doesNotMatch(notes.join(), /Retroactive/);
  assert.match(notes[0], /^the fee .* is among the first that the community published/);
  assert.deepEqual(april[2]?.map(describe), ['valid']);
  assert.equal(april[2]?.[0]?.document.source, 'fees', 'a member without a meter');
  const blocks = countFrom(1, Number(node.view.tip().height)).map((height) =>
    Buffer.from(node.view.blockBytes(BigInt(height)) ?? assert.fail()),
  );
  assert.ok(blocks.some((block) => block.includes('feeList')));
  assert.ok(!blocks.some((block) => block.includes('Example')), "the fee's name is on no block");
});

test('a fee that the published list does not give stays unproved', () => {
  const [energy, fee] = honest.document.lines as [DocumentLine, DocumentLine];
  const basis = fee.basis ?? assert.fail();
  const change = (more: Partial<FeeBasis>, netCents = 200n): DocumentLine[] => [
    { ...fee, netCents, basis: { ...basis, ...more } },
  ];
  const forgeries: Record<string, readonly DocumentLine[]> = {
    'another amount': change({}, 202n),
    'another rate': change({ spans: [{ from: FEE.from, to: '2025-04-30', cents: 900n }] }, 900n),
    'another fee': change({ fee: 7 }),
    'another VAT rate': [{ ...fee, vatPpm: 200_000n }],
    'a point, for a fee by member': [{ ...fee, detail: '1C', basis: { ...basis, point: '1C' } }],
    'days before the fee': change({
      spans: [{ from: '2025-03-01', to: '2025-03-31', cents: 200n }],
    }),
    'days to come': change({ spans: [{ from: '2030-03-01', to: '2030-03-31', cents: 200n }] }),
    'endless days': change({ spans: [{ from: '2025-04-01', to: '9999-12-31', cents: 200n }] }),
    'a refund that is taken back': change({ billedCents: -700n }, 900n),
    'other days than the printed ones': [{ ...fee, detail: '1 April 2025' }],
    'the same days twice': [fee, fee],
  };
  for (const [what, fees] of Object.entries(forgeries)) {
    const document = { ...honest.document, lines: [energy, ...fees] };
    // The seal is that of the true document, so its leaves are proved.
    const inputs = { ...honest, cancellation: undefined, document, json: honest.document };
    const reasons = verifyDocument(inputs, known).unchecked.map(({ reason }) => reason);
    assert.deepEqual(reasons, ['errors.verify.feeLine'], what);
  }
});

test('a letter takes the account out of the verdict, and names the carried balance', () => {
  const { dueCents, payment } = honest.document;
  const total = { cents: 5000n, means: 'transfer', mandate: '' } as const;
  const document = {
    ...honest.document,
    arrearsCents: 700n,
    payment: { ...payment, offsetCents: 100n, total },
  };
  const inputs = { ...honest, cancellation: undefined, document, json: honest.document };
  const carry = (cents: bigint) => {
    const letter = { ...(honest.letter ?? assert.fail()), balanceCents: dueCents + cents };
    return verifyDocument({ ...inputs, letter }, known);
  };
  const describeCarried = (cents: bigint): string[] =>
    carry(cents).notes.flatMap((one) => /carries over [^T]*/.exec(formatEnglish(one)) ?? []);
  const countAmounts = ({ unchecked }: ReturnType<typeof carry>): number =>
    unchecked.filter(({ reason }) => /\.(arrears|setOff|total)$/.test(reason)).length;
  assert.equal(countAmounts(verifyDocument({ ...inputs, letter: undefined }, known)), 3);
  assert.equal(countAmounts(carry(700n)), 0);
  assert.deepEqual([700n, -1465n, 0n].map(describeCarried), [
    ['carries over a debt of 7.00 EUR. '],
    ['carries over a credit of 14.65 EUR. '],
    [],
  ]);
});

let june: Printable[][] = [];

test('prices that are invented after the month are named, with the difference', async () => {
  moveTo('2025-05-20');
  await publish(formatTariff('2025-06-01', '0.14', '0.10'));
  moveTo('2025-06-05');
  await publish(formatTariff('2025-05-01', '0.28', '0.01') + MONTHLY_20);
  const [[buyer] = [], seller = []] = await bill('2025-05-01', '2025-05-31');
  const { code, out } = await verify(buyer);
  assert.equal(code, 'PARTLY_VERIFIED');
  assert.match(out, /^document .* issued over 48\.88 EUR$/m);
  assert.match(out, /^raised +on 2025-06-05, .* for 2025-05-01 to 2025-05-31, after these days/m);
  assert.match(out, /costs 0\.28 EUR instead of 0\.12 EUR.* to 11\.52 EUR.* you 35\.36 EUR$/m);
  assert.doesNotMatch(out, /^(valid|amounts|not proved)/m);
  const credit = seller.find(({ document }) => document.side === 'credits');
  assert.match(describe(credit), /^partly.*\n.*get 0\.01 EUR .* instead of 0\.12 .* 10\.56 EUR$/m);
  assert.match(describe(seller[0]), /had begun\. At the earlier prices.* costs you 20\.00 EUR$/m);
});

test('a price that is lowered afterwards harms no buyer, but a raised fee does', async () => {
  moveTo('2025-07-05');
  await publish(formatTariff('2025-06-01', '0.13', '0.10'));
  await saveFee({ id: 1, changesFrom: '2025-06-01', amount: '5' });
  addFreeLine(register, { member: 1, text: 'Invented', cents: 5000n, vatPpm: 200_000n });
  writeCommunity(register, { iban: NEW_IBAN });
  june = await bill('2025-06-01', '2025-06-30');
  const { out } = await verify(june[0]?.[0], '--previous', await save(honest));
  assert.equal(out.match(/^raised/gm)?.length, 1, out);
  assert.match(out, /^raised .* from 2\.00 EUR to 5\.00 EUR, .* 2025-06-01 .* you 3\.00 EUR$/m);
  assert.match(out, /^not proved the line "Invented" of 50\.00/m);
  assert.match(out, /^amounts +60\.00 EUR of the total of 77\.48 EUR is not proved$/m);
  assert.match(out, new RegExp(`^warning .* had ${IBAN}, and this one has ${NEW_IBAN}`, 'm'));
  assert.doesNotMatch((await verify(honest, '--previous', await save(honest))).out, /^warning/m);
  assert.equal((await verify(honest, '--previous', genesis)).code, 'FILE_FORMAT');
});

test('the findings of enclosed documents are joined without repeats', () => {
  const [main, other] = [check(june[0]?.[0]), check(june[2]?.[0])];
  const merged = mergeChecked(check(honest), [main, other, main]);
  assert.deepEqual(merged.unchecked, main.unchecked, 'both have the same raised fee');
  assert.equal(
    formatEnglish(describeUnproved(merged.sums) ?? assert.fail()),
    '60.00 EUR of the total of 96.00 EUR is not proved',
  );
});

test('a correction names a raise of closed days, and a lowered fee is valid', async () => {
  moveTo('2025-08-05');
  await publish(formatTariff('2025-04-01', '0.15', '0.12'));
  await saveFee({ id: 2, from: '2025-06-01', changesFrom: '2025-06-01', amount: '1' });
  const [buyer = [], , third = []] = await bill('2025-07-01', '2025-07-31');
  const corrected = buyer.find(({ document }) => document.corrects[0] && !document.source);
  assert.match(describe(corrected), /costs 0\.15 EUR instead of 0\.12 EUR.* costs you 2\.88 EUR$/m);
  assert.deepEqual(
    third.map(({ document }) => document.grossCents),
    [100n, -400n],
  );
  assert.deepEqual(
    third.map((one) => check(one).sums.map((sum) => sum.unprovedCents + sum.raisedCents)),
    [[0n], [0n]],
  );
  assert.deepEqual((await auditCommunity(office)).faults, []);
});

test("the member's page proves fees, and reports a raise and another account", async () => {
  const visit = async (id: number, memory: Memory, iban: string) => {
    const context = { ...office, member: findMember(register, id) ?? assert.fail() };
    const call = (async (name: keyof typeof memberRoutes, params: object) =>
      memberRoutes[name].run(context as never, params as never)) as Call;
    const invoices = listOwnInvoices(context as never)
      .reverse()
      .slice(0, 3)
      .map(describeInvoice);
    const own = { chain: '', member: id, isSharing: true, nowMs: 0 };
    return checkBooks(call, { ...own, invoices, memory, iban });
  };
  const listKinds = (memory: Memory): string[] => listOpenFindings(memory).map(({ kind }) => kind);
  const { seals, memory } = await visit(1, NO_MEMORY, IBAN);
  assert.deepEqual(Object.values(seals), ['proved', 'raised', 'raised']);
  assert.deepEqual(
    memory.invoices.map(({ hasProvedFees }) => hasProvedFees),
    [true, true, undefined],
  );
  assert.match(formatEnglish(memory.findings[0]?.details?.[0] ?? assert.fail()), /35\.36 EUR/);
  const moved = await visit(1, dismissFindings(memory), NEW_IBAN);
  assert.deepEqual([listKinds(moved.memory), moved.seals], [['account'], seals]);
  assert.deepEqual(listKinds((await visit(1, dismissFindings(moved.memory), NEW_IBAN)).memory), []);
  const fees = await visit(3, NO_MEMORY, IBAN);
  assert.deepEqual(Object.values(fees.seals), ['proved', 'proved', 'raised']);
});

test('a chain of rules version 8 goes on billing, and keeps its verdicts', async (t) => {
  const tariff = formatTariff('2025-01-01', '0.12', '0.12');
  const older = await SharingCommunity.start({ members: [['1C'], ['2G']], tariff, format: 8 });
  t.after(() => older.stop());
  const { register, actor, node } = older;
  const office = { register, client: actor.client, openCentre: async () => actor };
  const route: Route = ROUTES.fees_save;
  await route.run(office as never, route.params.parse({ ...FEE, amount: '30' }));
  node.view.block(BigInt(Date.parse('2025-05-05')));
  const dearer = older.write(formatTariff('2025-04-01', '0.15', '0.12'), 'toml');
  await publishTariff(register, actor, readTariffFile(dearer));
  older.import(...['1C', '2G'].map((point) => ({ day: '2025-04-01', point, kwh: { 12: '96' } })));
  await older.close('2025-04-01');
  assert.equal(await sealDocuments(office), undefined);
  const { load } = await openPrinter(office, 1);
  const printable = await load(listDocuments(register)[0] ?? assert.fail());
  const inputs = { ...printable, cancellation: undefined, json: printable.document };
  const listReasons = (letter: Printable['letter']): string[] =>
    verifyDocument({ ...inputs, letter }).unchecked.map(({ reason }) => reason);
  assert.deepEqual(listReasons(undefined), ['errors.verify.feeLine']);
  assert.equal(listReasons(printable.letter)[0], 'errors.verify.raisedPrice', 'only with a letter');
});

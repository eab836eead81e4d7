// Digests that freeze a released template: recordTemplates.ts stores them, and
// releasedDocuments.gate.test.ts compares them. Saved documents cover only a few cases of a
// template, so its results are also fixed for variations of them.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { deflateSync } from 'node:zlib';
import iconv from 'iconv-lite';
import { type Letter, MOVEMENT_KINDS } from '../../bills/src/document/letter.js';
import type { BillingDocument, Printable } from '../../bills/src/document/model.js';
import { PART_KINDS, type PartKind } from '../../bills/src/document/plan.js';
import type { Bill } from '../../bills/src/sharing/bill.js';
import type { Seal, Statement } from '../../bills/src/statement/form.js';
import { embeddedIn } from '../../bills/src/statement/markup.js';
import { INPUTS_FILE } from '../../community/src/invoicePdf/attachments.js';
import { readInputs } from '../../community/src/invoicePdf/inputs.js';
import { findAttachment, readObjects } from '../../community/src/invoicePdf/objects.js';
import type { Embedded } from '../../community/src/invoicePdf/v2/file.js';
import { present } from '../../core/src/assert.js';
import { unpackArchive } from './stored.js';

export const TEMPLATES_FILE = 'test/released/templates.json';

export interface FrozenTemplate {
  /** The release whose saved documents are varied. */
  readonly release: string;
  /** The digest of each source file. */
  readonly files: Readonly<Record<string, string>>;
  /** The digest of the pages of each variation, as the release wrote them. */
  readonly pages: Readonly<Record<string, string>>;
}

const LANGUAGES = ['en', 'de', 'zh'] as const;
type Language = (typeof LANGUAGES)[number];

export interface Renderers {
  readonly statementPage: (statement: Statement, language: Language, seal?: Seal) => string;
  readonly renderBill: (bill: Bill, language: Language) => string;
  /** Absent for template 1, whose PDFs are not drawn again. */
  readonly writePdf: ((given: Printable, embedded: Embedded) => Promise<Uint8Array>) | undefined;
}

const computeDigest = (text: string): string =>
  createHash('sha256').update(text).digest('hex').slice(0, 16);

const IMPORT = /^import [^;]*? from '([^']+)';\n/gm;

const FOLDERS = { '': 'bills/src/templates', 'pdf/': 'community/src/invoicePdf' };

export const readSources = (version: number): [name: string, text: string][] =>
  Object.entries(FOLDERS).flatMap(([prefix, parent]) => {
    const folder = `${parent}/v${version}`;
    return (existsSync(folder) ? readdirSync(folder) : []).map((name): [string, string] => [
      `${prefix}${name}`,
      readFileSync(join(folder, name), 'utf8'),
    ]);
  });

export const listImports = (text: string): string[] =>
  [...text.matchAll(IMPORT)].map(([, path = '']) => path);

/** Imports are left out, so that shared code can move. */
export const digestSources = (version: number): FrozenTemplate['files'] =>
  Object.fromEntries(
    readSources(version).map(([name, text]) => [name, computeDigest(text.replace(IMPORT, ''))]),
  );

const MARKUP = '<b>"A" & \u00a0\'B\'</b>';
const MONTHS = Array.from({ length: 12 }, (_, i) => `2026-${String(i + 1).padStart(2, '0')}`);

function varyStatement(saved: Statement): Record<string, Statement> {
  const { sum, span } = saved;
  const withRows = (times: readonly string[]) => times.map((of) => ({ ...sum, of }));
  const traded = { boughtKwh: '1.250', boughtMoney: '0.255', soldKwh: '2.000', soldMoney: '0.345' };
  const neighbours = MONTHS.map((_, i) => ({ ...traded, account: saved.account, name: `${i}` }));
  const large = { rewards: '1.005', fees: '2.50', penalties: '0.125', total: '-1234567.895' };
  const days = Array.from({ length: 31 }, (_, i) => `2026-03-${String(i + 1).padStart(2, '0')}`);
  const excess = { fees: '0.015', excessBoughtKwh: '0.500', excessSoldKwh: '0.500' };
  const part = { ...traded, ...excess };
  const shared = { sum: part, rows: saved.rows.map(({ of }) => ({ ...part, of })) };
  const gap = { from: '2026-03-01T09:00', to: '2026-04-02T10:00', estimatedKwh: '30.000' };
  const corrections = ['-1.255', '0.405'].map((total) => ({
    ...gap,
    importKwh: '34.500',
    exportKwh: '1.000',
    total,
  }));
  const refund = { ...sum, gridCharge: '-0.755' };
  const time = '2026-03-01T09:00';
  const movements = [
    { kind: 'topUp', counterparty: '', amount: '20.00' },
    { kind: 'payout', counterparty: '', amount: '-1.00' },
    { kind: 'payout', counterparty: saved.account, amount: '-2.00' },
    { kind: 'transfer', counterparty: saved.account, amount: '-0.0015' },
    { kind: 'transfer', counterparty: saved.account, amount: '1234.50' },
  ].map((movement) => ({ ...movement, time }));
  const { balance } = saved;
  return {
    saved,
    ...(balance && { movements: { ...saved, balance: { ...balance, other: '0.004', movements } } }),
    shared: { ...saved, shared },
    corrections: { ...saved, corrections, sum: refund, rows: [{ ...refund, of: span.from }] },
    months: { ...saved, span: { ...span, from: '2026-01-01' }, rows: withRows(MONTHS) },
    days: { ...saved, span: { ...span, to: '2027-01-01' }, rows: withRows(days) },
    hours: { ...saved, span: { ...span, to: span.from }, rows: withRows(['2026-03-01T09:00']) },
    amounts: { ...saved, sum: { ...sum, ...large, saved: '-0.50', exportKwh: '1000.050' } },
    neighbours: { ...saved, name: MARKUP, netting: 'off', neighbours },
    ties: { ...saved, ties: [{ ...traded, market: 'spot', tie: MARKUP, fees: '0.015' }] },
  };
}

function varyBill(saved: Bill): Record<string, Bill> {
  const { invoice } = saved;
  const vary = (change: Partial<Bill['invoice']>): Bill => ({
    ...saved,
    invoice: { ...invoice, ...change },
  });
  const vatLines = [{ on: 'charges', ratePpm: '200000', netCents: '123456', cents: '24691' }];
  return {
    saved,
    correction: vary({ kind: 'correction', totalCents: '0', remarks: [MARKUP] }),
    vat: vary({ vatLines, totalCents: '148147', member: { ...invoice.member, vat: 'liable' } }),
    notices: { ...saved, savingCents: '-250', exposedIntervals: '3' },
    'one exposed': { ...saved, exposedIntervals: '1' },
    'many exposed': { ...saved, exposedIntervals: '35040' },
  };
}

function varyDocument(saved: BillingDocument): Record<string, BillingDocument> {
  const { community, member, payment, lines, vat } = saved;
  const earlier = { number: '2026-00001', date: '2026-04-02' };
  const owed = { ...saved, prepaidCents: 0n, dueCents: saved.grossCents };
  const transfer = { ...owed, payment: { ...payment, means: 'transfer' } } as const;
  const swiss = { country: 'CH', address: 'Road 1\n8001 Town', iban: 'CH9300762011623852957' };
  const together = (['debit', 'payout', 'transfer'] as const).map((means) => [
    `${means} together`,
    { ...owed, payment: { ...payment, total: { cents: 1234n, means, mandate: 'M-1' } } },
  ]);
  return {
    ...Object.fromEntries(together),
    holder: { ...transfer, community: { ...community, holder: MARKUP } },
    unproved: { ...saved, lines: lines.map((line) => ({ ...line, source: 'fees' })) },
    cancelled: { ...transfer, reason: MARKUP },
    debit: { ...owed, payment: { ...payment, means: 'debit' }, savingCents: 125n },
    transfer: { ...transfer, arrearsCents: 1250n, savingCents: -125n, corrects: [earlier] },
    swiss: { ...transfer, currency: 'CHF', community: { ...community, ...swiss } },
    payout: {
      ...owed,
      side: 'credits',
      member: { ...member, vat: 'reverse-charge' },
      vat: vat.map((part) => ({ ...part, category: 'AE' })),
      payment: { ...payment, means: 'payout', offsetCents: 5n },
    },
    cancellation: { ...saved, cancels: earlier, reason: MARKUP },
    long: { ...saved, replaces: [earlier], lines: MONTHS.flatMap(() => [...lines, ...lines]) },
  };
}

/** Letters with each kind of movement, and with each part of a plan both first and last. */
function varyLetter(saved: Letter, document: BillingDocument): Record<string, Partial<Printable>> {
  const { date } = saved;
  const movements = MOVEMENT_KINDS.map((kind, i) => ({ kind, date, cents: BigInt(100 * i - 250) }));
  const withParts = (kinds: readonly PartKind[], cents: bigint, day = date): Letter => ({
    ...saved,
    previousCents: 500n,
    movements,
    balanceCents: cents * BigInt(kinds.length),
    parts: kinds.map((kind) => ({ kind, cents, date: day })),
    reference: document.payment.reference,
  });
  const other = { ...document, number: '1-0098', grossCents: -document.grossCents };
  const documents = [
    ...saved.documents,
    { number: other.number, cents: -5n, shownIn: document.number },
    { number: '1-0099', cents: 7n, shownIn: '1-0099' },
  ];
  const vat = document.vat.map((part) => ({ ...part, category: 'E' as const }));
  const community = { ...document.community, isSmallBusiness: true };
  const transfer = withParts(['transfer'], 1250n);
  return {
    plain: { letter: saved },
    debts: { letter: withParts(PART_KINDS, 1250n) },
    credits: { letter: withParts(PART_KINDS.toReversed(), -1250n, '2026-01-02') },
    transfer: { letter: { ...transfer, statementDate: date } },
    'no statement': { letter: { ...transfer, statementDate: undefined } },
    kept: { letter: withParts(['kept'], -1250n) },
    unclear: { letter: withParts(['unclear'], 1250n) },
    nothing: { letter: withParts([], 0n) },
    enclosed: { letter: { ...saved, documents }, enclosed: [{ document: other, footer: '' }] },
    elsewhere: { letter: { ...saved, documents: documents.toReversed() } },
    cancelled: { letter: saved, cancellation: { document, footer: '' } },
    'small business': { letter: saved, document: { ...document, community, vat, side: 'charges' } },
  };
}

/** Node.js decodes the label "latin1" as Windows-1252, but the recorded hashes are of Latin-1. */
const toLatin1 = (text: string): string =>
  text.replace(/[\u0100-\uffff]/g, (char) => iconv.encode(char, 'cp1252').toString('latin1'));

/** Streams are compared unpacked, so that the version of zlib does not matter. */
async function listPdfVariations(dir: string, write: NonNullable<Renderers['writePdf']>) {
  const readPdf = async (bytes: Uint8Array) => present(await readObjects(bytes), 'a PDF');
  const [name = ''] = readdirSync(dir)
    .filter((one) => one.endsWith('-en.pdf'))
    .sort();
  const file = await readPdf(readFileSync(join(dir, name)));
  const saved = readInputs(present(findAttachment(file, INPUTS_FILE), 'the inputs'), undefined);
  const days = ['2026-03-31', '2026-04-01'].map((day, i) => ({
    day,
    importWh: 8000 + 1500 * i,
    sharedImportWh: 2500,
    exportWh: 3000 * i,
    sharedExportWh: 1000 * i,
  }));
  const embedded = { inputs: undefined, proof: undefined, deflate: deflateSync };
  const letters = saved.letter === undefined ? {} : varyLetter(saved.letter, saved.document);
  const variations: readonly (readonly [string, Partial<Printable>])[] = [
    ...Object.entries(varyDocument(saved.document)).map(
      ([variation, document]) => [variation, { document }] as const,
    ),
    ...Object.entries(letters).map(
      ([variation, change]) => [`letter, ${variation}`, change] as const,
    ),
  ];
  return variations.map(([variation, { document = saved.document, ...change }]) => [
    `pdf: ${variation}`,
    async () => {
      const hash = createHash('sha256');
      for (const language of LANGUAGES) {
        const given = { document: { ...document, language }, footer: MARKUP, days };
        const cancellation = variation === 'cancelled' ? given : undefined;
        const printable = { ...given, cancellation, ...change };
        const { objects } = await readPdf(await write(printable, embedded));
        for (const { head, stream = '' } of objects) hash.update(toLatin1(head)).update(stream);
      }
      return hash.digest('hex').slice(0, 16);
    },
  ]);
}

/**
 * Returns a function for each variation that computes its digest. An older template may be unable
 * to write a later variation. `dir` is an empty folder to unpack the release's documents in.
 */
export async function listVariations(
  release: string,
  dir: string,
  { statementPage, renderBill, writePdf }: Renderers,
): Promise<Readonly<Record<string, () => string | Promise<string>>>> {
  const readSaved = (archive: string, page: string) => {
    unpackArchive(release, `documents/${archive}`, dir);
    return JSON.parse(embeddedIn(readFileSync(join(dir, page), 'utf8')) ?? '');
  };
  const digest = (render: (language: Language) => string) => (): string =>
    computeDigest(LANGUAGES.map(render).join());
  const seal = { height: 1234n, timeMs: 1_800_000_000_000n, hash: 'ab'.repeat(32), signers: 3 };
  const saved = readSaved('prepaid', 'statement-en.html');
  const statements = Object.entries(varyStatement(saved));
  const pdfs = writePdf === undefined ? [] : await listPdfVariations(dir, writePdf);
  const bills = Object.entries(varyBill(readSaved('sharing', 'bill-en.html')));
  return Object.fromEntries([
    ...statements.map(([name, statement]) => [
      `statement: ${name}`,
      digest((one) => statementPage(statement, one) + statementPage(statement, one, seal)),
    ]),
    [
      'statement: sole validator',
      digest((one) => statementPage(saved, one, { ...seal, signers: 1 })),
    ],
    ...bills.map(([name, bill]) => [`bill: ${name}`, digest((one) => renderBill(bill, one))]),
    ...pdfs,
  ]);
}

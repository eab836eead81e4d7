// Digests that freeze a released template: recordTemplates.ts stores them, and
// releasedDocuments.test.ts compares them. Saved documents cover only a few cases of a template, so
// its results are also fixed for variations of them.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Bill } from '../../bills/src/sharing/bill.js';
import type { Seal, Statement } from '../../bills/src/statement/form.js';
import { embeddedIn } from '../../bills/src/statement/markup.js';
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
}

const computeDigest = (text: string): string =>
  createHash('sha256').update(text).digest('hex').slice(0, 16);

const IMPORT = /^import [^;]*? from '([^']+)';\n/gm;

export function readSources(version: number): [name: string, text: string][] {
  const folder = `bills/src/templates/v${version}`;
  return readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]);
}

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
  return {
    saved,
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
  };
}

/** `dir` is an empty folder to unpack the release's documents in. */
export function digestPages(
  release: string,
  dir: string,
  { statementPage, renderBill }: Renderers,
): FrozenTemplate['pages'] {
  const readSaved = (archive: string, page: string) => {
    unpackArchive(release, `documents/${archive}`, dir);
    return JSON.parse(embeddedIn(readFileSync(join(dir, page), 'utf8')) ?? '');
  };
  const digest = (render: (language: Language) => string): string =>
    computeDigest(LANGUAGES.map(render).join());
  const seal = { height: 1234n, timeMs: 1_800_000_000_000n, hash: 'ab'.repeat(32), signers: 3 };
  const statements = Object.entries(varyStatement(readSaved('prepaid', 'statement-en.html')));
  const bills = Object.entries(varyBill(readSaved('sharing', 'bill-en.html')));
  return Object.fromEntries([
    ...statements.map(([name, statement]) => [
      `statement: ${name}`,
      digest((one) => statementPage(statement, one) + statementPage(statement, one, seal)),
    ]),
    ...bills.map(([name, bill]) => [`bill: ${name}`, digest((one) => renderBill(bill, one))]),
  ]);
}

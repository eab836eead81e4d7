// `busbar books invoices`: a page for each member, and a list of all, in a new folder.
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import { localText, rowsOf } from '../../../bills/src/statement/span.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { wholeNumber } from '../../../operator/src/arguments.js';
import { csvText } from '../../../formats/src/files/csvOut.js';
import { readMeterBook } from '../../../community/src/members/meterBook.js';
import { printDiagnostic, printJson, printLine, printTable } from '../../../platform/src/print.js';
import { makeFolder, writeText } from '../../../formats/src/files/write.js';
import { listDocumentRuns } from '../../../community/src/invoices/runTable.js';
import { useAnyRegister } from '../../../community/src/office/anyRegister.js';
import type { Books, Member } from '../../../community/src/prepaid/collect.js';
import { createHomeInvoice } from '../../../community/src/prepaid/invoice.js';
import {
  addressKeyOf,
  invoicePage,
  type Issued,
  namesOf,
} from '../../../community/src/prepaid/invoicePage.js';
import { readMemberships } from '../../../community/src/prepaid/membership.js';
import { type BooksOptions, openBooks, titleOf } from './open.js';
import { readTemplate, type Template } from '../../../community/src/prepaid/template.js';

export interface InvoiceOptions extends BooksOptions {
  readonly template: string;
  readonly out: string;
  readonly first: string;
  readonly date?: string;
}

const LIST = 'invoices.csv';
const NUMBER_DIGITS = 4;
const MAX_NAME_LETTERS = 40;

/** Numbers and names are text that people chose; the count keeps two files apart. */
const fileName = (count: string, name: string): string => {
  const letters = [...name.replace(/[^\p{L}\p{N}]+/gu, '-')].slice(0, MAX_NAME_LETTERS).join('');
  return `${`${count}-${letters.replace(/^-/, '')}`.replace(/-$/, '')}.html`;
};

function listed(issued: Issued, file: string) {
  const { template, member, invoice, number } = issued;
  const money = (coins: bigint): string => printFixed(coins, template.decimals);
  const tax = invoice.taxes.reduce((sum, { amount }) => sum + amount, 0n);
  return {
    ...{ number, name: member.name, meter: member.number, account: member.account, file },
    ...{ total: money(invoice.total), tax: money(tax) },
    ...{ settled: money(invoice.settled), due: money(invoice.due) },
  };
}
const TEXTS = ['number', 'name', 'meter', 'account', 'file'] as const;
const AMOUNTS = ['total', 'tax', 'settled', 'due'] as const;

/** Who moves in takes over the meter number: neither is to get the invoice of the other. */
function checkAddresses(template: Template, members: readonly Member[], file: string): void {
  const taken = new Map<string, string>();
  for (const member of members) {
    const key = addressKeyOf(template, member);
    if (key === undefined) continue;
    if (taken.has(key)) {
      const both = `${taken.get(key)} and ${member.account}`;
      const why = `meter ${key} belonged to both ${both}: give their addresses by account`;
      throw new ProtocolError('FILE_FORMAT', `${file}: ${why}`, { file });
    }
    taken.set(key, member.account);
  }
  const known = new Set(members.flatMap(namesOf));
  for (const key of Object.keys(template.address))
    if (!known.has(key))
      printDiagnostic(`${file}: the address of "${key}" is not used by any invoice`);
}

/** These invoices are not in the ledger, so nothing else keeps a day from being billed twice. */
async function warnIfBilled(options: InvoiceOptions, { span }: Books): Promise<void> {
  const runs = await useAnyRegister(options, async (register) =>
    register === undefined ? [] : listDocumentRuns(register),
  );
  for (const { run, firstDay, lastDay } of runs)
    if (firstDay <= parseDay(span.to) && lastDay >= parseDay(span.from))
      printDiagnostic(
        `warning: run ${run} of the console has billed some of these days already: send ` +
          'members only one of the two invoices',
      );
}

export async function writeInvoices(options: InvoiceOptions): Promise<void> {
  const { out } = options;
  const template = readTemplate(options.template);
  const first = wholeNumber('--first', options.first);
  if (existsSync(out) && !(statSync(out).isDirectory() && readdirSync(out).length === 0))
    throw new ProtocolError('USAGE', `${out} already exists: choose a new folder for the invoices`);
  const { client, books } = await openBooks(options);
  const { span, community, members } = books;
  const date = options.date ?? localText(span.zone, Date.now()).slice(0, 10);
  // It refuses what is no day.
  rowsOf({ from: date, to: date, zone: span.zone });
  if (!books.isClosed)
    throw new ProtocolError(
      'NOT_READY',
      `${span.to} is not fully settled, so amounts may still change: wait until it is, or ` +
        'choose earlier days',
    );
  checkAddresses(template, members, options.template);
  const book = readMeterBook(options);
  const memberships = await readMemberships(client, books);
  const [{ currency }, moneyDecimals] = [community, Number(community.moneyDecimals)];
  await warnIfBilled(options, books);
  makeFolder(out);
  const rows = memberships.map((membership, i) => {
    const { home: member } = membership;
    const n = String(first + BigInt(i)).padStart(NUMBER_DIGITS, '0');
    const parts: Readonly<Record<string, string>> = { n, from: span.from, to: span.to };
    const number = template.number.replace(/\{(n|from|to)\}/g, (_, name) => parts[name] ?? '');
    const vat = book.findVat(member.account, parseDay(membership.to));
    const invoice = createHomeInvoice(membership, { template, vat, currency, moneyDecimals });
    const issued = { books, template, member, membership, invoice, number, date };
    const file = fileName(n, member.name || member.number);
    writeText(join(out, file), invoicePage(issued));
    return listed(issued, file);
  });
  const cells = rows.map((row) => [
    ...TEXTS.map((name) => row[name]),
    ...AMOUNTS.map((name) => ({ decimal: row[name] })),
  ]);
  writeText(join(out, LIST), csvText([[...TEXTS, ...AMOUNTS], ...cells], template.language));
  if (options.json === true) return printJson({ span, currency, folder: out, invoices: rows });
  printTable(`Invoices of ${titleOf(books)}, in ${currency}`, rows, [
    { title: 'number', of: (row) => row.number },
    { title: 'meter', of: (row) => row.meter },
    { title: 'name', of: (row) => row.name },
    ...AMOUNTS.map((name) => ({
      title: name,
      of: (row: (typeof rows)[0]) => row[name],
      right: true,
    })),
  ]);
  printLine(`written to ${out} and listed in ${LIST}`);
}

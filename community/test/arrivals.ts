// Whole files as banks and grid operators write them, the wrappers in which they travel, and a
// community whose books can be compared with another's.
import type { TestContext } from 'node:test';
import { createCommunity } from '../../cli/test/importCommunity.js';
import { printFixed } from '../../core/src/decimal.js';
import type { Role } from '../../formats/src/bank/mapping.js';
import { createReference } from '../../formats/src/bank/reference.js';
import type { Random } from '../../state/test/whole/random.js';
import { importStatement } from '../src/bank/importStatement.js';
import { Importer } from '../src/importing/importer.js';
import { Intake } from '../src/inbox/intake.js';
import { writeCommunity } from '../src/register/community.js';
import type { Register } from '../src/register/database.js';
import { listValueDays, readDayValues } from '../src/register/values.js';
import { addDocument, addPayer, createIban, writeCamt } from './bankAccount.js';
import { createConsumptionRecord } from './deliveries.js';
import { SENDER, VOUCHED } from './inboxSources.js';
import { COMMUNITY } from './printables.js';

/** The first is the beginning of the second. */
const POINTS = ['P1', 'P12', `AT${'1'.repeat(31)}`];
const CHAIN = { currency: 'EUR', homes: new Map() };
/** Each of the first half pays once, for themselves or for a neighbour in the second half. */
const MEMBERS = 12;
const TITLES = {
  date: 'Buchungstag',
  name: 'Name',
  iban: 'IBAN',
  text: 'Verwendungszweck',
  amount: 'Betrag',
  balance: 'Saldo',
} satisfies Partial<Record<Role, string>>;
type Column = keyof typeof TITLES;

export interface Layout {
  readonly columns: readonly Column[];
  readonly isNewestFirst?: boolean;
  readonly isQuoted?: boolean;
  /** It writes 125,4 and 12. */
  readonly dropsZeros?: boolean;
  readonly lineEnd?: string;
  readonly isUnterminated?: boolean;
  readonly encoding?: BufferEncoding;
}

export interface Payment {
  /** Of May 2026. */
  readonly day: number;
  readonly cents: bigint;
  /** 0 for the bank. Up to `MEMBERS`, the number of a member. */
  readonly payer: number;
  readonly text: string;
}

const formatNumber = (member: number): string => `1-${String(member).padStart(4, '0')}`;
const computeDue = (member: number): bigint => 12_530n + 10n * BigInt(member);

export const quoteInvoice = (payer: number): string => createReference(formatNumber(payer));

export function writeExport(layout: Layout, payments: readonly Payment[], opening = 0n): Buffer {
  const { columns, lineEnd = '\n', encoding } = layout;
  const format = (cents: bigint): string =>
    printFixed(cents, 2)
      .replace('.', ',')
      .replace(layout.dropsZeros ? /,00$|0$/ : /$/, '');
  let balance = opening;
  const rows = payments.map(({ day, cents, payer, text }): Record<Column, string> => {
    balance += cents;
    return {
      date: `${String(day).padStart(2, '0')}.05.2026`,
      name: payer === 0 ? 'Bank' : `Jörg Müller ${payer}`,
      iban: payer === 0 ? '' : createIban(payer),
      text,
      amount: format(cents),
      balance: format(balance),
    };
  });
  const lines = [TITLES, ...(layout.isNewestFirst ? rows.reverse() : rows)].map((row) =>
    columns.map((column) => (layout.isQuoted ? `"${row[column]}"` : row[column])).join(';'),
  );
  return Buffer.from(lines.join(lineEnd) + (layout.isUnterminated ? '' : lineEnd), encoding);
}

export function drawLayout(random: Random): Layout {
  const columns: Column[] = ['date', 'name', 'text', 'amount'];
  for (const column of ['iban', 'balance'] as const) if (random.chance(0.5)) columns.push(column);
  // A whole file that drops both zeros and its last line break can look cut, and then waits.
  const dropsZeros = random.chance(0.25);
  return {
    columns: random.shuffle(columns),
    isNewestFirst: random.chance(0.4),
    isQuoted: random.chance(0.2),
    dropsZeros,
    lineEnd: random.pick(['\n', '\r\n']),
    isUnterminated: !dropsZeros && random.chance(0.5),
    encoding: random.pick(['utf8', 'utf8', 'latin1', 'utf16le'] as const),
  };
}

/**
 * Files 0 to 2 have their own days and payers. Of two payments for one invoice, the one that
 * arrives first is assigned, so no invoice is paid twice.
 */
export function drawPayments(random: Random, file: number): Payment[] {
  let day = 2 + 11 * file;
  const members = [2 * file + 1, 2 * file + 2];
  return Array.from({ length: 1 + random.below(4) }, (_, index) => {
    day += random.below(2);
    const cents = random.pick([110n, 1200n, BigInt(1 + random.below(200_000))]);
    const payer = random.chance(0.5) ? members.pop() : undefined;
    if (payer === undefined)
      return random.chance(0.5)
        ? { day, cents: -cents, payer: 0, text: `Gebühr ${file}${index}` }
        : { day, cents, payer: MEMBERS + 1, text: 'Spende' };
    const debtor = random.pick([payer, payer + MEMBERS / 2]);
    const text = random.chance(0.7) ? quoteInvoice(debtor) : 'Strom für Mai';
    return { day, cents: random.pick([cents, computeDue(payer), computeDue(debtor)]), payer, text };
  });
}

export const writeStatement = (payments: readonly Payment[]): Buffer =>
  Buffer.from(
    writeCamt(
      payments.map(({ day, cents, text }, index) => ({
        id: `ENTRY-${day}-${index}`,
        date: `2026-05-${String(day).padStart(2, '0')}`,
        amount: printFixed(cents, 2),
        text,
      })),
    ),
  );

/** A few quarter-hours of a day in June, as a table with any column last, or as Austria's XML. */
export function drawMeterFile(random: Random, dayOfJune: number): Buffer {
  const day = `2026-06-${dayOfJune}`;
  const values = Array.from({ length: 2 + random.below(4) }, () => 100 + random.below(300));
  const [point, direction] = [random.pick(POINTS), 'consumption'] as const;
  if (point.startsWith('AT'))
    return createConsumptionRecord({ point, direction, day, values, createdMs: Date.UTC(2026, 5) });
  const columns = random.shuffle(['ts', 'point', 'direction', 'kwh', 'minutes'] as const);
  const dropsZeros = random.chance(0.5);
  const rows = values.map((wh, index) => ({
    ts: new Date(Date.parse(`${day}T10:00Z`) + index * 900_000).toISOString(),
    point,
    direction,
    kwh: dropsZeros ? `0.${wh}`.slice(0, 3 + (wh % 3)) : `0.${wh}`,
    minutes: '15',
  }));
  const lines = [columns, ...rows.map((row) => columns.map((column) => row[column]))];
  return Buffer.from(lines.join('\n') + (dropsZeros ? '\n' : random.pick(['\n', ''])));
}

function readBooks(register: Register) {
  const list = (sql: string): string[] => register.all(sql).map((row) => JSON.stringify(row));
  const values = listValueDays(register).flatMap((day) =>
    POINTS.flatMap((id) => {
      const read = readDayValues(register, {
        id,
        direction: 'consumption',
        quantity: 'metered',
        day,
      });
      return read
        ? `${id} ${day} ${read.microKwh.flatMap((one, at) => (one ? [at, one] : []))}`
        : [];
    }),
  );
  return {
    balances: list(`SELECT account, sum(cents) AS sum FROM ledger_lines
      GROUP BY account HAVING sum != 0 ORDER BY account`),
    entries: list('SELECT day, cents, state, member FROM bank_entries').sort(),
    values,
  };
}

/** Each member has an open invoice. The operator has confirmed the layout with a first file. */
export function openCommunity(t: TestContext, layout: Layout) {
  const community = createCommunity(t, { points: POINTS });
  const { register, write } = community;
  writeCommunity(register, { ...COMMUNITY, zone: 'Europe/Vienna' });
  register.transact(() => {
    for (let n = 1; n <= MEMBERS; n++) {
      const member = addPayer(register, n, { mandate: '' });
      addDocument(register, member, { number: formatNumber(n), cents: computeDue(n) });
    }
  });
  const importByHand = (bytes: Uint8Array, columns?: readonly Role[]) =>
    importStatement(register, {
      file: write('by-hand.csv', bytes),
      mapping: columns && { columns: [...columns] },
      ...CHAIN,
    });
  const first = [{ day: 1, cents: -155n, payer: 0, text: 'Entgelt' }];
  importByHand(writeExport(layout, first, 155n), layout.columns);
  /** Hands a file to the inbox as a source does. */
  function take(name: string, bytes: Uint8Array): void {
    const importer = new Importer(register, [], { isWatched: true });
    const readMeters = importer.attempt.bind(importer);
    new Intake(register, { source: 1, origin: '', chain: CHAIN, readMeters }).take({ name, bytes });
  }
  return { ...community, importByHand, take, readBooks: () => readBooks(register) };
}

export function writePart(headers: string, bytes: Uint8Array | string): string {
  const lines = Buffer.from(bytes).toString('base64').replace(/.{76}/g, '$&\r\n');
  return `${headers}\r\nContent-Transfer-Encoding: base64\r\n\r\n${lines}`;
}

export const attachFile = (name: string, bytes: Uint8Array | string): string =>
  writePart(`Content-Type: text/csv\r\nContent-Disposition: attachment; filename="${name}"`, bytes);

let serial = 0;

/** The parts follow a covering letter. */
export function joinParts(...parts: readonly string[]): string {
  const boundary = `part-${++serial}-of`;
  const body = ['\r\nSee the attachment.', ...parts].map((part) => `--${boundary}\r\n${part}\r\n`);
  const type = `Content-Type: multipart/mixed; boundary=${boundary}`;
  return `${type}\r\n\r\n${body.join('')}--${boundary}--\r\n`;
}

export const writeMail = (content: string, headers: readonly string[] = [VOUCHED]): string =>
  [
    ...headers,
    `From: ${SENDER}`,
    'Subject: Values 1/2',
    `Message-ID: <${++serial}@x>`,
    content,
  ].join('\r\n');

export const forwardMail = (content: string, disposition = 'attachment'): string =>
  `Content-Type: message/rfc822\r\nContent-Disposition: ${disposition}\r\n\r\n` +
  writeMail(content, []);

/** The envelope of RFC 5652 with indefinite lengths, as Outlook writes it. It has no signer. */
export function signContent(content: string): string {
  const pieces = (content.match(/.{1,100}/gs) ?? []).map((piece) =>
    Buffer.concat([Buffer.from([4, piece.length]), Buffer.from(piece)]),
  );
  const start = '308006092a864886f70d010702a08030800201013100308006092a864886f70d010701a0802480';
  const end = '0000000000003100000000000000';
  const bytes = Buffer.concat([Buffer.from(start, 'hex'), ...pieces, Buffer.from(end, 'hex')]);
  return writePart('Content-Type: application/pkcs7-mime; name=smime.p7m', bytes);
}

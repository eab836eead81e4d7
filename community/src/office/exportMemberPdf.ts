// A member's data as a letter that they can read (docs/operators/register.md). The JSON export has
// the interval values, the documents' lines and the member's secret besides.
import { z } from 'zod';
import { sumOf } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { SHARING_PRICE_DECIMALS, type SharingPrice } from '../../../core/src/sharingTariff.js';
import { findLocalDay, formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { dayWritten, spanWritten } from '../../../bills/src/statement/dates.js';
import { languageMessages } from '../../../messages/generated/all/language.js';
import { memberExportMessages } from '../../../messages/generated/all/memberExport.js';
import { LANGUAGE_NAMES } from '../../../messages/generated/languages.js';
import { findLink } from '../access/links.js';
import { BANK_TABLES } from '../bank/tables.js';
import { listFreeLines } from '../fees/freeLines.js';
import { readMembership } from '../fees/memberDays.js';
import { prepareLogo } from '../invoicePdf/logo.js';
import { drawLetterhead } from '../invoicePdf/v2/letter.js';
import { formatMoney } from '../invoicePdf/v2/presentation.js';
import { BODY, COLOURS, computeLeading, PAGE, type Sheet } from '../invoicePdf/v2/sheet.js';
import { selectLanguage } from '../invoices/issue.js';
import { listReminders } from '../invoices/reminderTable.js';
import { findStoredHolder, listMandateEvents } from '../mandates/mandate.js';
import { findLogo, findToday, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { describeFacts } from '../register/memberFacts.js';
import type { Member } from '../register/members.js';
import type { Office } from '../register/office.js';
import { openPointNames } from '../register/pointNames.js';
import { listMemberPoints, type Point, WHOLE_PPM } from '../register/points.js';
import { readRetention } from '../register/settings.js';
import {
  createPdf,
  drawHeading,
  drawMonths,
  drawNote,
  drawTitle,
  type Printing,
} from '../reports/pdfParts.js';
import { type AnnualStatement, createStatement } from '../reports/statement.js';
import { drawAccount, drawDocuments } from '../reports/statementPdf.js';
import { findSupplier } from '../sharing/invoices.js';

/** In mm. */
const LABEL_WIDTH = 56;
const LETTERHEAD_END = 38;
const PERCENT_DECIMALS = 4;
const LAST_DAY = parseDay('9999-12-31');

/** A label and its text. A row without a text is left out. */
type Row = readonly [label: string, text: string | undefined];

interface Subject extends Printing {
  readonly register: Register;
  readonly member: Member;
  readonly words: (typeof memberExportMessages)['en'];
}

const join = (mark: string, ...parts: (string | false | undefined)[]): string =>
  parts.filter(Boolean).join(mark);

const groupIban = (iban: string): string => iban.replace(/.{4}(?=.)/g, '$& ');

const formatDate = ({ language }: Subject, day: number | undefined): string | undefined =>
  day === undefined ? undefined : dayWritten(language, formatDay(day));

const formatDecimal = ({ language }: Subject, text: string): string =>
  text.replace('.', languageMessages[language].decimalMark);

/** The day in the community's time zone. */
const formatInstant = ({ community, language }: Subject, ms: number): string =>
  dayWritten(language, formatDay(findLocalDay(community.zone, ms)));

function listDetails(subject: Subject): Row[] {
  const { register, member, words, currency } = subject;
  const { fields } = words;
  const { firstDay, lastDay } = readMembership(register, member.id);
  const [supplier, link] = [findSupplier(register, member.id), findLink(register, member.id)];
  const formatPrice = (price: SharingPrice | undefined): string | undefined =>
    price
      ?.map(({ base }) => formatDecimal(subject, printMinimal(base, SHARING_PRICE_DECIMALS)))
      .map((amount) => `${amount} ${currency}`)
      .join(' / ');
  return [
    ...(['number', 'name', 'address', 'mail'] as const).map(
      (one): Row => [fields[one], member[one]],
    ),
    [fields.language, member.language && LANGUAGE_NAMES[member.language]],
    [fields.vat, words.vat[member.vat]],
    ...(['vatId', 'group', 'account'] as const).map((one): Row => [fields[one], member[one]]),
    [words.since, formatDate(subject, firstDay)],
    [words.until, formatDate(subject, lastDay)],
    [words.supplierBuy, formatPrice(supplier?.buy)],
    [words.supplierSell, formatPrice(supplier?.sell)],
    [words.link, link && formatInstant(subject, link.expiresMs)],
  ];
}

function listChanges(subject: Subject): Row[] {
  const { register, member, words, language } = subject;
  return describeFacts(register, member.id).map(({ name, from, value }) => {
    const rate = value ? `${formatDecimal(subject, value)} %` : words.usualRate;
    const texts = {
      vat: `${words.fields.vat}: ${words.vat[value as Member['vat']]}`,
      group: `${words.fields.group}: ${value || words.firstGroup}`,
      creditVat: `${words.creditVat}: ${rate}`,
    };
    return [from === null ? words.atFirst : dayWritten(language, from), texts[name]];
  });
}

function listMandate(subject: Subject): Row[] {
  const { register, member, words, language } = subject;
  const { fields } = words;
  const holder = findStoredHolder(register, member.id);
  const town = join(' ', holder?.postcode, holder?.town);
  const formatSigned = (date: string): string => date && dayWritten(language, date);
  return [
    [fields.iban, groupIban(member.iban)],
    [fields.holder, join('\n', holder?.name, holder?.street, town, holder?.country)],
    [fields.holderBic, holder?.bic],
    [fields.mandate, member.mandate],
    [fields.mandateDate, formatSigned(member.mandateDate)],
    ...listMandateEvents(register, member.id).map(({ ms, kind, ...event }): Row => {
      const entered = [groupIban(event.iban), event.reference, formatSigned(event.signed)];
      const parts = kind === 'entered' ? entered : [event.holder, event.code, event.endToEndId];
      return [formatInstant(subject, ms), join(' · ', words.events[kind], ...parts)];
    }),
  ];
}

function describeValues({ register, words, language }: Subject, { row }: Point): string {
  const found = register.get<Record<'count' | 'first' | 'last', number>>(
    `SELECT count(DISTINCT day) AS count, min(day) AS first, max(day) AS last
     FROM points JOIN deliveries USING (point, direction)
     WHERE row = ? AND day BETWEEN coalesce(firstDay, day) AND coalesce(lastDay, day)`,
    row,
  );
  if (!found?.count) return '';
  const days = spanWritten(language, formatDay(found.first), formatDay(found.last));
  return words.values({ count: found.count, days });
}

function listPoints(subject: Subject): Row[] {
  const { register, member, words } = subject;
  const findName = openPointNames(register, member.id);
  const formatPercent = (ppm: bigint): string =>
    formatDecimal(subject, printMinimal(ppm, PERCENT_DECIMALS));
  return listMemberPoints(register, member.id).map((point) => {
    const { id, factorPpm, fractionPpm, rank } = point;
    const terms = [
      ['from', formatDate(subject, point.firstDay)],
      ['to', formatDate(subject, point.lastDay)],
      ['factor', factorPpm !== WHOLE_PPM && formatPercent(factorPpm)],
      ['fraction', fractionPpm !== 0n && formatPercent(fractionPpm)],
      ['rank', rank !== 0 && String(rank)],
    ] as const;
    const lines = terms.map(([field, text]) => text && `${words.fields[field]}: ${text}`);
    const text = join('\n', id, findName(id), ...lines, describeValues(subject, point));
    return [words.directions[point.direction], text];
  });
}

const listCharges = (subject: Subject): Row[] =>
  listFreeLines(subject.register, { member: subject.member.id }).map((line) => {
    const amount = subject.words.beforeVat({ amount: formatMoney(subject, line.cents) });
    return [formatDate(subject, line.day) ?? '', join(' · ', line.text, amount, line.document)];
  });

const text = z.string();
const BANK_EXPORT = z.object({
  entries: z.array(z.object({ day: text, cents: text, name: text, iban: text, text })),
});

/** The bank's part of the JSON export decides which entries are the member's. */
function listBankEntries(subject: Subject): Row[] {
  const { entries } = BANK_EXPORT.parse(
    BANK_TABLES.exportMember?.(subject.register, subject.member),
  );
  return entries
    .toSorted((a, b) => a.day.localeCompare(b.day))
    .map(({ day, cents, name, iban, text }) => [
      `${dayWritten(subject.language, day)}\n${formatMoney(subject, BigInt(cents))}`,
      join('\n', join(' · ', name, groupIban(iban)), text) || '–',
    ]);
}

const listReminded = (subject: Subject): Row[] =>
  listReminders(subject.register, 'member = ?', subject.member.id)
    .toReversed()
    .map(({ date, level, items }) => [
      dayWritten(subject.language, date),
      join(
        ' · ',
        subject.words.reminder({ level: String(level) }),
        formatMoney(subject, sumOf(items.map(({ cents }) => cents))),
        items.map(({ label }) => label).join(', '),
      ),
    ]);

/** Both columns wrap, also over pages. Returns whether there was a row to draw. */
function drawRows(sheet: Sheet, title: string, all: readonly Row[]): boolean {
  const rows = all.filter(([, value]) => value);
  if (rows.length > 0) drawHeading(sheet, title);
  const leading = computeLeading(BODY);
  const quiet = { ...BODY, colour: COLOURS.quiet };
  for (const [label, value = ''] of rows) {
    const labels = sheet.wrap(label, LABEL_WIDTH - 3, BODY);
    const lines = sheet.wrap(value, PAGE.width - LABEL_WIDTH, BODY);
    const count = Math.max(labels.length, lines.length);
    sheet.reserve(Math.min(count, 4) * leading + 1);
    sheet.drawRule({ x: PAGE.left, y: sheet.y });
    sheet.y += 0.6;
    for (let i = 0; i < count; i++) {
      sheet.reserve(leading);
      const { y } = sheet;
      sheet.writeLines(labels.slice(i, i + 1), { x: PAGE.left, y }, quiet);
      sheet.writeLines(lines.slice(i, i + 1), { x: PAGE.left + LABEL_WIDTH, y }, BODY);
      sheet.y += leading;
    }
    sheet.y += 0.6;
  }
  return rows.length > 0;
}

/** It begins with the first year in which the member has energy, a document or a booking. */
function createWholeStatement({ register, member, date }: Subject): AnnualStatement {
  const always = createStatement(register, member, { firstDay: 0, lastDay: LAST_DAY });
  const dates = [always.months[0]?.date, always.lines[0]?.date, date];
  const [first = date] = [...dates, ...always.documents.map(({ to }) => to)].sort();
  return { ...always, from: `${first.slice(0, 4)}-01-01` };
}

function drawMember(sheet: Sheet, subject: Subject): void {
  const { register, community, logo, language, date, words } = subject;
  drawLetterhead(sheet, { document: { community }, logo: logo && prepareLogo(logo) });
  sheet.y = LETTERHEAD_END;
  const subtitle = words.subtitle({ community: community.name, date: dayWritten(language, date) });
  drawTitle(sheet, words.title, subtitle);
  drawRows(sheet, words.details, listDetails(subject));
  drawRows(sheet, words.changes, listChanges(subject));
  drawRows(sheet, words.mandate, listMandate(subject));
  drawRows(sheet, words.fields.points, listPoints(subject));
  const statement = createWholeStatement(subject);
  if (statement.months.length > 0) {
    drawHeading(sheet, words.energy);
    drawMonths(sheet, language, statement);
  }
  drawDocuments(sheet, subject, statement);
  drawRows(sheet, words.freeLines, listCharges(subject));
  drawAccount(sheet, subject, statement);
  if (drawRows(sheet, words.bank, listBankEntries(subject))) drawNote(sheet, words.bankHint);
  drawRows(sheet, words.reminders, listReminded(subject));
  const { valueMonths: months, invoiceYears: years } = readRetention(register);
  drawHeading(sheet, words.retention);
  sheet.writeParagraph(words.kept({ months, years }), BODY);
  sheet.y += 2;
  sheet.writeParagraph(words.rest, BODY);
}

export async function createMemberPdf(
  { register, client }: Pick<Office, 'register' | 'client'>,
  member: Member,
): Promise<Uint8Array> {
  const { money, name } = await client.call('chain_parameters', {});
  const own = readCommunity(register);
  const language = selectLanguage(own, member);
  const subject: Subject = {
    register,
    member,
    language,
    words: memberExportMessages[language],
    community: { ...own, name: own.name || name },
    logo: findLogo(register),
    currency: money.currency,
    date: formatDay(findToday(register)),
    caveats: [],
  };
  return createPdf(subject, subject.words.title, (sheet) =>
    register.read(() => drawMember(sheet, subject)),
  );
}

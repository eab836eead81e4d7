// The parts of a page that come from its letter: the member's account, the payment plan, and the
// enclosed corrections and cancellations. Template 4 is released and never changes.
import type { Letter } from '../../../../bills/src/document/letter.js';
import {
  addressToHolder,
  type BillingDocument,
  type PaymentRequest,
  type Printable,
} from '../../../../bills/src/document/model.js';
import { isTransfer } from '../../../../bills/src/document/plan.js';
import {
  describePart,
  describeStatement,
  selectHeadline,
  type Wording,
} from '../../../../bills/src/templates/v4/plan.js';
import { dayWritten, spanWritten } from '../../../../bills/src/statement/dates.js';
import { sumOf } from '../../../../core/src/amount.js';
import { drawPayment } from '../v2/payment.js';
import {
  findTitle,
  formatCents,
  formatInGroups,
  formatMoney,
  listCancellationNotes,
} from '../v2/presentation.js';
import { BODY, COLOURS, HEADING, PAGE, type Sheet, SMALL, STRONG } from '../v2/sheet.js';
import { drawLines, drawTotals } from '../v2/table.js';
import type { PdfWords } from './words.js';

/** A document that was issued with a letter. */
export type LetterPage = Printable & { readonly letter: Letter };

const ROW_HEIGHT = 4.8;
const AMOUNT_WIDTH = 32;

/** Whether the page shows the account and the plan. A cancelled document asks for nothing. */
export const showsAccount = ({ letter, document, cancellation }: LetterPage): boolean =>
  cancellation === undefined && letter.documents[0]?.number === document.number;

/** A plain letter has one document, and its amount is all that is paid. */
export const isPlain = ({ letter: { documents, parts } }: LetterPage): boolean =>
  documents.length === 1 &&
  parts.length <= 1 &&
  parts.every(({ kind }) => ['debit', 'transfer', 'payout'].includes(kind)) &&
  (parts[0]?.cents ?? 0n) === documents[0]?.cents;

/** The payment of the headline, for the payment panel and the payment codes. */
export function createRequest(page: LetterPage): PaymentRequest | undefined {
  const { document, letter } = page;
  const { part } = selectHeadline(letter);
  if (part === undefined || part.kind === 'difference' || !showsAccount(page)) return undefined;
  const { iban, mandate, mandateDate } = letter.account;
  const means = part.kind === 'debit' || part.kind === 'transfer' ? part.kind : 'payout';
  // A payout of several items quotes only one of them.
  const own = isPlain(page) ? document.payment.reference : '';
  const reference = (means === 'transfer' && letter.reference) || own;
  return addressToHolder({
    ...document,
    member: { ...document.member, iban },
    dueDate: part.date,
    dueCents: part.cents,
    payment: { means, reference, mandate, mandateDate },
  });
}

/** The panel has the payment of the headline, and each other part of the plan gets a sentence. */
export function drawPlan(sheet: Sheet, page: LetterPage, { plan }: PdfWords): void {
  const { document, letter } = page;
  const wording: Wording = {
    words: plan,
    formatMoney: (cents) => formatMoney(document, cents),
    formatDate: (date) => dayWritten(document.language, date),
  };
  const [request, { part: first }] = [createRequest(page), selectHeadline(letter)];
  if (request !== undefined) drawPayment(sheet, request);
  const others = letter.parts.filter((part) => part !== first || request === undefined);
  if (others.length > 0) sheet.y += 2;
  for (const part of others) sheet.writeParagraph(describePart(letter, part, wording), BODY);
  if (first?.kind !== 'transfer' && others.some(isTransfer)) {
    const [iban, reference] = [document.community.iban, letter.reference ?? ''].map(formatInGroups);
    sheet.writeParagraph(`IBAN ${iban} · ${sheet.words.reference} ${reference}`, BODY);
  }
  if (isPlain(page)) return;
  sheet.y += 1;
  sheet.writeParagraph(describeStatement(letter, letter.previousCents, wording), SMALL);
}

/** The account of a plain letter fits on one line. */
export function drawAccountLine(
  sheet: Sheet,
  { document, letter }: LetterPage,
  { account }: PdfWords,
): void {
  const figures = [
    [account.previous, letter.previousCents],
    [account.payments, sumOf(letter.movements.map(({ cents }) => cents))],
    [account.run, document.dueCents],
    [account.balance, letter.balanceCents],
  ] as const;
  const texts = figures.map(([label, cents]) => `${label} ${formatMoney(document, cents)}`);
  sheet.y += 2;
  sheet.writeParagraph(texts.join(' · '), SMALL);
}

function drawRow(sheet: Sheet, [label, amount]: readonly [string, string], style = BODY): void {
  sheet.reserve(ROW_HEIGHT);
  const y = sheet.y + 3.6;
  sheet.write(label, { x: PAGE.left, y }, sheet.shrink(label, PAGE.width - AMOUNT_WIDTH, style));
  sheet.write(amount, { x: PAGE.right, y }, { ...style, align: 'right', isTabular: true });
  sheet.y += ROW_HEIGHT;
}

const nameDocument = ({ words }: Sheet, document: BillingDocument): string =>
  `${findTitle(document, words)} ${document.number}`;

/** The corrections and cancellations that the page shows below its own document. */
export function listShown({ document, letter, enclosed = [] }: LetterPage): BillingDocument[] {
  const isShown = ({ number }: BillingDocument): boolean =>
    letter.documents.some((one) => one.number === number && one.shownIn === document.number);
  return enclosed.map((one) => one.document).filter(isShown);
}

export function drawAccount(sheet: Sheet, page: LetterPage, words: PdfWords): void {
  const { document, letter } = page;
  const { account, movements } = words;
  const shown = [document, ...listShown(page)];
  const labelDocument = (number: string): string => {
    const found = shown.find((one) => one.number === number);
    return found === undefined ? account.separate({ number }) : nameDocument(sheet, found);
  };
  const rows = [
    [account.previous, letter.previousCents],
    ...letter.movements.map(
      ({ kind, date, cents }) =>
        [movements[kind]({ date: dayWritten(document.language, date) }), cents] as const,
    ),
    ...letter.documents.map(({ number, cents }) => [labelDocument(number), cents] as const),
  ] as const;
  sheet.y += 4;
  sheet.reserve(4 * ROW_HEIGHT);
  sheet.writeParagraph(account.title, HEADING);
  sheet.drawRule({ x: PAGE.left, y: sheet.y }, COLOURS.ink);
  for (const [label, cents] of rows) drawRow(sheet, [label, formatCents(document, cents)]);
  sheet.drawRule({ x: PAGE.left, y: sheet.y + 0.4 }, COLOURS.ink);
  sheet.y += 0.8;
  const label = letter.balanceCents < 0n ? account.credit : account.balance;
  drawRow(sheet, [label, formatMoney(document, letter.balanceCents)], STRONG);
}

/** What a document says of those that it cancels, replaces or corrects. */
export function drawReferences(sheet: Sheet, document: BillingDocument): void {
  const { words } = sheet;
  for (const note of listCancellationNotes(document, words)) sheet.writeParagraph(note, BODY);
  for (const { number, date } of document.cancels === undefined ? document.corrects : []) {
    const sentence = words.corrects({ number, date: dayWritten(document.language, date) });
    sheet.writeParagraph(sentence, BODY);
  }
}

/** The account shows what is set off, so the totals end with the document's own amount. */
export function drawAmounts(sheet: Sheet, document: BillingDocument): void {
  drawLines(sheet, document);
  drawTotals(sheet, { ...document, payment: { ...document.payment, offsetCents: 0n } });
}

/** Below the account, each document stands under its own number, date and period. */
export function drawSection(sheet: Sheet, document: BillingDocument, words: PdfWords): void {
  const { language, date, from, to } = document;
  sheet.y += 5;
  sheet.reserve(45);
  const facts =
    `${words.date} ${dayWritten(language, date)} · ` +
    `${words.period} ${spanWritten(language, from, to)}`;
  sheet.write(facts, { x: PAGE.right, y: sheet.y + 4 }, { ...SMALL, align: 'right' });
  // A document states its amounts without a sign.
  const plain = nameDocument(sheet, document);
  const name = document.grossCents < 0n ? words.account.forYou({ name: plain }) : plain;
  const width = PAGE.width - sheet.measure(facts, SMALL) - 3;
  sheet.writeParagraph(name, sheet.shrink(name, width, HEADING));
  drawReferences(sheet, document);
  drawAmounts(sheet, document);
}

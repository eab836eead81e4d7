// Reminders as one PDF, each beginning on a page of its own. A reminder is no invoice, so the file
// holds neither an e-invoice nor a proof.
import { buffer } from 'node:stream/consumers';
import PDFDocument from 'pdfkit';
import { dayWritten } from '../../../bills/src/statement/dates.js';
import { addressToHolder, type PaymentRequest } from '../../../bills/src/document/model.js';
import { pdfMessages } from '../../../messages/generated/all/pdf.js';
import { drawAddress, drawLetterhead, WINDOW } from './v2/letter.js';
import { prepareLogo } from './logo.js';
import { drawPayment } from './v2/payment.js';
import { createSwissBill, drawSwissBill, SWISS_BILL_TOP } from './v2/paymentCode.js';
import { formatMoney } from './v2/presentation.js';
import { BODY, COLOURS, PAGE, Sheet, SMALL, STRONG, type TextStyle } from './v2/sheet.js';

export interface ReminderLetter extends PaymentRequest {
  readonly date: string;
  readonly title: string;
  /** What stands above the items, and below the payment details. */
  readonly opening: readonly string[];
  readonly closing: readonly string[];
  readonly items: readonly { label: string; date: string; dueDate: string; cents: bigint }[];
}

const ROW_HEIGHT = 6;
const COLUMNS = [PAGE.left, 75, 118] as const;

function drawRow(sheet: Sheet, cells: readonly string[], style: TextStyle): void {
  sheet.reserve(ROW_HEIGHT);
  const y = sheet.y + 4.2;
  for (const [i, x] of COLUMNS.entries()) {
    const text = cells[i] ?? '';
    if (text !== '') sheet.write(text, { x, y }, sheet.shrink(text, 42, style));
  }
  sheet.write(cells.at(-1) ?? '', { x: PAGE.right, y }, { ...style, align: 'right' });
  sheet.y += ROW_HEIGHT;
}

function drawItems(sheet: Sheet, letter: ReminderLetter): void {
  const words = pdfMessages[letter.language];
  const formatDate = (day: string): string => dayWritten(letter.language, day);
  drawRow(sheet, [words.titles.invoice, words.date, words.dueOn, words.stillOpen], SMALL);
  sheet.drawRule({ x: PAGE.left, y: sheet.y }, COLOURS.ink);
  for (const { label, date, dueDate, cents } of letter.items) {
    const cells = [label, formatDate(date), formatDate(dueDate), formatMoney(letter, cents)];
    drawRow(sheet, cells, BODY);
    sheet.drawRule({ x: PAGE.left, y: sheet.y });
  }
  drawRow(sheet, [words.total, '', '', formatMoney(letter, letter.dueCents)], STRONG);
}

function drawParagraphs(sheet: Sheet, paragraphs: readonly string[]): void {
  for (const text of paragraphs) {
    sheet.writeParagraph(text, BODY);
    sheet.y += 2.5;
  }
}

function drawReminder(sheet: Sheet, letter: ReminderLetter, logo: Uint8Array | undefined): void {
  const { language, member, title } = letter;
  const words = pdfMessages[language];
  sheet.addPage();
  drawLetterhead(sheet, { document: letter, logo });
  const y = Math.max(WINDOW.top + WINDOW.height, drawAddress(sheet, letter)) + 11;
  const facts = [dayWritten(language, letter.date), `${words.member} ${member.number}`];
  sheet.writeLines(facts, { x: PAGE.right, y: WINDOW.top }, { size: 9, align: 'right' });
  sheet.write(title, { x: PAGE.left, y }, { size: 22, isBold: true });
  sheet.y = y + 6;
  drawParagraphs(sheet, letter.opening);
  drawItems(sheet, letter);
  drawPayment(sheet, addressToHolder(letter));
  sheet.y += 5;
  drawParagraphs(sheet, letter.closing);
  const swissBill = createSwissBill(addressToHolder(letter));
  if (swissBill === undefined) return;
  if (sheet.y > SWISS_BILL_TOP - 5) {
    sheet.addPage();
    sheet.writeParagraph(`${title} · ${member.name}`, SMALL);
  }
  drawSwissBill(sheet, swissBill);
}

/** There is at least one letter. */
export function createReminderPdf(
  letters: readonly ReminderLetter[],
  logo: Uint8Array | undefined,
): Promise<Uint8Array> {
  const { title, language, date } = letters[0] as ReminderLetter;
  const pdf = new PDFDocument({
    lang: language,
    // The default font cannot be embedded.
    font: '',
    autoFirstPage: false,
    info: { Title: title, Creator: 'Busbar', CreationDate: new Date(`${date}T12:00:00Z`) },
  });
  for (const letter of letters) {
    const sheet = new Sheet(pdf, pdfMessages[letter.language]);
    drawReminder(sheet, letter, logo && prepareLogo(logo));
  }
  pdf.end();
  return buffer(pdf);
}

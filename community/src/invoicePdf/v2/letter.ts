// The pages of a document, from the letterhead to the page numbers.
import { magnitude } from '../../../../core/src/amount.js';
import { dayWritten, spanWritten } from '../../../../bills/src/statement/dates.js';
import {
  type BillingDocument,
  computePayableCents,
  type Party,
  type PaymentRequest,
  type Printable,
} from '../../../../bills/src/document/model.js';
import { splitAddress } from '../address.js';
import { drawCharts } from './chart.js';
import { drawPayment } from './payment.js';
import { createSwissBill, drawSwissBill, SWISS_BILL_TOP } from './paymentCode.js';
import { findTitle, formatInGroups, formatMoney, listCancellationNotes } from './presentation.js';
import {
  BODY,
  COLOURS,
  computeLeading,
  HEADING,
  PAGE,
  POINTS_PER_MM,
  type Sheet,
  SMALL,
  STRONG,
  type TextStyle,
} from './sheet.js';
import { drawLines, drawTotals } from './table.js';

/** What the window of an envelope shows below the sender's line (DIN 5008, form B). */
export const WINDOW = { top: 58, width: 76, height: 30 };
const FACTS_LEFT = 118;
const LOGO = { top: 15, width: 50, height: 20 };
const FINE: TextStyle = { ...SMALL, size: 7 };

/** The largest style, down to half its size, in which the text fits the height. */
function fitText(
  sheet: Sheet,
  text: string,
  room: { readonly width: number; readonly height: number; readonly style: TextStyle },
): { lines: string[]; style: TextStyle } {
  for (let style = room.style; ; style = { ...style, size: style.size - 0.5 }) {
    const lines = sheet.wrap(text, room.width, style);
    const fits = lines.length * computeLeading(style) <= room.height;
    if (fits || style.size <= room.style.size / 2) return { lines, style };
  }
}

export function drawLetterhead(
  sheet: Sheet,
  {
    document: { community },
    logo,
  }: Pick<Printable, 'logo'> & { readonly document: Pick<PaymentRequest, 'community'> },
): void {
  const width = logo === undefined ? PAGE.width : PAGE.width - LOGO.width - 8;
  const style = { size: 16, isBold: true, colour: COLOURS.accent };
  const name = fitText(sheet, community.name, { width, height: 16, style });
  const y = sheet.writeLines(name.lines, { x: PAGE.left, y: 17 }, name.style);
  const contact = [...splitAddress(community.address), community.mail].filter(Boolean);
  const rest = fitText(sheet, contact.join(' · '), { width, height: 12, style: SMALL });
  sheet.writeLines(rest.lines, { x: PAGE.left, y }, rest.style);
  if (logo === undefined) return;
  const [left, top] = [(PAGE.right - LOGO.width) * POINTS_PER_MM, LOGO.top * POINTS_PER_MM];
  const fit: [number, number] = [LOGO.width * POINTS_PER_MM, LOGO.height * POINTS_PER_MM];
  sheet.pdf.image(logo as Buffer, left, top, { fit, align: 'right' });
}

/** Returns its lower edge. */
export function drawAddress(
  sheet: Sheet,
  { community, member }: Record<'community' | 'member', Party>,
): number {
  const sender = [community.name, ...splitAddress(community.address)].join(' · ');
  const from = fitText(sheet, sender, { width: WINDOW.width, height: 7, style: FINE });
  const senderTop = WINDOW.top - 1.5 - from.lines.length * computeLeading(from.style);
  sheet.writeLines(from.lines, { x: PAGE.left, y: senderTop }, from.style);
  const isAbroad = community.country !== '' && member.country !== community.country;
  const lines = [member.name, ...splitAddress(member.address), isAbroad ? member.country : ''];
  const to = fitText(sheet, lines.join('\n'), { ...WINDOW, style: { size: 10.5 } });
  return sheet.writeLines(to.lines, { x: PAGE.left, y: WINDOW.top }, to.style);
}

/** Returns their lower edge. */
function drawFacts(sheet: Sheet, document: BillingDocument): number {
  const { language, member } = document;
  const { words } = sheet;
  const facts = [
    [words.number, document.number],
    [words.date, dayWritten(language, document.date)],
    [words.period, spanWritten(language, document.from, document.to)],
    [words.member, member.number],
    [words.memberVatId, member.vatId],
  ] as const;
  const style: TextStyle = { size: 9, align: 'right' };
  let y = WINDOW.top - 5.5;
  for (const [label, value] of facts.filter(([, text]) => text !== '')) {
    const end = sheet.write(label, { x: FACTS_LEFT, y: y + 0.75 * computeLeading(style) }, SMALL);
    const width = PAGE.right - end - 3;
    const text = sheet.measure(value, style) > width ? value.replace(' – ', ' –\n') : value;
    y = sheet.writeLines(sheet.wrap(text, width, style), { x: PAGE.right, y }, style) + 0.6;
  }
  return y;
}

function drawTitle(sheet: Sheet, document: BillingDocument): void {
  const { language } = document;
  const dueCents = computePayableCents(document);
  const { words } = sheet;
  const y = sheet.y + 11;
  const isPreview = document.number === '';
  const kind = findTitle(document, words);
  const title = isPreview ? `${words.preview}: ${kind}` : kind;
  const large = { size: 22, isBold: true };
  sheet.write(title, { x: PAGE.left, y }, sheet.shrink(title, 100, large));
  const payable = dueCents > 0n ? words.youPay : words.youReceive;
  const owed = document.cancels === undefined ? payable : words.cancelled;
  const label = dueCents === 0n ? words.nothingDue : owed;
  sheet.write(label, { x: PAGE.right, y: y - 8 }, { ...SMALL, size: 9, align: 'right' });
  const amount = formatMoney(document, magnitude(dueCents));
  const style: TextStyle = { ...large, colour: COLOURS.accent, align: 'right' };
  sheet.write(amount, { x: PAGE.right, y }, sheet.shrink(amount, 60, style));
  sheet.y = y + 2.5;
  if (isPreview) sheet.writeParagraph(words.previewNote, { ...STRONG, colour: COLOURS.alarm });
  for (const note of listCancellationNotes(document, words)) sheet.writeParagraph(note, BODY);
  for (const { number, date } of document.cancels === undefined ? document.corrects : []) {
    const sentence = words.corrects({ number, date: dayWritten(language, date) });
    sheet.writeParagraph(sentence, BODY);
  }
  sheet.y += 2;
}

function drawArrears(sheet: Sheet, document: BillingDocument): void {
  const { arrearsCents, language } = document;
  if (arrearsCents <= 0n) return;
  const [amount, date] = [formatMoney(document, arrearsCents), dayWritten(language, document.date)];
  sheet.y += 3;
  const sentence = sheet.words.arrears({ amount, date });
  sheet.writeParagraph(sentence, { ...BODY, colour: COLOURS.alarm });
}

function drawSaving(sheet: Sheet, document: BillingDocument): void {
  const { savingCents = 0n } = document;
  if (savingCents === 0n) return;
  const { saved, lost } = sheet.words;
  const amount = formatMoney(document, magnitude(savingCents));
  sheet.y += 2;
  if (savingCents < 0n) sheet.writeParagraph(lost({ amount }), BODY);
  else sheet.writeParagraph(saved({ amount }), { ...STRONG, colour: COLOURS.accent });
}

function drawPageFoot(sheet: Sheet, printable: Printable, pageLabel: string): void {
  const { community, number } = printable.document;
  const { words } = sheet;
  const y = PAGE.bottom + 4;
  sheet.drawRule({ x: PAGE.left, y });
  const issuer = [
    community.name,
    community.vatId && `${words.vatId} ${community.vatId}`,
    community.iban && `IBAN ${formatInGroups(community.iban)}`,
  ];
  const page = `${number || words.preview} · ${pageLabel}`;
  const text = issuer.filter(Boolean).join(' · ');
  const width = PAGE.width - sheet.measure(page, FINE) - 5;
  sheet.write(text, { x: PAGE.left, y: y + 4 }, sheet.shrink(text, width, FINE));
  sheet.write(page, { x: PAGE.right, y: y + 4 }, { ...FINE, align: 'right' });
  if (printable.proof === undefined) return;
  const style = sheet.shrink(words.proof, PAGE.width, FINE);
  sheet.write(words.proof, { x: PAGE.left, y: y + 7.5 }, style);
}

export function drawLetter(sheet: Sheet, printable: Printable): void {
  const { document } = printable;
  sheet.addPage();
  drawLetterhead(sheet, printable);
  const windowEnd = WINDOW.top + WINDOW.height;
  sheet.y = Math.max(windowEnd, drawAddress(sheet, document), drawFacts(sheet, document));
  drawTitle(sheet, document);
  drawLines(sheet, document);
  drawTotals(sheet, document);
  drawPayment(sheet, document);
  drawArrears(sheet, document);
  const notes = [...document.remarks, printable.footer].join('\n');
  const notesHeight = sheet.wrap(notes, PAGE.width, SMALL).length * computeLeading(SMALL);
  drawCharts(sheet, printable, notesHeight + 10);
  drawSaving(sheet, document);
  sheet.y += 2;
  sheet.writeParagraph(notes, SMALL);
  const swissBill = createSwissBill(document);
  if (swissBill !== undefined) {
    if (sheet.y > SWISS_BILL_TOP - 5) {
      sheet.addPage();
      sheet.writeParagraph(`${findTitle(document, sheet.words)} ${document.number}`, HEADING);
      sheet.writeParagraph(`${document.community.name} · ${document.member.name}`, SMALL);
    }
    drawSwissBill(sheet, swissBill);
  }
  const { count } = sheet.pdf.bufferedPageRange();
  // Nothing else may be printed on the payment slip.
  for (let page = 1; page <= (swissBill === undefined ? count : count - 1); page++) {
    sheet.pdf.switchToPage(page - 1);
    const numbers = { page: String(page), pages: String(count) };
    drawPageFoot(sheet, printable, sheet.words.page(numbers));
  }
}

// The pages of a document in template 3. It is released and never changes.
import { magnitude } from '../../../../core/src/amount.js';
import { dayWritten, spanWritten } from '../../../../bills/src/statement/dates.js';
import {
  addressToHolder,
  type BillingDocument,
  computePayableCents,
  type Printable,
} from '../../../../bills/src/document/model.js';
import { drawCharts } from '../v2/chart.js';
import { drawAddress, drawLetterhead, WINDOW } from '../v2/letter.js';
import { drawPayment } from '../v2/payment.js';
import { createSwissBill, drawSwissBill, SWISS_BILL_TOP } from '../v2/paymentCode.js';
import {
  findTitle,
  formatInGroups,
  formatMoney,
  listCancellationNotes,
} from '../v2/presentation.js';
import {
  BODY,
  COLOURS,
  computeLeading,
  HEADING,
  PAGE,
  type Sheet,
  SMALL,
  STRONG,
  type TextStyle,
} from '../v2/sheet.js';
import { drawLines, drawTotals } from '../v2/table.js';
import type { PdfWords } from './words.js';

const FACTS_LEFT = 118;
const FINE: TextStyle = { ...SMALL, size: 7 };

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
  // A document that is set off in full can still come with a debt on its cancellation.
  const dueCents = computePayableCents(document) || (document.payment.total?.cents ?? 0n);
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

/** For a direct debit of several documents, this is the pre-notification. */
function drawJointPayment(sheet: Sheet, document: BillingDocument, words: PdfWords): void {
  const { language, payment, community } = document;
  if (payment.total === undefined) return;
  const sentence = words.together({
    means: payment.total.means,
    amount: formatMoney(document, magnitude(payment.total.cents)),
    date: dayWritten(language, document.date),
    due: dayWritten(language, document.dueDate),
    mandate: payment.total.mandate,
    creditor: community.creditorId,
    reference: formatInGroups(payment.reference),
  });
  sheet.y += 3;
  sheet.writeParagraph(sentence, STRONG);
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

export function drawLetter(sheet: Sheet, printable: Printable, words: PdfWords): void {
  const { document } = printable;
  sheet.addPage();
  drawLetterhead(sheet, printable);
  const windowEnd = WINDOW.top + WINDOW.height;
  sheet.y = Math.max(windowEnd, drawAddress(sheet, document), drawFacts(sheet, document));
  drawTitle(sheet, document);
  drawLines(sheet, document);
  drawTotals(sheet, document);
  drawPayment(sheet, addressToHolder(document));
  drawJointPayment(sheet, document, words);
  drawArrears(sheet, document);
  const notes = [...document.remarks, printable.footer].join('\n');
  const notesHeight = sheet.wrap(notes, PAGE.width, SMALL).length * computeLeading(SMALL);
  drawCharts(sheet, printable, notesHeight + 10);
  drawSaving(sheet, document);
  sheet.y += 2;
  sheet.writeParagraph(notes, SMALL);
  const swissBill = createSwissBill(addressToHolder(document));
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

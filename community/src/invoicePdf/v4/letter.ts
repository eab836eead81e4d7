// The pages of a letter in template 4, from the letterhead to the page numbers. It is released and
// never changes.
import { magnitude } from '../../../../core/src/amount.js';
import { dayWritten, spanWritten } from '../../../../bills/src/statement/dates.js';
import type { BillingDocument, Printable } from '../../../../bills/src/document/model.js';
import { selectHeadline } from '../../../../bills/src/templates/v4/plan.js';
import { drawCharts } from '../v2/chart.js';
import { drawAddress, drawLetterhead, WINDOW } from '../v2/letter.js';
import { createSwissBill, drawSwissBill, SWISS_BILL_TOP } from '../v2/paymentCode.js';
import { findTitle, formatInGroups, formatMoney } from '../v2/presentation.js';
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
import {
  createRequest,
  drawAccount,
  drawAccountLine,
  drawAmounts,
  drawPlan,
  drawReferences,
  drawSection,
  isPlain,
  type LetterPage,
  listShown,
  showsAccount,
} from './account.js';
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

export function nameTitle({ document, cancellation }: Printable, words: PdfWords): string {
  const title = findTitle(document, words);
  return cancellation === undefined ? title : words.cancelledTitle({ title });
}

/** Only the page with the account states a payment. Any other states its own total. */
function selectAmount(page: LetterPage, words: PdfWords): { label: string; cents: bigint } {
  const { document, letter, cancellation } = page;
  if (!showsAccount(page)) {
    const isVoid = (cancellation ?? document.cancels) !== undefined;
    return { label: isVoid ? words.cancelled : words.total, cents: magnitude(document.grossCents) };
  }
  const { label, cents } = selectHeadline(letter);
  return { label: words.plan.labels[label], cents };
}

function drawTitle(sheet: Sheet, page: LetterPage, words: PdfWords): void {
  const y = sheet.y + 11;
  const { label, cents } = selectAmount(page, words);
  // Beside an amount that is not the document's own, its title would mislead.
  const isWhole = showsAccount(page) && !isPlain(page);
  const title = isWhole ? words.account.letter : nameTitle(page, words);
  const large = { size: 22, isBold: true };
  sheet.write(title, { x: PAGE.left, y }, sheet.shrink(title, 100, large));
  sheet.write(label, { x: PAGE.right, y: y - 8 }, { ...SMALL, size: 9, align: 'right' });
  const amount = formatMoney(page.document, cents);
  const style: TextStyle = { ...large, colour: COLOURS.accent, align: 'right' };
  sheet.write(amount, { x: PAGE.right, y }, sheet.shrink(amount, 60, style));
  sheet.y = y + 2.5;
}

/** Why a page without the account asks for nothing. */
function explainPayment({ document, letter, cancellation }: LetterPage, words: PdfWords): string {
  const { language } = document;
  if (cancellation === undefined)
    return words.account.elsewhere({ number: letter.documents[0]?.number ?? '' });
  const { number, date } = cancellation.document;
  return words.cancelledBy({ number, date: dayWritten(language, date) });
}

function drawBody(sheet: Sheet, page: LetterPage, words: PdfWords): void {
  const { document } = page;
  if (showsAccount(page) && !isPlain(page)) {
    drawPlan(sheet, page, words);
    drawAccount(sheet, page, words);
    drawSection(sheet, document, words);
  } else {
    if (!showsAccount(page)) sheet.writeParagraph(explainPayment(page, words), BODY);
    drawReferences(sheet, document);
    sheet.y += 2;
    drawAmounts(sheet, document);
  }
  if (showsAccount(page) && isPlain(page)) {
    drawPlan(sheet, page, words);
    drawAccountLine(sheet, page, words);
  }
  for (const other of listShown(page)) {
    // The reason of a reissue is the same on all its documents.
    const shown = other.reason === document.reason ? { ...other, reason: undefined } : other;
    drawSection(sheet, shown, words);
    sheet.writeParagraph(other.remarks.join('\n'), SMALL);
  }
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

export function drawLetter(sheet: Sheet, printable: LetterPage, words: PdfWords): void {
  const { document } = printable;
  sheet.addPage();
  drawLetterhead(sheet, printable);
  const windowEnd = WINDOW.top + WINDOW.height;
  sheet.y = Math.max(windowEnd, drawAddress(sheet, document), drawFacts(sheet, document));
  drawTitle(sheet, printable, words);
  drawBody(sheet, printable, words);
  const notes = [...document.remarks, printable.footer].join('\n');
  const notesHeight = sheet.wrap(notes, PAGE.width, SMALL).length * computeLeading(SMALL);
  drawCharts(sheet, printable, notesHeight + 10);
  drawSaving(sheet, document);
  sheet.y += 2;
  sheet.writeParagraph(notes, SMALL);
  const request = createRequest(printable);
  const swissBill = request && createSwissBill(request);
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

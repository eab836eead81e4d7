// A member's annual statement as a letter. It is no invoice, and asks for no payment.
import { magnitude } from '../../../core/src/amount.js';
import { dayWritten, spanWritten } from '../../../bills/src/statement/dates.js';
import { pdfMessages } from '../../../messages/generated/all/pdf.js';
import { reportsMessages } from '../../../messages/generated/all/reports.js';
import { tablesMessages } from '../../../messages/generated/all/tables.js';
import { drawAddress, drawLetterhead, WINDOW } from '../invoicePdf/v2/letter.js';
import { prepareLogo } from '../invoicePdf/logo.js';
import { formatCents, formatMoney } from '../invoicePdf/v2/presentation.js';
import { PAGE, type Sheet } from '../invoicePdf/v2/sheet.js';
import { creditItem } from '../ledger/accounts.js';
import { createLineNamer } from '../ledger/statement.js';
import {
  createPdf,
  drawCaveats,
  drawCharts,
  drawFigures,
  drawHeading,
  drawMonths,
  drawNote,
  drawTable,
  drawTitle,
  findYear,
  formatKwh,
  formatMonthTick,
  type Printing,
} from './pdfParts.js';
import type { AnnualStatement } from './statement.js';

function drawEnergy(sheet: Sheet, printing: Printing, statement: AnnualStatement): void {
  const { language } = printing;
  const { energy: words, pdf } = reportsMessages[language];
  const { total, months, grossCents, savingCents } = statement;
  const sides = total.generated > 0 ? (['bought', 'sold'] as const) : (['used', 'bought'] as const);
  drawFigures(sheet, [
    ...(months.length === 0 ? [] : sides).map(
      (side) => [words[side], `${formatKwh(language, total[side])} kWh`] as const,
    ),
    [grossCents < 0n ? pdf.credited : pdf.charged, formatMoney(printing, magnitude(grossCents))],
    ...(savingCents === undefined
      ? []
      : [[words.saved, formatMoney(printing, savingCents)] as const]),
  ]);
  if (months.length === 0) return;
  const bars = months.map((one) => ({ tick: formatMonthTick(language, one.date), ...one }));
  drawCharts(sheet, language, { title: words.byMonth, bars });
  sheet.y += 3;
  drawMonths(sheet, language, statement);
}

export function drawDocuments(sheet: Sheet, printing: Printing, statement: AnnualStatement): void {
  const { language, currency } = printing;
  const { pdf: words, energy } = reportsMessages[language];
  const { kinds } = tablesMessages[language].journal;
  const { date, number } = pdfMessages[language];
  if (statement.documents.length === 0) return;
  drawHeading(sheet, words.documents);
  drawTable(sheet, {
    widths: [36, 32, 36, 25],
    textColumns: 4,
    head: [date, '', number, words.billedTo, currency],
    rows: [
      ...statement.documents.map((one) => ({
        cells: [
          dayWritten(language, one.date),
          kinds[one.kind],
          one.number,
          dayWritten(language, one.to),
          formatCents(printing, one.grossCents),
        ],
      })),
      {
        cells: [energy.total, '', '', '', formatCents(printing, statement.grossCents)],
        isSum: true,
      },
    ],
  });
  drawNote(sheet, words.documentsHint);
}

export function drawAccount(sheet: Sheet, printing: Printing, statement: AnnualStatement): void {
  const { language, currency } = printing;
  const words = reportsMessages[language].pdf;
  const { from, closingDate, openingCents, closingCents, lines } = statement;
  const nameLine = createLineNamer(tablesMessages[language].journal, lines);
  if (lines.length === 0 && openingCents === 0n) return;
  const createBalance = (day: string, label: string, cents: bigint) => ({
    cells: [dayWritten(language, day), label, '', '', formatCents(printing, cents)],
    isSum: true,
  });
  const { date, number } = pdfMessages[language];
  drawHeading(sheet, words.account);
  drawTable(sheet, {
    widths: [47, 32, 25, 25],
    textColumns: 3,
    head: [date, '', number, currency, words.balance],
    rows: [
      createBalance(from, words.opening, openingCents),
      ...lines.map((line) => ({
        cells: [
          dayWritten(language, line.date),
          line.isReversal ? words.reversal({ kind: nameLine(line) }) : nameLine(line),
          line.item === creditItem(statement.member.id) ? '' : line.item,
          formatCents(printing, line.cents),
          formatCents(printing, line.balanceCents),
        ],
      })),
      createBalance(closingDate, words.closing, closingCents),
    ],
  });
  drawNote(sheet, words.accountHint);
}

export function createStatementPdf(
  printing: Printing,
  statement: AnnualStatement,
): Promise<Uint8Array> {
  const { community, logo, language, date } = printing;
  const words = reportsMessages[language].pdf;
  const { member, from, to } = statement;
  const year = findYear({ from, to });
  const title = year === undefined ? words.statement : words.annualStatement({ year });
  return createPdf(printing, title, (sheet) => {
    drawLetterhead(sheet, { document: { community }, logo: logo && prepareLogo(logo) });
    const addressEnd = drawAddress(sheet, {
      community,
      member: { ...member, country: community.country },
    });
    const facts = [dayWritten(language, date), `${pdfMessages[language].member} ${member.number}`];
    sheet.writeLines(facts, { x: PAGE.right, y: WINDOW.top }, { size: 9, align: 'right' });
    sheet.y = Math.max(WINDOW.top + WINDOW.height, addressEnd);
    drawTitle(sheet, title, `${spanWritten(language, from, to)} · ${words.noInvoice}`);
    const own = printing.caveats.filter(({ members }) => members?.includes(member.id) ?? true);
    drawCaveats(sheet, language, own);
    drawEnergy(sheet, printing, statement);
    drawDocuments(sheet, printing, statement);
    drawAccount(sheet, printing, statement);
  });
}

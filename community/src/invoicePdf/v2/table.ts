// The lines of a document, its VAT breakdown and its totals.
import { printFixed, printMinimal } from '../../../../core/src/decimal.js';
import { MARKS, written } from '../../../../bills/src/statement/numbers.js';
import {
  type BillingDocument,
  computePayableCents,
  type DocumentLine,
} from '../../../../bills/src/document/model.js';
import { computeSign, findExemption, formatCents, formatMoney, priceLine } from './presentation.js';
import { BODY, COLOURS, computeLeading, PAGE, type Sheet, SMALL, STRONG } from './sheet.js';
import type { PdfWords } from './words.js';

const TEXT_WIDTH = 72;
/** Quantity, unit price, VAT rate and net amount. */
const COLUMNS = [
  { right: 126, width: 28 },
  { right: 149, width: 21 },
  { right: 164, width: 13 },
  { right: PAGE.right, width: 24 },
] as const;
const TOTALS_LEFT = 108;
const ROW_PADDING = 1.4;
const HEAD_HEIGHT = 5.5;

const formatRate = ({ language }: BillingDocument, ppm: bigint): string =>
  `${printMinimal(ppm, 4).replace('.', MARKS[language].decimal)}\u00a0%`;

function listCells(document: BillingDocument, line: DocumentLine, words: PdfWords): string[] {
  const { language } = document;
  const { microUnits, unit, price, netCents } = priceLine(line, computeSign(document));
  // Unlike the e-invoice, the page can show a negative price.
  const hasNegativePrice = microUnits < 0n && line.microUnits >= 0n;
  const decimals = unit === 'kWh' || microUnits % 1_000_000n !== 0n ? 3 : 0;
  const count = written(
    printFixed(hasNegativePrice ? -microUnits : microUnits, 6),
    decimals,
    language,
  );
  const singular = { ...words.units, day: words.oneDay, month: words.oneMonth };
  const unitName = (count === '1' ? singular : words.units)[unit];
  return [
    `${count} ${unitName}`.trim(),
    (hasNegativePrice ? '\u2212' : '') + price.replace('.', MARKS[language].decimal),
    line.vatCategory === 'S' ? formatRate(document, line.vatPpm) : '–',
    formatCents(document, netCents),
  ];
}

function drawHead(sheet: Sheet, { currency }: BillingDocument): void {
  const { item, quantity, price, vat, net } = sheet.words;
  const titles = [quantity, price, vat, `${net} ${currency}`];
  const y = sheet.y + 3.5;
  sheet.write(item, { x: PAGE.left, y }, SMALL);
  for (const [i, { right }] of COLUMNS.entries())
    sheet.write(titles[i] as string, { x: right, y }, { ...SMALL, align: 'right' });
  sheet.y += HEAD_HEIGHT;
  sheet.drawRule({ x: PAGE.left, y: sheet.y }, COLOURS.ink);
}

export function drawLines(sheet: Sheet, document: BillingDocument): void {
  sheet.reserve(HEAD_HEIGHT + 20);
  drawHead(sheet, document);
  for (const line of document.lines) {
    const text = sheet.wrap(line.text, TEXT_WIDTH, BODY);
    const detail = sheet.wrap(line.detail, PAGE.width - COLUMNS[3].width, SMALL);
    const textHeight = Math.max(1, text.length) * computeLeading(BODY);
    const height = textHeight + detail.length * computeLeading(SMALL) + 2 * ROW_PADDING;
    if (sheet.reserve(height)) drawHead(sheet, document);
    const top = sheet.y + ROW_PADDING;
    sheet.writeLines(text, { x: PAGE.left, y: top }, BODY);
    for (const [i, cell] of listCells(document, line, sheet.words).entries()) {
      const { right, width } = COLUMNS[i] as (typeof COLUMNS)[number];
      const style = sheet.shrink(cell, width, { ...BODY, align: 'right', isTabular: true });
      sheet.write(cell, { x: right, y: top + 0.75 * computeLeading(BODY) }, style);
    }
    sheet.writeLines(detail, { x: PAGE.left, y: top + textHeight }, SMALL);
    sheet.y += height;
    sheet.drawRule({ x: PAGE.left, y: sheet.y });
  }
}

type TotalRow = readonly [label: string, cents: bigint, isSum?: boolean];

function listTotals(document: BillingDocument, words: PdfWords): TotalRow[] {
  const { netCents, grossCents, prepaidCents, payment } = document;
  const vat = document.vat.map((part): TotalRow => {
    const net = formatCents(document, part.netCents * computeSign(document));
    const label = part.category === 'S' ? words.vatOn : words.noVatOn;
    return [label({ net, rate: formatRate(document, part.ratePpm) }), part.vatCents];
  });
  const rows: TotalRow[] = [[words.netTotal, netCents], ...vat, [words.total, grossCents, true]];
  const settled: TotalRow[] = [
    [words.prepaid, -prepaidCents],
    [words.offset, -(payment.offsetCents ?? 0n)],
  ];
  const shown = settled.filter(([, cents]) => cents !== 0n);
  if (shown.length === 0) return rows;
  return [...rows, ...shown, [words.due, computePayableCents(document), true]];
}

/** The reasons for charging no VAT stand beside the totals. */
export function drawTotals(sheet: Sheet, document: BillingDocument): void {
  const rows = listTotals(document, sheet.words);
  const reasons = new Set([
    document.side === 'credits' ? sheet.words.selfBilled : '',
    ...document.vat.map(({ category }) => findExemption(document, category, sheet.words)),
  ]);
  const notes = sheet.wrap([...reasons].join('\n'), TOTALS_LEFT - PAGE.left - 8, SMALL);
  sheet.reserve(Math.max(rows.length * 5 + 7, notes.length * computeLeading(SMALL) + 2));
  const notesEnd = sheet.writeLines(notes, { x: PAGE.left, y: sheet.y + 2.2 }, SMALL);
  sheet.y += 1;
  for (const [label, cents, isSum] of rows) {
    if (isSum) {
      sheet.drawRule({ x: TOTALS_LEFT, y: sheet.y + 1 }, COLOURS.ink);
      sheet.y += 2;
    }
    const [style, y] = [isSum ? STRONG : BODY, sheet.y + 3.8];
    const amount = (isSum ? formatMoney : formatCents)(document, cents * computeSign(document));
    sheet.write(label, { x: TOTALS_LEFT, y }, style);
    sheet.write(amount, { x: PAGE.right, y }, { ...style, align: 'right', isTabular: true });
    sheet.y += 5;
  }
  sheet.y = Math.max(sheet.y, notesEnd);
}

// What the annual report and a member's statement share: the file, headings, figures, tables and
// charts. They are drawn with the sheet, the letterhead and the bars of invoices.
import { buffer } from 'node:stream/consumers';
import PDFDocument from 'pdfkit';
import { printFixed } from '../../../core/src/decimal.js';
import { rowWritten } from '../../../bills/src/statement/dates.js';
import { written } from '../../../bills/src/statement/numbers.js';
import { pdfMessages } from '../../../messages/generated/all/pdf.js';
import { reportsMessages } from '../../../messages/generated/all/reports.js';
import type { Language } from '../../../messages/generated/languages.js';
import { drawPlot } from '../invoicePdf/v2/chart.js';
import {
  BODY,
  COLOURS,
  HEADING,
  PAGE,
  Sheet,
  SMALL,
  STRONG,
  type TextStyle,
} from '../invoicePdf/v2/sheet.js';
import type { Community } from '../register/community.js';
import { type Caveat, formatCaveats } from './caveats.js';
import type { DatedEnergy } from './energy.js';
import type { Energy } from './energyStore.js';

export interface Printing {
  readonly community: Community;
  readonly logo: Uint8Array | undefined;
  readonly language: Language;
  readonly currency: string;
  /** Today, written as 2026-04-30. */
  readonly date: string;
  readonly caveats: readonly Caveat[];
}

const FINE: TextStyle = { ...SMALL, size: 7 };
const ROW_HEIGHT = 5.6;
const CHART_HEIGHT = 50;
const CHART_GAP = 10;

export const formatKwh = (language: Language, microKwh: number): string =>
  written(printFixed(BigInt(microKwh), 6), 1, language);

export const formatShare = (part: number, whole: number): string =>
  whole > 0 ? `${Math.round((100 * part) / whole)}\u00a0%` : '–';

export const formatMonthTick = (language: Language, date: string): string =>
  new Intl.DateTimeFormat(language, { month: 'short', timeZone: 'UTC' }).format(Date.parse(date));

/** "2026" for a calendar year; otherwise undefined. */
export const findYear = ({ from, to }: { from: string; to: string }): string | undefined =>
  from.endsWith('-01-01') && to === `${from.slice(0, 4)}-12-31` ? from.slice(0, 4) : undefined;

/** Adds the foot of each page after `draw`. */
export function createPdf(
  { community, language, date }: Printing,
  title: string,
  draw: (sheet: Sheet) => void,
): Promise<Uint8Array> {
  const pdf = new PDFDocument({
    lang: language,
    displayTitle: true,
    // The default font cannot be embedded.
    font: '',
    autoFirstPage: false,
    bufferPages: true,
    info: { Title: title, Creator: 'Busbar', CreationDate: new Date(`${date}T12:00:00Z`) },
  });
  const sheet = new Sheet(pdf, pdfMessages[language]);
  sheet.addPage();
  draw(sheet);
  const { count } = pdf.bufferedPageRange();
  for (let page = 1; page <= count; page++) {
    pdf.switchToPage(page - 1);
    const [y, text] = [PAGE.bottom + 8, `${community.name} · ${title}`];
    sheet.drawRule({ x: PAGE.left, y: y - 4 });
    sheet.write(text, { x: PAGE.left, y }, sheet.shrink(text, PAGE.width - 30, FINE));
    const label = pdfMessages[language].page({ page: String(page), pages: String(count) });
    sheet.write(label, { x: PAGE.right, y }, { ...FINE, align: 'right' });
  }
  pdf.end();
  return buffer(pdf);
}

export function drawTitle(sheet: Sheet, title: string, subtitle: string): void {
  const style = sheet.shrink(title, PAGE.width, { size: 22, isBold: true });
  sheet.write(title, { x: PAGE.left, y: sheet.y + 10 }, style);
  sheet.y += 12;
  sheet.writeParagraph(subtitle, { ...BODY, colour: COLOURS.quiet });
}

/** `needed` mm must fit below it on the same page. */
export function drawHeading(sheet: Sheet, text: string, needed = 4 * ROW_HEIGHT): void {
  sheet.y += 7;
  sheet.reserve(needed + 7);
  sheet.write(text, { x: PAGE.left, y: sheet.y + 4 }, HEADING);
  sheet.y += 6.5;
}

export function drawNote(sheet: Sheet, text: string): void {
  sheet.y += 1.5;
  sheet.writeParagraph(text, SMALL);
}

export function drawCaveats(sheet: Sheet, language: Language, caveats: readonly Caveat[]): void {
  if (caveats.length === 0) return;
  drawHeading(sheet, reportsMessages[language].pdf.caveats);
  for (const text of formatCaveats(caveats, language)) sheet.writeParagraph(text, BODY);
}

/** A tinted row of large figures, each below its label. */
export function drawFigures(sheet: Sheet, figures: readonly (readonly [string, string])[]): void {
  sheet.reserve(23);
  const [y, pitch] = [sheet.y + 5, (PAGE.width - 6) / figures.length];
  sheet.fill({ x: PAGE.left, y, width: PAGE.width, height: 18 }, COLOURS.tint, 2);
  for (const [i, [label, value]] of figures.entries()) {
    const x = PAGE.left + 5 + i * pitch;
    sheet.write(label, { x, y: y + 6.5 }, sheet.shrink(label, pitch - 4, SMALL));
    const style = { size: 13, isBold: true, colour: COLOURS.accent };
    sheet.write(value, { x, y: y + 13 }, sheet.shrink(value, pitch - 4, style));
  }
  sheet.y = y + 18;
}

export interface Table {
  /** In mm; the first column takes the rest. */
  readonly widths: readonly number[];
  /** How many columns are text, which is aligned left. */
  readonly textColumns?: number;
  readonly head?: readonly string[];
  readonly rows: readonly { readonly cells: readonly string[]; readonly isSum?: boolean }[];
}

function drawRow(sheet: Sheet, table: Table, cells: readonly string[], style: TextStyle): void {
  const { widths, textColumns = 1 } = table;
  const all = [PAGE.width - widths.reduce((sum, width) => sum + width, 0), ...widths];
  const y = sheet.y + 3.9;
  let x: number = PAGE.left;
  for (const [i, width] of all.entries()) {
    const text = cells[i] ?? '';
    const isText = i < textColumns;
    const own: TextStyle = isText ? style : { ...style, align: 'right', isTabular: true };
    if (text !== '')
      sheet.write(text, { x: isText ? x : x + width, y }, sheet.shrink(text, width - 2, own));
    x += width;
  }
  sheet.y += ROW_HEIGHT;
}

/** The head is repeated on each page. */
export function drawTable(sheet: Sheet, table: Table): void {
  const drawHead = (): void => {
    if (table.head !== undefined) drawRow(sheet, table, table.head, SMALL);
    sheet.drawRule({ x: PAGE.left, y: sheet.y }, COLOURS.ink);
  };
  drawHead();
  for (const { cells, isSum } of table.rows) {
    if (sheet.reserve(ROW_HEIGHT)) drawHead();
    drawRow(sheet, table, cells, isSum ? STRONG : BODY);
    sheet.drawRule({ x: PAGE.left, y: sheet.y });
  }
}

const listEnergyTitles = (language: Language): string[] => {
  const { used, bought, generated, sold } = reportsMessages[language].energy;
  return [used, bought, generated, sold];
};

const listEnergyCells = (language: Language, energy: Energy): string[] =>
  [energy.used, energy.bought, energy.generated, energy.sold].map((one) =>
    formatKwh(language, one),
  );

export function drawMonths(
  sheet: Sheet,
  language: Language,
  { months, total }: { readonly months: readonly DatedEnergy[]; readonly total: Energy },
): void {
  const words = reportsMessages[language].energy;
  const listCells = (label: string, energy: Energy): string[] => [
    label,
    ...listEnergyCells(language, energy),
    formatShare(energy.bought, energy.used),
  ];
  drawTable(sheet, {
    widths: [25, 29, 25, 29, 21],
    head: ['kWh', ...listEnergyTitles(language), words.covered],
    rows: [
      ...months.map((one) => ({
        cells: listCells(rowWritten(language, one.date.slice(0, 7)), one),
      })),
      { cells: listCells(words.total, total), isSum: true },
    ],
  });
}

export interface Chart {
  readonly title: string;
  readonly bars: readonly (Energy & { readonly tick: string })[];
}

/** Use and generation side by side, each split into the part with neighbours and the grid's. */
export function drawCharts(sheet: Sheet, language: Language, { title, bars }: Chart): void {
  const words = reportsMessages[language].energy;
  const sides = (['used', 'generated'] as const).filter((side) =>
    bars.some((bar) => bar[side] >= 1000),
  );
  if (sides.length === 0) return;
  drawHeading(sheet, title, CHART_HEIGHT);
  const width = (PAGE.width + CHART_GAP) / sides.length - CHART_GAP;
  for (const [i, side] of sides.entries()) {
    const [left, top] = [PAGE.left + i * (width + CHART_GAP), sheet.y];
    const [part, rest] =
      side === 'used' ? (['bought', 'fromGrid'] as const) : (['sold', 'toGrid'] as const);
    sheet.write(`${words[side]}, kWh`, { x: left, y: top + 2.5 }, { ...STRONG, size: 8 });
    let x = left;
    for (const [colour, text] of [
      [COLOURS.shared, words[part]],
      [COLOURS.grid, words[rest]],
    ] as const) {
      sheet.fill({ x, y: top + 4.6, width: 2.4, height: 2.4 }, colour, 0.5);
      x = sheet.write(text, { x: x + 3.8, y: top + 6.8 }, SMALL) + 5;
    }
    const own = bars.map(({ tick, ...bar }) => ({
      day: '',
      tick,
      wh: Math.max(bar[side], bar[part]) / 1000,
      sharedWh: bar[part] / 1000,
    }));
    const box = { x: left + 2, y: top + 11, width: width - 2, height: CHART_HEIGHT - 16 };
    drawPlot(sheet, { bars: own, language }, box);
  }
  sheet.y += CHART_HEIGHT;
}

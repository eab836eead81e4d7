// The annual report for the general meeting. It is handed out, so it has no member's figures.
import { printMinimal } from '../../../core/src/decimal.js';
import { dayWritten, spanWritten } from '../../../bills/src/statement/dates.js';
import { MARKS } from '../../../bills/src/statement/numbers.js';
import { reportsMessages } from '../../../messages/generated/all/reports.js';
import { drawLetterhead } from '../invoicePdf/v2/letter.js';
import { prepareLogo } from '../invoicePdf/logo.js';
import { formatCents, formatMoney } from '../invoicePdf/v2/presentation.js';
import { PAGE, type Sheet } from '../invoicePdf/v2/sheet.js';
import { formatCaveats, isDiscrepancy } from './caveats.js';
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
  formatShare,
  type Printing,
} from './pdfParts.js';
import type { Report } from './report.js';

const LETTERHEAD_BOTTOM = 36;

function startPage(sheet: Sheet): void {
  sheet.addPage();
  sheet.y = PAGE.top - 7;
}

function drawEnergy(sheet: Sheet, printing: Printing, { energy, typicalDay }: Report): void {
  const { language } = printing;
  const words = reportsMessages[language].energy;
  const { total, months, days, savingCents, memberCount, saverCount } = energy;
  const inKwh = (microKwh: number): string => `${formatKwh(language, microKwh)} kWh`;
  drawFigures(sheet, [
    [words.generated, inKwh(total.generated)],
    [words.used, inKwh(total.used)],
    [words.shared, inKwh(total.bought)],
    ...(savingCents === undefined
      ? []
      : [[words.saved, formatMoney(printing, savingCents)] as const]),
  ]);
  const parts = {
    used: formatShare(total.bought, total.used),
    generated: formatShare(total.sold, total.generated),
  };
  const savers =
    savingCents === undefined || saverCount === memberCount
      ? ''
      : words.savers({ count: saverCount, all: memberCount });
  drawNote(sheet, `${words.summary({ count: memberCount, ...parts })} ${savers}`);
  const bars = (days ?? months).map((one) => ({
    tick: days ? String(Number(one.date.slice(8))) : formatMonthTick(language, one.date),
    ...one,
  }));
  drawCharts(sheet, language, { title: days ? words.byDay : words.byMonth, bars });
  if (days !== undefined) drawHeading(sheet, words.byMonth);
  else sheet.y += 3;
  drawMonths(sheet, language, energy);
  if (typicalDay.days === 0) return;
  const hours = typicalDay.hours.map((hour, i) => ({ tick: String(i), ...hour }));
  drawCharts(sheet, language, { title: words.typicalDay, bars: hours });
  drawNote(sheet, words.meanOf({ count: typicalDay.days }));
}

function drawMoney(sheet: Sheet, printing: Printing, { money, by }: Report): void {
  const { language, currency } = printing;
  const words = reportsMessages[language].money;
  const createRow = (label: string, cents: bigint, isSum = false) => ({
    cells: [label, formatCents(printing, cents)],
    isSum,
  });
  const { categories } = reportsMessages[language];
  const others = [
    [words.writeOffs, -money.writeOffCents] as const,
    [words.bankCharges, -money.bankChargesCents] as const,
    ...money.categories.map(
      ({ category, cents }) =>
        [category === 'other' ? words.other : categories[category], cents] as const,
    ),
  ];
  drawHeading(sheet, words.title, 60);
  drawTable(sheet, {
    widths: [35],
    head: ['', currency],
    rows: [
      createRow(words.sales, money.salesCents),
      createRow(words.purchases, money.undeductedVatCents - money.purchasesCents),
      ...(money.undeductedVatCents === 0n
        ? []
        : [createRow(words.undeductedVat, -money.undeductedVatCents)]),
      createRow(words.margin, money.marginCents, true),
      createRow(words.fees, money.feesCents),
      ...others.flatMap(([label, cents]) => (cents === 0n ? [] : createRow(label, cents))),
      createRow(words.result, money.resultCents, true),
    ],
  });
  drawNote(sheet, `${words.net} ${words.basis[by]}`);
}

function drawVat(sheet: Sheet, printing: Printing, { money }: Report): void {
  const { language, currency } = printing;
  const words = reportsMessages[language].money;
  if (money.vat.length === 0) return;
  drawHeading(sheet, words.vat);
  drawTable(sheet, {
    widths: [45, 30, 30],
    textColumns: 2,
    head: ['', words.rate, `${words.netAmount}, ${currency}`, `${words.vatAmount}, ${currency}`],
    rows: money.vat.map(({ side, category, ratePpm, netCents, vatCents }) => {
      const percent = `${printMinimal(ratePpm, 4).replace('.', MARKS[language].decimal)}\u00a0%`;
      const rate = category === 'S' ? percent : words.categories[category];
      const amounts = [netCents, vatCents].map((cents) => formatCents(printing, cents));
      return { cells: [words.sides[side], rate, ...amounts] };
    }),
  });
  if (money.undeductedVatCents !== 0n)
    drawNote(
      sheet,
      words.undeductedHint({ amount: formatMoney(printing, money.undeductedVatCents) }),
    );
}

function drawAssets(sheet: Sheet, printing: Printing, report: Report): void {
  const { language, currency } = printing;
  const words = reportsMessages[language].assets;
  const { assets, money, balanceDate } = report;
  const [opening, closing] = [
    dayWritten(language, assets.openingDate),
    dayWritten(language, balanceDate),
  ];
  const createRow = (label: string, amounts: readonly bigint[], isSum = false) => ({
    cells: [label, ...amounts.map((cents) => formatCents(printing, cents))],
    isSum,
  });
  drawHeading(sheet, words.title, 70);
  drawTable(sheet, {
    widths: [40, 40],
    head: [currency, opening, closing],
    rows: [
      ...assets.rows.map((row) =>
        createRow(words.positions[row.position], [row.openingCents, row.closingCents]),
      ),
      createRow(words.net, [assets.openingCents, assets.closingCents], true),
    ],
  });
  drawNote(sheet, words.hint);
  drawHeading(sheet, words.change);
  drawTable(sheet, {
    widths: [35],
    head: ['', currency],
    rows: [
      createRow(words.netOn({ day: opening }), [assets.openingCents]),
      ...(assets.broughtInCents === 0n
        ? []
        : [createRow(words.broughtIn, [assets.broughtInCents])]),
      createRow(reportsMessages[language].money.result, [money.resultCents]),
      createRow(words.netOn({ day: closing }), [assets.closingCents], true),
    ],
  });
  for (const text of formatCaveats(printing.caveats.filter(isDiscrepancy), language))
    drawNote(sheet, text);
}

export function createReportPdf(printing: Printing, report: Report): Promise<Uint8Array> {
  const { community, logo, language, date } = printing;
  const words = reportsMessages[language].pdf;
  const { from, to } = report.energy;
  const year = findYear({ from, to });
  const title = year === undefined ? words.report : words.annualReport({ year });
  return createPdf(printing, title, (sheet) => {
    drawLetterhead(sheet, { document: { community }, logo: logo && prepareLogo(logo) });
    sheet.y = LETTERHEAD_BOTTOM;
    const dates = { days: spanWritten(language, from, to), date: dayWritten(language, date) };
    drawTitle(sheet, title, words.subtitle(dates));
    drawCaveats(sheet, language, printing.caveats);
    drawEnergy(sheet, printing, report);
    // An auditor gets the accounts on one page.
    if (report.energy.months.length > 0) startPage(sheet);
    drawMoney(sheet, printing, report);
    drawAssets(sheet, printing, report);
    drawVat(sheet, printing, report);
  });
}

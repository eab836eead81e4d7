// Template 1 of a bill. It is released and never changes; later templates reuse its sections.
import { divHalfAway, magnitude, sumOf } from '../../../../core/src/amount.js';
import { printFixed, printMinimal } from '../../../../core/src/decimal.js';
import type { VatStatus } from '../../../../market/src/sharing/invoice.js';
import type { Direction } from '../../../../market/src/sharing/model.js';
import type { InvoiceData, PointSpan } from '../../sharing/bill.js';
import type { BillBooks } from '../../sharing/books.js';
import { formatDay } from '../../sharing/calendar.js';
import { countFrom } from '../../sharing/leaves.js';
import { dayWritten, spanWritten } from '../../statement/dates.js';
import { embedded, escaped, figure, filled, typed } from '../../statement/markup.js';
import { MARKS, written } from '../../statement/numbers.js';
import { BILL_WORDS, type BillWords } from './billWords.js';
import { fillNotice, listNotices } from './notices.js';
import { type Language, renderHeader, renderPage } from './page.js';
import { type Bar, plot } from './plot.js';
import { STYLE } from './style.js';

export interface View {
  readonly books: BillBooks;
  readonly invoice: InvoiceData;
  readonly language: Language;
  readonly words: Omit<BillWords, 'notices'>;
}

export function renderBill(books: BillBooks, language: Language): string {
  const { bill } = books;
  const { invoice } = bill;
  const words = BILL_WORDS[language];
  const view: View = { books, invoice, language, words };
  const title = invoice.kind === 'correction' ? words.correction : words.invoice;
  const notices = listNotices(books).map(({ kind, values }) =>
    fillNotice(words.notices[kind], values),
  );
  return renderPage({ language, title: `${title} ${invoice.number}`, style: STYLE }, [
    renderHeader(invoice.issuer.name, title),
    renderParties(view),
    renderTotal(view),
    renderLines(view),
    renderChart(view),
    renderPoints(view),
    renderNotes(view, notices),
    renderChecking(view),
    embedded(bill),
  ]);
}

const formatMoney = ({ language }: View, cents: bigint | string): string =>
  written(printFixed(BigInt(cents), 2), 2, language);
const formatKwh = ({ language }: View, microKwh: string): string =>
  written(printFixed(BigInt(microKwh), 6), 3, language);
const formatPercent = ({ language }: View, ppm: string): string =>
  `${printMinimal(BigInt(ppm), 4).replace('.', MARKS[language].decimal)}\u00a0%`;

const renderRow = (cells: readonly string[], kind = ''): string =>
  `<tr class="${kind}">${cells.map((cell) => `<td>${cell}</td>`).join('')}</tr>`;
const renderTable = (titles: readonly string[], rows: readonly string[]): string =>
  `<table><thead><tr>${titles.map((title) => `<th>${escaped(title)}</th>`).join('')}</tr></thead>` +
  `<tbody>${rows.join('')}</tbody></table>`;

export function renderParties({ invoice, words, language }: View): string {
  const { issuer, member } = invoice;
  const label = (name: string, value: string): string[] =>
    value === '' ? [] : [`${escaped(name)}: ${typed(value)}`];
  const renderParty = (party: typeof issuer | typeof member, more: readonly string[]): string => {
    const address = party.address.split(/[\r\n]+/).filter((line) => line !== '');
    const lines = [...[party.name, ...address].map(typed), ...label(words.vatId, party.vatId)];
    return `<p>${[...lines, ...more].join('<br>')}</p>`;
  };
  const facts = [
    ...label(words.number, invoice.number),
    ...label(words.date, dayWritten(language, invoice.date)),
  ];
  return (
    `<div class="whom">${renderParty(member, label(words.member, member.number))}` +
    `${renderParty(issuer, label('IBAN', issuer.iban))}<p>${facts.join('<br>')}</p></div>`
  );
}

export function renderTotal(view: View): string {
  const { invoice, words, language, books } = view;
  const total = BigInt(invoice.totalCents);
  const who = total === 0n ? words.even : total > 0n ? words.pay : words.get;
  const currency = escaped(invoice.currency);
  const head =
    `<h1>${escaped(spanWritten(language, invoice.from, invoice.to))}</h1>` +
    `<p class="word">${filled(who, { community: typed(invoice.issuer.name) })}</p>` +
    `<p class="amount">${figure('total', formatMoney(view, magnitude(total)))}` +
    `<small>${currency}</small></p>`;
  if (invoice.kind === 'correction') return head;
  const energy = filled(words.energy, {
    bought: figure('bought', formatKwh(view, invoice.boughtMicroKwh)),
    sold: figure('sold', formatKwh(view, invoice.soldMicroKwh)),
  });
  const saving = BigInt(books.bill.savingCents ?? 0);
  const amount = `${figure('saving', formatMoney(view, magnitude(saving)))} ${currency}`;
  const compared = filled(saving > 0n ? words.saved : words.lost, { amount });
  const means = saving === 0n ? '' : `<p class="means">${compared}</p>`;
  return `${head}${means}<p class="quiet">${energy}</p>`;
}

function renderLine(view: View, line: InvoiceData['lines'][number], place: number): string {
  const { words, language } = view;
  const name = `line ${place + 1}`;
  const kind = line.kind as keyof BillWords['lines'];
  const tariff = filled(words.tariff, { group: typed(line.group), from: escaped(line.tariffFrom) });
  const isDays = line.unit === 'day';
  const quantity = isDays ? line.quantity : formatKwh(view, line.quantity);
  // An exact amount has 11 decimals, and a price has 5.
  const units = BigInt(line.quantity) * (isDays ? 1_000_000n : 1n);
  const amount = BigInt(line.amount) * (kind.endsWith('sold') ? -1n : 1n);
  const price = units <= 0n ? '' : written(printFixed(divHalfAway(amount, units), 5), 5, language);
  return renderRow([
    `${escaped(words.lines[kind])}<br><span class="quiet">${typed(line.name)}, ${tariff}</span>`,
    `${figure(`${name} quantity`, quantity)} ${escaped(isDays ? words.days : 'kWh')}`,
    figure(`${name} price`, price),
    figure(`${name} VAT`, formatPercent(view, line.vatPpm)),
    figure(`${name} amount`, formatMoney(view, line.cents)),
  ]);
}

export function renderLines(view: View): string {
  const { invoice, words } = view;
  const renderSum = (label: string, [is, cents]: readonly [string, string], kind = ''): string =>
    renderRow([label, '', '', '', figure(is, formatMoney(view, cents))], kind);
  const taxes = invoice.vatLines.map(({ on, ratePpm, netCents, cents }, place) => {
    const label = filled(words.vatOn[on as keyof BillWords['vatOn']], {
      rate: escaped(formatPercent(view, ratePpm)),
      net: escaped(formatMoney(view, netCents)),
    });
    return renderSum(label, [`VAT ${place + 1}`, cents]);
  });
  const amount = `${words.amount} (${invoice.currency})`;
  const table = renderTable(
    [words.item, words.quantity, words.price, words.vat, amount],
    [
      ...invoice.lines.map((line, place) => renderLine(view, line, place)),
      ...[renderSum(escaped(words.net), ['net', invoice.netCents]), ...taxes],
      renderSum(escaped(words.total), ['sum', invoice.totalCents], 'sum'),
    ],
  );
  const hasCredit = invoice.lines.some(({ kind }) => kind.endsWith('sold'));
  const status = hasCredit ? words.credits[invoice.member.vat as VatStatus] : '';
  const below = escaped(`${words.signs} ${status}`.trim());
  return `<figure>${table}<p class="quiet">${below}</p></figure>`;
}

export function renderChart({ books: { days, run }, words, language }: View): string {
  if (days.length === 0) return '';
  const all = countFrom(run.firstDay, run.lastDay - run.firstDay + 1);
  const bars = all.map((day): Bar => {
    const { points = [] } = days.find(({ calendar }) => calendar.day === day) ?? {};
    const sum = (direction: Direction, of: 'metered' | 'shared'): number =>
      Number(sumOf(points.flatMap((one) => (one.direction === direction ? one[of] : [])))) / 1e6;
    const [bought, sold] = [sum('consumption', 'shared'), sum('generation', 'shared')];
    const date = formatDay(day).slice(5);
    const isLabelled =
      all.length <= 10 || (all.length <= 62 ? /-(01|08|15|22)$/ : /-01$/).test(date);
    return {
      ...{ label: isLabelled ? date : '', bought, sold },
      boughtGrid: Math.max(sum('consumption', 'metered') - bought, 0),
      soldGrid: Math.max(sum('generation', 'metered') - sold, 0),
    };
  });
  const formatAxis = (kwh: number): string =>
    written(kwh.toFixed(2), kwh > 0 && kwh < 1 ? 2 : 0, language);
  return (
    `<figure><figcaption><span>${escaped(words.plotted)}</span><span>` +
    `<i style="--of:#21795a">${escaped(words.shared)}</i>` +
    `<i style="--of:#a9b4be">${escaped(words.rest)}</i></span></figcaption>` +
    `${plot(bars, formatAxis, words.plotted)}</figure>`
  );
}

/** With the setting that each key reads. */
function formatKeys(view: View, span: PointSpan): string {
  const keys = view.books.days.flatMap(({ calendar, sums }) => {
    const day = formatDay(calendar.day);
    return span.from <= day && day <= span.to ? [sums.key] : [];
  });
  const formatKey = (key: string): string => {
    if (span.direction === 'generation') return key;
    if (key === 'static') return `${key}, ${formatPercent(view, span.fractionPpm)}`;
    return key === 'priority' ? `${key}, ${view.words.rank} ${span.rank}` : key;
  };
  return [...new Set(keys)].map(formatKey).join('; ');
}

export function renderPoints(view: View): string {
  const { invoice, words } = view;
  if (invoice.points.length === 0) return '';
  const rows = invoice.points.map((span) =>
    renderRow([
      `${typed(span.id)}<br><span class="quiet">` +
        `${escaped(words.directions[span.direction as Direction])}, ` +
        `${escaped(`${span.from} \u2013 ${span.to}`)}</span>`,
      escaped(formatPercent(view, span.factorPpm)),
      escaped(formatKeys(view, span)),
    ]),
  );
  const table = renderTable(['', words.factor, words.key], rows);
  return `<section><h2>${escaped(words.points)}</h2>${table}</section>`;
}

export function renderNotes({ invoice, words }: View, notices: readonly string[]): string {
  const notes = [...notices, ...invoice.remarks];
  if (notes.length === 0) return '';
  const items = notes.map((note) => `<li>${typed(note)}</li>`).join('');
  return `<section><h2>${escaped(words.notes)}</h2><ul>${items}</ul></section>`;
}

export function renderChecking({ books, invoice, words }: View): string {
  const run = filled(words.run, {
    ...{ market: typed(invoice.market), run: escaped(invoice.run), zone: escaped(books.run.zone) },
    chain: `<code>${escaped(invoice.chainId)}</code>`,
  });
  return (
    `<section class="who"><h2>${escaped(words.checking)}</h2>` +
    `<p>${filled(words.check, { command: '<code>busbar verify</code>' })} ` +
    `${escaped(words.privacy)}</p><p class="quiet">${run}</p></section>`
  );
}

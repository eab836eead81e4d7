// The parts of which the reports of one region and of two are built. All return HTML, and escape
// every argument that is text.
import { escapeHtml, renderTable } from '../results/html.js';
import { describeFailure, type Fact, type Lead } from './headline.js';
import { dayTime } from './show.js';
import type { Check, Summary } from './summary.js';
import type { Table } from './tables.js';

export interface KeyFigure {
  readonly name: string;
  readonly value: string;
  readonly note: string;
}

interface Opening {
  readonly lead: Lead;
  readonly checks: readonly Check[];
  readonly figures: readonly KeyFigure[];
  /** HTML. */
  readonly chart: string;
}

/** Says which market, data and time a report is about. */
export function renderScope({ mechanism, source, periods, periodMs }: Summary): string {
  const startMs = periods[0]?.startMs ?? 0;
  const span = `${dayTime(startMs)} to ${dayTime(startMs + periods.length * periodMs)} UTC`;
  return renderText(`Market: ${mechanism}. Data: ${source}. ${span}.`, 'small quiet');
}

/** The first screen: one sentence, any failed checks, a few large figures and one chart. */
export function renderOpening({ lead, checks, figures, chart }: Opening): string {
  const failures = checks
    .filter(({ ok }) => !ok)
    .map((check) => `<p>${escapeHtml(describeFailure(check))}</p>`);
  const failed = failures.length === 1 ? 'A check' : `${failures.length} checks`;
  const warning = `<b>${failed} failed, so do not rely on this result.</b>${failures.join('')}`;
  const items = figures.map(
    ({ name, value, note }) =>
      `<div><dt>${escapeHtml(name)}</dt><dd>${escapeHtml(value)}` +
      `<small>${escapeHtml(note)}</small></dd></div>`,
  );
  return (
    `<p class="lead${lead.isLoss ? ' alarm' : ''}"><strong>${escapeHtml(lead.figure)}</strong> ` +
    `${escapeHtml(lead.text)}</p>` +
    (failures.length === 0 ? '' : `<div class="note" role="alert">${warning}</div>`) +
    (items.length === 0
      ? chart
      : `<div class="beside"><dl class="totals">${items.join('')}</dl>${chart}</div>`)
  );
}

/** `parts` are HTML. */
export const renderSection = (title: string, parts: readonly string[]): string =>
  `<section><h2>${escapeHtml(title)}</h2>${parts.join('\n')}</section>`;

/** Sets parts, which are HTML, side by side on a wide screen. */
export const renderColumns = (parts: readonly string[]): string =>
  `<div class="columns">${parts.join('\n')}</div>`;

export const renderText = (text: string, classes = 'text'): string =>
  `<p class="${classes}">${escapeHtml(text)}</p>`;

export function renderFacts(facts: readonly Fact[]): string {
  const rows = facts.map(
    ([name, text]) => `<dt>${escapeHtml(name)}</dt><dd>${escapeHtml(text)}</dd>`,
  );
  return `<dl class="facts">${rows.join('')}</dl>`;
}

/** A table that stays closed until the reader opens it. */
export function renderDetails({ title, rows, columns }: Table): string {
  if (rows.length === 0) return '';
  const head = columns.map((column) => column.title);
  return `<details><summary>${escapeHtml(title)}</summary>${renderTable(head, rows)}</details>`;
}

export function renderChecks(checks: readonly Check[]): string {
  const items = checks.map(
    ({ name, ok, detail }) =>
      `<li><b class="${ok ? 'passed' : 'alarm'}">${ok ? 'passed' : 'FAILED'}</b>` +
      `<span>${escapeHtml(name)}<small>${escapeHtml(detail)}</small></span></li>`,
  );
  return renderSection('Checks', [`<ul class="checks">${items.join('')}</ul>`]);
}

// What the verifier says about an invoice in which it found no fault.
import type { Continuity } from '../../../bills/src/document/history.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import type { ComparedSeries } from '../../../bills/src/sharing/compare.js';
import { localiseNotice } from '../../../bills/src/sharing/notices.js';
import { isRaise } from '../../../bills/src/sharing/raises.js';
import { written } from '../../../bills/src/statement/numbers.js';
import { magnitude } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import { billPart } from '../../../messages/generated/bill.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { formatDecimals } from '../console/kit/explainedValues.js';
import { formatDate } from '../console/kit/format.js';
import { language, selectWords } from '../show/language.js';
import type { Judgement } from './judge.js';
import type { InvoiceResult } from './results.js';
import { words } from './words.js';

const billWords = selectWords(billPart, 'view');

export function describeIssued(document: BillingDocument): string {
  const { number, date, grossCents, currency, cancels } = document;
  const figure = written(printFixed(magnitude(grossCents), 2), 2, language.value);
  const values = { number, date: formatDate(date), amount: `${figure}\u00a0${currency}` };
  if (cancels !== undefined) return words().cancels({ ...values, original: cancels.number });
  return words()[grossCents < 0n ? 'credited' : 'issued'](values);
}

/** One sentence about all the invoices whose comparison had this outcome, or none. */
export function describeHistory({ comparisons }: Judgement, continuity: Continuity): string[] {
  const others = comparisons.filter((one) => one.continuity === continuity);
  const numbers = [...new Set(others.map(({ other }) => other.number))];
  const number = numbers.at(-1);
  if (number === undefined) return [];
  const invoices = words().history.invoices({ number, more: numbers.length - 1 });
  return [words().history[continuity]({ invoices })];
}

export function listChecked(result: InvoiceResult, judgement: Judgement): string[] {
  const isDisputed = judgement.comparisons.some(({ continuity }) => continuity === 'rewritten');
  return [
    ...(result.history === undefined ? [] : [words().sealed]),
    ...(isDisputed ? [] : describeHistory(judgement, 'continued')),
    ...result.audits.filter(({ faults }) => faults === 0).map((one) => billWords().audited(one)),
  ];
}

export function listUnchecked(
  result: InvoiceResult,
  judgement: Judgement,
  formatFinding: (finding: Explanation) => string,
): string[] {
  const { history, unchecked, limits, document } = result;
  const isClosed = judgement.cancelledBy !== undefined || document.cancels !== undefined;
  const isFirst = history !== undefined && judgement.comparisons.length === 0;
  return [
    ...[...unchecked.filter((one) => !isRaise(one)), ...limits].map(formatFinding),
    ...describeHistory(judgement, 'unknown'),
    ...describeHistory(judgement, 'sealKept'),
    ...(history === undefined ? [words().history.unsealed] : []),
    ...(isFirst ? [words().history.first] : []),
    ...(isClosed ? [] : [formatFinding(explain('errors.verify.notKnown'))]),
  ];
}

export const groupIban = (iban: string): string => iban.replace(/.{4}(?=.)/g, '$& ');

/** What could cost the member money, although the file has no fault. */
export function listAlarms({ unchecked, document }: InvoiceResult, judgement: Judgement) {
  const alarms = unchecked.filter(isRaise);
  if (judgement.otherAccount === undefined) return alarms;
  const { number, iban = '' } = judgement.otherAccount;
  const accounts = { previous: groupIban(iban), iban: groupIban(document.community.iban) };
  return [explain('errors.verify.changedAccount', { number, ...accounts }), ...alarms];
}

export const listWarnings = (result: InvoiceResult, judgement: Judgement): string[] => [
  ...describeHistory(judgement, 'rewritten'),
  ...result.audits.filter(({ faults }) => faults > 0).map((one) => billWords().audited(one)),
];

export function listNotes({ notices, document }: InvoiceResult, judgement: Judgement): string[] {
  const notes = notices.map((notice) => localiseNotice(notice, language.value));
  if (judgement.otherPrices === undefined) return notes;
  const [{ number, prices: before = [] }, now] = judgement.otherPrices;
  const format = (prices: readonly string[]): string =>
    `${formatDecimals(prices.join(' / '))}\u00a0${document.currency}`;
  return [words().otherPrices({ number, before: format(before), now: format(now) }), ...notes];
}

/** How one series of an invoice compares with the member's download. */
export function describeCompared(series: ComparedSeries): string {
  const { point, direction, quantity, intervals, compared, differences } = series;
  const { download } = words();
  const kind = quantity === 'shared' ? quantity : direction;
  const counts = { series: download.series({ point, kind }), intervals, compared };
  const [first] = differences;
  if (first === undefined) return download[compared > 0 ? 'agrees' : 'missing'](counts);
  return download.differs({
    ...counts,
    count: differences.length,
    time: `${formatDate(first.interval.slice(0, 10))} ${first.interval.slice(11, 16)}`,
    billed: formatDecimals(first.billKwh),
    measured: formatDecimals(first.fileKwh),
  });
}

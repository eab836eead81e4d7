// When the community bills, how it numbers its documents, and how complete the open period is.
import { z } from 'zod';
import { formatDay, parseDay } from '../../../../bills/src/sharing/calendar.js';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { openNumbering, setNumberPattern } from '../../invoices/numbering.js';
import { listDocumentRuns } from '../../invoices/runTable.js';
import { findMonthEnd, findPeriodEnd } from '../../invoices/span.js';
import { findToday } from '../../register/community.js';
import type { Register } from '../../register/database.js';
import {
  hasSafeguards,
  PERIOD_MONTHS,
  readSchedule,
  writeSchedule,
  setBillingByMember,
  setSafeguards,
} from '../../register/schedule.js';
import { type DaySummary, summariseData } from '../../sharing/completeness.js';
import { findFirstOpenDay } from '../../sharing/tables.js';
import { defineAction, defineQuery } from '../route.js';

const MAX_COUNT = 999_999_999;

const changes = z.strictObject({
  months: z.literal(PERIOD_MONTHS).optional().describe('The length of a billing period.'),
  firstDay: z
    .union([z.iso.date(), z.literal('')])
    .optional()
    .describe('Of the first run; empty for the first day with values.'),
  numberPattern: z.string().max(40).trim().toUpperCase().optional(),
  nextCount: z
    .int()
    .min(1)
    .max(MAX_COUNT)
    .optional()
    .describe("The counter in the next document's number."),
  billsByMember: z
    .boolean()
    .optional()
    .describe('One invoice and one bank transaction for each member. It turns netting on.'),
  asksBeforeImport: z.boolean().optional(),
  asksWhenUnsure: z.boolean().optional(),
  hasSafeguards: z
    .boolean()
    .optional()
    .describe('A doubtful close, erasure, restore or repeated top-up stops or waits.'),
});

function describeSchedule(register: Register) {
  const { months, firstDay, numberPattern, asksBeforeImport, asksWhenUnsure, billsByMember } =
    readSchedule(register);
  const run = (listDocumentRuns(register).at(-1)?.run ?? 0) + 1;
  return {
    months,
    numberPattern,
    asksBeforeImport,
    asksWhenUnsure,
    billsByMember,
    hasSafeguards: hasSafeguards(register),
    firstDay: firstDay === undefined ? '' : formatDay(firstDay),
    hasRuns: run > 1,
    nextNumber: openNumbering(register, { run, day: findToday(register) })(),
  };
}

/** Throws USAGE, CONFLICT. */
function saveSchedule(register: Register, given: z.output<typeof changes>): void {
  const { months, firstDay, numberPattern = readSchedule(register).numberPattern } = given;
  const { asksBeforeImport, asksWhenUnsure, billsByMember } = given;
  register.transact(() => {
    if (asksBeforeImport !== undefined) writeSchedule(register, { asksBeforeImport });
    if (billsByMember !== undefined) setBillingByMember(register, billsByMember);
    if (months !== undefined) writeSchedule(register, { months });
    if (asksWhenUnsure !== undefined) writeSchedule(register, { asksWhenUnsure });
    if (given.hasSafeguards !== undefined) setSafeguards(register, given.hasSafeguards);
    setNumberPattern(register, numberPattern, given.nextCount);
    if (firstDay === undefined) return;
    if (listDocumentRuns(register).length > 0)
      throw new ExplainedError('CONFLICT', explain('errors.invoices.billingBegun'));
    writeSchedule(register, { firstDay: firstDay === '' ? undefined : parseDay(firstDay) });
  });
}

/** Of the open period of a `sharing` community. */
function countOpenDays(register: Register): Record<'dueDays' | 'completeDays', number> {
  const firstDay = findFirstOpenDay(register) ?? findToday(register);
  const lastDay = findPeriodEnd(firstDay, readSchedule(register).months);
  const days: DaySummary[] = [];
  for (let day = firstDay; day <= lastDay; day = findMonthEnd(day) + 1)
    days.push(...summariseData(register, formatDay(day).slice(0, 'YYYY-MM'.length)).days);
  const due = days.filter(({ grade, isClosed }) => grade !== 'none' && !isClosed);
  const complete = due.filter(({ grade }) => grade === 'complete' || grade === 'substitute');
  return { dueDays: due.length, completeDays: complete.length };
}

export const scheduleRoutes = {
  billing_schedule: defineQuery({
    summary: 'Returns how often the community bills, and how it numbers documents.',
    scope: 'billing',
    params: z.strictObject({}),
    run: ({ register }) => describeSchedule(register),
  }),
  billing_setSchedule: defineAction({
    summary: 'Changes the billing period, the numbering, or when Busbar asks first.',
    scope: 'billing',
    params: changes,
    needsPassword: (given) => given.hasSafeguards === false,
    describe: (given) => Object.keys(given).join(', '),
    run: ({ register }, given) => saveSchedule(register, given),
  }),
  billing_openDays: defineQuery({
    summary: 'Counts the days of the open period that are due, and those that are complete.',
    scope: 'billing',
    params: z.strictObject({}),
    run: ({ register }) => countOpenDays(register),
  }),
};

// The community's energy and money over any span, and the annual report and statements.
import { z } from 'zod';
import { formatDay, parseDay } from '../../../../bills/src/sharing/calendar.js';
import { pricePerKwh } from '../../../../formats/src/prices/numberFields.js';
import { LANGUAGES } from '../../../../messages/generated/languages.js';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { listCaveats } from '../../billing/caveats.js';
import { writeZip } from '../../billing/zip.js';
import { selectLanguage } from '../../invoices/issue.js';
import { listUnrecordedRuns, recordEarlierRuns } from '../../prepaid/energySums.js';
import { fetchMarketHistory } from '../../prepaid/marketHistory.js';
import { findLogo, findToday, readCommunity } from '../../register/community.js';
import type { Register } from '../../register/database.js';
import { exportMemberList } from '../../office/exportList.js';
import { findMember, type Member } from '../../register/members.js';
import type { Office } from '../../register/office.js';
import { formatCaveats, isDiscrepancy } from '../../reports/caveats.js';
import { findBilledDays } from '../../reports/energy.js';
import { type Days, findMonth } from '../../reports/energyStore.js';
import type { Printing } from '../../reports/pdfParts.js';
import { createReport, summariseEnergy } from '../../reports/report.js';
import {
  createStatement,
  listStatementMembers,
  readMemberEnergy,
} from '../../reports/statement.js';
import { saveUsualSupplier } from '../../sharing/usualSupplier.js';
import { Download, defineAction, defineQuery, FileDownload } from '../route.js';
import { CENTS, dayRange, ENERGY_UNITS, memberId } from './fields.js';

const PDF = 'application/pdf';
const MAX_SPAN_YEARS = 30;
const MAX_NAME_CHARS = 40;

const days = z.strictObject(dayRange);
const span = days.extend({
  by: z
    .enum(['delivery', 'booking'])
    .default('delivery')
    .describe('Whether money counts on the days that were billed, or when it was booked.'),
});
const language = z.enum(LANGUAGES);
const acceptsObstacles = z
  .boolean()
  .optional()
  .describe('Goes on although a bank statement is missing or the balance differs.');
type Dates = z.output<typeof days>;
type PrintRequest = Dates & { readonly acceptsObstacles?: boolean | undefined };

const describeDays = ({ from, to }: Dates): string => `${from} to ${to}`;

/** Throws USAGE. */
function parseDays({ from, to }: Dates): Days {
  if (from >= '1970' && from <= to && parseDay(to) - parseDay(from) < MAX_SPAN_YEARS * 366)
    return { firstDay: parseDay(from), lastDay: parseDay(to) };
  throw new ExplainedError('USAGE', explain('errors.reports.badSpan', { years: MAX_SPAN_YEARS }));
}

/** The billed days of the last twelve months that have any. */
function findRecentDays(register: Register): Days | undefined {
  const billed = findBilledDays(register);
  if (billed === undefined) return undefined;
  let { firstDay } = findMonth(billed.lastDay);
  for (let months = 1; months < 12 && firstDay > billed.firstDay; months++)
    firstDay = findMonth(firstDay - 1).firstDay;
  return { firstDay: Math.max(firstDay, billed.firstDay), lastDay: billed.lastDay };
}

/** Throws NOT_READY. */
async function openPrinting(
  office: Office,
  request: PrintRequest,
): Promise<Omit<Printing, 'language'>> {
  const { register, client } = office;
  const caveats = await listCaveats(office, parseDays(request));
  if (caveats.some(isDiscrepancy) && !request.acceptsObstacles)
    throw new ExplainedError('NOT_READY', explain('errors.reports.incomplete'));
  const { money, name } = await client.call('chain_parameters', {});
  const own = readCommunity(register);
  return {
    community: { ...own, name: own.name || name },
    logo: findLogo(register),
    currency: money.currency,
    date: formatDay(findToday(register)),
    caveats,
  };
}

/** The libraries and fonts are loaded only by a thread that prints. */
async function openStatements(office: Office, dates: PrintRequest) {
  const printing = await openPrinting(office, dates);
  const { createStatementPdf } = await import('../../reports/statementPdf.js');
  return async (member: Member) => {
    const statement = createStatement(office.register, member, parseDays(dates));
    const own = { ...printing, language: selectLanguage(printing.community, member) };
    // Numbers that differ only in other characters must not give two files one name.
    const plain = member.number.replace(/[^A-Za-z0-9-]/g, '_').slice(0, MAX_NAME_CHARS);
    const suffix =
      /^[A-Z0-9-]+$/.test(plain) && plain === member.number ? plain : `${plain}_${member.id}`;
    const name = `statement-${dates.to}-${suffix}.pdf`;
    return { name, bytes: await createStatementPdf(own, statement) };
  };
}

async function* printStatements(office: Office, dates: PrintRequest, members: readonly Member[]) {
  const print = await openStatements(office, dates);
  for (const [i, member] of members.entries()) {
    yield await print(member);
    office.onProgress?.('writing PDFs', i + 1, members.length);
  }
}

export const reportsRoutes = {
  reports_overview: defineQuery({
    summary: 'Returns the billed days, and the energy of the last twelve billed months.',
    scope: 'read',
    units: ENERGY_UNITS,
    params: z.strictObject({}),
    run: ({ register }) =>
      register.read(() => {
        const [billed, recent] = [findBilledDays(register), findRecentDays(register)];
        return {
          billed: billed && { from: formatDay(billed.firstDay), to: formatDay(billed.lastDay) },
          energy: recent && summariseEnergy(register, recent),
          unrecordedRuns: listUnrecordedRuns(register).length,
        };
      }),
  }),
  reports_get: defineQuery({
    summary: 'Reports the energy, the money and the open items of a span of days.',
    scope: 'read',
    isStable: true,
    units: {
      ...ENERGY_UNITS,
      bank: CENTS,
      cash: CENTS,
      payable: CENTS,
      points: CENTS,
      receivable: CENTS,
      unassigned: CENTS,
    },
    params: span.extend({ language: language.default('en').describe('Of the caveats.') }),
    run: async (office, wish) => ({
      ...createReport(office.register, { ...parseDays(wish), by: wish.by }),
      caveats: formatCaveats(await listCaveats(office, parseDays(wish)), wish.language),
    }),
  }),
  reports_caveats: defineQuery({
    summary: 'Says what the books lack for a span of days, and whether a report would stop at it.',
    scope: 'read',
    params: days.extend({ language }),
    async run(office, wish) {
      const caveats = await listCaveats(office, parseDays(wish));
      return {
        caveats: formatCaveats(caveats, wish.language),
        needsConsent: caveats.some(isDiscrepancy),
      };
    },
  }),
  reports_member: defineQuery({
    summary: "Reports a member's billed energy of one year, by month.",
    scope: 'read',
    units: ENERGY_UNITS,
    params: z.strictObject({
      member: memberId,
      year: z.int().min(1970).max(9999).optional(),
    }),
    run({ register }, wish) {
      const sql = 'SELECT day FROM energy_months WHERE member = ? ORDER BY day DESC';
      const months = register.all<{ day: number }>(sql, wish.member);
      const years = [...new Set(months.map(({ day }) => Number(formatDay(day).slice(0, 4))))];
      const year = wish.year ?? years[0] ?? Number(formatDay(findToday(register)).slice(0, 4));
      const whole = parseDays({ from: `${year}-01-01`, to: `${year}-12-31` });
      return { years, year, ...readMemberEnergy(register, wish.member, whole) };
    },
  }),
  reports_market: defineQuery({
    summary: 'Returns the recent prices and traded energy of the prepaid markets.',
    scope: 'read',
    params: z.strictObject({ days: z.int().min(1).max(31) }),
    run: ({ client }, wish) => fetchMarketHistory(client, wish.days),
  }),
  reports_annual: defineAction({
    summary: "Returns the community's report for a span of days as a PDF.",
    scope: 'billing',
    isStable: true,
    params: span.extend({ language, acceptsObstacles }),
    isLong: true,
    isExport: true,
    describe: describeDays,
    async run(office, wish) {
      const report = createReport(office.register, { ...parseDays(wish), by: wish.by });
      const { createReportPdf } = await import('../../reports/reportPdf.js');
      const printing = { ...(await openPrinting(office, wish)), language: wish.language };
      return new Download(
        `report-${wish.from}-${wish.to}.pdf`,
        PDF,
        await createReportPdf(printing, report),
      );
    },
  }),
  reports_statements: defineAction({
    summary: "Returns every member's statement for a span of days, as a ZIP archive.",
    scope: 'billing',
    isStable: true,
    params: days.extend({ acceptsObstacles }),
    isLong: true,
    isExport: true,
    describe: describeDays,
    async run(office, dates) {
      const members = listStatementMembers(office.register, parseDays(dates));
      if (members.length === 0)
        throw new ExplainedError('NOT_FOUND', explain('errors.reports.noStatements'));
      const path = await writeZip(office.register, printStatements(office, dates, members));
      return new FileDownload(`statements-${dates.from}-${dates.to}.zip`, 'application/zip', path);
    },
  }),
  reports_statement: defineAction({
    summary: "Returns one member's statement for a span of days as a PDF.",
    scope: 'billing',
    isStable: true,
    params: days.extend({ member: memberId, acceptsObstacles }),
    isLong: true,
    isExport: true,
    describe: (wish) => `member ${wish.member}, ${describeDays(wish)}`,
    async run(office, wish) {
      const member = findMember(office.register, wish.member);
      if (member === undefined)
        throw new ExplainedError('NOT_FOUND', explain('errors.reports.noMember'));
      const { name, bytes } = await (await openStatements(office, wish))(member);
      return new Download(name, PDF, bytes);
    },
  }),
  reports_setSupplier: defineAction({
    summary: "Sets the usual supplier's prices for members who have none of their own.",
    scope: 'billing',
    params: z.strictObject({ buy: pricePerKwh, sell: pricePerKwh }),
    describe: () => '',
    run: ({ register }, prices) => ({ count: saveUsualSupplier(register, prices) }),
  }),
  reports_catchUp: defineAction({
    summary: 'Reads the energy of runs that an earlier release closed into the reports.',
    scope: 'billing',
    params: z.strictObject({}),
    isLong: true,
    describe: () => '',
    run: recordEarlierRuns,
  }),
  members_exportList: defineAction({
    summary: 'Exports the member list as a CSV file that can be imported again.',
    scope: 'members',
    isStable: true,
    params: z.strictObject({ language }),
    isExport: true,
    describe: () => '',
    run: ({ register }, wish) =>
      new Download(
        'members.csv',
        'text/csv',
        Buffer.from(exportMemberList(register, wish.language)),
      ),
  }),
};

// The Bank view: open items, manual bookings, top-ups, payout requests and the journal.
import { z } from 'zod';
import { LANGUAGES } from '../../../../messages/generated/languages.js';
import { backUpCommunity } from '../../backups/backUp.js';
import { createAccountJournal } from '../../bank/accountJournal.js';
import { listBookings } from '../../bank/bookings.js';
import { bookByHand, MANUAL_KINDS } from '../../bank/manual.js';
import { listMemberStates, PAYMENT_STATES } from '../../bank/memberStates.js';
import { createJournal, writeJournalCsv, writeJournalXlsx } from '../../bank/journal.js';
import { parseDay } from '../../../../bills/src/sharing/calendar.js';
import { listCaveats } from '../../billing/caveats.js';
import { formatCaveats } from '../../reports/caveats.js';
import { listOpenItems } from '../../bank/openItems.js';
import { acceptPayoutRequests, countPayoutRequests, issueDueTopups } from '../../bank/prepaid.js';
import { liftHold } from '../../register/restoreHold.js';
import { summariseBank } from '../../bank/summary.js';
import { Download, defineAction, defineQuery } from '../route.js';
import { dayRange, pageRequest, payeeFilter, runFilter } from './fields.js';

const number = z.string().regex(/^[A-Z0-9-]{1,20}$/);
const item = z.union([number, z.string().regex(/^PAYOUT [0-9A-F]{16}$/)]);
const search = z.string().max(100);
const noParams = z.strictObject({});
const ofRun = z.strictObject({ run: runFilter });
const XLSX_TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

export const bankRoutes = {
  bank_summary: defineQuery({
    summary: 'Counts and sums the open items by what has to happen to them next.',
    scope: 'bank',
    params: ofRun,
    run: ({ register }, { run }) => summariseBank(register, run),
  }),
  bank_items: defineQuery({
    summary: 'Lists the open items: what members owe, and what they are owed.',
    scope: 'bank',
    isStable: true,
    params: ofRun.extend({ member: payeeFilter }),
    run: ({ register }, { run, member }) =>
      listOpenItems(register, run).filter((open) => open.member === (member ?? open.member)),
  }),
  bank_members: defineQuery({
    summary: 'Lists the members, each with one payment state and the sum of their open items.',
    scope: 'bank',
    params: z.strictObject({
      search: search.optional(),
      state: z.enum(PAYMENT_STATES).optional(),
      ...pageRequest,
    }),
    run: ({ register }, filter) => listMemberStates(register, filter),
  }),
  bank_hold_lift: defineAction({
    summary: 'Allows bank files again after a restore, once the open items were checked.',
    scope: 'bank',
    params: noParams,
    describe: () => '',
    needsPassword: true,
    run: ({ register }) => liftHold(register),
  }),
  bank_settle: defineAction({
    summary: 'Books cash, a write-off or a set-off on an open item.',
    scope: 'bank',
    isStable: true,
    params: z.strictObject({
      number: item.describe('The `number` of an open item.'),
      kind: z.enum(MANUAL_KINDS),
      cents: z.bigint().optional().describe('In cents, without a sign. Default: all that is open.'),
    }),
    describe: (params) => `${params.number}, ${params.kind}, ${params.cents ?? 'all'}`,
    run: ({ register }, params) => bookByHand(register, params),
  }),
  bank_bookings: defineQuery({
    summary: 'Searches the booked bank entries and manual bookings.',
    scope: 'bank',
    params: z.strictObject({ search, ...pageRequest }),
    run: ({ register }, params) => listBookings(register, params.search, params),
  }),
  bank_topups_issue: defineAction({
    summary: 'Issues the points for top-ups that the bank has booked, and returns their count.',
    scope: 'bank',
    isStable: true,
    params: noParams,
    describe: () => '',
    needsPassword: true,
    isLong: true,
    run: issueDueTopups,
  }),
  bank_requests: defineQuery({
    summary: "Counts and sums the members' open requests for a payout of points.",
    scope: 'bank',
    params: noParams,
    isLong: true,
    run: countPayoutRequests,
  }),
  bank_requests_accept: defineAction({
    summary: 'Redeems the points of all payout requests, which become open items.',
    scope: 'bank',
    isStable: true,
    params: noParams,
    describe: () => '',
    needsPassword: true,
    isLong: true,
    run: (office) => acceptPayoutRequests(office, () => backUpCommunity(office)),
  }),
  bank_journal: defineAction({
    summary: "Exports the ledger's entries of a span of days for an accountant.",
    scope: 'bank',
    isStable: true,
    params: z.strictObject({
      ...dayRange,
      format: z.enum(['csv', 'xlsx']),
      layout: z
        .enum(['entries', 'accounts'])
        .optional()
        .describe(
          '`accounts`: a row for each account, on the day on which reports count it. ' +
            'Default: `entries`, as they were booked.',
        ),
      by: z
        .enum(['delivery', 'booking'])
        .optional()
        .describe('With `accounts`, as in `reports_get`. Default: `delivery`.'),
      hasCaveats: z
        .boolean()
        .optional()
        .describe('Ends with rows that say what the books lack; default: true.'),
      language: z.enum(LANGUAGES),
    }),
    describe: ({ from, to }) => `${from} to ${to}`,
    isLong: true,
    isExport: true,
    async run(office, { format, hasCaveats, layout, by = 'delivery', ...options }) {
      const { register, client } = office;
      const { currency } = (await client.call('chain_parameters', {})).money;
      const span = { firstDay: parseDay(options.from), lastDay: parseDay(options.to) };
      const caveats =
        hasCaveats !== false
          ? formatCaveats(await listCaveats(office, span), options.language)
          : [];
      const create = layout === 'accounts' ? createAccountJournal : createJournal;
      const rows = create(register, { ...options, by, currency, caveats });
      const name = `journal-${options.from}-${options.to}.${format}`;
      return format === 'csv'
        ? new Download(name, 'text/csv', writeJournalCsv(rows, options.language))
        : new Download(name, XLSX_TYPE, await writeJournalXlsx(rows));
    },
  }),
};

// The fee list, the days of a membership, and free lines.
import { z } from 'zod';
import { formatDay, parseDay } from '../../../../bills/src/sharing/calendar.js';
import { toldBy } from '../../../../bills/src/statement/known.js';
import { isTextOf } from '../../../../core/src/codec/text.js';
import { createIssue } from '../../../../formats/src/files/schemaIssue.js';
import { feeFields } from '../../../../formats/src/prices/listedFee.js';
import { findTariff } from '../../../../market/src/sharing/invoice.js';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { sealAndBackUp } from '../../billing/runs.js';
import { sealDocuments } from '../../billing/seals.js';
import { addFreeLine, listFreeLines, withdrawFreeLine } from '../../fees/freeLines.js';
import { issueFreeLine } from '../../fees/issue.js';
import { listFees, NO_END, removeFee, saveFee } from '../../fees/list.js';
import { readMemberDays, readMembership, saveMembership } from '../../fees/memberDays.js';
import { listDocumentRuns } from '../../invoices/runTable.js';
import { chooseKind } from '../../kinds/choose.js';
import { findToday, readCommunity } from '../../register/community.js';
import type { Register } from '../../register/database.js';
import { findMember, listMembers, type Member } from '../../register/members.js';
import type { Office } from '../../register/office.js';
import { findSettings } from '../../register/settings.js';
import { checkDate } from '../../register/trustedDate.js';
import { fetchTariffs, openBooks } from '../../sharing/books.js';
import { defineAction, defineQuery } from '../route.js';
import { memberId } from './fields.js';

const MAX_NAME_CHARS = 64;
const MAX_TEXT_CHARS = 200;
/** Billed lines that the view Invoices lists beside all waiting ones. */
const MAX_RECENT_LINES = 10;

const id = z.int().positive();
const day = z.iso.date();
const createText = (maxChars: number) =>
  z
    .string()
    .trim()
    .max(maxChars)
    .refine((text) => isTextOf('all', text), createIssue(explain('errors.prices.nameControl')));

const parseOptional = (text: string | undefined): number | undefined =>
  text === undefined ? undefined : parseDay(text);
const formatOptional = (value: number | undefined): string | undefined =>
  value === undefined || value === NO_END ? undefined : formatDay(value);

function selectMember(register: Register, member: number): Member {
  const found = findMember(register, member);
  if (found !== undefined) return found;
  throw new ExplainedError('NOT_FOUND', explain('errors.fees.unknownMember'));
}

/** The groups of the tariffs that hold from `firstDay` on; the first is that of the first group. */
async function listGroups({ register, client }: Office, firstDay: number): Promise<string[]> {
  if (findSettings(register) === undefined) return [];
  const all = await fetchTariffs(await openBooks(register, client));
  const days = all.map(({ fromDay }) => Math.max(fromDay, firstDay)).sort((a, b) => a - b);
  return [...new Set(days.flatMap((one) => findTariff(all, one).groups.map(({ name }) => name)))];
}

/** Members without a group are in the tariff's first. Throws NOT_FOUND. */
async function selectGroups(office: Office, group: string, firstDay: number): Promise<string[]> {
  if (group === '') return [];
  const known = await listGroups(office, firstDay);
  if (!known.includes(group))
    throw new ExplainedError('NOT_FOUND', explain('errors.fees.unknownGroup', { group }));
  return known[0] === group ? [group, ''] : [group];
}

const findOpenDay = async (office: Office): Promise<number> =>
  (await (await chooseKind(office)).findFirstOpenDay(office)) ?? findToday(office.register);

async function prepareIssuing(office: Office) {
  const { register, client } = office;
  await checkDate(office);
  const chain = toldBy(await client.call('chain_parameters', {})).community;
  const own = readCommunity(register);
  const currency = findSettings(register)?.currency ?? chain.currency;
  const community = { ...own, name: own.name || chain.name };
  return { register, community, currency, day: findToday(register) };
}

export const feesRoutes = {
  fees_list: defineQuery({
    summary: 'Lists the membership fees and other recurring fees.',
    scope: 'billing',
    params: z.strictObject({}),
    async run(office) {
      const { register } = office;
      const fees = listFees(register).map(({ firstDay, lastDay, groups, ...fee }) => ({
        ...fee,
        group: groups[0] ?? '',
        from: formatDay(firstDay),
        until: formatOptional(lastDay),
      }));
      return {
        fees,
        groups: await listGroups(office, 0),
        firstOpenDay: formatDay(await findOpenDay(office)),
        closedUntil: formatOptional(listDocumentRuns(register).at(-1)?.lastDay),
      };
    },
  }),
  fees_save: defineAction({
    summary: 'Adds a recurring or one-time fee for all members or a group, or changes one.',
    scope: 'billing',
    params: z.strictObject({
      id: id.optional(),
      changesFrom: day.optional().describe('Of fee `id`. Default: its first unbilled day.'),
      name: createText(MAX_NAME_CHARS),
      amount: feeFields.cents.describe(
        'In the currency before VAT, such as "12.50". Negative for a credit.',
      ),
      per: feeFields.per,
      each: feeFields.each.default('member'),
      vatPercent: feeFields.vatPpm,
      members: feeFields.members.default('all'),
      group: z
        .string()
        .max(MAX_NAME_CHARS)
        .default('')
        .describe('A tariff group; empty for all members.'),
      from: day,
      until: day.optional(),
    }),
    needsPassword: true,
    describe: ({ id: fee, amount, changesFrom, from }) =>
      `fee ${fee ?? 'new'}, ${amount} cents, from ${changesFrom ?? from}`,
    async run(office, { id: old, changesFrom, amount, vatPercent, group, from, until, ...fee }) {
      const [firstDay, changeDay] = [parseDay(from), parseOptional(changesFrom)];
      const given = {
        ...fee,
        cents: amount,
        vatPpm: vatPercent,
        groups: await selectGroups(office, group, changeDay ?? firstDay),
        firstDay,
        lastDay: parseOptional(until) ?? NO_END,
      };
      const saved = saveFee(office.register, given, { id: old, changeDay });
      // This publishes the list. If it fails, the fee is saved, and the hourly upkeep tries again.
      await sealDocuments(office);
      return { id: saved };
    },
  }),
  fees_remove: defineAction({
    summary: 'Removes a fee from the list.',
    scope: 'billing',
    params: z.strictObject({ id }),
    needsPassword: true,
    describe: ({ id: fee }) => `fee ${fee}`,
    async run(office, { id: fee }) {
      removeFee(office.register, fee);
      await sealDocuments(office);
    },
  }),
  fees_member: defineQuery({
    summary: 'Returns the days of a membership for which fees are billed.',
    scope: 'billing',
    params: z.strictObject({ member: memberId }),
    async run(office, { member }) {
      const { register } = office;
      const openDay = await findOpenDay(office);
      const { membership } = readMemberDays(register, selectMember(register, member), openDay);
      const { firstDay, lastDay } = readMembership(register, member);
      return {
        since: formatOptional(firstDay),
        until: formatOptional(lastDay),
        /** The days that count, whether they were entered or follow from the meters. */
        from: formatOptional(membership?.firstDay),
        to: formatOptional(membership?.lastDay),
      };
    },
  }),
  fees_setMembership: defineAction({
    summary: 'Sets the first and the last day of a membership.',
    scope: 'billing',
    params: z.strictObject({ member: memberId, since: day.optional(), until: day.optional() }),
    describe: ({ member, since, until }) => `member ${member}, ${since ?? ''} to ${until ?? ''}`,
    run: ({ register }, { member, since, until }) =>
      saveMembership(register, selectMember(register, member).id, {
        firstDay: parseOptional(since),
        lastDay: parseOptional(until),
      }),
  }),
  fees_lines: defineQuery({
    summary: 'Lists the manual items that wait for an invoice, and recently billed ones.',
    scope: 'billing',
    params: z.strictObject({ member: memberId.optional() }),
    run({ register }, { member }) {
      const members = listMembers(register)
        .filter((one) => one.id === (member ?? one.id))
        .map((one) => ({
          id: one.id,
          number: one.number,
          name: one.name,
          hasMail: one.mail !== '',
        }));
      const all = listFreeLines(register, member === undefined ? {} : { member }).reverse();
      const billed = all.filter(({ state }) => state !== 'waiting');
      const lines = [
        ...all.filter(({ state }) => state === 'waiting'),
        ...(member === undefined ? billed.slice(0, MAX_RECENT_LINES) : billed),
      ];
      return { members, lines: lines.map((line) => ({ ...line, day: formatDay(line.day) })) };
    },
  }),
  fees_addLine: defineAction({
    summary: "Adds a charge or credit to a member's next invoice, or issues it at once.",
    scope: 'billing',
    isStable: true,
    params: z.strictObject({
      member: memberId,
      text: createText(MAX_TEXT_CHARS).min(1),
      amount: feeFields.cents.describe(
        'In the currency before VAT, such as "12.50". Negative for a credit.',
      ),
      vatPercent: feeFields.vatPpm,
      isImmediate: z.boolean().optional().describe('Issues a document of its own now.'),
    }),
    isLong: true,
    needsPassword: true,
    describe: ({ member, amount, isImmediate }) =>
      `member ${member}, ${amount} cents${isImmediate ? ', at once' : ''}`,
    async run(office, { member, text, amount: cents, vatPercent: vatPpm, isImmediate }) {
      const { register } = office;
      const issuing = isImmediate ? await prepareIssuing(office) : undefined;
      const added = register.transact(() => {
        const found = selectMember(register, member);
        const line = addFreeLine(register, { member, text, cents, vatPpm });
        return { id: line, number: issuing && issueFreeLine(issuing, found, line) };
      });
      return { ...added, backupError: issuing && (await sealAndBackUp(office)) };
    },
  }),
  fees_withdrawLine: defineAction({
    summary: 'Withdraws a manual item that has not been billed.',
    scope: 'billing',
    isStable: true,
    params: z.strictObject({ id }),
    describe: ({ id: line }) => `line ${line}`,
    run: ({ register }, { id: line }) => withdrawFreeLine(register, line),
  }),
};

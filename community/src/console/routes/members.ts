// The view "Members": the register, personal links, and the households of a prepaid market.
import { z } from 'zod';
import { DIRECTIONS } from '../../../../core/src/sharing.js';
import { createFlatPrice } from '../../../../core/src/sharingTariff.js';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { invitationFile, invitationName } from '../../../../rpc/src/client/inviting.js';
import { formatDay } from '../../../../bills/src/sharing/calendar.js';
import { LANGUAGES } from '../../../../bills/src/statement/words.js';
import { energyIn } from '../../../../operator/src/arguments.js';
import { createIssue } from '../../../../formats/src/files/schemaIssue.js';
import { DATE_ORDERS } from '../../../../formats/src/table/date.js';
import { endMemberMeter, setSuspension, topUpInCash } from '../../members/accounts.js';
import { admitRequest } from '../../members/admitHome.js';
import {
  checkInvitee,
  fetchInvitations,
  inviteHomes,
  listJoinRequests,
  withdrawInvitations,
} from '../../members/invitations.js';
import {
  correctHomesAddress,
  findCorrectedAddress,
  findHomesAddress,
} from '../../members/homesAddress.js';
import { listRoster } from '../roster.js';
import { countHolders } from '../../recovery/status.js';
import { eraseMember, listBackups, listObstacles, previewErasure } from '../../office/erase.js';
import { fetchAccountObstacles } from '../../prepaid/balances.js';
import { describeMember, exportMember } from '../../office/exportMember.js';
import { checkRegister } from '../../importing/importMembers.js';
import { MAX_FIELD_CHARS } from '../../register/limits.js';
import { describeFacts, findLastClosedDay } from '../../register/memberFacts.js';
import { FIELDS } from '../../register/memberFields.js';
import {
  moveOut,
  PAYMENT_DETAILS,
  requireMember,
  saveMemberForm,
} from '../../office/memberForm.js';
import { dropEmpty } from '../../importing/memberList.js';
import { DETAIL_NAMES, listMembers } from '../../register/members.js';
import { listMemberPoints } from '../../register/points.js';
import { findSettings } from '../../register/settings.js';
import { createExampleList, importList, previewList } from '../../office/listUploads.js';
import { describeLastList, withdrawList } from '../../office/memberLists.js';
import { findSupplier, saveSupplier } from '../../sharing/invoices.js';
import { pricePerKwh } from '../../../../formats/src/prices/numberFields.js';
import { findLink, formatLink, issueLink, revokeLink } from '../../access/links.js';
import { deleteSetAside, listSetAside } from '../../office/setAside.js';
import { Download, defineAction, defineQuery } from '../route.js';
import {
  CHAIN_MONEY,
  IN_CURRENCY,
  kw,
  kwh,
  memberId,
  money,
  paymentReference,
  TARIFF_UNITS,
  uploadId,
} from './fields.js';
import type { Office } from '../../register/office.js';
import { MAX_POINT_NAME_CHARS, openPointNames } from '../../register/pointNames.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import { forgetErased } from '../../members/forget.js';
import { hasRetention } from '../../register/history.js';

/** Metering points in one form, and columns of one list. */
const MAX_FORM_ROWS = 1000;
const INVITATION_DAYS = 7;

const id = z.int().positive();
const text = z.string().max(MAX_FIELD_CHARS);
const one = z.strictObject({ id: memberId });
const describeOne = (params: { readonly id: number }): string => `member ${params.id}`;

const pointForm = z.strictObject({
  row: id
    .optional()
    .describe('The `row` from `members_get`, to change a point. Left out, it adds one.'),
  id: text.describe('The metering point, as printed.'),
  direction: z.enum(DIRECTIONS),
  name: z
    .string()
    .max(MAX_POINT_NAME_CHARS)
    .optional()
    .describe('Invoices show it beside the number.'),
  from: text.describe('The first day, such as 2026-04-01; empty for no limit.'),
  to: text.describe('The last day; empty for no limit.'),
  factor: text.describe('The percentage of the energy that takes part; empty for 100.'),
  fraction: text.describe('The percentage under the key `static`; empty for 0.'),
  rank: text.describe('Under the key `priority`; empty for 0.'),
});

const listChoices = z.strictObject({
  upload: uploadId,
  columns: z
    .array(z.strictObject({ title: text.min(1), field: z.enum(FIELDS).nullable() }))
    .max(MAX_FORM_ROWS)
    .default([])
    .describe('The field of each column that is not recognised; null leaves it out.'),
  dates: z.enum(DATE_ORDERS).optional(),
});

async function describePage(office: Office, memberId: number) {
  const entry = (await listRoster(office)).find((other) => other.id === memberId);
  const { register } = office;
  const member = requireMember(register, memberId);
  const { points, ...details } = describeMember(register, member);
  const rows = listMemberPoints(register, memberId).map(({ row }) => row);
  const findName = openPointNames(register, memberId);
  const lastClosedDay = findLastClosedDay(register);
  return {
    id: memberId,
    details,
    entry,
    facts: describeFacts(register, memberId),
    supplier: findSupplier(register, memberId),
    points: points.map((point, i) => ({
      ...point,
      row: rows[i] as number,
      name: findName(point.id),
    })),
    hasExcessFractions: checkRegister(register).warnings.length > 0,
    linkExpiresMs: findLink(register, memberId)?.expiresMs,
    closedUntil: lastClosedDay === undefined ? undefined : formatDay(lastClosedDay),
  };
}

const registerRoutes = {
  members_list: defineQuery({
    summary: 'Lists the members, with their state and open amount.',
    scope: 'members',
    isStable: true,
    units: { points: CHAIN_MONEY },
    params: z.strictObject({}),
    run: listRoster,
  }),
  members_get: defineQuery({
    summary: "Returns a member's details and metering points.",
    scope: 'members',
    isStable: true,
    units: { points: CHAIN_MONEY, ...TARIFF_UNITS },
    params: one,
    run: (office, params) => describePage(office, params.id),
  }),
  members_save: defineAction({
    summary: "Adds a member, or changes a member's details and metering points.",
    scope: 'members',
    isStable: true,
    params: z.strictObject({
      id: id.optional().describe("The member's `id`. Left out, it adds a member."),
      details: z
        .partialRecord(z.enum([...DETAIL_NAMES, 'creditVat']), text)
        .default({})
        .describe('Only the details that change; an empty text clears one.'),
      since: z.iso
        .date()
        .optional()
        .describe('The first day of a new group, VAT status, factor, fraction or rank.'),
      points: z.array(pointForm).max(MAX_FORM_ROWS).default([]),
      removed: z
        .array(id)
        .max(MAX_FORM_ROWS)
        .default([])
        .describe('The `row` of each metering point to delete.'),
    }),
    needsPassword: ({ details, points, removed }) =>
      points.length + removed.length > 0 ||
      details.creditVat !== undefined ||
      PAYMENT_DETAILS.some((name) => details[name] !== undefined),
    describe({ id: member = 'new', details, points, removed }) {
      const changes = [...Object.keys(details), `${points.length + removed.length} points`];
      return `member ${member}: ${changes.join(', ')}`;
    },
    run: ({ register }, form) => ({ id: saveMemberForm(register, form).id }),
  }),
  members_moveOut: defineAction({
    summary: "Ends a member's metering points, and may pass them to a successor.",
    scope: 'members',
    isStable: true,
    params: one
      .extend({
        day: z.iso.date().describe("The member's last day."),
        successor: id.optional().describe('The `id` of the member who takes over.'),
        successorName: text.optional().describe('Adds a member of this name, who takes over.'),
        successorAddress: text.optional().describe("That new member's address."),
      })
      .refine(
        (move) =>
          move.successor === undefined ||
          (move.successorName ?? move.successorAddress) === undefined,
        { path: ['successor'], ...createIssue(explain('errors.register.twoSuccessors')) },
      ),
    needsPassword: true,
    describe: (move) => `${describeOne(move)} until ${move.day}`,
    run({ register }, { successorName, successorAddress: address, ...move }) {
      const successor = move.successor ?? successorName;
      return { successor: moveOut(register, { ...move, successor, address })?.id };
    },
  }),
  members_example: defineQuery({
    summary: 'Returns an example of a member list.',
    scope: 'members',
    params: z.strictObject({ language: z.enum(LANGUAGES) }),
    run({ register }, { language }) {
      const list = createExampleList(language, findSettings(register) !== undefined);
      return new Download('members.csv', 'text/csv', Buffer.from(list));
    },
  }),
  members_previewList: defineQuery({
    summary: 'Shows what importing a member list would change.',
    scope: 'members',
    params: listChoices,
    isLong: true,
    run: ({ register, findUpload }, choices) =>
      previewList(register, findUpload(choices.upload), choices),
  }),
  members_importList: defineAction({
    summary: 'Adds and changes members from a list; with any error, it stores nothing.',
    scope: 'members',
    isStable: true,
    params: listChoices.extend({
      mayChangePayment: z
        .boolean()
        .default(false)
        .describe('Needed for a list that sets metering points, bank, mail or VAT details.'),
      allowWarnings: z
        .boolean()
        .optional()
        .describe('Imports despite warnings, such as a wrong IBAN; otherwise CHECK_FAILED.'),
    }),
    isLong: true,
    changesValues: true,
    needsPassword: ({ mayChangePayment }) => mayChangePayment,
    describe: ({ mayChangePayment }) => `${mayChangePayment ? 'with' : 'without'} payment details`,
    // The page has shown the warnings in its preview.
    run: ({ register, findUpload, isScript }, { allowWarnings = !isScript, ...choices }) =>
      importList(register, findUpload(choices.upload), { allowWarnings, ...choices }),
  }),
  members_lastList: defineQuery({
    summary: 'Says what the last member list has changed, while it can be withdrawn.',
    scope: 'members',
    params: z.strictObject({}),
    run: ({ register }) => ({ last: describeLastList(register) }),
  }),
  members_withdrawList: defineAction({
    summary: 'Takes back what the last member list has added and changed.',
    scope: 'members',
    params: z.strictObject({ importedMs: z.int().describe('From `members_lastList`.') }),
    isLong: true,
    changesValues: true,
    needsPassword: true,
    describe: () => '',
    run: ({ register }, { importedMs }) => withdrawList(register, importedMs),
  }),
  members_setSupplier: defineAction({
    summary: "Sets the prices of a member's own supplier, from which the saving is computed.",
    scope: 'members',
    params: one.extend({
      prices: z.strictObject({ buy: pricePerKwh, sell: pricePerKwh }).optional(),
    }),
    describe: describeOne,
    run({ register }, { id: member, prices }) {
      requireMember(register, member);
      const tariff = prices && {
        buy: createFlatPrice(prices.buy),
        sell: createFlatPrice(prices.sell),
      };
      saveSupplier(register, member, tariff);
    },
  }),
  members_issueLink: defineAction({
    summary: "Returns a link to a member's personal page.",
    scope: 'members',
    isStable: true,
    params: one,
    describe: describeOne,
    async run({ register, client, publicUrl }, params) {
      const { chainId } = await client.call('chain_parameters', {});
      const link = issueLink(register, requireMember(register, params.id).id);
      return { url: formatLink(publicUrl, link, chainId), expiresMs: link.expiresMs };
    },
  }),
  members_revokeLink: defineAction({
    summary: "Revokes the links to a member's personal page.",
    scope: 'members',
    isStable: true,
    params: one,
    describe: describeOne,
    run: ({ register }, params) => revokeLink(register, params.id),
  }),
  members_export: defineAction({
    summary: 'Exports all that the register holds about a member.',
    scope: 'members',
    isStable: true,
    params: one.extend({
      format: z
        .enum(['json', 'pdf'])
        .default('json')
        .describe("The PDF is in the member's language, without interval values and the secret."),
    }),
    isLong: true,
    // The export holds the member's secret.
    needsPassword: true,
    describe: describeOne,
    async run({ register, client }, params) {
      const member = requireMember(register, params.id);
      if (params.format === 'pdf') {
        // The libraries and fonts are loaded only by a thread that prints.
        const { createMemberPdf } = await import('../../office/exportMemberPdf.js');
        const pdf = await createMemberPdf({ register, client }, member);
        return new Download(`member-${params.id}.pdf`, 'application/pdf', pdf);
      }
      const json = JSON.stringify(exportMember(register, member));
      return new Download(`member-${params.id}.json`, 'application/json', Buffer.from(`${json}\n`));
    },
  }),
  members_previewErasure: defineQuery({
    summary: 'Shows what erasing a member would delete, and what prevents it.',
    scope: 'members',
    params: one,
    isLong: true,
    async run({ register, config, client }, params) {
      const member = requireMember(register, params.id);
      const forgetsAccount = member.account !== '' && (await hasRetention(client));
      const { points, days, sourceFiles, profiles } = previewErasure(register, member);
      const backups = listBackups(register).length;
      const onChain = await fetchAccountObstacles(register, member, () => client);
      const [copies, obstacles] = [countHolders(config), listObstacles(register, member, onChain)];
      const remains = { backups, copies, setAside: listSetAside(register) };
      return { points, days, sourceFiles, profiles, ...remains, obstacles, forgetsAccount };
    },
  }),
  members_erase: defineAction({
    summary: "Erases a member's personal data for good.",
    scope: 'members',
    params: one.extend({
      force: z
        .boolean()
        .default(false)
        .describe('Goes ahead despite obstacles that have `canForce`.'),
      deletesSetAside: z
        .boolean()
        .optional()
        .describe('Also deletes the folders in `setAside` of the preview, with their backups.'),
    }),
    isLong: true,
    changesValues: true,
    needsPassword: true,
    describe: describeOne,
    async run(office, params) {
      const member = requireMember(office.register, params.id);
      const onChain = await fetchAccountObstacles(office.register, member, () => office.client);
      try {
        eraseMember(office.register, member, params.force, onChain);
        if (params.deletesSetAside) deleteSetAside(office.register);
      } finally {
        // An erasure can fail after the member is gone, and cannot be repeated then.
        await withdrawInvitations(office, member.name);
      }
      await forgetErased(office).catch((error: unknown) => {
        // The member is erased, and the hourly upkeep tries again.
        if (!(error instanceof ProtocolError)) throw error;
      });
    },
  }),
};

const readEnergy = (given: string | undefined): bigint | undefined =>
  given === undefined ? undefined : energyIn(given);

const capacities = { maxImport: kw.optional(), maxExport: kw.optional() };
const registers = { import: kwh.optional(), export: kwh.optional() };

const homeRoutes = {
  members_invitations: defineQuery({
    summary: 'Lists the open invitations, and the households that ask to join.',
    scope: 'members',
    params: z.strictObject({}),
    run: async (office) => ({
      address: findHomesAddress(office),
      requests: await listJoinRequests(office),
      open: (await fetchInvitations(office.client))
        .filter(({ state }) => state === 'open')
        .map(({ number, name, expiresMs }) => ({
          number: Number(number),
          name,
          expiresMs: Number(expiresMs),
        })),
    }),
  }),
  members_invite: defineAction({
    summary: 'Invites a household to a prepaid market.',
    scope: 'members',
    params: z.strictObject({
      name: z.string().trim().min(1).max(64),
      money: money.optional().describe(`The opening balance. ${IN_CURRENCY}`),
      address: z
        .strictObject({ host: z.string().trim().min(1).max(100), port: z.int().min(1).max(65_535) })
        .describe('Where households reach the centre. It holds for later invitations too.')
        .optional(),
      ...capacities,
    }),
    describe: ({ money = '0', address }) =>
      `opening balance ${money}${address ? `, address ${address.host}:${address.port}` : ''}`,
    async run(office, { name, money, address, maxImport, maxExport }) {
      const { client } = office;
      const plan = { money, maxImportW: readEnergy(maxImport), maxExportW: readEnergy(maxExport) };
      const parameters = await client.call('chain_parameters', {});
      const invitee = checkInvitee({ name, ...dropEmpty(plan) }, parameters);
      if (address !== undefined) correctHomesAddress(office, address);
      const options = { days: INVITATION_DAYS, address: findCorrectedAddress(office) };
      const [made] = await inviteHomes(client, [invitee], options);
      if (made === undefined)
        throw new ExplainedError('RPC_FAULT', explain('errors.members.noInvitation'));
      return { ...made, fileName: `${invitationName(made)}.txt`, file: invitationFile(made) };
    },
  }),
  members_withdrawInvitation: defineAction({
    summary: "Withdraws a household's invitation.",
    scope: 'members',
    params: z.strictObject({ number: id }),
    describe: ({ number }) => `invitation ${number}`,
    run: ({ client }, { number }) => client.call('home_withdraw', { number: String(number) }),
  }),
  members_admit: defineAction({
    summary: 'Admits a household that has asked to join, and binds its meter.',
    scope: 'members',
    params: z.strictObject({
      number: id,
      digits: z.string().max(16).describe('The six digits that the household reads out.'),
      market: text.optional(),
      ...capacities,
      ...registers,
    }),
    needsPassword: true,
    describe: ({ number }) => `request ${number}`,
    async run({ register, openCentre }, given) {
      const { account } = await admitRequest(await openCentre(), given.number, {
        dir: register.dir,
        market: given.market,
        green: undefined,
        gridNode: undefined,
        money: undefined,
        maxImportW: readEnergy(given.maxImport),
        maxExportW: readEnergy(given.maxExport),
        importWh: readEnergy(given.import),
        exportWh: readEnergy(given.export),
        // Another request may have replaced the one whose digits the operator compared.
        dialog: { report: () => {}, confirm: async (digits) => digits === given.digits },
      });
      return { id: listMembers(register).find((member) => member.account === account)?.id };
    },
  }),
  members_suspend: defineAction({
    summary: 'Suspends a household from trading, or readmits it.',
    scope: 'members',
    params: one.extend({ isSuspended: z.boolean() }),
    needsPassword: true,
    describe: (params) =>
      `${describeOne(params)} ${params.isSuspended ? 'suspended' : 'readmitted'}`,
    run: async ({ register, openCentre }, params) =>
      setSuspension(await openCentre(), requireMember(register, params.id), params.isSuspended),
  }),
  members_topUp: defineAction({
    summary: 'Issues points to a household for cash that it has paid.',
    scope: 'bank',
    isStable: true,
    params: one.extend({ amount: money, reference: paymentReference }),
    needsPassword: true,
    describe: (params) => `${describeOne(params)}: ${params.amount}`,
    run: topUpInCash,
  }),
  members_endMeter: defineAction({
    summary: "Ends a household's meter with its last reading.",
    scope: 'members',
    params: one.extend(registers),
    needsPassword: true,
    describe: describeOne,
    run: (office, { id: member, ...last }) => endMemberMeter(office, member, last),
  }),
};

export const membersRoutes = { ...registerRoutes, ...homeRoutes };

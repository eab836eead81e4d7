// The view "Grid operator": the conversation with Austrian grid operators over EDA's mailbox.
import { z } from 'zod';
import { loadEda } from '../../eda/load.js';
import { setUpForm } from '../../eda/setUpForm.js';
import { nameSource } from '../../inbox/sources.js';
import { findEdaSettings, readLists } from '../../register/edaTables.js';
import { MAX_FIELD_CHARS } from '../../register/limits.js';
import type { Office } from '../../register/office.js';
import { tryJobs } from '../background/schedule.js';
import { defineAction, defineQuery } from '../route.js';
import { memberId } from './fields.js';

const MAX_POINTS = 1000;

const noParams = z.strictObject({});
const point = z.string().max(MAX_FIELD_CHARS).describe('The number of a metering point.');
const requestForm = z.strictObject({
  point,
  kind: z.enum(['register', 'factor', 'end', 'values']),
  day: z.iso
    .date()
    .optional()
    .describe('The first day; for `end`, the last. Left out, it is that of the offer.'),
  percent: z.number().optional().describe('The participation factor, in whole percent.'),
  gridOperator: z
    .string()
    .max(MAX_FIELD_CHARS)
    .optional()
    .describe("The answer to the point's `question` in `eda_points`."),
});
const adoptionForm = z.strictObject({
  point,
  member: memberId
    .optional()
    .describe('The `id` of the member who gets the days that nobody holds.'),
  memberName: z
    .string()
    .max(MAX_FIELD_CHARS)
    .optional()
    .describe('Without `member`, adds a member of this name, who gets those days.'),
});

/** The mailbox's job reads the answers, and then sends what is due. */
async function exchangeMail(office: Office): Promise<void> {
  const { source } = (await loadEda()).readEdaSettings(office.register);
  await tryJobs(office, [nameSource(source)]);
}

export const edaRoutes = {
  eda_get: defineQuery({
    summary: 'Returns the set-up of EDA without its password, and the requests.',
    scope: 'data',
    params: noParams,
    async run({ register }) {
      const { listRequestRows, showSetUp } = await loadEda();
      const source = findEdaSettings(register)?.source;
      const times = Object.values(readLists(register)).map(({ createdMs }) => createdMs);
      return {
        settings: showSetUp(register),
        /** The name of the background job that reads the mailbox and sends the requests. */
        job: source === undefined ? undefined : nameSource(source),
        /** When the oldest of the grid operators' lists was made. */
        listMs: times.length > 0 ? Math.min(...times) : undefined,
        requests: listRequestRows(register),
      };
    },
  }),
  eda_points: defineQuery({
    summary: "Lists each point's state at the grid operator, its offers, and any difference.",
    scope: 'members',
    params: z.strictObject({ member: memberId.optional() }),
    async run({ register }, { member }) {
      const eda = findEdaSettings(register) && (await loadEda());
      return { points: register.read(() => eda?.listPointRows(register, member) ?? []) };
    },
  }),
  eda_setUp: defineAction({
    summary:
      "Saves the community's identifiers and EDA's mailbox, and requests the list of points.",
    scope: 'settings',
    params: setUpForm,
    isLong: true,
    needsPassword: true,
    describe: ({ imapHost, smtpHost }) => `${imapHost} ${smtpHost}`,
    async run(office, form) {
      await (await loadEda()).setUpEda(office.register, form);
      await exchangeMail(office);
    },
  }),
  eda_turnOff: defineAction({
    summary:
      'Ends the conversation over EDA; points that wait return to the register from tomorrow.',
    scope: 'settings',
    params: noParams,
    needsPassword: true,
    describe: () => '',
    run: async ({ register }) => (await loadEda()).turnOffEda(register),
  }),
  eda_requestList: defineAction({
    summary: "Requests the list of the community's points from each grid operator.",
    scope: 'data',
    params: noParams,
    isLong: true,
    describe: () => '',
    async run(office) {
      const [{ register }, { queueListRequests, readEdaSettings }] = [office, await loadEda()];
      register.transact(() => queueListRequests(register, readEdaSettings(register)));
      await exchangeMail(office);
    },
  }),
  eda_request: defineAction({
    summary: 'Requests what `eda_points` offers; with any error, it requests nothing.',
    scope: 'members',
    params: z.strictObject({ requests: z.array(requestForm).min(1).max(MAX_POINTS) }),
    isLong: true,
    changesValues: true,
    needsPassword: ({ requests }) => requests.some(({ kind }) => kind !== 'values'),
    describe: ({ requests }) => `requests: ${requests.length}`,
    async run(office, { requests }) {
      (await loadEda()).queueRequests(office.register, requests);
      await exchangeMail(office);
    },
  }),
  eda_dismiss: defineAction({
    summary: 'Withdraws a request that has not left, or puts away one that has gone wrong.',
    scope: 'members',
    params: z.strictObject({ id: z.int().positive().describe('From `eda_get`.') }),
    describe: ({ id }) => `request ${id}`,
    run: async ({ register }, { id }) => (await loadEda()).dismissRequest(register, id),
  }),
  eda_adopt: defineAction({
    summary: "Takes the grid operator's dates and factors of points into the register.",
    scope: 'members',
    params: z.strictObject({ points: z.array(adoptionForm).min(1).max(MAX_POINTS) }),
    isLong: true,
    changesValues: true,
    needsPassword: true,
    describe: ({ points }) => `points: ${points.length}`,
    run: async ({ register }, { points }) => (await loadEda()).adoptPoints(register, points),
  }),
  eda_removePoint: defineAction({
    summary: 'Removes a point that waits for its registration, or was refused.',
    scope: 'members',
    params: z.strictObject({ point }),
    needsPassword: true,
    describe: () => '',
    run: async ({ register }, params) => (await loadEda()).removePending(register, params.point),
  }),
};

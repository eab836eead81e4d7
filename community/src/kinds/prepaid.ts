// A community whose households trade in a prepaid market, and whose invoices follow from the chain.
import { findLocalDay } from '../../../bills/src/sharing/calendar.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { findClosedRun } from '../invoices/runTable.js';
import { parseSpan } from '../invoices/span.js';
import { findAheadMs, readPrepaidAccount, readPrepaidEnergy } from '../memberData/prepaid.js';
import { listPrepaidPrices } from '../memberData/prices.js';
import { fetchPrepaidSpareHours } from '../memberData/spareHours.js';
import { closePrepaidRun, findFirstUnbilledDay, rehearsePrepaidRun } from '../prepaid/run.js';
import { prepareRedraft } from '../prepaid/redraft.js';
import { readCommunity } from '../register/community.js';
import { holdBooks } from '../sharing/lock.js';
import { type CloseResult, type CommunityKind, EMPTY_OVERVIEW } from './kind.js';
import { NO_RUNS_ON_CHAIN } from '../sharing/chainRuns.js';
import { openStatements } from '../prepaid/proofs.js';
import { ignorePruned } from '../../../core/src/errors.js';

export const PREPAID: CommunityKind = {
  isSharing: false,
  findFirstOpenDay: async (office) =>
    findFirstUnbilledDay(office, await office.client.call('chain_parameters', {})),
  // Its runs are only in the register.
  findRunsOnChain: async () => NO_RUNS_ON_CHAIN,
  rehearse: rehearsePrepaidRun,

  async close(office, wish) {
    const { lastDay } = parseSpan(wish);
    return holdBooks(office.register, async (): Promise<CloseResult> => {
      const run = findClosedRun(office.register, lastDay);
      if (run !== undefined) return { run, outcome: 'unchanged' };
      return { run: await closePrepaidRun(office, wish), outcome: 'closed' };
    });
  },

  listBilledRuns: (_, { document }) => [document.run],
  isFinal: () => false,
  async prepareReissue(office, run) {
    const redraft = await prepareRedraft(office, run);
    return () => ({ redraft, findings: [] });
  },

  async openProofs(office, run) {
    const load = openStatements(office, run);
    return async ({ member }) => {
      const loaded = await load(member);
      return loaded && { kind: 'statement', statement: loaded.statement };
    };
  },

  async readMemberOverview({ register, client, member: { account } }, chain) {
    if (account === '') return EMPTY_OVERVIEW;
    const [own, { zone }] = [{ client, chain, account }, readCommunity(register)];
    return {
      ...(await readPrepaidAccount(own, zone, register)),
      prices: await listPrepaidPrices(own, zone),
    };
  },

  async readMemberEnergy({ register, client, member: { account } }, days) {
    if (account === '') throw new ExplainedError('NOT_READY', explain('errors.prepaid.noAccount'));
    const chain = await client.call('chain_parameters', {});
    const { zone } = readCommunity(register);
    return readPrepaidEnergy({ client, chain, account }, { ...days, zone });
  },

  async findSpareHours({ register, client }) {
    const chain = await client.call('chain_parameters', {});
    if (chain.at.height === '0') return undefined;
    const { zone } = readCommunity(register);
    const aheadMs = findAheadMs(chain);
    const { time } = await client.call('chain_header', { height: chain.at.height });
    const yesterday = findLocalDay(zone, Number(time) + aheadMs) - 1;
    return fetchPrepaidSpareHours({ register, client, zone, aheadMs }, yesterday).catch(
      ignorePruned,
    );
  },
};

// Shows how long the nodes keep households' data, and proposes other periods.
import { z } from 'zod';
import { CONSENSUS_RANGES } from '../../../../core/src/params.js';
import { fetchFirstWholeDay, fetchHistory } from '../../register/history.js';
import { explainRetention, fetchWallMs, findExpiryDelay, checkPeriods } from '../retention.js';
import { defineAction, defineQuery } from '../route.js';
import { formatDay } from '../../../../bills/src/sharing/calendar.js';
import { readCommunity } from '../../register/community.js';
import { submitTx } from '../../../../operator/src/signing/submit.js';

const days = z.int().min(0).max(CONSENSUS_RANGES.centreRetentionDays.max);
const periods = z.strictObject({
  centreDays: days.describe('Days on the centre; 0: for good.'),
  nodeDays: days.describe('Days on other nodes; 0: for good.'),
});

export const retentionRoutes = {
  retention_get: defineQuery({
    summary: "Says how long the nodes keep old blocks, and where the centre's history begins.",
    scope: 'settings',
    params: z.strictObject({}),
    async run(office) {
      const { register, client } = office;
      const { centreDays, nodeDays } = await fetchHistory(client);
      const day = await fetchFirstWholeDay(client, readCommunity(register).zone);
      return {
        centreDays,
        nodeDays,
        /** Absent while nothing has expired. */
        firstDay: day === 0 ? undefined : formatDay(day),
        delay: await findExpiryDelay(office),
      };
    },
  }),
  retention_preview: defineQuery({
    summary: 'Says what other retention periods would delete.',
    scope: 'settings',
    params: periods,
    async run(office, given) {
      await checkPeriods(office, given);
      return explainRetention(given, await fetchWallMs(office.client));
    },
  }),
  retention_propose: defineAction({
    summary: 'Proposes other retention periods to the validators.',
    scope: 'settings',
    params: periods,
    needsPassword: true,
    describe: ({ centreDays, nodeDays }) => `centre ${centreDays}, others ${nodeDays}`,
    async run(office, given) {
      await checkPeriods(office, given);
      const body = { market: '', ...given };
      await submitTx(await office.openCentre(), { kind: 'retention', body }, { wait: true });
    },
  }),
};

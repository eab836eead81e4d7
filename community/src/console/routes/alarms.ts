// The alarms that homes have reported about their bills.
import { z } from 'zod';
import { accountIn } from '../../../../core/src/ids.js';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { checkAlarms, fetchFinding } from '../../members/alarms.js';
import { Download, defineAction, defineQuery } from '../route.js';

export const alarmRoutes = {
  alarms_list: defineQuery({
    summary: 'Lists the households that dispute a bill, and repeats the check of each.',
    scope: 'members',
    params: z.strictObject({}),
    isLong: true,
    run: checkAlarms,
  }),
  alarms_finding: defineAction({
    summary: "Downloads the proof of a household's alarm, for `busbar verify`.",
    scope: 'members',
    params: z.strictObject({
      account: z
        .string()
        .max(100)
        .refine((text) => accountIn(text) !== undefined)
        .describe("The household's account."),
    }),
    // The proof holds the household's readings and bids.
    needsPassword: true,
    describe: ({ account }) => account,
    async run({ client }, { account }) {
      const text = await fetchFinding(client, account);
      if (text === undefined)
        throw new ExplainedError('NOT_FOUND', explain('errors.console.noFinding'));
      return new Download('finding.json', 'application/json', new TextEncoder().encode(text));
    },
  }),
};

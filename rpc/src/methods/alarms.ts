// home_reportAlarm, home_alarms: a home tells the centre's operator that it disputes a bill
// (joining 1.7). The node keeps the reports in memory only, and a home repeats its own.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import {
  HOME_MAX_FINDING_BYTES,
  MAX_KEPT_FINDING_BYTES,
  MAX_REPORTED_DIFFERENCES,
} from '../../../core/src/alarmLimits.js';
import { FORMER_CENTRES } from '../../../state/src/centres/tables.js';
import { ACCOUNTS } from '../../../state/src/schema.js';
import { account, accountText, flag, integer, list, signed } from './forms.js';
import { method } from './method.js';
import { keptFor } from './read.js';

const difference = z.object({
  subject: z.string().max(40).describe('what differs, as in `my_alarms` of a home'),
  expected: signed('the right value, or the limit'),
  found: signed('the value on the chain'),
  isLimit: flag('true: `expected` is a limit that `found` passes'),
  startMs: integer('start of the delivery period, chain ms').optional(),
});

const alarm = z.object({
  differences: z.array(difference).max(MAX_REPORTED_DIFFERENCES).describe('the first few'),
  finding: z
    .string()
    .max(HOME_MAX_FINDING_BYTES)
    .describe('the text of the file that `busbar verify` takes; absent if it is too large')
    .optional(),
});

type KeptAlarm = z.output<typeof alarm> & { readonly sinceMs: bigint };

/** By the printed account, oldest first. Only an admitted household has an entry. */
const findAlarms = keptFor(() => new Map<string, KeptAlarm>());

const sumFindings = (alarms: Iterable<KeptAlarm>): number =>
  [...alarms].reduce((sum, { finding = '' }) => sum + finding.length, 0);

export const alarmMethods = {
  home_reportAlarm: method({
    scope: 'trade',
    household: true,
    forHomes: 'same',
    summary:
      "Reports a household's alarm about its bills to this node's operator, off the chain, or " +
      'withdraws it. A restart of the node drops all reports.',
    params: z.strictObject({
      account: account("the household; it must be the caller's own"),
      alarm: alarm.nullable().describe('replaces the last report; null withdraws it'),
    }),
    result: z.object({
      hasFinding: flag('whether the node now holds a finding of this household'),
    }),
    run(view, params, { session }) {
      const [world, name] = [view.world(), printAccount(params.account)];
      if (!session.accounts.has(name) || world.get(ACCOUNTS, params.account)?.role !== 'prosumer')
        throw new ProtocolError('NOT_ALLOWED', `only the household ${name} can report its alarm`);
      if (!view.roles.includes('centre') && world.entries(FORMER_CENTRES).length > 0)
        throw new ProtocolError('CENTRE_MOVED', 'this node is not the centre: ask the new one');
      const alarms = findAlarms(view);
      if (params.alarm === null) {
        alarms.delete(name);
        return { hasFinding: false };
      }
      const { differences, finding } = params.alarm;
      const kept = { differences, sinceMs: alarms.get(name)?.sinceMs ?? view.chainNowMs() };
      alarms.set(name, kept);
      const hasFinding =
        finding !== undefined &&
        sumFindings(alarms.values()) + finding.length <= MAX_KEPT_FINDING_BYTES;
      if (hasFinding) alarms.set(name, { finding, ...kept });
      return { hasFinding };
    },
  }),
  home_alarms: method({
    scope: 'operate',
    forHomes: 'same',
    summary:
      'Lists the alarms that homes have reported to this node. It has verified none of them.',
    params: z.strictObject({
      findingOf: account('the household whose finding to include').optional(),
    }),
    result: z.object({
      alarms: list(
        alarm.extend({
          account: accountText('the household'),
          sinceMs: integer('when this node first got the report, chain ms'),
        }),
      ),
    }),
    run(view, { findingOf }) {
      const wanted = findingOf && printAccount(findingOf);
      const alarms = [...findAlarms(view)].map(([name, { finding, ...rest }]) => ({
        account: name,
        ...rest,
        ...(name === wanted && finding !== undefined && { finding }),
      }));
      return { alarms };
    },
  }),
};

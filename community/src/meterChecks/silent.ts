// The meters of a prepaid market by their members' names, and whether they report.
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { accountsOf, nameOfHome, pagesOf } from '../../../operator/src/connection/allPages.js';
import type { Office } from '../register/office.js';
import { listMembers } from '../register/members.js';
import { missedBy } from '../members/meterBinding.js';

/** In the order of urgency. */
const METER_STATES = ['silent', 'neverReported', 'waiting', 'reporting', 'ended'] as const;

export interface MeterState {
  readonly account: string;
  /** The member's `id`; undefined for a household that the register lacks. */
  readonly member: number | undefined;
  /** Empty where nobody has named the household. */
  readonly name: string;
  /** Of the meter, as printed. */
  readonly number: string;
  readonly state: (typeof METER_STATES)[number];
  /** Chain time of the newest reading, or of the binding before there is one. */
  readonly lastMs: number;
  readonly importWh: bigint;
  readonly exportWh: bigint;
  /** The newest correction of a long gap; `money` is positive where the household got it. */
  readonly correction?: { readonly fromMs: number; readonly toMs: number; readonly money: bigint };
}

type Reader = Pick<Office, 'register' | 'client'>;

/** The most urgent first. Live meters of a `sharing` market do not report to the chain. */
export async function listMeterStates({ register, client }: Reader): Promise<MeterState[]> {
  const parameters = await client.call('chain_parameters', {});
  if (!parameters.markets.some(takesMeters)) return [];
  const [pages, accounts, { time }] = await Promise.all([
    pagesOf((more) => client.call('meter_list', more)),
    accountsOf(client),
    client.call('node_status', {}),
  ]);
  const chainNames = new Map(accounts.map((one) => [one.account, nameOfHome(one)]));
  const members = new Map(listMembers(register).map((member) => [member.account, member]));
  const hashed = register.all<{ stored: string; number: string }>(
    'SELECT stored, number FROM hashed_meters',
  );
  const numbers = new Map(hashed.map(({ stored, number }) => [stored, number]));
  const all = pages.flatMap(({ meters }) => meters);
  const states = all.flatMap((meter): MeterState[] => {
    if (meter.bound && meter.market === '') return [];
    const { participant: account, number = '', correction } = meter;
    const member = members.get(account);
    const name = member?.name || chainNames.get(account) || '';
    const isLate = missedBy(meter, parameters, BigInt(time)) > 0n;
    const [late, inTime] =
      meter.sequence === '0'
        ? (['neverReported', 'waiting'] as const)
        : (['silent', 'reporting'] as const);
    const reports = isLate ? late : inTime;
    return [
      {
        account,
        member: member?.id,
        name,
        number: numbers.get(number) ?? number,
        state: meter.bound ? reports : 'ended',
        lastMs: Number(meter.endMs),
        importWh: BigInt(meter.importWh ?? 0),
        exportWh: BigInt(meter.exportWh ?? 0),
        ...(correction && {
          correction: {
            fromMs: Number(correction.fromMs),
            toMs: Number(correction.toMs),
            money: BigInt(correction.meteredMoney) - BigInt(correction.estimatedMoney),
          },
        }),
      },
    ];
  });
  const rank = ({ state }: MeterState): number => METER_STATES.indexOf(state);
  return states.sort((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name));
}

/** The meters that have missed a deadline. */
export const listSilentMeters = async (office: Reader): Promise<MeterState[]> =>
  (await listMeterStates(office)).filter(
    ({ state }) => state === 'silent' || state === 'neverReported',
  );

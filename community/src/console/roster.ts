// All members with their state, balance and last bill, in either kind of community.
import { findLocalDay, formatDay } from '../../../bills/src/sharing/calendar.js';
import { type Account, accountsOf, nameOfHome } from '../../../operator/src/connection/allPages.js';
import type { Office } from '../register/office.js';
import { readMemberBalances } from '../ledger/balances.js';
import { listMeterStates, type MeterState } from '../meterChecks/silent.js';
import { computeBalance } from '../prepaid/balances.js';
import { readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { listMembers, type Member } from '../register/members.js';
import { listPendingPoints } from '../register/points.js';
import { chooseKind } from '../kinds/choose.js';

export type MemberState =
  | 'active'
  | 'movedOut'
  | 'notJoined'
  | 'noMeter'
  | 'noData'
  | 'silent'
  | 'neverReported'
  | 'waiting'
  | 'inArrears'
  | 'suspended';

export interface RosterEntry extends Pick<Member, 'number' | 'name' | 'mail' | 'account'> {
  /** Undefined for a household on the chain that the register lacks. */
  readonly id: number | undefined;
  readonly state: MemberState;
  /** The numbers of metering points, or of the meter. */
  readonly meters: readonly string[];
  /** What is open of all documents; positive where the member owes it. */
  readonly openCents: bigint;
  /** The points on a prepaid account, in base units; negative for arrears. */
  readonly points: bigint | undefined;
  /** The sum of the member's documents in their newest run. */
  readonly lastBill: { readonly date: string; readonly cents: bigint } | undefined;
}

interface Hold {
  readonly member: number;
  readonly id: string;
  readonly firstDay: number | undefined;
  readonly lastDay: number | undefined;
  readonly hasValues: number;
}

function readHolds(register: Register): Map<number, Hold[]> {
  const rows = register.all<Hold>(
    `SELECT member, id, firstDay, lastDay, EXISTS (
       SELECT 1 FROM deliveries WHERE deliveries.point = points.point
         AND deliveries.direction = points.direction AND day >= coalesce(firstDay, 0)
     ) AS hasValues FROM points`,
  );
  const byMember = new Map<number, Hold[]>();
  for (const row of rows) if (!byMember.get(row.member)?.push(row)) byMember.set(row.member, [row]);
  return byMember;
}

function computeSharingState(holds: readonly Hold[], today: number): MemberState {
  if (holds.length === 0) return 'noMeter';
  const remaining = holds.filter(({ lastDay = today }) => lastDay >= today);
  if (remaining.length === 0) return 'movedOut';
  const current = remaining.filter(({ firstDay = today }) => firstDay <= today);
  if (current.length === 0) return 'notJoined';
  return current.every(({ hasValues }) => hasValues === 1) ? 'active' : 'noData';
}

function computePrepaidState(account?: Account, meter?: MeterState): MemberState {
  if (account === undefined) return 'notJoined';
  if (account.status === 'suspended') return 'suspended';
  if (meter === undefined) return 'noMeter';
  if (meter.state === 'ended') return 'movedOut';
  if (meter.state !== 'reporting') return meter.state;
  return computeBalance(account) < 0n ? 'inArrears' : 'active';
}

type Bills = Pick<RosterEntry, 'openCents' | 'lastBill'>;
const NO_BILLS: Bills = { openCents: 0n, lastBill: undefined };

function readBills(register: Register): Map<number, Bills> {
  const rows = register.all<Record<'member' | 'day' | 'gross', number>>(
    `SELECT member, max(day) AS day, sum(grossCents) AS gross
     FROM (SELECT member, run FROM documents
       WHERE id IN (SELECT max(id) FROM documents GROUP BY member))
     CROSS JOIN documents USING (member, run) GROUP BY member`,
  );
  const byMember = new Map<number, Bills>();
  for (const { member, day, gross } of rows)
    byMember.set(member, {
      openCents: 0n,
      lastBill: { date: formatDay(day), cents: BigInt(gross) },
    });
  for (const [member, openCents] of readMemberBalances(register))
    byMember.set(member, { ...(byMember.get(member) ?? NO_BILLS), openCents });
  return byMember;
}

/** In the order of the register, and then the households that only the chain knows. */
export async function listRoster(
  office: Pick<Office, 'register' | 'client'>,
): Promise<RosterEntry[]> {
  const { register, client } = office;
  const { isSharing } = await chooseKind(office);
  const [chainAccounts, states] = isSharing
    ? [[], []]
    : await Promise.all([accountsOf(client), listMeterStates(office)]);
  const accounts = new Map(chainAccounts.map((one) => [one.account, one]));
  // A household's present meter is listed before those that have ended.
  const meters = new Map(states.toReversed().map((meter) => [meter.account, meter]));
  const describeHome = (account: string) => {
    const [found, meter] = [accounts.get(account), meters.get(account)];
    return {
      state: computePrepaidState(found, meter),
      meters: meter ? [meter.number] : [],
      points: found && computeBalance(found),
    };
  };
  const today = findLocalDay(readCommunity(register).zone, register.now());
  const [holds, bills] = [readHolds(register), readBills(register)];
  const describeHolder = (member: number) => {
    const [own = [], pending] = [holds.get(member), listPendingPoints(register, member)];
    const state = computeSharingState(own, today);
    const isWaiting = pending.length > 0 && (state === 'noMeter' || state === 'movedOut');
    return {
      state: isWaiting ? ('notJoined' as const) : state,
      points: undefined,
      meters: [...new Set([...own.map(({ id }) => id), ...pending])],
    };
  };
  const members = listMembers(register).map(({ id, number, name, mail, account }) => ({
    id,
    number,
    name,
    mail,
    account,
    ...(bills.get(id) ?? NO_BILLS),
    ...(isSharing ? describeHolder(id) : describeHome(account)),
  }));
  const known = new Set(members.map(({ account }) => account));
  const others = chainAccounts
    .filter(({ role, account }) => role === 'prosumer' && !known.has(account))
    .map((home) => ({
      id: undefined,
      number: '',
      name: nameOfHome(home),
      mail: '',
      account: home.account,
      ...NO_BILLS,
      ...describeHome(home.account),
    }));
  return [...members, ...others];
}

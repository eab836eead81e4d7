// The alarms that homes have reported to the centre (docs/operators/disputed-bill.md). A report is
// only a household's claim until its finding has been repeated here.
import { join } from 'node:path';
import { type Difference, SUBJECTS, type Subject } from '../../../client/src/audit/difference.js';
import type {
  FindingVerdict,
  ShownDifferences,
} from '../../../client/src/verify/findingVerdict.js';
import { loadOptions } from '../../../node/src/config.js';
import { readGenesisJson } from '../../../operator/src/genesis/genesisFile.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';
import { listMembers } from '../register/members.js';
import type { Office } from '../register/office.js';

type Report = ResultOf<'home_alarms'>['alarms'][number];

export interface NamedReport extends Report {
  /** The member's `id`; undefined for a household that the register lacks. */
  readonly member: number | undefined;
  /** The account, unless the register has a name. */
  readonly name: string;
}

export interface HomeAlarm extends Pick<NamedReport, 'account' | 'member' | 'name'> {
  /** When the node first got the report, in chain ms. */
  readonly sinceMs: number;
  /** Undefined if the report came without a finding. */
  readonly verdict: FindingVerdict | undefined;
  /** What the home says, which nothing verifies. */
  readonly claimed: ShownDifferences;
}

export async function listAlarmReports({
  register,
  client,
}: Pick<Office, 'register' | 'client'>): Promise<NamedReport[]> {
  const { alarms } = await client.call('home_alarms', {});
  const members = alarms.length === 0 ? [] : listMembers(register);
  return alarms.map((report) => {
    const member = members.find(({ account }) => account === report.account);
    return { member: member?.id, name: member?.name || report.account, ...report };
  });
}

export async function fetchFinding(
  client: RpcClient,
  account: string,
): Promise<string | undefined> {
  const { alarms } = await client.call('home_alarms', { findingOf: account });
  return alarms.find((one) => one.account === account)?.finding;
}

/** A newer home may name subjects that this release lacks. */
const readDifferences = ({ differences }: Report): Difference[] =>
  differences
    .filter(({ subject }) => Object.hasOwn(SUBJECTS, subject))
    .map(({ subject, expected, found, isLimit, startMs }) => ({
      subject: subject as Subject,
      expected: BigInt(expected),
      found: BigInt(found),
      ...(isLimit && { isLimit }),
      ...(startMs !== undefined && { startMs: BigInt(startMs) }),
    }));

/** It brings every RPC method and market with it, which an idle console should not hold. */
const loadVerdicts = () => import('../../../client/src/verify/findingVerdict.js');

/** A home must not pass a neighbour's finding off as its own. */
async function judgeReport(
  client: RpcClient,
  account: string,
  genesis: Genesis,
): Promise<FindingVerdict | undefined> {
  const text = await fetchFinding(client, account);
  const { judgeFinding } = await loadVerdicts();
  const verdict = text === undefined ? undefined : await judgeFinding(text, genesis);
  const isOthers = verdict !== undefined && 'height' in verdict && verdict.account !== account;
  return isOthers ? { status: 'notRepeated' } : verdict;
}

export async function checkAlarms(
  office: Pick<Office, 'register' | 'client' | 'config'>,
): Promise<HomeAlarm[]> {
  const { dataDir, genesis: file = join(dataDir, 'genesis.json') } = loadOptions(office.config);
  const genesis = readGenesis(readGenesisJson(file));
  const alarms: HomeAlarm[] = [];
  for (const report of await listAlarmReports(office)) {
    const { account, member, name } = report;
    const { showDifferences } = await loadVerdicts();
    alarms.push({
      account,
      member,
      name,
      sinceMs: Number(report.sinceMs),
      verdict: await judgeReport(office.client, account, genesis),
      claimed: showDifferences(readDifferences(report), genesis),
    });
  }
  return alarms;
}

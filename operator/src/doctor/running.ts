// A node that runs knows best how it is: what `busbar status` and `busbar why` say, and who the
// validators are by now.
import { type ResultOf, type RpcClient } from '../../../rpc/src/client/typedClient.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MIN_TOLERANT_SET } from '../../../core/src/validators.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { addressIn, connectTo } from '../connection/client.js';
import { type PlannedSetting, planSettings } from '../governance/proposeSettings.js';
import type { Seat } from './community.js';
import { readDiagnosis } from './diagnosis.js';
import { type Finding, fault, warning } from './finding.js';
import { judgeNetwork, type NetworkVerdict } from './network.js';
import { DAY_MS } from '../../../core/src/time.js';

export interface Running {
  readonly status: ResultOf<'node_status'>;
  readonly why: ResultOf<'node_why'>;
  readonly seats: readonly Seat[];
  /** That have traded or used energy so far. */
  readonly homes: number;
  /** For how long this node keeps blocks at present; 0: for good. */
  readonly keptDays?: number;
  readonly layout?: string | undefined;
  readonly missing: readonly PlannedSetting[];
  readonly ties: ResultOf<'tie_list'>['ties'];
  /** Absent if the token may not survey the network. */
  readonly network?: NetworkVerdict | undefined;
}

/** A node that is up answers at once, also where it has much to do. */
const PATIENCE_MS = 10_000;

/** undefined: nothing answers there, or what answers is no node. Throws NODE_OUTDATED. */
export async function askRunning(config: string): Promise<Running | undefined> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<undefined>((resolve) => {
    timer = setTimeout(() => resolve(undefined), PATIENCE_MS);
  });
  try {
    const client = connectTo(addressIn(config, undefined));
    const running = await Promise.race([ask(client), late]);
    // The survey waits for ports that do not answer, so it has no part in the time limit.
    const survey = running && (await client.call('node_network', {}).catch(() => undefined));
    return running && { ...running, network: survey && judgeNetwork(survey.machines) };
  } catch (error) {
    if (error instanceof ProtocolError && error.code === 'NODE_OUTDATED') throw error;
    return undefined;
  } finally {
    clearTimeout(timer);
  }
}

async function ask(client: RpcClient): Promise<Running> {
  const [status, why, { validators }, { homes }] = await Promise.all([
    client.call('node_status', {}),
    client.call('node_why', {}),
    client.call('chain_validators', {}),
    client.call('community_totals', { at: ['0'] }),
  ]);
  const seats = validators.map(
    ({ organisation, credit, correct, wrong, greenPpm, status: at }) => ({
      ...{ organisation, credit: Number(credit), greenPpm: Number(greenPpm) },
      ...{ correct: Number(correct), wrong: Number(wrong) },
      suspended: at === 'suspended',
    }),
  );
  const { ties } = await client.call('tie_list', {});
  const { layout } = await client.call('chain_parameters', {});
  const keptDays = computeKeptDays(await client.call('chain_retention', {}));
  const missing = await planSettings(client);
  return { status, why, seats, homes: Number(homes), layout, ties, keptDays, missing };
}

/** What is still needed, such as a month without invoices, prolongs the retention. */
function computeKeptDays({ days, due, hold, firstTime }: ResultOf<'chain_retention'>): number {
  const heldMs = Number(firstTime) < Number(due) ? Number(due) - Number(hold.since) : 0;
  return Number(days) + Math.max(0, heldMs) / DAY_MS;
}

const BUGS = new Set(['PERIOD_PARKED', 'MARKET_PAUSED', 'OWN_FAULT', 'STEP_SUCCEEDS']);
const BUG_NEXT = 'delete nothing; see docs/operators/parked-periods.md';

const TIE_TROUBLES: Readonly<Record<string, string>> = {
  paused: 'the other chain has newer rules',
  frozen: 'the other chain signed two histories',
};

export function listTieFindings({ ties }: Pick<Running, 'ties'>): readonly Finding[] {
  return ties
    .filter(({ status }) => status in TIE_TROUBLES)
    .map(({ tie, status }) => {
      const what = `the tie ${tie} is ${status}: ${TIE_TROUBLES[status]}`;
      return warning('running', what, 'see docs/operators/ties.md');
    });
}

export const runningFindings = (running: Running): readonly Finding[] => [
  ...listChainFindings(running),
  ...listTieFindings(running),
  ...listNetworkFindings(running),
];

export const hasOutage = ({ why }: Running): boolean =>
  readDiagnosis(why).isStopped || why.diagnosis.cause?.code === 'missing';

function listNetworkFindings(running: Running): readonly Finding[] {
  const { network, seats } = running;
  if (network === undefined) return [];
  // With fewer validators every one is needed anyway. That, or an outage, is another finding.
  const isSaid = seats.length < MIN_TOLERANT_SET || hasOutage(running);
  const what = isSaid || network.survivesAny ? undefined : network.summary;
  return network.linkAdvice.map((advice) =>
    warning(
      'addresses',
      what ? formatEnglish(what) : 'the connections between the machines can be improved',
      formatEnglish(advice),
    ),
  );
}

/** The first cause also names the state. An upgrade that is ahead is no fault. */
function listChainFindings({ why }: Running): readonly Finding[] {
  const { isStopped, summary, causes } = readDiagnosis(why);
  return causes
    .filter(({ code }) => code !== 'upgrade')
    .map(({ code, detail }, index) => {
      const next = BUGS.has(code) ? BUG_NEXT : 'see docs/operators/troubleshooting.md';
      if (index > 0) return warning('running', `${code}: ${detail}`, next);
      return (isStopped ? fault : warning)('running', `${code}: ${detail} (${summary})`, next);
    });
}

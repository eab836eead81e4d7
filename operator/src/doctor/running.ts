// A node that runs knows best how it is: what `busbar status` and `busbar why` say, and who the
// validators are by now.
import {
  createClient,
  type ResultOf,
  type RpcClient,
} from '../../../rpc/src/client/typedClient.js';
import { addressIn } from '../connection/client.js';
import type { Seat } from './community.js';
import { type Finding, fault, warning } from './finding.js';

export interface Running {
  readonly status: ResultOf<'node_status'>;
  readonly why: ResultOf<'node_why'>;
  readonly seats: readonly Seat[];
  /** That have traded or used energy so far. */
  readonly homes: number;
  readonly ties: ResultOf<'tie_list'>['ties'];
}

/** A node that is up answers at once, also where it has much to do. */
const PATIENCE_MS = 10_000;

/** undefined: nothing answers there, or what answers is no node. */
export async function askRunning(config: string): Promise<Running | undefined> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<undefined>((resolve) => {
    timer = setTimeout(() => resolve(undefined), PATIENCE_MS);
  });
  try {
    return await Promise.race([ask(createClient(addressIn(config, undefined))), late]);
  } catch {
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
  // The running node may be of a release without ties.
  const { ties } = await client.call('tie_list', {}).catch(() => ({ ties: [] }));
  return { status, why, seats, homes: Number(homes), ties };
}

/** These say what the node waits for, and what is ahead: nothing is wrong with either. */
const QUIET: ReadonlySet<string> = new Set(['upgrade', 'work']);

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
];

function listChainFindings({ status, why }: Running): readonly Finding[] {
  const isWell = !why.blocked && status.degraded.length === 0 && status.trouble === undefined;
  // The last cause is what the node waits for now.
  const causes = why.causes.slice(0, -1).filter(({ code }) => !QUIET.has(code));
  if (isWell && causes.length === 0) return [];
  const weigh = why.blocked ? fault : warning;
  const next = 'see docs/operators/troubleshooting.md';
  if (causes.length === 0) return [weigh('running', 'the chain is not producing blocks', next)];
  return causes.map(({ code, detail }) =>
    weigh('running', `${code}: ${detail}`, BUGS.has(code) ? BUG_NEXT : next),
  );
}

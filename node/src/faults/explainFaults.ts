// What `why` says about bugs in the state machine: parked periods, paused markets, blocks that
// cannot be made, and validators that disagree about a step (consensus 5b).
import {
  listParkedPeriods,
  listPausedMarkets,
  type ParkedPeriod,
} from '../../../rpc/src/methods/parked.js';
import type { WhyView } from '../../../rpc/src/methods/view.js';
import { toHex } from '../../../core/src/bytes.js';
import { PAUSE_AT_PARKED_PERIODS } from '../../../core/src/limits.js';
import { supports } from '../../../core/src/rules.js';
import { describeUnit } from '../../../state/src/containment/fault.js';
import type { RunningParts } from '../parts.js';

type Causes = WhyView['causes'];
type Parts = Pick<RunningParts, 'executor' | 'faults'>;

/** Digits of a proposal's id by which `busbar approve` finds it. */
const ID_DIGITS = 12;

function describePeriods(market: string, periods: readonly ParkedPeriod[], first: ParkedPeriod) {
  if (market === '')
    return 'the step "expire" hit a bug and is parked, so old records are not deleted';
  const start = new Date(Number(first.start)).toISOString();
  const which = `period ${first.period} (${start})`;
  const subject =
    periods.length === 1
      ? `${which} of market ${market} is parked`
      : `${periods.length} periods of market ${market} are parked, first ${which}`;
  return `${subject}: step ${first.step} (part ${first.part}) hit a bug. No money is lost`;
}

function adviseOn(market: string, periods: readonly ParkedPeriod[]): string {
  const waiting = periods.filter(({ status }) => status === 'parked');
  if (waiting.length === 0)
    return (
      'The validators have voted; an unwind runs once the deadline for meter readings has ' +
      'passed'
    );
  const [open] = waiting.flatMap(({ proposals }) => proposals);
  if (open !== undefined)
    return (
      `Vote on the open ${open.kind} proposal: busbar approve ` +
      `${toHex(open.id).slice(0, ID_DIGITS)}`
    );
  const retry =
    'Save the case with busbar parked export FILE and report the bug. After the validators are ' +
    `updated, run busbar parked retry ${market === '' ? '--expire' : market}`;
  return market === '' ? retry : `${retry}; if there is no fix, run busbar parked unwind ${market}`;
}

/** One cause for each market with parked periods, and one for each paused market. */
export function explainParking({ executor }: Parts): Causes {
  const { chain, parent } = executor.at;
  const world = executor.world();
  const all = listParkedPeriods(world, chain, parent.timeMs);
  const firsts = all.filter(({ market }, i) => market !== all[i - 1]?.market);
  const parked = firsts.map((first) => {
    const { market } = first;
    const periods = all.filter((one) => one.market === market);
    const detail = `${describePeriods(market, periods, first)}. ${adviseOn(market, periods)}`;
    return { code: 'PERIOD_PARKED', detail };
  });
  const paused = listPausedMarkets(world, chain).map((market) => ({
    code: 'MARKET_PAUSED',
    detail:
      `market ${market} takes no new orders while ${PAUSE_AT_PARKED_PERIODS} or more of its ` +
      'periods are parked. Retry or unwind them; busbar parked lists them',
  }));
  return [...parked, ...paused];
}

/** Explains the code OWN_FAULT of a running node. */
export function explainOwnFault({ faults }: Parts): string {
  const place = faults.blocking === undefined ? '' : ` in ${describeUnit(faults.blocking.unit)}`;
  return (
    `this program hits a bug${place}, so this node can neither propose the next block nor vote ` +
    'for it. The stored data is intact: delete nothing. If other nodes run a newer version, ' +
    'install it. Otherwise save the case with busbar parked export FILE and report the bug; ' +
    'the chain continues once more than two thirds of the validators run a version that fixes ' +
    'it'
  );
}

/** The wait of consensus 5b.3b, on a node where the step succeeds or where it fails. */
export function explainDisagreement({ executor, faults }: Parts, isBlocked: boolean): Causes {
  const code = 'STEP_SUCCEEDS';
  const advice =
    'Compare busbar status on all validators and update those with the older program; the ' +
    'chain continues once more than two thirds agree. Delete nothing';
  if (faults.objection !== undefined) {
    const step = describeUnit({ kind: 'step', due: faults.objection });
    const detail =
      `a proposed block parks ${step}, which succeeds on this node, so this node does not vote ` +
      `for it: the validators run different versions. ${advice}`;
    return [{ code, detail }];
  }
  const unit = (faults.failedStep ?? faults.blocking)?.unit;
  if (!isBlocked || unit?.kind !== 'step' || !supports(executor.at.chain.version, 'parksSteps'))
    return [];
  const detail =
    `${describeUnit(unit)} fails on this node, and no quorum has voted to park it. Unless ` +
    'validators are missing, the step succeeds on the others, which means that they run ' +
    `different versions. ${advice}`;
  return [{ code, detail }];
}

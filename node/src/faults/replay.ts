// Runs the parked periods of a state, and the blocks that come next, with this program and in
// memory only. It shows a bug's stack trace, or that an update has fixed it (consensus 5b.6).
import type { ChainMs } from '../../../core/src/amount.js';
import { runBoundaries } from '../../../state/src/boundary/run.js';
import { nextDue } from '../../../state/src/boundary/cursor.js';
import {
  attributeTo,
  catchFault,
  type Fault,
  type Unit,
} from '../../../state/src/containment/fault.js';
import { type OnWrite, Supervisor } from '../../../state/src/containment/supervisor.js';
import { networkOf } from '../../../state/src/draw.js';
import { isParked } from '../../../state/src/parking/hold.js';
import { PARKED } from '../../../state/src/parking/tables.js';
import type { PeriodKey } from '../../../state/src/schema.js';
import { buildBlock, nextAt, type StateAt } from '../../../state/src/transition.js';
import { World } from '../../../state/src/world.js';
import { present } from '../../../core/src/assert.js';

export interface Write {
  readonly unit: Unit;
  readonly table: string;
  readonly index: number;
}

export interface PeriodReplay extends PeriodKey {
  /** waits: an unwind before the reading deadline. not reached: a bug outside the steps. */
  readonly result: 'succeeds' | 'fails' | 'waits' | 'not reached';
  readonly fault: Fault | undefined;
  readonly writes: readonly Write[];
}

export interface BlockReplay {
  readonly height: bigint;
  /** parks: the block is made, and parks steps that were not parked before. */
  readonly result: 'succeeds' | 'parks' | 'fails';
  readonly faults: readonly Fault[];
  readonly writes: readonly Write[];
}

const NO_LIMITS = { maxSteps: Number.POSITIVE_INFINITY, maxWork: Number.POSITIVE_INFINITY };

const isSamePeriod = (a: PeriodKey, b: PeriodKey): boolean =>
  a.market === b.market && a.period === b.period;

/** Runs all parked periods as after an approved vote, with the steps that they have missed. */
export function replayParked(
  at: StateAt,
  { remedy, timeMs }: { readonly remedy: 'retry' | 'unwind'; readonly timeMs: ChainMs },
): PeriodReplay[] {
  const writes = new Map<string, Write[]>();
  const identify = ({ market, period }: PeriodKey): string => `${market}/${period}`;
  const onWrite: OnWrite = (unit, write) => {
    if (unit.kind === 'step') writes.get(identify(unit.due))?.push({ unit, ...write });
  };
  const supervisor = new Supervisor(at, { checksUnits: true, boundsTxs: false, onWrite });
  const { world } = supervisor;
  const parked = [...world.entries(PARKED)];
  if (parked.length === 0) return [];
  for (const { key, value } of parked) {
    const status = value.unwinding !== undefined ? 'unwind' : key.market === '' ? 'retry' : remedy;
    world.set(PARKED, key, { ...value, status });
    writes.set(identify(key), []);
  }
  let failed: ReturnType<typeof runBoundaries>['parked'] = [];
  const outside = catchFault(() => {
    try {
      const { timeMs: parentMs, beacon } = at.parent;
      const span = { parentMs, beacon, timeMs, limits: NO_LIMITS };
      failed = runBoundaries(supervisor, at.chain, span).parked;
    } catch (cause) {
      throw attributeTo({ kind: 'block', phase: 'open' }, cause);
    }
  });
  return parked.map(({ key }) => {
    const fault = failed.find(({ due }) => isSamePeriod(due, key))?.fault;
    const stuck = outside !== undefined ? 'not reached' : fault !== undefined ? 'fails' : 'waits';
    const result = isParked(world, key) ? stuck : 'succeeds';
    const cause = result === 'not reached' ? outside : fault;
    return { ...key, result, fault: cause, writes: writes.get(identify(key)) ?? [] };
  });
}

/**
 * Builds blocks without transactions until no step is due at `timeMs` or one hits a bug, and
 * reports the last of them. `from` is used up.
 */
export function replayNextBlocks(from: StateAt, timeMs: ChainMs): BlockReplay {
  const centre = present(networkOf(new World(from.base)).centres[0], 'a chain has a centre');
  let writes: Write[] = [];
  const onWrite: OnWrite = (unit, write) => {
    // A block that hits a bug is built twice; only the last pass is kept.
    if (unit.kind === 'block' && unit.phase === 'open' && write.index === 0) writes = [];
    writes.push({ unit, ...write });
  };
  const request = { round: 0, proposer: centre.publicKey, parentCertificate: new Uint8Array(0) };
  for (let at = from, time = timeMs; ; time = (time + 1n) as ChainMs) {
    const height = at.parent.height + 1n;
    let faults: readonly Fault[] = [];
    let isLast = true;
    const blocking = catchFault(() => {
      const empty = { timeMs: time, candidates: [], verify: () => false, onWrite };
      const built = buildBlock(at, { ...request, ...empty });
      faults = built.faults;
      at = nextAt(at, built);
      isLast = built.block.systemTxs.length === 0 || !hasStepsLeft(at);
    });
    if (blocking !== undefined) return { height, result: 'fails', faults: [blocking], writes };
    if (faults.length > 0) return { height, result: 'parks', faults, writes };
    if (isLast) return { height, result: 'succeeds', faults, writes };
  }
}

function hasStepsLeft({ base, chain, parent: { timeMs } }: StateAt): boolean {
  try {
    return nextDue(new World(base), chain, { parentMs: timeMs, upTo: timeMs }) !== undefined;
  } catch {
    // The next block meets the same bug and reports it.
    return true;
  }
}

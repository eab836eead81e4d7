// `busbar parked replay`: runs an exported case with this program and prints the result of each
// parked period and of the next block.
import { type ChainMs, largest } from '../../../core/src/amount.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { describeCause } from '../../../node/src/faults/faultLog.js';
import { replayNextBlocks, replayParked, type Write } from '../../../node/src/faults/replay.js';
import { loadState, readTrailer } from '../../../node/src/faults/replayFile.js';
import { describeUnit, type Fault } from '../../../state/src/containment/fault.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { programVersion } from '../../../operator/src/installation.js';
import {
  type JsonOption,
  printJson,
  printLine,
  ReportedFailure,
} from '../../../platform/src/print.js';

interface ReplayOptions extends JsonOption {
  readonly trace?: boolean;
  readonly unwind?: boolean;
}

const RESULTS = {
  succeeds: 'succeeds',
  fails: 'FAILS',
  parks: 'can be made, but a step FAILS and is parked',
  waits: 'waits for its reading deadline; export again after it',
  'not reached': 'not reached: the code around the steps FAILS',
} as const;

function showOutcome(faults: readonly Fault[], writes: readonly Write[], isTraced: boolean) {
  return {
    faults: faults.map((fault) => ({
      where: describeUnit(fault.unit),
      error: describeCause(fault),
    })),
    ...(isTraced && {
      writes: writes.map(({ unit, index, table }) => ({ where: describeUnit(unit), index, table })),
    }),
  };
}

function printOutcome(
  title: string,
  outcome: ReturnType<typeof showOutcome> & { readonly result: keyof typeof RESULTS },
): void {
  const { result, faults, writes = [] } = outcome;
  printLine(`${title}: ${RESULTS[result]}`);
  for (const [i, { where, index, table }] of writes.entries()) {
    if (where !== writes[i - 1]?.where) printLine(`  writes of ${where}`);
    printLine(`    ${index} ${table}`);
  }
  for (const { where, error } of faults)
    for (const line of [`in ${where}`, ...error.split('\n')]) printLine(`  ${line}`);
}

export function replayCase(file: string, options: ReplayOptions): void {
  const trailer = readTrailer(file);
  const genesis = readGenesis(parseJson(trailer.genesis, file, 'GENESIS'));
  const at = loadState(file, trailer.snapshotBytes, genesis);
  const timeMs = largest(BigInt(trailer.timeMs), at.parent.timeMs + 1n) as ChainMs;
  const remedy = options.unwind === true ? 'unwind' : 'retry';
  const isTraced = options.trace === true;
  const periods = replayParked(at, { remedy, timeMs }).map((one) => ({
    market: one.market,
    period: `${one.period}`,
    result: one.result,
    ...showOutcome(one.fault === undefined ? [] : [one.fault], one.writes, isTraced),
  }));
  const { height, result, faults, writes } = replayNextBlocks(at, timeMs);
  const nextBlock = { height: `${height}`, result, ...showOutcome(faults, writes, isTraced) };
  const ok = [...periods, nextBlock].every((one) => one.faults.length === 0);
  const [program, exportedBy] = [programVersion(), trailer.program];
  if (options.json === true) printJson({ ok, program, exportedBy, remedy, periods, nextBlock });
  else {
    printLine(`state of block ${at.parent.height}, rules version ${at.chain.version}`);
    printLine(`exported by busbar ${exportedBy}, replayed by busbar ${program}`);
    if (periods.length === 0) printLine('no period is parked');
    for (const { market, period, ...outcome } of periods) {
      const subject = market === '' ? 'retry of expire' : `${remedy} of market ${market}`;
      printOutcome(`${subject}, period ${period}`, outcome);
    }
    printOutcome(`block ${height}`, nextBlock);
  }
  if (!ok)
    throw new ReportedFailure(
      'CHECK_FAILED',
      `busbar ${program} hit a bug during the replay: see the output above`,
    );
}

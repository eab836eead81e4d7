// OpenDSS itself behind the interface of the sweep. It reads the script and names the customers,
// so it takes feeders that the sweep refuses; each step is a snapshot, with the script's controls.
import { resolve } from 'node:path';
import { assert } from '../../../../core/src/assert.js';
import { MAX_FLOW_ITERATIONS } from '../../../../core/src/limits.js';
import { Files } from '../dss/files.js';
import type { Band, Demand, FaultLevel, Feeder, Flow, Profile, Script } from '../feeder.js';
import { diverges, TOLERANCE, WIDE_BAND } from '../feeder.js';
import { powerIn } from '../shape.js';
import { Program } from './program.js';

interface Description extends Pick<Feeder, 'customers' | 'buses' | 'branches'> {
  readonly generators: readonly Profile[];
}

function flowOf(bytes: Buffer, { customers, buses, branches }: Description): Flow {
  // A copy: the frame may begin at any byte.
  const numbers = new Float64Array(new Uint8Array(bytes).buffer);
  let at = 0;
  const next = (count: number): Float64Array => numbers.subarray(at, (at += count));
  const [sourceKw = 0, sourceKvar = 0, lossKw = 0] = next(3);
  const flow = {
    ...{ sourceKw, sourceKvar, lossKw, phasors: next(6 * buses.length) },
    ...{ lowVolts: next(customers.length), highVolts: next(customers.length) },
    ...{ amps: next(3 * branches.length), branchKw: next(3 * branches.length) },
    ...{ branchKvar: next(3 * branches.length), branchLossKw: next(branches.length) },
  };
  assert(at === numbers.length, 'a flow is as long as its feeder says');
  return flow;
}

const requestOf = (demand: Demand, generators: readonly Profile[]) => [
  ...[demand.loadKw, demand.loadKvar, demand.deviceKw].map((values) => Array.from(values)),
  generators.map((one) => powerIn(one, demand)).map(({ kw, kvar }) => [kw, kvar]),
];

/** Throws OPENDSS_MISSING, FILE_FORMAT, NOT_FOUND, TOO_LARGE. */
export async function openOpenDss(script: Script, band: Band, python: string): Promise<Feeder> {
  // What is wrong with the file itself is told as by the sweep, and before Python starts.
  if (script.text === undefined) new Files().read(script.path);
  const program = new Program(python, script.path);
  const opening = {
    ...{ path: resolve(script.path), text: script.text },
    ...{ isWide: band === 'wide', band: [WIDE_BAND.min, WIDE_BAND.max] },
    ...{ tolerance: TOLERANCE, maxIterations: MAX_FLOW_ITERATIONS },
  };
  const description = (await program.ask(opening).catch(async (error: unknown) => {
    await program.close();
    throw error;
  })) as Description;
  const { customers, buses, branches, generators } = description;
  return {
    ...{ engine: 'opendss', customers, buses, branches, generators: generators.length },
    async solve(steps, each) {
      let step = 0;
      const { diverged = -1 } = (await program.ask(
        steps.map((demand) => requestOf(demand, generators)),
        (bytes) => each(flowOf(bytes, description), step++),
      )) as { diverged?: number };
      const failed = steps[diverged];
      if (failed !== undefined)
        throw diverges(failed, 'the feeder is overloaded there, or its controls do not settle');
    },
    computeFaultLevels: async () => (await program.ask('faults')) as readonly FaultLevel[],
    close: () => program.close(),
  };
}

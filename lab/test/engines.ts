// What the tests of both engines share: whether OpenDSS and the IEEE feeder are on this machine,
// and the flows of some steps, kept.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Demand, Feeder, Flow } from '../src/powerFlow/feeder.js';
import { pythonOf } from '../src/powerFlow/opendss/python.js';
import { powerIn } from '../src/powerFlow/shape.js';

export const PYTHON = pythonOf();
const FINDS = 'import importlib.util as u, sys; sys.exit(u.find_spec("opendssdirect") is None)';
/** For `skip`. */
export const NO_OPENDSS =
  spawnSync(PYTHON, ['-c', FINDS]).status !== 0 &&
  'no OpenDSS: run `busbar sim opendss install`, or set BUSBAR_PYTHON';

export const EULV = join('..', 'shared', 'data', 'eulv', 'Master.dss');
export const NO_EULV = !existsSync(EULV) && `the IEEE European LV feeder is not at ${EULV}`;

/** What the script itself says that its loads draw. */
export function demandIn({ customers }: Feeder, fromMinute: number, minutes = 1): Demand {
  const loads = customers.map((one) => powerIn(one, { fromMinute, minutes }));
  return {
    ...{ fromMinute, minutes, deviceKw: loads.map(() => 0) },
    ...{ loadKw: loads.map(({ kw }) => kw), loadKvar: loads.map(({ kvar }) => kvar) },
  };
}

export async function flowsOf(feeder: Feeder, steps: readonly Demand[]): Promise<Flow[]> {
  const flows: Flow[] = [];
  await feeder.solve(steps, (flow) => flows.push(structuredClone(flow)));
  assert.equal(flows.length, steps.length);
  return flows;
}

/** For one tolerance. */
export const within =
  (tolerance: number) =>
  (actual: unknown, expected: unknown, what: string): void =>
    assert.ok(
      Math.abs((actual as number) - (expected as number)) <= tolerance && actual !== null,
      `${what}: ${actual} is not within ${tolerance} of ${expected}`,
    );

// A day of 1,440 minutes on a feeder: the sweep beside OpenDSS's own yearly mode, in turns and at
// the same tolerance. OpenDSS is timed inside its process and only solves; the sweep also takes
// the loads from their shapes and reads every branch and customer in each step.
//   npm run bench -- feeder MASTER.dss [ROUNDS]
import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { assert } from '../../core/src/assert.js';
import { TOLERANCE } from '../../lab/src/powerFlow/feeder.js';
import { pythonOf } from '../../lab/src/powerFlow/opendss/python.js';
import { openSweep } from '../../lab/src/powerFlow/sweep/engine.js';
import { demandIn } from '../../lab/test/engines.js';

const STEPS = 1440;
/** What OpenDSS takes unless it is told otherwise. */
const USUAL_TOLERANCE = 1e-4;

const YEARLY = `
import sys, time
from opendssdirect import dss
path, steps, tolerance = sys.argv[1:]
dss.Text.Command(f'Redirect "{path}"')
dss.Text.Command("BatchEdit Load..* Vminpu=0.8 Vmaxpu=1.2")
for meters in ("Monitor", "EnergyMeter"):
    dss.Text.Command(f"BatchEdit {meters}..* enabled=no")
dss.Text.Command(f"Set Mode=Yearly Number={steps} Stepsize=1m ControlMode=Off")
dss.Text.Command(f"Set Tolerance={tolerance} MaxIterations=300")
start = time.perf_counter()
dss.Solution.Solve()
print(time.perf_counter() - start, -dss.Circuit.TotalPower()[0])
`;

const [path, rounds = '5'] = process.argv.slice(2);
assert(path !== undefined, 'the master file of a feeder whose loads have shapes of minutes');

function timeOpenDss(file: string, tolerance: number) {
  const args = ['-c', YEARLY, resolve(file), `${STEPS}`, `${tolerance}`];
  const [seconds = 0, lastKw = 0] = `${execFileSync(pythonOf(), args)}`.split(' ').map(Number);
  return { seconds, lastKw };
}

async function timeSweep(file: string) {
  const feeder = openSweep({ path: file }, 'wide');
  const start = performance.now();
  let lastKw = 0;
  const steps = Array.from({ length: STEPS }, (_, minute) => demandIn(feeder, minute));
  await feeder.solve(steps, ({ sourceKw }) => (lastKw = sourceKw));
  return { seconds: (performance.now() - start) / 1000, lastKw };
}

const times: { sweep: number; same: number; usual: number }[] = [];
for (let round = 0; round < Number(rounds); round++) {
  const [sweep, same] = [await timeSweep(path), timeOpenDss(path, TOLERANCE)];
  assert(Math.abs(sweep.lastKw - same.lastKw) < 1e-3, 'both have solved the same day');
  const usual = timeOpenDss(path, USUAL_TOLERANCE).seconds;
  times.push({ sweep: sweep.seconds, same: same.seconds, usual });
}

function spread(of: (round: (typeof times)[number]) => number): string {
  const sorted = times.map(of).sort((a, b) => a - b);
  const [least, median, most] = [0, sorted.length >> 1, -1].map((i) => sorted.at(i)?.toFixed(2));
  return `${median} (${least} to ${most})`;
}
console.log(`${STEPS} steps, median of ${rounds} rounds
sweep, tolerance ${TOLERANCE}: ${spread(({ sweep }) => sweep)} s
OpenDSS, tolerance ${TOLERANCE}: ${spread(({ same }) => same)} s
OpenDSS, tolerance ${USUAL_TOLERANCE}: ${spread(({ usual }) => usual)} s
sweep / OpenDSS at the same tolerance: ${spread(({ sweep, same }) => sweep / same)}
sweep / OpenDSS at its usual one: ${spread(({ sweep, usual }) => sweep / usual)}`);

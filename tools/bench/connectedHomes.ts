// Whole home programs trade with a centre from `busbar setup` over libp2p: what a home and period
// costs each side, and whether every bid is revealed in time. Needs Linux.
//   npm run bench -- connectedHomes [--homes 20,200] [--periods 4] [--market call|metered]
//       [--against DIR] [--restart] [--no-checkpoint] [--profile FILE] [--by-method]
// `--against` repeats each run with the centre and homes of that built checkout. `--restart`
// restarts the centre before the last period, which is then reported apart. `--profile` writes a
// CPU profile of the centre for the other periods of this checkout's last run; profiling adds to
// its CPU time.
//
// The centre has one core, and all homes share a process on the other. Two periods warm up, and
// the second measured one has a checkpoint, unless `--no-checkpoint` starts the run an hour later.
// No home is drawn as a verifier before the first checkpoint. With thousands of homes, a checkpoint
// stalls their one process for minutes, and they then repeat requests. The homes start with the
// bills of the day before, as on any day but their first.
//
// Time passes at its usual speed while anything happens. Otherwise the clocks skip to just before
// the next step of the market or deadline of a home. Skipped time refills request budgets and
// shortens long timers. The figures therefore leave out most keep-alives, idle blocks and idle
// turns of homes, and calls that a home repeats at a fixed interval wait for the end of a skip.
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { printReport, type Row } from './connectedHomes/report.js';
import { measureRun, type RunOptions } from './connectedHomes/run.js';
import { parseChoice, parseCount } from './support/options.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '20' },
    periods: { type: 'string', default: '4' },
    market: { type: 'string', default: 'call' },
    against: { type: 'string' },
    restart: { type: 'boolean', default: false },
    'no-checkpoint': { type: 'boolean', default: false },
    profile: { type: 'string' },
    'by-method': { type: 'boolean', default: false },
  },
});
const sizes = values.homes.split(',').map((text) => parseCount('homes', text, [2, 5000]));
const common = {
  periods: parseCount('periods', values.periods, [values.restart ? 2 : 1, 24]),
  market: parseChoice('market', values.market, ['call', 'metered']),
  hasRestart: values.restart,
  hasCheckpoint: !values['no-checkpoint'],
  isByMethod: values['by-method'],
};
const build = fileURLToPath(new URL('../../..', import.meta.url));
const profile = values.profile && resolve(values.profile);

// Listeners of `exit` end the processes and remove their folders.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1));

const runs = new Map<string, readonly Row[]>();
for (const homes of sizes) {
  const options: RunOptions = { ...common, homes, build, profile };
  const own = await measureRun(options);
  runs.set(`${homes} homes`, own);
  if (values.against === undefined) continue;
  const other = await measureRun({ ...common, homes, build: resolve(values.against) });
  printReport(new Map(Object.entries({ [values.against]: other, [`${homes} homes`]: own })));
}
if (values.against === undefined || sizes.length > 1) printReport(runs);

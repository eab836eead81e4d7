// Plays random years of the back office against a model (docs/developers/testing.md).
//
//   npm run sim -- books [--from 0] [--seeds 20] [--whole] [--tour] [--fault NAME|all] [--silent]
//                        [SEED ...] [--restores] [--shrink SECONDS]
import { parseArgs } from 'node:util';
import { plantFault, searchFaults } from './faults.js';

/** A tie needs two markets with bids. community/test/consoleTies.long.test.ts runs these. */
const TESTED_ELSEWHERE = [
  'alarms_finding',
  'ties_flow',
  'ties_saveCentre',
  'ties_square',
  'ties_bookPayment',
];
/** The years with --restores run these. */
const AFTER_RESTORE = ['restore_explainSeals', 'restore_confirmNumber'];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    from: { type: 'string', default: '0' },
    seeds: { type: 'string', default: '20' },
    whole: { type: 'boolean', default: false },
    tour: { type: 'boolean', default: false },
    restores: { type: 'boolean', default: false },
    silent: { type: 'boolean', default: false },
    shrink: { type: 'string', default: '120' },
    fault: { type: 'string' },
  },
});
const range = Array.from({ length: Number(values.seeds) }, (_, i) => Number(values.from) + i);
const seeds = positionals.length > 0 ? positionals.map(Number) : range;
const count = seeds.length;
if (values.fault === 'all') process.exit(searchFaults(process.argv[1] ?? '', count) ? 0 : 1);
if (values.fault !== undefined) plantFault(values.fault);
// A fault changes a module while it loads.
const { ROUTES } = await import('../../community/src/console/routeTable.js');
const { rounding } = await import('./checks.js');
const { tallies } = await import('./post.js');
const { hands } = await import('./payerSteps.js');
const { successes } = await import('./site.js');
const { outcomes } = await import('./restoreSteps.js');
const { createPlan, createRestorePlan, play, shrink } = await import('./year.js');
const { openCrypto } = await import('../../platform/src/crypto/backend.js');

// Native hashes and commitments, as in the console's own process.
openCrypto(() => undefined);

async function runSeed(seed: number): Promise<boolean> {
  const drawn = values.restores
    ? createRestorePlan(seed)
    : createPlan(seed, { isWhole: values.whole, isTour: values.tour, isSilent: values.silent });
  const plan = { ...drawn, isSilent: values.silent };
  const first = await play(plan);
  const outcome = first ? `FAILED: ${first.error.message}` : 'passed';
  console.log(`seed ${seed}, ${plan.kind}, ${plan.steps.length} steps: ${outcome}`);
  if (first === undefined) return true;
  const [short, { trace, error }] = await shrink(
    plan,
    first,
    performance.now() + 1000 * Number(values.shrink),
  );
  console.log(`${short.steps.length} steps are enough:\n${trace.join('\n')}\n${error.stack}`);
  return false;
}

const failed: number[] = [];
for (const seed of seeds) {
  if (await runSeed(seed)) continue;
  if (values.fault !== undefined) process.exit(1);
  failed.push(seed);
}
const neverRun = Object.keys(ROUTES).filter(
  (name) => !successes.has(name) && ![...TESTED_ELSEWHERE, ...AFTER_RESTORE].includes(name),
);
console.log(`${count - failed.length} of ${count} seeds passed`);
console.log(
  `${rounding.beyond} of ${rounding.members} comparisons exceeded a cent a document by rounding`,
);
console.log(
  `Read ${tallies.mails} mails, ${tallies.pdfs} PDFs and ${tallies.notices} notices; ` +
    `${tallies.payments} debits and payouts were compared with them`,
);
console.log(
  `Of ${hands.decided} repeated payments that the evidence decides, ${hands.needless} needed a ` +
    `hand; of ${hands.others} first or unclear ones, ${hands.needed}`,
);
for (const [outcome, times] of outcomes) console.log(`${outcome}: ${times}`);
if (failed.length > 0) console.log(`Repeat one with --from SEED --seeds 1: ${failed.join(', ')}`);
if (values.tour) console.log(`Operations that never ran: ${neverRun.join(', ') || 'none'}`);
const isIdle = count > 1 && !values.silent && tallies.mails * tallies.pdfs * tallies.payments === 0;
const isManual = hands.decided >= 40 && hands.needless > 0.05 * hands.decided;
process.exit(
  failed.length > 0 || isIdle || isManual || (values.tour && neverRun.length > 0) ? 1 : 0,
);

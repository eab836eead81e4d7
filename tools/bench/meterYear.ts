// npm run bench -- meterYear [--seed 1]: a year of a household at 15 minutes through the
// state machine, without a network: gaps, spikes, a rollover, an exchanged meter, both changes of
// the clocks, and 1 % of its readings corrected. Nothing may be left over, and its statements
// verify.
import { parseArgs } from 'node:util';
import { monthOf } from '../../bills/src/statement/span.js';
import { Household } from '../../rpc/test/methods/household.js';
import { residueOf, verifiedStatement } from '../../rpc/test/methods/residue.js';

const { values } = parseArgs({ options: { seed: { type: 'string', default: '1' } } });
const seed = Number(values.seed);
const zone = 'Europe/Berlin';
/** With the hours of those days. */
const CHANGES = { '2027-03-28': 23, '2027-10-31': 25 };

const began = performance.now();
const seconds = (): string => `${((performance.now() - began) / 1000).toFixed(0)} s`;
const silentAt = Object.keys(CHANGES).map((day) => Date.parse(`${day}T01:00Z`));
const life = { seed, silentAt, fromMs: Date.parse('2027-01-01T00:00+01:00'), periods: 365 * 96 };
console.log(`seed ${seed}: ${life.periods} periods`);
const household = new Household(life);
household.live((day) => {
  if (day % 30 === 0) console.error(`day ${day} after ${seconds()}`);
});
const listed = (of: object): string =>
  Object.entries(of)
    .map(([name, value]) => `${name} ${value}`)
    .join(', ');
console.log(`${household.view.tip().height} blocks after ${seconds()}: ${listed(household.met)}`);

const year = await verifiedStatement(household, { from: '2027-01-01', to: '2027-12-31', zone });
const months = [];
for (const { of } of year.rows)
  months.push(await verifiedStatement(household, { ...monthOf(of), zone }));
const { importKwh, exportKwh, total, penalties } = year.sum;
console.log(`the year: ${listed({ importKwh, exportKwh, total, penalties })}`);

let isGood = true;
for (const [day, hours] of Object.entries(CHANGES)) {
  const { rows, sum } = await verifiedStatement(household, { from: day, to: day, zone });
  console.log(`${day}: ${rows.length} hours, ${sum.periods} periods`);
  isGood &&= rows.length === hours && sum.periods === String(4 * hours);
}
for (const [name, statements] of Object.entries({ 'the year': [year], 'its months': months })) {
  const residue = residueOf(household, statements);
  console.log(`residue of ${name}: ${listed(residue)}`);
  isGood &&= Object.values(residue).every((left) => left === 0n);
}
const verified = 1 + months.length + Object.keys(CHANGES).length;
console.log(`${verified} statements verified after ${seconds()}: ${isGood ? 'passed' : 'FAILED'}`);
process.exitCode = isGood ? 0 : 1;

// Readings of DL/T 645 meters through pseudo-terminals and TCP into the chain, with damaged frames,
// a gateway that is killed with -9, and a day without a node (test/crash/gateway.ts).
//   npm run bench -- meters [--readings 10000] [--kills 50] [--damage 20] [--seed 1]
// Ends with 1 where something was lost or wrong.
import { parseArgs } from 'node:util';
import { goThroughBadDay } from '../../test/crash/gateway.js';
import { noTerminals } from '../../test/terminalPair.js';

const { values } = parseArgs({
  options: {
    readings: { type: 'string', default: '10000' },
    kills: { type: 'string', default: '50' },
    damage: { type: 'string', default: '20' },
    seed: { type: 'string', default: '1' },
  },
});
const METERS_PER_WIRE = 5;
const PERIODS_OF_A_DAY = 96;
const serial = noTerminals === false ? 'terminal' : 'tcp';
const wires = [serial, 'tcp', serial, 'tcp'] as const;
const meters = wires.length * METERS_PER_WIRE;
const readings = Number(values.readings);
if (noTerminals !== false) console.log(`${noTerminals}: TCP alone is tried`);
console.log(`seed ${values.seed}: ${meters} meters on ${wires.join(', ')}`);

const began = performance.now();
const offlineReadings = Math.min(PERIODS_OF_A_DAY, Math.ceil(readings / meters / 5));
const outcome = await goThroughBadDay({
  ...{ seed: Number(values.seed), wires, metersPerWire: METERS_PER_WIRE, readings },
  ...{ kills: Number(values.kills), damagePercent: Number(values.damage) },
  ...{ offlineReadings, periodWallMs: 600, waitMs: 60 },
});
const { frames, lost, lostWh, wrong } = outcome;
const sent = [...frames.values()].reduce((sum, count) => sum + count, 0);
const damaged = sent - (frames.get('whole') ?? 0);
console.log(`frames    ${sent}, of them ${((100 * damaged) / sent).toFixed(1)} % with a fault`);
console.log(`          ${[...frames].map(([name, count]) => `${count} ${name}`).join(', ')}`);
console.log(`kills     ${outcome.kills}; ${offlineReadings} readings of each meter without a node`);
console.log(`values    ${outcome.values} counted`);
console.log(
  `readings  ${outcome.readings} in the chain; ${outcome.spread} ends between them spread`,
);
console.log(`lost      ${lost.length} readings, ${lostWh} Wh`);
console.log(
  `wrong     ${wrong.length}; the chain is at most ${outcome.furthestWh} Wh off the true curve`,
);
for (const line of [...lost, ...wrong].slice(0, 20)) console.log(`          ${line}`);
console.log(`time      ${((performance.now() - began) / 1000).toFixed(0)} s`);
process.exitCode = lost.length + wrong.length === 0 && lostWh === 0n ? 0 : 1;

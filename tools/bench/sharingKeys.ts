// Time to allocate a month of quarter hours by each key of energy sharing, one day at a time.
// Run: npm run bench -- sharingKeys [points]
import { PPM } from '../../core/src/amount.js';
import { allocateShares } from '../../market/src/sharing/allocate.js';
import { type PointValues, SHARING_KEYS } from '../../market/src/sharing/model.js';

const DAYS = 31;
const count = Number(process.argv[2] ?? 500);

let seed = 7;
function drawEnergy(): bigint {
  seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0;
  return BigInt((seed >>> 8) % 500_000);
}

// Generation is scarce in every interval, which is the slowest case.
const points = Array.from({ length: count }, (_, i): PointValues => {
  const metered = Array.from({ length: 96 }, drawEnergy);
  return {
    id: `point ${i}`,
    direction: i % 5 === 0 ? 'generation' : 'consumption',
    metered,
    fractionPpm: PPM / BigInt(count),
    rank: i % 3,
    factorPpm: PPM,
    delivered: metered.map((energy) => energy / 8n),
  };
});

for (const key of SHARING_KEYS) {
  const before = process.cpuUsage();
  for (let day = 0; day < DAYS; day++) allocateShares(key, points);
  const seconds = (process.cpuUsage(before).user / 1e6).toFixed(2);
  console.log(`${key}: ${seconds} s of CPU for ${count} points and ${DAYS * 96} intervals`);
}

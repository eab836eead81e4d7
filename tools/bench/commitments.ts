// What the commitments of a `sharing` market cost, with @noble/curves and with the native module.
//   npm run bench -- commitments
import { ZERO_HASH } from '../../core/src/hash.js';
import {
  commitDay,
  type DayOpening,
  deriveBlinding,
  installCommitments,
  NOBLE_COMMITMENTS,
  sumCommitments,
} from '../../core/src/sharingCommitments.js';
import { loadNativeCommitments } from '../../platform/src/crypto/commitments.js';

const POINTS = 200;
/** A month of 500 metering points. */
const MONTH = 500 * 31;

function createOpening(point: number): DayOpening {
  const measured = Array.from({ length: 96 }, (_, i) =>
    BigInt(1 + (((point + i) * 79_193) % 900_000)),
  );
  return {
    day: 20_544,
    direction: 'consumption',
    key: 'dynamic',
    fractionPpm: 0n,
    rank: 1,
    factorPpm: 1_000_000n,
    group: 1,
    measured,
    shared: measured.map((value) => value / 2n + 1n),
  };
}

function commitWithBlinding(values: DayOpening): Uint8Array {
  const context = { chainId: ZERO_HASH, kind: 'day', point: '', day: 0, run: 1, values } as const;
  return commitDay(values, deriveBlinding(ZERO_HASH, context));
}

/** The result, and the processor time for each point in ms. */
function measure<T>(action: () => T): readonly [T, number] {
  const before = process.cpuUsage();
  const result = action();
  const { user, system } = process.cpuUsage(before);
  return [result, (user + system) / 1000 / POINTS];
}

const openings = Array.from({ length: POINTS }, (_, point) => createOpening(point));
const backends = { noble: NOBLE_COMMITMENTS, native: loadNativeCommitments() };
for (const [name, backend] of Object.entries(backends)) {
  if (backend === undefined) {
    console.log(`${name}: not built`);
    continue;
  }
  installCommitments(backend);
  sumCommitments(openings.slice(0, 20).map(commitWithBlinding));
  const [commitments, commitMs] = measure(() => openings.map(commitWithBlinding));
  const [, sumMs] = measure(() => sumCommitments(commitments));
  console.log(
    `${name}: ${commitMs.toFixed(2)} ms to commit to a point's day ` +
      `(${((commitMs * MONTH) / 1000).toFixed(0)} s for a month of 500 points), ` +
      `${sumMs.toFixed(3)} ms for a validator to add it`,
  );
}

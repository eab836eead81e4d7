// The commitments of energy sharing (market-sharing 2).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ristretto255, ristretto255_hasher } from '@noble/curves/ed25519.js';
import { toHex, utf8ToBytes } from '../src/bytes.js';
import { sha256, ZERO_HASH } from '../src/hash.js';
import {
  type BlindingContext,
  commitDay,
  commitDaySums,
  commitInvoice,
  type DayOpening,
  deriveBlinding,
  GENERATOR_SUITE,
  isBlinding,
  sumBlindings,
  sumCommitments,
  sumDayOpenings,
} from '../src/sharingCommitments.js';

const { Fn } = ristretto255.Point;
const SECRET = sha256(utf8ToBytes('Member 1'));
const DAY: DayOpening = {
  day: 20_544,
  direction: 'consumption',
  key: 'static',
  fractionPpm: 250_000n,
  rank: 2,
  factorPpm: 1_000_000n,
  group: 3,
  measured: [5n, 7n],
  shared: [4n, 0n],
};
const CONTEXT: BlindingContext = {
  chainId: ZERO_HASH,
  kind: 'day',
  point: 'AT001',
  day: DAY.day,
  run: 1,
  values: DAY,
};
const BLINDING = deriveBlinding(SECRET, CONTEXT);

const OTHER_DAYS: readonly DayOpening[] = (
  [
    { day: 20_545 },
    { direction: 'generation' },
    { key: 'dynamic' },
    { fractionPpm: 250_001n },
    { rank: 3 },
    { factorPpm: 0n },
    { group: 2 },
    { measured: [7n, 5n] },
    { shared: [0n, 4n] },
    { measured: DAY.shared, shared: DAY.measured },
    { measured: [5n, 7n, 0n], shared: [4n, 0n, 0n] },
  ] as const
).map((change) => ({ ...DAY, ...change }));

test('market-sharing 2.2: a commitment is what the specification says, term by term', () => {
  const terms = {
    blinding: Fn.fromBytes(BLINDING),
    consumption: 1n,
    day: 20_544n,
    intervals: 2n,
    key: 1n,
    fraction: 250_000n,
    rank: 2n,
    factor: 1_000_000n,
    group: 3n,
    'measured/0': 5n,
    'measured/1': 7n,
    'shared/0': 4n,
  };
  const expected = Object.entries(terms)
    .map(([name, value]) =>
      ristretto255_hasher.hashToCurve(utf8ToBytes(name), { DST: GENERATOR_SUITE }).multiply(value),
    )
    .reduce((sum, term) => sum.add(term));
  assert.equal(toHex(commitDay(DAY, BLINDING)), expected.toHex());
});

test('market-sharing 2: blindings and commitments keep their bytes', () => {
  assert.deepEqual([BLINDING, commitDay(DAY, BLINDING)].map(toHex), [
    '9744dcb3f5b9f47f1b0fa499a2f4848e2d08bd9176f56baced05881c049d3d07',
    'aee1f731b68b4aa0498ee76e19b81a6002934acca3fd55e0b69b525417461d57',
  ]);
});

test('market-sharing 2.2: every value is bound, and so is the number of intervals', () => {
  const all = [DAY, ...OTHER_DAYS].map((day) => toHex(commitDay(day, BLINDING)));
  assert.equal(new Set(all).size, all.length);
});

test('market-sharing 2.4: no blinding is used twice', () => {
  const changes: readonly Partial<BlindingContext>[] = [
    {},
    { chainId: SECRET },
    { kind: 'correction' },
    { point: 'AT00ü' },
    { day: 1 },
    { run: 2 },
    ...OTHER_DAYS.map((values) => ({ values })),
  ];
  const all = changes.map((change) => deriveBlinding(SECRET, { ...CONTEXT, ...change }));
  all.push(deriveBlinding(ZERO_HASH, CONTEXT));
  assert.ok(all.every(isBlinding));
  assert.equal(new Set(all.map(toHex)).size, all.length);
});

test('commitments add up to the commitment of their sums, also with negative money', () => {
  const points = [DAY, { ...DAY, rank: 9, measured: [1n << 40n, 0n] }].map((opening) => ({
    opening,
    blinding: deriveBlinding(SECRET, { ...CONTEXT, values: opening }),
  }));
  assert.deepEqual(
    sumCommitments(points.map(({ opening, blinding }) => commitDay(opening, blinding))),
    commitDaySums(DAY, sumDayOpenings(2, points)),
  );
  assert.deepEqual(commitDaySums(DAY, sumDayOpenings(2, [])), sumCommitments([]));
  const commitMoney = (totalCents: bigint, blinding: Uint8Array) =>
    commitInvoice({ boughtMicroKwh: 0n, soldMicroKwh: 0n, totalCents }, blinding);
  assert.deepEqual(
    sumCommitments([commitMoney(30n, BLINDING), commitMoney(-45n, BLINDING)]),
    commitMoney(-15n, sumBlindings([BLINDING, BLINDING])),
  );
});

test('what is no scalar, no element or too large is refused', () => {
  const order = Fn.toBytes(Fn.ORDER - 1n);
  order[0] = (order[0] as number) + 1;
  assert.throws(() => commitDay(DAY, order), { code: 'BAD_ENCODING' });
  assert.throws(() => commitDay({ ...DAY, shared: [1n] }, BLINDING), { code: 'FILE_FORMAT' });
  const large = { ...DAY, measured: [1n << 63n, 0n] };
  assert.throws(() => commitDay(large, BLINDING), { code: 'AMOUNT_RANGE' });
  assert.equal(sumCommitments([new Uint8Array(32).fill(255)]), undefined);
  assert.equal(sumCommitments([new Uint8Array(31)]), undefined);
});

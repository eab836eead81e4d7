// The two rules of dividing (settlement 3.3, 3.6).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { Money } from '../../core/src/amount.js';
import { assertProperty } from '../../test/property.js';
import { cumulativeShares, largestRemainder } from '../src/shares.js';

const sum = (values: readonly bigint[]): bigint => values.reduce((a, b) => a + b, 0n);
const weights = fc.array(fc.bigInt({ min: 0n, max: 10n ** 15n }), { maxLength: 30, size: 'max' });
const anAmount = fc.bigInt({ min: 0n, max: 10n ** 15n });

test('cumulative floors: 3 x 1 from 2 gives 0, 1, 1', () => {
  assert.deepEqual(cumulativeShares(2n, [1n, 1n, 1n]), [0n, 1n, 1n]);
  assert.deepEqual(cumulativeShares(0n, [5n, 5n]), [0n, 0n]);
  assert.deepEqual(cumulativeShares(9n, [0n, 0n]), [0n, 0n]);
});

test('scaled rewards never exceed the pool, nor any reward itself', async () => {
  await assertProperty(
    fc.property(weights, anAmount, (values, pool) => {
      const rewards = values as Money[];
      const paid = cumulativeShares(pool < sum(rewards) ? pool : sum(rewards), rewards);
      assert.ok(sum(paid) <= pool);
      assert.equal(sum(paid), sum(rewards) <= pool ? sum(rewards) : pool);
      paid.forEach((share, i) => {
        assert.ok(share >= 0n && share <= (rewards[i] as bigint));
      });
    }),
  );
});

test('largest remainder: the left over units go to the largest, ties to the earlier', () => {
  assert.deepEqual(largestRemainder(10n, [1n, 1n, 1n]), [4n, 3n, 3n]);
  assert.deepEqual(largestRemainder(10n, [1n, 2n, 4n]), [1n, 3n, 6n]);
  assert.deepEqual(largestRemainder(5n, [0n, 0n]), [0n, 0n]);
});

test('largest remainder gives away everything, each within one of its exact share', async () => {
  await assertProperty(
    fc.property(weights, anAmount, (values, amount) => {
      const total = sum(values);
      const shares = largestRemainder(amount, values);
      assert.equal(sum(shares), total === 0n ? 0n : amount);
      shares.forEach((share, i) => {
        const error = share * total - amount * (values[i] as bigint);
        assert.ok(total === 0n || (error < total && error > -total));
      });
    }),
  );
});

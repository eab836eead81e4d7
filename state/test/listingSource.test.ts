// The energy source in a contract's signed terms (energy-sources 7).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { listingBytes } from '../../core/src/listing.js';
import type { ContractSource, EnergySource } from '../../core/src/sources.js';
import type { Tx } from '../../core/src/tx.js';
import { listingOf } from '../src/markets/bilateral/listing.js';
import { MARKET, Pairs } from './bilateral.js';
import { PERIOD, person } from './harness.js';

function createListing(pairs: Pairs, source: ContractSource): Tx {
  const { chain } = pairs;
  const terms = {
    source,
    ...pairs.terms({ period: 6n, seller: 'a', buyer: 'b', kwh: 1, price: 600 }),
  };
  const signature = chain.signBytes(person('b'), listingBytes(chain.at.chain.chainId, terms));
  return chain.tx(person('a'), 'listWithSource', { ...terms, source, signature });
}

const setSource = ({ chain }: Pairs, source: EnergySource): Tx =>
  chain.tx(person('centre'), 'source', { market: MARKET, account: chain.id(person('a')), source });

test('energy-sources 7: a seller that loses the agreed source gets no contract', () => {
  const pairs = new Pairs({ homes: ['a', 'b'] });
  pairs.take(500n, [setSource(pairs, 'other')]);
  assert.deepEqual(pairs.refusals(1000n, [createListing(pairs, 'green')]), ['WRONG_SOURCE']);
  pairs.take(1000n, [setSource(pairs, 'wind')]);
  assert.deepEqual(pairs.refusals(2000n, [createListing(pairs, 'solar')]), ['WRONG_SOURCE']);
  const listing = createListing(pairs, 'green');
  pairs.take(2000n, [listing]);
  const findState = (): string | undefined => listingOf(pairs.chain.world(), listing.id)?.state;
  pairs.take(PERIOD);
  for (const validator of ['v0', 'v1', 'v2', 'v3'])
    pairs.chain.block(PERIOD + 1000n + BigInt(validator.slice(1)), [
      pairs.ballot(validator, listing),
    ]);
  assert.equal(findState(), 'APPROVED');
  pairs.chain.block(PERIOD + 2000n, [pairs.confirm('a', listing), setSource(pairs, 'other')]);
  assert.deepEqual(pairs.refusals(PERIOD + 3000n, [pairs.confirm('b', listing)]), ['WRONG_SOURCE']);
  pairs.chain.block(PERIOD + 3000n, [setSource(pairs, 'hydro'), pairs.confirm('b', listing)]);
  assert.equal(findState(), 'CONTRACT');
});

test('energy-sources 7: a chain of rules version 6 takes no source in a listing', () => {
  const pairs = new Pairs({ homes: ['a', 'b'], change: (genesis) => ({ ...genesis, format: 6 }) });
  assert.equal(pairs.refusals(1000n, [createListing(pairs, 'other')]).length, 1);
});

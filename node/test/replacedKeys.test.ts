// What waits with the signature of a key that is replaced leaves the mempool, and nothing else.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { person } from '../../state/test/harness.js';
import { ann, centre, MeterStreet } from '../../state/test/meterStreet.js';
import { Mempool } from '../src/mempool/mempool.js';
import { dropOldSignatures } from '../src/mempool/replacedKeys.js';

test('a reading of the old key is given up; an objection to a key that is announced stays', () => {
  const street = new MeterStreet();
  const { chain } = street;
  const mempool = new Mempool(10, chain.at.chain.chainId);
  const [reading, objection] = [street.reads(1n, 5n), chain.tx(ann, 'keepKey', { market: '' })];
  mempool.add(reading, person('ann meter').key);
  mempool.add(objection, ann.key);
  const txs = ['ann', 'ann meter'].map((name) =>
    chain.tx(centre, 'replaceKey', {
      ...{ market: '', account: chain.id(person(name)), publicKey: person(`new ${name}`).key },
    }),
  );
  street.take(txs);
  dropOldSignatures(mempool, chain.world(), txs);
  assert.deepEqual([...mempool.candidates()], [objection]);
  assert.equal(mempool.refusedWith(reading.id), 'BAD_SIGNATURE');
});

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import type { PublicKey } from '../../core/src/ids.js';
import type { Tx } from '../../core/src/tx.js';
import { ACCOUNTS, KEYS } from '../src/schema.js';
import { person, QUICK, TestChain, testGenesis } from './harness.js';
import { assertRefused } from './refused.js';

type Role = 'grid' | 'regulator';

const propose = (chain: TestChain, role: Role, publicKey: PublicKey, by = 'centre'): Tx =>
  chain.tx(person(by), 'appoint', { market: '', role, publicKey });

function appoint(chain: TestChain, role: Role, name: string): void {
  const { key } = person(name);
  const tx = propose(chain, role, key);
  chain.block(chain.at.parent.timeMs + 1000n, [tx]);
  assert.equal(chain.world().get(KEYS, key), undefined, 'the centre alone appoints nobody');
  const votes = ['v1', 'v2', 'v3', 'v4'].map((who) =>
    chain.tx(person(who), 'approve', { market: '', change: tx.id, yes: true }),
  );
  chain.block(chain.at.parent.timeMs + 1000n, votes);
}

test('consensus 8.5j: the validators appoint a regulator and replace its key', () => {
  for (const change of [{}, { regulator: { publicKey: toHex(person('first').key) } }]) {
    const chain = new TestChain(testGenesis(['ann'], change), QUICK);
    const account = chain.at.chain.regulator;
    appoint(chain, 'regulator', 'second');
    appoint(chain, 'regulator', 'third');
    assert.equal(chain.world().get(ACCOUNTS, account)?.role, 'regulator');
    assert.deepEqual(
      ['first', 'second', 'third'].map((name) => chain.world().get(KEYS, person(name).key)),
      [undefined, undefined, { account }],
    );
    const tx = chain.tx(person('centre'), 'suspend', { market: '', account, reason: 'test' });
    assertRefused(chain, { tx, timeMs: 9000n, code: 'NOT_ALLOWED' });
  }
});

test('consensus 8.5j: the grid company keeps its account under a new key', () => {
  const chain = new TestChain(testGenesis(['ann']), QUICK);
  appoint(chain, 'grid', 'new grid');
  const account = chain.at.chain.system.grid;
  assert.deepEqual(chain.world().get(KEYS, person('new grid').key), { account });
  assert.equal(chain.world().get(KEYS, person('grid').key), undefined);
});

test('consensus 8.5j: an appointment needs a valid, unused key and rules version 6', () => {
  const chain = new TestChain(testGenesis(['ann']), QUICK);
  const old = new TestChain(testGenesis(['ann'], { format: 5 }), QUICK);
  const [fresh, timeMs] = [person('fresh').key, 1000n];
  for (const [on, tx, code] of [
    [chain, propose(chain, 'grid', person('ann').key), 'ALREADY_ADMITTED'],
    [chain, propose(chain, 'grid', new Uint8Array(32) as PublicKey), 'BAD_KEY'],
    [chain, propose(chain, 'regulator', fresh, 'ann'), 'NOT_ALLOWED'],
    [old, propose(old, 'regulator', fresh), 'NOT_SUPPORTED'],
  ] as const)
    assertRefused(on, { tx, timeMs, code });
});

// A proposer withdraws an open governance proposal (consensus 8.5h).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs } from '../../core/src/amount.js';
import { toHex } from '../../core/src/bytes.js';
import type { Hash } from '../../core/src/hash.js';
import { CHANGE_OPEN_MS, MAX_OPEN_CHANGES } from '../../core/src/limits.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import type { Tx } from '../../core/src/tx.js';
import { CHANGES, PLANNED } from '../src/changes/tables.js';
import { assertRestores } from './audit.js';
import { person, QUICK, TestChain, testGenesis } from './harness.js';
import { assertRefused } from './refused.js';

const validators = ['v1', 'v2', 'v3', 'v4'].map((name) => ({
  name,
  organisation: name,
  publicKey: toHex(person(name).key),
}));

const createChain = (more: object = {}): TestChain =>
  new TestChain(testGenesis([], { validators, ...more }), QUICK);
const propose = (chain: TestChain, height = 100n): Tx =>
  chain.tx(person('v1'), 'upgrade', { market: '', version: NEWEST_VERSION + 1, height });
const approve = (chain: TestChain, who: string, change: Hash): Tx =>
  chain.tx(person(who), 'approve', { market: '', change, yes: true });
const withdraw = (chain: TestChain, who: string, change: Hash): Tx =>
  chain.tx(person(who), 'withdrawProposal', { market: '', change });
const findStatus = (chain: TestChain, id: Hash): string | undefined =>
  chain.world().get(CHANGES, { id, proposedMs: 0n as ChainMs })?.status;

test('consensus 8.5h: only the proposer withdraws, and no vote counts after that', () => {
  const chain = createChain();
  const proposal = propose(chain);
  const { id } = proposal;
  chain.block(3000n, [proposal]);
  chain.block(4000n, [approve(chain, 'v2', id)]);
  for (const who of ['v2', 'centre'])
    assertRefused(chain, { tx: withdraw(chain, who, id), timeMs: 5000n, code: 'NOT_ALLOWED' });
  const unknown = withdraw(chain, 'v1', chain.at.parent.hash);
  assertRefused(chain, { tx: unknown, timeMs: 5000n, code: 'UNKNOWN_CHANGE' });
  chain.block(5000n, [withdraw(chain, 'v1', id)]);
  assert.equal(findStatus(chain, id), 'withdrawn');
  for (const tx of [approve(chain, 'v3', id), withdraw(chain, 'v1', id)])
    assertRefused(chain, { tx, timeMs: 6000n, code: 'CHANGE_ENDED' });
  assert.equal(chain.world().get(PLANNED, ''), undefined);
  assertRestores(chain);
  chain.block(3000n + CHANGE_OPEN_MS + 1_800_000n);
  assert.equal(findStatus(chain, id), undefined);
});

test('consensus 8.5h: an accepted or lapsed proposal cannot be withdrawn', () => {
  const chain = createChain();
  const [accepted, lapsed] = [propose(chain, 10_000n), propose(chain, 20_000n)];
  chain.block(3000n, [accepted, lapsed]);
  chain.block(4000n, [approve(chain, 'v2', accepted.id), approve(chain, 'v3', accepted.id)]);
  const tx = withdraw(chain, 'v1', accepted.id);
  assertRefused(chain, { tx, timeMs: 5000n, code: 'CHANGE_ENDED' });
  const timeMs = 3000n + CHANGE_OPEN_MS;
  const body = { market: '', change: lapsed.id };
  const late = chain.tx(person('v1'), 'withdrawProposal', body, { from: timeMs, until: timeMs });
  assertRefused(chain, { tx: late, timeMs, code: 'CHANGE_ENDED' });
});

test('consensus 8.5h: a withdrawal makes room for another proposal', () => {
  const chain = createChain();
  const first = propose(chain);
  const others = Array.from({ length: MAX_OPEN_CHANGES - 1 }, () => propose(chain));
  chain.block(3000n, [first, ...others]);
  const next = propose(chain);
  assertRefused(chain, { tx: next, timeMs: 4000n, code: 'QUOTA' });
  chain.block(4000n, [withdraw(chain, 'v1', first.id), next]);
  assert.equal(findStatus(chain, next.id), 'open');
});

test('consensus 8.5h: version 5 of the rules has no withdrawal', () => {
  const chain = createChain({ format: 5 });
  const proposal = propose(chain);
  chain.block(3000n, [proposal]);
  const tx = withdraw(chain, 'v1', proposal.id);
  assertRefused(chain, { tx, timeMs: 4000n, code: 'NOT_SUPPORTED' });
});

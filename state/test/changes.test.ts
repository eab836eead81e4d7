// Changes that a quorum of the validators approves (consensus 8.5, 8.6), and who has a say in them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import type { Hash } from '../../core/src/hash.js';
import { CHANGE_OPEN_MS } from '../../core/src/limits.js';
import type { Tx } from '../../core/src/tx.js';
import { CHANGES, PLANNED } from '../src/changes/tables.js';
import { assertRestores } from './audit.js';
import { person, QUICK, TestChain, testGenesis } from './harness.js';
import { assertRefused } from './refused.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';

const NEXT = NEWEST_VERSION + 1;
const VALIDATORS = ['v1', 'v2', 'v3', 'v4'].map((name) => ({
  ...{ name, organisation: name },
  publicKey: toHex(person(name).key),
}));
const chainOf = (homes: readonly string[] = []): TestChain =>
  new TestChain(testGenesis(homes, { validators: VALIDATORS }), QUICK);

function upgradeOf(chain: TestChain, who: string, height: bigint, version = NEXT): Tx {
  return chain.tx(person(who), 'upgrade', { market: '', version, height });
}
const vote = (chain: TestChain, who: string, change: Hash, yes = true): Tx =>
  chain.tx(person(who), 'approve', { market: '', change, yes });

test('an upgrade counts once a quorum has approved it, and only then', () => {
  const chain = chainOf(['ann']);
  const refused = (tx: Tx, code: Parameters<typeof assertRefused>[1]['code'], timeMs = 3000n) =>
    assertRefused(chain, { tx, timeMs, code });
  refused(upgradeOf(chain, 'ann', 100n), 'NOT_ALLOWED');
  refused(upgradeOf(chain, 'v1', 5n), 'UPGRADE_HEIGHT');
  refused(upgradeOf(chain, 'v1', 100n, 1), 'NOT_SUPPORTED');

  const proposal = upgradeOf(chain, 'v1', 100n);
  chain.block(3000n, [proposal]);
  const open = () => chain.world().get(CHANGES, { id: proposal.id, proposedMs: 0n as never });
  refused(vote(chain, 'ann', proposal.id), 'NOT_ALLOWED', 4000n);
  refused(vote(chain, 'v2', chain.at.parent.hash), 'UNKNOWN_CHANGE', 4000n);
  chain.block(4000n, [vote(chain, 'v2', proposal.id, false)]);
  chain.block(5000n, [vote(chain, 'v3', proposal.id)]);
  assert.deepEqual([open()?.status, chain.world().get(PLANNED, '')], ['open', undefined]);
  chain.block(6000n, [vote(chain, 'v2', proposal.id)]);
  assert.equal(open()?.status, 'accepted');
  assert.deepEqual(chain.world().get(PLANNED, ''), { version: NEXT, height: 100n });
  refused(vote(chain, 'v4', proposal.id), 'CHANGE_ENDED', 7000n);
  const off = upgradeOf(chain, 'v1', 200n, chain.at.chain.version);
  chain.block(7000n, [off]);
  chain.block(8000n, [vote(chain, 'v2', off.id), vote(chain, 'v3', off.id)]);
  assert.equal(chain.world().get(PLANNED, '')?.version, chain.at.chain.version, 'called off');
  assertRestores(chain);
});

test('a change without a quorum lapses, and what is decided is forgotten in time', () => {
  const chain = chainOf();
  const lapses = upgradeOf(chain, 'v1', 10_000n);
  const opposed = upgradeOf(chain, 'centre', 10_000n);
  chain.block(3000n, [lapses, opposed]);
  chain.block(4000n, [vote(chain, 'v2', opposed.id, false), vote(chain, 'v3', opposed.id, false)]);
  const at = { id: opposed.id, proposedMs: 0n as never };
  assert.equal(chain.world().get(CHANGES, at)?.status, 'refused');
  const late = 3000n + CHANGE_OPEN_MS;
  const window = { from: late, until: late };
  assertRefused(chain, {
    tx: chain.tx(person('v2'), 'approve', { market: '', change: lapses.id, yes: true }, window),
    timeMs: late,
    code: 'CHANGE_ENDED',
  });
  chain.block(late + 1_800_000n);
  assert.equal(chain.world().entries(CHANGES).length, 0);
});

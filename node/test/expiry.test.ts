// Alarms before an admission ends (consensus 1.3): to the node itself and about every validator.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs } from '../../core/src/amount.js';
import { person, TestChain, testGenesis } from '../../state/test/harness.js';
import { endingSoon, expiryText } from '../src/health/expiry.js';

const DAY_MS = 86_400_000n;

test('an admission that ends is told of 30 days before, with what to do', () => {
  const chain = new TestChain(testGenesis([]));
  const startMs = chain.at.parent.timeMs;
  const [oak, end] = [person('oak'), startMs + 40n * DAY_MS];
  const admit = chain.tx(person('centre'), 'admit', {
    ...{ market: '', publicKey: oak.key, role: 'full', green: false, node: '', organisation: '' },
    ...{ pMaxImportW: 0n, pMaxExportW: 0n, expiresMs: end as ChainMs, commitment: undefined },
  });
  chain.block(startMs + 1000n, [admit]);
  const needs = () => ({
    executor: { world: () => chain.world(), at: chain.at },
    signer: { publicKey: oak.key },
  });
  assert.deepEqual(endingSoon(needs()), []);
  chain.block(end - 6n * DAY_MS);
  assert.deepEqual(
    endingSoon(needs()).map(({ days, isOwn }) => ({ days, isOwn })),
    [{ days: 6, isOwn: true }],
  );
  assert.match(expiryText(needs())[0]?.detail ?? '', /of this node ends on .*busbar readmit bb1/);
  chain.block(end + DAY_MS);
  assert.match(expiryText(needs())[0]?.detail ?? '', /this node ended on/);
});

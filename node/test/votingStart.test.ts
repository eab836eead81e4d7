// consensus 8.4: the height at which a validator that has lost its sign-state votes again.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { person } from '../../state/test/harness.js';
import { VotingStart } from '../src/engine/votingStart.js';
import { MemoryDevice } from './memoryDevice.js';
import { createSigner } from '../src/signer/signer.js';
import { nodeBackend } from '../../platform/src/crypto/backend.js';
import { Cluster, quietLog, timers } from './cluster.js';

const TOLD_TIP = 10n;

test('consensus 8.4: voting resumes at T + 3, and never at the height under way', async (t) => {
  const cluster = new Cluster({ validators: 4 });
  t.after(() => cluster.close());
  const { executor } = await cluster.start('v1');
  const findFirstHeight = async (ownTip: bigint): Promise<bigint> => {
    const signer = createSigner({
      chainId: cluster.genesis.chainId,
      keyPair: nodeBackend().keyPair(person('v1').seed),
      signStateDevice: new MemoryDevice(),
      lockDevice: new MemoryDevice(),
    });
    const start = new VotingStart({
      signer,
      timers,
      log: quietLog,
      dialsOutOnly: false,
      executor: { world: () => executor.world(), at: { parent: { height: ownTip } } },
      store: { readJournal: async () => [] },
      links: { connected: () => [] },
      loop: { startHeight() {}, push() {} },
      reasons: { look() {} },
      clockGuard: { isHolding: () => false },
      isKeyElsewhere: async () => false,
    } as never);
    for (const name of ['v2', 'v3', 'v4']) start.status(person(name).key, { tipHeight: TOLD_TIP });
    await start.run();
    assert.equal(signer.last?.height, start.signsFrom - 1n, 'a restart signs no earlier');
    return start.signsFrom;
  };
  const ownTips = [10n, 11n, 12n, 15n];
  assert.deepEqual(await Promise.all(ownTips.map(findFirstHeight)), [13n, 13n, 14n, 17n]);
});

// Peers connect, and say once how far they are, while the parts of a node are still being made.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encode } from '../../core/src/codec/codec.js';
import { person } from '../../state/test/harness.js';
import { FRAMES, statusMessage } from '../src/net/wire.js';
import { Cluster } from './cluster.js';

test('what peers say before the node is complete is heard', async () => {
  const cluster = new Cluster({ validators: 4 });
  const at = {
    tipHeight: 0n,
    tipHash: cluster.genesis.chainId,
    height: 1n,
    round: 0,
    lockRound: 0,
  };
  const status = encode(statusMessage, { ...at, step: 'idle', version: 1, clockMs: 0n });
  try {
    const { signer } = await cluster.start('v1', async (_admitted, { onFrame }) => {
      for (const name of ['v2', 'v3']) onFrame(person(name).key, FRAMES.status, status);
      return {
        send: () => true,
        broadcast: () => 0,
        publish: async () => 0,
        request: async () => new Uint8Array(0),
        isArriving: () => false,
        findPeersOf: () => undefined,
        connected: () => [],
        close: async () => undefined,
      };
    });
    // Two others know of no block: the sign-state of this one can begin.
    assert.ok(await cluster.until(() => signer.last !== undefined));
  } finally {
    await cluster.close();
  }
});

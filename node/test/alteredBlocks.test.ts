// A block's hash covers only its header. Bytes with a true header and another body must not make a
// node take the true block for invalid.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type Block,
  decodeBlock,
  encodeBlock,
  fitsHeader,
  txRootOf,
} from '../../core/src/block.js';
import { decode, encode } from '../../core/src/codec/codec.js';
import { sha256, ZERO_HASH } from '../../core/src/hash.js';
import { encodeSystemTx } from '../../core/src/systemTx.js';
import { blockMessage, FRAMES } from '../src/net/wire.js';
import type { OpenLinks } from '../src/parts.js';
import { Cluster, keepBusy, PATIENT_TIMEOUTS } from './cluster.js';

/** Sends each block first with an added transaction, and then as it is. */
const alterBlocks = (links: OpenLinks): OpenLinks => ({
  ...links,
  broadcast(frame, message) {
    if (frame === FRAMES.block) {
      const block = decodeBlock(decode(blockMessage, message, { maxBytes: 1e6 }).bytes) as Block;
      const { bytes } = encodeBlock(
        { ...block, txs: [...block.txs, Uint8Array.of(1)] },
        block.head,
      );
      links.broadcast(frame, encode(blockMessage, { bytes }));
    }
    return links.broadcast(frame, message);
  },
});

test('an altered copy of each block does not stop the chain', async () => {
  const names = ['centre', 'standby', 'v1', 'v2', 'v3', 'v4'];
  const liars = Object.fromEntries(names.map((name) => [name, alterBlocks]));
  const consensus = PATIENT_TIMEOUTS;
  const cluster = new Cluster({ validators: 4, liars, consensus });
  const stop = keepBusy(cluster);
  try {
    await cluster.startAll();
    assert.ok(await cluster.reach(3n));
  } finally {
    stop();
    await cluster.close();
  }
});

test('a body fits its header only with the steps in their own list', () => {
  const at = { chainId: ZERO_HASH, market: 'spot', period: 1n as never, step: 1, part: 0 };
  const [step, tx] = [encodeSystemTx({ tag: 'system', ...at }), Uint8Array.of(1)];
  const parentCertificate = new Uint8Array(0);
  const txRoot = txRootOf({ systemTxs: [step], txs: [tx] });
  const head = { txRoot, commitHash: sha256(parentCertificate) };
  const fits = (systemTxs: Uint8Array[], txs: Uint8Array[]) =>
    fitsHeader({ head, parentCertificate, systemTxs, txs } as unknown as Block);
  assert.equal(fits([step], [tx]), true);
  assert.equal(fits([], [step, tx]), false);
  assert.equal(fits([step, tx], []), false);
});

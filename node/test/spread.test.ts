// consensus 3a: the list of neighbours that a node sends is one that its peers take.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { toHex, u32be } from '../../core/src/bytes.js';
import { sha256 } from '../../core/src/hash.js';
import { MAX_VALIDATORS } from '../../core/src/limits.js';
import { Spread } from '../src/net/spread.js';

test('a node with links to the largest set of validators is not hung up on', async () => {
  const peers = Array.from({ length: MAX_VALIDATORS }, (_, i) => toHex(sha256(u32be(i))));
  const complaints: string[] = [];
  const rest = {
    validate: () => 'accept' as const,
    onHostile: (_: string, why: string) => void complaints.push(why),
  };
  const hearer = new Spread({ ...rest, peers: () => [], send: () => true });
  let lists = 0;
  const send = (to: string, type: number, bytes: Uint8Array): boolean => {
    if (to === peers.at(-1) && hearer.onFrame('teller', type, bytes)) lists += 1;
    return true;
  };
  new Spread({ ...rest, peers: () => peers, send }).onPeersChanged();
  await setImmediate();
  assert.deepEqual([lists, complaints], [1, []]);
});

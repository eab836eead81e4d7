// When a node asks its peers for their addresses (consensus 1.4d).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { toHex } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import { person } from '../../state/test/harness.js';
import { MachineDirectory } from '../src/machines/directory.js';
import { machineCard } from '../src/net/wire.js';

test('a peer is asked again after it reconnects, and while it has further links', async (t) => {
  t.mock.timers.enable({ apis: ['setInterval'] });
  const [peer, itsLinks] = [person('peer').key, new Set([toHex(person('self').key)])];
  const card = encode(machineCard, { name: 'peer', address: '', homes: '', others: [] });
  const request = t.mock.fn(async () => card);
  const directory = new MachineDirectory({ address: undefined, onAddress() {} });
  directory.start({ connected: () => [peer], findPeersOf: () => itsLinks, request });
  const countRequestsInAMinute = async () => {
    request.mock.resetCalls();
    for (let second = 0; second < 60; second++, await setImmediate()) t.mock.timers.tick(1000);
    return request.mock.callCount();
  };
  assert.equal(await countRequestsInAMinute(), 1);
  directory.noteConnected(toHex(peer));
  assert.equal(await countRequestsInAMinute(), 1);
  itsLinks.add(toHex(person('third').key));
  assert.equal(await countRequestsInAMinute(), 4);
});

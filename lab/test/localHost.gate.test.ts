// A link in memory behaves like a socket, and the node's listener still decides whom it serves.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { openLinks } from '../../home/src/link/link.js';
import { TextStream } from '../../rpc/src/server/textStream.js';
import { newSecret } from '../src/network/keys.js';
import { TestCommunity } from '../src/testing/community.js';
import { createTestGenesis } from '../src/testing/genesis.js';
import { createLocalHost } from '../src/testing/localHost.js';
import { MemoryStream } from '../src/testing/memoryStream.js';

test('texts wait for a reader that has paused, and arrive in order before the close', async () => {
  const [near, far] = MemoryStream.createPair();
  const limits = { maxBytes: 100 };
  const [writer, reader] = [new TextStream(near, limits), new TextStream(far, limits)];
  const texts: string[] = [];
  reader.on('message', (text: string) => texts.push(text));
  reader.pause();
  writer.send('one');
  writer.send('two');
  writer.close();
  await nextTurn();
  assert.deepEqual([texts.length, writer.bufferedAmount], [0, 14]);
  reader.resume();
  await once(reader, 'close');
  assert.deepEqual(texts, ['one', 'two']);
});

test('a node serves only admitted keys in memory, and nobody once it has stopped', async (t) => {
  const chain = createTestGenesis({ homes: ['ann'] });
  const community = new TestCommunity(chain, () => undefined);
  t.after(() => community.close());
  await community.node.start();
  await community.stepper.makeBlock();
  const requestNodes = async (seed: Uint8Array): Promise<unknown> => {
    const links = await openLinks({
      seed,
      nodes: [{ name: 'centre', publicKey: '', address: '' }],
      createHost: () => createLocalHost(seed, () => community.node.homeListener),
    });
    return links.all[0]?.call('home_nodes', {}).finally(() => links.close());
  };
  const { seed } = chain.homes[0]?.owner ?? assert.fail();
  assert.ok(await requestNodes(seed));
  await assert.rejects(requestNodes(newSecret().seed), { code: 'NOT_ADMITTED' });
  await community.node.stop();
  await assert.rejects(requestNodes(seed), { code: 'RPC_UNREACHABLE' });
});

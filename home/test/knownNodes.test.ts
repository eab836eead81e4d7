// A home learns of further nodes, and no node can take away those of home.json (joining 2.5).
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { fromHex } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { homePaths } from '../src/folder/paths.js';
import { writeSettings } from '../src/folder/settings.js';
import { learnNodes, MAX_LEARNED_NODES, readNodes } from '../src/link/knownNodes.js';
import type { Link } from '../../client/src/nodes.js';
import { createRegisterLink } from '../src/run/registerLink.js';

const createNode = (name: string, key: number, host = key) => ({
  name,
  publicKey: key.toString(16).padStart(64, '0'),
  address: `/ip4/192.0.2.${host}/tcp/9200`,
});

test('joining 2.5: learned nodes are kept beside those of home.json, within a limit', () => {
  const dir = createTempFolder('known-nodes');
  const centre = createNode('centre', 1);
  mkdirSync(homePaths(dir).state);
  writeSettings(dir, { format: 1, name: 'home', chainId: centre.publicKey, nodes: [centre] });
  const broken = [null, { name: 'x' }, { ...createNode('x', 9), address: 'nowhere' }];
  learnNodes(dir, [centre, createNode('oak', 2), ...broken]);
  learnNodes(dir, 'no list');
  assert.deepEqual(readNodes(dir), [centre, createNode('oak', 2)]);

  learnNodes(dir, [createNode('centre', 1, 11), createNode('oak', 2, 12)]);
  const moved = [centre, createNode('centre (2)', 1, 11), createNode('oak', 2, 12)];
  assert.deepEqual(readNodes(dir), moved);

  learnNodes(
    dir,
    Array.from({ length: 99 }, (_, i) => createNode('same', 100 + i)),
  );
  assert.deepEqual(readNodes(dir)[0], centre);
  assert.equal(new Set(readNodes(dir).map(({ name }) => name)).size, 1 + MAX_LEARNED_NODES);
  writeFileSync(homePaths(dir).nodes, '[{');
  assert.deepEqual(readNodes(dir), [centre]);
});

test('live readings follow the proven centre, and reach no other neighbour', async () => {
  const asked: string[] = [];
  const all = ['old', 'neighbour', 'new'].map((name, key) => {
    const call = async (): Promise<void> => {
      asked.push(name);
      if (name === 'old') throw new ProtocolError('RPC_UNREACHABLE', 'off');
    };
    return { node: createNode(name, key), call } as unknown as Link;
  });
  let centre = 0;
  const ask = async () => ({ value: { publicKey: fromHex(createNode('', centre).publicKey) } });
  const link = createRegisterLink({ all }, { ask: ask as never });
  const send = () => link.call('node_status', {}).catch(() => undefined);
  await send();
  centre = 2;
  for (let i = 0; i < 3; i++) await send();
  assert.deepEqual(asked, ['old', 'old', 'new', 'new']);
});

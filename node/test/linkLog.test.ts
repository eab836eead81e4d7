// The log names who came and who went; a second connection of a pair is not news.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { LinkLog } from '../src/health/linkLog.js';
import { DUPLICATE, REPLACED } from '../src/net/libp2p/link.js';
import { peerNames } from '../src/health/peerNames.js';
import type { Log } from '../src/ports.js';
import { quietLog } from './cluster.js';

test('links by name, at info; duplicates and failed dials at debug', () => {
  const lines: string[] = [];
  const at = (level: string) => (data: object, message: string) =>
    void lines.push(`${level} ${(data as { peer: string }).peer} ${message}`);
  const log: Log = { ...quietLog, debug: at('debug'), info: at('info') };
  const links = new LinkLog(log, peerNames(readGenesis(testGenesis([]))));
  const [v1, other] = ['v1', 'other'].map((name) => toHex(person(name).key));
  assert.ok(v1 && other);
  const info = { key: v1, address: '', connectedSinceMs: 0, direction: 'inbound' } as const;
  links.stands(info);
  links.note('peer disconnected', v1, DUPLICATE);
  links.note('peer disconnected', v1, REPLACED);
  links.stands(info);
  links.note('peer disconnected', v1, 'silent for too long');
  links.note('dial failed', other, 'nobody there');
  links.stands({ ...info, key: other });
  assert.deepEqual(lines, [
    'info v1 peer connected',
    'debug v1 peer disconnected',
    'debug v1 peer disconnected',
    'debug v1 peer connected',
    'info v1 peer disconnected',
    `debug ${other.slice(0, 8)} dial failed`,
    `info ${other.slice(0, 8)} peer connected`,
  ]);
});

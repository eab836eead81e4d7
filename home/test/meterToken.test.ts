// The token for meters and devices posts their values, and opens nothing else.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { homePaths } from '../src/folder/paths.js';
import { openDoor } from '../src/serve/door.js';

test("a meter's token only posts values, as the owner's still may", async (t) => {
  const dir = createTempFolder('meter-token');
  const paths = homePaths(dir);
  mkdirSync(paths.state);
  const answer = () => Promise.resolve({ status: 200, text: '{}' });
  const door = await openDoor({ dir, paths, port: 0, answer });
  t.after(() => door.close());
  const post = async (file: string, path: string): Promise<number> => {
    const authorization = `Bearer ${readFileSync(join(paths.state, file), 'utf8').trim()}`;
    return (await fetch(door.url + path, { method: 'POST', headers: { authorization } })).status;
  };
  for (const path of ['/meter', '/meter/roof', '/devices/battery'])
    assert.deepEqual([await post('meter-token', path), await post('token', path)], [200, 200]);
  for (const path of ['/', '/status', '/plan', '/trust', '/signal?newToken=true', '/meters'])
    assert.deepEqual([await post('meter-token', path), await post('token', path)], [403, 200]);
});

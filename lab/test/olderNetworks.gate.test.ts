// `busbar dev` goes on with a folder that has an older rules version and the layout `tree`.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CHAIN_MECHANISMS } from '../../core/src/markets.js';
import { supports, VERSIONS } from '../../core/src/rules.js';
import { foundOlderDev } from '../../test/support/olderDev.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { openDevNetwork } from '../src/demo/devNetwork.js';

for (const version of VERSIONS.slice(0, -1))
  test(`a local network of version ${version} keeps its rules and its layout`, async () => {
    for (const market of CHAIN_MECHANISMS.filter((one) => supports(version, one))) {
      const dir = createTempFolder('older');
      await foundOlderDev(dir, { market, validators: 1, homes: 2 }, version);
      const { format, layout } = (await openDevNetwork(dir, {})).genesis;
      assert.deepEqual([format, layout], [version, undefined]);
    }
  });

test('a local network has the bare rules of a paper only if it was made with them', async () => {
  const [bare, usual] = [createTempFolder('paper'), createTempFolder('usual')];
  const size = { validators: 1, homes: 2 };
  const [market] = (await openDevNetwork(bare, { ...size, paper: '1' })).genesis.markets;
  const { anonymous, residualSharing, penalty } = market?.params ?? {};
  assert.deepEqual(
    [market?.mechanism, anonymous, residualSharing, penalty],
    ['two-round', false, false, false],
  );
  await openDevNetwork(bare, { paper: '001' });
  await openDevNetwork(usual, { ...size, market: 'two-round' });
  await assert.rejects(openDevNetwork(usual, { paper: '001' }), /created with paper none/);
});

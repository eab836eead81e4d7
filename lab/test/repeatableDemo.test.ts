// Markets break ties by ids that depend on the chain id, so that id decides a demo's result.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { type LocalOptions, makeNetwork } from '../src/network/local.js';

async function makeChainId(options: Pick<LocalOptions, 'kind' | 'isStepped'>): Promise<string> {
  const { genesis } = await makeNetwork(
    createTempFolder('repeatable'),
    { market: 'reputation', rate: undefined, validators: 4, homes: 2, ...options },
    {
      names: ['a', 'b'],
      green: () => false,
      retail: '0.30',
      feedIn: '0.08',
      currency: 'EUR',
      rate: 1,
      wallStartMs: 0,
      chainStartMs: Date.UTC(2026, 5, 21),
    },
  );
  return toHex(genesis.chainId);
}

test('a stepped demo has the same chain id in every run', async () => {
  const options = { kind: 'demo', isStepped: true } as const;
  assert.equal(await makeChainId(options), await makeChainId(options));
});

test('a demo with a rate, and a development chain, are always new chains', async () => {
  for (const options of [{ kind: 'demo' }, { kind: 'dev', isStepped: true }] as const)
    assert.notEqual(await makeChainId(options), await makeChainId(options));
});

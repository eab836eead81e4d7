// Markets break ties by ids that depend on the chain id, so that id decides a demo's result.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { generateProfiles } from '../src/demo/generate.js';
import { describeNetwork } from '../src/demo/launch.js';
import { createPaper } from '../src/demo/papers/all.js';
import { describePaperGenesis } from '../src/demo/papers/genesis.js';
import { findRunVersion, found } from '../src/experiments/founding.js';
import { checkNetwork, type LocalOptions, makeNetwork } from '../src/network/local.js';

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

// Release 0.10.0 computed these ids.
test('the runs of the papers keep their chain ids', async () => {
  const expected = {
    '000': 'ba252294',
    '001': 'dfb2e78f',
    '002': '79f3a03d',
    '003': 'bb84bf76',
    '004': 'b3eaef53',
  };
  for (const [id, start] of Object.entries(expected)) {
    const paper = createPaper(id, 1);
    const day = {
      options: { seed: 1, restart: true, ...paper.options },
      profiles: paper.profiles,
      paper,
    };
    const { chainId } = await checkNetwork(
      { ...describeNetwork(day), isStepped: true },
      { ...describePaperGenesis(paper, 1), rate: 1, wallStartMs: 0 },
    );
    assert.equal(toHex(chainId).slice(0, 8), start, id);
  }
});

test('experiments keep their chain ids, without a preset and with it', () => {
  const profiles = generateProfiles({ seed: 1, homes: 6, days: 1 });
  for (const [mechanism, ...expected] of [
    ['call', '86a99843', 'd9f6ccb8'],
    ['neighbourhood', 'cbbdb28a', '6bb61242'],
    ['reputation', 'a997f296', '86a36b4a'],
    ['metered', '497fa2a1', 'cd0821bd'],
  ] as const) {
    const ids = [undefined, 'setup' as const].map((preset) => {
      const market = {
        mechanism,
        retail: '0.30',
        feedIn: '0.08',
        preset,
        format: findRunVersion({ preset }),
      };
      return toHex(found(profiles, market, 1).genesis.chainId).slice(0, 8);
    });
    assert.deepEqual(ids, expected, mechanism);
  }
});

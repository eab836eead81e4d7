// What a released format of the genesis file fixed for good: the same small files make the same
// chains in every later release. An id that changes here means that a parameter, its place, its
// default or its bytes changed for chains that run: give it to the next version of the rules
// instead (core/src/rules.ts).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { CHAIN_MECHANISMS, type Mechanism } from '../../core/src/markets.js';
import { CONSENSUS_RANGES, isIdleIn, type Range } from '../../core/src/params.js';
import { findFirstVersion, supports, VERSIONS } from '../../core/src/rules.js';
import { readGenesis } from '../src/genesis/genesis.js';
import { genesisState } from '../src/genesis/start.js';
import { rootOf } from '../src/tree/tree.js';
import { person, testGenesis } from './harness.js';

const FEEDER = {
  nodes: ['grid', 'street'],
  lines: [{ id: 'l', from: 'grid', to: 'street', capacity: '100' }],
};

/** A file that leaves every default to the program. */
function fileOf(format: number, mechanism: Mechanism, more: object = {}): Record<string, unknown> {
  const home = { publicKey: toHex(person('ann').key), pMaxImport: '17', pMaxExport: '10' };
  const params = mechanism === 'sharing' ? {} : { feedIn: '0.08', retail: '0.30' };
  const market = { id: 'm', mechanism, params };
  const {
    markets: _,
    accounts: __,
    layout: ___,
    ...rest
  } = testGenesis([]) as Record<string, unknown>;
  return {
    ...rest,
    format,
    accounts: [{ ...home, ...(mechanism === 'reputation' && { node: 'street' }) }],
    ...(mechanism === 'reputation' && { feeder: FEEDER }),
    markets: [{ ...market, ...more }],
  };
}

/** First bytes of chain id and state root by format and mechanism, as released. */
const RELEASED: { readonly [format: number]: { readonly [M in Mechanism]?: string } } = {
  1: {
    call: '3ee1b8562102 ed738d24c48e',
    'two-round': '9411fbcd942b fea9bf60e74a',
    uniform: 'b1fa0076637e 83dd27a99e9d',
    continuous: 'd0a9281ab662 add79690bf15',
    neighbourhood: '0d81d92fbff9 231b284aab4a',
    reputation: '8e7dfc80a3f3 e29f8117610f',
    bilateral: '918df2da4c20 924fe8ee06a3',
  },
  2: {
    call: 'f0804c5b7d7f 89c2a73a8c12',
    'two-round': '9ef9772b806a 9ca975c562d7',
    uniform: 'fc27fdbf1abd 00900202fbc8',
    continuous: 'b634f9b50d4c d8e425d2b215',
    neighbourhood: '9ed2dee2a60f 0c0e08bbc081',
    reputation: 'c9a454bb17bc f7fc69b86d7a',
    bilateral: 'a9b916a7a2af 50335c3c3e09',
  },
  3: {
    call: '021eb0db9577 b40dba2464c6',
    'two-round': 'b05c57bd22cb 228a5e6ab4c3',
    uniform: '81b7c1b630bf 71747d1af1ea',
    continuous: 'e4d713d4b4fe f852e5a7fdc9',
    neighbourhood: 'b2323723e0ca 5867cb30a93b',
    reputation: 'b0234db3a9fa f9a80eb589e9',
    bilateral: '79b00960fe47 503bf2fa06ff',
    metered: 'b85b41dff1ed 994a1e56e21a',
  },
  4: {
    call: 'b59a1fbfc4fe 5e3c443d9ea2',
    'two-round': '747134432042 dd8779744efd',
    uniform: '4a4fbdcbe013 806f59cdef30',
    continuous: '8f20a93956a5 0d2ccf774b2c',
    neighbourhood: 'ad0e09c6270d 4215e859628d',
    reputation: '126c74a45966 092cfe2012c9',
    bilateral: 'a14e23172e8d 845a87d65848',
    metered: '3fc726b78970 c4d060f94281',
  },
  5: {
    call: '2748732bcc29 f2bdc8b508b5',
    'two-round': '485a343e84ae 114cd9826899',
    uniform: 'a8190c702eee aff7d7918115',
    continuous: '49708543a2aa 68c280627954',
    neighbourhood: '6edafbdeafb0 8fcfd37969f9',
    reputation: '61577c3f5ecb 16caa4242c45',
    bilateral: 'a302666b92a7 c102a626bbb0',
    metered: 'e16abbaf7e75 40fc6c017ac8',
  },
  6: {
    call: 'e8f527126ab3 3209d76bea70',
    'two-round': '0943eac9b8b6 1b01a84543d6',
    uniform: '496586fee518 365fc0cc4e8b',
    continuous: 'a0a0911ac935 3cd3b314e4f7',
    neighbourhood: '472ceec2e200 d288853430a5',
    reputation: '28fcfcba3c65 561c77335f9b',
    bilateral: 'e7908b86c33f f88d87f2280a',
    metered: '740b51748e77 ec4cb8a320e9',
    sharing: 'b194e4a5f8ea 63929f4bdb51',
  },
  7: {
    call: '1255548e9807 b587b850dbcd',
    'two-round': '7fd87b13c95f 7a912397b032',
    uniform: '8425f636da3a f9e18672e316',
    continuous: 'afa89bdd301b 2ddd8337bf8c',
    neighbourhood: '41634c585bc8 b7e18fdd9423',
    reputation: 'abaa66f916a7 f65c595b94de',
    bilateral: '8f1920ed5137 58b3f1e789d5',
    metered: '040e34d764c9 a3f305306163',
    sharing: '6e089506c354 3c6d62b1a856',
  },
  8: {
    call: '8b96b55b87bc 5ef81d5e1d5e',
    'two-round': '6fceabd8ea82 f7da4bddb5e2',
    uniform: '70f41a9942d2 84210ae336ed',
    continuous: '60a01442a5a5 7b677d256c01',
    neighbourhood: '49a3bb3b05e1 54bf0feba7f7',
    reputation: '3ba67e51e648 f4639ea64312',
    bilateral: 'ea54b0b293ba 9a34eb312b62',
    metered: '18e55a8535ea 0ea4cb0b3a4e',
    sharing: 'f8812bef5f2a a50b3813f2a5',
  },
  9: {
    call: '0b9d1fdd7932 85e681b8a9c5',
    'two-round': 'c11d59609512 bd7fbb7f32de',
    uniform: '1ed8b1a4d3bf be0ee40dc9f7',
    continuous: 'cf1b11dbfe58 ae2e107f9fae',
    neighbourhood: 'afda5e0a6829 bb65dace7f43',
    reputation: 'd5f2f58a1c1a 4dbb7f59e98c',
    bilateral: '56e37ef1b7a3 fe1e416284f8',
    metered: '1f254deaacdc 32f1291357b7',
    sharing: 'e6c5d7d277a2 0d4713b90586',
  },
};

test('a released format makes the chains that it always made', () => {
  const released = VERSIONS.slice(0, -1);
  assert.deepEqual(Object.keys(RELEASED).map(Number), released, 'each format has its ids here');
  for (const format of released)
    for (const mechanism of CHAIN_MECHANISMS) {
      if (!supports(format, mechanism)) {
        const since = findFirstVersion(mechanism);
        assert.throws(() => readGenesis(fileOf(format, mechanism)), {
          message: `markets[0].mechanism: ${mechanism} requires format ${since}, not ${format}`,
        });
        continue;
      }
      const genesis = readGenesis(fileOf(format, mechanism));
      const state = genesisState(genesis);
      assert.equal(state.chain.version, format);
      const seen = [genesis.chainId, rootOf(state.tree)].map((id) => toHex(id).slice(0, 12));
      assert.equal(seen.join(' '), RELEASED[format]?.[mechanism], `${format} ${mechanism}`);
    }
});

test('what nothing reads: format 1 takes and names it, later ones refuse it', () => {
  const idle = Object.entries<Range>(CONSENSUS_RANGES).filter(([, range]) => isIdleIn(1, range));
  const consensus = Object.fromEntries(idle.map(([name, { min }]) => [name, min]));
  const old: Record<string, unknown> = {
    ...fileOf(1, 'bilateral', { offsets: { ballots: 60_000 } }),
    consensus,
  };
  const [market] = old.markets as { params: object }[];
  Object.assign(market?.params ?? {}, { adjudicationMs: 60_000 });
  assert.deepEqual(readGenesis(old).idle, [
    'consensus.inclusionMs',
    'consensus.beaconEvery',
    'consensus.beaconDelay',
    'consensus.trustingPeriodMs',
    'consensus.evidenceMaxAge',
    'markets[0].params.adjudicationMs',
    'markets[0].offsets.ballots',
  ]);
  assert.deepEqual(readGenesis(fileOf(1, 'bilateral')).idle, []);
  const refused = (file: object, field: string): void =>
    assert.throws(() => readGenesis({ ...file, format: 4 }), {
      code: 'GENESIS',
      message: `${field}: this parameter has no effect: remove it`,
    });
  for (const [name, { min }] of idle)
    refused({ ...fileOf(2, 'call'), consensus: { [name]: min } }, `consensus.${name}`);
  refused({ ...old, consensus: {} }, 'markets[0].params.adjudicationMs');
  const offsets = fileOf(2, 'bilateral', { offsets: { ballots: 60_000 } });
  refused(offsets, 'markets[0].offsets.ballots');
});

// What each released version of the rules accepts is frozen in test/released/versions.json. If this
// test fails, something new was given to a released version: give it to the newest one instead.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { ChainMs, PeriodIndex } from '../../core/src/amount.js';
import { CHAIN_MECHANISMS, MARKET_PARAMS } from '../../core/src/markets.js';
import { CONSENSUS_RANGES } from '../../core/src/params.js';
import {
  type Feature,
  listNewFeatures,
  RULES,
  supports,
  VERSIONS,
  type Version,
} from '../../core/src/rules.js';
import { TX_KINDS, type Tx } from '../../core/src/tx.js';
import { TABLES } from '../src/schema.js';
import { checkTx } from '../src/kinds.js';
import { person, QUICK, TestChain, testGenesis } from './harness.js';

const FROZEN: Record<string, object> = JSON.parse(
  readFileSync('test/released/versions.json', 'utf8'),
);
const FEATURES = VERSIONS.flatMap(listNewFeatures);

const joinSorted = (names: readonly unknown[]): string => names.map(String).sort().join(' ');

/** Asks the state machine itself: a kind that a version lacks is refused before anything else. */
function listAcceptedKinds(format: Version): readonly string[] {
  const chain = new TestChain(testGenesis([], { format }), QUICK);
  const env = {
    world: chain.world(),
    chain: chain.at.chain,
    timeMs: 1n as ChainMs,
    verify: chain.verify,
  };
  const expired = { bytes: new Uint8Array(0), validFrom: 1n, validUntil: 0n };
  return TX_KINDS.filter((kind) => checkTx(env, { ...expired, kind } as Tx) !== 'NOT_SUPPORTED');
}

function describeVersion(version: Version): object {
  const has = (feature: Feature) => supports(version, feature);
  const listBrought = (all: Record<string, { broughtBy: number }>) =>
    joinSorted(
      Object.entries(all).flatMap(([name, { broughtBy }]) => (broughtBy <= version ? [name] : [])),
    );
  const named = new Set<string>([...TX_KINDS, ...CHAIN_MECHANISMS]);
  const settings = Object.entries(RULES[version]).map(([name, value]) => `${name}=${value}`);
  return {
    mechanisms: joinSorted(CHAIN_MECHANISMS.filter(has)),
    kinds: joinSorted(listAcceptedKinds(version)),
    rules: joinSorted([...FEATURES.filter((name) => has(name) && !named.has(name)), ...settings]),
    marketParameters: listBrought(MARKET_PARAMS),
    consensusParameters: listBrought(CONSENSUS_RANGES),
    tables: listBrought(Object.fromEntries(TABLES.map((table) => [table.kind, table]))),
  };
}

test('a released version keeps its kinds, mechanisms, rules, parameters and tables', () => {
  assert.deepEqual(Object.keys(FROZEN).map(Number), VERSIONS.slice(0, -1));
  for (const version of VERSIONS.slice(0, -1))
    assert.deepEqual(describeVersion(version), FROZEN[version], `version ${version}`);
});

test('each feature is brought by one version', () => {
  assert.equal(new Set(FEATURES).size, FEATURES.length);
});

test('a proposal cannot set a parameter that the version of the chain lacks', () => {
  const markets = [
    { id: 'spot', mechanism: 'metered', params: { feedIn: '0.08', retail: '0.30' } },
  ];
  const propose = (format: number) => {
    const chain = new TestChain(testGenesis([], { format, markets }), QUICK);
    const [market] = chain.at.chain.markets;
    assert.ok(market);
    const config = { ...market, id: 'second', params: { ...market.params, fixedPrice: true } };
    const tx = chain.tx(person('v1'), 'terms', {
      market: 'second',
      period: 9n as PeriodIndex,
      config,
    });
    return chain.block(1000n, [tx]).refused[0]?.code;
  };
  assert.deepEqual([propose(5), propose(6)], ['NOT_SUPPORTED', undefined]);
});

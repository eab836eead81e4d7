// Who gets the terms of a negotiated contract in an anonymous market (confirmation 8).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { findRosterIndex } from '../../../core/src/countersigning.js';
import { printAccount } from '../../../core/src/ids.js';
import { listingBytes } from '../../../core/src/listing.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { ROSTERS, TALLIES } from '../../../state/src/confirmation/tables.js';
import { readReviewedTerms } from '../../../state/src/markets/bilateral/reviewedTerms.js';
import { REVIEWED_TERMS } from '../../../state/src/markets/bilateral/tables.js';
import { scheduleOf } from '../../../state/src/schedules.js';
import { readerOf } from '../../../state/src/world.js';
import { person, testGenesis } from '../../../state/test/harness.js';
import { served } from '../../src/methods/serve.js';

const KEY = { market: 'spot', period: 5n as PeriodIndex };
const HOMES = Array.from({ length: 12 }, (_, i) => `home ${i}`);
const TERMS = { count: 1, energyWh: 700n, price: 200n };

function listContract(poolCounterparty: boolean): FakeView {
  const params = { feedIn: '0.08', retail: '0.30', anonymous: true, poolCounterparty };
  const markets = [{ id: KEY.market, mechanism: 'bilateral', params }];
  const consensus = { checkpointMinutes: 1 };
  const view = new FakeView(testGenesis(HOMES, { markets, layout: 'sheets', consensus }));
  const { test: chain } = view;
  const willing = { market: '', isWilling: true };
  view.block(
    1n,
    HOMES.map((home) => chain.tx(person(home), 'volunteer', willing)),
  );
  const { windows } = scheduleOf(view.chain.markets[0] ?? assert.fail(), KEY.period);
  const endMs = windows.find(({ name }) => name === 'listing')?.endMs ?? assert.fail();
  for (const ms of [130_000n, 70_000n, 2n]) view.block(endMs - ms);
  const [seller, buyer] = [person('home 0'), person('home 1')];
  const parties = { seller: chain.id(seller), buyer: chain.id(buyer) };
  const terms = { ...KEY, ...TERMS, ...parties, noteHash: new Uint8Array(32) };
  const signature = chain.signBytes(buyer, listingBytes(view.chain.chainId, terms as never));
  const listing = chain.tx(seller, 'list', { ...terms, signature } as never);
  assert.deepEqual(view.block(endMs - 1n, [listing]).refused, []);
  return view;
}

test('confirmation 8: with poolCounterparty, only its verifiers get the terms of a listing', () => {
  const view = listContract(true);
  const world = view.world();
  const tally = world.get(TALLIES, KEY) ?? assert.fail();
  assert.deepEqual(tally.terms, [{ count: 0, energyWh: 0n, price: 0n }]);
  assert.deepEqual(readReviewedTerms(readerOf(world), KEY, tally), [TERMS]);
  const roster = world.get(ROSTERS, tally.roster?.number ?? 0n) ?? assert.fail();
  assert.ok(tally.verifiers.length > 0 && tally.verifiers.length < HOMES.length);
  const method = served(view).methods.proof_get ?? assert.fail();
  const leaf = { kind: String(REVIEWED_TERMS.kind), key: toHex(REVIEWED_TERMS.keyBytes(KEY)) };
  for (const id of HOMES.map((home) => view.test.id(person(home)))) {
    const session = { scopes: new Set(['read']), accounts: new Set([printAccount(id)]) };
    const ask = () => method.call({ session } as never, method.params.parse(leaf) as never);
    if (tally.verifiers.includes(findRosterIndex(roster, id))) assert.doesNotThrow(ask);
    else assert.throws(ask, { code: 'RPC_TOKEN' });
  }
});

test('confirmation 8: without the parameter, the public tally has the terms', () => {
  const world = listContract(false).world();
  assert.deepEqual(world.get(TALLIES, KEY)?.terms, [TERMS]);
  assert.deepEqual(world.entries(REVIEWED_TERMS), []);
});

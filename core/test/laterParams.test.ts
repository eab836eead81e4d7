// A program of 0.8.0 builds a market without the parameters of rules version 8.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { defaultOf, marketField, type MarketParams, PARAM_NAMES } from '../src/markets.js';

test('a market without later parameters has the bytes of one with their defaults', () => {
  const entries = PARAM_NAMES.map((name) => [name, defaultOf('call', name, 7) ?? 1n]);
  const all = Object.fromEntries(entries) as MarketParams;
  const { bondByBid: _bond, minPenaltyPpm: _penalty, ...old } = all;
  const write = (params: MarketParams) =>
    marketField.toWire({ id: 'spot', mechanism: 'call', periodMs: 900_000n, offsets: [], params });
  assert.deepEqual(write(old), write(all));
  assert.deepEqual(write({ ...old, bondByBid: true }), write({ ...all, bondByBid: true }));
});

// A part of the full count (npm run bench -- versus): the chain and the naive model agree.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Town } from './versus.js';
import { SEED as seed } from '../seed.js';

const OPERATIONS = 20_000;

test('the chain agrees with the naive model on accounts, locks, settlement and credit', (t) => {
  t.diagnostic(`seed ${seed}`);
  const town = new Town(seed);
  while (town.counts.operations < OPERATIONS) town.period();
  const { trades, suspensions, refused } = town.counts;
  assert.ok(trades > 100 && suspensions > 0 && refused > 0, JSON.stringify(town.counts));
});

// A part of the full count (npm run bench -- versus): the chain and the naive model agree.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Town } from './versus.js';
import { listRuns } from '../seed.js';

const OPERATIONS = 20_000;

for (const { seed, count, isFixed } of listRuns(OPERATIONS))
  test(`accounts, locks, settlement and credit agree with the naive model, seed ${seed}`, () => {
    const town = new Town(seed);
    while (town.counts.operations < count) town.period();
    if (!isFixed) return;
    const { trades, suspensions, refused } = town.counts;
    assert.ok(trades > 100 && suspensions > 0 && refused > 0, JSON.stringify(town.counts));
  });

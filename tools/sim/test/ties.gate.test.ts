// A small run of what `npm run sim -- ties` does by the thousand.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCoverage } from '../src/coverage.js';
import { runTieSeed } from '../src/ties/run.js';

test('ties 8: under faults, every contract stands on both chains or on neither', () => {
  const coverage = createCoverage();
  for (let seed = 1; seed <= 24; seed++)
    assert.doesNotThrow(() => runTieSeed(seed, coverage), `seed ${seed}`);
  for (const name of ['contract between chains', 'tieRefund OK', 'second history'])
    assert.ok(coverage.get(name) > 0, name);
});

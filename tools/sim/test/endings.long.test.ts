// Bad days of a network end as the pages say (the command with any seed:
// npm run sim -- scenarios).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ENDINGS, outcomeOf } from '../src/endings/all.js';

for (const ending of ENDINGS)
  test(`${ending.rules}: ${ending.name}`, () => {
    const { isPromised, what } = outcomeOf(ending, 16);
    assert.ok(isPromised, what);
  });

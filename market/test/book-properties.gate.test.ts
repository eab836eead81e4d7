// Every mechanism on random books: two in a hundred of those that `npm run bench -- books`
// runs at full count.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { assertProperty } from '../../test/property.js';
import { BOOK_CHECKS } from './bookChecks.js';
import { anyBooks } from './books.js';

const BOOKS = 2000;

for (const [mechanism, check] of Object.entries(BOOK_CHECKS))
  test(`${mechanism}: ${BOOKS} random books`, async () => {
    await assertProperty(
      fc.property(anyBooks, (book) => {
        assert.equal(check(book), undefined);
      }),
      { numRuns: BOOKS },
    );
  });

// The divided steps of random histories unwind as undivided ones do (consensus 5a.7e).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs } from '../../../core/src/amount.js';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import { SECOND_SEED } from '../../../test/seed.js';
import { marketOf } from '../../src/chain.js';
import { genesisState } from '../../src/genesis/start.js';
import { buildBlock, nextAt, type StateAt } from '../../src/transition.js';
import { HOUR, readOnce } from '../harness.js';
import { ACCEPT_SIGNATURES } from './fastCrypto.js';
import { drawHistory } from './scenario.js';
import { compareParts, listDividedSteps } from './unwindParts.js';

const MAX_PARKED_BLOCKS = 4;

/**
 * Compares each step that writes a table which no such step of its mechanism has written before.
 * Returns these combinations. Outages are left out, because each fork would repeat all their steps.
 */
function compareHistory(seed: number): ReadonlySet<string> {
  const { genesis, blocks } = drawHistory(seed, {
    version: NEWEST_VERSION,
    injectsBugs: false,
    hasTwin: false,
    omitted: seed === SECOND_SEED ? [] : ['poolCounterparty'],
    countersigns: seed % 2 === 0,
  });
  const batchSize = 1 + (seed % 3);
  const tried = new Set<string>();
  let at: StateAt = genesisState(readOnce(genesis));
  for (const [i, input] of blocks.entries()) {
    const inputs = blocks
      .slice(i, i + 1 + (i % MAX_PARKED_BLOCKS))
      .filter(({ timeMs }) => !at.hasLeftOver && timeMs < at.parent.timeMs + HOUR);
    for (const parts of inputs.length === 0 ? [] : listDividedSteps(at, input, batchSize)) {
      const before = tried.size;
      for (const { due, tables } of parts)
        for (const table of tables)
          tried.add(`${marketOf(at.chain, due.market)?.mechanism} ${due.step}: ${table}`);
      if (tried.size > before) compareParts(at, inputs, { parts, batchSize });
    }
    const block = {
      ...input,
      timeMs: input.timeMs as ChainMs,
      parentCertificate: new Uint8Array(0),
    };
    at = nextAt(at, buildBlock(at, { ...block, ...ACCEPT_SIGNATURES }));
  }
  return tried;
}

test('consensus 5a.7e: the divided steps of a random history unwind as undivided ones', () => {
  assert.ok(compareHistory(3).size > 50);
});

test(`consensus 5a.7e: so do those of seed ${SECOND_SEED}`, () => {
  compareHistory(SECOND_SEED);
});

// A statement across an outage: where meters got a later deadline, a period is settled after newer
// ones, and counts in the row in which it was.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { printAccount } from '../../../core/src/ids.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { PERIOD, person, testGenesis } from '../../../state/test/harness.js';
import { readingOf } from '../../../state/test/trade.js';
import { buildStatement } from '../../../bills/src/statement/build.js';
import { knownGenesis } from '../../../bills/src/statement/known.js';
import { clientOf, DAY, faultsIn } from './statements.js';

const DEADLINE = 600_000n;

test('a period that an outage held up is in the statement, which holds', async () => {
  const markets = [
    { id: 'spot', mechanism: 'metered', params: { feedIn: '0.08', retail: '0.30' } },
  ];
  const view = new FakeView({ ...testGenesis(['flat']), markets });
  const { test: chain } = view;
  const read = (end: bigint) =>
    readingOf(chain, 'flat', { end: end * PERIOD, imp: 500n * end, exp: 0n });
  for (let end = 0n; end <= 3n; end++)
    for (const [after, txs] of [[1000n, [read(end)]], [DEADLINE / 2n], [DEADLINE]] as const)
      view.block(end * PERIOD + after, txs === undefined ? [] : [...txs]);
  // Nobody made a block while the meters of period 3 were to be read; those of 4 are in time.
  const again = 5n * PERIOD + DEADLINE / 2n + 10_000n;
  view.block(again, [read(4n), read(5n)]);
  view.block(5n * PERIOD + DEADLINE);
  view.block(again + DEADLINE);
  view.block(again + DEADLINE + 1n);

  const account = printAccount(chain.id(person('flat')));
  const span = { from: DAY, to: DAY, zone: 'UTC' };
  const wish = { account, span, withNeighbours: false };
  const built = await buildStatement(clientOf(view), wish);
  assert.deepEqual(
    built.rows.slice(0, 2).map(({ periods, importKwh }) => [periods, importKwh]),
    [
      ['3', '1.500'],
      ['2', '1.000'],
    ],
  );
  assert.equal(faultsIn(built, knownGenesis(view.genesis, view.chainNowMs())), '');
});

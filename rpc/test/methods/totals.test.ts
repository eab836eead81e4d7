// account_totals: the lines of moments, each proved; what lies between two is the bill of the
// periods between them, and a late reading counts once.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { between, gridOnlyOf, netOf } from '../../../core/src/totals.js';
import { decodeHeader } from '../../../core/src/header.js';
import { billedIn } from '../../../client/src/trading/bill.js';
import { verifyEventProof } from '../../../light/src/event.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { PERIOD, person, testGenesis } from '../../../state/test/harness.js';
import { readingOf } from '../../../state/test/trade.js';
import { knownMarket, leavesAt } from '../../src/methods/read.js';
import { showLine } from '../../src/methods/show.js';
import { asksOf } from './asks.js';

const DEADLINE = 600_000n;

test('the bill of a span is the difference of two proved lines', async () => {
  const params = { feedIn: '0.08', retail: '0.30' };
  const markets = [{ id: 'spot', mechanism: 'metered', params }];
  const view = new FakeView({ ...testGenesis(['roof', 'flat']), markets });
  const { test: chain } = view;
  const ask = asksOf(view);
  const account = chain.id(person('flat'));
  const linesAt = async (...at: bigint[]) => (await ask.account_totals({ account, at })).lines;
  const read = (home: string, end: bigint) => {
    const of = home === 'roof' ? { imp: 0n, exp: 700n * end } : { imp: 500n * end, exp: 0n };
    return readingOf(chain, home, { end: end * PERIOD, ...of });
  };
  for (let end = 1n; end <= 5n; end++) {
    // The meter of the flat is silent at the end of period 2, which is settled without it.
    const isSilent = end === 3n;
    const txs = [read('roof', end), ...(isSilent ? [] : [read('flat', end)])];
    view.block(end * PERIOD + 1000n, txs);
    view.block(end * PERIOD + DEADLINE / 2n);
    view.block(end * PERIOD + DEADLINE);
  }
  view.block(5n * PERIOD + DEADLINE + 1n);

  assert.deepEqual(await linesAt(0n), [null], 'nothing was settled');
  const moments = [1n, 2n, 3n, 4n, 5n, 9n].map((period) => period * PERIOD);
  const found = (await linesAt(...moments)).map((line) => line ?? assert.fail('a settled period'));
  assert.deepEqual(
    found.map(({ period, periods, closed }) => [period, periods, closed]),
    [0n, 1n, 2n, 3n, 4n, 4n].map((period) => [period, period + 1n, period < 4n]),
  );
  const leaves = leavesAt(view);
  found.slice(0, 5).forEach((line, i) => {
    const bill = between(line, found[i - 1]);
    const period = BigInt(i);
    const billed = billedIn(leaves, knownMarket(view, 'spot'), { period, account });
    assert.deepEqual([netOf(bill), gridOnlyOf(bill)], [billed?.money, billed?.gridOnly]);
    assert.deepEqual([bill.importWh, bill.boughtWh], [500n, billed?.boughtWh]);
  });

  for (const { place, closed: _, height: __, time: ___, ...sums } of found) {
    const { proof, headerBytes } = await ask.event_proof({ place });
    const header = decodeHeader(headerBytes) ?? assert.fail('a header');
    const event = verifyEventProof(header, proof);
    assert.ok(event.code === 'ok');
    assert.deepEqual(showLine(event.line).fields, sums);
  }
});

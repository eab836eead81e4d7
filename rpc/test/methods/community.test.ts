// community_totals: sums of all homes, and none from which a home could work out what a single
// neighbour used or fed in.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FakeView } from '../../../node/test/fakeView.js';
import { PERIOD, testGenesis } from '../../../state/test/harness.js';
import { readingOf } from '../../../state/test/trade.js';
import { asksOf } from './asks.js';

const DEADLINE = 600_000n;
const END = 4n * PERIOD;

/** `made`: Wh that each home feeds in a period, by its name. */
function createCommunity(made: Readonly<Record<string, bigint>>) {
  const markets = [
    { id: 'spot', mechanism: 'metered', params: { feedIn: '0.08', retail: '0.30' } },
  ];
  const view = new FakeView({ ...testGenesis(Object.keys(made)), markets });
  const settle = (end: bigint): void => {
    const readings = Object.entries(made).map(([home, exp]) =>
      readingOf(view.test, home, { end: end * PERIOD, imp: 500n * end, exp: exp * end }),
    );
    view.block(end * PERIOD + 1000n, readings);
    view.block(end * PERIOD + DEADLINE / 2n);
    view.block(end * PERIOD + DEADLINE);
    view.block(end * PERIOD + DEADLINE + 1n);
  };
  return { view, settle, ask: asksOf(view) };
}

/** After three periods. */
async function sumsOf(made: Readonly<Record<string, bigint>>, asksBefore = false) {
  const { ask, settle } = createCommunity(made);
  const told = () => ask.community_totals({ at: [0n, END] });
  if (asksBefore) await told();
  for (const end of [1n, 2n, 3n]) settle(end);
  return told();
}

test('of two homes nothing is told: each could work out the other', async () => {
  const { homes, sums } = await sumsOf({ ann: 700n, ben: 0n });
  assert.deepEqual([homes, sums[1]], [2, null]);
});

test('what a single roof feeds in is not told as a sum', async () => {
  const { homes, sums } = await sumsOf({ ann: 700n, ben: 0n, cid: 0n });
  assert.equal(homes, 3);
  assert.deepEqual([sums[1]?.importWh, sums[1]?.exportWh], [4500n, null]);
});

test('of three homes with roofs all is told, also to who asked before', async () => {
  const { sums } = await sumsOf({ ann: 700n, ben: 600n, cid: 500n }, true);
  assert.deepEqual(sums[0], { importWh: 0n, exportWh: 0n, soldWh: 0n, boughtWh: 0n, saved: 0n });
  assert.deepEqual([sums[1]?.importWh, sums[1]?.exportWh], [4500n, 5400n]);
});

test('a home is looked up once for a moment, however many ask and whenever', async (t) => {
  const { view, settle, ask } = createCommunity({ ann: 700n, ben: 600n, cid: 500n });
  const lookups = t.mock.method(view, 'totalLine');
  const listImports = async (): Promise<string> => {
    const { sums } = await ask.community_totals({ at: [PERIOD, 2n * PERIOD, END] });
    return sums.map((sum) => sum?.importWh).join();
  };
  const expected = ['1500,1500,1500', '1500,3000,3000', '1500,3000,4500'];
  for (const [i, imports] of expected.entries()) {
    settle(BigInt(i + 1));
    assert.deepEqual(await Promise.all([listImports(), listImports()]), [imports, imports]);
    assert.equal(lookups.mock.callCount(), 3 * i);
  }
});

test('a failed lookup is repeated, and counts no home twice', async (t) => {
  const { view, settle, ask } = createCommunity({ ann: 700n, ben: 600n, cid: 500n });
  for (const end of [1n, 2n]) settle(end);
  const fail = () => Promise.reject(new Error('the disk is busy'));
  t.mock.method(view, 'totalLine').mock.mockImplementationOnce(fail, 2);
  await assert.rejects(async () => ask.community_totals({ at: [PERIOD] }), /busy/);
  assert.equal((await ask.community_totals({ at: [PERIOD] })).sums[0]?.importWh, 1500n);
});

// community_totals: sums of all homes, and none from which a home could work out what a single
// neighbour used or fed in.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { sumOf } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { amountsBy, gridOnlyOf, netOf } from '../../../core/src/totals.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { TOTALS } from '../../../state/src/totals/tables.js';
import { PERIOD, person, testGenesis } from '../../../state/test/harness.js';
import { readingOf } from '../../../state/test/trade.js';
import { assertProperty } from '../../../test/property.js';
import { asksOf } from './asks.js';
import { moveOut, payOut, sendAsCentre } from '../../../state/test/leaving.js';

const DEADLINE = 600_000n;
const END = 4n * PERIOD;

/** `made`: Wh that each home feeds in a period, by its name. */
function createCommunity(made: Readonly<Record<string, bigint>>, params: object = {}) {
  const markets = [
    { id: 'spot', mechanism: 'metered', params: { feedIn: '0.08', retail: '0.30', ...params } },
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

test('a period is looked up once, however many ask and whenever', async (t) => {
  const { view, settle, ask } = createCommunity({ ann: 700n, ben: 600n, cid: 500n });
  const lookups = t.mock.method(view, 'totalHeights');
  const listImports = async (): Promise<string> => {
    const { sums } = await ask.community_totals({ at: [PERIOD, 2n * PERIOD, END] });
    return sums.map((sum) => sum?.importWh).join();
  };
  const expected = ['1500,1500,1500', '1500,3000,3000', '1500,3000,4500'];
  for (const [i, imports] of expected.entries()) {
    settle(BigInt(i + 1));
    assert.deepEqual(await Promise.all([listImports(), listImports()]), [imports, imports]);
    assert.equal(lookups.mock.callCount(), i + 1);
  }
});

test('a failed lookup is repeated, and counts no home twice', async (t) => {
  const { view, settle, ask } = createCommunity({ ann: 700n, ben: 600n, cid: 500n });
  for (const end of [1n, 2n]) settle(end);
  const fail = () => Promise.reject(new Error('the disk is busy'));
  t.mock.method(view, 'totalHeights').mock.mockImplementationOnce(fail);
  await assert.rejects(async () => ask.community_totals({ at: [PERIOD] }), /busy/);
  assert.equal((await ask.community_totals({ at: [PERIOD] })).sums[0]?.importWh, 1500n);
});

const FIELDS = ['importWh', 'exportWh', 'soldWh', 'boughtWh', 'saved'] as const;
type Field = (typeof FIELDS)[number];
type HomeState = Readonly<Record<Field, bigint>>;

interface Period {
  /** For each home: import if positive, export if negative. */
  readonly flows: readonly number[];
  /** The home whose import the centre raises after the settlement. */
  readonly corrected: number | undefined;
}

/** Plays periods on a chain. After every block it notes all homes' totals and all answers. */
async function playPeriods(count: number, periods: readonly Period[]) {
  const names = Array.from({ length: count }, (_, i) => `home${i}`);
  const { view, ask } = createCommunity(Object.fromEntries(names.map((name) => [name, 0n])));
  const readHome = (name: string): HomeState => {
    const key = { market: 'spot', account: view.test.id(person(name)) };
    const record = view.world().get(TOTALS, key);
    const own = amountsBy((field) => (record ? record.added[field] - record.back[field] : 0n));
    return { ...own, saved: netOf(own) - gridOnlyOf(own) };
  };
  const states = [names.map(readHome)];
  const answers: Awaited<ReturnType<typeof ask.community_totals>>['sums'][number][] = [];
  const at = Array.from({ length: periods.length + 2 }, (_, i) => BigInt(i) * PERIOD);
  const addBlock = async (...args: Parameters<FakeView['block']>): Promise<void> => {
    view.block(...args);
    states.push(names.map(readHome));
    // Another view has no cache, like a node that has just started.
    const fresh = asksOf(new Proxy(view, {}));
    const { sums } = await ask.community_totals({ at });
    assert.deepEqual((await fresh.community_totals({ at })).sums, sums);
    answers.push(...sums);
  };
  const registers = names.map(() => ({ imp: 0n, exp: 0n }));
  for (const [i, { flows, corrected }] of periods.entries()) {
    const end = BigInt(i + 1) * PERIOD;
    for (const [home, own] of registers.entries())
      own[(flows[home] ?? 0) < 0 ? 'exp' : 'imp'] += BigInt(Math.abs(flows[home] ?? 0));
    const readings = registers.map((own, home) =>
      readingOf(view.test, `home${home}`, { end, ...own }),
    );
    view.block(end + 1000n, readings);
    view.block(end + DEADLINE / 2n);
    await addBlock(end + DEADLINE);
    const own = registers[corrected ?? count];
    if (own === undefined) continue;
    own.imp += 37n;
    const meter = view.test.id(person(`home${corrected} meter`));
    const body = {
      market: 'spot',
      meter,
      endMs: end,
      importWh: own.imp,
      exportWh: own.exp,
      reason: 'typo',
    };
    view.block(end + DEADLINE + 1n, [view.test.tx(person('centre'), 'correct', body as never)]);
    await addBlock(end + DEADLINE + 2n);
    assert.equal(states.at(-1)?.[corrected ?? 0]?.importWh, own.imp);
  }
  return { states, answers };
}

const flow = fc.oneof(
  { weight: 2, arbitrary: fc.constant(0) },
  { weight: 3, arbitrary: fc.noBias(fc.integer({ min: -2000, max: 2000 })) },
);
const randomPeriod = fc.record({
  flows: fc.array(flow, { minLength: 8, maxLength: 8 }),
  corrected: fc.option(fc.nat(7), { nil: undefined, freq: 2 }),
});
const BUSY = { flows: [-901, -502, -703, 604, 805, 406, 307, 208], corrected: undefined };

test('no two answers, of any times and heights, differ by one or two homes', async () => {
  const holds = async (count: number, some: readonly Period[]): Promise<void> => {
    const { states, answers } = await playPeriods(count, [BUSY, ...some, BUSY]);
    const addUp = (state: readonly HomeState[], field: Field) =>
      sumOf(state.map((one) => one[field]));
    for (const field of FIELDS) {
      // Fewer than six homes cannot have three on each side of a trade.
      const isOneGroup = count < 6 && field !== 'importWh' && field !== 'exportWh';
      const counted = isOneGroup ? FIELDS.slice(2) : [field];
      const values = [...new Set(answers.flatMap((sums) => sums?.[field] ?? []))];
      const findStates = (sum: bigint) => states.filter((state) => addUp(state, field) === sum);
      const countHomes = (a: readonly HomeState[], b: readonly HomeState[]): number =>
        a.filter((home, i) => counted.some((name) => home[name] !== b[i]?.[name])).length;
      for (const [i, one] of values.entries())
        for (const other of values.slice(0, i)) {
          const homes = findStates(one).flatMap((a) =>
            findStates(other).map((b) => countHomes(a, b)),
          );
          assert.ok(
            Math.max(0, ...homes) >= 3,
            `${field}: ${one} less ${other} is of ${homes} homes`,
          );
        }
      // What was held back has appeared with the last period, in which all homes took part.
      if (count >= 6) assert.equal(answers.at(-1)?.[field], addUp(states.at(-1) ?? [], field));
    }
  };
  const periods = fc.array(randomPeriod, { minLength: 3, maxLength: 8 });
  await assertProperty(fc.property(fc.integer({ min: 4, max: 8 }), periods, holds), {
    numRuns: 12,
  });
});

test('the last roof at dusk is held back until three feed in again', async () => {
  const dusk = { flows: [-333, 0, 0, 100, 100, 100], corrected: undefined };
  const { answers } = await playPeriods(6, [BUSY, dusk, BUSY]);
  assert.deepEqual(
    answers.slice(-5, -1).map((sums) => [sums?.importWh, sums?.exportWh, sums?.soldWh]),
    [
      [0n, 0n, 0n],
      [1815n, 2106n, 1815n],
      [2115n, 2106n, 1815n],
      [3930n, 4545n, 3930n],
    ],
  );
});

test('a client at its limit does not fail another that waits for the same sums', async () => {
  const { view, settle, ask } = createCommunity({ ann: 100n, bob: 200n, cid: 300n });
  for (const end of [1n, 2n, 3n, 4n]) settle(end);
  const refuse = () => Promise.reject(new ProtocolError('RPC_LIMIT', 'busy'));
  const own: Record<PropertyKey, unknown> = {
    shared: view,
    totalLine: refuse,
    totalHeights: refuse,
  };
  const limited = new Proxy(view, {
    get(target, name) {
      const value = own[name] ?? Reflect.get(target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
  const at = [2n * PERIOD];
  const [first, second] = await Promise.allSettled([
    asksOf(limited).community_totals({ at }),
    ask.community_totals({ at }),
  ]);
  assert.deepEqual([first.status, second.status], ['rejected', 'fulfilled']);
});

test('forgetting 5: a forgotten home stays in every sum, also once its events expire', async () => {
  const listSums = async (forgets: boolean, expires = false) => {
    const made: Record<string, bigint> = { ann: 700n, ben: 600n, cid: 500n, dan: 700n };
    const { view, settle, ask } = createCommunity(made, { correctionDays: 1 });
    for (const end of [1n, 2n, 3n]) settle(end);
    moveOut(view, 'dan');
    payOut(view, 'dan');
    delete made.dan;
    settle(9n);
    const [{ height }, read] = [view.tip(), view.receiptsOf.bind(view)];
    for (let end = 10n; end <= 106n; end++) settle(end);
    sendAsCentre(view, 'markInvoiced', { untilMs: view.tip().timeMs });
    const account = view.test.id(person('dan'));
    if (forgets) assert.equal(sendAsCentre(view, 'forget', { account }), undefined);
    view.receiptsOf = (at) => {
      if (expires && at < height) throw new ProtocolError('HISTORY_PRUNED', 'expired');
      return read(at);
    };
    const at = [106n, 50n, ...(expires ? [] : [0n, 2n, 5n, 6n])].map((end) => end * PERIOD);
    return (await ask.community_totals({ at })).sums;
  };
  const expected = await listSums(false);
  assert.equal(expected[0]?.importWh, (3n * 106n + 3n) * 500n);
  assert.deepEqual(await listSums(true), expected);
  assert.deepEqual(await listSums(true, true), expected.slice(0, 2));
});

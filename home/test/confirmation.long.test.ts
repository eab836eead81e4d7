// Real home programs confirm the periods of a sole validator, and catch its lies about a tally.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import * as home from '../../cli/src/commands/home.js';
import * as verify from '../../cli/src/commands/verify.js';
import { runCommand } from '../../cli/test/run.js';
import { buildLying, type Lie } from '../../client/test/audit/lies.js';
import { listApprovals } from '../../client/test/village.js';
import { equalBytes, toHex } from '../../core/src/bytes.js';
import { decode, encode } from '../../core/src/codec/codec.js';
import { isConfirmed } from '../../core/src/countersigning.js';
import { sha256 } from '../../core/src/hash.js';
import { listingBytes, type ListingTerms } from '../../core/src/listing.js';
import { listRoot } from '../../core/src/merkle.js';
import { TAG_BYTES, type TallyPart } from '../../core/src/tally.js';
import { type TallyOrder, tallyOrderField } from '../../market/src/tally/items.js';
import {
  COUNTERSIGNATURES,
  ROSTERS,
  TALLIES,
  TALLY_ROWS,
} from '../../state/src/confirmation/tables.js';
import { LIMITS } from '../../state/src/markets/metered/tables.js';
import type { PeriodKey } from '../../state/src/schema.js';
import { VERIFIERS } from '../../state/src/verification/dutyTables.js';
import { World } from '../../state/src/world.js';
import { PERIOD, person } from '../../state/test/harness.js';
import { until } from '../../test/support/until.js';
import { homePaths } from '../src/folder/paths.js';
import { readAlarm } from '../src/run/auditing.js';
import { askRunning } from '../src/serve/door.js';
import { Community } from './community.js';
import { describeMarket, type Mechanism } from './lyingScene.js';

const NAMES = ['ann', 'bob', 'cat', 'dan', 'eve', 'fay'];
const PERIOD_MS = Number(PERIOD);
const consensus = { checkpointMinutes: 15 };

/** Changes the items of a part as the tally gets it, and signs their new root. */
const inPart =
  (part: TallyPart, change: (items: readonly Uint8Array[]) => Uint8Array[] | undefined): Lie =>
  ({ world, table, key, value }) => {
    const isNew =
      table === TALLIES && value.parts.length > (world.get(TALLIES, key)?.parts.length ?? 0);
    if (!isNew || value.parts.at(-1).part !== part) return;
    const at = { ...key, index: BigInt(value.parts.length - 1) };
    const row = world.get(TALLY_ROWS, at) ?? assert.fail();
    const items = change(row.items);
    if (items === undefined) return;
    world.set(TALLY_ROWS, at, { ...row, items });
    const last = { part, count: items.length, root: listRoot(items) };
    return { ...value, parts: [...value.parts.slice(0, -1), last] };
  };

const inBook = (change: (order: TallyOrder, isFirst: boolean) => object): Lie =>
  inPart('book', (items) => {
    const orders = items.map((one) =>
      decode(tallyOrderField, one.subarray(TAG_BYTES), { maxBytes: 4096 }),
    );
    const traded = orders.find(({ tradedWh }) => tradedWh > 0n);
    const changed = orders.map((one) => ({ ...one, ...change(one, one === traded) }));
    return (
      traded &&
      changed.map((one, i) =>
        Uint8Array.of(...(items[i]?.subarray(0, TAG_BYTES) ?? []), ...encode(tallyOrderField, one)),
      )
    );
  });

const LIES = {
  'an understated sum': [
    'poolWh',
    ({ world, table, key, value }) =>
      table === TALLIES && value.pool?.sell > 0n && !world.get(TALLIES, key)?.pool
        ? { ...value, pool: { ...value.pool, sell: value.pool.sell - 1n } }
        : undefined,
  ],
  "a home's piece left out": ['poolWh', inPart('pool', (items) => items.slice(1))],
  'its own verifiers': [
    'verifiers',
    ({ world, table, key, value }) =>
      table === TALLIES &&
      value.number !== undefined &&
      world.get(TALLIES, key)?.number === undefined
        ? {
            ...value,
            verifiers: [0, 1, 2, 3].filter((one) => !value.verifiers.includes(one)).slice(0, 2),
          }
        : undefined,
  ],
  'a roster of its own': [
    'verifiers',
    ({ world, table, key, value }) => {
      const isNew = table === TALLIES && value.number !== undefined;
      if (!isNew || world.get(TALLIES, key)?.number !== undefined) return;
      const all = world.get(ROSTERS, value.roster.number) ?? assert.fail();
      const own = { ...all, candidates: all.candidates.slice(0, 1) };
      world.set(ROSTERS, 99n, own);
      const roster = { number: 99n, hash: sha256(encode(ROSTERS.value, own)) };
      return { ...value, roster, verifiers: [0] };
    },
  ],
  'a skipped bid': [
    'clearedWh',
    inBook((_, isFirst) => (isFirst ? { tradedWh: 0n, amount: 0n } : {})),
  ],
  'another price': [
    'clearedMoney',
    inBook(({ amount, tradedWh }) => ({ amount: amount + tradedWh })),
  ],
} satisfies Record<string, [subject: string, lie: Lie]>;

async function openStreet(t: TestContext, mechanism: Mechanism, count = 3) {
  const change = { markets: [describeMarket(mechanism)], layout: 'sheets', consensus };
  const community = await Community.open({
    homes: NAMES,
    rate: 'step',
    change,
    nodes: { v1: undefined },
  });
  t.after(() => community.close());
  const { view } = community;
  const chain = { lie: undefined as Lie | undefined, told: undefined as PeriodKey | undefined };
  const buildHonestly = view.block.bind(view);
  view.block = (timeMs, txs = []) => {
    let told: PeriodKey | undefined;
    // The test chain executes each block twice, so the lie holds for one period of one block.
    const tell: Lie = (write, target) => {
      const isDue = chain.told === undefined && (told ?? write.key).period === write.key.period;
      const wrong = isDue ? chain.lie?.(write, target) : undefined;
      if (wrong !== undefined) told = write.key;
      return wrong;
    };
    const build = () => buildHonestly(timeMs, [...txs, ...listApprovals(view)]);
    const { built } = buildLying(tell, undefined as never, build);
    chain.told ??= told;
    return built;
  };
  const dirs = NAMES.slice(0, count).map((name, i) =>
    community.folder(name, { uses: 0.1 + i / 20, makes: i % 3 === 0 ? 0.8 : 0 }),
  );
  const homes = await Promise.all(dirs.map((dir) => community.start(dir)));
  const listTallies = () =>
    view
      .world()
      .entries(TALLIES)
      .map(({ value }) => value);
  const listAttention = () => homes.flatMap(({ status }) => status.attention);
  const confirmNext = async (): Promise<void> => {
    const count = () => listTallies().filter((one) => isConfirmed(one)).length;
    const before = count();
    await community.advanceUntil(
      () => `a confirmed period: ${listAttention()}`,
      () => count() > before,
      PERIOD_MS,
    );
    assert.deepEqual(listAttention(), []);
  };
  await confirmNext();
  return { community, view, chain, dirs, homes, confirmNext, listTallies, listAttention };
}
type Street = Awaited<ReturnType<typeof openStreet>>;

const listAlarms = ({ dirs }: Street) =>
  dirs.flatMap((dir) => {
    const alarm = readAlarm(homePaths(dir).alarm);
    return alarm ? [{ dir, ...alarm }] : [];
  });

async function catchLie(street: Street, name: keyof typeof LIES): Promise<void> {
  const { community, view, chain, confirmNext } = street;
  const [subject, lie] = LIES[name];
  Object.assign(chain, { lie, told: undefined });
  const key = await community.advanceUntil(name, () => chain.told, PERIOD_MS / 3);
  const readTally = () => view.world().get(TALLIES, key) ?? assert.fail();
  await community.advanceUntil(
    'its settlement',
    () => readTally().number !== undefined,
    PERIOD_MS / 3,
  );
  await community.advanceBy(PERIOD_MS);
  const alarms = listAlarms(street);
  const found = alarms.filter(({ differences }) =>
    differences.some((one) => one.subject === subject),
  );
  assert.ok(found.length >= readTally().verifiers.length, `${name}: ${street.listAttention()}`);
  const { dir, file = '' } = found[0] ?? assert.fail();
  const repeated = await runCommand(
    [verify],
    ['verify', file, '--genesis', homePaths(dir).genesis],
  );
  assert.equal(repeated.code, 'CHECK_FAILED', repeated.message);
  // The period stays unconfirmed after the owners have accepted, and later ones are confirmed.
  for (const one of alarms) await runCommand([home], ['home', 'dismiss', '--dir', one.dir]);
  await confirmNext();
  assert.deepEqual(readTally().signed, [], name);
}

test('confirmation 6: in metered, honest periods are confirmed and lies are not', async (t) => {
  const street = await openStreet(t, 'metered', NAMES.length);
  for (const name of [
    'an understated sum',
    "a home's piece left out",
    'its own verifiers',
    'a roster of its own',
  ] as const)
    await catchLie(street, name);
  assert.equal(street.homes[0]?.status.confirmation?.signers, 5);
});

for (const [mechanism, name] of [
  ['call', 'a skipped bid'],
  ['uniform', 'another price'],
  ['two-round', 'another price'],
  ['continuous', 'a skipped bid'],
] as const)
  test(`confirmation 6.2: verifiers clear ${mechanism} again, and notice ${name}`, async (t) => {
    await catchLie(await openStreet(t, mechanism), name);
  });

test('confirmation 6.1: a home that is left out of pieces and sums raises the alarm', async (t) => {
  const street = await openStreet(t, 'metered');
  const { community, view, dirs } = street;
  const ann = view.test.id(person('ann'));
  const { get } = World.prototype;
  const build = view.block;
  // While it builds blocks, the validator pretends that Ann has set no price at which she sells.
  view.block = (...given) => {
    const mock = t.mock.method(
      World.prototype,
      'get',
      function (this: World, table: never, key: never) {
        const isAnn = table === LIMITS && equalBytes((key as { account: Uint8Array }).account, ann);
        return isAnn
          ? { terms: [{ fromPeriod: 0n, preferGreen: false }] }
          : get.call(this, table, key);
      },
    );
    try {
      return build(...given);
    } finally {
      mock.mock.restore();
    }
  };
  await community.advanceBy(2 * PERIOD_MS);
  const signed = view.world().get(COUNTERSIGNATURES, ann)?.checkpoint.height;
  await community.advanceBy(2 * PERIOD_MS);
  assert.deepEqual(
    listAlarms(street).map(({ dir, differences }) => [dir, differences[0]?.subject]),
    [[dirs[0], 'pooledWh']],
  );
  assert.equal(view.world().get(COUNTERSIGNATURES, ann)?.checkpoint.height, signed);
  const { signers, neighbours } = street.homes[1]?.status.confirmation ?? assert.fail();
  assert.deepEqual([signers, neighbours], [1, 2], 'Bob sees that Ann has stopped signing');
});

test('confirmation 2: under version 8, a home whose meter has ended declines', async (t) => {
  const change = { format: 8, markets: [describeMarket('metered')], layout: 'sheets', consensus };
  const nodes = { v1: undefined };
  const community = await Community.open({ homes: ['ann'], rate: 'step', change, nodes });
  t.after(() => community.close());
  const { view } = community;
  const dir = community.folder('ann', { uses: 0, makes: 0 });
  const { account } = await community.start(dir);
  const ann = view.test.id(person('ann'));
  const isWilling = () => view.world().get(VERIFIERS, ann)?.isWilling;
  await community.advanceUntil('it volunteers', isWilling, PERIOD_MS);
  const body = { market: '', participant: ann, importWh: 0n, exportWh: 0n } as never;
  const end = view.test.tx(person('centre'), 'unbindMeter', body);
  assert.deepEqual(view.block(community.nowMs, [end]).refused, []);
  await community.advanceUntil('it declines', () => isWilling() === false, PERIOD_MS);

  const sayGone = async (params: object) => {
    const request = { jsonrpc: '2.0', id: 1, method: 'my_neighbour_gone', params };
    return JSON.stringify(await askRunning(homePaths(dir), '/', request));
  };
  assert.match(await sayGone({ account }), /"forgotten":false/);
  assert.match(await sayGone({ account: 'Bob' }), /"error".*account/);
});

test('confirmation 8: verifiers review negotiated terms before delivery', async (t) => {
  const { community, view, listTallies, listAttention } = await openStreet(t, 'bilateral', 1);
  const terms = {
    market: 'spot',
    period: community.nowMs / PERIOD + 6n,
    count: 1,
    seller: view.test.id(person('bob')),
    buyer: view.test.id(person('cat')),
    energyWh: 1000n,
    price: 200n,
    replaces: undefined,
    noteHash: new Uint8Array(32),
  } as ListingTerms;
  const signature = view.test.signBytes(person('cat'), listingBytes(view.chain.chainId, terms));
  const listing = view.test.tx(person('bob'), 'list', { ...terms, signature });
  assert.deepEqual(view.block(community.nowMs, [listing]).refused, []);
  const isReviewed = () =>
    listTallies().some((one) => one.terms.length > 0 && one.reviewed.length > 0);
  await community.advanceUntil('a review', isReviewed, PERIOD_MS);
  assert.deepEqual(listAttention(), []);
});

test('confirmation 6.2: in sharing, a home countersigns the history', async (t) => {
  const meter = { number: '000000000001', publicKey: toHex(person('ann meter').key) };
  const publicKey = toHex(person('ann').key);
  const accounts = [{ publicKey, balance: '0', pMaxImport: '17', pMaxExport: '17', meter }];
  const change = { markets: [{ id: 'share', mechanism: 'sharing' }], accounts, consensus };
  const community = await Community.open({
    homes: [],
    rate: 450,
    change,
    nodes: { v1: undefined },
  });
  t.after(() => community.close());
  const dir = community.folder('ann', { uses: 0.1, makes: 0 });
  await community.start(dir);
  const hasSigned = () => community.view.world().entries(COUNTERSIGNATURES).length > 0;
  await until('a countersignature', hasSigned);
  assert.ok(!existsSync(homePaths(dir).alarm));
});

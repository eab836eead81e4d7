// The bill index against the blocks themselves, on the random histories of state/test/whole: all
// mechanisms and rules versions, corrections, parked periods, ties, and homes that come and go.
// The gate runs: /history of seed/
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import type { ChainMs } from '../../core/src/amount.js';
import { receiptsField } from '../../core/src/block.js';
import { encode } from '../../core/src/codec/codec.js';
import { ProtocolError } from '../../core/src/errors.js';
import type { AccountId } from '../../core/src/ids.js';
import { supports } from '../../core/src/rules.js';
import { CHAIN_DAY_MS, CHAIN_HOUR_MS } from '../../core/src/time.js';
import { type Asks, asksOf } from '../../rpc/test/methods/asks.js';
import type { Chain } from '../../state/src/chain.js';
import type { Genesis } from '../../state/src/genesis/genesis.js';
import { genesisState } from '../../state/src/genesis/start.js';
import { ACCOUNTS } from '../../state/src/schema.js';
import { buildBlock, nextAt, type StateAt } from '../../state/src/transition.js';
import { upgraded } from '../../state/src/versions/versions.js';
import { World } from '../../state/src/world.js';
import { readOnce } from '../../state/test/harness.js';
import { ACCEPT_SIGNATURES } from '../../state/test/whole/fastCrypto.js';
import type { BlockInput } from '../../state/test/whole/history.js';
import { injectBug } from '../../state/test/whole/parking.js';
import { createRandom, type Random } from '../../state/test/whole/random.js';
import { drawHistory } from '../../state/test/whole/scenario.js';
import { SECOND_SEED } from '../../test/seed.js';
import { BillIndex } from '../src/billIndex/billIndex.js';
import { BillIndexer } from '../src/billIndex/indexer.js';
import type { NodeParts } from '../src/parts.js';
import { HeaderHistory, peaksIn } from '../src/query/history.js';
import { type ViewOptions, viewOf } from '../src/query/nodeView.js';
import { TotalLines } from '../src/query/totalLines.js';
import { archiveSome } from '../src/store/archiving.js';
import { rangeOf, SPACE } from '../src/store/keys.js';
import type { Kv } from '../src/store/kv.js';
import { openLevel } from '../src/store/level.js';
import { pruneBelow, timeOf } from '../src/store/prune.js';
import { dropBills } from './pruned.js';
import { BlockStore } from '../src/store/store.js';
import { expireBundle, findExpiryEnd, findFirstKept } from '../src/store/expiry.js';
import { isMovement } from '../../core/src/movements.js';
import { TOTALS } from '../../state/src/totals/tables.js';

const FIXED_SEEDS = [6, 4, 7];
const BILL_SPACES = Object.values(SPACE).filter((space) => space >= 0x40 && space <= 0x47);
/** Bundles of columns are slow to pack, so a history ends here. */
const MAX_BLOCKS = 400;

const READS = [
  'findTotal',
  'readBillLines',
  'proveLine',
  'readTrades',
  'findMovements',
  'findBlockTime',
] as const;

/** What the comparisons have reached. */
const reached = new Set<string>();

/** Notes which reads the index has answered. */
function observe(bills: BillIndex): BillIndex {
  for (const name of READS) {
    const read = bills[name].bind(bills) as (...given: unknown[]) => never;
    bills[name] = (...given: unknown[]) => {
      const answer = read(...given);
      if (answer) reached.add(name);
      return answer;
    };
  }
  return bills;
}

/** A store with its index, which a test can stop at any write and start again. */
class Site {
  readonly #kv: Kv;
  readonly #genesis: Genesis;
  readonly #random: Random;
  at: StateAt;
  store!: BlockStore;
  #bills!: BillIndex;
  #indexer!: BillIndexer;
  #totals!: TotalLines;
  /** The writes that succeed before a crash. */
  #writesLeft = Number.POSITIVE_INFINITY;

  constructor(kv: Kv, genesis: Genesis, random: Random) {
    [this.#kv, this.#genesis, this.#random] = [kv, genesis, random];
    this.at = genesisState(genesis);
    this.restart();
  }

  restart(): void {
    const write: Kv['write'] = async (writes) => {
      if (this.#writesLeft-- <= 0) throw new RangeError('crash');
      await this.#kv.write(writes, false);
    };
    this.#writesLeft = Number.POSITIVE_INFINITY;
    this.store = new BlockStore({ ...this.#kv, write, compact: async () => {} }, () => undefined);
    this.#bills = observe(new BillIndex(this.store));
    this.#totals = new TotalLines(this.store);
    this.#indexer = new BillIndexer({
      store: this.store,
      bills: this.#bills,
      genesis: this.#genesis,
      findChain: () => this.at.chain,
      timers: { after: () => assert.fail('the test takes each step') },
      log: { info: () => undefined, warn: () => reached.add('rebuilt') },
      dataDir: tmpdir(),
      maxSegmentBlocks: this.#random.pick([3, 17, 50]),
    });
  }

  async addBlock(input: BlockInput, isStored: boolean): Promise<void> {
    const { upgradeTo, bug, round, proposer, candidates } = input;
    const { chain, parent } = this.at;
    if (upgradeTo !== undefined && upgradeTo > chain.version)
      this.at = { ...this.at, chain: upgraded(chain, upgradeTo, parent) };
    const roots = new HeaderHistory(this.store).writesAfter(this.at);
    const built = buildBlock(this.at, {
      round,
      proposer,
      candidates,
      timeMs: input.timeMs as ChainMs,
      parentCertificate: new Uint8Array(0),
      onWrite: bug && supports(this.at.chain.version, 'parksSteps') ? injectBug(bug) : undefined,
      ...ACCEPT_SIGNATURES,
    });
    this.at = nextAt(this.at, built);
    const { block, receipts, txs } = built;
    if (!isStored) return;
    const peaks = this.store.tip() === undefined ? peaksIn(new World(this.at.base)) : [];
    await this.store.commitBlock({
      height: block.head.height,
      hash: block.hash,
      stateRoot: block.head.stateRoot,
      blockBytes: block.bytes,
      certificateBytes: Uint8Array.of(1),
      receiptsBytes: encode(receiptsField, receipts),
      stateWrites: [],
      txIds: txs.map(({ id }) => id),
      indexWrites: [...roots, ...peaks, ...this.#totals.notesOf(block.head, receipts)],
    });
  }

  async index(blocks = Number.POSITIVE_INFINITY): Promise<void> {
    for (let left = blocks; left > 0 && (await this.#indexer.indexSome(0)); left--);
  }

  async crashWhileIndexing(): Promise<void> {
    this.#writesLeft = this.#random.between(0, 8);
    await this.index().catch((error: ProtocolError) => {
      assert.equal(error.code, 'STORE_WRITE');
      reached.add('crash');
    });
    this.restart();
  }

  async damageIndex(): Promise<void> {
    const space = this.#random.pick(BILL_SPACES);
    for await (const page of this.#kv.pages(rangeOf(space))) {
      const some = this.#random.some([...page], 0.3);
      const writes = some.map(([key, value]) => ({ key, value: value.subarray(1) }));
      await this.#kv.write(writes, false);
    }
  }

  /** Without an index, it has one that was never loaded. */
  createAsks(chain: Chain, hasIndex: boolean): Asks {
    const { store } = this;
    const bills = hasIndex ? this.#bills : new BillIndex(store);
    const history = new HeaderHistory(store, bills);
    const parts = {
      store,
      committer: { bills, history, totalLines: new TotalLines(store, bills) },
      executor: {
        at: { ...this.at, chain },
        world: () => new World(this.at.base),
        stateOf: () => undefined,
      },
      options: { genesis: this.#genesis, dataDir: tmpdir(), clock: {} },
    };
    return asksOf(viewOf(parts as unknown as NodeParts, {} as ViewOptions));
  }
}

/** An answer, or the code of a refusal. */
async function attempt<T>(ask: () => T | Promise<T>): Promise<T | string> {
  try {
    return await ask();
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    reached.add(error.code);
    return error.code;
  }
}

type Span = { readonly account: AccountId; readonly from: bigint; readonly to: bigint };

/** The index divides the answer into other pages, so only their sums can agree. */
async function sumPages(asks: Asks, span: Span, onlyMoney: boolean): Promise<Map<string, bigint>> {
  const sums = new Map<string, bigint>();
  const add = (name: string, value: unknown): void => {
    if (typeof value === 'object' && value !== null)
      for (const [field, inner] of Object.entries(value)) add(`${name}.${field}`, inner);
    if (typeof value === 'bigint' && (!onlyMoney || name.endsWith('Money')))
      sums.set(name, (sums.get(name) ?? 0n) + value);
  };
  let cursor: string | undefined;
  do {
    const page = await asks.account_neighbours({ cursor, ...span });
    for (const one of page.neighbours) add(one.account, one);
    if (page.neighbours.length > 0) reached.add('neighbours');
    if (page.neighbours.some(({ shared }) => shared)) reached.add('shared neighbours');
    cursor = page.cursor;
  } while (cursor !== undefined);
  return sums;
}

async function listMovements(asks: Asks, span: Span, movements: boolean): Promise<string[]> {
  const places: string[] = [];
  let cursor: string | undefined;
  do {
    const page = await asks.account_journal({ cursor, movements, ...span });
    for (const { place, type, period } of page.entries)
      if (movements || isMovement(type, period)) places.push(place);
    cursor = page.cursor;
  } while (cursor !== undefined);
  if (places.length > 0) reached.add('movements');
  return places;
}

async function compare(site: Site, random: Random, startMs: bigint): Promise<void> {
  const { height, timeMs } = site.at.parent;
  const firstHeight = BigInt(random.between(1, Number(height)));
  const annulled = [{ firstHeight, lastHeight: firstHeight + 5n, timeMs }];
  const chain = { ...site.at.chain, ...(random.chance(0.2) && { annulled }) };
  const [fast, slow] = [site.createAsks(chain, true), site.createAsks(chain, false)];
  const agree = async <T>(what: string, ask: (asks: Asks) => T | Promise<T>) => {
    const answer = await attempt(() => ask(fast));
    assert.deepEqual(answer, await attempt(() => ask(slow)), `${what} at height ${height}`);
    return typeof answer === 'string' ? undefined : answer;
  };
  const drawTime = (): bigint => {
    const ms = startMs + ((timeMs - startMs) * BigInt(random.between(0, 1100))) / 1000n;
    return random.chance(0.8) ? ms - (ms % CHAIN_HOUR_MS) : ms;
  };
  const homes = new World(site.at.base)
    .entries(ACCOUNTS)
    .filter(({ value }) => value.role === 'prosumer');
  // The price of forgotten terms is lost where a page ends between a payment and its settlement.
  const onlyMoney = chain.terms.some(
    ({ market, fromMs }, i) => fromMs > 0n && chain.terms[i - 1]?.market.id !== market.id,
  );
  for (const { key: account } of random.shuffle([...homes]).slice(0, 3)) {
    const spans = [
      { account, from: 0n, to: timeMs + CHAIN_DAY_MS },
      { account, from: drawTime(), to: drawTime() + random.pick([0n, CHAIN_DAY_MS]) },
    ];
    for (const span of spans) await agree('neighbours', (asks) => sumPages(asks, span, onlyMoney));
    for (const span of spans)
      await agree('movements', (asks) => listMovements(asks, span, asks === fast));
    const known = await agree('markets', (asks) => asks.account_totals({ account, at: [0n] }));
    for (const market of known?.markets ?? []) {
      const times = [[0n, timeMs], [drawTime()], [drawTime()], [drawTime()]];
      for (const at of times) {
        const found = await agree('totals', (asks) => asks.account_totals({ account, market, at }));
        const lines = found?.lines.flatMap((line) => line ?? []) ?? [];
        const parts = {
          total: lines,
          tie: lines.flatMap(({ ties = [] }) => ties),
          shared: lines.flatMap(({ shared }) => shared ?? []),
          correction: found?.corrections ?? [],
        };
        for (const [kind, all] of Object.entries(parts))
          for (const { place } of all)
            if (await agree(place, (asks) => asks.event_proof({ place }))) reached.add(kind);
      }
    }
  }
}

async function age({ store, at }: Site, random: Random, retains: boolean): Promise<void> {
  const least = BigInt(random.between(2, 40));
  while ((await archiveSome(store, { keepMs: 0n, least, most: random.between(8, 40) })) > 0);
  if (!retains) return;
  await pruneBelow(store, at.chain.chainId, at.parent.height - least + 1n);
  if (random.pick([false, false, true])) await dropBills(store);
}

/** Totals and proofs from the first kept block on are the same before and after an expiry. */
async function expire(site: Site, random: Random): Promise<void> {
  const { store, at } = site;
  const end = BigInt(random.between(Number(findFirstKept(store)), Number(at.parent.height)));
  const fromMs = timeOf(store, end);
  assert.equal(await findExpiryEnd(store, at.chain, fromMs), end);
  const readAll = async () => {
    const [asks, answers] = [site.createAsks(at.chain, true), [] as unknown[]];
    for (const { key } of new World(at.base).entries(TOTALS)) {
      const times = [fromMs, (fromMs + at.parent.timeMs) / 2n, at.parent.timeMs];
      const found = await attempt(() => asks.account_totals({ ...key, at: times }));
      const first = typeof found === 'string' ? undefined : found.lines[0];
      if (first && first.height < findFirstKept(store)) reached.add('last totals');
      for (const { place } of first ? [first, first.shared ?? first, ...(first.ties ?? [])] : [])
        answers.push(await attempt(() => asks.event_proof({ place })));
      answers.push(found);
    }
    return answers;
  };
  const before = await readAll();
  const readImport = async () => {
    const { sums } = await site.createAsks(at.chain, true).community_totals({ at: [fromMs] });
    return sums[0]?.importWh;
  };
  const importWh = await attempt(readImport);
  while (await expireBundle(store, at.chain, end)) reached.add('expired');
  site.restart();
  await site.index();
  assert.deepEqual(await readAll(), before);
  // The method answers for no later time than the slowest market has settled.
  const totals = new World(at.base).entries(TOTALS);
  const isSettled = at.chain.markets.every(({ id, periodMs }) => {
    const own = totals.filter(({ key }) => key.market === id);
    return own.length === 0 || own.some(({ value }) => value.period * periodMs >= fromMs);
  });
  if (!isSettled) return;
  // The sum is withheld if the last period with three homes has expired.
  const afterWh = await attempt(readImport);
  assert.equal(afterWh ?? importWh, importWh);
  if (typeof afterWh === 'bigint') reached.add('sums');
}

async function play(seed: number, kv: Kv): Promise<void> {
  // The fixed seeds reach all cases only with the histories that they drew under these rules.
  const history = drawHistory(seed, seed === SECOND_SEED ? {} : { highestVersion: 9 });
  const [genesis, random] = [readOnce(history.genesis), createRandom(seed)];
  const site = new Site(kv, genesis, random);
  const blocks = history.blocks.slice(0, MAX_BLOCKS);
  const retains = seed % 3 === 0;
  // As after a snapshot.
  const skipped = seed % 4 === 2 ? random.between(10, 60) : 0;
  for (const [i, block] of blocks.entries()) {
    await site.addBlock(block, i >= skipped);
    if (i < skipped) continue;
    if (random.chance(0.1)) await site.index(random.between(1, 40));
    if (random.chance(0.03)) await site.crashWhileIndexing();
    if (random.chance(0.02)) await age(site, random, retains);
    if (random.chance(0.01)) await compare(site, random, genesis.time);
  }
  await site.index();
  await compare(site, random, genesis.time);
  assert.equal(site.store.bills.damage, undefined);
  assert.ok(!reached.delete('rebuilt'), 'an undamaged index is never built again');
  if (!retains) for (let i = 0; i < 3; i++) await expire(site, random);
  await site.damageIndex();
  if (random.chance(0.5)) site.restart();
  await site.index();
  await compare(site, random, genesis.time);
  await site.index();
  await compare(site, random, genesis.time);
  if (reached.delete('rebuilt')) reached.add('damage');
}

async function playInFolder(seed: number): Promise<void> {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-bills-'));
  const kv = await openLevel(dir);
  try {
    await play(seed, kv);
  } finally {
    await kv.close();
    rmSync(dir, { recursive: true });
  }
}

test('consensus 8.2k: the index changes no answer in random histories', async () => {
  for (const seed of FIXED_SEEDS) await playInFolder(seed);
  const wanted = [
    ...READS,
    'crash',
    'damage',
    'last totals',
    'sums',
    'neighbours',
    'movements',
    'total',
    'HISTORY_PRUNED',
  ];
  assert.deepEqual(
    wanted.filter((name) => !reached.has(name)),
    [],
  );
});

test(`consensus 8.2k: nor in the history of seed ${SECOND_SEED}`, () => playInFolder(SECOND_SEED));

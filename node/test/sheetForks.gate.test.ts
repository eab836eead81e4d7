// Sheets change in place, so a mistake is a fork (decision 0049). Several nodes follow one random
// history. Each tries other blocks at a height, parks steps that succeed elsewhere, restarts,
// evicts pages and joins from a snapshot at its own times; all must agree with a storeless node.
// More seeds: BUSBAR_SHEET_SEEDS=200. Planted bugs: npm run sim -- mutations --only sheets.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import type { ChainMs } from '../../core/src/amount.js';
import type { Block } from '../../core/src/block.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import type { Tx } from '../../core/src/tx.js';
import type { LeafKey } from '../../light/src/leaf.js';
import { genesisState } from '../../state/src/genesis/start.js';
import { HOUR, person, readOnce } from '../../state/test/harness.js';
import { drawNextTime } from '../../state/test/whole/clock.js';
import { ACCEPT_SIGNATURES, installFastCrypto } from '../../state/test/whole/fastCrypto.js';
import { drawCandidates, drawMix } from '../../state/test/whole/generators.js';
import { drawSetup } from '../../state/test/whole/genesis.js';
import { drawBug, InjectedBug, injectBug } from '../../state/test/whole/parking.js';
import { createRandom, type Random } from '../../state/test/whole/random.js';
import { type Memory, Scene } from '../../state/test/whole/scene.js';
import { SECOND_SEED } from '../../test/seed.js';
import { Executor } from '../src/engine/executor.js';
import { loadSnapshot } from '../src/snapshot/load.js';
import { saveSnapshot } from '../src/snapshot/save.js';
import { BlockStore } from '../src/store/store.js';
import { MemoryKv } from './memoryStore.js';
import { listRows, ROW_TABLES, SheetNode } from './sheetNode.js';

const { BUSBAR_SHEET_SEEDS = '1' } = process.env;
/** A change of the rules changes what each seed draws, so rare events may need further seeds. */
const MAX_SEEDS = 40;
const EVENTS = ['undecided', 'parked', 'restart', 'joined', 'expired', 'old proof'] as const;
const TRADING_BLOCKS = 70;
/** They follow a stop in which every period has expired. */
const QUIET_BLOCKS = 14;
const STOP_MS = 100n * 24n * HOUR;

const dir = mkdtempSync(join(tmpdir(), 'busbar-forks-'));
after(() => rmSync(dir, { recursive: true }));
installFastCrypto();

class Simulation {
  readonly #random: Random;
  readonly #seen: Set<(typeof EVENTS)[number]>;
  readonly #memory: Memory;
  readonly #reference: Executor;
  readonly #nodes: SheetNode[] = [];
  readonly #blocks: Block[] = [];
  readonly #keys: LeafKey[] = [];

  constructor(seed: number, seen: Set<(typeof EVENTS)[number]>) {
    this.#random = createRandom(seed);
    this.#seen = seen;
    const profile = { isLarge: false, hasDependentParams: false };
    const drawn = drawSetup(this.#random, NEWEST_VERSION, profile);
    const setup = { ...drawn, genesis: { ...drawn.genesis, layout: 'sheets' } };
    this.#memory = {
      setup,
      highestVersion: NEWEST_VERSION,
      markets: new Map(setup.markets.map((market) => [market.config.id, market])),
      bids: new Map(),
      silentUntil: new Map(),
      silenceRate: 0.1,
      serial: 0,
      salt: 0n,
    };
    this.#reference = new Executor(genesisState(readOnce(setup.genesis)), ACCEPT_SIGNATURES);
  }

  async run(): Promise<void> {
    const [random, { setup }] = [this.#random, this.#memory];
    const genesis = readOnce(setup.genesis);
    for (const cacheBytes of [0, 0, 60_000])
      this.#nodes.push(await SheetNode.start({ genesis, kv: new MemoryKv(), cacheBytes }));
    const mix = drawMix(random);
    const markets = setup.markets
      .map((one) => one.config)
      .filter(({ id }) => setup.busy.includes(id));
    for (let count = 0; count < TRADING_BLOCKS + QUIET_BLOCKS && !this.#reference.isOver; count++) {
      const { at } = this.#reference;
      const isQuiet = count >= TRADING_BLOCKS;
      const timeMs = isQuiet
        ? at.parent.timeMs + (count === TRADING_BLOCKS ? STOP_MS : HOUR / 2n)
        : drawNextTime({ random, markets, outageRate: 0.01, isLively: false }, at.parent.timeMs);
      const drawn = drawCandidates(new Scene(at, this.#memory, timeMs), mix, false);
      // A reading would have every period of the stop settled.
      const candidates = drawn.filter(({ kind }) => !isQuiet || !/reading/i.test(kind));
      const block = this.#decide(timeMs, candidates);
      if (count > 0 && random.chance(0.06)) await this.#joinDuring(block);
      else await this.#commit(block);
      await this.#disturb();
    }
    for (const node of this.#nodes) {
      assert.deepEqual(listRows(node.executor.at), listRows(this.#reference.at));
      node.checkPages();
    }
  }

  /** Some nodes propose a block each, and others try them. One of these blocks is returned. */
  #decide(timeMs: bigint, candidates: readonly Tx[]): Block {
    const random = this.#random;
    const proposers = random.shuffle(this.#nodes).slice(0, random.pick([1, 1, 2, 3]));
    const proposals = proposers.map((node, round) => {
      if (random.chance(0.1)) node.bug = injectBug(drawBug(random, false));
      // Other nodes run these steps to their end, and then have to undo them.
      else if (round > 0) node.bug = injectBug({ names: ['clear', 'settle'], part: 0, write: 1 });
      const { block, faults } = node.executor.build({
        round,
        timeMs: (timeMs + BigInt(round)) as ChainMs,
        proposer: person('c1').key,
        parentCertificate: new Uint8Array(0),
        candidates: round === 0 ? candidates : random.some(candidates, 0.7),
      });
      node.bug = undefined;
      for (const { cause } of faults) if (!(cause instanceof InjectedBug)) throw cause;
      return block;
    });
    for (const node of this.#nodes)
      for (const block of random.shuffle(random.some(proposals, 0.4))) node.execute(block);
    if (proposals.length > 1) this.#seen.add('undecided');
    return (random.chance(0.9) ? proposals[0] : random.pick(proposals)) as Block;
  }

  async #commit(block: Block): Promise<void> {
    assert.deepEqual(this.#reference.execute(block), { valid: true });
    const { parked, sheets } = this.#reference.advance(block.hash, new Uint8Array(0));
    if (parked.length > 0) this.#seen.add('parked');
    if (sheets.removed.length > 0 && this.#blocks.length >= TRADING_BLOCKS)
      this.#seen.add('expired');
    this.#blocks.push(block);
    for (const node of this.#nodes) await node.commit(block);
  }

  /** A node loses its store, and begins with a snapshot during which `block` was stored. */
  async #joinDuring(block: Block): Promise<void> {
    const { store, options } = this.#random.pick(this.#nodes);
    const [file, { stateNow }] = [join(dir, 'snapshot'), store];
    store.stateNow = async (some) => {
      store.stateNow = stateNow;
      const now = await store.stateNow(some);
      await this.#commit(block);
      return now;
    };
    await saveSnapshot(store, file);
    const [kv, { genesis }] = [new MemoryKv(), options];
    await loadSnapshot(file, new BlockStore(kv, assert.fail), {
      genesis,
      believe: () => undefined,
    });
    const joined = await SheetNode.start({ ...options, kv });
    await joined.commit(block);
    this.#nodes[1] = joined;
    this.#seen.add('joined');
  }

  /** Reads, proofs and restarts, which change what each node holds in memory. */
  async #disturb(): Promise<void> {
    const random = this.#random;
    const table = random.pick(ROW_TABLES);
    const entries = this.#reference.world().entries(table);
    for (const { keyBytes: key } of random.one(entries)) this.#keys.push({ kind: table.kind, key });
    for (const [i, node] of this.#nodes.entries()) {
      for (const key of random.shuffle(this.#keys).slice(0, 3)) {
        const block = random.pick(this.#blocks.slice(-20));
        if (node.prove(block, key) && block !== this.#blocks.at(-1)) this.#seen.add('old proof');
      }
      if (random.chance(0.2)) assert.deepEqual(node.executor.world().entries(table), entries);
      // The first node never restarts, so that it proves old heights.
      if (i === 0 || !random.chance(0.08)) continue;
      this.#nodes[i] = await SheetNode.start(node.options);
      this.#seen.add('restart');
    }
  }
}

test('nodes that try, park, evict and restart differently agree on every block', async (t) => {
  const seen = new Set<(typeof EVENTS)[number]>();
  const isMissing = (event: (typeof EVENTS)[number]): boolean => !seen.has(event);
  for (
    let seed = 1;
    seed <= +BUSBAR_SHEET_SEEDS || (seed <= MAX_SEEDS && EVENTS.some(isMissing));
    seed++
  ) {
    t.diagnostic(`seed ${seed}`);
    await new Simulation(seed, seen).run();
  }
  assert.deepEqual(EVENTS.filter(isMissing), []);
  t.diagnostic(`seed ${SECOND_SEED}`);
  await new Simulation(SECOND_SEED, seen).run();
});

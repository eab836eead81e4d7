// Homes that trade in every period, without a network: the executor and the committer of a node
// make the blocks and store them. Signatures are not checked. Every run makes the same chain.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import { assert, present } from '../../../core/src/assert.js';
import type { Block } from '../../../core/src/block.js';
import { utf8ToBytes } from '../../../core/src/bytes.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { DEFAULT_PERIOD_MS, hasParam, type Mechanism } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import { decodeTx } from '../../../core/src/tx.js';
import { encodeCertificate, packCertificate, PRECOMMIT, PREVOTE } from '../../../core/src/vote.js';
import { type CommitNeeds, Committer } from '../../../node/src/engine/commit.js';
import { nodeBackend, sodiumBackend } from '../../../platform/src/crypto/backend.js';
import { Executor } from '../../../node/src/engine/executor.js';
import { Mempool } from '../../../node/src/mempool/mempool.js';
import { openLevel } from '../../../node/src/store/level.js';
import { STORE_DIR } from '../../../node/src/store/storeDir.js';
import { BlockStore } from '../../../node/src/store/store.js';
import { cursorOf } from '../../../state/src/boundary/cursor.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';
import { genesisState } from '../../../state/src/genesis/start.js';
import type { Executed } from '../../../state/src/transition.js';
import { PERIOD, person, testGenesis } from '../../../state/test/harness.js';
import type { Activity } from './contracts.js';
import { Filler } from './filler.js';
import { Traders } from './traders.js';

export const PERIODS_OF_DAY = 96;
/** In 2027: times and periods take as many bytes as on a real chain. */
export const FIRST_PERIOD = 2_000_000n;
const BLOCK_MS = 1000n;
/** What a proposer begins with (pace.ts). */
const BLOCK_TXS = 1000;
/** A larger community gets larger blocks, so that its transactions fit the shortest phase. */
const MAX_BLOCKS_OF_ACTIVITY = 20;
const VALIDATORS = 4;

export const fatal = (error: Error): never => {
  throw error;
};

export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/**
 * Time of checking one signature, us: the speed of a machine changes by the minute. It is a median
 * of elapsed times, because the process's CPU time would include its garbage collector and LevelDB.
 */
export function signatureUs(): number {
  const backend = sodiumBackend() ?? nodeBackend();
  const [pair, message] = [backend.keyPair(new Uint8Array(32)), new Uint8Array(200)];
  const signature = pair.sign(message);
  const timesMs = Float64Array.from({ length: 1000 }, () => {
    const before = performance.now();
    backend.verify(pair.publicKey, message, signature);
    return performance.now() - before;
  }).sort();
  return Math.round(1000 * (timesMs[timesMs.length / 2] as number));
}

/** What differs from the default genesis file, with a `call` market. */
export interface ChainChoices {
  /** That of another release's chain. Account ids depend on it, and they decide ties in shares. */
  readonly chainId?: Hash | undefined;
  readonly mechanism?: Mechanism;
  /** The rules version; by default the newest. */
  readonly format?: number;
  readonly layout?: string | undefined;
  /** As in a genesis file. */
  readonly consensus?: object;
  readonly market?: { readonly params: object };
  /** They take precedence over those of `market`. */
  readonly params?: object;
}

/** Sellers live in one street and buyers in another, on lines that carry all their energy. */
function addFeeder(json: object, homes: number): object {
  const streets = ['east', 'west'];
  const lines = streets.map((to) => ({ id: to, from: 'grid', to, capacity: `${17 * homes}` }));
  const { accounts } = json as { readonly accounts: readonly object[] };
  return {
    ...json,
    feeder: { nodes: ['grid', ...streets], lines },
    accounts: accounts.map((account, i) => ({ ...account, node: streets[i] })),
  };
}

/** Homes are added after the file is read: to make and check real keys takes 3 ms a home. */
export function genesisOf(homes: number, choices: ChainChoices = {}): Genesis {
  const { mechanism = 'call', layout, market, consensus = {} } = choices;
  const room = hasParam(mechanism, 'maxOrders') && { maxOrders: homes };
  const params = { feedIn: '0.08', retail: '0.30', ...room, ...market?.params, ...choices.params };
  const markets = [{ id: 'spot', mechanism, ...market, params }];
  const start = Number(FIRST_PERIOD * PERIOD);
  const time = start - (start % DEFAULT_PERIOD_MS[mechanism]);
  const clock = { wallStartMs: time, chainStartMs: time, rate: 1 };
  const pools = { reward: `${100 * homes}` };
  const file = { markets, time, clock, pools, consensus, layout: layout ?? 'tree' };
  const json = testGenesis(['green', 'grey'], {
    ...file,
    format: choices.format ?? NEWEST_VERSION,
  });
  const genesis = readGenesis(hasTrait(mechanism, 'needsFeeder') ? addFeeder(json, homes) : json);
  const keyOf = (name: string) => sha256(utf8ToBytes(name)) as Uint8Array as PublicKey;
  const accounts = Array.from({ length: homes }, (_, i) => {
    const like = present(genesis.accounts[i % 2], 'two homes');
    const own = { number: `${i}`.padStart(12, '0'), publicKey: keyOf(`meter ${i}`) };
    const meter = { ...present(like.meter, 'a meter'), ...own };
    return { ...like, publicKey: keyOf(`home ${i}`), balance: like.balance * 10n, meter };
  });
  return { ...genesis, accounts, chainId: choices.chainId ?? genesis.chainId };
}

/** Watches each block from the bytes of its transactions until it is stored. */
export interface BlockObserver {
  onStart(): void;
  onDecoded(): void;
  onStored(activity: string, executed: Executed): void;
}

export interface CommunityOptions extends ChainChoices {
  readonly homes: number;
  /** False leaves out the empty blocks that a quiet chain makes after `maxIdleMs`. */
  readonly idle: boolean;
  /** Readings come in one transaction for 256 meters. */
  readonly gateways?: boolean;
  readonly isDemanding?: boolean;
  readonly observer?: BlockObserver;
}

/** Does not sync: that would be most of the time, and depends on the disk alone. */
export async function openUnsynced(dataDir: string): Promise<BlockStore> {
  mkdirSync(dataDir, { recursive: true });
  const kv = await openLevel(join(dataDir, STORE_DIR));
  return new BlockStore({ ...kv, write: (writes) => kv.write(writes, false) }, fatal);
}

export class Community {
  readonly executor: Executor;
  readonly #committer: Committer;
  readonly #options: CommunityOptions;
  readonly #filler = new Filler();
  readonly #traders: Traders;
  #period: bigint;
  #parentCertificate: Uint8Array = new Uint8Array(0);

  constructor(store: BlockStore, options: CommunityOptions) {
    const genesis = genesisOf(options.homes, options);
    const { writes: genesisWrites, ...at } = genesisState(genesis);
    this.#options = options;
    this.executor = new Executor(at, { verify: () => true });
    this.#committer = new Committer({
      ...{
        store,
        genesisWrites,
        executor: this.executor,
        mempool: new Mempool(1, genesis.chainId),
      },
      clock: { monotonicMs: () => 0 } as CommitNeeds['clock'],
      counters: { finalBlock: () => undefined, diskWrite: () => undefined },
    });
    const { gateways: gateway, isDemanding } = options;
    this.#traders = new Traders(genesis, this.#filler, { gateway, isDemanding });
    this.#period = this.#traders.firstPeriod;
  }

  /** One period: the next one is traded, the one before is read and settled. */
  async period(): Promise<void> {
    for (const activity of this.#traders.listActivities(this.#period as PeriodIndex))
      await this.#perform(activity);
    this.#period += 1n;
  }

  /** Makes blocks until they have all transactions of the activity and all steps that are due. */
  async #perform({ name, timeMs, createTxs }: Activity): Promise<void> {
    const { executor } = this;
    const tipMs = (): bigint => executor.at.parent.timeMs;
    const idleMs = BigInt(executor.at.chain.consensus.maxIdleMs);
    while (this.#options.idle && tipMs() + idleMs + BLOCK_MS < timeMs)
      await this.#block('idle', tipMs() + idleMs, []);
    const txs = createTxs?.(executor) ?? [];
    const size = Math.max(BLOCK_TXS, Math.ceil(txs.length / MAX_BLOCKS_OF_ACTIVITY));
    let taken = 0;
    do {
      const nextMs = timeMs > tipMs() + BLOCK_MS ? timeMs : tipMs() + BLOCK_MS;
      taken += await this.#block(name, nextMs, txs.slice(taken, taken + size));
    } while (taken < txs.length || cursorOf(executor.world()).unfinished);
  }

  async #block(activity: string, timeMs: bigint, txs: readonly Uint8Array[]): Promise<number> {
    const { observer } = this.#options;
    const { chainId } = this.executor.at.chain;
    observer?.onStart();
    const candidates = txs.map((bytes) => present(decodeTx(chainId, bytes), 'a transaction'));
    observer?.onDecoded();
    const { block, refused, faults } = this.executor.build({
      round: 0,
      timeMs: (timeMs + BigInt(this.#filler.drawBelow(20))) as ChainMs,
      proposer: person('centre').key,
      parentCertificate: this.#parentCertificate,
      candidates,
    });
    if (faults[0] !== undefined) throw faults[0];
    assert(refused.length === 0, `${activity}: ${refused[0]?.code}`);
    const executed = present(this.executor.outcomeOf(block.hash), 'a built block was executed');
    this.#committer.confirmed(this.#quorums(block, PREVOTE)());
    const quorum = this.#quorums(block, PRECOMMIT);
    await this.#committer.commit(block, quorum());
    this.#parentCertificate = encodeCertificate(quorum());
    observer?.onStored(activity, executed);
    return block.txs.length;
  }

  /** All vote; this node and the next proposer need not see the same three first. */
  #quorums({ head, hash }: Block, step: typeof PREVOTE | typeof PRECOMMIT) {
    const subject = { step, height: head.height, round: 0, blockHash: hash };
    const votes = Array.from({ length: VALIDATORS }, (_, index) => ({
      index,
      signature: this.#filler.drawBytes(64),
    }));
    return () => {
      const late = this.#filler.drawBelow(VALIDATORS);
      const first = votes.filter(({ index }) => index !== late);
      return packCertificate(subject, VALIDATORS, first);
    };
  }
}

// Homes that trade every quarter of an hour, without a network: the executor and the committer of a
// node make the blocks and store them. Signatures are not checked, but they, salts and amounts are
// as random as real ones, so that the disk takes what it would. Every run makes the same chain.
import { createCipheriv } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { ChainMs, PeriodIndex, Price, WattHour } from '../../../core/src/amount.js';
import { assert, present } from '../../../core/src/assert.js';
import type { Block } from '../../../core/src/block.js';
import { utf8ToBytes } from '../../../core/src/bytes.js';
import { sha256 } from '../../../core/src/hash.js';
import { type AccountId, accountIdOf, type PublicKey } from '../../../core/src/ids.js';
import { sealedBidHash } from '../../../core/src/seal.js';
import { type BodyOf, buildTx, decodeTx, type Tx, type TxKind } from '../../../core/src/tx.js';
import { encodeCertificate, packCertificate, PRECOMMIT, PREVOTE } from '../../../core/src/vote.js';
import { type CommitNeeds, Committer } from '../../../node/src/engine/commit.js';
import { nodeBackend, sodiumBackend } from '../../../node/src/crypto/backend.js';
import { Executor } from '../../../node/src/engine/executor.js';
import { Mempool } from '../../../node/src/mempool/mempool.js';
import { openLevel } from '../../../node/src/store/level.js';
import { STORE_DIR } from '../../../node/src/store/open.js';
import { BlockStore } from '../../../node/src/store/store.js';
import { cursorOf } from '../../../state/src/boundary/cursor.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';
import { genesisState } from '../../../state/src/genesis/start.js';
import type { HeldState } from '../../../state/src/image.js';
import { HOUR, PERIOD, person, testGenesis } from '../../../state/test/harness.js';

export const PERIODS_OF_DAY = 96;
/** In 2027: times and periods take as many bytes as on a real chain. */
export const FIRST_PERIOD = 2_000_000n;
const [BLOCK_MS, IDLE_MS] = [1000n, 15_000n];
/** What a proposer begins with (pace.ts). */
const BLOCK_TXS = 1000;
const VALIDATORS = 4;
const OFFSETS = { close: 300_000, clear: 600_000, pay: 780_000 };
/** Apart from `clear`, so that each has its own blocks. */
const SETTLE_MS = 690_000;

export const fatal = (error: Error): never => {
  throw error;
};

export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** CPU time of checking one signature, us: the speed of a machine changes by the minute. */
export function signatureUs(): number {
  const backend = sodiumBackend() ?? nodeBackend();
  const [pair, message] = [backend.keyPair(new Uint8Array(32)), new Uint8Array(200)];
  const [signature, before] = [pair.sign(message), cpuMs()];
  for (let i = 0; i < 1000; i++) backend.verify(pair.publicKey, message, signature);
  return Math.round(cpuMs() - before);
}

/** Homes are added after the file is read: to make and check real keys takes 3 ms a home. */
export function genesisOf(homes: number, consensus: object = {}): Genesis {
  const params = { feedIn: '0.08', retail: '0.30', maxOrders: homes, readingDeadlineMs: SETTLE_MS };
  const markets = [{ id: 'spot', mechanism: 'call', params, offsets: OFFSETS }];
  const time = Number(FIRST_PERIOD * PERIOD);
  const clock = { wallStartMs: time, chainStartMs: time, rate: 1 };
  const pools = { reward: `${100 * homes}` };
  const genesis = readGenesis(
    testGenesis(['green', 'grey'], { markets, time, clock, pools, consensus }),
  );
  const keyOf = (name: string) => sha256(utf8ToBytes(name)) as Uint8Array as PublicKey;
  const accounts = Array.from({ length: homes }, (_, i) => {
    const like = present(genesis.accounts[i % 2], 'two homes');
    const own = { number: `${i}`.padStart(12, '0'), publicKey: keyOf(`meter ${i}`) };
    const meter = { ...present(like.meter, 'a meter'), ...own };
    return { ...like, publicKey: keyOf(`home ${i}`), balance: like.balance * 10n, meter };
  });
  return { ...genesis, accounts };
}

export type Step = 'read' | 'seal' | 'reveal' | 'clear' | 'settle' | 'pay' | 'idle';

export interface CommunityOptions {
  readonly homes: number;
  /** As in a genesis file. */
  readonly consensus?: object;
  /** In place of the state of the genesis file; the store has its leaves. */
  readonly state?: HeldState;
  /** False leaves out the empty block that a quiet chain makes every 15 s. */
  readonly idle: boolean;
  /** With the CPU time that it took to build and store. */
  readonly onBlock?: (step: Step, ms: number) => void;
}

interface Home {
  readonly account: AccountId;
  readonly meter: AccountId;
  readonly side: 'sell' | 'buy';
  registerWh: bigint;
  /** Of the periods that are not read yet. */
  readonly bidsWh: bigint[];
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
  readonly #homes: readonly Home[];
  readonly #chance = createCipheriv('aes-128-ctr', new Uint8Array(16), new Uint8Array(16));
  #drawn = Buffer.alloc(0);
  #period = FIRST_PERIOD;
  #parentCertificate: Uint8Array = new Uint8Array(0);

  constructor(store: BlockStore, options: CommunityOptions) {
    const genesis = genesisOf(options.homes, options.consensus);
    const { writes: genesisWrites, ...at } = genesisState(genesis);
    this.#options = options;
    this.executor = new Executor({ ...at, ...options.state }, { verify: () => true });
    this.#committer = new Committer({
      ...{ store, genesisWrites, executor: this.executor, mempool: new Mempool(1) },
      clock: { monotonicMs: () => 0 } as CommitNeeds['clock'],
      counters: { finalBlock: () => undefined, diskWrite: () => undefined },
    });
    this.#homes = genesis.accounts.map(({ publicKey, meter }, i) => ({
      account: accountIdOf(genesis.chainId, publicKey),
      meter: accountIdOf(genesis.chainId, present(meter, 'a meter').publicKey),
      side: i % 2 === 0 ? 'sell' : 'buy',
      registerWh: 0n,
      bidsWh: [0n],
    }));
  }

  /** A quarter of an hour: the next one is traded, the one before is read and settled. */
  async period(): Promise<void> {
    const begin = this.#period * PERIOD;
    const readings = this.#period === FIRST_PERIOD ? [] : this.#homes.map((h) => this.#reading(h));
    await this.#step('read', begin + BLOCK_MS, readings);
    const bids = this.#homes.map((home) => this.#bid(home));
    const [seals, reveals] = [bids.map(({ seal }) => seal), bids.map(({ reveal }) => reveal)];
    await this.#step('seal', begin + 120_000n, seals);
    await this.#step('reveal', begin + BigInt(OFFSETS.close), reveals);
    // Without a block here the chain would count as having stood still (consensus 5a.6).
    await this.#step('idle', begin + 450_000n, []);
    await this.#step('clear', begin + BigInt(OFFSETS.clear), []);
    await this.#step('settle', begin + BigInt(SETTLE_MS), []);
    await this.#step('pay', begin + BigInt(OFFSETS.pay), []);
    this.#period += 1n;
  }

  #random(length: number): Buffer {
    if (this.#drawn.length < length) this.#drawn = this.#chance.update(new Uint8Array(65_536));
    const bytes = this.#drawn.subarray(0, length);
    this.#drawn = this.#drawn.subarray(length);
    return bytes;
  }

  #below(limit: number): bigint {
    return BigInt(this.#random(4).readUInt32BE() % limit);
  }

  #tx<K extends TxKind>(sender: AccountId, kind: K, body: BodyOf<K>): Tx {
    const { chain, parent } = this.executor.at;
    const [validFrom, validUntil] = [parent.timeMs, (parent.timeMs + HOUR) as ChainMs];
    const draft = { kind, sender, validFrom, validUntil, salt: this.#random(8), body };
    const { bytes } = buildTx(chain.chainId, draft, () => this.#random(64));
    return present(decodeTx(chain.chainId, bytes), 'a transaction decodes');
  }

  #bid({ account, side, bidsWh }: Home): { seal: Tx; reveal: Tx } {
    const energyWh = (100n + this.#below(900)) as WattHour;
    const price = ((side === 'sell' ? 100n : 180n) + this.#below(50)) as Price;
    const period = (this.#period + 1n) as PeriodIndex;
    const open = { market: 'spot', period, biddingRound: 1, side, energyWh };
    const [nonce, { chainId }] = [this.#random(16), this.executor.at.chain];
    const hash = sealedBidHash({ price, nonce, chainId, account, ...open });
    bidsWh.push(energyWh);
    return {
      seal: this.#tx(account, 'sealBid', { hash, ...open }),
      reveal: this.#tx(account, 'revealBid', { price, nonce, activate: false, ...open }),
    };
  }

  /** Up to a tenth off what was bid. */
  #reading(home: Home): Tx {
    home.registerWh += ((home.bidsWh.shift() ?? 0n) * (90n + this.#below(21))) / 100n;
    return this.#tx(home.meter, 'reading', {
      market: '',
      endMs: (this.#period * PERIOD) as ChainMs,
      importWh: (home.side === 'buy' ? home.registerWh : 0n) as WattHour,
      exportWh: (home.side === 'sell' ? home.registerWh : 0n) as WattHour,
      sequence: this.#period - FIRST_PERIOD,
    });
  }

  /** Blocks from a time on, until they have all transactions and all that is due. */
  async #step(step: Step, fromMs: bigint, txs: readonly Tx[]): Promise<void> {
    const { executor } = this;
    while (this.#options.idle && executor.at.parent.timeMs + IDLE_MS + BLOCK_MS < fromMs)
      await this.#block('idle', executor.at.parent.timeMs + IDLE_MS, []);
    let [timeMs, taken] = [fromMs, 0];
    do {
      taken += await this.#block(step, timeMs, txs.slice(taken, taken + BLOCK_TXS));
      timeMs += BLOCK_MS;
    } while (taken < txs.length || cursorOf(executor.world()).unfinished);
  }

  async #block(step: Step, timeMs: bigint, candidates: readonly Tx[]): Promise<number> {
    const before = cpuMs();
    const { block, refused } = this.executor.build({
      round: 0,
      timeMs: (timeMs + this.#below(20)) as ChainMs,
      proposer: person('centre').key,
      parentCertificate: this.#parentCertificate,
      candidates,
    });
    assert(refused.length === 0, `${step}: ${refused[0]?.code}`);
    this.#committer.confirmed(this.#quorums(block, PREVOTE)());
    const quorum = this.#quorums(block, PRECOMMIT);
    await this.#committer.commit(block, quorum());
    this.#parentCertificate = encodeCertificate(quorum());
    this.#options.onBlock?.(step, cpuMs() - before);
    return block.txs.length;
  }

  /** All vote; this node and the next proposer need not see the same three first. */
  #quorums({ head, hash }: Block, step: typeof PREVOTE | typeof PRECOMMIT) {
    const subject = { step, height: head.height, round: 0, blockHash: hash };
    const votes = Array.from({ length: VALIDATORS }, (_, index) => ({
      index,
      signature: this.#random(64),
    }));
    return () => {
      const late = Number(this.#below(VALIDATORS));
      const first = votes.filter(({ index }) => index !== late);
      return packCertificate(subject, VALIDATORS, first);
    };
  }
}

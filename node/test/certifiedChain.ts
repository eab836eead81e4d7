// Chains with certificates for the tests of the history check, and nodes that follow them. A
// signature of zeros counts as valid, and every other one as forged.
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { proposerOf } from '../../consensus/src/proposer.js';
import type { ChainMs } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { verifyBeacon } from '../../core/src/beaconKey.js';
import { type Block, decodeBlock } from '../../core/src/block.js';
import { encode } from '../../core/src/codec/codec.js';
import { ProtocolError } from '../../core/src/errors.js';
import type { PublicKey } from '../../core/src/ids.js';
import { supports } from '../../core/src/rules.js';
import type { Upgrade } from '../../core/src/upgrade.js';
import {
  decodeCertificate,
  encodeCertificate,
  PRECOMMIT,
  packCertificate,
} from '../../core/src/vote.js';
import type { Genesis } from '../../state/src/genesis/genesis.js';
import { genesisState } from '../../state/src/genesis/start.js';
import type { World } from '../../state/src/world.js';
import type { BlockInput } from '../../state/test/whole/history.js';
import { injectBug } from '../../state/test/whole/parking.js';
import { Executor } from '../src/engine/executor.js';
import { nextHeight } from '../src/engine/height.js';
import { type OfflineEngine, openOfflineEngine } from '../src/engine/offline.js';
import { HistoryCheck, type HistoryNeeds } from '../src/history/historyCheck.js';
import type { SentBlock } from '../src/history/sources.js';
import { readMessage, syncAnswer, syncRequest } from '../src/net/wire.js';
import type { Kv } from '../src/store/kv.js';
import { openLevel } from '../src/store/level.js';
import { BlockStore } from '../src/store/store.js';
import { STORE_DIR } from '../src/store/storeDir.js';

export type Input = Pick<BlockInput, 'timeMs' | 'round' | 'candidates' | 'upgradeTo' | 'bug'>;

export interface CertifiedChain {
  readonly genesis: Genesis;
  readonly blocks: readonly SentBlock[];
  /** Those that were approved by file. */
  readonly upgrades: readonly Upgrade[];
}

const SIGNATURE = new Uint8Array(64);
const verify = (_key: Uint8Array, _bytes: Uint8Array, signature: Uint8Array): boolean =>
  signature.every((byte) => byte === 0);

export const readBlock = ({ block }: SentBlock): Block => present(decodeBlock(block), 'a block');

/** Builds a block of each input, after those of `before`. */
export function certify(
  genesis: Genesis,
  inputs: readonly Input[],
  before: readonly SentBlock[] = [],
): CertifiedChain & { readonly world: World } {
  let bug: ReturnType<typeof injectBug> | undefined;
  const executor = new Executor(genesisState(genesis), {
    verify: (key, tx) => verify(key, tx.signedBytes, tx.signature),
    verifyBeacon,
    onWrite: (unit, write) => bug?.(unit, write),
  });
  const upgrades = inputs.flatMap(({ upgradeTo }, i) =>
    upgradeTo ? [{ version: upgradeTo, height: BigInt(i + 1) }] : [],
  );
  executor.plan(upgrades);
  const blocks = [...before];
  for (const sent of before) {
    assert.deepEqual(executor.execute(readBlock(sent), true), { valid: true });
    executor.advance(readBlock(sent).hash, sent.certificate);
  }
  for (const input of inputs.slice(before.length)) {
    const { height, set, proposers } = nextHeight(executor.at);
    const { round, candidates } = input;
    const parks = supports(executor.at.chain.version, 'parksSteps');
    bug = input.bug && parks ? injectBug(input.bug) : undefined;
    const { block } = executor.build({
      round,
      candidates,
      timeMs: input.timeMs as ChainMs,
      proposer: proposerOf(proposers, round),
      parentCertificate: blocks.at(-1)?.certificate ?? new Uint8Array(0),
    });
    const votes = set.map((_, index) => ({ index, signature: SIGNATURE }));
    const subject = { step: PRECOMMIT, height, round, blockHash: block.hash } as const;
    const certificate = encodeCertificate(packCertificate(subject, set.length, votes));
    executor.advance(block.hash, certificate);
    blocks.push({ certificate, block: block.bytes });
  }
  return { genesis, blocks, upgrades, world: executor.world() };
}

/** What a peer has at a height. */
export type Peer = (height: number) => SentBlock | undefined;

export const serve =
  ({ blocks }: Pick<CertifiedChain, 'blocks'>): Peer =>
  (height) =>
    blocks[height - 1];

/** A store on the disk that follows a chain, and can be killed at a write. */
export class Follower {
  kv!: Kv;
  store!: BlockStore;
  /** The write with this number fails, before or after it has reached the disk. */
  killAt: { writes: number; readonly isWritten: boolean } | undefined;
  isKilled = false;
  readonly logged: string[] = [];
  requests = 0;
  /** Timers pass at once, and move this clock. */
  nowMs = 0;
  readonly dataDir: string;
  readonly #chain: CertifiedChain;
  #engine: OfflineEngine | undefined;
  #check: HistoryCheck | undefined;

  constructor(dataDir: string, chain: CertifiedChain) {
    this.dataDir = dataDir;
    this.#chain = chain;
    mkdirSync(dataDir, { recursive: true });
  }

  async open(): Promise<this> {
    const disk = await openLevel(join(this.dataDir, STORE_DIR));
    const write: Kv['write'] = async (writes) => {
      const dies = this.killAt !== undefined && --this.killAt.writes === 0;
      if (!dies || this.killAt?.isWritten) await disk.write(writes, false);
      if (dies) throw new ProtocolError('STORE_WRITE', 'killed');
    };
    [this.kv, this.isKilled] = [{ ...disk, write }, false];
    this.store = new BlockStore(this.kv, () => {
      this.isKilled = true;
    });
    return this;
  }

  async close(): Promise<void> {
    await this.#check?.stop();
    await this.store.close();
    [this.#engine, this.#check, this.killAt] = [undefined, undefined, undefined];
  }

  get height(): number {
    return Number(this.store.tip()?.height ?? 0n);
  }

  async openEngine(): Promise<OfflineEngine> {
    const { genesis, upgrades } = this.#chain;
    this.#engine ??= await openOfflineEngine(this.store, genesis, { backend: { verify } });
    this.#engine.executor.plan(upgrades);
    return this.#engine;
  }

  async follow(height: number): Promise<void> {
    const { append } = await this.openEngine();
    for (const sent of this.#chain.blocks.slice(this.height, height)) {
      const certificate = present(decodeCertificate(sent.certificate), 'a certificate');
      assert.equal(await append(readBlock(sent), certificate), undefined);
    }
  }

  #answer(peer: Peer | undefined, bytes: Uint8Array): Uint8Array {
    const { from, count } = present(readMessage(syncRequest, bytes), 'a request');
    const blocks = Array.from({ length: count }, (_, i) => peer?.(Number(from) + i));
    const end = blocks.includes(undefined) ? blocks.indexOf(undefined) : count;
    this.requests += 1;
    return encode(syncAnswer, { blocks: blocks.slice(0, end) as SentBlock[] });
  }

  async startCheck(peers: readonly Peer[], more?: Partial<HistoryNeeds>): Promise<HistoryCheck> {
    const note = (facts: object, message: string): void =>
      void this.logged.push(`${message} ${JSON.stringify(facts)}`);
    this.#check = new HistoryCheck({
      store: this.store,
      executor: (await this.openEngine()).executor,
      genesis: this.#chain.genesis,
      dataDir: this.dataDir,
      backend: { verify },
      signer: { publicKey: new Uint8Array(32) as PublicKey },
      links: {
        connected: () => peers.map((_, i) => new Uint8Array(32).fill(i) as PublicKey),
        request: async (key, bytes) => this.#answer(peers[key[0] as number], bytes),
      },
      clock: { monotonicMs: () => this.nowMs + performance.now() },
      timers: {
        after: (ms, action) => {
          const handle = setImmediate(() => {
            this.nowMs += ms;
            if (!this.isKilled) action();
          });
          return () => clearImmediate(handle);
        },
      },
      log: { info: note, warn: note, error: note },
      nameOf: (key) => `peer ${Number(key.slice(0, 2))}`,
      isBusy: () => false,
      ...more,
    });
    this.#check.start();
    return this.#check;
  }
}

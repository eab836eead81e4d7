// A node that writes blocks, votes and locks to real files, under watch, and starts on what power
// cuts left of them: with every block that was final, and with a key that signs nothing twice. The
// test cuts as often as it has time for, tools/bench/powerCuts.ts as often as it is told.
// The seed repeats the blocks and the choice of damage; LevelDB's own thread has its own pace.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { ChainMs, Money } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { toHex, u32be, u64be } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import { installSha256 } from '../../core/src/hash.js';
import { accountIdOf } from '../../core/src/ids.js';
import { buildTx, decodeTx, type Tx } from '../../core/src/tx.js';
import { PRECOMMIT, PREVOTE, voteBytes } from '../../core/src/vote.js';
import type { Layout } from '../../core/src/sheets.js';
import { type Genesis, readGenesis } from '../../state/src/genesis/genesis.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { SeededBytes } from '../../test/compliance/ed25519Cases.js';
import { nodeBackend } from '../../platform/src/crypto/backend.js';
import { nativeSha256 } from '../../platform/src/crypto/sha256.js';
import { layFoundation } from '../src/node.js';
import type { Foundation } from '../src/parts.js';
import type { SignPlace } from '../src/signer/signer.js';
import { quietLog, uncounted } from './cluster.js';
import { DiskWatch, type Moment } from './diskWatch.js';
import { PowerCut } from './powerCut.js';

const BLOCKS = 70n;
/** Of one block, 10 kB: a log is full after some of them. */
const TXS = 14;
/** Every so many blocks the process ends and starts again. */
const RESTART_EVERY = 10n;
/** Every so many it dies with a block that is written and not synced. */
const DEATH_EVERY = 20n;
/** Of the node, below the root that is watched. */
export const DATA = join('home', 'node');

const readGenesisOf = (layout: Layout): Genesis =>
  readGenesis(testGenesis(['ann', 'bob'], { layout }));
/** Chain ms between blocks: pages of sheets are written every few blocks, and their log is cut. */
const BLOCK_MS = 150_000n;
const backend = nodeBackend();
installSha256(nativeSha256());
const keyPair = backend.keyPair(person('v1').seed);
const annKeys = backend.keyPair(person('ann').seed);

const fatal = (error: ProtocolError): void => assert.fail(error.message);

/** What the world has learnt of the node: the blocks it called final, the votes it sent. */
export interface Known {
  readonly height: bigint;
  readonly votes: number;
}

interface SentVote {
  readonly place: SignPlace;
  readonly bytes: Uint8Array;
}

/** As a process starts, up to where it would talk to others (consensus 8.3, 8.4). */
async function start(root: string, genesis: Genesis): Promise<Foundation> {
  const base = await layFoundation({
    genesis,
    dataDir: join(root, DATA),
    keyPair,
    backend,
    clock: { monotonicMs: () => performance.now(), chainNowMs: () => 1n },
    counters: uncounted,
    log: quietLog,
    stop: fatal,
  });
  const tip = base.executor.at.parent.height;
  if (base.signer.stateAt(tip) === 'missing' && tip === 0n) base.signer.found(0n);
  return base;
}

async function close({ signer, store }: Foundation): Promise<void> {
  signer.close();
  await store.close();
}

let salt = 0n;
function transfer(genesis: Genesis, timeMs: ChainMs): Tx {
  const [from, to] = [person('ann'), person('bob')];
  const draft = {
    kind: 'transfer' as const,
    sender: accountIdOf(genesis.chainId, from.key),
    validFrom: timeMs,
    validUntil: (timeMs + 3_000_000n) as ChainMs,
    salt: u64be(++salt),
    body: {
      market: '',
      to: accountIdOf(genesis.chainId, to.key),
      amount: 1n as Money,
      memo: new Uint8Array(64),
    },
  };
  const { bytes } = buildTx(genesis.chainId, draft, (signed) => annKeys.sign(signed));
  return present(decodeTx(genesis.chainId, bytes), 'a transaction');
}

/** A node that writes; what it has told others is what a cut may not take back. */
class Writer {
  readonly blocks = new Map<bigint, string>();
  readonly votes: SentVote[] = [];
  height = 0n;
  readonly #root: string;
  readonly genesis: Genesis;
  base: Foundation;

  constructor(root: string, genesis: Genesis, base: Foundation) {
    this.genesis = genesis;
    this.#root = root;
    this.base = base;
  }

  /** What a start has read is final for others, too. */
  async restart(): Promise<void> {
    await close(this.base);
    this.base = await start(this.#root, this.genesis);
    this.height = this.base.executor.at.parent.height;
  }

  #vote(place: SignPlace): void {
    const step = place.step === 'prevote' ? PREVOTE : PRECOMMIT;
    const bytes = voteBytes(this.base.executor.at.chain.chainId, { ...place, step });
    this.base.signer.signVote(place, bytes);
    this.votes.push({ place, bytes });
  }

  async block(): Promise<void> {
    const { store, executor, committer, signer, mempool } = this.base;
    const timeMs = (executor.at.parent.timeMs + BLOCK_MS) as ChainMs;
    const txs = Array.from({ length: TXS }, () => transfer(this.genesis, timeMs));
    await store.journalTxs(txs);
    for (const tx of txs) mempool.add(tx, person('ann').key);
    const { block } = executor.build({
      round: 0,
      timeMs,
      proposer: person('centre').key,
      parentCertificate: committer.tipCertificate,
      candidates: txs,
    });
    const { hash: blockHash, bytes: blockBytes } = block;
    const { height } = block.head;
    this.blocks.set(height, toHex(blockHash));
    this.#vote({ height, round: 0, step: 'prevote', blockHash });
    signer.writeLock({ height, round: 0, blockHash, blockBytes, proofBytes: u32be(1) });
    this.#vote({ height, round: 0, step: 'precommit', blockHash });
    const subject = { height, round: 0, blockHash, bitmap: Uint8Array.of(1) };
    const signatures = [new Uint8Array(64)];
    committer.confirmed({ ...subject, step: PREVOTE, signatures });
    await committer.commit(block, { ...subject, step: PRECOMMIT, signatures });
  }
}

/** Starts on what a cut left; throws where something is lost that others know of. */
async function check(root: string, writer: Writer, known: Known): Promise<void> {
  const base = await start(root, writer.genesis);
  try {
    for (const _ of base.store.sheets.checkPages(base.executor.at.base.sheets));
    const { height, hash } = base.executor.at.parent;
    assert.ok(height >= known.height, `block ${known.height} was final, the tip is ${height}`);
    // The start has followed the links from there to the first block, and compared the state root.
    if (height > 0n)
      assert.equal(toHex(hash), writer.blocks.get(height), `another block ${height}`);
    const signState = base.signer.stateAt(height);
    assert.equal(signState, 'good', `the sign-state is ${signState}`);
    for (const { place } of writer.votes.slice(0, known.votes).slice(-6))
      assert.throws(
        () => base.signer.signVote(place, u32be(0xffff_ffff)),
        (error) => error instanceof ProtocolError && error.code === 'DOUBLE_SIGN',
        `${place.height}/${place.step} may be signed twice`,
      );
  } finally {
    await close(base);
  }
}

/** Writes blocks under watch, with restarts; every second one after a death in the middle. */
async function write(
  root: string,
  { isSynced, layout = 'sheets' }: CutOptions,
): Promise<{ writer: Writer; watch: DiskWatch<Known> }> {
  let writer: Writer | undefined;
  const known = () => ({ height: writer?.height ?? 0n, votes: writer?.votes.length ?? 0 });
  const watch = new DiskWatch<Known>(root, known, isSynced);
  try {
    const genesis = readGenesisOf(layout);
    writer = new Writer(root, genesis, await start(root, genesis));
    for (let height = 1n; height <= BLOCKS; height++) {
      watch.diesBeforeSync = height % DEATH_EVERY === 0n;
      await writer.block();
      if (!watch.diesBeforeSync) writer.height = height;
      watch.diesBeforeSync = false;
      watch.moment();
      if (height % RESTART_EVERY === 0n) await writer.restart();
    }
    await close(writer.base);
  } finally {
    watch.stop();
  }
  return { writer, watch };
}

export interface Cut {
  /** The last block that was final. */
  readonly height: bigint;
  /** What befell the files. */
  readonly facts: string;
  /** What the next start lacked of what others know; undefined: nothing. */
  readonly lost: string | undefined;
}

export interface Trial {
  readonly root: string;
  readonly watch: DiskWatch<Known>;
  /** Starts on what is left; throws where something is lost. */
  readonly check: (left: string, known: Known) => Promise<void>;
}

/** Cuts the power at a moment and looks at what is left. */
export async function cutAt(trial: Trial, moment: Moment<Known>, seed: string): Promise<Cut> {
  const cut = new PowerCut(trial.watch, moment, new SeededBytes(seed));
  const left = `${trial.root}-left`;
  cut.leave(left);
  const made = { height: moment.known.height, facts: cut.facts.join(', ') };
  try {
    await trial.check(left, moment.known);
    return { ...made, lost: undefined };
  } catch (cause) {
    return { ...made, lost: cause instanceof Error ? cause.message : String(cause) };
  } finally {
    rmSync(left, { recursive: true });
  }
}

export interface CutOptions {
  readonly seed: string;
  readonly cuts: number;
  /** False: the disk syncs names alone, and cuts must lose something. */
  readonly isSynced: boolean;
  readonly layout?: Layout;
}

/** Writes 70 blocks below `root`, then cuts the power at many moments of that time. */
export async function* cutOften(root: string, options: CutOptions): AsyncGenerator<Cut> {
  const { seed, cuts } = options;
  const { writer, watch } = await write(root, options);
  try {
    const trial = {
      root,
      watch,
      check: (left: string, known: Known) => check(left, writer, known),
    };
    // The first block after a death is where most can go wrong.
    const delicate = watch.moments.filter(({ known }) => known.height % DEATH_EVERY === 0n);
    const chance = new SeededBytes(seed);
    for (let i = 0; i < cuts; i++) {
      const from = i % 3 === 0 ? delicate : watch.moments;
      const moment = present(from[chance.below(from.length)], 'a moment');
      yield await cutAt(trial, moment, `${seed}/${i}`);
    }
  } finally {
    watch.forget();
  }
}

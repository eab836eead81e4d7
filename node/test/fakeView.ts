// A NodeView over the test chain of state/: blocks are final as soon as they are made, signed by
// the validators of the test genesis; submitted transactions wait for the next block.
import type { ChainMs } from '../../core/src/amount.js';
import { decodeBlock, receiptsField } from '../../core/src/block.js';
import { toHex } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import { firstBeacon } from '../../core/src/draw.js';
import { decodeTx, type Tx } from '../../core/src/tx.js';
import {
  encodeCertificate,
  packCertificate,
  PRECOMMIT,
  type VoteSubject,
  voteBytes,
} from '../../core/src/vote.js';
import { type ValidatorView, validatorsOf } from '../../state/src/draw.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { computeStateRoot } from '../../state/src/sheets/prove.js';
import type { Built } from '../../state/src/transition.js';
import { checkTx } from '../../state/src/kinds.js';
import { person, type Signing, TestChain } from '../../state/test/harness.js';
import { fastestBackend } from '../../platform/src/crypto/backend.js';
import type { KeyPair } from '../../core/src/ids.js';
import { diagnose } from '../src/health/diagnosis.js';
import { committeeView } from '../src/engine/committee.js';
import { Forgotten } from '../src/query/forgotten.js';
import { MemoryKv } from './memoryStore.js';
import { BlockStore } from '../src/store/store.js';
import { TotalLines } from '../src/query/totalLines.js';
import type {
  FinalBlock,
  NodeView,
  StateOfHeight,
  SubmitResult,
  TxStatus,
} from '../../rpc/src/methods/view.js';
import { listRoot, pathBy } from '../../core/src/merkle.js';
import { findExpiry, readRetention } from '../../state/src/retention/expiry.js';
import { createDroppedError } from '../src/store/retention.js';
import type { Hash } from '../../core/src/hash.js';

interface Stored {
  readonly built: Pick<Built, 'block' | 'txs' | 'receipts'>;
  readonly certificateBytes: Uint8Array;
  /** undefined: forgotten. */
  readonly state?: StateOfHeight;
}

const backend = fastestBackend();
const keyPairs = new Map<string, KeyPair>();

/** Real signatures, made and checked as a node does. JavaScript takes twenty times as long. */
const NATIVE: Signing = {
  sign({ seed }, bytes) {
    const keyPair = keyPairs.get(toHex(seed)) ?? backend.keyPair(seed);
    keyPairs.set(toHex(seed), keyPair);
    return keyPair.sign(bytes);
  },
  verify: (key, tx) => backend.verify(key, tx.signedBytes, tx.signature),
};

/** For long chains. */
interface Thrift {
  readonly signing?: Signing;
  /** Of so many heights; default: of all. */
  readonly statesKept?: number;
}

export class FakeView implements NodeView {
  readonly test: TestChain;
  readonly genesis;
  readonly genesisText: () => string;
  readonly name = 'v1';
  readonly roles = ['validator', 'centre'] as const;
  readonly version = '0.0.0-test';
  private readonly stored: Stored[] = [];
  /** Validators of each height, as they were. */
  private readonly sets: (readonly ValidatorView[])[] = [];
  private readonly notes = new Map<string, Uint8Array>();
  readonly forgotten = new Forgotten({ index: (key) => this.notes.get(toHex(key)) });
  private readonly index = new BlockStore(new MemoryKv(), () => undefined);
  private readonly totalLines = new TotalLines({
    scanIndex: (options) => this.index.scanIndex(options),
    tip: () => undefined,
    receipts: (height) =>
      encode(receiptsField, this.stored[Number(height) - 1]?.built.receipts ?? []),
  });
  private indexed = Promise.resolve();
  readonly pending = new Map<string, Tx>();
  private readonly listeners = new Set<(final: FinalBlock) => void>();
  isSyncing = false;
  homes: NodeView['homes'];
  /** Blocks below this are gone, as on a pruned node. */
  prunedBelow = 0n;
  /** Blocks below this have only their headers. */
  firstEvents = 1n;
  /** Expired blocks with the last totals of a home, which a node keeps. */
  private readonly lastTotals = new Set<bigint>();
  /** With several, each signs while it is a validator. */
  signers = [person('v1')];
  private readonly roots = new Map<string, Hash>();

  private readonly statesKept: number;

  constructor(genesis: object, { signing, statesKept = Number.POSITIVE_INFINITY }: Thrift = {}) {
    this.statesKept = statesKept;
    this.test = new TestChain(genesis, signing ?? NATIVE);
    this.genesis = readGenesis(genesis);
    this.genesisText = () => JSON.stringify(genesis);
  }

  get chain() {
    return this.test.at.chain;
  }

  /** A final block at a time, with what was submitted and these transactions. */
  block(timeMs: bigint, txs: readonly Tx[] = []): Built {
    return this.append(() => this.test.block(timeMs, [...this.pending.values(), ...txs]));
  }

  /** Stores and signs the block by which `build` moves the test chain on. */
  append(build: () => Built): Built {
    this.sets.push(validatorsOf(this.world(), this.chain, this.tip().timeMs));
    const built = build();
    this.pending.clear();
    for (const { key, value } of this.forgotten.notesOf(built.writes))
      if (value !== undefined) this.notes.set(toHex(key), value);
    const { hash, head, header } = built.block;
    const lines = this.totalLines.notesOf(head, built.receipts);
    if (lines.length > 0) this.indexed = this.index.noteIndex(lines);
    const subject: VoteSubject = {
      step: PRECOMMIT,
      height: head.height,
      round: head.round,
      blockHash: hash,
    };
    const message = voteBytes(this.chain.chainId, subject);
    const findSigner = ({ publicKey }: ValidatorView) =>
      this.signers.filter(({ key }) => toHex(key) === toHex(publicKey));
    const set = this.signers.length > 1 ? this.sets.at(-1)?.flatMap(findSigner) : undefined;
    const votes = (set ?? this.signers).map((signer, index) => ({
      index,
      signature: this.test.signBytes(signer, message),
    }));
    const certificate = packCertificate(subject, votes.length, votes);
    const certificateBytes = encodeCertificate(certificate);
    const sheets = this.test.at.base.sheets.version;
    const state = { tree: built.tree, sheets, headerBytes: header, certificateBytes };
    this.stored.push({ built, certificateBytes, state });
    this.forgetState(this.stored.length - 1 - this.statesKept);
    const { block, receipts } = built;
    for (const listener of [...this.listeners])
      listener({ block, txs: built.txs, receipts, certificate });
    return built;
  }

  private forgetState(place: number): void {
    const old = this.stored[place];
    if (old === undefined) return;
    // A payout's redemption names its request, however old that is.
    const txs = old.built.txs.some(({ kind }) => kind === 'transfer') ? old.built.txs : [];
    const built = { block: old.built.block, receipts: old.built.receipts, txs };
    this.stored[place] = { built, certificateBytes: old.certificateBytes };
  }

  private at(height: bigint): Stored | undefined {
    return height < this.prunedBelow ? undefined : this.stored[Number(height) - 1];
  }

  tip() {
    const { parent, tree } = this.test.at;
    const { hash, height, timeMs } = parent;
    return { height, hash, stateRoot: computeStateRoot(tree), timeMs };
  }
  confirmedHeight() {
    return this.tip().height;
  }
  chainNowMs() {
    return this.tip().timeMs + 100n;
  }
  syncing() {
    return this.isSyncing;
  }
  upgrade() {
    return undefined;
  }

  degraded() {
    return [];
  }
  peers() {
    const { key } = person('v2');
    return [{ publicKey: key, address: '/ip4/127.0.0.1/tcp/1', role: 'validator', height: 1n }];
  }
  unvoted(): number {
    return 0;
  }

  trouble() {
    return undefined;
  }
  why() {
    const none = { absent: [], faults: [], symptoms: [], notices: [], validators: [] };
    const diagnosis = diagnose({ ...none, trouble: undefined, blockTime: this.tip().timeMs });
    return { blocked: false, diagnosis, causes: [] };
  }
  world() {
    return this.test.world();
  }
  stateOf(height: bigint) {
    return this.at(height)?.state;
  }
  blockBytes(height: bigint) {
    return height < this.firstEvents ? undefined : this.at(height)?.built.block.bytes;
  }
  headerBytes(height: bigint) {
    return this.at(height)?.built.block.header;
  }
  certificateBytes(height: bigint) {
    return this.at(height)?.certificateBytes;
  }
  committeeCertificateBytes() {
    return undefined;
  }
  receiptsOf(height: bigint) {
    if (height < this.firstEvents && !this.lastTotals.has(height)) throw createDroppedError(height);
    return this.at(height)?.built.receipts;
  }
  async historyPath(height: bigint, count: bigint) {
    const findRoot = (from: number, to: number): Hash => {
      const key = `${from} ${to}`;
      const root =
        this.roots.get(key) ??
        listRoot(this.stored.slice(from, to).map(({ built }) => built.block.hash));
      this.roots.set(key, root);
      return root;
    };
    return pathBy({ index: Number(height) - 1, count: Number(count) }, findRoot);
  }

  /** Drops the bodies and receipts that a centre would drop by now. */
  expire(): void {
    const state = { world: this.world(), chain: this.chain };
    const { beforeMs } = findExpiry(state, this.tip().timeMs, readRetention(state).centreDays);
    while ((this.at(this.firstEvents)?.built.block.head.time ?? beforeMs) < beforeMs)
      this.firstEvents++;
  }

  findFirstEvents() {
    return this.prunedBelow > this.firstEvents ? this.prunedBelow : this.firstEvents;
  }
  async totalLine(of: Parameters<NodeView['totalLine']>[0]) {
    await this.indexed;
    const found = await this.totalLines.newest(of);
    const endMs = (of.period + 1n) * (this.chain.markets[0]?.periodMs ?? 0n);
    const isKept = endMs >= (this.at(this.firstEvents)?.built.block.head.time ?? 0n);
    if (found && isKept && found.height < this.firstEvents) this.lastTotals.add(found.height);
    return found;
  }
  async totalHeights(market: string, period: bigint) {
    await this.indexed;
    return this.totalLines.listHeights(market, period);
  }
  heightOf(hash: Uint8Array) {
    const index = this.stored.findIndex((s) => toHex(s.built.block.hash) === toHex(hash));
    return index < 0 ? undefined : BigInt(index + 1);
  }

  async submitTx(bytes: Uint8Array): Promise<SubmitResult> {
    const tx = decodeTx(this.chain.chainId, bytes);
    if (tx === undefined) return { id: undefined, status: 'rejected', code: 'BAD_ENCODING' };
    const code = checkTx(
      {
        world: this.world(),
        chain: this.chain,
        timeMs: this.chainNowMs() as ChainMs,
        verify: this.test.verify,
      },
      tx,
    );
    if (code !== undefined) return { id: tx.id, status: 'rejected', code };
    this.pending.set(toHex(tx.id), tx);
    return { id: tx.id, status: 'accepted' };
  }

  txStatus(id: Uint8Array): TxStatus {
    if (this.pending.has(toHex(id))) return { status: 'pending' };
    for (const { built } of this.stored) {
      const { head, systemTxs } = built.block;
      const index = built.txs.findIndex((tx) => toHex(tx.id) === toHex(id));
      if (index < 0) continue;
      const receipt = built.receipts.find((r) => toHex(r.id) === toHex(id));
      return { status: 'final', height: head.height, index: systemTxs.length + index, receipt };
    }
    return { status: 'unknown' };
  }
  async validators(height: bigint) {
    if (height <= this.tip().height) return this.sets[Number(height) - 1];
    if (height > this.tip().height + 1n) return undefined;
    return validatorsOf(this.world(), this.chain, this.tip().timeMs);
  }
  async committee(height: bigint, round: number) {
    const validators = await this.validators(height);
    const bytes = this.blockBytes(height - 1n);
    const beacon = (bytes && decodeBlock(bytes))?.head.beacon ?? firstBeacon(this.chain.chainId);
    if (validators === undefined) return undefined;
    return committeeView({ height, round, validators, beacon, chain: this.chain });
  }
  clockOffsetMs() {
    return undefined;
  }
  async snapshot() {
    const { height, hash } = this.tip();
    return { file: '/data/snapshot', height, hash, bytes: 1000 };
  }
  async metrics() {
    return 'busbar_height 1\n';
  }
  onFinal(listener: (final: FinalBlock) => void) {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
}

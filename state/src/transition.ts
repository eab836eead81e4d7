// A block's effect on the state: boundary steps, then transactions, then what must always be true,
// then the roots. The same code builds a block and checks one (execute before voting).
import type { ChainMs } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import {
  type Block,
  commitHashOf,
  encodeBlock,
  type Receipt,
  txRootOf,
} from '../../core/src/block.js';
import { type VerifyBeacon, verifyBeacon } from '../../core/src/beaconKey.js';
import { equalBytes } from '../../core/src/bytes.js';
import { nextBeacon } from '../../core/src/draw.js';
import type { ErrorCode } from '../../core/src/errors.js';
import { type Hash, ZERO_HASH } from '../../core/src/hash.js';
import { encodeHeader, type Header, headerHash } from '../../core/src/header.js';
import type { PublicKey } from '../../core/src/ids.js';
import { LEAST_BLOCK_TXS, MAX_TXS_PER_BLOCK } from '../../core/src/limits.js';
import { appendPeak, rootOfPeaks } from '../../core/src/merkle.js';
import { receiptRootOf } from '../../core/src/receipt.js';
import { supports } from '../../core/src/rules.js';
import { decodeTx, type Tx } from '../../core/src/tx.js';
import type { BaseState } from './base.js';
import {
  type BoundaryRequest,
  type BoundaryRun,
  type ParkedStep,
  runBoundaries,
} from './boundary/run.js';
import { mayCarry, noteHerald } from './beacon/herald.js';
import { takeUpBeaconKeys } from './beacon/keys.js';
import { countPacked } from './certificates/clean.js';
import { moveOn } from './changes/set.js';
import { noteTurn } from './centres/turns.js';
import type { Chain } from './chain.js';
import { installCodecs } from './codecs/install.js';
import { noteCheckpoint } from './confirmation/checkpoints.js';
import { setRootsOf, validatorsOf } from './draw.js';
import { findBookkeeper } from './election/bookkeeper.js';
import { holdElection } from './election/election.js';
import { ELECTION } from './election/tables.js';
import { assertInvariants } from './invariants.js';
import { drawDuties } from './markets/bilateral/duty.js';
import { countGapPeriods, MAX_GAP_PERIODS_PER_BLOCK, postponeDeadlines } from './meters/gapWork.js';
import { HISTORY, KEYS } from './schema.js';
import type { SheetsUpdate } from './sheets/change.js';
import { moveAccounts } from './sheets/layout.js';
import { computeStateRoot } from './sheets/prove.js';
import { LAYOUT } from './sheets/tables.js';
import { type TreeNode, updateOf, updateTree } from './tree/tree.js';
import { BlockIds } from './tx/replay.js';
import type { VerifyTx } from './kinds.js';
import { drawVerifiers } from './verification/deliveries.js';
import { chainAfter, noteUpgrade } from './versions/versions.js';
import { weighTx } from './txWeight.js';
import { type LeafWrite, World } from './world.js';
import { attributeTo, Fault, isBug, type Unit } from './containment/fault.js';
import {
  checkChanges,
  type OnWrite,
  type Supervision,
  Supervisor,
} from './containment/supervisor.js';
import { performTx } from './tx/perform.js';
import { noteJump } from './retention/rules.js';
import { addEventSecret, beginSecret, mixSecret } from './secret.js';

// Here, so that only programs that execute blocks load the generated codecs.
installCodecs();

/** What execution knows of the block before. */
export interface Parent {
  readonly hash: Hash;
  readonly height: bigint;
  readonly timeMs: ChainMs;
  /** b of the parent's header. */
  readonly beacon: Hash;
  /** undefined: genesis, which nobody packed. */
  readonly proposer: PublicKey | undefined;
}

export interface StateAt {
  readonly base: BaseState;
  readonly tree: TreeNode;
  readonly chain: Chain;
  readonly parent: Parent;
  /** The parent left steps that were due; absent where the state was restored. */
  readonly hasLeftOver?: boolean;
}

/** A block with everything it does, before anything of it is kept. */
export interface Executed {
  readonly block: Block;
  readonly world: World;
  readonly tree: TreeNode;
  readonly writes: readonly LeafWrite[];
  readonly sheets: SheetsUpdate;
  readonly receipts: readonly Receipt[];
  readonly txs: readonly Tx[];
  /** The steps that the block parks. */
  readonly parked: readonly ParkedStep[];
  /** For each transaction, the periods of the gap that it filled (consensus 5a.2f). */
  readonly gapPeriods: readonly bigint[];
  /** Steps that were due are left for the next block. */
  readonly leftOver: boolean;
}

export interface BuildRequest {
  readonly round: number;
  readonly timeMs: ChainMs;
  readonly proposer: PublicKey;
  readonly parentCertificate: Uint8Array;
  readonly candidates: Iterable<Tx>;
  /** None is added once they weigh so much (`weighTx`); default: as many as a block holds. */
  readonly maxTxs?: number;
  readonly verify: VerifyTx;
  readonly verifyBeacon?: VerifyBeacon | undefined;
  /** v of the height before, where its herald has told it (consensus 4.5a). */
  readonly heraldValue?: Uint8Array | undefined;
  /**
   * For a simulation that nobody verifies: the state tree is left as it is and the header has no
   * roots. No rule reads them. If one block of a chain skips them, all its blocks must. A chain
   * with sheets ignores this, because their roots are leaves.
   */
  readonly skipsRoots?: boolean | undefined;
  readonly onWrite?: OnWrite | undefined;
}

export interface Built extends Executed {
  /** Candidates that do not succeed in this place. */
  readonly refused: readonly { readonly tx: Tx; readonly code: ErrorCode }[];
  /** Bugs that were contained: of parked steps, and of candidates refused with EXECUTION_FAULT. */
  readonly faults: readonly Fault[];
}

/** Ordinary bytes and boundary work that a fresh block of a round may hold (consensus 5a.2b). */
function limitsOf(chain: Chain, round: number) {
  const shrink = 2 ** Math.min(round, 6);
  const { maxBlockBytes, maxBoundaryWork, maxBoundarySteps } = chain.consensus;
  return {
    maxBytes: Math.floor(maxBlockBytes / shrink),
    maxGapPeriods: MAX_GAP_PERIODS_PER_BLOCK / BigInt(shrink),
    boundary: { maxSteps: maxBoundarySteps, maxWork: Math.floor(maxBoundaryWork / shrink) },
  };
}

/** Bytes of ordinary transactions that a fresh block of a round may hold. */
export const roomIn = (chain: Chain, round: number): number => limitsOf(chain, round).maxBytes;

/** Whether transactions that filled so many periods leave no room for another gap. */
export const isFullOfGaps = (chain: Chain, round: number, periods: bigint): boolean =>
  periods >= limitsOf(chain, round).maxGapPeriods;

interface Opening {
  readonly supervisor: Supervisor;
  readonly height: bigint;
  readonly run: BoundaryRun;
  readonly historyRoot: Hash;
}

const OPEN: Unit = { kind: 'block', phase: 'open' };
const SEAL: Unit = { kind: 'block', phase: 'seal' };

type OpenRequest = Pick<BuildRequest, 'round' | 'timeMs' | 'proposer'> &
  Pick<BoundaryRequest, 'given' | 'triesMarked'>;

/** Everything of a block before its first ordinary transaction. */
function open(at: StateAt, request: OpenRequest, supervision: Supervision): Opening {
  const { round, timeMs, proposer, given, triesMarked } = request;
  const supervisor = new Supervisor(at, supervision);
  const historyRoot = supervisor.run(OPEN, () => {
    if (at.parent.height > 0n) noteJump(supervisor.world, at.chain, at.parent.timeMs, timeMs);
    return beginBlock(supervisor.world, at, proposer);
  });
  const limits = limitsOf(at.chain, round).boundary;
  const { timeMs: parentMs, beacon } = at.parent;
  const span = { parentMs, beacon, timeMs, limits, given, triesMarked };
  const run = runBoundaries(supervisor, at.chain, span);
  return { supervisor, height: at.parent.height + 1n, run, historyRoot };
}

/** The writes before the first step; returns the root of the header history. */
export function beginBlock(world: World, at: StateAt, proposer: PublicKey): Hash {
  const history = present(world.get(HISTORY, ''), 'history is there from genesis');
  const grown =
    at.parent.height === 0n
      ? { count: history.count, roots: history.peaks }
      : appendPeak({ count: history.count, roots: history.peaks }, at.parent.hash);
  world.set(HISTORY, '', { count: grown.count, peaks: grown.roots });
  noteUpgrade(world, at.chain, at.parent.height + 1n);
  moveAccounts(world, at.chain);
  const { height, timeMs } = at.parent;
  const bookkeeper =
    world.get(ELECTION, '') && findBookkeeper(world, validatorsOf(world, at.chain, timeMs));
  noteTurn(world, at.chain, { proposer, height: height + 1n, bookkeeper: bookkeeper?.publicKey });
  holdElection(world, at.chain, timeMs);
  noteCheckpoint(world, at.chain, at.parent);
  drawDuties(world, at.chain, at.parent);
  drawVerifiers(world, at.chain, at.parent);
  noteHerald(world, at);
  takeUpBeaconKeys(world);
  const packer = at.parent.proposer && world.get(KEYS, at.parent.proposer);
  if (packer !== undefined)
    countPacked(world, at.chain, { proposer: packer.account, timeMs: at.parent.timeMs });
  return rootOfPeaks(grown);
}

/**
 * Checking every unit by itself costs time in every block, and bugs are rare. So a block is made
 * with the checks at its end, and only after a bug once more with the checks inside each unit.
 * Throws Fault for a bug that the second pass cannot contain.
 */
function repeatOnBug<T>(pass: (checksUnits: boolean) => T): T {
  try {
    return pass(false);
  } catch (cause) {
    if (!isBug(cause)) throw cause;
  }
  try {
    return pass(true);
  } catch (cause) {
    throw attributeTo(OPEN, cause);
  }
}

const placeOf = (height: bigint, index: number): bigint => (height << 32n) | BigInt(index);

/** An iterable that can be read twice, and takes from `source` only as much as is read. */
function makeRepeatable<T>(source: Iterable<T>): Iterable<T> {
  const rest = source[Symbol.iterator]();
  const seen: T[] = [];
  return {
    *[Symbol.iterator]() {
      yield* seen;
      for (let next = rest.next(); next.done !== true; next = rest.next()) {
        seen.push(next.value);
        yield next.value;
      }
    },
  };
}

/**
 * Makes a block of what is due and of as many candidates as fit and succeed. A candidate that hits
 * a bug is refused, and a step that does is parked. Throws Fault where no block can be made.
 */
export function buildBlock(at: StateAt, request: BuildRequest): Built {
  const candidates = makeRepeatable(request.candidates);
  const { onWrite } = request;
  return repeatOnBug((checksUnits) =>
    fillBlock(at, { ...request, candidates }, { checksUnits, boundsTxs: true, onWrite }),
  );
}

function fillBlock(at: StateAt, request: BuildRequest, supervision: Supervision): Built {
  const { round, timeMs, verify, verifyBeacon: verifies, heraldValue = NOTHING } = request;
  const opening = open(at, request, supervision);
  const { supervisor, run } = opening;
  const { world } = supervisor;
  const ids = new BlockIds();
  const env = { world, chain: at.chain, timeMs, verify, verifyBeacon: verifies, ids, supervisor };
  const txs: Tx[] = [];
  const receipts: Receipt[] = [...run.receipts];
  const refused: { tx: Tx; code: ErrorCode }[] = [];
  const dropped: Fault[] = [];
  let room = run.leftOver ? 0 : limitsOf(at.chain, round).maxBytes;
  let weightLeft = Math.min(request.maxTxs ?? MAX_TXS_PER_BLOCK, MAX_TXS_PER_BLOCK);
  const gapPeriods: bigint[] = [];
  let filled = 0n;
  // Validators with older rules accept only a number of transactions as a reason to leave one out.
  const leastTxs = supports(at.chain.version, 'boundsGapWork') ? 0 : LEAST_BLOCK_TXS;
  for (const tx of request.candidates) {
    if (tx.bytes.length > room || weightLeft <= 0) break;
    if (supervisor.isExhausted) break;
    const periods = countGapPeriods(env, tx);
    if (periods > 0n && txs.length >= leastTxs && isFullOfGaps(at.chain, round, filled)) continue;
    const result = performTx(env, tx, placeOf(opening.height, run.systemTxs.length + txs.length));
    if (result === 'BLOCK_FULL') continue;
    if (result instanceof Fault) {
      dropped.push(result);
      refused.push({ tx, code: 'EXECUTION_FAULT' });
    } else if (typeof result === 'string') refused.push({ tx, code: result });
    else {
      txs.push(tx);
      receipts.push(result);
      gapPeriods.push(periods);
      filled += periods;
      room -= tx.bytes.length;
      weightLeft -= weighTx(at, tx);
    }
  }
  const faults = [...run.parked.flatMap(({ fault }) => fault ?? []), ...dropped];
  const sealing = { txs, gapPeriods, receipts, ids, ...request, heraldValue };
  return { refused, faults, ...seal(at, opening, sealing) };
}

interface Sealing extends Pick<BuildRequest, 'skipsRoots'> {
  readonly round: number;
  readonly timeMs: ChainMs;
  readonly proposer: PublicKey;
  readonly parentCertificate: Uint8Array;
  readonly heraldValue: Uint8Array;
  readonly txs: readonly Tx[];
  readonly receipts: readonly Receipt[];
  readonly gapPeriods: readonly bigint[];
  readonly ids: BlockIds;
  /** A received block with exactly these steps and transactions. */
  readonly given?: Block;
}

export const seal = (at: StateAt, opening: Opening, sealing: Sealing): Executed =>
  opening.supervisor.run(SEAL, () => finishBlock(at, opening, sealing));

const NO_SET_ROOTS = { setRoot: ZERO_HASH, nextSetRoot: ZERO_HASH, drawRoot: ZERO_HASH, flags: 0 };

/** Invariants, roots, header. */
function finishBlock(at: StateAt, opening: Opening, s: Sealing): Executed {
  const { run, height } = opening;
  const { world } = opening.supervisor;
  const filled = s.gapPeriods.reduce((sum, periods) => sum + periods, 0n);
  if (supports(at.chain.version, 'boundsGapWork') && isFullOfGaps(at.chain, s.round, filled))
    postponeDeadlines({ world, chain: at.chain, timeMs: s.timeMs });
  s.ids.writeTo(world, height);
  moveOn(world, at.chain, height);
  const body = {
    parentCertificate: s.parentCertificate,
    systemTxs: run.systemTxs,
    txs: s.txs.map((tx) => tx.bytes),
  };
  const isSalted = supports(at.chain.version, 'saltsEvents') && s.receipts.length > 0;
  if (isSalted) beginSecret(world);
  mixSecret(world, body.txs);
  const receipts = isSalted ? addEventSecret(world, s.receipts) : s.receipts;
  const hasRoots = s.skipsRoots !== true || world.get(LAYOUT, '') !== undefined;
  if (!hasRoots) assertInvariants(world);
  const writes = hasRoots ? checkChanges(world, at.chain.version) : [];
  const tree = hasRoots ? updateTree(at.tree, writes.map(updateOf)) : at.tree;
  const head: Header = {
    tag: 'header',
    version: at.chain.version,
    chainId: at.chain.chainId,
    height,
    round: s.round,
    time: s.timeMs,
    proposer: s.proposer,
    parentHash: at.parent.hash,
    commitHash: commitHashOf(s.parentCertificate),
    txRoot: hasRoots ? txRootOf(s.given ?? body) : ZERO_HASH,
    receiptRoot: hasRoots ? receiptRootOf(receipts) : ZERO_HASH,
    stateRoot: hasRoots ? computeStateRoot(tree) : ZERO_HASH,
    ...(hasRoots ? setRootsOf(new World(at.base), at.chain, at.parent.timeMs) : NO_SET_ROOTS),
    paramsRoot: at.chain.paramsRoot,
    historyRoot: opening.historyRoot,
    beacon: nextBeacon(at.parent.beacon, s.heraldValue),
    beaconProof: s.heraldValue,
  };
  const block = encodeBlock({ header: encodeHeader(head), ...body }, head);
  const { txs } = s;
  return {
    block,
    world,
    tree,
    writes,
    sheets: world.placeRows(),
    receipts,
    txs,
    parked: run.parked,
    gapPeriods: s.gapPeriods,
    leftOver: run.leftOver,
  };
}

/** v of a height that has no herald, or whose herald is silent. */
const NOTHING = new Uint8Array(0);

/** What execution asks of its shell about transactions. */
export interface TxChecks {
  readonly verify: VerifyTx;
  readonly verifyBeacon?: VerifyBeacon | undefined;
  /** The transaction of these bytes, where it was decoded before. */
  readonly known?: (bytes: Uint8Array) => Tx | undefined;
  /** The block is final, so steps that it parks are not tried. */
  readonly isFinal?: boolean;
  readonly onWrite?: OnWrite | undefined;
}

export interface Invalid {
  readonly code: ErrorCode;
  readonly detail: string;
}

/**
 * Executes somebody's block; the code says why it is not valid. Throws Fault where the block hits a
 * bug, which says nothing about its validity.
 */
export function executeBlock(at: StateAt, block: Block, checks: TxChecks): Executed | Invalid {
  const { onWrite } = checks;
  return repeatOnBug((checksUnits) =>
    replayBlock(at, block, { supervision: { checksUnits, boundsTxs: false, onWrite }, ...checks }),
  );
}

function replayBlock(
  at: StateAt,
  block: Block,
  checks: TxChecks & { readonly supervision: Supervision },
): Executed | Invalid {
  const { verify, verifyBeacon: verifies = verifyBeacon, known, supervision } = checks;
  const { head } = block;
  const wrong = checkHead(at, head);
  if (wrong !== undefined) return wrong;
  const { round, time: timeMs, proposer, beaconProof: heraldValue } = head;
  if (!mayCarry(at, heraldValue, verifies))
    return {
      code: 'BAD_BEACON',
      detail: "the beacon value is not from the previous height's contributor",
    };
  const marks = { given: block.systemTxs, triesMarked: checks.isFinal !== true };
  const opening = open(at, { round, timeMs, proposer, ...marks }, supervision);
  const { supervisor, run } = opening;
  const { world } = supervisor;
  const same =
    run.systemTxs.length === block.systemTxs.length &&
    run.systemTxs.every((bytes, i) => equalBytes(bytes, block.systemTxs[i] as Uint8Array));
  if (!same)
    return { code: 'BOUNDARY_MISMATCH', detail: `boundary steps due: ${run.systemTxs.length}` };
  const limit = run.leftOver ? 0 : limitsOf(at.chain, head.round).maxBytes;
  const size = block.txs.reduce((sum, tx) => sum + tx.length, 0);
  if (size > limit) return { code: 'TOO_LARGE', detail: `${size} bytes of transactions` };
  const ids = new BlockIds();
  const env = { world, chain: at.chain, timeMs, verify, verifyBeacon: verifies, ids, supervisor };
  const txs: Tx[] = [];
  const receipts: Receipt[] = [...run.receipts];
  const gapPeriods: bigint[] = [];
  for (const bytes of block.txs) {
    const tx = known?.(bytes) ?? decodeTx(at.chain.chainId, bytes);
    if (tx === undefined) return { code: 'BAD_ENCODING', detail: `transaction ${txs.length}` };
    gapPeriods.push(countGapPeriods(env, tx));
    const result = performTx(env, tx, placeOf(opening.height, run.systemTxs.length + txs.length));
    if (result instanceof Fault) throw result;
    if (typeof result === 'string') return { code: 'TX_FAILS', detail: `${tx.kind}: ${result}` };
    txs.push(tx);
    receipts.push(result);
  }
  const { parentCertificate } = block;
  const made = { round, timeMs, proposer, parentCertificate, heraldValue, given: block };
  const executed = seal(at, opening, { txs, gapPeriods, receipts, ids, ...made });
  if (!equalBytes(executed.block.hash, block.hash))
    return { code: 'BAD_ROOT', detail: differingField(executed.block.head, head) };
  return { ...executed, block };
}

function checkHead(at: StateAt, head: Header): Invalid | undefined {
  if (head.version !== at.chain.version)
    return { code: 'UNKNOWN_VERSION', detail: `${head.version}` };
  if (!equalBytes(head.chainId, at.chain.chainId)) return { code: 'WRONG_CHAIN', detail: '' };
  if (head.height !== at.parent.height + 1n || !equalBytes(head.parentHash, at.parent.hash))
    return { code: 'BAD_BLOCK', detail: 'the block does not follow the newest block' };
  if (head.time <= at.parent.timeMs)
    return { code: 'BAD_TIME', detail: "the block's time is not after that of the previous block" };
  return undefined;
}

function differingField(own: Header, given: Header): string {
  const keys = Object.keys(own) as (keyof Header)[];
  const differs = (key: keyof Header): boolean => {
    const [a, b] = [own[key], given[key]];
    return a instanceof Uint8Array && b instanceof Uint8Array ? !equalBytes(a, b) : a !== b;
  };
  return keys.find(differs) ?? 'encoding';
}

/** What the next block is made on. The world of this one is used up. */
export function nextAt(at: StateAt, { world, tree, block, leftOver }: Executed): StateAt {
  const chain = chainAfter(world, at.chain);
  world.takeOver();
  // After `skipsRoots` the tree lacks the new leaves, so the base must keep them all.
  if (!equalBytes(block.head.stateRoot, ZERO_HASH)) at.base.standOn(tree);
  return { ...at, chain, tree, parent: parentOf(block), hasLeftOver: leftOver };
}

/** What the next block stands on. */
export const parentOf = (block: Pick<Block, 'header' | 'head'>): Parent => ({
  hash: headerHash(block.header),
  height: block.head.height,
  timeMs: block.head.time,
  beacon: block.head.beacon,
  proposer: block.head.proposer,
});

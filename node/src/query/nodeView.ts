// The node as its readers see it (view.ts): answers from the decided state, the store and the
// mempool.
import type { HomeInvitations } from '../../../rpc/src/methods/invitationForm.js';
import { decodeReceipts, type Receipt } from '../../../core/src/block.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader } from '../../../core/src/header.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { networkOf, type ValidatorView, validatorsOf } from '../../../state/src/draw.js';
import { TOTALS } from '../../../state/src/totals/tables.js';
import { computeStateRoot } from '../../../state/src/sheets/prove.js';
import { firstBeacon } from '../../../core/src/draw.js';
import type { Version } from '../../../core/src/rules.js';
import { explainClockProblem } from '../clockGuard/problem.js';
import type { Role } from '../config.js';
import { degradedOf } from '../health/degraded.js';
import { runCall } from './callerView.js';
import { committeeView } from '../engine/committee.js';
import type {
  CommitteeView,
  LiveSink,
  NodeView,
  PeerView,
  Tip,
  TxStatus,
} from '../../../rpc/src/methods/view.js';
import { ownUnvoted } from '../engine/ownVote.js';
import type { NodeParts } from '../parts.js';
import { rolesIn } from '../roles.js';
import { createDroppedError } from '../store/retention.js';
import { Snapshots } from '../snapshot/snapshots.js';
import { findSnapshotSync } from '../health/snapshotSync.js';
import { resolveName } from '../health/peerNames.js';
import { whyView } from '../health/whyView.js';
import { largest } from '../../../core/src/amount.js';

export interface ViewOptions {
  readonly name: string;
  /** Of its key when it began; `why` tells where the options mean another one. */
  readonly roles: readonly string[];
  /** Role that the options give; the key decides, and `why` tells where they differ. */
  readonly meantFor?: Role;
  readonly version: string;
  /** Text for Prometheus; none unless given. */
  readonly metrics?: (() => Promise<string>) | undefined;
  readonly network?: NodeView['network'];
  readonly listRules?: NodeView['listRules'];
  readonly addressOf: (peer: PublicKey) => string;
  readonly genesisText?: (() => string) | undefined;
  readonly liveSink?: LiveSink | undefined;
  readonly registerCopies?: NodeView['registerCopies'];
  readonly homes?: HomeInvitations | undefined;
}

export function viewOf(parts: NodeParts, options: ViewOptions): NodeView {
  const { executor, committer, store, mempool, intake, sync } = parts;
  const { genesis, clock, dataDir } = parts.options;
  const snapshots = new Snapshots({ store, dataDir });
  const findReceipt = createReceiptFinder(parts);
  const view: NodeView = {
    genesis,
    // An upgrade changes it.
    get chain() {
      return executor.at.chain;
    },
    upgrade: () => parts.upgrades.next,
    ...options,
    get name() {
      return resolveName(executor.world(), parts.signer.publicKey, options.name);
    },
    // Validators come and go.
    get roles() {
      return rolesIn(networkOf(executor.world()), parts.signer.publicKey);
    },
    tip: () => tipOf(parts),
    confirmedHeight: () => committer.confirmedHeight,
    chainNowMs: () => clock.chainNowMs(),
    isStepped: clock.stepped !== undefined,
    lastRevert: clock.lastRevert,
    compareClock: (chainMs, uptimeMs) => parts.clockGuard.compare('a home', chainMs, uptimeMs),
    syncing: () => sync.running,
    snapshotSync: () => findSnapshotSync(parts),
    degraded: () => degradedOf(parts),
    findRefusedHeight: () => parts.refused.height,
    peers: () => parts.links.connected().map((key) => peerView(parts, options, key)),
    why: () => whyView(parts, { degraded: degradedOf(parts), ...options }),
    unvoted: () => ownUnvoted(parts).length,
    trouble: () => parts.standing.trouble(),
    world: () => executor.world(),
    stateOf: (height) => executor.stateOf(height),
    forgotten: committer.forgotten,
    blockBytes: (height) => store.block(height),
    headerBytes: (height) =>
      (height < store.archive.end ? committer.bills.findHeader(height) : undefined) ??
      store.header(height),
    certificateBytes: (height) => store.certificate(height),
    committeeCertificateBytes: (height) => store.committeeCertificate(height),
    receiptsOf: (height) => receiptsOf(parts, height),
    findFirstEvents: () => largest(store.retention.findFirst('events'), store.tip()?.base ?? 1n),
    readArchived: (query, pace) => store.archive.read(query, pace),
    runCall: (run, pace) => runCall(run, { view, archive: store.archive, pace }),
    heightOf: (hash) => store.heightOf(hash),
    submitTx: (bytes) => refuseWhileHolding(parts) ?? intake.submit(bytes),
    txStatus: (id) => txStatus(parts, mempool.refusedWith(id), id, findReceipt),
    historyPath: (height, count, pace) => committer.history.path(height, count, pace),
    totalLine: (of, pace) =>
      committer.totalLines.newest({ pace, ...of }, executor.world().get(TOTALS, of)?.number ?? 0n),
    bills: committer.bills,
    totalHeights: (market, period) => committer.totalLines.listHeights(market, period),
    validators: (height) => validatorsAt(parts, height),
    committee: (height, round) => committeeAt(parts, height, round),
    onFinal: (listener) => committer.onFinal(listener),
    snapshot: () => snapshots.take(),
    metrics: options.metrics ?? (async () => ''),
    clockOffsetMs: () => parts.peerClocks.offsetMs(parts.links.connected(), genesis.rate),
  };
  return view;
}

/** A transaction would be judged by a clock that may be wrong, and could not become final. */
function refuseWhileHolding({ clockGuard }: NodeParts): Promise<never> | undefined {
  const problem = clockGuard.isHolding() ? clockGuard.findProblem() : undefined;
  if (problem === undefined) return undefined;
  const why = `the node accepts no transactions now: ${explainClockProblem(problem)}`;
  return Promise.reject(new ProtocolError('NOT_READY', why));
}

function tipOf({ executor }: NodeParts): Tip {
  const { parent, tree } = executor.at;
  const { height, hash, timeMs } = parent;
  return { height, hash, stateRoot: computeStateRoot(tree), timeMs };
}

function peerView(parts: NodeParts, options: ViewOptions, publicKey: PublicKey): PeerView {
  const network = networkOf(parts.executor.world());
  const centre = network.centres.findIndex((c) => equalBytes(c.publicKey, publicKey));
  const isValidator = network.validators.some((v) => equalBytes(v.publicKey, publicKey));
  const role =
    centre === 0 ? 'centre' : centre > 0 ? 'standby' : isValidator ? 'validator' : 'full';
  const height = parts.pulse.tipOf(publicKey);
  return { publicKey, role, height, address: options.addressOf(publicKey) };
}

function receiptsOf({ store }: NodeParts, height: bigint): readonly Receipt[] | undefined {
  const bytes = store.receipts(height);
  // A search that skipped them would give a wrong answer.
  if (bytes === undefined && store.retention.mayLack(height))
    throw createDroppedError(height, store.retention.findFirst('events'));
  return bytes && decodeReceipts(bytes, true);
}

type FindReceipt = (height: bigint, id: Hash) => Receipt | undefined;
const DECODED_BLOCKS = 8n;

/** All senders of a new block ask for their receipts, so those are decoded once. */
function createReceiptFinder(parts: NodeParts): FindReceipt {
  const decoded = new Map<bigint, readonly Receipt[] | undefined>();
  return (height, id) => {
    const receipts = decoded.get(height) ?? receiptsOf(parts, height);
    decoded.set(height, receipts);
    for (const old of decoded.keys())
      if (old + DECODED_BLOCKS <= parts.executor.at.parent.height) decoded.delete(old);
    return receipts?.find((one) => equalBytes(one.id, id));
  };
}

function txStatus(
  parts: NodeParts,
  refused: ErrorCode | undefined,
  id: Hash,
  findReceipt: FindReceipt,
): TxStatus {
  // First, because the search for an id that is in no block is the slowest.
  if (parts.mempool.has(id)) return { status: 'pending' };
  const location = parts.store.locationOf(id);
  // A block is on the disk a moment before it is the tip: it is final when the state shows it.
  if (location !== undefined && location.height <= parts.executor.at.parent.height) {
    const receipt = findReceipt(location.height, id);
    // Only a transaction of an annulled block can have failed (consensus 5.4b).
    if (receipt && receipt.code !== 'OK')
      return { status: 'rejected', code: receipt.code as ErrorCode };
    return { status: 'final', ...location, receipt };
  }
  // After a restart, the journal is offered to the mempool only once the node has heard its peers.
  if (refused === undefined && (location !== undefined || parts.store.isJournaled(id)))
    return { status: 'pending' };
  const code = refused ?? parts.store.refusals.find(id);
  return code === undefined ? { status: 'unknown' } : { status: 'rejected', code };
}

async function validatorsAt(
  { executor, committer }: NodeParts,
  height: bigint,
): Promise<readonly ValidatorView[] | undefined> {
  const { parent, chain } = executor.at;
  if (height < 1n || height > parent.height + 1n) return undefined;
  if (height <= parent.height) return committer.pastSets.of(height);
  return validatorsOf(executor.world(), chain, parent.timeMs);
}

/** The committee of a height: drawn from the header before (consensus 4.5). */
async function committeeAt(
  parts: NodeParts,
  height: bigint,
  round: number,
): Promise<CommitteeView | undefined> {
  const { chain } = parts.executor.at;
  const headOf = (of: bigint) => {
    const bytes = parts.store.header(of);
    return bytes && decodeHeader(bytes);
  };
  // Before the wait, so that they are unpacked in slices.
  const [before, own] = [headOf(height - 1n), headOf(height)];
  const validators = await validatorsAt(parts, height);
  if (validators === undefined) return undefined;
  if (before === undefined && height > 1n)
    throw new ProtocolError('HISTORY_PRUNED', 'this node no longer stores the previous block', {
      height: String(height),
    });
  const beacon = before?.beacon ?? firstBeacon(chain.chainId);
  const version = (own?.version ?? chain.version) as Version;
  const { consensus } = chain;
  return committeeView({ height, round, validators, beacon, chain: { version, consensus } });
}

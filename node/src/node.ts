// The composition root: constructs every part, starts them in order, stops them in reverse. No
// rules. What the parts need of each other is in their own files.
import { verifyBeacon } from '../../core/src/beaconKey.js';
import { equalBytes } from '../../core/src/bytes.js';
import { installSha256 } from '../../core/src/hash.js';
import type { PublicKey } from '../../core/src/ids.js';
import type { Tx } from '../../core/src/tx.js';
import type { VerifySignature } from '../../core/src/vote.js';
import { createMachine } from '../../consensus/src/machine.js';
import { alwaysAdmitted, membersOf } from './net/admitted.js';
import { BillIndexer } from './billIndex/indexer.js';
import { openBlockLog } from './backup/blockLog.js';
import { ReleaseGate } from './engine/releaseGate.js';
import { Heralds } from './beacon/heralds.js';
import { registerOwnKey } from './beacon/ownKey.js';
import type {
  Foundation,
  FoundationOptions,
  NodeParts,
  OpenLinks,
  RunningParts,
  StartOptions,
} from './parts.js';
import { VotingStart } from './engine/votingStart.js';
import { BlockCache } from './engine/blocks.js';
import { Committer } from './engine/commit.js';
import { accuse } from './conduct/accuse.js';
import { Approvals } from './conduct/approvals.js';
import { verifyDeliveries } from './conduct/deliveries.js';
import { comeBack } from './conduct/comeBack.js';
import { Inclusion } from './conduct/inclusion.js';
import { OwnTxs } from './conduct/ownTx.js';
import { Witness } from './conduct/witness.js';
import { nativeSha256 } from '../../platform/src/crypto/sha256.js';
import { degradedOf } from './health/degraded.js';
import { answerWhenDurable, holdFrames } from './engine/durableOutput.js';
import { Ending } from './process/ending.js';
import { Executor } from './engine/executor.js';
import { setAt } from './engine/height.js';
import { ImageKeeper } from './image/keeper.js';
import { Inbound } from './engine/inbound.js';
import { Intake } from './mempool/intake.js';
import { ClockGuard } from './clockGuard/guard.js';
import { KeyUse } from './engine/keyUse.js';
import { Loop } from './engine/loop.js';
import { Mempool } from './mempool/mempool.js';
import { OtherChains } from './health/otherChains.js';
import { Outbound, peerRef } from './engine/outbound.js';
import { PeerClocks } from './health/peerClocks.js';
import { peerNames } from './health/peerNames.js';
import { Pulse } from './sync/pulse.js';
import { FirstBlocks } from './sync/firstBlocks.js';
import { Reasons } from './engine/reasons.js';
import { Relay } from './engine/relay.js';
import { SignatureMemory } from './engine/signatures.js';
import { ReviewDuty } from './engine/review.js';
import { openSigner } from './signer/signer.js';
import { Standing } from './health/standing.js';
import { findHold } from './health/hold.js';
import { Voters } from './health/voters.js';
import { linksOf } from './start.js';
import { openRepairedStore } from './repair/damagedStore.js';
import { Ageing } from './store/ageing.js';
import { startPageWatch } from './store/pageWatch.js';
import { StateWatch } from './store/stateWatch.js';
import { StoreWatch } from './store/watch.js';
import { Sync } from './sync/sync.js';
import { Upgrades } from './upgrades/upgrades.js';
import { FRAMES, readGossip } from './net/wire.js';
import { createSnapshotParts, type SnapshotParts } from './snapshot/snapshotParts.js';
import { FaultLog } from './faults/faultLog.js';
import { RefusedBlock } from './faults/refusedBlock.js';
import { startParkingLog } from './faults/logParking.js';
import { adviseUpgrade } from './upgrades/advice.js';
import { createWaitingScreen } from './faults/screenWaiting.js';
import { createLeftoverSweep } from './repair/leftovers.js';
import { hasRetention } from './ownRetention.js';
import { findStoreRole } from './roles.js';
import { networkOf } from '../../state/src/draw.js';
import { keepBeforeJump } from './repair/jumpCopies.js';

/** What a start does before it talks to anybody. */
export async function layFoundation(options: FoundationOptions): Promise<Foundation> {
  const { genesis, dataDir, clock, counters, backend } = options;
  const { store, stored } = await openRepairedStore(options);
  const mempool = new Mempool(genesis.consensus.senderQuota, genesis.chainId);
  // Once per transaction, whether it comes first by itself or in a block.
  const verifyTx = (key: PublicKey, tx: Tx): boolean => {
    if (mempool.isVerified(key, tx)) return true;
    if (!backend.verify(key, tx.signedBytes, tx.signature)) return false;
    mempool.addGuest(tx, key);
    return true;
  };
  const beacons = new SignatureMemory<Uint8Array>(verifyBeacon);
  const executor = new Executor(stored.at, {
    verify: verifyTx,
    verifyBeacon: beacons.verify,
    known: (bytes) => mempool.known(bytes),
    onWrite: options.onWrite,
  });
  if (stored.tip !== undefined) executor.rememberTip(stored.tip);
  const verify: VerifySignature = (k, m, s) => backend.verify(k, m, s);
  const blockLog = openBlockLog({ dataDir, store, log: options.log });
  const ownKey = options.keyPair.publicKey;
  const gate = blockLog && new ReleaseGate({ blockLog, executor, ownKey });
  const copyNeeds = { store, executor, ...options };
  const beforeBlock = (timeMs: bigint) => keepBeforeJump(copyNeeds, timeMs);
  return {
    store,
    executor,
    blockLog,
    gate,
    upgrades: new Upgrades({ ...options, executor, verify }),
    mempool,
    faults: new FaultLog(options),
    refused: new RefusedBlock({ dataDir, executor, log: options.log }),
    committer: new Committer({
      executor,
      store,
      mempool,
      clock,
      counters,
      gate,
      beforeBlock,
      ...stored,
    }),
    signer: openSigner(dataDir, options.keyPair, genesis.chainId),
    machine: createMachine(),
    signatures: new SignatureMemory(verify),
    beacons,
    blocks: new BlockCache(),
  };
}

/** Parts that talk to peers; they exist after the links, which call them. */
interface PeerParts {
  readonly outbound: Outbound;
  readonly inbound: Inbound;
  readonly relay: Relay;
  readonly intake: Intake;
  readonly loop: Loop;
  readonly sync: Sync;
  readonly reasons: Reasons;
  readonly votingStart: VotingStart;
  readonly review: ReviewDuty;
}

interface LinkedParts extends SnapshotParts {
  readonly options: StartOptions;
  readonly base: Foundation;
  readonly links: OpenLinks;
  readonly pulse: Pulse;
  readonly clockGuard: ClockGuard;
  readonly keyUse: KeyUse;
  readonly otherChains: OtherChains;
  readonly witness: Witness;
  readonly heralds: Heralds;
}

function makePeerParts(linked: LinkedParts): PeerParts {
  const { options, base, links, pulse, keyUse, otherChains, witness, heralds } = linked;
  const { genesis, timers, log } = options;
  const { rate } = genesis;
  const { clockGuard } = linked;
  const own = base.signer.publicKey;
  const nameOf = peerNames(genesis, () => base.executor.world());
  const shared = { ...base, ...options, links, rate, otherChains, heralds, nameOf, clockGuard };
  const outbound = new Outbound({
    ...shared,
    signsFrom: () => votingStart.signsFrom,
    set: () => loop.context.set,
  });
  const push = (input: Parameters<Loop['push']>[0]): void => loop.push(input);
  const sync = new Sync({ ...shared, push, snapshotStart: linked.snapshotStart });
  const consensusTimers = options.clock.stepped ?? timers;
  const reasons = new Reasons({ ...shared, timers: consensusTimers, push });
  const loop: Loop = new Loop({
    ...shared,
    timers: consensusTimers,
    outbound,
    inclusion: new Inclusion(shared),
    requestSync: (height, peer) => sync.request(height, peer),
    onHeight: () => reasons.look(),
    onOtherRules: (block) => base.upgrades.met(block),
    onTwoVotes: (publicKey, votes) => witness.votes(publicKey, votes),
  });
  const intake = new Intake({
    ...shared,
    driftMs: BigInt(genesis.consensus.driftMs * rate),
    onAdded: () => reasons.noteAdded(),
    isAlone: () => membersOf(base.executor.world()).every((key) => equalBytes(key, own)),
  });
  const votingStart = new VotingStart({
    ...{ ...base, timers, log, links, outbound, loop, reasons, intake },
    chainId: genesis.chainId,
    set: (height) => setAt(loop.context, height),
    dialsOutOnly: options.dialsOutOnly === true,
    clockGuard,
    isKeyElsewhere: async () => {
      const isElsewhere = (await options.isKeyElsewhere?.()) ?? false;
      if (isElsewhere) keyUse.proven();
      return isElsewhere;
    },
  });
  const relay = new Relay({ ownKey: own, executor: base.executor, links });
  const inbound = new Inbound({
    ...base,
    relay,
    clock: options.clock,
    counters: options.counters,
    links,
    chainId: options.genesis.chainId,
    ownKey: base.signer.publicKey,
    context: () => loop.context,
    push: (input) => loop.push(input),
    offerBlock: (bytes) => loop.offerBlock(bytes),
    offerTxs: (txs) => intake.offer(txs),
    onStatus: (peer, status) => {
      pulse.heard(peer, status);
      heralds.greet(peer);
      votingStart.status(peer, status);
    },
    onPulse: (peer, told) => {
      pulse.heard(peer, told);
      votingStart.status(peer, told);
      relay.answerPulse(peer, told);
    },
    keyUse,
    otherChains,
    witness,
    heralds,
  });
  const review = new ReviewDuty({
    ...shared,
    // Blocks come at least this often; twice that is a tip that lags.
    freshMs: BigInt(2 * genesis.consensus.maxIdleMs * rate),
    mayVote: () => !sync.running && base.executor.at.parent.height >= votingStart.signsFrom,
    submit: (bytes) => intake.submit(bytes),
  });
  return { outbound, inbound, relay, intake, loop, sync, reasons, votingStart, review };
}

/** Frames that may wait until the parts exist. */
const MAX_EARLY = 256;

export async function startNode(options: StartOptions): Promise<NodeParts> {
  installSha256(nativeSha256());
  const base = await layFoundation(options);
  const peerClocks = new PeerClocks();
  const clockGuard = new ClockGuard({ ...base, ...options });
  const admitted = alwaysAdmitted(base.executor, options.genesis);
  let peerParts: PeerParts | undefined;
  let voters: Voters | undefined;
  /** Peers connect while the network opens; what they say first, their status, they say once. */
  const early: (() => void)[] = [];
  const opened = await options.openLinks(admitted, {
    onFrame: (peer, frame, bytes) => {
      if (peerParts !== undefined) return peerParts.inbound.take(peer, frame, bytes);
      const own = bytes.slice();
      if (early.length < MAX_EARLY) early.push(() => peerParts?.inbound.take(peer, frame, own));
      return true;
    },
    onTxs: (bytes) => takeGossip(peerParts?.intake, bytes),
    onRequest: (peer, bytes) => {
      voters?.take(peer, bytes);
      return answerWhenDurable(base.store, () => peerParts?.sync.serve(bytes) ?? new Uint8Array(0));
    },
    onConnected: (peer) => {
      if (peerParts === undefined) return;
      links.send(peer, FRAMES.status, peerParts.outbound.status());
      peerParts.loop.push({ kind: 'peerConnected', peer: peerRef(peer) });
      peerParts.intake.greet(peer);
      peerParts.relay.noteConnected(peer);
      voters?.noteConnected(peer);
    },
  });
  const links: OpenLinks = holdFrames(opened, base.store);
  const pulse = new Pulse({ ...base, ...options, links, peerClocks, clockGuard });
  const heralds = new Heralds({ ...base, ...options, links });
  const otherChains = new OtherChains({
    ...{ ...base, links, log: options.log, chainId: options.genesis.chainId },
    nameOf: peerNames(options.genesis, () => base.executor.world()),
    onOther: (peer) => pulse.forget(peer),
  });
  let retire = options.stop;
  const keyUse = new KeyUse({
    ...base,
    ...options,
    chainId: options.genesis.chainId,
    set: (height) => (peerParts === undefined ? [] : setAt(peerParts.loop.context, height)),
    decidedBefore: () => peerParts?.votingStart.decidedHeight,
    onNewer: (error) => retire(error),
  });
  const witness = new Witness({
    ...{ ...base, ...options, links, chainId: options.genesis.chainId },
    ...{
      ownKey: base.signer.publicKey,
      nameOf: peerNames(options.genesis, () => base.executor.world()),
    },
  });
  const common = { options, base, links, pulse, keyUse, otherChains, witness, heralds, clockGuard };
  const linked = {
    ...common,
    ...createSnapshotParts(common, () => peerParts?.sync.running ?? true),
  };
  peerParts = makePeerParts(linked);
  const { intake, loop, sync, outbound } = peerParts;
  const findRole = () => findStoreRole(networkOf(base.executor.world()), base.signer.publicKey);
  const hasBackup = base.blockLog !== undefined;
  const storeWatch = new StoreWatch({ ...base, ...options, linksOf, findRole, hasBackup });
  const findOwnHold = () => findHold(parts, (height) => outbound.maySign(height));
  voters = new Voters({ ...base, ...options, links, findOwnHold });
  const standing = new Standing({ ...base, ...options, ...linked, peerClocks, sync, voters });
  const isExpected = () => hasRetention(base.executor);
  const firstBlocks = new FirstBlocks({ ...base, ...options, links, isExpected });
  const looking = { peerClocks, storeWatch, standing, voters, firstBlocks };
  const shown = { ...linked, intake, loop, sync, ...looking };
  const parts: RunningParts = { ...base, ...shown };
  const ending = endingOf(parts, linked, peerParts);
  retire = (error) => ending.retire(error);
  for (const take of early) take();
  const clockChecked = clockGuard.start((height) => sync.request(height, undefined));
  void peerParts.votingStart.run().then(() => parts.voters.announce());
  voters.start();
  pulse.start();
  storeWatch.start();
  firstBlocks.start();
  linked.historyCheck?.start();
  standing.start();
  base.upgrades.start(options.timers, () => {
    loop.rulesChanged();
    sync.request(standing.toldHeight(), undefined);
  });
  logUpgradeAdvice(parts);
  await clockChecked;
  return { ...parts, close: () => ending.close() };
}

function logUpgradeAdvice({ executor, upgrades, options }: RunningParts): void {
  const advice = adviseUpgrade(executor.at.chain.version, upgrades.next?.version);
  if (advice !== undefined) options.log.info({ advice }, 'a newer rules version is available');
}

/** What a node does after each block about how it and others behave. */
function conductOf(parts: RunningParts, { outbound }: PeerParts): () => void {
  const { executor, intake, standing, options } = parts;
  const submit = (bytes: Uint8Array) => intake.submit(bytes);
  const ownTxs = new OwnTxs({ ...parts, log: options.log, submit });
  const isInOrder = (): boolean =>
    outbound.maySign(executor.at.parent.height + 1n) &&
    standing.trouble() === undefined &&
    // An operator's word holds for as long as the process runs, and it votes meanwhile.
    degradedOf(parts).every((code) => code === 'SIGN_STATE_ASSERTED' || code === 'BACKUP_FAILING');
  const { clock, beaconKey } = options;
  const needs = { ...parts, clock, beaconKey, ownTxs, isInOrder };
  const approvals = new Approvals(needs, options.approve ?? []);
  return () => {
    // These duties sign, and follow from the state alone: the batch's last block does them.
    if (parts.store.hasDeferred()) return;
    accuse(needs);
    comeBack(needs);
    approvals.look();
    registerOwnKey(needs);
    if (options.review !== false) verifyDeliveries(needs);
  };
}

/** Returns the function that stops them. */
function startStateWatches(parts: RunningParts): () => Promise<void> {
  const { store, executor, storeWatch, blockLog } = parts;
  const onDamage = (error: Error): void => storeWatch.found(error, 'the stored state is damaged');
  const { timers, dataDir } = parts.options;
  const needs = { store, executor, timers, dataDir, onDamage };
  const leaves = new StateWatch({ ...needs, onRepaired: (n) => storeWatch.noteRepaired(n) });
  // Changes are counted only where the start has used a state checkpoint.
  leaves.start({ hasReadLeaves: store.changes.count === undefined });
  blockLog?.start(() => {
    if (storeWatch.follow()) void leaves.check({ replacesLog: true });
  });
  const stopPageWatch = startPageWatch(needs);
  return () => {
    stopPageWatch();
    return leaves.stop();
  };
}

/** What listens to final blocks, and what has to end, in which order. */
function endingOf(
  parts: RunningParts,
  { base, heralds }: LinkedParts,
  peerParts: PeerParts,
): Ending {
  const { options, links, pulse, keyUse, storeWatch, standing, firstBlocks } = parts;
  const ageing = new Ageing({ ...base, ...options, node: base });
  ageing.start();
  const indexer = new BillIndexer({
    bills: base.committer.bills,
    findChain: () => base.executor.at.chain,
    isBusy: () => peerParts.sync.running,
    ...base,
    ...options,
  });
  indexer.start();
  const stopWatches = startStateWatches(parts);
  const images = new ImageKeeper({ ...base, ...options });
  images.final();
  const { loop, reasons, votingStart, review, sync, outbound } = peerParts;
  const listeners = [base.committer.onFinal((final) => keyUse.final(final))];
  listeners.push(base.committer.onFinal((final) => base.upgrades.final(final)));
  listeners.push(base.committer.onFinal(() => heralds.final()));
  listeners.push(base.committer.onFinal((final) => votingStart.final(final)));
  listeners.push(
    base.committer.onFinal(({ certificate }) => {
      if (!sync.running) outbound.tellFollowers(certificate);
    }),
  );
  const addDuty = (duty: () => void): void =>
    void listeners.push(base.committer.onFinal(() => base.faults.contain('duty', undefined, duty)));
  addDuty(conductOf(parts, peerParts));
  addDuty(createWaitingScreen(base));
  addDuty(createLeftoverSweep({ ...base, ...options }));
  addDuty(startParkingLog(base.executor, options.log));
  listeners.push(base.committer.onFinal(() => images.final()));
  if (options.review !== false) addDuty(() => review.look());
  return new Ending({
    ...options,
    hangUp: async () => {
      storeWatch.stop();
      firstBlocks.stop();
      standing.stop();
      parts.voters.stop();
      parts.clockGuard.stop();
      pulse.stop();
      base.upgrades.stop();
      votingStart.stop();
      for (const stop of listeners) stop();
      reasons.stop();
      heralds.stop();
      await loop.stop();
      await peerParts.intake.stop();
      await links.close();
    },
    release: async () => {
      await Promise.all([parts.snapshotStart?.stop(), parts.historyCheck?.stop()]);
      await Promise.all([ageing.stop(), indexer.stop(), images.stop(), base.blockLog?.stop()]);
      await stopWatches();
      await options.verifier.close();
      base.signer.close();
      await base.store.close();
    },
  });
}

/** A batch from gossip: passed on unless its form is wrong; each transaction is judged alone. */
function takeGossip(intake: Intake | undefined, bytes: Uint8Array): 'accept' | 'ignore' | 'reject' {
  const txs = readGossip(bytes);
  if (txs === undefined) return 'reject';
  intake?.offer(txs);
  return 'accept';
}

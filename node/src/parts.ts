// What a node is handed, and the parts that it is made of; node.ts makes and joins them.
import { createMachine } from '../../consensus/src/machine.js';
import type { BeaconKey } from '../../core/src/beaconKey.js';
import type { KeyPair, PublicKey } from '../../core/src/ids.js';
import type { Genesis } from '../../state/src/genesis/genesis.js';
import type { OnWrite } from '../../state/src/containment/supervisor.js';
import type { BlockLog } from './backup/blockLog.js';
import type { ReleaseGate } from './engine/releaseGate.js';
import { BlockCache } from './engine/blocks.js';
import { Committer } from './engine/commit.js';
import type { ApprovalRule } from './conduct/approvals.js';
import { Witness } from './conduct/witness.js';
import type { CryptoBackend } from '../../platform/src/crypto/backend.js';
import type { Verifier } from './crypto/verifier.js';
import { Executor } from './engine/executor.js';
import { FirstBlocks } from './sync/firstBlocks.js';
import { Intake } from './mempool/intake.js';
import { KeyUse } from './engine/keyUse.js';
import { Loop } from './engine/loop.js';
import type { ClockGuard } from './clockGuard/guard.js';
import { Mempool } from './mempool/mempool.js';
import { OtherChains } from './health/otherChains.js';
import { PeerClocks } from './health/peerClocks.js';
import type { Counters, Links, Log, NodeClock, Stop, Timers } from './ports.js';
import { Pulse } from './sync/pulse.js';
import { SignatureMemory } from './engine/signatures.js';
import type { Signer } from './signer/signer.js';
import { Standing } from './health/standing.js';
import type { Voters } from './health/voters.js';
import type { BlockStore } from './store/store.js';
import { StoreWatch } from './store/watch.js';
import { Sync } from './sync/sync.js';
import { Upgrades } from './upgrades/upgrades.js';
import type { HistoryCheck } from './history/historyCheck.js';
import type { SnapshotStart } from './snapshot/snapshotStart.js';
import type { FaultLog } from './faults/faultLog.js';
import type { RefusedBlock } from './faults/refusedBlock.js';

/** What the network calls; see net/. */
export interface PeerEvents {
  onFrame(peer: PublicKey, frame: number, bytes: Uint8Array): boolean;
  onTxs(bytes: Uint8Array): 'accept' | 'ignore' | 'reject';
  onRequest(peer: PublicKey, bytes: Uint8Array): Uint8Array | Promise<Uint8Array>;
  onConnected(peer: PublicKey): void;
}

export interface OpenLinks extends Links {
  close(): Promise<void>;
}

export interface StartOptions {
  readonly genesis: Genesis;
  readonly dataDir: string;
  readonly keyPair: KeyPair;
  /** With which it may be a herald (consensus 4.5); a node that validates has one. */
  readonly beaconKey?: BeaconKey;
  readonly backend: CryptoBackend;
  readonly verifier: Verifier;
  readonly clock: NodeClock;
  readonly timers: Timers;
  readonly log: Log;
  readonly counters: Counters;
  readonly stop: Stop;
  /** false: listings are voted on by hand (`busbar contract vote`). */
  readonly review?: boolean;
  /** Changes that this node approves by itself; none unless given. */
  readonly approve?: readonly ApprovalRule[];
  readonly maxClockJumpDays?: number | undefined;
  /** Tries a peer's snapshot first, and checks the history afterwards (consensus 8.2j). */
  readonly snapshotSync?: boolean | undefined;
  /** Another process answers with this node's key; asked before anything is signed. */
  readonly isKeyElsewhere?: () => Promise<boolean>;
  /** No peer can dial this node (consensus 3a.5). */
  readonly dialsOutOnly?: boolean;
  /** Sees each write of the state machine; tests throw in it to play a bug. */
  readonly onWrite?: OnWrite | undefined;
  /** Opens the network once the node knows who is admitted. */
  readonly openLinks: (admitted: readonly PublicKey[], events: PeerEvents) => Promise<OpenLinks>;
}

export type FoundationOptions = Pick<
  StartOptions,
  'genesis' | 'dataDir' | 'keyPair' | 'backend' | 'clock' | 'counters' | 'stop' | 'log' | 'onWrite'
>;

/** Parts that stand on the disk and on nothing else. */
export interface Foundation {
  readonly store: BlockStore;
  readonly executor: Executor;
  readonly mempool: Mempool;
  readonly faults: FaultLog;
  readonly refused: RefusedBlock;
  readonly committer: Committer;
  /** Both exist only with continuous backups. */
  readonly blockLog: BlockLog | undefined;
  readonly gate: ReleaseGate | undefined;
  readonly signer: Signer;
  readonly machine: ReturnType<typeof createMachine>;
  readonly signatures: SignatureMemory;
  readonly beacons: SignatureMemory<Uint8Array>;
  readonly blocks: BlockCache;
  readonly upgrades: Upgrades;
}

/** Everything of a running node. */
export interface RunningParts extends Foundation {
  readonly options: StartOptions;
  readonly intake: Intake;
  readonly loop: Loop;
  readonly sync: Sync;
  readonly links: OpenLinks;
  readonly pulse: Pulse;
  readonly peerClocks: PeerClocks;
  readonly clockGuard: ClockGuard;
  readonly keyUse: KeyUse;
  readonly storeWatch: StoreWatch;
  readonly otherChains: OtherChains;
  readonly standing: Standing;
  readonly voters: Voters;
  readonly firstBlocks: FirstBlocks;
  readonly witness: Witness;
  readonly snapshotStart: SnapshotStart;
  /** Exists only with `snapshotSync`, or on a chain with retention. */
  readonly historyCheck: HistoryCheck | undefined;
}

export interface NodeParts extends RunningParts {
  close(): Promise<void>;
}

// What the outside may ask of a running node: the seam between the node's insides and its
// answers. Reads are of final state unless they say otherwise; nothing here
// changes the node but submitTx.
import type { PeriodIndex } from '../../../core/src/amount.js';
import type { Block, Receipt } from '../../../core/src/block.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { BlockEventProof } from '../../../core/src/eventProof.js';
import type { Hash } from '../../../core/src/hash.js';
import type { AccountId, PublicKey } from '../../../core/src/ids.js';
import type { Tx } from '../../../core/src/tx.js';
import type { Upgrade } from '../../../core/src/upgrade.js';
import type { Certificate } from '../../../core/src/vote.js';
import type { Chain } from '../../../state/src/chain.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { ValidatorView } from '../../../state/src/draw.js';
import type { TotalsKey } from '../../../state/src/totals/tables.js';
import type { PastState } from '../../../state/src/sheets/prove.js';
import type { Table } from '../../../state/src/table.js';
import type { World } from '../../../state/src/world.js';
import type { LiveBatch } from '../../../core/src/liveReadings.js';
import type { Revert } from '../client/clock.js';
import type { Pace } from '../server/budget.js';
import type { HomeInvitations } from './invitationForm.js';
import type { Cause, Diagnosis } from './diagnosisForm.js';
import type { NetworkView, SnapshotSyncView } from './networkForm.js';
import type { RulesView } from './rulesForm.js';
import type { TradeFact } from './tradeKinds.js';

export interface Tip {
  readonly height: bigint;
  readonly hash: Hash;
  readonly stateRoot: Hash;
  /** Block time of the tip, chain ms. */
  readonly timeMs: bigint;
}

export interface PeerView {
  readonly publicKey: PublicKey;
  readonly address: string;
  readonly role: string;
  /** Newest height it told of. */
  readonly height: bigint;
}

export type SubmitResult =
  | { readonly id: Hash; readonly status: 'accepted' | 'unknown' }
  | { readonly id: Hash | undefined; readonly status: 'rejected'; readonly code: ErrorCode };

export type TxStatus =
  | { readonly status: 'unknown' | 'pending' }
  | { readonly status: 'rejected'; readonly code: ErrorCode }
  | {
      readonly status: 'confirmed' | 'final';
      readonly height: bigint;
      readonly index: number;
      readonly receipt: Receipt | undefined;
    };

export interface CommitteeView {
  readonly height: bigint;
  readonly round: number;
  /** b of the height before (consensus 4.5). */
  readonly beacon: Hash;
  readonly seed: Hash;
  readonly size: number;
  readonly eligible: readonly { readonly id: Uint8Array; readonly weight: bigint }[];
  readonly members: readonly Uint8Array[];
  /** All validators as they were drawn; the first of them are the members. */
  readonly order: readonly Uint8Array[];
  /** undefined: the height has none. */
  readonly herald: Uint8Array | undefined;
  readonly drawRoot: Hash;
}

export interface WhyView {
  readonly blocked: boolean;
  readonly diagnosis: Diagnosis;
  readonly causes: readonly Cause[];
  /** Advice that is no fault. */
  readonly notes?: WhyView['causes'];
}

/** A block that has just become final, with what it did. */
export interface FinalBlock {
  readonly block: Block;
  readonly txs: readonly Tx[];
  readonly receipts: readonly Receipt[];
  readonly certificate: Certificate;
}

/** State of one of the newest PROOF_HEIGHTS heights. */
export interface StateOfHeight extends PastState {
  readonly headerBytes: Uint8Array;
  readonly certificateBytes: Uint8Array;
}

/** Which periods the state no longer has. */
export interface Forgotten {
  /** The newest one of a market that is gone from a table; undefined: none is. */
  newest(table: Pick<Table<never, unknown>, 'kind'>, market: string): bigint | undefined;
}

/** Where the newest total line of a home up to a period stands (settlement 9). */
export interface TotalLineAt {
  readonly height: bigint;
  readonly receipt: number;
  readonly line: number;
  /** There is one of a later period: nothing is added to this one any more. */
  readonly isClosed: boolean;
}

/** An event with its position in a block. */
export interface PlacedLine {
  readonly receipt: number;
  readonly line: number;
  readonly bytes: Uint8Array;
}

export interface TradeSegment {
  readonly first: bigint;
  /** Newest first. */
  readonly trades: readonly { readonly height: bigint; readonly fact: TradeFact }[];
}

/** Reads what bills need without the archive. Undefined always means: read the block instead. */
export interface BillIndexView {
  /** The newest height that `readTrades` may cover; 0 if there is none. */
  findLastHeight(): bigint;
  /** The time in the block's header. */
  findBlockTime(height: bigint): bigint | undefined;
  /** A household's trades from the first block of a segment up to `height`. */
  readTrades(account: AccountId, height: bigint): TradeSegment | undefined;
  /** Whether the account has a top-up, payout or transfer in the segment of a height. */
  findMovements(
    account: AccountId,
    height: bigint,
  ): { readonly first: bigint; readonly hasAny: boolean } | undefined;
  /** A household's events of BILL_KINDS, in the order of the block. */
  readBillLines(account: AccountId, height: bigint): readonly PlacedLine[] | undefined;
  proveLine(height: bigint, receipt: number, line: number): BlockEventProof | undefined;
}

/** What `busbar snapshot import` takes. */
export interface SnapshotFile {
  readonly file: string;
  readonly height: bigint;
  readonly hash: Hash;
  readonly bytes: number;
}

/** Stores a batch durably, and returns the end of the newest reading of its meter, or 0. */
export type LiveSink = (batch: LiveBatch) => Promise<bigint>;

/** The encrypted copies of the register on this node and its peers, by the holder's key. */
export interface RegisterCopySource {
  listCopies(): Promise<readonly { holder: Uint8Array; id: Uint8Array }[]>;
  readPiece(holder: Uint8Array, name: Uint8Array): Promise<Uint8Array>;
}

export interface NodeView {
  /** In the view of one call: the view of the node, which outlives it. */
  readonly shared?: NodeView;
  readonly genesis: Genesis;
  readonly chain: Chain;
  readonly name: string;
  readonly roles: readonly string[];
  readonly version: string;
  /** The next upgrade of the rules that the validators have approved. */
  upgrade(): Upgrade | undefined;
  /** The genesis file as it stands on the disk. */
  readonly genesisText?: (() => string) | undefined;
  /** undefined: this node serves no homes. */
  readonly homes?: HomeInvitations | undefined;
  /** Stores live readings in the register beside the node. */
  readonly liveSink?: LiveSink | undefined;
  readonly registerCopies?: RegisterCopySource | undefined;
  tip(): Tip;
  confirmedHeight(): bigint;
  /** This node's chain clock, ms. */
  chainNowMs(): bigint;
  /** The clock of this development chain does not follow real time. */
  readonly isStepped?: boolean;
  readonly lastRevert?: Revert | undefined;
  /** A home's chain clock, which may confirm this node's date (consensus 5.4a). */
  compareClock?(chainMs: bigint, uptimeMs?: bigint): void;
  syncing(): boolean;
  snapshotSync?(): SnapshotSyncView | undefined;
  degraded(): readonly ErrorCode[];
  /** The block of a sole validator that this node finds invalid (consensus 3.4c). */
  findRefusedHeight?(): bigint | undefined;
  peers(): readonly PeerView[];
  /** Surveys the other machines; a node without sockets cannot. */
  readonly network?: (() => Promise<NetworkView>) | undefined;
  /** Asks the other machines too. */
  readonly listRules?: (() => Promise<RulesView>) | undefined;
  why(): WhyView;
  /** Changes that wait for the vote of this node (consensus 8.5). */
  unvoted(): number;
  /** Why no blocks come to this node: cut off, behind, halted; undefined where they do. */
  trouble(): string | undefined;
  /** A fresh read view of the final state. */
  world(): World;
  stateOf(height: bigint): StateOfHeight | undefined;
  readonly forgotten: Forgotten;
  /** undefined: pruned, or from before a snapshot; of pruned blocks the rest is here. */
  blockBytes(height: bigint): Uint8Array | undefined;
  headerBytes(height: bigint): Uint8Array | undefined;
  certificateBytes(height: bigint): Uint8Array | undefined;
  committeeCertificateBytes(height: bigint): Uint8Array | undefined;
  receiptsOf(height: bigint): readonly Receipt[] | undefined;
  /** The height from which the node has all events; absent: 1. */
  findFirstEvents?(): bigint;
  heightOf(hash: Hash): bigint | undefined;
  /** From a header to the historyRoot over the first `count` of them. Throws HISTORY_PRUNED. */
  historyPath(height: bigint, count: bigint, pace?: Pace): Promise<readonly Hash[]>;
  /** undefined: no period of the home up to that one is settled. */
  totalLine(
    of: TotalsKey & { readonly period: PeriodIndex },
    pace?: Pace,
  ): Promise<TotalLineAt | undefined>;
  /** The blocks with `total` events of a period, oldest first; none before rules version 6. */
  totalHeights(market: string, period: bigint): Promise<readonly bigint[]>;
  readonly bills?: BillIndexView | undefined;
  /** Of a node with an archive: see `readArchived` in read.ts. */
  readArchived?<T>(query: () => T, pace?: Pace): T | Promise<Awaited<T>>;
  /** See `scanBlocks` in read.ts. */
  scanBlocks?<T>(step: () => T | undefined): T | Promise<T>;
  /** Runs a method on a view whose reads of blocks go in slices, which are charged to `pace`. */
  runCall?<T>(run: (view: NodeView) => T, pace: Pace | undefined): T | Promise<Awaited<T>>;
  submitTx(bytes: Uint8Array): Promise<SubmitResult>;
  txStatus(id: Hash): TxStatus;
  /** As they were at that height; undefined beyond the next one. Throws HISTORY_PRUNED. */
  validators(height: bigint): Promise<readonly ValidatorView[] | undefined>;
  committee(height: bigint, round: number): Promise<CommitteeView | undefined>;
  /** Calls back for each block that becomes final; gives the way to stop. */
  onFinal(listener: (final: FinalBlock) => void): () => void;
  /** Own clock against the peers', wall ms; undefined: not known. */
  clockOffsetMs(): bigint | undefined;
  /** Writes the newest state to a file on the machine of the node. Throws STORE_WRITE. */
  snapshot(): Promise<SnapshotFile>;
  /** Text for Prometheus. */
  metrics(): Promise<string>;
}

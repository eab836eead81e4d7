// Messages between nodes (consensus 3a) as they travel on a direct stream: one type byte for the
// frame, then canonical bytes. Encoding only; who may send what is decided elsewhere.
import { BEACON_SIGNATURE_BYTES } from '../../../core/src/beaconBytes.js';
import {
  bin,
  bool,
  list,
  oneOf,
  optional,
  record,
  str,
  tryDecode,
  u32,
  u64,
  type Field,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { label } from '../../../core/src/codec/text.js';
import { hash, publicKey, signature } from '../../../core/src/fields.js';
import type { PublicKey } from '../../../core/src/ids.js';
import {
  MAX_CERTIFICATE_BYTES,
  MAX_DIRECT_MESSAGE_BYTES,
  MAX_GOSSIP_BATCH,
  MAX_GOSSIP_BYTES,
  MAX_HEADER_BYTES,
  MAX_OPEN_IDS,
  MAX_PEERS,
  MAX_TX_BYTES,
  SNAPSHOT_PIECE_BYTES,
  SYNC_MAX_BLOCKS,
} from '../../../core/src/limits.js';
import { MAX_ANNOUNCED, MAX_LINKS, MAX_RULES_REPORTS } from './limits.js';

const certificate = bin({ maxLength: MAX_CERTIFICATE_BYTES });

/** Type bytes of direct frames; a number keeps its meaning. */
export const FRAMES = {
  proposal: 1,
  vote: 2,
  certificate: 3,
  open: 4,
  status: 5,
  block: 6,
  getBlock: 7,
  /** Transactions that an Open names and this node lacks (consensus 3.7); answered with `txs`. */
  getTxs: 8,
  /** Tip and clock, now and then. */
  pulse: 9,
  /** Value of a herald. */
  beacon: 10,
  /** Pending transactions for one peer; may be dropped if it does not keep up. */
  txs: 128,
} as const;

export const proposalMessage = record('proposal', {
  height: u64,
  round: u32,
  validRound: u32,
  header: bin({ maxLength: MAX_HEADER_BYTES }),
  proofOfLock: optional(certificate),
  signer: bin<PublicKey>({ length: 32 }),
  signature,
});
export type ProposalWire = ValueOf<typeof proposalMessage>;

export const voteMessage = record('vote', {
  step: u32,
  height: u64,
  round: u32,
  blockHash: bin({ maxLength: 32 }),
  validatorIndex: u32,
  signature,
});

export const certificateMessage = record('certificate', {
  kind: oneOf('commit', 'committee', 'proofOfLock'),
  certificate,
});

export const openMessage = record('open', {
  height: u64,
  validatorIndex: u32,
  ids: list(hash, MAX_OPEN_IDS),
  signature,
});

export const statusMessage = record('status', {
  tipHeight: u64,
  tipHash: hash,
  height: u64,
  round: u32,
  step: oneOf('idle', 'propose', 'prevote', 'precommit', 'decided'),
  lockRound: u32,
  version: u32,
  clockMs: u64,
});
export type StatusWire = ValueOf<typeof statusMessage>;

export const pulseMessage = record('pulse', { tipHeight: u64, clockMs: u64 });
export type PulseWire = ValueOf<typeof pulseMessage>;

export const beaconMessage = record('beacon', {
  height: u64,
  value: bin({ length: BEACON_SIGNATURE_BYTES }),
});
export type BeaconWire = ValueOf<typeof beaconMessage>;

export const blockMessage = record('block', {
  bytes: bin({ maxLength: MAX_DIRECT_MESSAGE_BYTES }),
});
export const getBlockMessage = record('get block', { hash });
export const getTxsMessage = record('get transactions', { ids: list(hash, MAX_OPEN_IDS) });
export const txsMessage = record('transactions', {
  txs: list(bin({ maxLength: MAX_TX_BYTES }), MAX_GOSSIP_BATCH),
});

/** Block sync: ask for blocks from a height on; the answer holds as many as fit. */
export const syncRequest = record('sync request', { from: u64, count: u32 });
export const syncAnswer = record('sync answer', {
  blocks: list(
    record('synced block', { block: bin({ maxLength: MAX_DIRECT_MESSAGE_BYTES }), certificate }),
    SYNC_MAX_BLOCKS,
  ),
});

/** What a machine says about itself (consensus 1.4d). An address is empty where it has none. */
export const machineCardRequest = record('card request', { what: oneOf('card') });
export const machineCard = record('machine card', {
  name: label(64),
  address: str(200),
  homes: str(200),
  others: list(record('announced peer', { publicKey, address: str(200) }), MAX_ANNOUNCED),
});
export type MachineCard = ValueOf<typeof machineCard>;

/** A node's links and, if asked for, which ports of its peers it can reach (consensus 1.4d). */
export const surveyRequest = record('survey request', { what: oneOf('survey'), probes: bool });
export const surveyAnswer = record('survey answer', {
  links: list(record('link', { publicKey, isRelayed: bool, isDialled: bool }), MAX_LINKS),
  probes: list(
    record('probe', { publicKey, isHomes: bool, address: str(300), isReached: bool }),
    2 * MAX_ANNOUNCED,
  ),
  snapshotSync: optional(
    record('snapshot sync', {
      step: oneOf('download', 'verify', 'history'),
      done: u64,
      total: u64,
      code: optional(str(32)),
    }),
  ),
});
export type SurveyAnswer = ValueOf<typeof surveyAnswer>;

/** The rules versions that a node knows of (consensus 8.6d). `id` is a node's key or an account. */
export const rulesRequest = record('rules request', { what: oneOf('rules'), forwards: bool });
export const rulesAnswer = record('rules answer', {
  version: u32,
  reports: list(
    record('rules report', { id: bin({ maxLength: 32 }), version: u32, seenMs: u64 }),
    MAX_RULES_REPORTS,
  ),
});
export type RulesAnswer = ValueOf<typeof rulesAnswer>;

/** Validators that cannot vote now, and why (consensus 3a.6). The answer holds no blocks. */
export const holdsNotice = record('holds notice', {
  what: oneOf('holds'),
  holds: list(record('hold', { publicKey, reason: str(32) }), MAX_PEERS),
});

/** A piece of the newest state, as the file of a snapshot has it (consensus 8.2f). */
export const snapshotRequest = record('snapshot request', { what: oneOf('snapshot'), from: u64 });
export const snapshotAnswer = record('snapshot answer', {
  /** Of its block; 0: it is being made, or cannot be. */
  height: u64,
  /** Bytes of the whole file, of which `piece` is a part. */
  size: u64,
  piece: bin({ maxLength: SNAPSHOT_PIECE_BYTES }),
});

/** The message, or undefined where the bytes are not of that form. */
export const readMessage = <T>(form: Field<T>, bytes: Uint8Array): T | undefined =>
  tryDecode(form, bytes, { maxBytes: MAX_DIRECT_MESSAGE_BYTES, views: true });

export const readGossip = (bytes: Uint8Array): readonly Uint8Array[] | undefined =>
  tryDecode(txsMessage, bytes, { maxBytes: MAX_GOSSIP_BYTES, views: true })?.txs;

// What a node with its ports is started with (service.ts), once its files are read.
import { ProtocolError } from '../../../core/src/errors.js';
import type { LiveSink } from '../../../rpc/src/methods/view.js';
import type { TokenEntry } from '../../../rpc/src/server/access.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { ApprovalRule } from '../conduct/approvals.js';
import type { Role } from '../config.js';
import type { Mates } from '../net/mates.js';
import type { PeerAddress } from '../net/transport.js';
import type { Counters, Log, NodeClock } from '../ports.js';

export interface ServiceOptions {
  readonly name: string;
  /** What the options mean it for. */
  readonly role?: Role;
  readonly version: string;
  readonly dataDir: string;
  readonly genesis: Genesis;
  /** Ed25519 seed of the node's key. */
  readonly seed: Uint8Array;
  readonly listen: string;
  readonly ipv6?: boolean | undefined;
  /** Where other nodes reach `listen`; they are told. */
  readonly address?: string | undefined;
  /** How transactions spread. */
  readonly gossip: 'direct' | 'gossipsub';
  /** Besides the peers of genesis; the same key overrides. */
  readonly peers: readonly PeerAddress[];
  /** Nodes of the same chain in this process. */
  readonly mates?: Mates | undefined;
  readonly rpc: {
    readonly host: string;
    readonly port: number;
    readonly exposed: boolean;
    /** Names by which it may be called, beside those of loopback. */
    readonly hosts: readonly string[];
    /** Other nodes whose pages may ask this one, as its own may ask them. */
    readonly others?: readonly string[];
    /** Origins of other pages that may call it. */
    readonly origins?: readonly string[];
    readonly tokens: readonly TokenEntry[];
  };
  /** For homes that join. */
  readonly genesisText?: () => string;
  /** The port for homes; without `listen` there is none. */
  readonly homes?: { readonly listen?: string | undefined; readonly address?: string | undefined };
  /** Stores live readings in the register beside the node. */
  readonly liveSink?: LiveSink | undefined;
  /** Whether a console keeps the member register beside this node. */
  readonly hasRegister?: boolean;
  /** Whether the node holds an encrypted copy of the centre's register; by default it does. */
  readonly keepRegisterCopy?: boolean;
  /** Threads for signatures; undefined: as many as the machine has to spare. */
  readonly verifyWorkers: number | undefined;
  /** false: listings are voted on by hand. */
  readonly review: boolean;
  /** Changes that are approved automatically; by hand unless given. */
  readonly approve?: readonly ApprovalRule[];
  readonly snapshotSync?: boolean | undefined;
  readonly clock: NodeClock;
  readonly maxClockJumpDays?: number | undefined;
  readonly log: Log;
  readonly counters: Counters;
  /** Text of /metrics. */
  readonly metrics: (() => Promise<string>) | undefined;
  /** The node cannot go on; called once. */
  readonly onFatal: (error: ProtocolError) => void;
}

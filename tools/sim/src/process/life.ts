// One life of a simulated node, as data: the shipping machine, what the process holds in memory,
// and the few things that every part of the shell does. What outlives it is on the disk.
import { toHex } from '../../../../core/src/bytes.js';
import type { Hash } from '../../../../core/src/hash.js';
import type { PublicKey } from '../../../../core/src/ids.js';
import type { Input, Own } from '../../../../consensus/src/input.js';
import type { ConsensusMachine } from '../../../../consensus/src/port.js';
import type { Listener } from '../../../../node/src/engine/listen.js';
import type { OtherRules } from '../../../../node/src/upgrades/otherRules.js';
import type { Application } from '../application.js';
import type { Coverage } from '../coverage.js';
import type { Disk } from '../disk.js';
import type { Ring } from '../keys.js';
import type { ChainEntry, Message, ProposalWire, ToyBlock } from '../messages.js';
import type { Prng } from '../../../../lab/src/discreteEvents/prng.js';
import type { EventQueue } from '../../../../lab/src/discreteEvents/queue.js';
import type { Watch } from '../watch.js';
import type { World } from '../world.js';

export interface Waiting {
  readonly id: Hash;
  /** Virtual ms at which it came. */
  readonly sinceMs: number;
}

/** What the profile does to a node; may change at any time. */
export interface Conditions {
  /** Chain clock minus virtual time, ms. */
  skewMs: number;
  /** Least and greatest duration of an execution, virtual ms. */
  executeMs: readonly [number, number];
  /** Probability that a block it builds is invalid. */
  badBlocks: number;
  /** Of 100 transactions, those that it never takes; others do, so that pools differ for good. */
  refusesPercent?: number;
  /** Gives no value when it is the herald. */
  isMute?: boolean;
  /** First height of newer rules, once the node has the approvals. */
  upgradeAt?: bigint;
}

/** Planted bugs that sit in the shell (mutants.ts); all absent in a sound node. */
export interface Quirks {
  readonly wrap?: (machine: ConsensusMachine, node: number) => ConsensusMachine;
  readonly syncs?: boolean;
  readonly executes?: boolean;
  readonly keepsSignState?: boolean;
  /** Takes a block by old rules on which others are locked. */
  readonly heedsLocks?: boolean;
  readonly keepsLock?: boolean;
  readonly keepsLockedBlock?: boolean;
}

/** What a node says to each, if it does not say the same to all (byzantine.ts). */
export type Policy = (to: number, message: Message) => Message | undefined;

export interface NodeNeeds {
  readonly index: number;
  readonly world: World;
  readonly queue: EventQueue;
  readonly prng: Prng;
  readonly disk: Disk;
  /** Decided blocks; how many count is on the disk. */
  readonly platter: ChainEntry[];
  readonly application: Application;
  readonly watch: Watch;
  readonly coverage: Coverage;
  readonly ring: Ring;
  readonly quirks: Quirks;
  readonly conditions: Conditions;
  readonly policy?: Policy;
  readonly send: (to: number, message: Message) => void;
  /** A place where the process may die: throws if it does. */
  readonly crashPoint: (name: string) => void;
  /** The process exits after a bug of its own, and is started again: throws. */
  readonly exit: () => never;
  /** Runs an event of this node and buries it if it dies. */
  readonly guard: (run: () => void) => void;
  readonly trace: (line: () => string) => void;
}

export interface Conduct {
  /** First proposal that was seen of each round of this height. */
  readonly shown: Map<number, ProposalWire>;
  /** Voters that were told of it, by round. */
  readonly told: Set<string>;
  /** Centres that signed twice, and such that want their turn back. */
  readonly accused: Set<number>;
  readonly returning: Set<number>;
  /** The newest value of a herald. */
  herald?: { readonly height: bigint; readonly value: Uint8Array };
}

export interface Life {
  readonly needs: NodeNeeds;
  readonly machine: ConsensusMachine;
  readonly key: PublicKey;
  /** At the height at hand. */
  own: Own;
  readonly inbox: Input[];
  busy: boolean;
  /** False once the process died: its timers and executions are void. */
  alive: boolean;
  /** Blocks of this height and later ones, by hash. */
  readonly pool: Map<string, ToyBlock>;
  readonly wanted: Set<string>;
  readonly executing: Set<string>;
  /** Transactions that wait. */
  readonly pending: Map<string, Waiting>;
  /** Own proposals of this height by round, to be sent again. */
  readonly ownProposals: Map<number, ProposalWire>;
  readonly otherRules: OtherRules;
  readonly conduct: Conduct;
  /** Its sign-state is lost: it listens to the others, and signs nothing (8.4). */
  doubt: Listener | undefined;
  openIds: readonly Hash[];
  lastSyncAt: number;
  appending: boolean;
  /** Hands an input to the machine and executes its effects in order. */
  readonly feed: (input: Input) => void;
}

/** The parameter of consensus: ids in one Open, and here in one block. */
export const MAX_IDS = 64;

export const waitingIds = ({ pending, needs: { application } }: Life): readonly Hash[] =>
  [...pending.values()]
    .map(({ id }) => id)
    .filter((id) => application.takes(id))
    .slice(0, MAX_IDS);

/** Decided blocks on the disk; a power loss may take back the last. */
export const tipOf = (life: Life): number => life.needs.disk.read<number>('chainLength') ?? 0;

export const parentOf = (life: Life): { readonly hash: Hash; readonly timeMs: bigint } =>
  tipOf(life) === 0
    ? life.needs.world.genesis
    : (life.needs.platter[tipOf(life) - 1] as ChainEntry).block.header;

/** The chain clock of this node, chain ms. */
export const clockOf = (life: Life): bigint =>
  BigInt(Math.max(0, life.needs.queue.now() + life.needs.conditions.skewMs));

export const pooledBlock = (life: Life, hash: Hash): ToyBlock | undefined =>
  life.pool.get(toHex(hash));

export function later(life: Life, ms: number, run: () => void): void {
  life.needs.queue.after(ms, () => {
    if (life.alive) life.needs.guard(run);
  });
}

export function send(life: Life, to: number, message: Message): void {
  const { policy } = life.needs;
  const said = policy === undefined ? message : policy(to, message);
  if (said !== undefined) life.needs.send(to, said);
}

export function broadcast(life: Life, message: Message): void {
  for (let to = 0; to < life.needs.world.nodes; to++)
    if (to !== life.needs.index) send(life, to, message);
}

/** Some other node. */
export function anyOther(life: Life): number {
  const { index, world, prng } = life.needs;
  return (index + 1 + prng.below(world.nodes - 1)) % world.nodes;
}

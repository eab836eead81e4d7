// The newest header that the home believes (light-clients 3). It follows the certificates of the
// validators, whichever node brings them, and asks another node now and then whether it has the
// same. Two believed headers of one height end it until a person decides.
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { BelieveOptions, Disbelief, TrustedHeader } from '../../../light/src/believe.js';
import { isStale, type Refused } from '../../../light/src/follow.js';
import type { ChainClock } from '../../../client/src/agent/clock.js';
import { type HomeEvents, timeText } from '../../../client/src/events.js';
import type { HomePaths } from '../folder/paths.js';
import type { Link, Nodes } from '../../../client/src/nodes.js';
import { explainClocks } from './clocks.js';
import { type Believed, keepBelieved, readBelieved } from './believed.js';
import { conflictIn, contradictionOf, keepConflict } from './conflict.js';
import { ShorterChain, showHeader } from './shorter.js';
import { createProvider, followHeaders, HeaderStore } from '../../../client/src/verify/follower.js';
import { askWay } from '../../../rpc/src/client/given.js';
import { setHeadersAside } from '../folder/trust.js';

export interface BeliefOptions {
  readonly paths: Pick<HomePaths, 'trusted' | 'conflict'>;
  readonly nodes: Nodes;
  readonly events: HomeEvents;
  readonly clock: ChainClock;
  /** Wall ms in which a chain makes a block, however quiet it is. */
  readonly maxIdleMs: number;
  readonly believe: BelieveOptions;
  /** Where it begins when nothing was believed yet: genesis, or a checkpoint. */
  readonly begin: () => Promise<TrustedHeader>;
  /** Monotonic ms. */
  readonly now: () => number;
}

/** Wall ms between two questions to another node. */
const SECOND_OPINION_MS = 600_000;
/** Written down so often, wall ms: what was not is believed again from there. */
const KEEP_EVERY_MS = 60_000;

/** For people who have to do something about it. */
const WORDS: Partial<Record<Disbelief, string>> = {
  FROM_FUTURE: 'sent blocks dated in the future',
  UNKNOWN_VERSION:
    'sent blocks with a rules version that this program does not know: install the newest busbar',
  TRUST_EXPIRED:
    'reports different validators, and this home was offline for too long to verify the ' +
    'change: ask your operator for a checkpoint, then run busbar home trust HEIGHT HASH',
};

export class Belief {
  readonly #options: BeliefOptions;
  #believed: Believed | undefined;
  #asking: Promise<Believed> | undefined;
  #askedAt = Number.NEGATIVE_INFINITY;
  #comparedAt = Number.NEGATIVE_INFINITY;
  #keptAt = Number.NEGATIVE_INFINITY;
  #trouble: string | undefined;
  #checkpoints = 0;

  /** Throws STORE_DAMAGED. */
  constructor(options: BeliefOptions) {
    this.#options = options;
    this.restart();
  }

  /** From what is on the disk: at the start, and after a person has given a checkpoint. */
  restart(): void {
    const { paths, events } = this.#options;
    this.#believed = readBelieved(paths.trusted);
    const conflict = conflictIn(paths.conflict);
    events.condition('twoHeaders', conflict !== undefined, conflict);
    events.condition('shorterChain', false);
  }

  /** A request under way may have saved headers again after the command moved them aside. */
  trustCheckpoint(): void {
    setHeadersAside(this.#options.paths);
    this.#checkpoints++;
    this.restart();
  }

  /** Throws NOT_READY if a person has given a checkpoint since `checkpoints` was read. */
  #checkSameTrust(checkpoints: number): void {
    if (checkpoints === this.#checkpoints) return;
    throw new ProtocolError('NOT_READY', 'the home is starting again from its new checkpoint');
  }

  /**
   * The newest header, or one that is at most so old, wall ms. Throws CONFLICT, NOT_READY where
   * nobody can know what is true now, TRUST_EXPIRED, RPC_UNREACHABLE.
   */
  async newest(maxAgeMs = 0): Promise<Believed> {
    const { now, events, clock } = this.#options;
    const conflict = events.standing.get('twoHeaders');
    if (conflict !== undefined) throw new ProtocolError('CONFLICT', conflict);
    // Blocks also come while a stepped clock stands still, so there a header's age says nothing.
    const isRecent = !clock.isStepped && now() - this.#askedAt <= maxAgeMs;
    if (this.#believed !== undefined && isRecent) return this.#believed;
    this.#asking ??= this.#ask().finally(() => {
      this.#asking = undefined;
    });
    return this.#asking;
  }

  async #ask(): Promise<Believed> {
    const { nodes, now, begin } = this.#options;
    const askedAt = now();
    const checkpoints = this.#checkpoints;
    const from = this.#believed?.trusted ?? (await begin());
    const way = await this.#askNodes(from);
    this.#checkSameTrust(checkpoints);
    const newest = present(way ?? this.#believed, 'a way that leads nowhere is refused');
    if (askedAt - this.#comparedAt > SECOND_OPINION_MS) {
      this.#comparedAt = askedAt;
      await nodes.askAnother((link) => this.#agrees(link, newest));
    }
    this.#checkSameTrust(checkpoints);
    this.#believed = newest;
    this.#askedAt = askedAt;
    if (askedAt - this.#keptAt > KEEP_EVERY_MS) this.#keep(newest);
    return newest;
  }

  async #askNodes(from: TrustedHeader): Promise<Believed | undefined> {
    const { nodes, events } = this.#options;
    const shorter = new ShorterChain(from);
    try {
      return await nodes.ask((link) => this.#wayOf(shorter.watch(link), from));
    } finally {
      await shorter.report(events);
    }
  }

  /** A full disk is no reason to know nothing: it is believed again from what was kept before. */
  #keep(newest: Believed): void {
    const { now, paths, events } = this.#options;
    this.#keptAt = now();
    try {
      keepBelieved(paths.trusted, newest);
      this.#trouble = undefined;
    } catch (error) {
      const { message } = error as ProtocolError;
      if (message !== this.#trouble) events.tell('warning', 'program', message);
      this.#trouble = message;
    }
  }

  /** The newest header that a node has, by the way from a trusted one; undefined: that is it. */
  async #wayOf(link: Link, from: TrustedHeader): Promise<Believed | undefined> {
    const { believe, clock, maxIdleMs } = this.#options;
    const now = (): bigint => BigInt(Math.floor(clock.now()));
    const createError = ({ code }: Refused): ProtocolError =>
      new ProtocolError(
        code,
        `${link.name} ${WORDS[code] ?? 'sent headers that failed verification'}`,
      );
    // Each node starts from a new store: its headers count only once the checks below have passed.
    const newest = await followHeaders({
      provider: { ...createProvider(link), fetchHops: (trusted) => this.#hops(link, trusted) },
      store: new HeaderStore(from),
      policy: { ...believe, now, createError },
    }).catch(async (error: unknown) => {
      if (!(error instanceof ProtocolError) || error.code !== 'FROM_FUTURE') throw error;
      const why = await explainClocks(link, clock, "the community's chain is ahead");
      throw new ProtocolError(error.code, `${error.message}; ${why}`);
    });
    if (newest === undefined && this.#believed === undefined)
      throw new ProtocolError('NOT_READY', `${link.name} has no block yet`);
    const { time } = newest?.trusted ?? from;
    if (isStale(time, now(), { maxIdleMs, rate: clock.rate })) {
      const at = timeText(clock.wallAt(Number(time)));
      const why = await explainClocks(link, clock, 'the node has stopped receiving blocks');
      throw new ProtocolError('NOT_READY', `${link.name} has no block newer than ${at}; ${why}`);
    }
    return newest;
  }

  async #hops(link: Link, from: TrustedHeader) {
    try {
      return await askWay(link, from);
    } catch (error) {
      const { code } = error as ProtocolError;
      if (code === 'CONFLICT') return this.#contradicted(link, this.#believed);
      if (code === 'NOT_FOUND' && this.#believed) await showHeader(link, this.#believed);
      // It is behind what is believed already.
      if (code === 'NOT_FOUND')
        throw new ProtocolError(
          'NOT_READY',
          `${link.name} is behind the newest block that this home has verified`,
        );
      throw error;
    }
  }

  /** Whether another node has the same header. One that is behind cannot tell. */
  async #agrees(link: Link, newest: Believed): Promise<void> {
    try {
      await askWay(link, newest.trusted);
    } catch (error) {
      const { code } = error as ProtocolError;
      if (code === 'CONFLICT') await this.#contradicted(link, newest);
      if (code !== 'NOT_FOUND') throw error;
    }
  }

  /** Another header at a height that is believed: both are kept, or the node has lied. */
  async #contradicted(link: Link, own: Believed | undefined): Promise<never> {
    const { begin, believe, clock, paths, events } = this.#options;
    if (own === undefined)
      throw new ProtocolError(
        'NOT_READY',
        `${link.name} does not have the checkpoint (the block that this home trusts): the node ` +
          'may be behind, so try again later',
      );
    const now = BigInt(Math.floor(clock.now()));
    const checkpoints = this.#checkpoints;
    const other = await contradictionOf(link, { from: await begin(), own, now }, believe);
    this.#checkSameTrust(checkpoints);
    const text = keepConflict(paths.conflict, [own, other]);
    events.condition('twoHeaders', true, text);
    throw new ProtocolError('CONFLICT', text);
  }
}

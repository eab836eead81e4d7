// The newest header that the home believes (light-clients 3). It follows the certificates of the
// validators, whichever node brings them, and asks another node now and then whether it has the
// same. Two signed headers that do not share one history end it until a person decides.
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { BelieveOptions, Disbelief, TrustedHeader } from '../../../light/src/believe.js';
import { type Hop, isStale, type Refused } from '../../../light/src/follow.js';
import type { ChainClock } from '../../../client/src/agent/clock.js';
import { type HomeEvents, timeText } from '../../../client/src/events.js';
import type { HomePaths } from '../folder/paths.js';
import type { Link, Nodes } from '../../../client/src/nodes.js';
import { explainClocks } from './clocks.js';
import { type Believed, keepBelieved, readBelieved, type Signed } from './believed.js';
import {
  conflictIn,
  contradictionOf,
  describeChoice,
  type Fork,
  type OtherHeader,
  saveFork,
} from './conflict.js';
import {
  describeOtherChain,
  fetchOtherTip,
  fetchWayTo,
  type Inquiry,
  ignoreRefusal,
  type Owner,
} from './otherChain.js';
import type { Writing } from '../../../client/src/agent/sentences.js';
import { ShorterChain, showHeader } from './shorter.js';
import { ForkError, followHeaders, HeaderStore } from '../../../client/src/verify/follower.js';
import { askWay, fetchHistoryProof } from '../../../rpc/src/client/given.js';
import { setHeadersAside } from '../folder/trust.js';

export interface BeliefOptions {
  readonly paths: Pick<HomePaths, 'trusted' | 'conflict' | 'shorter'>;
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
  readonly genesis: TrustedHeader;
  readonly writing: Writing;
  /** For showing what another chain changes. */
  readonly findOwner?: (() => Owner) | undefined;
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
  /** The owner's choice about a shorter chain, and when it was found out, in monotonic ms. */
  #shorter: { readonly text: string; readonly atMs: number } | undefined;

  /** Throws STORE_DAMAGED. */
  constructor(options: BeliefOptions) {
    this.#options = options;
    this.restart();
  }

  /** From what is on the disk: at the start, and after a person has given a checkpoint. */
  restart(): void {
    const { paths, events, writing } = this.#options;
    this.#believed = readBelieved(paths.trusted);
    this.#shorter = undefined;
    const conflict = conflictIn(paths.conflict, writing);
    events.condition('twoHeaders', conflict !== undefined, conflict);
    events.condition('shorterChain', false);
    this.#warnOfUnproved();
  }

  #warnOfUnproved(): void {
    const [oldest] = this.#believed?.unproved ?? [];
    this.#options.events.condition(
      'unprovedHistory',
      oldest !== undefined,
      `no node has proved that the chain still contains block ${oldest?.height}, which this home ` +
        'has verified. A node that began from a snapshot can do so later; tell your operator if ' +
        'this lasts',
    );
  }

  /** Hops from genesis to a verified header, for a file of evidence. */
  async fetchWay({ header, trusted, hop }: Believed): Promise<readonly Hop[]> {
    const link = this.#options.nodes.asked;
    if (link === undefined) return hop ? [hop] : [];
    return fetchWayTo(this.#createInquiry(link), { header, hash: trusted.hash, hop });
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
    // Blocks also come while a stepped clock stands still, so there only a caller that accepts any
    // age gets the stored header.
    const ageMs = clock.isStepped ? Number.POSITIVE_INFINITY : now() - this.#askedAt;
    if (this.#believed !== undefined && ageMs <= maxAgeMs) return this.#believed;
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
    this.#shorter = undefined;
    this.#warnOfUnproved();
    if (askedAt - this.#keptAt > KEEP_EVERY_MS) this.#keep(newest);
    return newest;
  }

  async #askNodes(from: TrustedHeader): Promise<Believed | undefined> {
    const { nodes, events } = this.#options;
    const shorter = new ShorterChain(from);
    try {
      return await nodes.ask((link) => this.#wayOf(shorter.watch(link), from));
    } finally {
      await shorter.report(events, (link) => this.#describeShorter(link));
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

  #createInquiry(link: Link): Inquiry {
    const { believe, clock, genesis } = this.#options;
    const now = (): bigint => BigInt(Math.floor(clock.now()));
    const createError = ({ code }: Refused): ProtocolError =>
      new ProtocolError(
        code,
        `${link.name} ${WORDS[code] ?? 'sent headers that failed verification'}`,
      );
    return { link, genesis, policy: { ...believe, now, createError } };
  }

  /** The newest header that a node has, by the way from a trusted one; undefined: that is it. */
  async #wayOf(link: Link, from: TrustedHeader): Promise<Believed | undefined> {
    const { clock, maxIdleMs } = this.#options;
    const { policy } = this.#createInquiry(link);
    const { now } = policy;
    // Each node starts from a new store: its headers count only once the checks below have passed.
    const store = new HeaderStore(from, this.#believed?.unproved);
    const newest = await followHeaders({
      provider: {
        fetchHops: (trusted) => this.#hops(link, trusted),
        fetchHistory: async (height, newer) =>
          link.witnesses?.findHistory(height, newer) ?? fetchHistoryProof(link, height, newer),
      },
      store,
      policy,
    }).catch(async (error: unknown) => {
      if (error instanceof ForkError) return this.#forked(link, error);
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
    const { unproved } = store;
    const oldest = [this.#believed?.oldest, this.#believed].find(
      (one) => one !== undefined && one.header.height === unproved[0]?.height,
    );
    return newest && { ...newest, unproved, oldest };
  }

  async #hops(link: Link, from: TrustedHeader) {
    try {
      return await (link.witnesses?.fetchHops(link, from) ?? askWay(link, from));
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
    const { begin, believe, clock } = this.#options;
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
    return this.#stop(link, { own, other });
  }

  /** An older header than the newest may be the one that the other chain lacks. */
  async #forked(link: Link, { other, trusted, proof }: ForkError): Promise<never> {
    const { oldest } = this.#believed ?? {};
    const own = oldest?.header.height === trusted.height ? oldest : this.#believed;
    if (own === undefined)
      throw new ProtocolError(
        'NOT_READY',
        `the chain of ${link.name} does not contain this home's checkpoint: confirm it with ` +
          'your operator, then run busbar home trust HEIGHT HASH',
      );
    const { height } = own.header;
    const ancestor =
      trusted.height === height
        ? proof
        : await fetchHistoryProof(link, height, other.trusted).catch(ignoreRefusal);
    return this.#stop(link, { own, other, ancestor });
  }

  async #gather(link: Link, own: Signed, other: OtherHeader): Promise<Fork> {
    const inquiry = this.#createInquiry(link);
    const hops = await fetchWayTo(inquiry, other);
    const tip = (await fetchOtherTip(inquiry)) ?? other;
    // After an older header, the home's books have already followed the other chain.
    const owner = own === this.#believed?.oldest ? undefined : this.#options.findOwner?.();
    const otherChain = await describeOtherChain(link, tip, owner);
    return { own, other, hops, otherChain };
  }

  async #stop(
    link: Link,
    { own, other, ancestor }: Pick<Fork, 'ancestor'> & { own: Signed; other: OtherHeader },
  ): Promise<never> {
    const { paths, events, writing } = this.#options;
    const checkpoints = this.#checkpoints;
    const fork = await this.#gather(link, own, other);
    this.#checkSameTrust(checkpoints);
    saveFork(paths.conflict, { ...fork, ancestor });
    const text = present(conflictIn(paths.conflict, writing), 'it was just saved');
    events.condition('twoHeaders', true, text);
    throw new ProtocolError('CONFLICT', text);
  }

  async #describeShorter(link: Link): Promise<string> {
    const { paths, writing, now } = this.#options;
    if (this.#shorter && now() - this.#shorter.atMs < KEEP_EVERY_MS) return this.#shorter.text;
    const own = this.#believed;
    const tip = own && (await fetchOtherTip(this.#createInquiry(link)));
    const fork = own && tip && (await this.#gather(link, own, tip));
    let saved = '';
    try {
      if (fork) saveFork(paths.shorter, fork);
      if (fork) saved = `Both blocks are saved in ${paths.shorter}. `;
    } catch (error) {
      // A full disk must not suppress the alarm.
      ignoreRefusal(error);
    }
    this.#shorter = { text: saved + describeChoice(fork?.otherChain, writing), atMs: now() };
    return this.#shorter.text;
  }
}

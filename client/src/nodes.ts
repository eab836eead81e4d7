// The nodes that a home may ask: one at a time, as long as it serves well. One that told what does
// not hold is named and left alone for a day; one that is away, behind, or passes nothing on is
// left for another without blame, and asked again soon. (light-clients 3.3)
import { repeatWhileBusy } from '../../rpc/src/client/busy.js';
import { HEADER_METHODS, isFalse } from '../../rpc/src/client/given.js';
import { type ErrorCode, ProtocolError } from '../../core/src/errors.js';
import { requireCurrent } from '../../rpc/src/client/outdated.js';
import type { FollowOptions } from '../../rpc/src/client/follow.js';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';
import type { HomeEvents } from './events.js';
import type { Witnesses } from './verify/witnesses.js';

/** A node that serves homes, as home.json and invitations name it. */
export interface HomeNode {
  readonly name: string;
  /** Hex; the handshake proves it. */
  readonly publicKey: string;
  /** For example /dns4/node.example/tcp/9200. */
  readonly address: string;
}

export interface Link extends Pick<RpcClient, 'call' | 'callAny'> {
  /** Of the node. */
  readonly name: string;
  readonly node: HomeNode;
  readonly witnesses?: Witnesses | undefined;
  /** Events of the chain as this node tells them, over as many connections as it takes. */
  follow(options: Omit<FollowOptions, 'connect'>): () => void;
}

/** What the home itself has to say, or cannot write down: no other node helps. */
const OWN: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'CONFLICT',
  'STORE_WRITE',
  'STORE_DAMAGED',
]);

/** Where a refusal is an answer: no answer, or none that helps. Another node may know more. */
const ELSEWHERE: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'RPC_UNREACHABLE',
  'RPC_FAULT',
  'NODE_OUTDATED',
  'RPC_LIMIT',
  'RPC_TOKEN',
  'NOT_READY',
  'NOT_ADMITTED',
  'HISTORY_PRUNED',
  'PEER_REFUSED',
]);

/** Wall ms. */
const BLAMED_MS = 86_400_000;
const FIRST_REST_MS = 2000;
const LONGEST_REST_MS = 300_000;

/** What one question may cost, in calls and wall ms: some nodes come to no end. */
const MOST_CALLS = 100;
const MOST_MS = 60_000;
/** How long one call waits for a busy node. The home's pages wait 15 s for the home. */
const MAX_BUSY_MS = 10_000;

interface Member {
  readonly link: Link;
  /** Monotonic ms until which it is left alone. */
  restsUntil: number;
  restMs: number;
  /** What it told that does not hold. */
  blamed: ErrorCode | undefined;
  /** Why it did not serve the last time, and in words. */
  troubleCode: ErrorCode | undefined;
  trouble: string | undefined;
  /** A method that it has answered as an older release does, and not as a current one since. */
  lacks: string | undefined;
}

export interface NodesOptions {
  readonly links: readonly Link[];
  /** Monotonic ms. */
  readonly now: () => number;
  readonly events: Pick<HomeEvents, 'tell'>;
}

export interface AskOptions {
  /** A refusal by a rule is an answer, too. */
  readonly mayRefuse?: boolean;
}

export interface NodeStanding {
  readonly name: string;
  readonly isAsked: boolean;
  readonly blamed: ErrorCode | undefined;
  readonly troubleCode: ErrorCode | undefined;
  readonly trouble: string | undefined;
  readonly isOutdated: boolean;
}

export class Nodes {
  readonly #options: NodesOptions;
  readonly #members: Member[] = [];
  #current: Member | undefined;

  constructor(options: NodesOptions) {
    this.#options = options;
    for (const link of options.links) this.add(link);
  }

  add(link: Link): void {
    this.#members.push({
      link,
      restsUntil: 0,
      restMs: FIRST_REST_MS,
      blamed: undefined,
      troubleCode: undefined,
      trouble: undefined,
      lacks: undefined,
    });
    this.#current ??= this.#members[0];
  }

  /** The one that is asked now. */
  get asked(): Link | undefined {
    return this.#current?.link;
  }

  get standing(): readonly NodeStanding[] {
    return this.#members.map((member) => ({
      name: member.link.name,
      isAsked: member === this.#current,
      blamed: member.blamed,
      troubleCode: member.troubleCode,
      trouble: member.trouble,
      isOutdated: member.lacks !== undefined,
    }));
  }

  /**
   * The answer of the first node that has one, whatever the others do instead. Throws the last
   * failure where no node has any.
   */
  async ask<T>(
    question: (link: Link) => Promise<T>,
    { mayRefuse = false }: AskOptions = {},
  ): Promise<T> {
    let failure: ProtocolError | undefined;
    const members = this.#order();
    const now = this.#options.now();
    const lastAwake = members.filter(({ restsUntil }) => restsUntil <= now).at(-1);
    for (const member of members) {
      const { restsUntil } = member;
      // Another node answers sooner than a busy one, unless it has just failed.
      const busyMs = member === (lastAwake ?? members.at(-1)) ? MAX_BUSY_MS : 0;
      try {
        const answer = await question(this.#endingOf(member, busyMs));
        // It may have been left for another meanwhile.
        if (member.restsUntil === restsUntil) this.#served(member);
        return answer;
      } catch (error) {
        failure = failureOf(member.link, error);
        if (!this.#isOver(member, failure, mayRefuse)) throw failure;
      }
    }
    throw (
      failure ??
      new ProtocolError(
        'RPC_UNREACHABLE',
        "none of the home's nodes is available: check this computer's network connection, or ask " +
          'the operator',
      )
    );
  }

  /** What another node than the one that is asked says; undefined: none says anything. */
  async askAnother<T>(question: (link: Link) => Promise<T>): Promise<T | undefined> {
    const other = this.#order().find((member) => member !== this.#current);
    if (other === undefined) return undefined;
    try {
      return await question(this.#endingOf(other));
    } catch (error) {
      this.#isOver(other, failureOf(other.link, error), false);
      return undefined;
    }
  }

  /** A message to every node; those that do not answer are left out. */
  async tellAll(message: (link: Link) => Promise<unknown>): Promise<void> {
    await Promise.allSettled(this.#order().map((member) => message(this.#endingOf(member))));
  }

  /** After an outage, the failures of nodes that have not been asked since are out of date. */
  forgetTrouble(): void {
    for (const member of this.#members) {
      member.troubleCode = undefined;
      member.trouble = undefined;
    }
  }

  /** It is behind, or passes nothing on: another is asked from now on. False: there is none. */
  leave(name: string, why: string): boolean {
    const member = this.#members.find(({ link }) => link.name === name);
    const next = this.#order().find((other) => other !== member);
    if (member === undefined || member !== this.#current || next === undefined) return false;
    this.#rest(member, { code: 'NOT_READY', message: why });
    this.#current = next;
    const text = `${name} ${why}: the home switched to node ${next.link.name}`;
    this.#options.events.tell('detail', 'node', text);
    return true;
  }

  /**
   * What somebody else found that a node told does not hold. Gives who is asked from now on; the
   * last one that is left goes on: this program believes its proofs alone. Throws NOT_FOUND, USAGE.
   */
  blame(name: string, code: string): string | undefined {
    const member = this.#members.find(({ link }) => link.name === name);
    if (member === undefined) throw new ProtocolError('NOT_FOUND', `no node is named ${name}`);
    if (!isFalse(code))
      throw new ProtocolError('USAGE', 'code: this is not the code of a failed verification');
    const next = this.#order().find((other) => other !== member && other.blamed === undefined);
    if (next === undefined) return undefined;
    if (member.blamed === undefined)
      this.#blame(member, { code, message: "reported by the home's owner" });
    if (member === this.#current) this.#current = next;
    return this.#current?.link.name;
  }

  /** For one question: lists may be as long as a node likes, but its caller waits no longer. */
  #endingOf(member: Member, busyMs = 0): Link {
    const { link } = member;
    const { now } = this.#options;
    const untilMs = now() + MOST_MS;
    let calls = 0;
    const callAny: Link['callAny'] = async (method, params) => {
      calls += 1;
      if (calls > MOST_CALLS || now() >= untilMs)
        throw new ProtocolError(
          'RPC_FAULT',
          `${link.name} needed too many requests or too much time to answer one query`,
        );
      const call = repeatWhileBusy(() => link.callAny(method, params), { maxMs: busyMs });
      const result = await requireCurrent(link.name, method, call).catch((error: unknown) => {
        throw asToldBy(link, method, error);
      });
      if (member.lacks === method) member.lacks = undefined;
      return result;
    };
    const { name, node, witnesses } = link;
    const follow: Link['follow'] = (options) => link.follow(options);
    return { name, node, witnesses, callAny, call: callAny as Link['call'], follow };
  }

  /** The one that is asked now first; then those that rest least. */
  #order(): readonly Member[] {
    const now = this.#options.now();
    const rank = (member: Member): number =>
      (member === this.#current ? -1 : 0) + Math.max(0, member.restsUntil - now);
    return this.#members
      .filter(({ blamed, restsUntil }) => blamed === undefined || restsUntil <= now)
      .sort((a, b) => rank(a) - rank(b));
  }

  #served(member: Member): void {
    member.restMs = FIRST_REST_MS;
    member.restsUntil = 0;
    member.blamed = undefined;
    member.troubleCode = undefined;
    member.trouble = undefined;
    if (member === this.#current) return;
    this.#current = member;
    this.#options.events.tell('detail', 'node', `the home switched to node ${member.link.name}`);
  }

  /** Whether the next node is to be asked; what follows for this one. */
  #isOver(member: Member, failure: ProtocolError, mayRefuse: boolean): boolean {
    const { code } = failure;
    if (isFalse(code)) this.#blame(member, failure);
    else if (OWN.has(code) || (mayRefuse && !ELSEWHERE.has(code))) return false;
    else this.#rest(member, failure);
    if (code === 'NODE_OUTDATED' && member.lacks === undefined) {
      member.lacks = String(failure.data.method);
      this.#options.events.tell('warning', 'node', failure.message);
    }
    return true;
  }

  #blame(member: Member, { code, message }: Why): void {
    member.blamed = code;
    member.link.witnesses?.clear();
    member.restsUntil = this.#options.now() + BLAMED_MS;
    const what = `${member.link.name} sent data that failed verification (${code}: ${message})`;
    this.#options.events.tell(
      'warning',
      'node',
      `${what}; the home will not use this node for a day`,
    );
  }

  #rest(member: Member, { code, message }: Why): void {
    member.troubleCode = code;
    member.trouble = message;
    member.restsUntil = this.#options.now() + member.restMs;
    member.restMs = Math.min(2 * member.restMs, LONGEST_REST_MS);
  }
}

type Why = Pick<ProtocolError, 'code' | 'message'>;

/** A node that uses codes of the home must not end its questions. */
function asToldBy({ name }: Link, method: string, error: unknown): unknown {
  if (!(error instanceof ProtocolError) || !OWN.has(error.code)) return error;
  // Here it is a claim, which is looked into (belief/conflict.ts).
  if (HEADER_METHODS.includes(method) && error.code === 'CONFLICT') return error;
  return new ProtocolError('RPC_FAULT', `${name} responded with ${error.code}: ${error.message}`);
}

/** What a node says may be of any form: whoever stumbles over it has got no answer. */
function failureOf({ name }: Link, error: unknown): ProtocolError {
  if (error instanceof ProtocolError) return error;
  const what = error instanceof Error ? error.message : String(error);
  return new ProtocolError('RPC_FAULT', `${name} did not respond like a Busbar node: ${what}`);
}

// Links of a home with the nodes that serve it (joining 1): typed calls and events, as over
// JSON-RPC, where the home's key takes the place of a token. A link connects when it is asked
// something; what a node answers is told by that node, and to be believed only with a proof.
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { ProtocolError } from '../../../core/src/errors.js';
import { HOME_ANSWER_MS } from '../../../core/src/limits.js';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import { errorOf } from '../../../rpc/src/client/http.js';
import { followEvents, type FollowOptions } from '../../../rpc/src/client/follow.js';
import type { TextStream } from '../../../rpc/src/server/textStream.js';
import type { HomeNode, Link } from '../../../client/src/nodes.js';
import { Witnesses } from '../../../client/src/verify/witnesses.js';
import { createHost, type Host, unreachable } from './host.js';
import { objectIn, StreamSocket } from './socket.js';

/** A notification, which a node of release 0.10.0 ignores (joining 1.9). */
const RULES_REPORT = JSON.stringify({
  jsonrpc: '2.0',
  method: 'reportRules',
  params: { version: NEWEST_VERSION },
});

export interface Links {
  /** One for each node, in their order. */
  readonly all: readonly Link[];
  /** Appends a link to `all`. */
  add(node: HomeNode): Link;
  /** After a break, a link waits for up to so many ms before it connects again. Default: 0. */
  findJitterMs: () => number;
  close(): Promise<void>;
}

export interface LinksOptions {
  /** Ed25519 seed of the home's key. */
  readonly seed: Uint8Array;
  readonly nodes: readonly HomeNode[];
  /** For an answer, ms; tests make it short. */
  readonly answerMs?: number;
  /** Default: libp2p. */
  readonly createHost?: ((seed: Uint8Array) => Host) | undefined;
}

/** Connects with nobody yet. Calls end with the node's refusal, or with RPC_UNREACHABLE. */
export async function openLinks(options: LinksOptions): Promise<Links> {
  const host = await (options.createHost ?? createHost)(options.seed);
  const { nodes, answerMs = HOME_ANSWER_MS } = options;
  const common = { host, answerMs, findJitterMs: (): number => links.findJitterMs() };
  const all = nodes.map((node) => new NodeLink({ ...common, node }));
  const add = (node: HomeNode): Link => {
    const link = new NodeLink({ ...common, node });
    all.push(link);
    return link;
  };
  const links: Links = { all, add, findJitterMs: () => 0, close: () => host.close() };
  return links;
}

interface Waiting {
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: ProtocolError) => void;
}

interface Answer {
  readonly id?: number | null;
  readonly result?: unknown;
  readonly error?: Parameters<typeof errorOf>[0];
}

interface NodeLinkInit {
  readonly host: Host;
  readonly node: HomeNode;
  readonly answerMs: number;
  readonly findJitterMs: () => number;
}

/** A stream with its node, and why it ended. */
interface Opened {
  readonly stream: TextStream;
  ended: ProtocolError | undefined;
}

class NodeLink implements Link {
  readonly node: HomeNode;
  readonly witnesses = new Witnesses();
  readonly #host: Host;
  readonly #answerMs: number;
  readonly #findJitterMs: () => number;
  readonly #waiting = new Map<number, Waiting>();
  #opened: Promise<Opened> | undefined;
  /** After a break, until it is this home's turn to connect (joining 1.8). */
  #pause: { readonly error: ProtocolError; isAsked: boolean } | undefined;
  #calls = 0;

  constructor({ host, node, answerMs, findJitterMs }: NodeLinkInit) {
    this.node = node;
    this.#host = host;
    this.#answerMs = answerMs;
    this.#findJitterMs = findJitterMs;
  }

  get name(): string {
    return this.node.name;
  }

  readonly call: RpcClient['call'] = (method, params) => this.callAny(method, params) as never;

  async callAny(method: string, params: unknown): Promise<unknown> {
    const { stream, ended } = await this.#connect();
    if (ended !== undefined) throw ended;
    this.#calls += 1;
    const id = this.#calls;
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => this.#tooLate(method), this.#answerMs);
      const ending =
        <T>(end: (value: T) => void) =>
        (value: T): void => {
          clearTimeout(timer);
          this.#waiting.delete(id);
          end(value);
        };
      this.#waiting.set(id, { resolve: ending(resolve), reject: ending(reject) });
      stream.send(JSON.stringify({ jsonrpc: '2.0', id, method, params }));
    });
  }

  follow(options: Omit<FollowOptions, 'connect'>): () => void {
    const connect = () => new StreamSocket(this.#connect().then(() => this.#host.open(this.node)));
    return followEvents({ ...options, connect });
  }

  #connect(): Promise<Opened> {
    if (this.#opened || this.#pause === undefined || this.#findJitterMs() === 0)
      return (this.#opened ??= this.#open());
    this.#pause.isAsked = true;
    return Promise.reject(this.#pause.error);
  }

  /** Its own timer ends the pause: those of its callers run in step with all other homes. */
  #wait(error: ProtocolError, ms: number): void {
    if (ms === 0 || this.#pause !== undefined) return;
    const pause = { error, isAsked: false };
    this.#pause = pause;
    const end = (): void => {
      this.#pause = undefined;
      if (pause.isAsked) this.#connect().catch(() => undefined);
    };
    setTimeout(end, ms).unref();
  }

  async #open(): Promise<Opened> {
    try {
      const stream = await this.#host.open(this.node);
      // The node may have been restored.
      this.witnesses.clear();
      const opened: Opened = { stream, ended: undefined };
      const end = (why: ProtocolError): void => {
        if (opened.ended !== undefined) return;
        opened.ended = why;
        this.#fail(why);
      };
      stream.on('message', (text: string, _isBinary: false, bytes?: Uint8Array) => {
        const answer = objectIn(text);
        const refusal = answer
          ? this.#take(answer as Answer, bytes)
          : unreachable(`${this.name} lost its way`);
        if (refusal !== undefined) end(refusal);
      });
      stream.on('close', () => end(unreachable(`${this.name} ended the connection`)));
      stream.send(RULES_REPORT);
      return opened;
    } catch (error) {
      this.#opened = undefined;
      // Homes that a node has refused together must not return together.
      this.#wait(error as ProtocolError, ((1 + Math.random()) / 2) * this.#findJitterMs());
      throw error;
    }
  }

  /** Gives why the node refuses the connection: such an answer has no id. */
  #take({ id, result, error }: Answer, bytes?: Uint8Array): ProtocolError | undefined {
    const refusal = error && errorOf(error);
    if (id === null) return refusal;
    const waiting = this.#waiting.get(id ?? 0);
    if (refusal === undefined) waiting?.resolve(bytes ? { ...(result as object), bytes } : result);
    else waiting?.reject(refusal);
    return undefined;
  }

  #fail(error: ProtocolError): void {
    this.#opened = undefined;
    this.#wait(error, Math.random() * this.#findJitterMs());
    for (const { reject } of [...this.#waiting.values()]) reject(error);
  }

  /** A node that is gone says nothing, and a new connection may find it again. */
  #tooLate(method: string): void {
    this.#host.leave(this.node);
    this.#fail(unreachable(`${this.name} did not answer ${method} in time`));
  }
}

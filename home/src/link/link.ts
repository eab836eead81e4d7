// Links of a home with the nodes that serve it (joining 1): typed calls and events, as over
// JSON-RPC, where the home's key takes the place of a token. A link connects when it is asked
// something; what a node answers is told by that node, and to be believed only with a proof.
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { ProtocolError } from '../../../core/src/errors.js';
import { HOME_ANSWER_MS } from '../../../core/src/limits.js';
import { errorOf } from '../../../rpc/src/client/http.js';
import { followEvents, type FollowOptions } from '../../../rpc/src/client/follow.js';
import type { TextStream } from '../../../rpc/src/server/textStream.js';
import type { HomeNode, Link } from '../../../client/src/nodes.js';
import { createHost, type Host, unreachable } from './host.js';
import { objectIn, StreamSocket } from './socket.js';

export interface Links {
  /** One for each node, in their order. */
  readonly all: readonly Link[];
  /** Appends a link to `all`. */
  add(node: HomeNode): Link;
  close(): Promise<void>;
}

export interface LinksOptions {
  /** Ed25519 seed of the home's key. */
  readonly seed: Uint8Array;
  readonly nodes: readonly HomeNode[];
  /** For an answer, ms; tests make it short. */
  readonly answerMs?: number;
}

/** Connects with nobody yet. Calls end with the node's refusal, or with RPC_UNREACHABLE. */
export async function openLinks(options: LinksOptions): Promise<Links> {
  const host = await createHost(options.seed);
  const { nodes, answerMs = HOME_ANSWER_MS } = options;
  const all = nodes.map((node) => new NodeLink({ host, node, answerMs }));
  const add = (node: HomeNode): Link => {
    const link = new NodeLink({ host, node, answerMs });
    all.push(link);
    return link;
  };
  return { all, add, close: () => host.close() };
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
}

/** A stream with its node, and why it ended. */
interface Opened {
  readonly stream: TextStream;
  ended: ProtocolError | undefined;
}

class NodeLink implements Link {
  readonly node: HomeNode;
  readonly #host: Host;
  readonly #answerMs: number;
  readonly #waiting = new Map<number, Waiting>();
  #opened: Promise<Opened> | undefined;
  #calls = 0;

  constructor({ host, node, answerMs }: NodeLinkInit) {
    this.node = node;
    this.#host = host;
    this.#answerMs = answerMs;
  }

  get name(): string {
    return this.node.name;
  }

  readonly call: RpcClient['call'] = (method, params) => this.callAny(method, params) as never;

  async callAny(method: string, params: unknown): Promise<unknown> {
    this.#opened ??= this.#open();
    const { stream, ended } = await this.#opened;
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
    const connect = () => new StreamSocket(this.#host.open(this.node));
    return followEvents({ ...options, connect });
  }

  async #open(): Promise<Opened> {
    try {
      const stream = await this.#host.open(this.node);
      const opened: Opened = { stream, ended: undefined };
      const end = (why: ProtocolError): void => {
        if (opened.ended !== undefined) return;
        opened.ended = why;
        this.#fail(why);
      };
      stream.on('message', (text: string) => {
        const answer = objectIn(text);
        const refusal = answer
          ? this.#take(answer as Answer)
          : unreachable(`${this.name} lost its way`);
        if (refusal !== undefined) end(refusal);
      });
      stream.on('close', () => end(unreachable(`${this.name} ended the connection`)));
      return opened;
    } catch (error) {
      this.#opened = undefined;
      throw error;
    }
  }

  /** Gives why the node refuses the connection: such an answer has no id. */
  #take({ id, result, error }: Answer): ProtocolError | undefined {
    const refusal = error && errorOf(error);
    if (id === null) return refusal;
    const waiting = this.#waiting.get(id ?? 0);
    if (refusal === undefined) waiting?.resolve(result);
    else waiting?.reject(refusal);
    return undefined;
  }

  #fail(error: ProtocolError): void {
    this.#opened = undefined;
    for (const { reject } of [...this.#waiting.values()]) reject(error);
  }

  /** A node that is gone says nothing, and a new connection may find it again. */
  #tooLate(method: string): void {
    this.#host.leave(this.node);
    this.#fail(unreachable(`${this.name} did not answer ${method} in time`));
  }
}

// The port for homes (joining 1): who is heard, for how long, and what becomes of a stream. A home
// that floods waits for its turn, one that is silent or gone loses its place, and a stranger is
// told why it is one, and nothing else.
import { z } from 'zod';
import type { Served } from '../../../rpc/src/methods/serve.js';
import { present } from '../../../core/src/assert.js';
import { fromHex } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import { type AccountId, type PublicKey, printAccount } from '../../../core/src/ids.js';
import {
  HOME_MAX_ANSWER_BYTES,
  HOME_MAX_CALLS,
  HOME_MAX_CONNECTIONS,
  HOME_MAX_CONNECTIONS_OF_KEY,
  HOME_MAX_STRANGERS,
  HOME_MAX_TEXT_BYTES,
  HOME_VITAL_US,
} from '../../../core/src/limits.js';
import {
  type AheadLimits,
  type ConnectionNeeds,
  createConnection,
} from '../../../rpc/src/server/connection.js';
import { createDispatch } from '../../../rpc/src/server/dispatch.js';
import { faultText, refusal } from '../../../rpc/src/protocol/envelope.js';
import type { Method } from '../../../rpc/src/server/method.js';
import type { TextStream } from '../../../rpc/src/server/textStream.js';
import type { World } from '../../../state/src/world.js';
import { type RulesReports, UNREPORTED } from '../machines/rulesReports.js';
import { type HomeConnection, openHomeHost } from '../net/libp2p/homeHost.js';
import type { Counters, Log } from '../ports.js';
import { Callers } from './callers.js';
import type { HomePort } from './homePort.js';
import { householdOf } from './methods.js';

export interface HomesOptions {
  /** Ed25519 seed of the node's key. */
  readonly seed: Uint8Array;
  /** Multiaddr. */
  readonly listen: string;
  readonly ipv6?: boolean | undefined;
  /** What the node answers; a home gets the household's part. */
  readonly answers: Served;
  /** The newest final state. */
  readonly world: () => World;
  readonly port: HomePort;
  readonly rules?: Pick<RulesReports, 'noteHome'>;
  readonly log: Log;
  readonly counters: Pick<Counters, 'homes' | 'homeRefused' | 'rpcCall' | 'rpcRequest'>;
  /** For the first stream of a connection, and for a stranger to read why, ms; tests: less. */
  readonly patienceMs?: number;
  /** For connections of homes; tests: fewer. */
  readonly places?: number;
  /** Between looks at who is still admitted, ms; likewise. */
  readonly reviewMs?: number;
}

/** Takes connections whose keys are already proved. */
export type HomeListener = Pick<Door, 'enter' | 'listen' | 'leave'>;

export interface Homes {
  /** Where it listens. */
  readonly address: string;
  /** For homes in this process, which must close their connections before `close`. */
  readonly listener: HomeListener;
  close(): Promise<void>;
}

const PATIENCE_MS = 5000;
/** A home that is there is heard of twice in this time: yamux asks every 30 s, on both sides. */
const PING_MS = 60_000;
/** Keys may lose their accounts while they are connected. */
const REVIEW_MS = 10_000;
const AHEAD: AheadLimits = { calls: HOME_MAX_CALLS, bytes: 2 * HOME_MAX_TEXT_BYTES };

export async function openHomes(options: HomesOptions): Promise<Homes> {
  const door = new Door(options);
  const host = await openHomeHost({
    seed: options.seed,
    listen: options.listen,
    ipv6: options.ipv6,
    isHeard: (key) => door.isHeard(key),
    hasAccount: (key) => door.hasAccount(key),
    onConnection: (connection) => door.enter(connection),
    onStream: (connection, stream) => door.listen(connection, stream),
    onEnd: (connection) => door.leave(connection),
  });
  options.port.opened(host.address);
  const review = setInterval(() => door.review(), options.reviewMs ?? REVIEW_MS);
  review.unref();
  return {
    address: host.address,
    listener: door,
    async close() {
      clearInterval(review);
      await host.close();
    },
  };
}

interface Guest {
  readonly connection: HomeConnection;
  streams: number;
  /** Set once it is served as an account, with the rules version that it has reported. */
  home?: { readonly account: AccountId; readonly name: string; version: number };
}

const rulesReport = z.strictObject({ version: z.int().min(1).max(0xffff) });

class Door {
  readonly #options: HomesOptions;
  readonly #callers: Callers;
  readonly #dispatch: ReturnType<typeof createDispatch>;
  /** In the order in which they came. */
  readonly #homes = new Map<HomeConnection, Guest>();
  readonly #strangers = new Map<HomeConnection, Guest>();
  readonly #places: number;

  constructor(options: HomesOptions) {
    this.#options = options;
    this.#places = options.places ?? HOME_MAX_CONNECTIONS - HOME_MAX_STRANGERS;
    this.#callers = new Callers(options.world, (message) =>
      options.log.warn({ code: 'RPC_LIMIT' }, `homes: ${message}`),
    );
    const { counters } = options;
    this.#dispatch = createDispatch({
      methods: {
        ...options.port.recordHeights(householdOf(options.answers.methods)),
        reportRules: this.#createReportMethod(),
      },
      onBug: this.#onBug,
      onCall: counters.rpcCall,
      onRequest: counters.rpcRequest,
      maxReplyBytes: HOME_MAX_ANSWER_BYTES,
      vitalUs: HOME_VITAL_US,
    });
  }

  /** It takes no account, so a home can report only for itself (joining 1.9). */
  #createReportMethod(): Method {
    const call: Method['call'] = ({ session }, params) => {
      const guest = [...this.#homes.values()].findLast(
        ({ home }) => home !== undefined && session.accounts.has(home.name),
      );
      if (guest?.home) guest.home.version = (params as z.output<typeof rulesReport>).version;
      this.#noteSeen(guest);
      return {};
    };
    return { scope: 'read', params: rulesReport, isVital: true, call };
  }

  #noteSeen(guest: Guest | undefined): void {
    if (guest?.home) this.#options.rules?.noteHome(guest.home.account, guest.home.version);
  }

  hasAccount(key: string): boolean {
    return this.#callers.accountOf(publicKeyIn(key)) !== undefined;
  }

  /** Why a key is not served; undefined: it is. */
  #refusalOf(key: string): ErrorCode | undefined {
    const { invitations } = this.#options.port;
    return this.hasAccount(key) ? undefined : invitations.refusalOf(publicKeyIn(key));
  }

  /** Whether one more connection with this key has a place among those of homes. */
  #isServed(key: string): boolean {
    return this.#homes.size < this.#places && this.#refusalOf(key) === undefined;
  }

  isHeard(key: string): boolean {
    return this.#isServed(key) || this.#strangers.size < HOME_MAX_STRANGERS;
  }

  enter(connection: HomeConnection): void {
    const guests = this.#isServed(connection.key) ? this.#homes : this.#strangers;
    // Several may have been heard before the first of them came in.
    if (guests === this.#strangers && guests.size >= HOME_MAX_STRANGERS)
      return connection.end('too many connections with unknown keys');
    const guest: Guest = { connection, streams: 0 };
    guests.set(connection, guest);
    this.#options.counters.homes(this.#homes.size);
    this.#after(() => guest.streams === 0 && connection.end('silent'));
    const same = [...this.#homes.keys()].filter(({ key }) => key === connection.key);
    // After a break the old connection may stand for a while yet.
    const most = this.hasAccount(connection.key) ? HOME_MAX_CONNECTIONS_OF_KEY : 1;
    if (same.length > most) same[0]?.end('replaced by another connection');
  }

  leave(connection: HomeConnection): void {
    this.#homes.delete(connection);
    this.#strangers.delete(connection);
    this.#options.counters.homes(this.#homes.size);
  }

  listen(connection: HomeConnection, stream: TextStream): void {
    const guest = this.#homes.get(connection) ?? this.#strangers.get(connection);
    // The far end may have taken it back while its protocol was agreed on: no `close` will come.
    if (guest === undefined || stream.readyState !== stream.OPEN) return stream.terminate();
    guest.streams += 1;
    stream.on('close', () => {
      guest.streams -= 1;
      if (guest.streams === 0) connection.end('the connection has no open stream');
    });
    if (this.#strangers.has(connection)) return this.#refuse(connection, stream);
    createConnection(stream, {
      ...this.#servedAs(guest),
      port: this.#options.answers.port,
      onBug: this.#onBug,
      pingMs: PING_MS,
      most: AHEAD,
    });
  }

  #servedAs(guest: Guest): Pick<ConnectionNeeds, 'session' | 'dispatch'> {
    const { key } = guest.connection;
    const { port, counters } = this.#options;
    const account = this.#callers.accountOf(publicKeyIn(key));
    if (account !== undefined) {
      port.arrived(publicKeyIn(key));
      guest.home ??= { account, name: printAccount(account), version: UNREPORTED };
      this.#noteSeen(guest);
      return { session: this.#callers.sessionOf(account), dispatch: this.#dispatch };
    }
    const methods = port.guestMethods(key);
    const dispatch = createDispatch({ methods, onBug: this.#onBug, onCall: counters.rpcCall });
    return { session: this.#callers.guest(), dispatch };
  }

  readonly #onBug = (error: unknown): void =>
    this.#options.log.error({ error: String(error) }, 'homes: a request hit a bug');

  #refuse({ key, address, end }: HomeConnection, stream: TextStream): void {
    const code = this.#refusalOf(key) ?? 'RPC_LIMIT';
    this.#options.counters.homeRefused(code);
    this.#options.log.debug({ key, address, code }, 'refused a connection from a home');
    stream.send(
      faultText(
        null,
        refusal(code, WHY[code] ?? 'the node refused the connection: try again later'),
      ),
    );
    stream.close();
    this.#after(() => end('refused'));
  }

  /** Whoever lost its key to another one, its account, or its invitation. */
  review(): void {
    for (const { key, end } of this.#homes.keys())
      if (this.#refusalOf(key) !== undefined) end('no longer admitted');
    for (const guest of this.#homes.values()) this.#noteSeen(guest);
  }

  #after(action: () => void): void {
    setTimeout(action, this.#options.patienceMs ?? PATIENCE_MS).unref();
  }
}

const WHY: { readonly [code in ErrorCode]?: string } = {
  NOT_ADMITTED: 'this key is not admitted on the chain: ask the operator for an invitation',
  INVITATION_USED: 'this invitation has already been used: ask the operator for a new one',
  INVITATION_OVER: 'the invitation has expired or was withdrawn: ask the operator for a new one',
  RPC_LIMIT:
    'this node has reached its limit of connected homes: use another node, or try again later',
};

const publicKeyIn = (hex: string): PublicKey =>
  present(fromHex(hex), 'proven by the handshake') as PublicKey;

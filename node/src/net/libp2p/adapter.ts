// The transport over sockets: libp2p with TCP, Noise and yamux, one direct stream per peer,
// requests on streams of their own, gossipsub where a topic is given. What is said is not its
// business.
import type { GossipSub } from '@libp2p/gossipsub';
import { multiaddr } from '@multiformats/multiaddr';
import { assert, present } from '../../../../core/src/assert.js';
import { toHex } from '../../../../core/src/bytes.js';
import { publicKeyOf } from '../../../../core/src/ed25519.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import { MAX_DIRECT_MESSAGE_BYTES, MAX_GOSSIP_BYTES } from '../../../../core/src/limits.js';
import { NO_LISTEN } from '../../../../core/src/peerAddress.js';
import { Dialler } from '../dialler.js';
import type { Frame } from '../frames.js';
import {
  ANSWER_TIMEOUT_MS,
  CONNECT_TIMEOUT_MS,
  DEAD_AFTER_TICKS,
  HEARTBEAT_MS,
  MAX_REQUEST_BYTES,
  MAX_REQUESTS_PER_PEER,
} from '../limits.js';
import { Places } from '../places.js';
import { Spread } from '../spread.js';
import {
  type AskStranger,
  type GossipVerdict,
  type Guests,
  isFreeType,
  type NetCounter,
  type PeerAddress,
  type PeerInfo,
  type PeerKey,
  type PeerService,
  type RequestOptions,
  type Transport,
  type TransportOptions,
} from '../transport.js';
import { ADDRESSES_PROTOCOL, Addresses } from './addresses.js';
import { Circuits, RelayParts } from './circuits.js';
import { Gate } from './gate.js';
import { joinTopic, VERDICTS } from './gossip.js';
import { GUEST_PROTOCOL } from './guest.js';
import { type Connection, createHost, type Host, type Stream } from './host.js';
import { P2P_CODE, peerIdOf, peerKeyOf } from './keys.js';
import {
  DIRECT_PROTOCOL,
  DUPLICATE,
  hangUp,
  LARGE_PROTOCOL,
  Link,
  type LinkEvents,
  OVERFLOW,
  REPLACED,
} from './link.js';
import { OWN_KEY_SEEN } from './ownKey.js';
import { Answerer, ask, SYNC_PROTOCOL } from './requests.js';
import { receiveStrangers } from './strangers.js';

export interface Libp2pOptions extends TransportOptions {
  /** Ed25519 seed of the node's key: 32 bytes. */
  readonly seed: Uint8Array;
  /** Multiaddr, for example /ip4/0.0.0.0/tcp/9000. */
  readonly listen: string;
  readonly ipv6?: boolean | undefined;
  /** Centres and validators: they always find a place (places.ts). */
  readonly members?: Iterable<PeerKey>;
  /** `txTopic` of gossip.ts: batches go by gossipsub. Without it, over the direct streams. */
  readonly topic?: string;
  /** Nodes in the same process (mates.ts). */
  readonly mates?: Iterable<PeerKey> | undefined;
  readonly guests?: Guests;
  readonly askStranger?: AskStranger | undefined;
  /** Whether a peer offers the circuit relay. Without it, this node neither offers nor uses one. */
  readonly isRelay?: (peer: PeerKey) => boolean;
  readonly services?: readonly PeerService[];
}

export async function createLibp2pTransport(options: Libp2pOptions): Promise<Transport> {
  const gate = new Gate();
  const { seed, listen, ipv6, topic } = options;
  const onOwnKey = (): void => options.note?.(OWN_KEY_SEEN, '', 'another process is using it');
  const relay = options.isRelay && new RelayParts(gate);
  const host = await createHost({ seed, listen, ipv6, gate, topic, onOwnKey, relay });
  // Gossipsub would pass transactions to every connection.
  if (options.askStranger && topic === undefined) receiveStrangers(host, gate, options.askStranger);
  return new Libp2pTransport({ options, host, gate, relay });
}

interface Question extends RequestOptions {
  readonly bytes: Uint8Array;
}

interface Init {
  readonly options: Libp2pOptions;
  readonly host: Host;
  readonly gate: Gate;
  readonly relay: RelayParts | undefined;
}

class Libp2pTransport implements Transport {
  readonly self: PeerKey;
  readonly #options: Libp2pOptions;
  readonly #host: Host;
  readonly #gate: Gate;
  readonly #links = new Map<PeerKey, Link>();
  /** Streams for large frames that came before the direct stream of their connection. */
  readonly #early = new WeakMap<Connection, Stream>();
  readonly #places: Places;
  readonly #dialler: Dialler;
  readonly #answerer: Answerer;
  readonly #addresses: Addresses;
  readonly #addressAnswerer: Answerer;
  /** Undefined where gossipsub spreads batches. */
  readonly #spread: Spread | undefined;
  readonly #circuits: Circuits | undefined;
  #watchdog: NodeJS.Timeout | undefined;

  constructor({ options, host, gate, relay }: Init) {
    this.self = toHex(publicKeyOf(options.seed));
    this.#options = options;
    this.#host = host;
    this.#gate = gate;
    this.#places = new Places(this.self, options.members ?? [], () => this.#links.keys());
    gate.hasRoomFor = (key) => this.#places.hasRoomFor(key);
    gate.isDirect = (key) => this.#links.get(key)?.connection.direct === true;
    this.#circuits = relay && this.#makeCircuits(relay);
    this.#dialler = new Dialler({
      self: this.self,
      places: this.#places,
      dial: (peer) => this.#dial(peer),
      isSettled: (key) => gate.isDirect(key) || !gate.admits(key),
      onFailure: (peer, error) => this.#noteDialFailure(peer.key, error),
    });
    this.#spread = options.topic === undefined ? this.#makeSpread() : undefined;
    this.#answerer = this.#makeAnswerer((peer, bytes) => options.handlers.onRequest(peer, bytes));
    this.#addresses = this.#makeAddresses();
    this.#addressAnswerer = this.#makeAnswerer((peer, bytes) =>
      this.#addresses.answer(peer, bytes),
    );
  }

  #makeAnswerer(answer: (peer: PeerKey, bytes: Uint8Array) => Promise<Uint8Array>): Answerer {
    return new Answerer({
      answer: async (peer, bytes) => {
        const given = await answer(peer, bytes);
        this.#count('requestsAnswered');
        return given;
      },
      onRefused: (peer, why) => {
        this.#count('requestsRefused');
        this.#note('request refused', peer, why);
      },
    });
  }

  #noteDialFailure(peer: PeerKey, error: unknown): void {
    this.#count('dialFailures');
    this.#note('dial failed', peer, (error as Error).message);
  }

  #makeCircuits(parts: RelayParts): Circuits {
    return new Circuits({
      self: this.self,
      parts,
      members: () => this.#places.members,
      links: () => this.peers(),
      findPeersOf: (peer) => this.findPeersOf(peer),
      isRelay: (peer) => this.#options.isRelay?.(peer) === true,
      link: (peer, connection) => this.#openLink(peer, connection),
      onFailure: (peer, error) => this.#noteDialFailure(peer, error),
    });
  }

  #makeAddresses(): Addresses {
    return new Addresses({
      self: this.self,
      members: () => this.#places.members,
      links: () => this.peers(),
      isEnoughWithout: (key) => this.#places.isEnoughWithout(key, 0),
      port: () => Number(this.#listening()?.split('/').at(-1) ?? 0),
      ask: (peer, bytes, timeoutMs) => this.#ask(ADDRESSES_PROTOCOL, peer, { bytes, timeoutMs }),
      hear: (peer) => this.#dialler.hear(peer),
    });
  }

  async start(): Promise<void> {
    const inbound = { maxInboundStreams: 1, maxOutboundStreams: 1 };
    await this.#host.handle(DIRECT_PROTOCOL, this.#onStream, inbound);
    await this.#host.handle(LARGE_PROTOCOL, this.#onLargeStream, inbound);
    const requests = 2 * MAX_REQUESTS_PER_PEER;
    await this.#host.handle(SYNC_PROTOCOL, this.#onRequestOf(this.#answerer), {
      maxInboundStreams: requests,
      maxOutboundStreams: requests,
    });
    const addresses = this.#onRequestOf(this.#addressAnswerer);
    await this.#host.handle(ADDRESSES_PROTOCOL, addresses, inbound);
    await this.#serveGuests();
    for (const service of this.#options.services ?? []) await this.#serve(service);
    this.#host.addEventListener('connection:open', ({ detail }) => this.#expectLink(detail));
    await this.#host.start();
    this.#joinGossip();
    this.#watchdog = setInterval(() => this.#watch(), HEARTBEAT_MS);
    this.#dialler.start();
  }

  async #serve(service: PeerService): Promise<void> {
    const { protocol } = service;
    const answer = service.answer.bind(service);
    await this.#host.handle(protocol, this.#onRequestOf(new Answerer({ answer, onRefused() {} })));
    service.attach({
      listPeers: () => this.peers(),
      ask: (peer, bytes) => this.#ask(protocol, peer, { bytes, timeoutMs: ANSWER_TIMEOUT_MS }),
    });
  }

  /** Gossipsub would pass transactions to every connection, so it rules out guests. */
  async #serveGuests(): Promise<void> {
    const { guests, topic } = this.#options;
    if (guests === undefined || topic !== undefined) return;
    this.#gate.isInvited = (key) => guests.isInvited(key);
    const answerer = this.#makeAnswerer((guest, bytes) => guests.answer(guest, bytes));
    const onStream = (stream: Stream, { remotePeer }: Connection): void =>
      void answerer.handle(peerKeyOf(remotePeer) ?? '', stream);
    await this.#host.handle(GUEST_PROTOCOL, onStream, { maxInboundStreams: 1 });
  }

  async stop(): Promise<void> {
    clearInterval(this.#watchdog);
    this.#dialler.stop();
    for (const link of [...this.#links.values()]) link.end('this node is stopping');
    // The connections of the links end first: libp2p would wait for their streams.
    await new Promise((resolve) => setImmediate(resolve));
    await this.#host.stop();
  }

  address(): string {
    if (this.#options.listen === NO_LISTEN) return NO_LISTEN;
    return present(this.#listening(), 'listening after start');
  }

  /** undefined before the start, and while a peer still connects to a node that stops. */
  #listening(): string | undefined {
    const first = this.#host.getMultiaddrs().find((one) => !`${one}`.includes('/p2p-circuit'));
    return first?.decapsulateCode(P2P_CODE).toString();
  }

  setAdmitted(keys: Iterable<PeerKey>, members?: Iterable<PeerKey>): void {
    if (members !== undefined) this.#places.setMembers(members);
    const { revoked, gained } = this.#gate.replace(keys);
    for (const key of revoked) {
      this.#links.get(key)?.end('no longer admitted');
      for (const connection of this.#host.getConnections(peerIdOf(key)))
        hangUp(connection, 'no longer admitted');
    }
    for (const key of gained) this.#dialler.nudge(key);
  }

  setPeers(peers: readonly PeerAddress[]): void {
    this.#dialler.setPeers(peers);
  }

  hear(peer: PeerAddress): void {
    if (this.#gate.admits(peer.key)) this.#dialler.hear(peer);
  }

  seekNews(isSeeking: boolean): void {
    this.#places.isSeeking = isSeeking;
    for (const key of this.#places.surplus())
      this.#links.get(key)?.end('this node has enough other peers');
    this.#dialler.wake();
  }

  peers(): readonly PeerInfo[] {
    return [...this.#links.values()].map((link) => link.info);
  }

  findPeersOf(peer: PeerKey): ReadonlySet<PeerKey> | undefined {
    return this.#spread?.findPeersOf(peer);
  }

  send(peer: PeerKey, type: number, bytes: Uint8Array): boolean {
    assert(isFreeType(type), 'a type that is free to use');
    return this.#send(peer, type, bytes);
  }

  #send(peer: PeerKey, type: number, bytes: Uint8Array): boolean {
    assert(bytes.length < MAX_DIRECT_MESSAGE_BYTES, 'a message fits its limit');
    if (this.#links.get(peer)?.send(type, bytes) !== true) return false;
    this.#count('framesOut');
    this.#count('bytesOut', bytes.length);
    return true;
  }

  isArriving(type: number): boolean {
    return [...this.#links.values()].some((link) => link.isArriving(type));
  }

  broadcast(type: number, bytes: Uint8Array, except?: PeerKey): number {
    let taken = 0;
    for (const key of this.#links.keys())
      if (key !== except && this.send(key, type, bytes)) taken++;
    return taken;
  }

  async request(peer: PeerKey, bytes: Uint8Array, options: RequestOptions): Promise<Uint8Array> {
    assert(bytes.length < MAX_REQUEST_BYTES, 'a request fits its limit');
    return this.#ask(SYNC_PROTOCOL, peer, { ...options, bytes });
  }

  async #ask(protocol: string, peer: PeerKey, question: Question): Promise<Uint8Array> {
    const link = this.#links.get(peer);
    if (link === undefined) throw new ProtocolError('PEER_REFUSED', 'the peer is not connected');
    const { bytes, timeoutMs } = question;
    return ask(link.connection, bytes, { protocol, timeoutMs });
  }

  async publish(bytes: Uint8Array): Promise<number> {
    assert(bytes.length <= MAX_GOSSIP_BYTES, 'a gossip message fits its limit');
    if (this.#spread !== undefined) return this.#spread.publish(bytes);
    const { topic, pubsub } = this.#gossip();
    return (await pubsub.publish(topic, bytes)).recipients.length;
  }

  #gossip(): { readonly topic: string; readonly pubsub: GossipSub } {
    const { pubsub } = this.#host.services as { pubsub?: GossipSub };
    return {
      topic: present(this.#options.topic, 'gossip has a topic'),
      pubsub: present(pubsub, 'gossip has its service'),
    };
  }

  readonly #validate = async (peer: PeerKey, bytes: Uint8Array): Promise<GossipVerdict> => {
    const verdict = await this.#options.handlers.onGossip(peer, bytes);
    this.#count(VERDICTS[verdict]);
    return verdict;
  };

  #makeSpread(): Spread {
    return new Spread({
      send: (peer, type, bytes) => this.#send(peer, type, bytes),
      peers: () => [...this.#links.keys()],
      mates: this.#options.mates,
      validate: this.#validate,
      onHostile: (peer, why) => this.#links.get(peer)?.end(why),
    });
  }

  #joinGossip(): void {
    if (this.#spread !== undefined) return;
    const { topic, pubsub } = this.#gossip();
    joinTopic(pubsub, {
      topic,
      validate: this.#validate,
      onHostile: (peer) => this.#links.get(peer)?.end('too much invalid gossip'),
    });
  }

  async #dial(peer: PeerAddress): Promise<void> {
    const signal = AbortSignal.timeout(CONNECT_TIMEOUT_MS);
    const address = multiaddr(peer.address).decapsulateCode(P2P_CODE);
    const full = address.encapsulate(`/p2p/${peerIdOf(peer.key).toString()}`);
    const connection = await this.#host.dial(full, { signal });
    // libp2p hands out a connection that the peer made: then the peer opens the stream.
    if (connection.direction === 'outbound') await this.#openLink(peer.key, connection);
  }

  async #openLink(key: PeerKey, connection: Connection): Promise<void> {
    const signal = AbortSignal.timeout(CONNECT_TIMEOUT_MS);
    const stream = await connection.newStream(DIRECT_PROTOCOL, { signal });
    this.#adopt(key, connection, stream);
    const link = this.#links.get(key);
    if (link?.connection === connection) await this.#widen(link);
  }

  /** If this fails, all goes by the direct stream. */
  async #widen(link: Link): Promise<void> {
    try {
      const signal = AbortSignal.timeout(CONNECT_TIMEOUT_MS);
      link.widen(await link.connection.newStream(LARGE_PROTOCOL, { signal }));
    } catch (error) {
      this.#note(
        'could not open a stream for large messages',
        link.info.key,
        (error as Error).message,
      );
    }
  }

  /** Returns the peer's key if it may open a link's stream. */
  #acceptStream(stream: Stream, connection: Connection): PeerKey | undefined {
    const key = peerKeyOf(connection.remotePeer);
    if (this.#gate.admits(key) && connection.direction === 'inbound') return key;
    const why = 'only the peer that opened the connection may open this stream';
    // A stranger would hang up before it has answered, so its streams stay open and unread.
    if (!this.#gate.isOpenToStrangers) stream.abort(new ProtocolError('PEER_REFUSED', why));
    return undefined;
  }

  readonly #onLargeStream = (stream: Stream, connection: Connection): void => {
    const key = this.#acceptStream(stream, connection);
    if (key === undefined) return;
    const link = this.#links.get(key);
    if (link?.connection === connection) link.widen(stream);
    else this.#early.set(connection, stream);
  };

  readonly #onStream = (stream: Stream, connection: Connection): void => {
    const key = this.#acceptStream(stream, connection);
    if (key !== undefined) this.#adopt(key, connection, stream);
  };

  #onRequestOf(answerer: Answerer): (stream: Stream, connection: Connection) => void {
    return (stream, connection) => {
      const key = peerKeyOf(connection.remotePeer);
      if (key === undefined || !this.#gate.admits(key)) {
        stream.abort(new ProtocolError('PEER_REFUSED', 'the peer is not admitted'));
        return;
      }
      void answerer.handle(key, stream);
    };
  }

  /** Takes a new link into use, unless the one at hand is the one both sides keep. */
  #adopt(key: PeerKey, connection: Connection, stream: Stream): void {
    const heard = () => this.#gate.heard.bytesOf(connection);
    const link = new Link({ key, connection, stream, events: this.#linkEvents, heard });
    const old = this.#links.get(key);
    if (old !== undefined && old.outranks(link, this.self)) {
      link.end(DUPLICATE);
      return;
    }
    this.#links.set(key, link);
    if (old !== undefined) {
      old.end(REPLACED);
      this.#options.handlers.onPeer('disconnected', old.info);
    }
    this.#spread?.onPeersChanged();
    this.#options.handlers.onPeer('connected', link.info);
    link.open();
    const early = this.#early.get(connection);
    if (early !== undefined) link.widen(early);
    this.#addresses.onLinked(key);
  }

  readonly #linkEvents: LinkEvents = {
    onFrame: (link: Link, frame: Frame) => {
      this.#count('framesIn');
      this.#count('bytesIn', frame.payload.length);
      const { key } = link.info;
      if (this.#spread?.onFrame(key, frame.type, frame.payload) === true) return;
      // Of gossipsub's nodes nobody sends these; a frame of the transport's own never goes further.
      if (isFreeType(frame.type)) this.#options.handlers.onDirect(key, frame.type, frame.payload);
    },
    onEnd: (link: Link, why: string) => {
      if (why === OVERFLOW) this.#count('linksOverflowed');
      if (why.startsWith('WIRE')) this.#count('wireFaults');
      this.#note('peer disconnected', link.info.key, why);
      if (this.#links.get(link.info.key) !== link) return;
      this.#links.delete(link.info.key);
      this.#spread?.onPeersChanged();
      this.#options.handlers.onPeer('disconnected', link.info);
      this.#dialler.noteLinkEnd(link.info.key);
    },
    onDropped: (_link: Link, frames: number) => this.#count('framesDropped', frames),
  };

  /** A connection on which no direct stream comes is of no use. */
  #expectLink(connection: Connection): void {
    const timer = setTimeout(() => {
      const key = peerKeyOf(connection.remotePeer);
      if (key !== undefined && this.#links.get(key)?.connection === connection) return;
      hangUp(connection, 'no direct stream');
    }, 2 * CONNECT_TIMEOUT_MS);
    timer.unref();
  }

  #watch(): void {
    this.#addresses.tick();
    this.#circuits?.tick();
    for (const link of [...this.#links.values()]) {
      link.tick();
      if (link.silentTicks < DEAD_AFTER_TICKS) continue;
      this.#count('linksDead');
      link.end('the peer was silent for too long');
    }
  }

  #count(counter: NetCounter, by = 1): void {
    this.#options.count?.(counter, by);
  }

  #note(event: string, peer: PeerKey, detail: string): void {
    this.#options.note?.(event, peer, detail);
  }
}

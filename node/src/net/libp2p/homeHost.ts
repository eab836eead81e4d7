// The second port of a node, for homes: TCP, Noise and yamux as between nodes, and streams of texts
// on them. The handshake proves the key; whose it is and what it may ask is said in node/src/homes.
import { noise } from '@chainsafe/libp2p-noise';
import { tcp } from '@libp2p/tcp';
import { createMuxers } from './muxer.js';
import { createLibp2p } from 'libp2p';
import { present } from '../../../../core/src/assert.js';
import {
  HOME_MAX_CONNECTIONS,
  HOME_MAX_STREAMS,
  HOME_MAX_TEXT_BYTES,
  JOIN_MAX_BYTES,
} from '../../../../core/src/limits.js';
import { HOME_HANDSHAKE_BURST } from '../../../../core/src/linkLimits.js';
import { listListenAddresses } from '../../../../core/src/peerAddress.js';
import { HOME_PROTOCOL, TextStream } from '../../../../rpc/src/server/textStream.js';
import { CONNECT_TIMEOUT_MS } from '../limits.js';
import type { PeerKey } from '../transport.js';
import { Allowance, type FrameMuxer, limitFrames, type Rates } from './frameLimit.js';
import { Heard, type RawConnection } from './heard.js';
import type { Connection, Stream } from './host.js';
import { createHostKey, P2P_CODE, type PeerId, peerKeyOf } from './keys.js';
import { hangUp } from './link.js';

/** A connection whose far end has proven its key. */
export interface HomeConnection {
  readonly key: PeerKey;
  readonly address: string;
  end(why: string): void;
}

export interface HomeHostOptions {
  /** Ed25519 seed of the node's key. */
  readonly seed: Uint8Array;
  readonly listen: string;
  readonly ipv6?: boolean | undefined;
  /** Whether one more connection with this key is heard at all. */
  readonly isHeard: (key: PeerKey) => boolean;
  /** Whether an account of the chain has this key: all others may send little. */
  readonly hasAccount: (key: PeerKey) => boolean;
  readonly onConnection: (connection: HomeConnection) => void;
  readonly onStream: (connection: HomeConnection, stream: TextStream) => void;
  readonly onEnd: (connection: HomeConnection) => void;
  /** How long a key is known after its last connection, ms; tests: less. */
  readonly forgetMs?: number;
}

export interface HomeHost {
  /** Where it listens. */
  readonly address: string;
  /** Keys that libp2p remembers. */
  remembered(): Promise<number>;
  close(): Promise<void>;
}

const FORGET_MS = 10_000;
const KIB = 1024;

/** Windows are as small as yamux has them: a home sends little. */
const makeMuxers = createMuxers({
  maxInboundStreams: HOME_MAX_STREAMS,
  maxOutboundStreams: 1,
  maxEarlyStreams: 1,
  streamOptions: {
    initialStreamWindowSize: 256 * KIB,
    maxStreamWindowSize: 256 * KIB,
    maxReadBufferLength: 512 * KIB,
  },
});

/** To ask to join, or to be told that one is a stranger, takes a dozen frames. */
const STRANGER_FRAMES: Rates = { burst: 64, perSecond: 8 };
/** A home may ask for much at once: its calls wait for their turn. */
const HOME_FRAMES: Rates = { burst: 2048, perSecond: 256 };

/** Yamux that counts the frames of each connection. */
const countingYamux = (limits: WeakMap<object, Allowance>) => () => {
  const muxers = makeMuxers();
  const create = muxers.createStreamMuxer.bind(muxers);
  muxers.createStreamMuxer = (connection) => {
    const muxer = create(connection);
    const allowed = new Allowance(STRANGER_FRAMES);
    limitFrames(muxer as unknown as FrameMuxer, allowed);
    limits.set(muxer, allowed);
    return muxer;
  };
  return muxers;
};

/** After a power cut all homes behind one address come back at once. */
const PER_ADDRESS_AND_SECOND = 64;
/**
 * Whoever finds the port can ask for a handshake, and each takes the event loop up to 13 ms. All
 * addresses share this limit, so the many addresses of an IPv6 network get no more than one.
 */
const HANDSHAKES: Rates = { burst: HOME_HANDSHAKE_BURST, perSecond: 16 };
/** Once in this time, a household's handshake does not count. */
const REFUND_MS = 60_000;
/** Handshakes under way; each has CONNECT_TIMEOUT_MS. */
const PENDING = 256;

const connectionManager = {
  maxConnections: HOME_MAX_CONNECTIONS,
  inboundConnectionThreshold: PER_ADDRESS_AND_SECOND,
  maxIncomingPendingConnections: PENDING,
  inboundUpgradeTimeout: CONNECT_TIMEOUT_MS,
  inboundStreamProtocolNegotiationTimeout: CONNECT_TIMEOUT_MS,
  reconnectRetries: 0,
};

export function createGater(
  { isHeard, hasAccount }: Pick<HomeHostOptions, 'isHeard' | 'hasAccount'>,
  heard: Pick<Heard, 'watch'>,
) {
  const handshakes = new Allowance(HANDSHAKES);
  const refunded = new Set<PeerKey>();
  return {
    denyDialPeer: (): boolean => true,
    denyInboundConnection: (): boolean => !handshakes.take(1),
    denyInboundEncryptedConnection(peerId: PeerId, raw: RawConnection): boolean {
      const key = peerKeyOf(peerId);
      if (key === undefined || !isHeard(key)) return true;
      if (hasAccount(key) && !refunded.has(key)) {
        handshakes.give(1);
        refunded.add(key);
        setTimeout(() => refunded.delete(key), REFUND_MS).unref();
      }
      heard.watch(raw);
      return false;
    },
  };
}

export async function openHomeHost(options: HomeHostOptions): Promise<HomeHost> {
  const heard = new Heard();
  const limits = new WeakMap<object, Allowance>();
  const host = await createLibp2p({
    start: false,
    privateKey: createHostKey(options.seed),
    addresses: { listen: listListenAddresses(options.listen, options.ipv6) },
    transports: [tcp({ maxConnections: HOME_MAX_CONNECTIONS + PENDING })],
    connectionEncrypters: [noise()],
    streamMuxers: [countingYamux(limits)],
    connectionGater: createGater(options, heard),
    connectionManager,
    connectionMonitor: { enabled: false },
  });
  /** Libp2p remembers every key that it ever met; when this one closes, it may still be writing. */
  const forget = (peer: PeerId): void => {
    const forgetNow = (): void => {
      if (host.getConnections(peer).length === 0) void host.peerStore.delete(peer).catch(() => {});
    };
    setTimeout(forgetNow, options.forgetMs ?? FORGET_MS).unref();
  };
  const known = new WeakMap<Connection, HomeConnection>();
  /** The event of a new connection may come after its first stream. */
  const homeOf = (connection: Connection): HomeConnection => {
    const there = known.get(connection);
    if (there !== undefined) return there;
    const home = connectionOf(connection);
    known.set(connection, home);
    const { muxer = home } = connection as { readonly muxer?: object };
    if (options.hasAccount(home.key)) limits.get(muxer)?.widen(HOME_FRAMES);
    connection.addEventListener('close', () => {
      options.onEnd(home);
      forget(connection.remotePeer);
    });
    options.onConnection(home);
    return home;
  };
  host.addEventListener('connection:open', ({ detail }) => void homeOf(detail));
  const onStream = (stream: Stream, connection: Connection): void => {
    const bytes = (): number => heard.bytesOf(connection);
    const home = homeOf(connection);
    const maxBytes = options.hasAccount(home.key) ? HOME_MAX_TEXT_BYTES : JOIN_MAX_BYTES;
    options.onStream(home, new TextStream(stream, { maxBytes, heard: bytes }));
  };
  await host.handle(HOME_PROTOCOL, onStream, { maxInboundStreams: HOME_MAX_STREAMS });
  await host.start();
  const [address] = host.getMultiaddrs();
  return {
    address: present(address, 'listening after start').decapsulateCode(P2P_CODE).toString(),
    remembered: async () => (await host.peerStore.all()).length,
    async close() {
      for (const connection of host.getConnections()) hangUp(connection, 'this node is stopping');
      await new Promise((resolve) => setImmediate(resolve));
      await host.stop();
    },
  };
}

const connectionOf = (connection: Connection): HomeConnection => ({
  key: present(peerKeyOf(connection.remotePeer), 'checked by the gater'),
  address: connection.remoteAddr.decapsulateCode(P2P_CODE).toString(),
  end: (why) => hangUp(connection, why),
});

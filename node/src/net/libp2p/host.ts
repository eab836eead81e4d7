// The libp2p node itself: identity, gate, transports and explicit limits. Types of libp2p stay
// inside this folder.
import type { circuitRelayServer, circuitRelayTransport } from '@libp2p/circuit-relay-v2';
import { createHostKey } from './keys.js';
import { createMuxers } from './muxer.js';
import { createLibp2p } from 'libp2p';
import { MAX_PEERS } from '../../../../core/src/limits.js';
import { listListenAddresses } from '../../../../core/src/peerAddress.js';
import { CONNECT_TIMEOUT_MS, MAX_CONNECTIONS, MAX_LINKS } from '../limits.js';
import type { Gate } from './gate.js';
import { gossipOptions } from './gossip.js';
import { watchedNoise } from './ownKey.js';
import { createTcp } from './tcp.js';

interface RelayHalves {
  readonly server: ReturnType<typeof circuitRelayServer>;
  readonly createTransport: ReturnType<typeof circuitRelayTransport>;
}

export interface HostOptions {
  /** Ed25519 seed of the node's key. */
  readonly seed: Uint8Array;
  /** Multiaddr to listen on, or NO_LISTEN. */
  readonly listen: string;
  readonly ipv6?: boolean | undefined;
  readonly gate: Gate;
  /** Gossip topic; without it neither gossipsub nor identify runs. */
  readonly topic: string | undefined;
  /** Somebody else has proven to have the key of this node. */
  readonly onOwnKey?: () => void;
  /** The two halves of the circuit relay (circuits.ts); without them the node has none. */
  readonly relay?: RelayHalves | undefined;
}

const KIB = 1024;
const MIB = 1024 * KIB;

const connectionManager = {
  maxConnections: MAX_CONNECTIONS,
  // Neighbours behind one address, and whole networks on one host.
  inboundConnectionThreshold: 1000,
  maxIncomingPendingConnections: MAX_PEERS,
  inboundUpgradeTimeout: CONNECT_TIMEOUT_MS,
  outboundStreamProtocolNegotiationTimeout: CONNECT_TIMEOUT_MS,
  inboundStreamProtocolNegotiationTimeout: CONNECT_TIMEOUT_MS,
  dialTimeout: CONNECT_TIMEOUT_MS,
  addressDialTimeout: CONNECT_TIMEOUT_MS,
  maxParallelDials: 32,
  maxDialQueueLength: MAX_LINKS,
  maxPeerAddrsToDial: 2,
  // Redialling is the business of dialler.ts.
  reconnectRetries: 0,
};

const muxer = () =>
  createMuxers({
    maxInboundStreams: 32,
    maxOutboundStreams: 32,
    streamOptions: {
      initialStreamWindowSize: 1 * MIB,
      maxStreamWindowSize: 8 * MIB,
      maxReadBufferLength: 8 * MIB,
      maxWriteBufferLength: 16 * MIB,
    },
  });

/** Loaded only where they run: they take a tenth of a start. */
async function gossipServices(topic: string) {
  const [{ identify }, { gossipsub }] = await Promise.all([
    import('@libp2p/identify'),
    import('@libp2p/gossipsub'),
  ]);
  return {
    identify: identify({ maxInboundStreams: 2, maxMessageSize: 8 * KIB }),
    pubsub: gossipsub(gossipOptions(topic)),
  };
}

export async function createHost(options: HostOptions) {
  const { seed, listen, gate, topic, onOwnKey, relay } = options;
  const services = {
    ...(topic === undefined ? {} : await gossipServices(topic)),
    ...(relay && { relay: relay.server }),
  };
  return createLibp2p({
    start: false,
    privateKey: createHostKey(seed),
    addresses: { listen: listListenAddresses(listen, options.ipv6) },
    transports: [
      createTcp({ maxConnections: MAX_CONNECTIONS }),
      ...(relay ? [relay.createTransport] : []),
    ],
    connectionEncrypters: [watchedNoise(seed, onOwnKey)],
    streamMuxers: [muxer()],
    connectionGater: gate.gater,
    connectionManager,
    // Our own heartbeat watches the links.
    connectionMonitor: { enabled: false },
    services,
  });
}

export type Host = Awaited<ReturnType<typeof createHost>>;
export type Connection = Awaited<ReturnType<Host['dial']>>;
export type Stream = Awaited<ReturnType<Host['dialProtocol']>>;

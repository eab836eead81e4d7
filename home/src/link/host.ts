// The libp2p node of a home: it dials and listens nowhere. No more of libp2p is loaded than that
// takes, since a home has little memory.
import { noise } from '@chainsafe/libp2p-noise';
import { createTcp } from '../../../node/src/net/libp2p/tcp.js';
import { createMuxers } from '../../../node/src/net/libp2p/muxer.js';
import { multiaddr } from '@multiformats/multiaddr';
import { createLibp2p } from 'libp2p';
import { ProtocolError } from '../../../core/src/errors.js';
import { HOME_MAX_ANSWER_BYTES, HOME_MAX_STREAMS } from '../../../core/src/limits.js';
import { createHostKey, peerIdOf } from '../../../node/src/net/libp2p/keys.js';
import { HOME_PROTOCOL, TextStream } from '../../../rpc/src/server/textStream.js';
import type { HomeNode } from '../../../client/src/nodes.js';

export interface Host {
  /** A new stream of texts; one connection with a node carries them all. */
  open(node: HomeNode): Promise<TextStream>;
  /** Ends the connection with a node: the next stream makes a new one. */
  leave(node: HomeNode): void;
  close(): Promise<void>;
}

const DIAL_MS = 8000;

const connectionManager = {
  dialTimeout: DIAL_MS,
  addressDialTimeout: DIAL_MS,
  // The links dial when somebody asks.
  reconnectRetries: 0,
};

/** `seed`: of the Ed25519 key with which the home shows who it is. */
export async function createHost(seed: Uint8Array): Promise<Host> {
  const host = await createLibp2p({
    privateKey: createHostKey(seed),
    addresses: { listen: [] },
    transports: [createTcp()],
    connectionEncrypters: [noise()],
    streamMuxers: [createMuxers({ maxInboundStreams: 0, maxOutboundStreams: HOME_MAX_STREAMS })],
    // libp2p refuses private addresses by default in some builds.
    connectionGater: { denyDialMultiaddr: () => false },
    connectionManager,
    connectionMonitor: { enabled: false },
  });
  const streamTo = async ({ publicKey, address }: HomeNode, signal: AbortSignal) => {
    const peer = peerIdOf(publicKey);
    const before = new Set(host.getConnections(peer));
    const full = multiaddr(address).encapsulate(`/p2p/${peer.toString()}`);
    const connection = await host.dial(full, { signal });
    try {
      return await connection.newStream(HOME_PROTOCOL, { signal });
    } catch (cause) {
      if (!before.has(connection)) throw cause;
      // libp2p hands out a connection that the node is just ending.
      connection.abort(unreachable('ended'));
      return (await host.dial(full, { signal, force: true })).newStream(HOME_PROTOCOL, { signal });
    }
  };
  return {
    async open(node) {
      const { name, address } = node;
      try {
        const stream = await streamTo(node, AbortSignal.timeout(DIAL_MS));
        return new TextStream(stream, { maxBytes: HOME_MAX_ANSWER_BYTES });
      } catch (cause) {
        // Before a home has joined it knows addresses alone.
        const where = name === address ? '' : ` at ${address}`;
        throw unreachable(`${name} does not answer${where}: ${(cause as Error).message}`);
      }
    },
    leave({ publicKey }) {
      const connections = host.getConnections(peerIdOf(publicKey));
      // In the next turn: of this one yamux may still have to write a first frame.
      setImmediate(() => {
        for (const connection of connections) connection.abort(unreachable('left'));
      });
    },
    async close() {
      // libp2p would wait for them, with a timer that keeps no process running.
      const connections = host.getConnections();
      await new Promise((resolve) => setImmediate(resolve));
      for (const connection of connections) connection.abort(unreachable('left'));
      await host.stop();
    },
  };
}

export const unreachable = (why: string): ProtocolError =>
  new ProtocolError('RPC_UNREACHABLE', why);

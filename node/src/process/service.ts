// One node as a process runs it: key, clock, network, RPC, and the way to stop. Read from files by
// the command `busbar start`.
import { toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { NO_LISTEN } from '../../../core/src/peerAddress.js';
import { systemClock } from '../../../rpc/src/client/clock.js';
import { networkOf } from '../../../state/src/draw.js';
import { isCollectingEvidence } from '../backup/seenHeights.js';
import { watchAdmissions } from '../net/admitted.js';
import { openBeaconKey } from '../beacon/ownKey.js';
import type { AskStranger } from '../net/transport.js';
import { type Answering, openPorts, orElse, peersOf } from '../query/answering.js';
import { openCrypto } from '../../../platform/src/crypto/backend.js';
import { createVerifier, defaultWorkers } from '../crypto/verifier.js';
import { LinkLog } from '../health/linkLog.js';
import { MachineAdmission } from '../machines/admission.js';
import { Mesh } from '../machines/mesh.js';
import { type AddressedLinks, type LinkOptions, openLinks } from '../net/links.js';
import { createLibp2pTransport } from '../net/libp2p/adapter.js';
import { txTopic } from '../net/libp2p/gossip.js';
import { knock } from '../net/libp2p/knock.js';
import { OWN_KEY_SEEN } from '../net/libp2p/ownKey.js';
import { besideMates } from '../net/mates.js';
import { startNode } from '../node.js';
import { openFor } from './opening.js';
import type { NodeParts } from '../parts.js';
import { peerNames } from '../health/peerNames.js';
import { RegisterCopyService } from '../registerCopy/service.js';
import { QUIET_HEIGHTS, seekNews } from '../sync/seekNews.js';
import type { ServiceOptions } from './serviceOptions.js';
import { SharedSnapshot } from '../snapshot/share.js';
import { Twin } from '../engine/twin.js';

export interface Service extends Answering {
  readonly parts: NodeParts;
  readonly address: string;
}

export async function startService(options: ServiceOptions): Promise<Service> {
  const { genesis, log, seed, listen, gossip, counters } = options;
  const backend = openCrypto((message) => log.warn({}, message));
  const keyPair = backend.keyPair(seed);
  const workers = options.verifyWorkers ?? defaultWorkers();
  const verifier = createVerifier({ backend, workers });
  log.info({ signatures: backend.name, threads: workers }, 'signature verifier started');
  let started: NodeParts | undefined;
  const linkLog = new LinkLog(
    log,
    peerNames(genesis, () => started?.executor.world()),
  );
  const shared = new SharedSnapshot(options.dataDir, log);
  const mesh = new Mesh(options, peersOf(options));
  const guests = new MachineAdmission(options.dataDir, options.genesisText);
  const copies = createCopyService(options);
  let links: AddressedLinks | undefined;
  const twin = twinOf(options, () => void starting.then(heard, () => undefined));
  const askStranger: AskStranger = (request) =>
    starting.then(
      ({ sync }) => sync.pull(request),
      () => undefined,
    );
  /** How the sockets to peers are opened, once it is known who listens to them. */
  const sockets: OpenTransport = (handlers) =>
    createLibp2pTransport({
      seed,
      listen,
      ipv6: options.ipv6,
      members: [...genesis.centres, ...genesis.validators].map((m) => toHex(m.publicKey)),
      ...(gossip === 'gossipsub' ? { topic: txTopic(toHex(genesis.chainId)) } : {}),
      mates: options.mates?.keys,
      guests,
      askStranger: isCollectingEvidence(options.dataDir) ? askStranger : undefined,
      isRelay: (peer) => mesh.directory.find(peer) !== undefined,
      services: [copies],
      handlers: {
        ...handlers,
        onPeer: (event, peer) => {
          if (event === 'connected') linkLog.stands(peer);
          if (event === 'connected') mesh.noteConnected(peer);
          handlers.onPeer(event, peer);
        },
      },
      count: counters.net,
      note: (event, peer, detail) => {
        linkLog.note(event, peer, detail);
        if (event === OWN_KEY_SEEN) twin.visited();
      },
    });
  const starting = startNode({
    genesis,
    dataDir: options.dataDir,
    keyPair,
    beaconKey: openBeaconKey(seed, keyPair.publicKey),
    backend,
    verifier,
    clock: options.clock,
    maxClockJumpDays: options.maxClockJumpDays,
    review: options.review,
    approve: options.approve ?? [],
    snapshotSync: options.snapshotSync,
    timers: systemClock,
    log,
    counters,
    stop: once(options.onFatal),
    dialsOutOnly: listen === NO_LISTEN,
    isKeyElsewhere: () => twin.isThere(),
    openLinks: async (admitted, events) => {
      const peers = mesh.listPeers();
      const asked = shared.beside(mesh.beside(events));
      const create = besideOf(options, sockets);
      links = await openFor('listen', () => openLinks({ admitted, peers, create }, asked));
      return links;
    },
  });
  // Threads and sockets would keep the process of a start that was refused.
  const parts = await orElse(starting, () => verifier.close());
  [started, shared.store] = [parts, parts.store];
  guests.attach(parts);
  if (links !== undefined) mesh.attach(parts, links.transport);
  const stopWatching = watchAdmissions(parts, links?.transport, options.peers);
  const stopSeeking = seekNews({
    timers: systemClock,
    onFinal: (listener) => parts.committer.onFinal(listener),
    quietMs: QUIET_HEIGHTS * genesis.consensus.maxIdleMs,
    seek: (isSeeking) => links?.transport.seekNews(isSeeking),
  });
  const ports = await orElse(openPorts(options, parts, { links, mesh, copies }), () =>
    parts.close(),
  );
  copies.start(() => findCentre(parts));
  const { rpcUrl, homesAddress, homeListener } = ports;
  const address = links?.transport.address() ?? '';
  log.info(
    { rpc: rpcUrl, p2p: address, ...(homesAddress && { homes: homesAddress }) },
    'node is up',
  );
  return {
    ...{ parts, rpcUrl, address, homesAddress, homeListener },
    async close() {
      stopWatching();
      stopSeeking();
      await ports.close();
      await shared.close();
      await Promise.all([copies.stop(), parts.close()]);
    },
  };
}

function createCopyService(options: ServiceOptions): RegisterCopyService {
  const { dataDir, log, seed, hasRegister = false, keepRegisterCopy: isWilling = true } = options;
  const self = toHex(publicKeyOf(seed));
  return new RegisterCopyService({ dataDir, log, self, hasRegister, isWilling });
}

function findCentre({ executor }: NodeParts): string | undefined {
  const [centre] = networkOf(executor.world()).centres;
  return centre && toHex(centre.publicKey);
}

type OpenTransport = LinkOptions['create'];

/** Mates are reached without sockets. */
function besideOf({ seed, mates }: ServiceOptions, sockets: OpenTransport): OpenTransport {
  if (mates === undefined) return sockets;
  const self = toHex(publicKeyOf(seed));
  return (handlers) =>
    besideMates({ self, mates, handlers, open: (relayed) => sockets(relayed(handlers)) });
}

const heard = ({ keyUse }: NodeParts): void => keyUse.heard();

/** Looks for another process with this key, and hears of one that does the same. */
function twinOf(options: ServiceOptions, onVisit: () => void): Twin {
  const own = toHex(publicKeyOf(options.seed));
  const address = peersOf(options).find(({ key }) => key === own)?.address;
  const ask = (at: string): Promise<boolean> => knock(options.seed, at);
  return new Twin({ knock: ask, address, listen: options.listen, onVisit });
}

function once(action: (error: ProtocolError) => void): (error: ProtocolError) => void {
  let called = false;
  return (error) => {
    if (called) return;
    called = true;
    action(error);
  };
}

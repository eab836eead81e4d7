// The ports on which a node answers: JSON-RPC for programs beside it, and the one for homes. What
// it answers is the same (rpc/src/methods); who may ask for what is decided at each port.
import { type Served, served } from '../../../rpc/src/methods/serve.js';
import type { RegisterCopySource } from '../../../rpc/src/methods/view.js';
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { createRpcServer, type RpcServer } from '../../../rpc/src/server/server.js';
import { networkOf } from '../../../state/src/draw.js';
import type { HomePort } from '../homes/homePort.js';
import type { HomeListener, Homes } from '../homes/homes.js';
import type { Mesh } from '../machines/mesh.js';
import type { AddressedLinks } from '../net/links.js';
import type { PeerAddress } from '../net/transport.js';
import { viewOf } from './nodeView.js';
import { openFor } from '../process/opening.js';
import type { NodeParts } from '../parts.js';
import { logHandovers } from '../health/centreRole.js';
import { rolesIn } from '../roles.js';
import { addHistoryAdvice } from '../health/snapshotSync.js';
import { holdAnswers } from '../engine/durableOutput.js';
import type { ServiceOptions } from '../process/serviceOptions.js';

/** Of genesis and of the options, which stand before it. */
export function peersOf({
  genesis,
  peers,
}: Pick<ServiceOptions, 'genesis' | 'peers'>): readonly PeerAddress[] {
  const byKey = new Map<string, PeerAddress>();
  for (const { publicKey, address } of genesis.peers)
    if (address !== '') byKey.set(toHex(publicKey), { key: toHex(publicKey), address });
  for (const peer of peers) byKey.set(peer.key, peer);
  return [...byKey.values()];
}

/** What the start gives; where it fails, `undo` goes before the error. */
export async function orElse<T>(start: Promise<T>, undo: () => Promise<void>): Promise<T> {
  try {
    return await start;
  } catch (error) {
    await undo();
    throw error;
  }
}

/** What an answer needs beside the parts of the node. */
export interface Around {
  readonly links: AddressedLinks | undefined;
  readonly mesh: Mesh;
  readonly copies?: RegisterCopySource;
}

export interface Answering {
  readonly rpcUrl: string;
  /** Where it listens for homes. */
  readonly homesAddress: string | undefined;
  readonly homeListener: HomeListener | undefined;
  close(): Promise<void>;
}

/** Opens the ports. Throws CONFIG where the machine refuses one. */
export async function openPorts(
  options: ServiceOptions,
  parts: NodeParts,
  around: Around,
): Promise<Answering> {
  const port = await homePortOf(options, parts, around);
  const answers = answersOf(options, parts, { ...around, port });
  const homes = port && (await serveHomes(options, { parts, answers, port, mesh: around.mesh }));
  const stopAsking = around.mesh.directory.start(parts.links);
  const stopReports = around.mesh.rules.start();
  const closeHomes = async (): Promise<void> => {
    stopAsking();
    await homes?.close();
    stopReports();
  };
  const { rpc, rpcUrl } = await orElse(openRpc(options, answers), closeHomes);
  return {
    rpcUrl,
    homesAddress: homes?.address,
    homeListener: homes?.listener,
    async close() {
      await closeHomes();
      await rpc.close();
    },
  };
}

/** What the node answers, whoever asks. */
function answersOf(
  options: ServiceOptions,
  parts: NodeParts,
  { links, mesh, copies, port: homes }: Around & { readonly port: HomePort | undefined },
): Served {
  const { name, version, log, role, metrics, genesisText, liveSink } = options;
  const view = viewOf(parts, {
    ...{ name, version, homes, genesisText, liveSink },
    roles: rolesIn(networkOf(parts.executor.world()), parts.signer.publicKey),
    ...(role === undefined ? {} : { meantFor: role }),
    metrics,
    network: () => mesh.survey(),
    listRules: () => mesh.rules.list(),
    registerCopies: copies,
    addressOf: (peer) => links?.transport.peers().find((p) => p.key === toHex(peer))?.address ?? '',
  });
  // Of the causes this one is there from the start.
  for (const { code, detail } of view.why().causes)
    if (code === 'CONFIG') log.warn({ code }, detail);
  logHandovers(parts, role);
  return holdAnswers(addHistoryAdvice(served(view), parts), parts.store);
}

/** undefined: no homes are served, and what that takes is not loaded. */
async function homePortOf(
  options: ServiceOptions,
  { executor, options: { backend } }: NodeParts,
  { mesh: { directory, rules } }: Around,
): Promise<HomePort | undefined> {
  const { name, dataDir, genesis, homes } = options;
  if (homes?.listen === undefined) return undefined;
  const { HomePort } = await import('../homes/homePort.js');
  const publicKey = publicKeyOf(options.seed);
  const port = new HomePort({
    ...{ name, dataDir, genesis, publicKey, address: homes.address, listen: homes.listen },
    peerAddress:
      options.address ?? peersOf(options).find(({ key }) => key === toHex(publicKey))?.address,
    others: () => directory.listHomeNodes(),
    world: () => executor.world(),
    version: () => executor.at.chain.version,
    verify: backend.verify,
  });
  directory.findOwnHomes = () => port.own();
  rules.listJoined = () =>
    port.list().flatMap(({ state, home }) => (state === 'joined' && home ? [home] : []));
  return port;
}

interface HomeParts {
  readonly parts: NodeParts;
  readonly answers: Served;
  readonly port: HomePort;
  readonly mesh: Mesh;
}

async function serveHomes(
  { seed, homes, ipv6, log, counters }: ServiceOptions,
  { parts, answers, port, mesh }: HomeParts,
): Promise<Homes> {
  const { openHomes } = await import('../homes/homes.js');
  const listen = present(homes?.listen, 'where homes are served');
  const world = () => parts.executor.world();
  return openFor('homes.listen', () =>
    openHomes({ seed, listen, ipv6, answers, port, world, log, counters, rules: mesh.rules }),
  );
}

async function openRpc(
  { rpc, log, counters, clock }: ServiceOptions,
  answers: Served,
): Promise<{ readonly rpc: RpcServer; readonly rpcUrl: string }> {
  const server = await createRpcServer({
    ...answers,
    // No deadline passes while a stepped clock waits, so its clients need no rate limit.
    tokens: clock.stepped ? rpc.tokens.map((one) => ({ ...one, isExempt: true })) : rpc.tokens,
    address: rpc.host,
    tcpPort: rpc.port,
    exposed: rpc.exposed,
    hosts: rpc.hosts.map((host) => host.toLowerCase()),
    origins: rpc.others ?? [],
    callers: rpc.origins ?? [],
    onBug: (error) => log.error({ error: String(error) }, 'rpc: a request hit a bug'),
    onLimit: (message) => log.warn({ code: 'RPC_LIMIT' }, `rpc: ${message}`),
    onCall: counters.rpcCall,
    onRequest: counters.rpcRequest,
  });
  return { rpc: server, rpcUrl: await openFor('rpc.port', () => server.listen()) };
}

// The directory of a local network:
//   network.json  plan            genesis.json          homes.json  keys of homes and meters
//   clock.json  the time of a stepped clock   control.json  where `dev --step` moves it
//   endpoints.json  where each process answers, while they run
//   keys/  HOME.json  HOME-meter.json   the same keys as files, for commands (--key); `dev` only
//   NAME/  node.toml  node.json (key)  tokens.json  node.log[.1]  data/     of each node
// Everything but the plan, genesis and keys is written again at each start.
import { existsSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'smol-toml';
import { toHex } from '../../../core/src/bytes.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { createDirectories } from '../../../platform/src/directory.js';
import { readKeyFile, writeKeyFile } from '../../../platform/src/keyfile.js';
import type { Secret } from '../../../client/src/agent/wallet.js';
import { type HomeKeys, secretOf } from './keys.js';
import { homesAddress, listenAddress, type NetworkPlan, type PlannedNode, rpcUrl } from './plan.js';
import { networkPaths } from '../../../operator/src/connection/networkPaths.js';

export interface NodePaths {
  readonly dir: string;
  readonly config: string;
  readonly key: string;
  readonly tokens: string;
  readonly log: string;
  readonly data: string;
}

export function nodePaths(dir: string, name: string): NodePaths {
  const own = join(dir, name);
  return {
    dir: own,
    config: join(own, 'node.toml'),
    key: join(own, 'node.json'),
    tokens: join(own, 'tokens.json'),
    log: join(own, 'node.log'),
    data: join(own, 'data'),
  };
}

const PRIVATE = 0o600;

/** Written beside and renamed, so that a reader sees the old file or the new one. */
export function writeJson(path: string, value: unknown): void {
  const next = `${path}.next`;
  writeFileSync(next, `${JSON.stringify(value, null, 2)}\n`, { mode: PRIVATE });
  renameSync(next, path);
}

export const removeFile = (path: string): void => rmSync(path, { force: true });
export const removeTree = (path: string): void => rmSync(path, { recursive: true, force: true });

/** What a network consists of before its nodes have run. */
const OWN = /^(centre|standby|validator-[0-9]+|(network|genesis|homes)\.json(\.next)?)$/;

/** The directory holds nothing but a network whose making was cut short: the plan comes last. */
export const isUnfinished = (dir: string): boolean =>
  !existsSync(networkPaths(dir).plan) &&
  readdirSync(dir).every((name) => OWN.test(name) && !existsSync(nodePaths(dir, name).data));

/**
 * Folder and key of each node, and the key of the grid company. Called once per network: a key that
 * is there already, of a node that never ran, was left by a making that was cut short.
 */
export function writeKeys(
  dir: string,
  nodes: readonly { readonly name: string; readonly secret: Secret }[],
  grid: Secret,
): void {
  const hasRun = nodes.some(({ name }) => existsSync(nodePaths(dir, name).data));
  if (!hasRun) {
    for (const { name } of nodes) removeFile(nodePaths(dir, name).key);
    removeFile(networkPaths(dir).gridKey);
  }
  for (const { name, secret } of nodes) {
    const paths = nodePaths(dir, name);
    createDirectories(paths.dir);
    writeKey(paths.key, secret);
  }
  writeKey(networkPaths(dir).gridKey, grid);
}

const writeKey = (path: string, { seed, publicKey }: Secret): void =>
  writeKeyFile(path, { kind: 'ed25519', secret: seed, publicKey }, 'plain');

/** Key file of a home, as commands take it. */
export const homeKeyPath = (dir: string, { name }: Pick<HomeKeys, 'name'>): string =>
  join(networkPaths(dir).keys, `${name}.json`);

/** Key files of homes and meters; those that are there stay. */
export function writeHomeKeys(dir: string, homes: readonly HomeKeys[]): void {
  createDirectories(networkPaths(dir).keys);
  for (const home of homes) {
    const meter = homeKeyPath(dir, { name: `${home.name}-meter` });
    if (!existsSync(homeKeyPath(dir, home))) writeKey(homeKeyPath(dir, home), home.owner);
    if (!existsSync(meter)) writeKey(meter, home.meter);
  }
}

export const publicKeyIn = (dir: string, name: string): PublicKey =>
  readKeyFile(nodePaths(dir, name).key, { allowPlain: true }).publicKey as PublicKey;

/** Key of the grid company, which signs contracts. */
export const gridSecret = (dir: string): Secret =>
  secretOf(readKeyFile(networkPaths(dir).gridKey, { allowPlain: true }).secret);

/** Of the centre that issues money. */
export const centreSecret = (dir: string): Secret =>
  secretOf(readKeyFile(nodePaths(dir, 'centre').key, { allowPlain: true }).secret);

/** Options of every node, for `busbar start --config`. */
export function writeNodeFiles(
  dir: string,
  plan: NetworkPlan,
  logLevel: string,
  consolePort?: number,
): void {
  const peers = plan.nodes.map((node) => ({
    publicKey: toHex(publicKeyIn(dir, node.name)),
    address: listenAddress(node),
  }));
  for (const node of plan.nodes) {
    const paths = nodePaths(dir, node.name);
    const tokens = [node.token, ...(plan.pageToken === undefined ? [] : [plan.pageToken])];
    const scopes = ['read', 'trade', 'operate'];
    writeJson(
      paths.tokens,
      tokens.map((token) => ({ token, scopes })),
    );
    const others = plan.nodes.filter((other) => other !== node).map(rpcUrl);
    const options = optionsOf(node, { dir, kind: plan.kind, peers, logLevel, others });
    const web = node.role === 'centre' && consolePort && { console: { port: consolePort } };
    writeFileSync(paths.config, stringify({ ...options, ...web }), { mode: PRIVATE });
  }
}

interface Around {
  readonly dir: string;
  readonly kind: NetworkPlan['kind'];
  readonly peers: readonly { readonly publicKey: string; readonly address: string }[];
  readonly logLevel: string;
  /** JSON-RPC of the other nodes. */
  readonly others: readonly string[];
}

function optionsOf(node: PlannedNode, around: Around): object {
  const { dir, kind, peers, logLevel, others } = around;
  const paths = nodePaths(dir, node.name);
  return {
    name: node.name,
    role: node.role,
    dataDir: paths.data,
    genesis: networkPaths(dir).genesis,
    listen: listenAddress(node),
    logLevel,
    // Many processes share the machine: threads of their own would only wait for each other.
    verifyWorkers: 0,
    keys: { file: paths.key, allowPlain: true },
    homes: { listen: homesAddress(node) },
    // Nobody sits at the nodes of a demo: they approve every change.
    approve: kind === 'demo' ? [{}] : [],
    rpc: { host: '127.0.0.1', port: node.rpcPort, tokens: paths.tokens, others },
    peers: peers.filter(({ address }) => address !== listenAddress(node)),
  };
}

export interface EndpointFile {
  readonly name: string;
  readonly role: string;
  readonly pid: number;
  readonly rpc: string;
  readonly token: string;
  readonly dataDir: string;
}

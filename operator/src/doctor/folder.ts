// The files of a node before it starts: whether its user may read and write them, whether they
// belong to the same chain, and whether its key and addresses fit the genesis file. No secret is
// read, and the store stays shut: a running node has it.
import { NO_LISTEN } from '../../../core/src/peerAddress.js';
import { accessSync, constants, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { ADDRESS_LOOKS_LIKE, isPeerAddress, listensOnIpv6 } from '../../../core/src/peerAddress.js';
import { keyFileOf, type NodeOptions } from '../../../node/src/config.js';
import { otherRole, rolesIn } from '../../../node/src/roles.js';
import { hasStore } from '../../../node/src/store/stopped.js';
import { readTokens } from '../../../node/src/query/tokens.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { readKeyInfo } from '../keys/keyInfo.js';
import { firstStartOf } from './disk.js';
import { type Finding, fault, warning } from './finding.js';
import { hostAndPort } from './ports.js';
import { formatCount } from '../../../core/src/plural.js';

export interface NodeFolder {
  /** Its node.toml. */
  readonly config: string;
  readonly options: NodeOptions;
  readonly genesis: Genesis;
}

/** What a file refuses, as the node would say it. */
function refusedBy(read: () => unknown): ProtocolError | undefined {
  try {
    read();
    return undefined;
  } catch (error) {
    if (error instanceof ProtocolError) return error;
    throw error;
  }
}

export function folderFindings(folder: NodeFolder): readonly Finding[] {
  const own = dirname(resolve(folder.config));
  const user = process.getuid?.() ?? 0;
  if (user !== 0 && user !== statSync(own).uid) {
    const what = `this user does not own ${own}, so doctor cannot check the files in it`;
    return [fault('files', what, 'run this as the user of the node, or as root')];
  }
  return [
    ...ownerFindings(folder, user),
    ...keyFindings(folder),
    ...tokenFindings(folder.options),
    ...chainFindings(folder),
    ...addressFindings(folder),
    ...listSetAsideFindings(folder.options.dataDir),
  ];
}

/** The node never reads such a folder, so neither retention nor an erasure reaches it. */
const listSetAsideFindings = (dataDir: string): readonly Finding[] =>
  (existsSync(dataDir) ? readdirSync(dataDir) : [])
    .filter((name) => name.startsWith('store.set-aside'))
    .map((name) =>
      warning(
        'files',
        `${join(dataDir, name)} takes disk space, and its readings and bills never expire`,
        'keep it until this node has caught up and the centre has all the blocks that it needs',
      ),
    );

/** Everything that a node reads and writes; each once. */
function filesOf({ options }: NodeFolder): readonly string[] {
  const { dataDir, rpc } = options;
  const inside = existsSync(dataDir)
    ? readdirSync(dataDir, { recursive: true, encoding: 'utf8' }).map((name) => join(dataDir, name))
    : [];
  const named = [keyFileOf(options), ...(rpc.tokens === undefined ? [] : [rpc.tokens])];
  return [...new Set([...named, dataDir, ...inside])].filter((path) => existsSync(path));
}

/** The node runs as who owns its folder, and root may have left files of its own there. */
function ownerFindings(folder: NodeFolder, user: number): readonly Finding[] {
  const own = dirname(resolve(folder.config));
  const { uid } = statSync(own);
  const isWrong = (path: string): boolean =>
    user === 0
      ? uid !== 0 && (statSync(path, { throwIfNoEntry: false })?.uid ?? uid) !== uid
      : !isOpen(path) && existsSync(path);
  const [first, ...others] = filesOf(folder).filter(isWrong);
  if (first === undefined) return [];
  const more = others.length === 0 ? '' : `, nor ${formatCount(others.length, 'more file')}`;
  const what = `the node cannot write ${first}${more}: it belongs to another user`;
  return [fault('files', what, `as root: chown -R --reference=${own} ${own}`)];
}

function isOpen(path: string): boolean {
  try {
    accessSync(path, constants.R_OK | constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

function keyFindings({ options, genesis }: NodeFolder): readonly Finding[] {
  const file = keyFileOf(options);
  if (!existsSync(file)) {
    const next = 'copy it from the backup, or set keys.file';
    return [fault('key', `the key file ${file} does not exist`, next)];
  }
  if ((statSync(file).mode & 0o077) !== 0)
    return [fault('key', `other users can read the key in ${file}`, `chmod 600 ${file}`)];
  const refused = refusedBy(() => readKeyInfo(file));
  if (refused !== undefined) return [fault('key', refused.message, 'copy it from the backup')];
  const { publicKey, plain } = readKeyInfo(file);
  if (plain && !(genesis.demo && options.keys.allowPlain)) {
    const next = 'create a key with a password: busbar keys new FILE';
    return [
      fault('key', `the key in ${file} is not encrypted, which only demo chains allow`, next),
    ];
  }
  // Later the chain itself says who validates, and the running node tells.
  if (hasStore(options.dataDir)) return [];
  const other = otherRole(rolesIn(genesis, publicKey as PublicKey), options.role);
  if (other === undefined) return [];
  const [what = '', next = ''] = other.split(': ');
  return [fault('key', what, next)];
}

function tokenFindings({ rpc }: NodeOptions): readonly Finding[] {
  const refused = refusedBy(() => readTokens(rpc.tokens));
  if (refused === undefined) return [];
  return [fault('options', refused.message, 'see docs/reference/options.md')];
}

function chainFindings({ options: { dataDir }, genesis }: NodeFolder): readonly Finding[] {
  const note = firstStartOf(dataDir);
  if (!hasStore(dataDir) || !existsSync(note) || !isOpen(note)) return [];
  if (readFileSync(note, 'utf8').trim() === toHex(genesis.chainId)) return [];
  const what = `the blocks in ${dataDir} belong to a chain with a different genesis file`;
  return [fault('genesis', what, 'copy the right genesis file here, or use an empty dataDir')];
}

/** Where to listen, but nobody to call. */
const EVERYWHERE: ReadonlySet<string> = new Set(['0.0.0.0', '::']);
const isReachable = (address: string): boolean =>
  isPeerAddress(address) && !EVERYWHERE.has(hostAndPort(address).host);

function addressFindings({ options, genesis }: NodeFolder): readonly Finding[] {
  const keyFile = keyFileOf(options);
  const own = existsSync(keyFile) && !refusedBy(() => readKeyInfo(keyFile));
  const ownKey = own ? toHex(readKeyInfo(keyFile).publicKey) : '';
  const byKey = new Map([
    ...genesis.peers.map((peer) => [toHex(peer.publicKey), peer.address] as const),
    ...(options.peers ?? []).map((peer) => [peer.publicKey, peer.address] as const),
  ]);
  const found: Finding[] = [];
  const others = [...byKey].filter(([key, address]) => key !== ownKey && address !== '');
  for (const [, address] of others.filter((one) => !isReachable(one[1])))
    found.push(warning('addresses', `${address} is not a valid node address`, ADDRESS_LOOKS_LIKE));
  const members = [...genesis.centres, ...genesis.validators];
  const isAlone = members.every(({ publicKey }) => toHex(publicKey) === ownKey);
  if (!isAlone && !others.some(([, address]) => isReachable(address)))
    found.push(
      fault(
        'addresses',
        'neither the genesis file nor node.toml has an address of another node',
        'add one to node.toml: [[peers]] with publicKey and address',
      ),
    );
  const told = byKey.get(ownKey);
  for (const [listen = NO_LISTEN, address = ''] of [
    [options.listen, options.address ?? told],
    [options.homes.listen, options.homes.address],
  ])
    if (
      /^\/(ip|dns)6\//.test(address) &&
      listen.startsWith('/ip4/') &&
      !listensOnIpv6(listen, options.ipv6)
    )
      found.push(
        warning(
          'addresses',
          `others expect this node at ${address}, but it listens only on IPv4`,
          'check that your firewall covers IPv6; then listen on 0.0.0.0, and put ipv6 = true at ' +
            'the top of node.toml',
        ),
      );
  if (options.listen === NO_LISTEN) return found;
  const { port } = hostAndPort(options.listen);
  if (told !== undefined && isReachable(told) && hostAndPort(told).port !== port)
    found.push(
      warning(
        'addresses',
        `other nodes expect this node at ${told}, but it listens on port ${port}`,
        'set listen in node.toml, or forward that port in the router',
      ),
    );
  return found;
}

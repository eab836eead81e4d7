// Options of one node: a TOML file under overrides of the command line, checked once and frozen.
// What the chain decides (genesis, parameters) is not here. Every refusal names its option.
import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { parse } from 'smol-toml';
import { z } from 'zod';
import { CHANGE_KINDS } from '../../core/src/changes.js';
import { PUBLIC_KEY_BYTES } from '../../core/src/ids.js';
import { ProtocolError } from '../../core/src/errors.js';
import { NO_LISTEN } from '../../core/src/peerAddress.js';
import { readTextFile } from '../../platform/src/textFile.js';
import { isOrigin } from '../../rpc/src/server/guard.js';

const MAX_FILE_BYTES = 256 * 1024;

const text = (most: number) => z.string().min(1).max(most);
const port = z.int().min(0).max(65_535);
const days = z.int().min(1).max(36_500).optional();
const publicKey = z.string().regex(new RegExp(`^[0-9a-f]{${2 * PUBLIC_KEY_BYTES}}$`), {
  error: 'expected 64 lower-case hex digits',
});
/** For example /ip4/10.0.0.1/tcp/9000 or /dns4/node.example/tcp/9000. */
const address = z.string().regex(/^\/(ip4|ip6|dns4|dns6|dns)\/[^/]+\/tcp\/[0-9]{1,5}$/, {
  error: 'expected an address like /ip4/127.0.0.1/tcp/9000',
});

export const ROLES = ['centre', 'standby', 'validator', 'full'] as const;
export type Role = (typeof ROLES)[number];
export const LOG_LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'silent'] as const;

export const DEFAULT_RPC_PORT = 9100;
export const NODE_EXPORTER_CLASH =
  `port ${DEFAULT_RPC_PORT} is also the default of node_exporter, which Debian installs with ` +
  'Prometheus; if this machine runs it, set rpc.port in node.toml to another port, such as 9400';

const rpc = z.strictObject({
  host: text(255).default('127.0.0.1').describe('Address on which JSON-RPC listens.'),
  port: port.default(DEFAULT_RPC_PORT).describe('Port of JSON-RPC; 0 picks a free one.'),
  tokens: text(4096)
    .optional()
    .describe(
      'JSON file with the access tokens: [{"token", "scopes": ["read", "trade", "operate"]}]; ' +
        'the token of a home also lists its accounts: "accounts": ["bb1..."].',
    ),
  exposed: z
    .boolean()
    .optional()
    .describe(
      'Allow `rpc.host` to be reachable from the network. Traffic is not encrypted: put a TLS ' +
        'proxy in front.',
    ),
  hosts: z
    .array(text(255))
    .max(16)
    .optional()
    .describe(
      'Host names, without port, by which clients may reach JSON-RPC; `rpc.host` is always ' +
        'allowed.',
    ),
  others: z
    .array(text(255).refine(isOrigin, { error: 'expected an address like http://10.0.0.2:9100' }))
    .max(64)
    .optional()
    .describe(
      "JSON-RPC addresses of the chain's other nodes, as browsers reach them. The web UI may " +
        'query those that accept its token. List them on every node.',
    ),
  origins: z
    .array(text(255).refine(isOrigin, { error: 'expected an address like https://panel.example' }))
    .max(64)
    .optional()
    .describe(
      'Origins of web pages that may call JSON-RPC from a browser, such as ' +
        'https://panel.example. They still need a token.',
    ),
});

const homes = z.strictObject({
  listen: address
    .optional()
    .describe(
      'Address on which the node listens for home programs, for example /ip4/0.0.0.0/tcp/9200. ' +
        'By default the node serves no homes.',
    ),
  address: address
    .optional()
    .describe(
      'Address at which home programs reach the node; it is written into invitations. Default: ' +
        "homes.listen, or, if that listens on all interfaces, its port on this node's host in " +
        'the genesis file.',
    ),
});

const isWebAddress = (value: string): boolean =>
  /^https?:\/\/[^?#]+$/.test(value) && URL.canParse(value);

const webConsole = z.strictObject({
  host: text(255)
    .default('127.0.0.1')
    .describe("Address on which the console and members' pages listen, without encryption."),
  port: port.default(9300).describe("Port of the console and members' pages."),
  url: text(255)
    .refine(isWebAddress, { error: 'expected an address like https://example.org/energy/' })
    .optional()
    .describe(
      'Address at which members reach their pages, usually that of a TLS proxy. Personal links ' +
        'begin with it. Default: this computer only.',
    ),
  origins: z
    .array(text(255).refine(isOrigin, { error: 'expected an origin like https://example.org' }))
    .max(64)
    .optional()
    .describe("Web origins whose pages may call the console's API with a token. Default: none."),
  backups: text(4096)
    .optional()
    .describe(
      'Folder for the backups, best on another disk. They must be encrypted there, so choose it ' +
        'in the console or with `busbar setup --backups`. Default: backups, beside this file.',
    ),
  sources: z
    .record(z.string(), z.unknown())
    .optional()
    .describe(
      "Tables `weather` and `prices`: sources for the price signal on members' pages, with the " +
        'settings that they have in home.json. Default: none.',
    ),
});

const peer = z.strictObject({
  publicKey: publicKey.describe('Public key of the peer.'),
  address: address.describe('Address at which the peer listens.'),
});

const keys = z.strictObject({
  file: text(4096).optional().describe('Key file of the node; default keys/node.json in dataDir.'),
  grid: text(4096)
    .optional()
    .describe("Key file of the DSO. If given, the node also runs the DSO's program (grid run)."),
  allowPlain: z
    .boolean()
    .default(false)
    .describe('Accept unencrypted key files: for demo networks only.'),
});

const approval = z.strictObject({
  kinds: z
    .array(z.enum(CHANGE_KINDS))
    .min(1)
    .optional()
    .describe(
      `Kinds of governance proposal that the rule matches: ${CHANGE_KINDS.join(', ')}; ` +
        'default: all.',
    ),
  proposers: z
    .array(text(64))
    .min(1)
    .max(256)
    .optional()
    .describe(
      'Proposers that the rule matches: names of centres or validators, or account ids; ' +
        'default: anybody.',
    ),
});

export const optionsSchema = z.strictObject({
  name: text(64).describe('Name of the node in logs and status.'),
  role: z
    .enum(ROLES)
    .default('full')
    .describe("Intended role, for information: the node's key determines what it actually does."),
  dataDir: text(4096).describe(
    'Directory for the store, sign-state and journal. A relative path starts at the folder of ' +
      'this file.',
  ),
  genesis: text(4096).optional().describe('Genesis file; default genesis.json in dataDir.'),
  listen: z
    .string()
    .refine((value) => value === NO_LISTEN || address.safeParse(value).success, {
      error: 'expected an address like /ip4/127.0.0.1/tcp/9000',
    })
    .default(NO_LISTEN)
    .describe('Address on which the node listens for peers, or "none" if it only dials out.'),
  ipv6: z
    .boolean()
    .default(false)
    .describe(
      'Where `listen` or `homes.listen` names 0.0.0.0 and a fixed port, listen on all IPv6 ' +
        'addresses too, if the machine has IPv6. The first start and `busbar setup` turn it on.',
    ),
  address: address
    .optional()
    .describe(
      'Address at which other nodes reach `listen`. The node tells its peers, which then dial it ' +
        'and use it as a relay. Default: only the genesis file and `peers` of other nodes name it.',
    ),
  gossip: z
    .enum(['direct', 'gossipsub'])
    .default('direct')
    .describe('How transactions spread: over direct streams, or by gossipsub.'),
  keys: keys.prefault({}).describe('Keys of the node.'),
  rpc: rpc.prefault({}).describe('JSON-RPC.'),
  homes: homes.prefault({}).describe('Settings of the port for home programs.'),
  console: webConsole
    .optional()
    .describe("Serve the operator's console and members' pages; for a trading centre only."),
  votes: z
    .strictObject({ port: port.default(9300).describe('Port of the voting page, on 127.0.0.1.') })
    .optional()
    .describe("Serve a page for this validator's votes, unless the node serves the console."),
  peers: z
    .array(peer)
    .max(256)
    .optional()
    .describe(
      'Peers in addition to those in the genesis file; an address given here overrides the one ' +
        'there.',
    ),
  logLevel: z.enum(LOG_LEVELS).default('info').describe('Lowest level that is logged.'),
  verifyWorkers: z
    .int()
    .min(0)
    .max(64)
    .optional()
    .describe(
      'Number of worker threads that verify signatures. Default: the number of cores minus 1, ' +
        'or 0 on two cores.',
    ),
  maxClockJumpDays: days.describe(
    'If the clock is more than this many days ahead of the newest block, a sole validator signs ' +
      'nothing, and nothing is deleted or dated, until a second source confirms the date. The ' +
      'node also waits while a block is dated in the future. Default: 45, or 2 with ' +
      'a prepaid market. A demo chain trusts its clock.',
  ),
  snapshotSync: z
    .boolean()
    .optional()
    .describe(
      "Start a node without blocks from a peer's verified snapshot, and fetch and check the " +
        'older blocks in the background, also after a manual import. Joining a community turns ' +
        'it on. Default: sync from the first block, and fetch no older blocks after an import.',
    ),
  review: z
    .boolean()
    .default(true)
    .describe(
      'Let a validator vote automatically on the listings (proposed contracts) that it has to ' +
        'review.',
    ),
  approve: z
    .array(approval)
    .max(32)
    .default([])
    .describe(
      'Rules for governance proposals that this validator approves automatically. An empty ' +
        'rule matches every proposal.',
    ),
  keepRegisterCopy: z
    .boolean()
    .default(true)
    .describe(
      "Hold an encrypted copy of the centre's member register, if the centre has a recovery " +
        'code. With false, the node declines and deletes the copies that it holds.',
    ),
  metrics: z.boolean().default(true).describe('Serve /metrics on the JSON-RPC port.'),
});

type Frozen<T> = T extends readonly (infer U)[]
  ? readonly Frozen<U>[]
  : T extends object
    ? { readonly [K in keyof T]: Frozen<T[K]> }
    : T;
export type NodeOptions = Frozen<z.output<typeof optionsSchema>>;
/** The key file of a node. */
export const keyFileOf = ({ keys: { file }, dataDir }: NodeOptions): string =>
  file ?? join(dataDir, 'keys', 'node.json');

/** Values from the command line; they stand before those of the file, field by field. */
export type Overrides = { readonly [key: string]: unknown };

const refuse = (option: string, why: string): ProtocolError =>
  new ProtocolError('CONFIG', `${option}: ${why}`, { option });

const isTable = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function merge(below: unknown, above: unknown): unknown {
  if (above === undefined) return below;
  if (!isTable(below) || !isTable(above)) return above;
  const out: Record<string, unknown> = { ...below };
  for (const [key, value] of Object.entries(above)) out[key] = merge(out[key], value);
  return out;
}

function freeze<T>(value: T): Frozen<T> {
  if (typeof value === 'object' && value !== null) {
    for (const inner of Object.values(value)) freeze(inner);
    Object.freeze(value);
  }
  return value as Frozen<T>;
}

/** Options of earlier releases, which stored folders and backups still have. */
const RETIRED_OPTIONS = [
  'keys.beaconFile',
  'console.continuousBackups',
  'pruneAfterDays',
  'retentionDays',
];

/** Deletes them from a parsed file, and returns the names of those that it had. */
export const removeRetiredOptions = (file: unknown): string[] =>
  RETIRED_OPTIONS.filter((path) => {
    const [name = '', section] = path.split('.').reverse();
    const table = section !== undefined && isTable(file) ? file[section] : file;
    return isTable(table) && name in table && delete table[name];
  });

/** Options from a parsed file and overrides. Throws CONFIG. */
export function checkOptions(file: unknown, overrides: Overrides = {}): NodeOptions {
  const current = structuredClone(file);
  removeRetiredOptions(current);
  const parsed = optionsSchema.safeParse(merge(current, overrides));
  if (parsed.success) return freeze(parsed.data);
  const [issue] = parsed.error.issues;
  const path = issue?.path.join('.') ?? '';
  if (issue?.code === 'unrecognized_keys') {
    const name = [path, issue.keys[0]].filter((part) => part !== '').join('.');
    throw refuse(name, 'unknown option');
  }
  throw refuse(path === '' ? 'options' : path, issue?.message ?? 'invalid value');
}

/** Reads a TOML file; without a path only the overrides count. Throws CONFIG. */
export function loadOptions(path: string | undefined, overrides: Overrides = {}): NodeOptions {
  if (path === undefined) return checkOptions({}, overrides);
  const file = findOptionsFile(path);
  return checkOptions(withPaths(readToml(file), file), overrides);
}

/** Of a folder, the file that `init` puts there. */
export const findOptionsFile = (path: string): string =>
  path !== '' && existsSync(`${path}/`) ? join(path, 'node.toml') : path;

/** Options that name a file or folder. */
const PATHS = ['dataDir', 'genesis', 'keys.file', 'keys.grid', 'rpc.tokens', 'console.backups'];

/**
 * Relative paths begin at the folder of the file, so that the node starts the same from everywhere,
 * and goes with its folder. Before, they began where it was started: what is there alone is found.
 */
function withPaths(file: unknown, at: string, prefix = ''): unknown {
  if (!isTable(file)) return file;
  const entries = Object.entries(file).map(([name, value]) => {
    if (isTable(value)) return [name, withPaths(value, at, `${prefix}${name}.`)];
    const isPath = typeof value === 'string' && value !== '' && PATHS.includes(prefix + name);
    if (!isPath || isAbsolute(value)) return [name, value];
    const beside = join(dirname(at), value);
    return [name, existsSync(beside) || !existsSync(value) ? beside : value];
  });
  return Object.fromEntries(entries) as unknown;
}

function readToml(path: string): unknown {
  let content: string;
  try {
    content = readTextFile(path, MAX_FILE_BYTES);
  } catch (cause) {
    const isLarge = cause instanceof ProtocolError;
    throw refuse('file', isLarge ? `${path}: file is too large` : (cause as Error).message);
  }
  try {
    return parse(content);
  } catch (cause) {
    throw refuse('file', `${path}: ${(cause as Error).message.split('\n')[0]}`);
  }
}

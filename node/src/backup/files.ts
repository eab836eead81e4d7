// What a node has that nobody could give it again: key, options, tokens, genesis file, approvals of
// upgrades, invitations. Not among them is what it has signed: it is old in any backup, and a
// validator that believed it might sign twice (consensus 8.4).
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse, stringify } from 'smol-toml';
import { keyFileOf, loadOptions, type NodeOptions } from '../config.js';
import { INVITATIONS_FILE } from '../homes/invitations.js';
import { MACHINE_INVITATIONS } from '../machines/invitations.js';
import { MET_PEERS_FILE } from '../net/metPeers.js';
import { readTextFile, readBoundedFile } from '../../../platform/src/textFile.js';
import { UPGRADES } from '../upgrades/folder.js';
import type { PackedFile } from './pack.js';

/** Names in a backup are those in the folder that `restore` makes, as `busbar init` does. */
export const OPTIONS = 'node.toml';
export const GENESIS = 'genesis.json';
const KEY = 'keys/node.json';
/** Only in backups of earlier releases. */
const BEACON_KEY = 'keys/beacon.json';
const GRID_KEY = 'keys/grid.json';
const TOKENS = 'tokens.json';
export const DATA = 'data';
export const STORE = `${DATA}/store`;
export const PASSWORD = 'password';
export const SNAPSHOT = 'snapshot';

const OF_NODE = [
  OPTIONS,
  GENESIS,
  KEY,
  BEACON_KEY,
  GRID_KEY,
  TOKENS,
  `${DATA}/${INVITATIONS_FILE}`,
  `${DATA}/${MET_PEERS_FILE}`,
];
const OF_UPGRADE = new RegExp(`^${DATA}/${UPGRADES}/[0-9]{1,20}\\.json$`);
const OF_MACHINE = new RegExp(`^${DATA}/${MACHINE_INVITATIONS}/[0-9a-f]{64}\\.json$`);

/** Whether a file of this name belongs into the folder of a node. */
export const isOfNode = (name: string): boolean =>
  OF_NODE.includes(name) || OF_UPGRADE.test(name) || OF_MACHINE.test(name);

const OF_STORE = new RegExp(`^${STORE}/(CURRENT|MANIFEST-[0-9]{1,20}|[0-9]{1,20}\\.(ldb|log))$`);

/** Whether a file of this name holds blocks. */
export const isOfStore = (name: string): boolean => OF_STORE.test(name);

const OF_REGISTER =
  /^register\/(register\.db(-wal)?|erasures\.txt|passwords\.json|sources\/[0-9a-f]{64})$/;
const OF_GROUP = /^register\/sources\/[0-9]{1,20}\.group$/;

/** Whether a file of this name belongs to the member register. */
export const isOfRegister = (name: string): boolean =>
  OF_REGISTER.test(name) || OF_GROUP.test(name);

const tableOf = (value: unknown): Record<string, unknown> =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};

/** The options with the paths that hold after `restore`; as they were written, where they do. */
function optionsText(config: string, { listen }: NodeOptions): string {
  const text = readTextFile(config);
  const file = parse(text);
  const [keys, rpc] = [tableOf(file.keys), tableOf(file.rpc)];
  const isSo =
    file.dataDir === DATA &&
    file.genesis === GENESIS &&
    keys.file === KEY &&
    file.listen === listen &&
    (rpc.tokens === undefined || rpc.tokens === TOKENS);
  if (isSo) return text;
  const tokens = rpc.tokens === undefined ? {} : { rpc: { ...rpc, tokens: TOKENS } };
  const paths = { dataDir: DATA, genesis: GENESIS, keys: { ...keys, file: KEY } };
  return stringify({ ...file, listen, ...paths, ...tokens });
}

/** Where the files lie, by their names in a backup. Some may not exist. */
export function locateNodeFiles(config: string, options: NodeOptions) {
  const { dataDir, genesis = join(dataDir, GENESIS), rpc } = options;
  const beside = [UPGRADES, MACHINE_INVITATIONS]
    .filter((folder) => existsSync(join(dataDir, folder)))
    .flatMap((folder) => readdirSync(join(dataDir, folder)).map((name) => `${folder}/${name}`));
  const places: readonly (readonly [name: string, path: string | undefined])[] = [
    [GENESIS, genesis],
    [KEY, keyFileOf(options)],
    [GRID_KEY, join(dirname(config), GRID_KEY)],
    [TOKENS, rpc.tokens],
    [`${DATA}/${INVITATIONS_FILE}`, join(dataDir, INVITATIONS_FILE)],
    // A centre that is restored at a new address has to dial its neighbours.
    [`${DATA}/${MET_PEERS_FILE}`, options.console && join(dataDir, MET_PEERS_FILE)],
    ...beside.map((name) => [`${DATA}/${name}`, join(dataDir, name)] as const),
  ];
  return places;
}

/** Throws CONFIG, and what reading a file refuses. */
export function filesOfNode(config: string): readonly PackedFile[] {
  const options = loadOptions(config);
  // All at once: a node that runs may write a new one meanwhile.
  const found = locateNodeFiles(config, options).flatMap(([name, path]) =>
    path !== undefined && existsSync(path) && isOfNode(name)
      ? [{ name, from: readBoundedFile(path) }]
      : [],
  );
  const text = optionsText(config, options);
  return [{ name: OPTIONS, from: new TextEncoder().encode(text) }, ...found];
}

// Decides which folder a command works on: the default if none is named, and the community or home
// inside a folder of `busbar run` (docs/first-start.md).
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { findFolders, findRole } from '../../../launcher/src/server/folders.js';
import {
  findDefaultDir,
  findForeignDir,
  findInstalledDir,
  findRunDir,
  PACKAGE_DIR,
} from '../../../launcher/src/setup/defaultDir.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { describeStart } from '../../../operator/src/startAdvice.js';

/** These commands take the folder as it is named, or create it. */
const AS_NAMED: ReadonlySet<string> = new Set([
  'busbar run',
  'busbar demo',
  'busbar dev',
  'busbar restore',
  'home join',
  'home recover',
]);
/** These commands also work without an existing folder, and choose their own default. */
const OWN_DEFAULT: ReadonlySet<string> = new Set(['busbar setup', 'busbar verify']);
/** Where `home join` puts a home, and the default of the commands under `home`. */
const JOINED_HOME = 'home';

/** The community or home in a folder of `busbar run`. Any other folder is returned as it is. */
function enterRunDir(dir: string): string {
  const folders = findFolders(dir);
  const role = existsSync(folders.access) && folders.home !== dir ? findRole(folders) : null;
  if (role === null) return dir;
  return role === 'home' ? folders.home : folders.community;
}

const findHolder = (file: string, dirs: readonly (string | undefined)[]): string | undefined =>
  dirs.find((dir) => dir !== undefined && existsSync(join(dir, file)));

const findNodeDir = (): string | undefined =>
  findHolder('node.toml', [findDefaultDir(), findFolders(findInstalledDir()).community]);

/** BUSBAR_DIR may be meant for a node, so it never overrides a home in one of the usual places. */
function findHomeDir(): string | undefined {
  // An unfinished join has keys but no settings, and must not give way to another home.
  if (existsSync(join(JOINED_HOME, 'keys'))) return JOINED_HOME;
  const others = [process.env.BUSBAR_DIR, findInstalledDir()].flatMap((dir) =>
    dir ? [findFolders(dir).home] : [],
  );
  return findHolder('home.json', [JOINED_HOME, join(findRunDir(), 'home'), ...others]);
}

/** The node or else the home that a command uses if no option names one. */
export function findOwnDir(): string | undefined {
  const { BUSBAR_DIR } = process.env;
  return BUSBAR_DIR ? enterRunDir(BUSBAR_DIR) : (findNodeDir() ?? findHomeDir());
}

const hasOption = (command: Command, flag: string): boolean =>
  command.options.some(({ long }) => long === flag);

function refuseTwoPayers(): void {
  const [node, home] = [findNodeDir(), findHomeDir()];
  if (node === undefined || home === undefined) return;
  throw new ProtocolError(
    'USAGE',
    `this computer has a home and a node: say who pays, with --dir ${home} or --dir ${node}`,
  );
}

/** Returns false if the command was given no folder and none was found. */
function chooseFolder(action: Command): boolean {
  const name = `${action.parent?.name()} ${action.name()}`;
  if (AS_NAMED.has(name) || !hasOption(action, '--dir')) return true;
  const setDefault = (dir: string | undefined): boolean => {
    if (dir !== undefined) action.setOptionValueWithSource('dir', dir, 'default');
    return dir !== undefined;
  };
  if (action.getOptionValueSource('dir') === 'default') return setDefault(findHomeDir());
  // Commander gives an option to the outermost command that declares it, as in `offer list`.
  for (let command: Command | null = action; command !== null; command = command.parent)
    for (const key of ['dir', 'peerDir']) {
      const [value, source] = [command.getOptionValue(key), command.getOptionValueSource(key)];
      if (value !== undefined) command.setOptionValueWithSource(key, enterRunDir(value), source);
    }
  const { rpc, config, dir, node, key } = action.optsWithGlobals();
  if ((rpc ?? config ?? dir ?? node) !== undefined || OWN_DEFAULT.has(name)) return true;
  if (name === 'busbar send' && key === undefined) refuseTwoPayers();
  if (name === 'busbar doctor' && existsSync(findFolders(findInstalledDir()).access))
    return setDefault(findNodeDir() ?? enterRunDir(findInstalledDir()));
  return setDefault(hasOption(action, '--rpc') ? findOwnDir() : findNodeDir());
}

/** Where `busbar demo` keeps its network by default. */
export const DEMO_DIR = 'demo-data';

function describeMissingFolder(): string {
  const foreign = findForeignDir();
  if (foreign === PACKAGE_DIR)
    return `${foreign} belongs to the service: put "sudo -u busbar" before the command.`;
  if (foreign !== undefined)
    return `${foreign} belongs to another user: run the command with "docker exec -u node".`;
  if (findNodeDir() !== undefined)
    return "This computer runs a community's node, and the command is for a household's computer.";
  if (findHomeDir() !== undefined)
    return "This computer runs a home, and the command is for the community's computer.";
  if (existsSync(findFolders(findInstalledDir()).access))
    return 'Founding or joining is not finished on this computer: see the page of busbar run';
  if (existsSync(DEMO_DIR))
    return `For the demo, add --dir ${DEMO_DIR}. It has nodes only while it runs on a terminal.`;
  return 'To found or join a community on this computer, start with: busbar run';
}

/** Gets what to do next, should the command fail with one of `codes`. */
type AdviceListener = (advice: string, codes: readonly ErrorCode[]) => void;

export const followRunFolders = (program: Command, onAdvice: AdviceListener): Command =>
  program.hook('preAction', (_, action) => {
    if (!chooseFolder(action)) return onAdvice(describeMissingFolder(), ['USAGE', 'NOT_FOUND']);
    const { rpc, config, dir } = action.optsWithGlobals();
    const start = (rpc ?? config) === undefined && dir && describeStart(dir, '');
    if (!start) return;
    // A home's commands connect to the community's nodes, not to the home program.
    const advice = existsSync(join(dir, 'home.json'))
      ? "Check your connection, and ask your operator whether the community's computer is running."
      : `If Busbar is not running, start it with ${start}.`;
    onAdvice(advice, ['RPC_UNREACHABLE']);
  });

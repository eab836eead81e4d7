// `busbar setup --restore`: brings a community back from its backup, on a new machine.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { restoreBackup } from '../../../node/src/backup/restore.js';
import { keyFileOf, loadOptions, type NodeOptions } from '../../../node/src/config.js';
import { readGenesisFile } from '../../../node/src/process/process.js';
import { assertKeyUnused } from '../../../node/src/signer/assertUnused.js';
import { openStoredState } from '../../../node/src/start.js';
import { hasStore, withStore } from '../../../node/src/store/stopped.js';
import { allValidators } from '../../../state/src/changes/set.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { ACCOUNTS } from '../../../state/src/schema.js';
import { isSuspended } from '../../../state/src/tx/context.js';
import { World } from '../../../state/src/world.js';
import { openClient } from '../../../operator/src/connection/client.js';
import { writeText } from '../../../formats/src/files/write.js';
import { PROGRAM } from '../../../operator/src/installation.js';
import { formatLocalUrl, formatPublicUrl } from '../office/open.js';
import { restoreRegister } from '../backups/register.js';
import { readKeyInfo } from '../../../operator/src/keys/keyInfo.js';
import { formatSetUp } from './defaultDir.js';
import { editNodeFile, renewHomesAddress } from './nodeFile.js';
import { findFreePorts } from './ports.js';
import { ping } from '../office/reach.js';

/** Marks a restored folder whose node has not yet been told from which height it may sign. */
const RESTORED = 'restore.part';
/** Neighbours' nodes dial again at least once in this time. */
const NEIGHBOURS_MS = 180_000;
const POLL_MS = 200;

/** What the operator should know while a community is restored. */
export type RestoreEvent =
  | { readonly kind: 'register'; readonly file: string; readonly erasureLists: readonly string[] }
  | {
      readonly kind: 'portChanged';
      readonly purpose: string;
      readonly from: number;
      readonly to: number;
    }
  | { readonly kind: 'noBackupFolder'; readonly folder: string }
  | { readonly kind: 'waiting' }
  | { readonly kind: 'nodeError'; readonly logLine: string };

interface Reporter {
  readonly report?: ((event: RestoreEvent) => void) | undefined;
}

export const readOwnGenesis = ({ genesis, dataDir }: NodeOptions): Genesis =>
  readGenesisFile(genesis ?? join(dataDir, 'genesis.json'));

async function checkOldMachineOff(options: NodeOptions): Promise<void> {
  const chainId = toHex(readOwnGenesis(options).chainId);
  for (const url of new Set([formatLocalUrl(options), formatPublicUrl(options)]))
    if ((await ping(url)).chainId === chainId)
      throw new ProtocolError('CONFLICT', `the community still runs at ${url}: stop it first`);
}

/** Keeps the ports where they are free, because neighbours and home programs know them. */
async function adaptToMachine(config: string, { report }: Reporter): Promise<void> {
  const { listen, rpc, homes, console: web } = loadOptions(config);
  const readPort = (address = ''): number => Number(address.split('/')[4] ?? 0);
  const wanted = { peers: readPort(listen), homes: readPort(homes.listen) };
  const ports = await findFreePorts({ ...wanted, rpc: rpc.port, console: web?.port ?? 0 });
  for (const purpose of ['peers', 'homes'] as const)
    if (wanted[purpose] !== 0 && ports[purpose] !== wanted[purpose])
      report?.({ kind: 'portChanged', purpose, from: wanted[purpose], to: ports[purpose] });
  editNodeFile(config, (file) => {
    file.listen = listen.replace(/\d+$/, String(ports.peers));
    file.rpc = { ...file.rpc, port: ports.rpc };
    file.console = { ...file.console, port: ports.console };
    if (file.homes?.listen) file.homes.listen = file.homes.listen.replace(/\d+$/, `${ports.homes}`);
    renewHomesAddress(file);
    if (web?.backups === undefined || existsSync(dirname(web.backups))) return;
    report?.({ kind: 'noBackupFolder', folder: web.backups });
    delete file.console.backups;
  });
}

/** All of it or nothing. Throws NOT_FOUND, FILE_FORMAT, CONFIG, CONFLICT, STORE_DAMAGED. */
export async function restoreCommunity(
  file: string,
  dir: string,
  { erasures, report }: Reporter & { readonly erasures?: string | undefined } = {},
): Promise<void> {
  const finish = async (folder: string): Promise<void> => {
    const config = join(folder, 'node.toml');
    const options = loadOptions(config);
    if (options.console === undefined || !hasStore(options.dataDir)) {
      const why = 'is not the backup of a whole community with its blocks: use busbar restore';
      throw new ProtocolError('FILE_FORMAT', `${file} ${why}`);
    }
    await checkOldMachineOff(options);
    await inspectChain(options);
    const erasureLists = restoreRegister(folder, { file, erasures });
    if (erasureLists !== undefined) report?.({ kind: 'register', file, erasureLists });
    await adaptToMachine(config, { report });
    writeText(join(folder, RESTORED), '', { flush: true });
  };
  await restoreBackup(file, dir, async () => undefined, finish);
}

/** Checks the stored blocks and state of a stopped node, and says who else has the chain. */
function inspectChain(options: NodeOptions) {
  const own = toHex(readKeyInfo(keyFileOf(options)).publicKey);
  return withStore(options.dataDir, async (store) => {
    const { at } = await openStoredState(readOwnGenesis(options), store, { log: { info() {} } });
    for (const _ of store.sheets.checkPages(at.base.sheets));
    const world = new World(at.base);
    const accounts = world.entries(ACCOUNTS).map(({ value }) => value);
    return {
      height: at.parent.height,
      isSoleValidator: allValidators(world).every(({ publicKey }) => toHex(publicKey) === own),
      neighbours: accounts
        .filter((account) => account.role === 'full' && !isSuspended(account, at.parent.timeMs))
        .map(({ publicKey }) => toHex(publicKey)),
    };
  });
}

/**
 * Runs the node, which signs nothing yet, until it has the blocks of all its neighbours: the first
 * to answer may have been off for a week. Returns the keys of those that it lacks after `waitMs`.
 */
async function catchUp(
  config: string,
  neighbours: readonly string[],
  { waitMs, report }: Reporter & { readonly waitMs: number },
) {
  report?.({ kind: 'waiting' });
  const child = spawn(process.execPath, [PROGRAM, 'start', '--config', config], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  createInterface(child.stdout).on('line', (line) => {
    if (line.includes('"level":"error"')) report?.({ kind: 'nodeError', logLine: line });
  });
  const ended = once(child, 'exit');
  const missing = new Set(neighbours);
  const client = openClient({ config });
  const isLevel = async (): Promise<boolean> => {
    const { peers } = await client.call('node_peers', {});
    const { height, syncing } = await client.call('node_status', {});
    // A peer that has not yet said its height is listed with 0.
    for (const peer of peers)
      if (BigInt(peer.height) > BigInt(height.final)) missing.add(peer.publicKey);
      else if (BigInt(peer.height) > 0n) missing.delete(peer.publicKey);
    return !syncing && missing.size === 0;
  };
  try {
    const endMs = performance.now() + waitMs;
    while (performance.now() < endMs) {
      if (child.exitCode !== null || child.signalCode !== null)
        throw new ProtocolError('NOT_READY', 'the node has stopped: see the messages above');
      if (await isLevel().catch(() => false)) return [];
      await setTimeout(POLL_MS);
    }
    return [...missing];
  } finally {
    child.kill();
    await ended;
  }
}

const refuseMissing = (dir: string, missing: number, all: number): ProtocolError =>
  new ProtocolError(
    'NOT_READY',
    `${missing} of ${all} neighbours' nodes have not handed over their blocks: give this machine ` +
      `the old one's address, have them switched on, and run ${formatSetUp(dir)}. With ` +
      '--without-neighbours it continues without them; then remove them under Machines',
  );

export const isRestoreUnfinished = (dir: string): boolean => existsSync(join(dir, RESTORED));

/**
 * A backup does not record what the old node signed later. A sole validator has nobody to learn
 * that from, so the operator's word that the old machine is off takes its place (consensus 8.4).
 * Returns false where there are other validators: then the node waits for them as usual.
 */
export async function finishRestore(
  dir: string,
  withoutNeighbours: boolean,
  { waitMs = NEIGHBOURS_MS, report }: Reporter & { readonly waitMs?: number } = {},
): Promise<boolean> {
  const config = join(dir, 'node.toml');
  const options = loadOptions(config);
  let chain = await inspectChain(options);
  // The neighbours' blocks may admit further neighbours, or promote them.
  const heard = new Set<string>();
  while (chain.isSoleValidator && !withoutNeighbours) {
    const awaited = chain.neighbours.filter((key) => !heard.has(key));
    if (awaited.length === 0) break;
    const silent = await catchUp(config, awaited, { waitMs, report });
    for (const key of awaited) heard.add(key);
    chain = await inspectChain(options);
    const missing = chain.neighbours.filter((key) => silent.includes(key));
    if (chain.isSoleValidator && missing.length > 0)
      throw refuseMissing(dir, missing.length, chain.neighbours.length);
  }
  if (chain.isSoleValidator)
    await assertKeyUnused(options.dataDir, chain.height).catch((error: unknown) => {
      // An interrupted restore has got this far before.
      if (!(error instanceof ProtocolError) || error.code !== 'SIGN_STATE') throw error;
    });
  rmSync(join(dir, RESTORED));
  return chain.isSoleValidator;
}

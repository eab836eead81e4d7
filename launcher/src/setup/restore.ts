// `busbar setup --restore`: brings a community back from its backup, on a new machine.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { present } from '../../../core/src/assert.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { restoreBackup } from '../../../node/src/backup/restore.js';
import { keyFileOf, loadOptions, type NodeOptions } from '../../../node/src/config.js';
import type { RecoveryKeys } from '../../../node/src/registerCopy/sealing.js';
import { createDirectories, replaceFile } from '../../../platform/src/directory.js';
import { readOwnGenesis } from '../../../node/src/process/genesisFile.js';
import { assertKeyUnused } from '../../../node/src/signer/assertUnused.js';
import { openStoredState } from '../../../node/src/start.js';
import { hasStore, withStore } from '../../../node/src/store/stopped.js';
import { allValidators } from '../../../state/src/changes/set.js';
import { ACCOUNTS } from '../../../state/src/schema.js';
import { isSuspended } from '../../../state/src/tx/context.js';
import { World } from '../../../state/src/world.js';
import { openClient } from '../../../operator/src/connection/client.js';
import { writeText } from '../../../formats/src/files/write.js';
import { PROGRAM } from '../../../operator/src/installation.js';
import { findNewestPoint } from '../../../community/src/backups/continuous.js';
import { formatLocalUrl, formatPublicUrl } from '../../../community/src/office/open.js';
import {
  expectEarlierBackups,
  isRestoreUnfinished,
  RESTORED,
} from '../../../community/src/backups/claim.js';
import { isRegisterSound, restoreRegister } from '../../../community/src/backups/register.js';
import { readKeyInfo } from '../../../operator/src/keys/keyInfo.js';
import { formatSetUp } from './defaultDir.js';
import { editNodeFile, renewHomesAddress } from '../../../community/src/office/nodeFile.js';
import { findFreePorts } from './ports.js';
import { ping } from '../../../community/src/office/reach.js';
import { type PublicKey, printAccount } from '../../../core/src/ids.js';
import { locateSeenHeights } from '../../../node/src/backup/seenHeights.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import {
  type BackupFacts,
  findRestoreRecord,
  writeRestoreRecord,
} from '../../../community/src/billing/restoreReport.js';
import { hasRegister } from '../../../community/src/office/openRegister.js';
import { locateRegister, Register } from '../../../community/src/register/database.js';
import { type RestoredChain, readTestimony, type Testimony } from './homeWitnesses.js';
import type { Recovered } from '../../../node/src/backup/recover.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { awaitUnknownPeers, END_WITH_PARENT } from './ownNode.js';
import type { Reporter } from './restoreEvents.js';

/** Neighbours' nodes dial again at least once in this time. */
const NEIGHBOURS_MS = 180_000;
/**
 * A home program that has lost its node tries again every five seconds. The wait ends once every
 * home has reported. Tests set a longer one for a slow machine, or a short one where no home runs.
 */
const HOMES_MS = Number(process.env.BUSBAR_HOMES_WAIT_MS) || 20_000;
const PROOF_MS = 3000;
const STEADY_MS = 3000;
const FINALITY_MS = 10_000;
const POLL_MS = 200;

async function checkOldMachineOff(options: NodeOptions): Promise<void> {
  const chainId = toHex(readOwnGenesis(options).chainId);
  for (const url of new Set([formatLocalUrl(options), formatPublicUrl(options)]))
    if ((await ping(url)).chainId === chainId)
      throw new ExplainedError('CONFLICT', explain('errors.setup.stillRuns', { url }));
}

interface RestoreOptions extends Reporter {
  readonly erasures?: string | undefined;
  /** Those of the recovery code, which an encrypted backup needs. */
  readonly keys?: RecoveryKeys | undefined;
  /** As `renewHomesAddress` takes it. */
  readonly homesHost?: string | null | undefined;
}

/** Keeps the ports where they are free, because neighbours and home programs know them. */
async function adaptToMachine(
  config: string,
  { homesHost, report }: RestoreOptions,
): Promise<void> {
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
    renewHomesAddress(file, homesHost);
    const host = file.homes?.address?.split('/')[2];
    if (host && host !== homes.address?.split('/')[2]) report?.({ kind: 'homesHost', host });
    if (web?.backups === undefined || existsSync(dirname(web.backups))) return;
    report?.({ kind: 'noBackupFolder', folder: web.backups });
    delete file.console.backups;
  });
  expectEarlierBackups(config);
}

/** All of it or nothing. Throws NOT_FOUND, FILE_FORMAT, CONFIG, CONFLICT, STORE_DAMAGED. */
export async function restoreCommunity(
  file: string,
  dir: string,
  { erasures, keys, homesHost, report }: RestoreOptions = {},
): Promise<void> {
  const finish = async (folder: string, recovered: Recovered): Promise<void> => {
    const config = join(folder, 'node.toml');
    const options = loadOptions(config);
    if (options.console === undefined || !hasStore(options.dataDir))
      throw new ExplainedError('FILE_FORMAT', explain('errors.setup.notWhole', { file }));
    await checkOldMachineOff(options);
    await inspectChain(options);
    const facts: BackupFacts = {
      registerMs: recovered.registerMs ?? findBackupMs(folder),
      isRegisterNewest: recovered.isRegisterNewest,
      newer: findNewestPoint(config),
      damaged: recovered.damaged,
      newestHeight: String(recovered.newestHeight),
    };
    const erasureLists = await restoreRegister(folder, { file, erasures });
    if (erasureLists !== undefined) report?.({ kind: 'register', file, erasureLists });
    await adaptToMachine(config, { homesHost, report });
    writeText(join(folder, RESTORED), JSON.stringify(facts), { flush: true });
  };
  const onProgress = (height: bigint): void => report?.({ kind: 'executed', height });
  await restoreBackup(
    { file, keys, isRegisterSound, onProgress },
    dir,
    async () => undefined,
    finish,
  );
}

/** A whole backup enters itself in the register just before it copies it. */
function findBackupMs(folder: string): number | undefined {
  if (!hasRegister(folder)) return undefined;
  const register = new Register(locateRegister(folder).database, Date.now);
  try {
    return register.get<{ ms?: number }>('SELECT max(madeMs) AS ms FROM backups')?.ms;
  } finally {
    register.close();
  }
}

type StoredChain = Awaited<ReturnType<typeof inspectChain>>;

/** Checks the stored blocks and state of a stopped node, and says who else has the chain. */
function inspectChain(options: NodeOptions) {
  const { publicKey } = readKeyInfo(keyFileOf(options));
  const genesis = readOwnGenesis(options);
  return withStore(options.dataDir, async (store) => {
    const { at } = await openStoredState(genesis, store, { log: { info() {} } });
    for (const _ of store.sheets.checkPages(at.base.sheets));
    const world = new World(at.base);
    const accounts = world.entries(ACCOUNTS);
    const listActive = (role: string) =>
      accounts.filter(({ value }) => value.role === role && !isSuspended(value, at.parent.timeMs));
    return {
      chainId: genesis.chainId,
      publicKey: publicKey as PublicKey,
      height: at.parent.height,
      hash: toHex(at.parent.hash),
      timeMs: at.parent.timeMs,
      isSoleValidator: allValidators(world).every((one) => equalBytes(one.publicKey, publicKey)),
      neighbours: listActive('full').map(({ value }) => toHex(value.publicKey)),
      homes: listActive('prosumer').map(({ key }) => printAccount(key)),
    };
  });
}

/** Whether the chain of a stopped node lists a neighbour's machine or another validator. */
export async function hasOtherMachines(dir: string): Promise<boolean> {
  const { isSoleValidator, neighbours } = await inspectChain(loadOptions(join(dir, 'node.toml')));
  return !isSoleValidator || neighbours.length > 0;
}

interface Waiting extends Reporter {
  readonly neighboursMs: number;
  readonly homesMs: number;
  readonly signal: AbortSignal | undefined;
}

/** Waits until every home has reported, and briefly for the proof that follows a higher height. */
async function awaitHomes(dataDir: string, chain: RestoredChain, waiting: Waiting): Promise<void> {
  let endMs = performance.now() + waiting.homesMs;
  while (performance.now() < endMs) {
    waiting.signal?.throwIfAborted();
    const { silentHomes, lost } = readTestimony(dataDir, chain);
    if (silentHomes === 0 && (lost === undefined || lost.provedMs !== undefined)) return;
    if (silentHomes === 0) endMs = Math.min(endMs, performance.now() + PROOF_MS);
    await setTimeout(POLL_MS);
  }
}

/**
 * Runs the node, which signs nothing yet, until it has the blocks of all these neighbours (the
 * first to answer may have been off for a week) and the homes have said which they have seen.
 * Returns the keys of the neighbours that it lacks.
 */
async function catchUp(config: string, chain: StoredChain, waiting: Waiting): Promise<string[]> {
  const { neighboursMs, homesMs, report, signal } = waiting;
  if (chain.neighbours.length > 0) report?.({ kind: 'waiting' });
  const args = ['--import', END_WITH_PARENT, PROGRAM, 'start', '--config', config];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit', 'ipc'] });
  createInterface(present(child.stdout, 'it is a pipe')).on('line', (line) => {
    if (line.includes('"level":"error"')) report?.({ kind: 'nodeError', logLine: line });
  });
  const ended = once(child, 'exit');
  const missing = new Set(chain.neighbours);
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
    const endMs = performance.now() + neighboursMs;
    while (!(await isLevel().catch(() => false))) {
      signal?.throwIfAborted();
      if (child.exitCode !== null || child.signalCode !== null)
        throw new ProtocolError('NOT_READY', 'the node has stopped: see the messages above');
      if (performance.now() > endMs && missing.size > 0) return [...missing];
      if (performance.now() > endMs) {
        const command = formatSetUp(dirname(config));
        throw new ExplainedError('NOT_READY', explain('errors.setup.stillFetching', { command }));
      }
      await setTimeout(POLL_MS);
    }
    await awaitUnknownPeers(client);
    if (chain.homes.length > 0) report?.({ kind: 'askingHomes', seconds: homesMs / 1000 });
    const height = BigInt((await client.call('node_status', {})).height.final);
    await awaitHomes(loadOptions(config).dataDir, { ...chain, height }, waiting);
    return [];
  } finally {
    child.kill();
    await ended;
  }
}

const refuseMissing = (dir: string, missing: number, all: number): ProtocolError =>
  new ExplainedError(
    'NOT_READY',
    explain('errors.setup.neighboursMissing', { missing, all, command: formatSetUp(dir) }),
    { remedy: 'without-neighbours' },
  );

function refuseLoss(dir: string, chain: StoredChain, lost: NonNullable<Testimony['lost']>) {
  const [height, { homes, provedMs }] = [String(lost.height), lost];
  const ofHomes = provedMs === undefined ? 'errors.setup.lossReported' : 'errors.setup.lossProved';
  const evidence =
    homes > 0
      ? explain(ofHomes, { homes, height })
      : explain('errors.setup.lossInBackup', { height });
  const values = { height: String(chain.height), evidence, dir, command: formatSetUp(dir) };
  return new ExplainedError('CONFLICT', explain('errors.setup.loss', values), {
    remedy: 'accept-loss',
  });
}

export { isRestoreUnfinished };

/** What an unfinished restore remembers. */
interface RestoreFacts extends BackupFacts {
  /** A recovery code has found no copy, and the operator has not yet chosen to go on without. */
  readonly awaitsCopy?: boolean;
}

export const updateRestoreFacts = (dir: string, facts: RestoreFacts): void =>
  replaceFile(join(dir, RESTORED), JSON.stringify({ ...readBackupFacts(dir), ...facts }));

const refuseWithoutCopy = (dir: string): ProtocolError =>
  new ExplainedError(
    'NOT_READY',
    explain('errors.setup.copyMissing', { command: formatSetUp(dir) }),
    { remedy: 'without-neighbours' },
  );

const readBackupFacts = (dir: string): RestoreFacts =>
  JSON.parse(readTextFile(join(dir, RESTORED)) || '{}') as RestoreFacts;

/** Notes for the restore's report that the register is a recovery copy made at `registerMs`. */
export function recordRegisterCopy(dir: string, registerMs: number): void {
  const facts = { registerMs, isRegisterNewest: false, isRegisterCopy: true };
  if (isRestoreUnfinished(dir)) updateRestoreFacts(dir, facts);
  else writeRestoreRecord(dir, { ...findRestoreRecord(dir), ...facts, restoredMs: Date.now() });
}

export interface FinishOptions extends Reporter {
  /** Signs heights again that homes have seen. */
  readonly acceptsLoss?: boolean | undefined;
  /** `takeNewerCopy` has already waited for neighbours that the backup does not know. */
  readonly hasListened?: boolean;
  /** For neighbours. */
  readonly waitMs?: number;
  readonly homesMs?: number | undefined;
  /** Ends the restore while it is still unfinished. */
  readonly signal?: AbortSignal;
}

/** Returns the chain once no neighbour has more of it. Throws NOT_READY. */
async function askOthers(dir: string, withoutNeighbours: boolean, given: FinishOptions) {
  const { waitMs = NEIGHBOURS_MS, homesMs = HOMES_MS, hasListened, report, signal } = given;
  const config = join(dir, 'node.toml');
  const options = loadOptions(config);
  let chain = await inspectChain(options);
  // The neighbours' blocks may admit further neighbours and homes, or promote neighbours.
  const asked = new Set<string>();
  // The first round also listens for neighbours that the backup does not know.
  for (let listens = !withoutNeighbours && !hasListened; chain.isSoleValidator; listens = false) {
    const isNew = (key: string): boolean => !asked.has(key);
    const neighbours = withoutNeighbours ? [] : chain.neighbours.filter(isNew);
    const homes = options.homes.listen === undefined ? [] : chain.homes.filter(isNew);
    if (neighbours.length + homes.length === 0 && !listens) break;
    createDirectories(locateSeenHeights(options.dataDir));
    const waiting = { neighboursMs: waitMs, homesMs, report, signal };
    const silent = await catchUp(config, { ...chain, neighbours, homes }, waiting);
    for (const key of [...neighbours, ...homes]) asked.add(key);
    chain = await inspectChain(options);
    const missing = chain.neighbours.filter((key) => silent.includes(key));
    if (chain.isSoleValidator && missing.length > 0 && !withoutNeighbours)
      throw refuseMissing(dir, missing.length, chain.neighbours.length);
  }
  return chain;
}

/** A damaged backup can know of blocks that it no longer holds. */
function addBackupLoss(testimony: Testimony, chain: StoredChain, facts: BackupFacts): Testimony {
  const height = BigInt(facts.newestHeight ?? 0);
  if (height <= (testimony.lost?.height ?? chain.height)) return testimony;
  return { ...testimony, lost: { height, homes: 0, provedMs: undefined } };
}

function describeBlocks(chain: StoredChain, testimony: Testimony, withoutNeighbours: boolean) {
  const { lost, silentHomes } = testimony;
  const silent = silentHomes + (withoutNeighbours ? chain.neighbours.length : 0);
  return {
    height: String(chain.height),
    hash: chain.hash,
    timeMs: String(chain.timeMs),
    isWitnessed: chain.homes.length + chain.neighbours.length > silent,
    silent,
    ...(lost && { lost: { height: String(lost.height), timeMs: lost.provedMs?.toString() } }),
  };
}

/**
 * A backup may not record what the old node signed last. A sole validator asks neighbours and
 * homes, and beyond that takes the operator's word that the old machine is off (consensus 8.4).
 * Returns false where there are other validators: then the node waits for them as usual. Throws
 * NOT_READY for missing neighbours, and CONFLICT where homes have seen blocks that nobody has.
 */
export async function finishRestore(
  dir: string,
  withoutNeighbours: boolean,
  options: FinishOptions = {},
): Promise<boolean> {
  const { dataDir } = loadOptions(join(dir, 'node.toml'));
  if (withoutNeighbours) updateRestoreFacts(dir, { awaitsCopy: false });
  if (readBackupFacts(dir).awaitsCopy) throw refuseWithoutCopy(dir);
  const chain = await askOthers(dir, withoutNeighbours, options);
  options.signal?.throwIfAborted();
  // Earlier releases left this file empty.
  const facts = readBackupFacts(dir);
  const testimony = addBackupLoss(readTestimony(dataDir, chain), chain, facts);
  if (chain.isSoleValidator && testimony.lost !== undefined && options.acceptsLoss !== true)
    throw refuseLoss(dir, chain, testimony.lost);
  writeRestoreRecord(dir, {
    ...facts,
    restoredMs: Date.now(),
    ...(chain.isSoleValidator && { blocks: describeBlocks(chain, testimony, withoutNeighbours) }),
  });
  if (chain.isSoleValidator)
    await assertKeyUnused(dataDir, chain.height).catch((error: unknown) => {
      // An interrupted restore has got this far before.
      if (!(error instanceof ProtocolError) || error.code !== 'SIGN_STATE') throw error;
    });
  rmSync(join(dir, RESTORED));
  rmSync(locateSeenHeights(dataDir), { recursive: true, force: true });
  return chain.isSoleValidator;
}

/** Why no block can become final on a node that has just started; empty if blocks can. */
export async function listFinalityObstacles(
  client: RpcClient,
): Promise<readonly { code: string; detail: string }[]> {
  const { validators } = await client.call('chain_validators', {});
  // A node notices only after a moment that too few validators can vote.
  const steadyMs = validators.length > 1 ? STEADY_MS : 0;
  const endMs = performance.now() + FINALITY_MS;
  for (let blockedMs = performance.now(); ; await setTimeout(POLL_MS)) {
    const { trouble } = await client.call('node_status', {});
    const { blocked, causes } = await client.call('node_why', {});
    if (!blocked && trouble === undefined) {
      if (performance.now() - blockedMs >= steadyMs) return [];
      continue;
    }
    blockedMs = performance.now();
    if (blockedMs < endMs) continue;
    // The other causes only follow from an unconfirmed date.
    const ofClock = causes.filter(({ code }) => code === 'CLOCK_UNCONFIRMED');
    if (ofClock.length > 0) return ofClock;
    return causes.length > 0 ? causes : [{ code: 'NOT_READY', detail: `this node is ${trouble}` }];
  }
}

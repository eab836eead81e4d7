// `busbar setup`: creates or restores a community, starts it and opens its console. Every step can
// be repeated.
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { loadOptions } from '../../../node/src/config.js';
import { readOwnGenesis } from '../../../node/src/process/genesisFile.js';
import { backUpIfDue, listBackups } from '../../../community/src/backups/backUp.js';
import { showPage } from '../../../operator/src/connection/showPage.js';
import { createSignUpLink, listOperators } from '../../../community/src/access/operators.js';
import { shipped } from '../../../operator/src/installation.js';
import { formatLocalUrl, openOffice } from '../../../community/src/office/open.js';
import { printDiagnostic, printJson } from '../../../platform/src/print.js';
import { readCommunity } from '../../../community/src/register/community.js';
import { passwordGiven } from '../../../operator/src/keys/keystore.js';
import { parseHost, parseUrl } from '../../../launcher/src/setup/answers.js';
import {
  checkUnused,
  createCommunity,
  finishSetUp,
  type NewCommunity,
} from '../../../launcher/src/setup/create.js';
import { findDefaultDir, formatSetUp } from '../../../launcher/src/setup/defaultDir.js';
import { editNodeFile, renewHomesAddress } from '../../../community/src/office/nodeFile.js';
import { ANY_PORTS, findFreePorts, USUAL_PORTS } from '../../../launcher/src/setup/ports.js';
import { createFirstCode, readOptionalCode } from '../../../community/src/recovery/code.js';
import { takeNewerCopy } from '../../../launcher/src/setup/takeCopy.js';
import { askAnswers, askYesOrNo, canAsk, type GivenAnswers } from './questions.js';
import { checkReach, ping } from '../../../community/src/office/reach.js';
import { repairNodeFiles } from '../../../community/src/backups/nodeFiles.js';
import { applyBackups, checkNewBackups } from './backups.js';
import { printReport, type SetUpReport } from './report.js';
import {
  finishRestore,
  isRestoreUnfinished,
  restoreCommunity,
} from '../../../launcher/src/setup/restore.js';
import { runNodes } from '../../../launcher/src/setup/runNodes.js';
import { describeService, type Service } from '../../../launcher/src/setup/service.js';
import { OTHER_VALIDATORS, printRestoreEvent, readRestoreOutcome } from './restoreMessages.js';
import { belongsToRun } from '../../../operator/src/startAdvice.js';

export interface SetUpOptions
  extends GivenAnswers,
    Pick<NewCommunity, 'language' | 'from' | 'url' | 'host'> {
  readonly backups?: string | undefined;
  readonly dir?: string;
  readonly interval?: number;
  readonly port?: number;
  readonly service?: boolean;
  readonly restore?: string;
  readonly erasures?: string;
  readonly recoveryCode?: string;
  readonly oldMachineOff?: boolean;
  readonly withoutNeighbours?: boolean;
  readonly acceptLoss?: boolean;
  readonly open: boolean;
  readonly json?: boolean;
}

const BACKUP_PAGE = 'docs/operators/backup.md';
const START_MS = 180_000;
const SLOW_START_MS = 60_000;
const POLL_MS = 100;
/** Sockets of a library may linger after the node has stopped. */
const EXIT_MS = 200;
/** The options that only a new community takes. */
export const FOUNDING = [
  ...['name', 'country', 'zone', 'market', 'price', 'feedIn', 'retail'],
  ...['currency', 'language', 'interval', 'from', 'port', 'host', 'feeder'],
] as const as readonly (keyof SetUpOptions)[];

async function create(dir: string, options: SetUpOptions): Promise<void> {
  checkUnused(dir);
  const answers = await askAnswers(options);
  const { port } = options;
  // With port 0 all ports are chosen at random, so that several setups can run at once.
  const wanted = port === 0 ? ANY_PORTS : { ...USUAL_PORTS, console: port ?? USUAL_PORTS.console };
  const ports = await findFreePorts(wanted, parseHost(options.host));
  if (port && ports.console !== port)
    throw new ProtocolError('CONFIG', `--port: ${port} is in use or not allowed: choose another`);
  await createCommunity({
    ...options,
    ...answers,
    dir,
    ports,
    intervalMinutes: options.interval,
  }).catch(nameInterval);
}

/** The genesis file's name for the interval means nothing to who typed the option. */
function nameInterval(error: unknown): never {
  if (!(error instanceof ProtocolError) || error.data.name !== 'periodMs') throw error;
  throw new ProtocolError(error.code, `choose another --interval: ${error.message}`, error.data);
}

async function restore(dir: string, file: string, options: SetUpOptions): Promise<void> {
  if (existsSync(join(dir, 'node.toml'))) {
    const verb = isRestoreUnfinished(dir) ? 'finish its restore' : 'start it';
    const advice = `${verb} with ${formatSetUp(dir)}, or restore into a new folder with --dir`;
    throw new ProtocolError('CONFLICT', `${dir} already holds a community: ${advice}`);
  }
  const question = 'Is the old machine off, and will it never run this community again?';
  if (!(options.oldMachineOff ?? (await askYesOrNo('--old-machine-off', question, 'no'))))
    throw new ProtocolError(
      'USAGE',
      'nothing was restored: one key must never run on two machines',
    );
  printDiagnostic('Restoring the backup and checking its blocks.');
  const keys = readOptionalCode(options.recoveryCode);
  await restoreCommunity(file, dir, {
    erasures: options.erasures,
    keys,
    report: printRestoreEvent,
  });
}

/** Returns whether the public address has changed, which a running node must be restarted for. */
function applyUrl(config: string, { url }: SetUpOptions): boolean {
  return editNodeFile(config, (file) => {
    if (url === undefined || file.console?.url === parseUrl(url)) return;
    file.console = { ...file.console, url: parseUrl(url) };
    renewHomesAddress(file);
  });
}

async function prepareFolder(dir: string, options: SetUpOptions): Promise<SetUpReport['origin']> {
  const config = join(dir, 'node.toml');
  if (options.url !== undefined) parseUrl(options.url);
  if (options.erasures !== undefined && options.restore === undefined)
    throw new ProtocolError('USAGE', '--erasures applies only together with --restore');
  const keys = readOptionalCode(options.recoveryCode);
  if (options.restore === undefined && !existsSync(config)) {
    checkNewBackups(options);
    await create(dir, options);
    return 'created';
  }
  if (options.restore !== undefined) await restore(dir, options.restore, options);
  repairNodeFiles(dir);
  if (loadOptions(config).console === undefined)
    throw new ProtocolError('CONFLICT', `${dir} holds a node without a console: use busbar start`);
  const ignored = FOUNDING.filter((name) => options[name] !== undefined).map(
    (name) => `--${name.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`)}`,
  );
  if (ignored.length > 0)
    printDiagnostic(`Ignored, because only a new community takes them: ${ignored.join(', ')}.`);
  if (!isRestoreUnfinished(dir)) return 'existing';
  await takeNewerCopy(dir, keys, { report: printRestoreEvent });
  const wish = { acceptsLoss: options.acceptLoss, report: printRestoreEvent };
  if (!(await finishRestore(dir, options.withoutNeighbours === true, wish)))
    printDiagnostic(`${OTHER_VALIDATORS}: see ${shipped(BACKUP_PAGE)}`);
  return 'restored';
}

export async function wantsService(
  service: Service,
  { service: given, dir }: SetUpOptions & { readonly dir: string },
): Promise<boolean> {
  if (given !== undefined) return given;
  if (!service.isAvailable()) return false;
  if (service.isInstalled()) return true;
  // A second service would compete with `busbar run` for the folder.
  if (belongsToRun(dir)) return false;
  const question = 'Install a service that keeps the community running, also after a restart?';
  return canAsk() && askYesOrNo('--service', question, 'yes');
}

export async function waitUntilUp(isUp: () => Promise<boolean>, log: string): Promise<void> {
  const endMs = performance.now() + START_MS;
  while (!(await isUp())) {
    if (performance.now() > endMs)
      throw new ProtocolError('NOT_READY', `the community did not start: see ${log}`);
    await pause(POLL_MS);
  }
}

/** For a node in this process, which reports its own failure. Giving up would stop it. */
export async function awaitOwnNode(isUp: () => Promise<boolean>): Promise<void> {
  for (let noteMs = performance.now() + SLOW_START_MS; !(await isUp()); await pause(POLL_MS)) {
    if (performance.now() < noteMs) continue;
    printDiagnostic('The community is still starting. Ctrl-C stops it.');
    noteMs += SLOW_START_MS;
  }
}

/** What needs the running node. */
function finish(dir: string, origin: SetUpReport['origin']) {
  const kept = join(dir, 'password');
  return openOffice({ dir, ...(existsSync(kept) && { passwordFile: kept }) }, async (office) => {
    const { register, client, config } = office;
    await finishSetUp(office);
    const recoveryCode = createFirstCode(register) ?? null;
    await backUpIfDue(office).catch((error: unknown) => {
      if (!(error instanceof ProtocolError)) throw error;
      const advice =
        error.data?.kind === 'registerDamaged' ? '' : ' Name another folder with --backups.';
      printDiagnostic(`No backup was made: ${error.message}.${advice}`);
    });
    const url = formatLocalUrl(loadOptions(config));
    const isSignUp = listOperators(register).length === 0;
    const { chainId, money, markets, name } = await client.call('chain_parameters', {});
    const { validators } = await client.call('chain_validators', {});
    const { folder, isOnSameDisk } = listBackups(office);
    const community = readCommunity(register);
    const { causes, blocked } = await client.call('node_why', {});
    const clock = causes.find(({ code }) => code === 'CLOCK_UNCONFIRMED' || code === 'CHAIN_AHEAD');
    return {
      dir,
      chainId,
      name: community.name || name,
      zone: community.zone,
      currency: money.currency,
      market: markets[0]?.mechanism ?? '',
      intervalMinutes: Number(markets[0]?.periodMs ?? 0) / 60_000,
      validators: validators.length,
      isSignUp,
      recoveryCode,
      console: isSignUp ? createSignUpLink(register, url) : `${url}console/`,
      backups: { folder, isOnSameDisk },
      reach: await checkReach(office),
      ...(clock !== undefined && { clock: { problem: clock.detail, isBlocked: blocked } }),
      ...(origin === 'restored' && { restore: await readRestoreOutcome(office) }),
    };
  });
}

/**
 * Without a service it returns only once the node has stopped. `isRecovered`: the folder's register
 * has just been taken from a recovery copy, so the report says what that lacks.
 */
export async function runSetUp(options: SetUpOptions, { isRecovered = false } = {}): Promise<void> {
  const dir = resolve(options.dir ?? findDefaultDir());
  const config = join(dir, 'node.toml');
  const service = describeService(dir);
  if (options.service === true && !service.isAvailable())
    throw new ProtocolError('CONFIG', 'neither systemd nor launchd answers: use --no-service');
  const found = await prepareFolder(dir, options);
  const origin = isRecovered ? 'restored' : found;
  const hasMoved = applyUrl(config, options);
  const firstCode = await applyBackups(config, options);
  const node = loadOptions(config);
  const chainId = toHex(readOwnGenesis(node).chainId);
  const isUp = async (): Promise<boolean> => (await ping(formatLocalUrl(node))).chainId === chainId;
  const report = async (runs: SetUpReport['runs']): Promise<void> => {
    const { name, log, removal } = service;
    const about = runs === 'service' ? { name, log, removal } : null;
    const result = { ...(await finish(dir, origin)), origin, runs, service: about };
    result.recoveryCode ??= firstCode ?? null;
    if (options.json === true) printJson(result);
    else printReport(result);
    const open = options.open && options.json !== true;
    await showPage(result.console, { open, file: join(dir, 'console.html') });
  };
  const wasUp = await isUp();
  if (wasUp && (!service.isInstalled() || options.service === false)) {
    if (hasMoved || options.service === true)
      printDiagnostic('To apply the change, stop the community and repeat this command.');
    return report('elsewhere');
  }
  if (wasUp && service.isAvailable()) service.refresh();
  if (wasUp && !hasMoved && options.service !== true) return report('service');
  if (await wantsService(service, { ...options, dir })) {
    for (const warning of service.install()) printDiagnostic(warning);
    printDiagnostic('Waiting for the service to start.');
    await waitUntilUp(isUp, service.log);
    return report('service');
  }
  await runInForeground(config, async () => {
    await awaitOwnNode(isUp);
    await report('foreground');
  });
}

/** The node logs to stderr, because stdout belongs to the report. */
export async function runInForeground(
  config: string,
  whileRunning: () => Promise<void>,
): Promise<void> {
  const hasOwnPassword = existsSync(join(config, '..', 'password'));
  const running = runNodes([config], {
    password: hasOwnPassword ? undefined : passwordGiven({}),
    overrides: { logLevel: 'warn' },
    logTo: process.stderr,
  });
  try {
    // A status means that the node stopped before the report; 0 is Ctrl-C.
    if (await Promise.race([running, whileRunning()]))
      throw new ProtocolError('NOT_READY', 'the node has stopped: see the messages above');
    process.exitCode = await running;
  } finally {
    // After a failure the node is still running; its store is made to survive a sudden end.
    setTimeout(() => process.exit(), EXIT_MS).unref();
  }
}

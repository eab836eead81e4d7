// `busbar run` (docs/first-start.md): one address for the first start and, later, for the role.
import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS } from '../../../core/src/time.js';
import { makeFolder, readIfThere, writeDurably } from '../../../home/src/folder/durable.js';
import { isNear, ownAddresses, ownName } from '../../../home/src/phones/address.js';
import { fingerprintOf, type Identity, identityFor } from '../../../home/src/phones/certificate.js';
import { hold } from '../../../home/src/serve/door.js';
import { untilSignal } from '../../../operator/src/signals.js';
import { Browsers } from './browsers.js';
import { isKnownHost } from './caller.js';
import { type Folders, findFolders, findRole } from './folders.js';
import { resume } from './requests.js';
import { describeProblem } from './respond.js';
import { createListener, type RouterParts } from './router.js';
import { Runner } from './runner.js';
import { createIngressServer, createMainServer, listen } from './servers.js';
import { SignInCode } from './signInCode.js';
import type { FirstStart, Launcher } from './steps.js';

export interface LauncherOptions {
  readonly dir: string;
  /** An IPv4 address. */
  readonly host: string;
  readonly port: number;
  /** In lower case. */
  readonly allowedHosts: readonly string[];
  readonly allowsPublic: boolean;
  readonly ingressPort: number | undefined;
  readonly password: string | undefined;
  readonly log: (text: string) => void;
  readonly loadFirstStart: () => Promise<FirstStart>;
}

/** The address from which Home Assistant's Supervisor connects to add-ons. */
const INGRESS_GATEWAY = '172.30.32.2';
const ALL = '0.0.0.0';
/** Files of Docker and Podman. */
const CONTAINER_MARKS = ['/.dockerenv', '/run/.containerenv'];
/** Home Assistant's own name in the home network, unless its owner has changed it. */
const HOME_ASSISTANT = 'homeassistant.local';

const isInContainer = (): boolean => CONTAINER_MARKS.some((path) => existsSync(path));

/** The names by which other devices may reach the launcher, the likeliest first. */
function listOwnHosts({ host, ingressPort }: LauncherOptions): readonly string[] {
  const outer = ingressPort === undefined ? [] : [HOME_ASSISTANT];
  if (host !== ALL) return host.startsWith('127.') ? outer : [...outer, host];
  return [...outer, ...ownAddresses(), ownName()].filter((one) => one !== undefined);
}

/** Once browsers know it, a new address is no reason for a new certificate. */
async function loadIdentity(options: LauncherOptions, access: string, isKnown: boolean) {
  const { allowedHosts } = options;
  const machine = /^[\w.-]+$/.test(hostname()) ? [hostname().toLowerCase()] : [];
  const names = [...allowedHosts, ...listOwnHosts(options), ...machine, 'localhost', '127.0.0.1'];
  const identity = await identityFor(join(access, 'tls.pem'), {
    names: [...new Set(names)],
    isKnown,
    required: allowedHosts,
    nowMs: Date.now(),
  });
  const file = join(access, 'certificate.pem');
  if (readIfThere(file) !== identity.cert) writeDurably(file, identity.cert);
  return identity;
}

function logAddresses(options: LauncherOptions, port: number, identity: Identity): void {
  const { log, allowedHosts } = options;
  for (const name of [...allowedHosts, ...listOwnHosts(options)])
    log(`Open https://${name}:${port}/start/ in a browser on your network.`);
  if (isInContainer())
    log("From outside this container, use its host's address and the port that you published.");
  if (options.host === ALL || options.host === '127.0.0.1')
    log(`Open http://localhost:${port}/start/ in a browser on this machine.`);
  log('Over https, the browser warns that nobody vouches for the certificate. Continue if its');
  log(`SHA-256 fingerprint begins with ${fingerprintOf(identity)}.`);
}

async function openIngress(options: LauncherOptions, parts: RouterParts): Promise<void> {
  const { host, ingressPort, log } = options;
  if (ingressPort === undefined) return;
  const gateway = process.env.BUSBAR_INGRESS_GATEWAY ?? INGRESS_GATEWAY;
  const listener = createListener(parts, true);
  const server = createIngressServer({ listener, admits: (address) => address === gateway });
  const port = await listen(server, { host, port: ingressPort }, '--ingress');
  log(`Open Busbar in Home Assistant, which reaches it on port ${port}.`);
}

/** Throws STORE_LOCKED, STORE_WRITE. */
async function lockFolder(dir: string, access: string): Promise<void> {
  makeFolder(access);
  const taken = new ProtocolError(
    'STORE_LOCKED',
    `Busbar is already running in ${dir}: stop it first, or choose another folder with --dir`,
  );
  await hold(createServer().unref(), join(access, 'running.sock'), taken);
}

function createLauncher(options: LauncherOptions, folders: Folders, runner: Runner): Launcher {
  const { host, port, password, log, ingressPort } = options;
  return {
    folders,
    host,
    port,
    password,
    log,
    isInContainer: ingressPort !== undefined || isInContainer(),
    findRole: () => findRole(folders),
    isRunning: () => runner.running !== undefined,
    startRole: () => runner.start(),
    setRoleAside: () => runner.setAside(),
  };
}

/**
 * Resolves with the exit status, after a signal or a fatal error; the caller then ends the process.
 * Throws STORE_LOCKED, STORE_WRITE, CONFIG.
 */
export async function runLauncher(options: LauncherOptions): Promise<number> {
  const { dir, password, log, allowedHosts, loadFirstStart } = options;
  const signalled = untilSignal();
  const folders = findFolders(dir);
  await lockFolder(dir, folders.access);
  const browsers = new Browsers(join(folders.access, 'browsers.json'), () =>
    log('The list of signed-in browsers is damaged: sign in again.'),
  );
  let identity = await loadIdentity(options, folders.access, browsers.isClaimed);
  let port = options.port;
  let usedAddress: string | undefined;
  const locate = () => {
    const [name] = [...allowedHosts, ...listOwnHosts(options)];
    const address = usedAddress ?? (name && `https://${name}:${port}`);
    return address ? { address, fingerprint: fingerprintOf(identity) } : undefined;
  };
  let exit!: (status: number) => void;
  const exited = new Promise<number>((resolve) => {
    exit = resolve;
  });
  const isAddOn = options.ingressPort !== undefined;
  const retry = (): Promise<void> => resume(parts);
  const runner = new Runner({ folders, password, isAddOn, log, locate }, { exit, retry });
  const parts: RouterParts = {
    launcher: createLauncher(options, folders, runner),
    runner,
    browsers,
    code: new SignInCode(log),
    loadFirstStart,
    allowedHosts,
    readCertificate: () => identity.cert,
    describeAddress() {
      const address = locate()?.address;
      if (address === undefined) return 'none';
      const isNamed = usedAddress !== undefined || allowedHosts.length > 0 || isAddOn;
      return isNamed || !isInContainer() ? encodeURI(address) : 'unknown';
    },
    onSignedIn({ host: used, hostName, isIngress, isLocal }) {
      if (isLocal || !isKnownHost(hostName, allowedHosts)) return;
      usedAddress = `https://${isIngress ? `${hostName}:${port}` : used}`;
    },
  };
  const admits = (address: string): boolean => options.allowsPublic || isNear(address);
  const main = createMainServer({ listener: createListener(parts, false), admits }, identity);
  port = await listen(main.server, options, '--port');
  await openIngress(options, parts);
  logAddresses(options, port, identity);
  if (!browsers.isClaimed) parts.code.writeToLog(Infinity);
  const renew = async (): Promise<void> => {
    identity = await loadIdentity(options, folders.access, true);
    main.setIdentity(identity);
  };
  // This timer also keeps the process alive.
  setInterval(() => renew().catch((error) => log(describeProblem(error, log).message)), DAY_MS);
  if (!runner.holdBackCrashLoop()) void resume(parts);
  return Promise.race([exited, signalled.then(() => runner.stop())]);
}

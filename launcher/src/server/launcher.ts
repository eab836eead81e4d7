// `busbar run` (docs/first-start.md): one address for the first start and, later, for the role.
import { createServer } from 'node:http';
import { isIPv6 } from 'node:net';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { makeFolder, readIfThere, writeDurably } from '../../../home/src/folder/durable.js';
import {
  isInOwnNetwork,
  listIpv6Addresses,
  ownAddresses,
  ownName,
} from '../../../home/src/phones/address.js';
import {
  fingerprintOf,
  type Identity,
  identityFor,
  watchCertificate,
} from '../../../home/src/phones/certificate.js';
import { hold } from '../../../home/src/serve/door.js';
import { explain } from '../../../messages/src/explanation.js';
import { untilSignal } from '../../../operator/src/signals.js';
import { isInContainer } from '../../../platform/src/container.js';
import { Browsers } from './browsers.js';
import { isKnownHost } from './caller.js';
import { type Folders, findFolders, findRole } from './folders.js';
import { createRefusalLog } from './refusal.js';
import { resume } from './requests.js';
import { describeProblem } from './respond.js';
import { createListener, type RouterParts } from './router.js';
import { Runner } from './runner.js';
import { createIngressServer, createMainServer, listen } from './servers.js';
import { SignInCode } from './signInCode.js';
import type { FirstStart, Launcher } from './steps.js';

export interface LauncherOptions {
  readonly dir: string;
  /** An IPv4 address, or `::` for all addresses of both IP versions. */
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
const ALL_IPV4 = '0.0.0.0';
const ALL = '::';
/** Home Assistant's own name in the home network, unless its owner has changed it. */
const HOME_ASSISTANT = 'homeassistant.local';

const formatOrigin = (name: string, port: number): string =>
  `https://${isIPv6(name) ? `[${name}]` : name}:${port}`;

/** `::` concerns the pages' port alone. */
const findIpv4Host = ({ host }: LauncherOptions): string => (host === ALL ? ALL_IPV4 : host);

/** The address at which a program on this machine reaches the launcher. */
const findLocalHost = (options: LauncherOptions): string =>
  findIpv4Host(options) === ALL_IPV4 ? '127.0.0.1' : options.host;

/** The names by which other devices may reach the launcher, the likeliest first. */
function listOwnHosts({ host, ingressPort }: LauncherOptions): readonly string[] {
  const outer = ingressPort === undefined ? [] : [HOME_ASSISTANT];
  if (host !== ALL && host !== ALL_IPV4) return host.startsWith('127.') ? outer : [...outer, host];
  const ipv6 = host === ALL ? listIpv6Addresses() : [];
  return [...outer, ...ownAddresses(), ownName(), ...ipv6].filter((one) => one !== undefined);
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
    onReplaced: (details) => options.log(`The certificate was replaced: ${details}.`),
  });
  const file = join(access, 'certificate.pem');
  if (readIfThere(file) !== identity.cert) writeDurably(file, identity.cert);
  return identity;
}

function logAddresses(options: LauncherOptions, port: number, identity: Identity): void {
  const { log, allowedHosts } = options;
  for (const name of [...allowedHosts, ...listOwnHosts(options)])
    log(`Open ${formatOrigin(name, port)}/start/ in a browser on your network.`);
  if (isInContainer())
    log("From outside this container, use its host's address and the port that you published.");
  if (options.host === ALL_IPV4 && ownAddresses().length === 0 && listIpv6Addresses().length > 0)
    log('This machine has no private IPv4 address. For IPv6, start Busbar with "--host ::".');
  if (findLocalHost(options) === '127.0.0.1')
    log(`Open http://localhost:${port}/start/ in a browser on this machine.`);
  log('Over https, the browser warns that nobody vouches for the certificate. Continue if its');
  log(`SHA-256 fingerprint begins with ${fingerprintOf(identity)}.`);
}

async function openIngress(options: LauncherOptions, parts: RouterParts): Promise<void> {
  const { ingressPort, log } = options;
  if (ingressPort === undefined) return;
  const gateway = process.env.BUSBAR_INGRESS_GATEWAY ?? INGRESS_GATEWAY;
  const listener = createListener(parts, true);
  const server = createIngressServer({ listener, admits: (address) => address === gateway });
  const port = await listen(
    server,
    { host: findIpv4Host(options), port: ingressPort },
    '--ingress',
  );
  log(`Open Busbar in Home Assistant, which reaches it on port ${port}.`);
}

const createAdmission =
  ({ allowsPublic }: LauncherOptions, { logRefusal }: RouterParts) =>
  (address: string): boolean => {
    if (allowsPublic || isInOwnNetwork(address)) return true;
    // A connection that has already closed has no address.
    if (address !== '') logRefusal(explain('errors.launcher.outside', { address }));
    return false;
  };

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
  const { port, password, log, ingressPort } = options;
  return {
    folders,
    host: findIpv4Host(options),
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
    const address = usedAddress ?? (name && formatOrigin(name, port));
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
    describeUpstream: () =>
      parts.launcher.isInContainer ? 'unknown' : formatOrigin(findLocalHost(options), port),
    logRefusal: createRefusalLog(log),
    onSignedIn({ host: used, hostName, isIngress, isLocal }) {
      if (isLocal || !isKnownHost(hostName, allowedHosts)) return;
      usedAddress = isIngress ? formatOrigin(hostName, port) : `https://${used}`;
    },
  };
  const admits = createAdmission(options, parts);
  const main = createMainServer({ listener: createListener(parts, false), admits }, identity);
  port = await listen(main.server, options, '--port');
  await openIngress(options, parts);
  logAddresses(options, port, identity);
  if (!browsers.isClaimed) parts.code.writeToLog(Infinity);
  const renew = async (): Promise<void> => {
    identity = await loadIdentity(options, folders.access, true);
    main.setIdentity(identity);
  };
  const onError = (error: unknown): void => log(describeProblem(error, log).message);
  // This timer also keeps the process alive.
  watchCertificate({ read: () => identity, now: () => Date.now(), renew, onError });
  if (!runner.holdBackCrashLoop()) void resume(parts);
  return Promise.race([exited, signalled.then(() => runner.stop())]);
}

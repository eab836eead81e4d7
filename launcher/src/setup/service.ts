// Installs a community's node or a home program as a service of systemd or launchd, so that it
// survives a restart.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { createDirectories } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { writeText } from '../../../formats/src/files/write.js';
import { PROGRAM } from '../../../operator/src/installation.js';
import { findDefaultDir, PACKAGE_DIR } from './defaultDir.js';

export interface Machine {
  readonly platform: string;
  readonly uid: number;
  /** The folder from which the service manager reads this user's services. */
  readonly servicesDir: string;
  /** Where the Debian package puts its unit. */
  readonly packageUnit?: string;
}

export function describeMachine(): Machine {
  const { platform, env } = process;
  const uid = process.getuid?.() ?? -1;
  const userDir = join(env.XDG_CONFIG_HOME || join(homedir(), '.config'), 'systemd', 'user');
  const systemdDir = uid === 0 ? '/etc/systemd/system' : userDir;
  const isMac = platform === 'darwin';
  return {
    platform,
    uid,
    servicesDir: isMac ? join(homedir(), 'Library/LaunchAgents') : systemdDir,
  };
}

export interface Service {
  readonly name: string;
  readonly file: string;
  /** Where the program's log is read. */
  readonly log: string;
  /** The command that stops it and keeps it from starting again. */
  readonly removal: string;
  isAvailable(): boolean;
  isInstalled(): boolean;
  /** Installs it and starts it anew. Returns warnings. Throws CONFIG. */
  install(): readonly string[];
  /** Brings an installed service up to date without restarting it. Throws CONFIG. */
  refresh(): void;
  /** Absent where the service manager has no such query. */
  isActive?(): boolean;
}

/** What a service runs, and how its unit differs from the others. */
export interface Job {
  /** Absolute. Each folder has a service of its own. */
  readonly dir: string;
  /** The folder whose service has no suffix in its name. */
  readonly usualDir: string;
  readonly kind: 'community' | 'home';
  /** The command that installs the service. */
  readonly installer: string;
  /** What to do when the service manager refuses. */
  readonly advice: string;
  readonly args: readonly string[];
  /** The file in `dir` to which launchd writes the output. */
  readonly logName: string;
  /** Further lines of [Service], and those of a system unit alone. */
  readonly lines: Readonly<Record<'service' | 'system', readonly string[]>>;
}

const COMMAND_MS = 90_000;

/** What went wrong, or undefined. */
function tryCommand([program = '', ...args]: readonly string[]): string | undefined {
  const { status, stderr, error } = spawnSync(program, args, { timeout: COMMAND_MS });
  return status === 0 ? undefined : (error?.message ?? String(stderr).trim());
}

function runCommand(command: readonly string[], { advice }: Job): void {
  const why = tryCommand(command);
  if (why === undefined) return;
  throw new ProtocolError('CONFIG', `${command.join(' ')} failed (${why}): ${advice}`);
}

function writeService(file: string, text: string): void {
  createDirectories(dirname(file), 0o777);
  writeText(file, text, { mode: 0o644, flush: true });
}

/** Returns whether the file had another text. */
function rewriteService(file: string, text: string): boolean {
  if (!existsSync(file) || readTextFile(file) === text) return false;
  writeService(file, text);
  return true;
}

/** Both paths are absolute, because a service manager does not search the user's PATH. */
const listStartWords = ({ args }: Job): string[] => [process.execPath, PROGRAM, ...args];

/** systemd expands % everywhere, and $ in all words but the first. */
function quoteForSystemd(word: string, index: number): string {
  const quoted = JSON.stringify(word).replaceAll('%', '%%');
  return index === 0 ? quoted : quoted.replaceAll('$', () => '$$');
}

function formatCommand(words: readonly string[]): string {
  // systemd refuses a program whose path contains a quote or backslash, but not such an argument.
  const launcher = /["'\\]/.test(words[0] ?? '') ? ['/usr/bin/env'] : [];
  return [...launcher, ...words].map(quoteForSystemd).join(' ');
}

/** Only the system's manager can confine a service. The program runs as the owner of its folder. */
const listConfinement = ({ dir, lines }: Job): readonly string[] => [
  `User=${statSync(dir).uid}`,
  'CapabilityBoundingSet=CAP_CHOWN CAP_DAC_OVERRIDE CAP_FOWNER',
  'ProtectSystem=full',
  'ProtectKernelTunables=yes',
  'ProtectKernelModules=yes',
  'ProtectControlGroups=yes',
  ...lines.system,
];

const formatUnit = (job: Job, isSystem: boolean): string => `# Written by ${job.installer}.
[Unit]
Description=Busbar ${job.kind}
After=network.target time-sync.target
# Nobody may be there to start it, so it is tried again for as long as it takes.
StartLimitIntervalSec=0

[Service]
ExecStart=${formatCommand(listStartWords(job))}
Restart=always
RestartSec=5s
TimeoutStopSec=30s
UMask=0077
NoNewPrivileges=yes
${[...job.lines.service, ...(isSystem ? listConfinement(job) : []), ''].join('\n')}
[Install]
WantedBy=${isSystem ? 'multi-user' : 'default'}.target
`;

type Parts = Omit<Service, 'isInstalled'>;

function createSystemdService(job: Job, name: string, { uid, servicesDir }: Machine): Parts {
  const scope = uid === 0 ? [] : ['--user'];
  const file = join(servicesDir, `${name}.service`);
  return {
    name,
    file,
    log: ['journalctl', ...scope, '-u', name].join(' '),
    removal: ['systemctl', ...scope, 'disable --now', name].join(' '),
    isAvailable: () => tryCommand(['systemctl', ...scope, 'show-environment']) === undefined,
    isActive: () => tryCommand(['systemctl', ...scope, 'is-active', name]) === undefined,
    refresh() {
      if (rewriteService(file, formatUnit(job, uid === 0)))
        runCommand(['systemctl', ...scope, 'daemon-reload'], job);
    },
    install() {
      writeService(file, formatUnit(job, uid === 0));
      for (const words of [['daemon-reload'], ['enable', name], ['restart', name]])
        runCommand(['systemctl', ...scope, ...words], job);
      if (uid === 0)
        return statSync(job.dir).uid === 0
          ? [`The service runs as root. It is safer to run ${job.installer} as an ordinary user.`]
          : [];
      const linger = ['loginctl', 'enable-linger', String(uid)];
      if (tryCommand(linger) === undefined) return [];
      return [`The service stops when you log out, until you run: sudo ${linger.join(' ')}`];
    },
  };
}

function formatString(text: string): string {
  const escaped = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return `<string>${escaped}</string>`;
}

function formatPropertyList(job: Job, name: string, log: string): string {
  return `<?xml version="1.0" encoding="UTF-8"?>
<plist version="1.0">
<dict>
  <key>Label</key>${formatString(name)}
  <key>ProgramArguments</key><array>${listStartWords(job).map(formatString).join('')}</array>
  <key>RunAtLoad</key><true/>
  <key>KeepAlive</key><true/>
  <key>StandardOutPath</key>${formatString(log)}
  <key>StandardErrorPath</key>${formatString(log)}
</dict>
</plist>
`;
}

function createLaunchdService(job: Job, name: string, { uid, servicesDir }: Machine): Parts {
  const [file, log] = [join(servicesDir, `${name}.plist`), join(job.dir, job.logName)];
  const [domain, target] = [`gui/${uid}`, `gui/${uid}/${name}`];
  return {
    name,
    file,
    log,
    removal: `launchctl disable ${target}; launchctl bootout ${target}`,
    isAvailable: () => tryCommand(['launchctl', 'print', domain]) === undefined,
    // launchd reads the file at the next login.
    refresh: () => void rewriteService(file, formatPropertyList(job, name, log)),
    install() {
      writeService(file, formatPropertyList(job, name, log));
      runCommand(['launchctl', 'enable', target], job);
      const isLoaded = tryCommand(['launchctl', 'print', target]) === undefined;
      runCommand(
        isLoaded
          ? ['launchctl', 'kickstart', '-k', target]
          : ['launchctl', 'bootstrap', domain, file],
        job,
      );
      return ['The service runs while you are logged in and the computer is awake.'];
    },
  };
}

const PACKAGE_UNIT = '/lib/systemd/system/busbar.service';
/** The package's own user may change its folders, but not restart its service. */
export const RESTART_ADVICE =
  "This user may not restart Busbar's service. In another terminal, run: " +
  'sudo systemctl restart busbar';

/** The Debian package's unit runs these folders, and a second service would fight it for them. */
function findPackageService(
  job: Job,
  { packageUnit = PACKAGE_UNIT }: Machine,
): Service | undefined {
  if (job.dir !== join(PACKAGE_DIR, job.kind) || !existsSync(packageUnit)) return undefined;
  return {
    name: 'busbar',
    file: packageUnit,
    log: 'sudo journalctl -u busbar',
    removal: 'sudo systemctl disable --now busbar',
    isAvailable: () => true,
    isInstalled: () => true,
    isActive: () => tryCommand(['systemctl', 'is-active', 'busbar']) === undefined,
    refresh: () => undefined,
    install() {
      const isRefused = (verb: string): boolean =>
        tryCommand(['systemctl', '--no-ask-password', verb, 'busbar']) !== undefined;
      return ['enable', 'restart'].some(isRefused) ? [RESTART_ADVICE] : [];
    },
  };
}

export function createService(job: Job, machine: Machine): Service {
  const packaged = findPackageService(job, machine);
  if (packaged !== undefined) return packaged;
  const mark = createHash('sha256').update(job.dir).digest('hex').slice(0, 8);
  const name = job.dir === job.usualDir ? `busbar-${job.kind}` : `busbar-${job.kind}-${mark}`;
  const create = machine.platform === 'darwin' ? createLaunchdService : createSystemdService;
  const parts = create(job, name, machine);
  return { ...parts, isInstalled: () => existsSync(parts.file) };
}

/** The service of the community in `dir`, which is absolute. */
export function describeService(dir: string, machine = describeMachine()): Service {
  const job: Job = {
    dir,
    usualDir: findDefaultDir(),
    kind: 'community',
    installer: 'busbar setup',
    advice: 'repeat `busbar setup`, or run it without a service with --no-service',
    args: ['start', '--dir', dir],
    logName: 'node.log',
    lines: {
      service: [],
      system: ['PrivateDevices=yes'],
    },
  };
  return createService(job, machine);
}

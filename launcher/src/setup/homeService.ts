// `busbar home service`: installs the home program as a service.
import { existsSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ProtocolError } from '../../../core/src/errors.js';
import { readKeys } from '../../../home/src/folder/keys.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import { readSettings } from '../../../home/src/folder/settings.js';
import { firstLineOf } from '../../../operator/src/keys/keystore.js';
import { createService, describeMachine, type Job, type Service } from './service.js';

export interface HomeServiceOptions {
  readonly dir: string;
  readonly passwordFile?: string;
}

export interface InstalledService extends Pick<Service, 'name' | 'file' | 'log' | 'removal'> {
  readonly warnings: readonly string[];
}

const describeJob = (dir: string, passwordFile: string | undefined): Job => ({
  dir,
  usualDir: join(homedir(), 'home'),
  kind: 'home',
  installer: 'busbar home service',
  advice: 'repeat `busbar home service`, or run `busbar home start` yourself',
  args: ['home', 'start', '--dir', dir, ...(passwordFile ? ['--password-file', passwordFile] : [])],
  logName: 'service.log',
  lines: {
    service: ['MemoryMax=256M'],
    // PrivateDevices would hide the meter's serial port.
    system: [],
  },
});

function readLastingPassword(file: string): string {
  const isPassing = /^\/(dev|proc)\//.test(file) || (existsSync(file) && !statSync(file).isFile());
  if (!isPassing) return firstLineOf(file);
  const why = 'the service reads its password at every start: put it into a regular file';
  throw new ProtocolError('USAGE', `${file}: ${why}`, { file });
}

/** Throws CONFIG, and what would keep the home in `dir` from reading its settings and keys. */
export function installHomeService(
  options: HomeServiceOptions,
  machine = describeMachine(),
): InstalledService {
  const dir = resolve(options.dir);
  // A service does not inherit the environment, so the file becomes one of its arguments.
  const inherited = existsSync(homePaths(dir).password) ? '' : process.env.BUSBAR_PASSWORD_FILE;
  const named = options.passwordFile ?? inherited;
  const passwordFile = named ? resolve(named) : undefined;
  readSettings(dir);
  readKeys(dir, passwordFile && readLastingPassword(passwordFile));
  const service = createService(describeJob(dir, passwordFile), machine);
  if (!service.isAvailable())
    throw new ProtocolError(
      'CONFIG',
      'neither systemd nor launchd responds for this user: log in as that user instead of using ' +
        'su or sudo, or run `busbar home start` yourself',
    );
  const { name, file, log, removal } = service;
  return { name, file, log, removal, warnings: service.install() };
}

/** A unit is active once its process exists. Less than RestartSec, so a failure still shows. */
const START_MS = 4000;

/** Installs the service, and throws CONFIG also if the program ends soon after its start. */
export async function startHomeService(
  options: HomeServiceOptions,
  machine = describeMachine(),
  startMs = START_MS,
): Promise<InstalledService> {
  const installed = installHomeService(options, machine);
  const { isActive } = createService(describeJob(resolve(options.dir), undefined), machine);
  if (isActive === undefined) return installed;
  await sleep(startMs);
  if (isActive()) return installed;
  throw new ProtocolError(
    'CONFIG',
    'the service is installed but not running: stop a home program that you started yourself, ' +
      `or read the reason with \`${installed.log}\``,
  );
}

// Which Python runs OpenDSS, and the virtual environment that `busbar sim opendss install` makes
// for it. Nothing is installed unasked.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { ProtocolError } from '../../../../core/src/errors.js';

/** The sweep is held against this version. */
export const PACKAGE = 'opendssdirect.py==0.9.4';
const IS_WINDOWS = process.platform === 'win32';
const SYSTEM_PYTHON = IS_WINDOWS ? 'python' : 'python3';
const MAX_SHOWN = 200;

export const usualEnvironment = (): string =>
  join(process.env.XDG_DATA_HOME || join(homedir(), '.local', 'share'), 'busbar', 'opendss');

const pythonIn = (environment: string): string =>
  join(environment, ...(IS_WINDOWS ? ['Scripts', 'python.exe'] : ['bin', 'python']));

/** The one that is named, that of BUSBAR_PYTHON, that of the usual environment, the system's. */
export function pythonOf(named?: string): string {
  const own = pythonIn(usualEnvironment());
  return named || process.env.BUSBAR_PYTHON || (existsSync(own) ? own : SYSTEM_PYTHON);
}

export const missing = (python: string, why: string): ProtocolError =>
  new ProtocolError('OPENDSS_MISSING', `${python.slice(0, MAX_SHOWN)}: ${why}`, { python });

export function cannotStart(python: string, error: unknown): ProtocolError {
  const { code = 'unknown' } = error as NodeJS.ErrnoException;
  return missing(python, `cannot be started (${code}): install Python 3, or name it with --python`);
}

export const lastLineOf = (text: string): string =>
  (text.trim().split('\n').at(-1) ?? '').trim().slice(0, MAX_SHOWN);

function run(python: string, args: readonly string[], failure: string): void {
  const { error, status, stdout, stderr } = spawnSync(python, args, { encoding: 'utf8' });
  if (error !== undefined) throw cannotStart(python, error);
  if (status !== 0) throw missing(python, `${failure}: ${lastLineOf(stderr || stdout)}`);
}

/** The Python of the environment, an absolute path. Throws OPENDSS_MISSING. */
export function install(environment: string, python = SYSTEM_PYTHON): string {
  const own = pythonIn(environment);
  const noEnvironment =
    'could not create a virtual environment (Debian needs the package python3-venv)';
  run(python, ['-I', '-m', 'venv', environment], noEnvironment);
  const pip = ['-I', '-m', 'pip', 'install', '--quiet', '--disable-pip-version-check', PACKAGE];
  run(own, pip, `pip could not install ${PACKAGE}`);
  run(own, ['-I', '-c', 'import opendssdirect'], `${PACKAGE} does not load`);
  return own;
}

// The package as somebody else gets it: packed, and installed into an empty folder with a space in
// its name. Versions of its dependencies are those of the project's lock file, whose packages
// `npm ci` has left in npm's cache: a test needs no network for it.
import assert from 'node:assert/strict';
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { copyFixture } from '../support/fixture.js';
import { until } from '../support/until.js';

const run = promisify(execFile);

interface Locked {
  readonly dev?: true;
  readonly version: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
  readonly bin?: Readonly<Record<string, string>>;
}
interface Lock {
  readonly packages: Readonly<Record<string, Locked>>;
}

const FOLDER = 'a folder';
const QUIET = ['--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'];

/** What an install of the packed file alone would write down, with the versions of this project. */
function lockFor(file: string): object {
  const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8')) as Lock;
  const { '': own, ...others } = packages;
  const needed = Object.entries(others).filter(([, { dev }]) => dev !== true);
  const { version, dependencies, optionalDependencies, bin } = own as Locked;
  return {
    lockfileVersion: 3,
    packages: {
      '': { dependencies: { busbar: `file:${file}` } },
      'node_modules/busbar': {
        version,
        resolved: `file:${file}`,
        dependencies,
        optionalDependencies,
        bin,
      },
      ...Object.fromEntries(needed),
    },
  };
}

async function installLocked(dir: string, more: NodeJS.ProcessEnv = {}): Promise<void> {
  const env = {
    NODE_EXTRA_CA_CERTS: process.env.BUSBAR_REGISTRY_CA_CERTS,
    ...process.env,
    ...more,
  };
  await run('npm', ['ci', '--prefer-offline', ...QUIET], { cwd: dir, env });
}

async function installInto(root: string): Promise<void> {
  const dir = join(root, FOLDER);
  mkdirSync(dir);
  const pack = ['pack', '--json', '--pack-destination', dir, ...QUIET];
  const [{ filename }] = JSON.parse((await run('npm', pack)).stdout) as [{ filename: string }];
  writeFileSync(join(dir, 'package-lock.json'), JSON.stringify(lockFor(filename)));
  const dependencies = { busbar: `file:${filename}` };
  writeFileSync(join(dir, 'package.json'), JSON.stringify({ dependencies }));
  await installLocked(dir);
}

export class Installed {
  readonly #root = mkdtempSync(join(tmpdir(), 'busbar-install-'));
  readonly #children: ChildProcess[] = [];
  readonly dir = join(this.#root, FOLDER);
  readonly package = join(this.dir, 'node_modules', 'busbar');
  readonly program = join(this.package, 'bin', 'busbar.js');

  install(): Promise<void> {
    return copyFixture('installed', this.#root, installInto);
  }

  write(name: string, json: object): void {
    writeFileSync(join(this.dir, name), JSON.stringify(json));
  }

  /** What a command prints there. */
  async run(command: string, ...args: readonly string[]): Promise<string> {
    // A test that runs there must not report to this test's runner.
    const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
    return (await run(command, args, { cwd: this.dir, env })).stdout;
  }

  busbar(...args: readonly string[]): Promise<string> {
    return this.run(process.execPath, this.program, ...args);
  }

  /** Starts Node.js there, until `stopAll`. */
  start(args: readonly string[], env: NodeJS.ProcessEnv = {}) {
    const options = { cwd: this.dir, env: { ...process.env, ...env } };
    const child = spawn(process.execPath, args, options);
    this.#children.push(child);
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (part) => {
        output += part;
      });
    const read = (): string => `${args[0]} printed:\n${output}`;
    const waitFor = (pattern: RegExp): Promise<RegExpExecArray> =>
      until(read, () => pattern.exec(output) ?? (child.stderr.closed && assert.fail(read())));
    return { child, read, waitFor };
  }

  async stopAll(): Promise<void> {
    const running = this.#children.filter((child) => child.kill('SIGKILL'));
    await Promise.all(running.map((child) => once(child, 'exit')));
  }

  /** Compiles programs there as strictly as it goes, with the types of the package checked too. */
  async compile(files: readonly string[]): Promise<void> {
    for (const file of files) copyFileSync(file, join(this.dir, basename(file)));
    this.write('package.json', { type: 'module' });
    this.write('tsconfig.json', {
      compilerOptions: {
        ...{ strict: true, skipLibCheck: false, exactOptionalPropertyTypes: true },
        ...{ noUncheckedIndexedAccess: true, noPropertyAccessFromIndexSignature: true },
        ...{ module: 'nodenext', target: 'es2022', types: ['node'] },
        typeRoots: [resolve('node_modules', '@types')],
      },
    });
    await this.run(process.execPath, resolve('node_modules', 'typescript', 'bin', 'tsc'));
  }

  remove(): void {
    rmSync(this.#root, { recursive: true, force: true });
  }
}

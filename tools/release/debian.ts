// Builds the Debian package of one architecture: the npm package in /usr/lib/busbar with its native
// libraries, and the service and scripts of deploy/debian.
import {
  chmodSync,
  copyFileSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { PROGRAM, programVersion, shipped } from '../../operator/src/installation.js';
import { checkBinaries, removeForeignBinaries } from './binaries.js';
import { formatChecksums, listFiles, runTool } from './files.js';
import { NATIVE_LIBRARIES, type Target } from './targets.js';

export interface DebianBuild {
  readonly target: Target;
  readonly npmPackage: string;
  /** A new folder for the package's content. */
  readonly root: string;
  readonly file: string;
}

const COMPLETIONS = {
  bash: 'usr/share/bash-completion/completions/busbar',
  zsh: 'usr/share/zsh/vendor-completions/_busbar',
  fish: 'usr/share/fish/vendor_completions.d/busbar.fish',
};

const readTemplate = (name: string): string =>
  readFileSync(shipped(`deploy/debian/${name}`), 'utf8');

function write(path: string, text: string, mode = 0o644): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  chmodSync(path, mode);
}

/** npm takes the versions from the lock file, and checks each download against it. */
function installNativeLibraries(folder: string, { node }: Target): void {
  const [manifest, lock] = [join(folder, 'package.json'), join(folder, 'package-lock.json')];
  const original = readFileSync(manifest, 'utf8');
  const declared = JSON.parse(original) as Record<string, Record<string, string>>;
  const all = { ...declared.dependencies, ...declared.optionalDependencies };
  const dependencies = Object.fromEntries(NATIVE_LIBRARIES.map((name) => [name, all[name]]));
  writeFileSync(manifest, JSON.stringify({ name: 'busbar', dependencies }));
  copyFileSync(shipped('package-lock.json'), lock);
  const machine = ['--os=linux', `--cpu=${node}`, '--libc=glibc'];
  const quiet = ['--no-audit', '--no-fund', '--loglevel=error', '--prefer-offline'];
  runTool(['npm', 'install', '--ignore-scripts', '--no-bin-links', ...machine, ...quiet], folder);
  writeFileSync(manifest, original);
  rmSync(lock);
  // These are sources, from which npm could compile what the package has as a binary.
  for (const sources of ['classic-level/deps', 'node-addon-api'])
    rmSync(join(folder, 'node_modules', sources), { recursive: true, force: true });
}

function writeProgram({ target, npmPackage, root }: DebianBuild): string {
  const folder = join(root, 'usr/lib/busbar');
  mkdirSync(folder, { recursive: true });
  runTool(['tar', '-xf', npmPackage, '--strip-components=1', '--no-same-owner'], folder);
  installNativeLibraries(folder, target);
  removeForeignBinaries(folder, target);
  return folder;
}

/** Adds all that makes a Debian package of the program in `root`. */
export function writeDebianFiles(root: string, target: Target, glibc: string): void {
  write(join(root, 'usr/bin/busbar'), readTemplate('busbar'), 0o755);
  write(join(root, 'usr/lib/systemd/system/busbar.service'), readTemplate('busbar.service'));
  for (const [shell, path] of Object.entries(COMPLETIONS))
    write(join(root, path), runTool([process.execPath, PROGRAM, 'completion', shell]));
  const licence = readFileSync(shipped('LICENSE'), 'utf8');
  write(join(root, 'usr/share/doc/busbar/copyright'), `${licence}\n${readTemplate('copyright')}`);
  symlinkSync('../../../lib/busbar/docs', join(root, 'usr/share/doc/busbar/manual'));

  const sizes = listFiles(root).map((path) => Math.ceil(statSync(join(root, path)).size / 1024));
  const values: Readonly<Record<string, string | number>> = {
    VERSION: programVersion(),
    ARCHITECTURE: target.debian,
    GLIBC: glibc,
    KIB: sizes.reduce((sum, size) => sum + size, 0),
  };
  const control = readTemplate('control').replace(/@(\w+)@/g, (_, name) => String(values[name]));
  write(join(root, 'DEBIAN/md5sums'), formatChecksums(root, 'md5'));
  write(join(root, 'DEBIAN/control'), control);
  for (const script of ['postinst', 'prerm', 'postrm'])
    write(join(root, 'DEBIAN', script), readTemplate(script), 0o755);
  // Modes must not depend on the builder's umask.
  runTool(['chmod', '--recursive', 'u=rwX,go=rX', root]);
}

export function buildDebianPackage(build: DebianBuild): void {
  const { target, root, file } = build;
  writeDebianFiles(root, target, checkBinaries(writeProgram(build), target));
  // A Raspberry Pi unpacks zstd several times as fast as xz.
  runTool(['dpkg-deb', '--root-owner-group', '-Zzstd', '-z9', '--build', root, file]);
}

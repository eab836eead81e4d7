// The package's `prepare` script. It is JavaScript because it runs before anything is compiled.
//
// To build a package from git, npm runs a second `npm install` in a temporary clone. Under
// `npm install -g` that one is global too: it installs no build tools, and puts a link to the clone,
// which is deleted afterwards, where the package belongs. This script makes up for both.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';

function runNpm(args, stdout = 'inherit') {
  const result = spawnSync('npm', args, { stdio: ['ignore', stdout, 'inherit'], encoding: 'utf8' });
  if (result.error !== undefined) console.error(`cannot run npm: ${result.error.message}`);
  if (result.status !== 0) process.exit(result.status ?? 1);
  return result.stdout;
}

function prepareGlobalInstall() {
  const root = runNpm(['root', '--global'], 'pipe').trim();
  const target = join(root, process.env.npm_package_name);
  const isLinked = existsSync(target) && realpathSync(target) === process.cwd();
  if (isLinked) {
    // This comes first, because the outer npm may still be unpacking dependencies there.
    unlinkSync(target);
    mkdirSync(target);
  }
  const quiet = ['--ignore-scripts', '--no-audit', '--no-fund'];
  runNpm(['ci', '--global=false', '--location=project', '--include=dev', ...quiet]);
  runNpm(['run', '-s', 'build', '--', 'package']);
  // The link displaced the dependencies that the outer npm had unpacked; a copy brings them back.
  if (isLinked) runNpm(['install', '--global', '--install-links', ...quiet, '.']);
}

// npm sets this variable only for the install in the clone.
const isInClone = process.env._PACOTE_NO_PREPARE_ !== undefined;
// An install in a checkout needs only the program. Whatever makes a package needs all of it.
const isInCheckout =
  !isInClone &&
  ['ci', 'install'].includes(process.env.npm_command) &&
  process.env.npm_config_global !== 'true' &&
  process.env.npm_config_location !== 'global' &&
  process.env.npm_config_local_prefix === process.cwd();
if (isInClone && !existsSync('node_modules/typescript')) prepareGlobalInstall();
else runNpm(['run', '-s', 'build', '--', isInCheckout ? 'program' : 'package']);

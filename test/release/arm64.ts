// Runs the arm64 package under qemu: the native module's tests, and a month of a small community.
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { MONTH, writeMonthFiles } from '../../lab/src/demo/sharingMonth/files.js';
import { PROGRAM, shipped } from '../../operator/src/installation.js';
import { NAMES, RELEASE } from '../../tools/release/files.js';
import { NATIVE_LIBRARIES } from '../../tools/release/targets.js';
import { copyRoot, report, run } from './roots.js';

const NODE = '/usr/bin/node';
const TESTS = ['native', 'commitments'];

/**
 * Since Linux 6.7 a user namespace has a binfmt_misc table of its own, so nothing changes for the
 * machine. An older kernel refuses the mount.
 */
const EMULATE = `root=$1; shift
ip link set lo up
mount -t binfmt_misc none "$root/mnt"
cat /usr/lib/binfmt.d/qemu-aarch64.conf >"$root/mnt/register"
mount -t proc none "$root/proc"
mount --rbind /dev "$root/dev"
exec env -i PATH=/usr/bin:/usr/sbin:/bin HOME=/tmp chroot "$root" /bin/dash -ec "$1"`;

const emulate = (root: string, script: string): Promise<string> => {
  const namespaces = ['--map-root-user', '--mount', '--net', '--pid', '--kill-child'];
  return run('unshare', ...namespaces, 'sh', '-ec', EMULATE, 'sh', root, script);
};

/** Notes each function of the native module that a process calls, with the process's command. */
const PROBE = `const { appendFileSync } = require('node:fs');
const { dlopen } = process;
process.dlopen = (module, file, ...rest) => {
  dlopen(module, file, ...rest);
  if (!file.endsWith('/dist/native/linux-arm64.node')) return;
  const called = new Set();
  module.exports = Object.fromEntries(Object.entries(module.exports).map(([name, call]) => [
    name,
    (...args) => {
      const line = process.argv.slice(2, 4).join(' ') + ': ' + name + '\\n';
      if (!called.has(name)) appendFileSync('/srv/calls', line);
      called.add(name);
      return call(...args);
    },
  ]));
};`;

/** The tests lie inside the package, so that they load its module and its libraries. */
async function checkVectors(root: string): Promise<void> {
  const folder = '/usr/lib/busbar/dist/check';
  await build({
    entryPoints: TESTS.map((name) => shipped(`dist/node/test/${name}.test.js`)),
    outdir: join(root, folder),
    bundle: true,
    format: 'esm',
    platform: 'node',
    external: NATIVE_LIBRARIES,
  });
  for (const name of TESTS) {
    const command = `${NODE} --test-reporter=tap ${folder}/${name}.test.js`;
    const output = await emulate(root, `cd /usr/lib/busbar; ${command}`);
    const count = (what: string): number => Number(output.match(`\n# ${what} (\\d+)`)?.[1]);
    assert.ok(count('pass') > 0 && count('pass') === count('tests'), output);
    report(`arm64: all ${count('pass')} tests of node/test/${name}.test.ts pass, none skipped`);
  }
}

const MONTH_SCRIPT = `cd /srv
export BUSBAR_DIR=/srv/community NODE_OPTIONS='--require /srv/probe.cjs'
busbar setup --name Oak --country AT --market sharing --price 0.12 \\
  --no-service --no-open --json >setup.json &
until [ -s setup.json ]; do kill -0 $!; sleep 1; done
busbar sharing init --address 'Linden Road 1'
busbar members import input/members.csv
busbar import input/first input/late
busbar sharing close --month ${MONTH}
busbar sharing bills --out invoices`;

async function checkMonth(root: string): Promise<void> {
  writeFileSync(join(root, 'srv/probe.cjs'), PROBE);
  writeMonthFiles(join(root, 'srv/input'), 3, 1);
  assert.match(await emulate(root, MONTH_SCRIPT), /Run 1, .* is closed/);
  const calls = readFileSync(join(root, 'srv/calls'), 'utf8').split('\n');
  for (const call of ['sharing close: commit', 'setup --name: sumCommitments'])
    assert.ok(calls.includes(call), `${call} is not among ${calls.join(', ')}`);
  report('arm64: a month of three members is closed; the close and the node called the module');

  const invoices = join(root, 'srv/invoices');
  const pdfs = readdirSync(invoices).filter((name) => name.endsWith('.pdf'));
  assert.equal(pdfs.length, 3);
  const verify = ['env', 'BUSBAR_NATIVE=off', process.execPath, PROGRAM, 'verify'];
  const genesis = join(root, 'srv/community/genesis.json');
  for (const pdf of pdfs) await run(...verify, join(invoices, pdf), '--genesis', genesis);
  report('arm64: its invoices verify on x64 without the module');
}

export async function checkArm64(): Promise<void> {
  const root = await copyRoot('arm64', 'arm64');
  // The maintainer scripts are those of amd64, which the other part runs.
  await run('dpkg-deb', '--extract', join(RELEASE, NAMES.debian('arm64')), root);
  for (const folder of ['mnt', 'proc', 'dev', 'srv', 'tmp'])
    mkdirSync(join(root, folder), { recursive: true });
  const libraries = NATIVE_LIBRARIES.map((name) => `await import('${name}');`).join('');
  const script = `${libraries} console.log(process.arch, process.version)`;
  const about = await emulate(
    root,
    `cd /usr/lib/busbar; ${NODE} --input-type=module -e "${script}"`,
  );
  assert.match(about, /^arm64 /);
  report(`arm64: under qemu, Node.js (${about.trim()}) loads ${NATIVE_LIBRARIES.join(', ')}`);
  await checkVectors(root);
  await checkMonth(root);
}

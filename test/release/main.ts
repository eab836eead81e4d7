// Runs the files of `npm run release` on clean systems, and prints what that has shown.
//   npm run release:check [-- PART...]
// docs/developers/releases.md describes the parts, and what they need.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { RELEASE, runTool } from '../../tools/release/files.js';
import { checkArm64 } from './arm64.js';
import { createBridge, stopContainers } from './container.js';
import { checkDebian } from './debian.js';
import { buildFromRelease, buildFromSource, checkImage } from './images.js';
import { prepareRoot, type RootKind, report, WORK } from './roots.js';

interface Part {
  readonly roots: readonly RootKind[];
  /** Runs with this machine's network. */
  readonly build?: () => Promise<void>;
  /** Runs in a network of its own. */
  readonly check: () => Promise<void>;
}

const PARTS: Readonly<Record<string, Part>> = {
  debian: { roots: ['systemd'], check: checkDebian },
  arm64: { roots: ['arm64'], check: checkArm64 },
  image: { roots: ['slim'], build: buildFromRelease, check: checkImage },
  source: { roots: ['slim', 'compiler'], build: buildFromSource, check: checkImage },
};
const ISOLATED = '--isolated';
const TOOLS =
  'mmdebstrap systemd-container qemu-user-static iproute2 podman runc iptables chromium';

function findObstacle(names: readonly string[]): string | undefined {
  if (!names.every((name) => Object.hasOwn(PARTS, name)))
    return `The parts are: ${Object.keys(PARTS).join(', ')}.`;
  if (!existsSync(join(RELEASE, 'SHA256SUMS'))) return 'There is no release: npm run release';
  if (process.getuid?.() !== 0 || process.arch !== 'x64')
    return 'The check starts containers, so it needs root on an x64 Debian machine.';
  const hasTools = spawnSync('dpkg', ['--status', ...TOOLS.split(' ')]).status === 0;
  return hasTools ? undefined : `Tools are missing: apt install ${TOOLS}`;
}

async function checkIsolated({ check }: Part): Promise<void> {
  await createBridge();
  try {
    await check();
  } finally {
    await stopContainers();
  }
}

async function checkPart(name: string, { roots, build }: Part): Promise<boolean> {
  console.log(`\n== ${name}`);
  for (const kind of roots) await prepareRoot(kind);
  rmSync(WORK, { recursive: true, force: true });
  mkdirSync(WORK, { recursive: true });
  await build?.();
  const command = [process.execPath, fileURLToPath(import.meta.url), ISOLATED, name];
  if (spawnSync('unshare', ['--net', ...command], { stdio: 'inherit' }).status !== 0) {
    console.error(`The part "${name}" failed. Its machines' files are in ${WORK}.`);
    return false;
  }
  rmSync(WORK, { recursive: true });
  return true;
}

async function checkRelease(names: readonly string[]): Promise<boolean> {
  const obstacle = findObstacle(names);
  if (obstacle !== undefined) {
    console.error(obstacle);
    return false;
  }
  runTool(['sha256sum', '--check', '--quiet', 'SHA256SUMS'], RELEASE);
  report('the files of the release match SHA256SUMS');
  for (const [name, part] of Object.entries(PARTS))
    if ((names.length === 0 || names.includes(name)) && !(await checkPart(name, part)))
      return false;
  console.log('\nNot run: a Raspberry Pi, Docker, and a real Home Assistant.');
  return true;
}

const words = process.argv.slice(2);
const isolated = words[0] === ISOLATED ? PARTS[words[1] ?? ''] : undefined;
if (isolated !== undefined) await checkIsolated(isolated);
else if (!(await checkRelease(words))) process.exitCode = 1;

// Builds a release into the folder `release`: the npm package, a Debian package for each
// architecture, a Dockerfile and a Home Assistant add-on for the npm package, the verifier, and
// checksums.
//   npm run release
import { copyFileSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ProtocolError } from '../core/src/errors.js';
import { VERIFIER_FILE } from '../operator/src/installation.js';
import { createAddOn, formatReleaseDockerfile } from './release/container.js';
import { buildDebianPackage } from './release/debian.js';
import { CACHE, formatChecksums, NAMES, RELEASE, runTool } from './release/files.js';
import { listMissingTools } from './release/prerequisites.js';
import { TARGETS } from './release/targets.js';

function buildRelease(): void {
  const missing = listMissingTools();
  if (missing.length > 0)
    throw new ProtocolError('CONFIG', `this machine lacks tools:\n  ${missing.join('\n  ')}`);
  // The folder of the last release stays until this one is complete.
  const work = join(CACHE, 'work');
  const out = join(work, 'out');
  rmSync(work, { recursive: true, force: true });
  mkdirSync(out, { recursive: true });

  runTool([process.execPath, 'tools/build.js', 'release']);
  console.log(`Packing ${NAMES.npm}`);
  runTool(['npm', 'pack', '--ignore-scripts', '--loglevel=error', '--pack-destination', out]);
  const npmPackage = join(out, NAMES.npm);
  for (const target of TARGETS) {
    const name = NAMES.debian(target.debian);
    console.log(`Packing ${name}`);
    const root = join(work, target.debian);
    buildDebianPackage({ target, npmPackage, root, file: join(out, name) });
  }
  writeFileSync(join(out, 'Dockerfile'), formatReleaseDockerfile());
  writeFileSync(join(out, NAMES.addOn), createAddOn(npmPackage));
  copyFileSync(VERIFIER_FILE, join(out, basename(VERIFIER_FILE)));
  const checksums = formatChecksums(out);
  writeFileSync(join(out, 'SHA256SUMS'), checksums);

  rmSync(RELEASE, { recursive: true, force: true });
  renameSync(out, RELEASE);
  rmSync(work, { recursive: true });
  console.log(`\nThe release is in ${RELEASE}:\n${checksums}`);
}

try {
  buildRelease();
} catch (error) {
  if (!(error instanceof ProtocolError)) throw error;
  console.error(`No release was built, because ${error.message}`);
  process.exitCode = 1;
}

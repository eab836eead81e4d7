// Writes the licences of the bundled libraries and of the native module's crates, and the bill of
// materials. Only a package needs them.
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { CRATE, listBuiltTargets, NATIVE_FOLDER } from './build/native.js';
import { licencesOf, termsText } from './licences.js';
import { type CrateRecord, createSbom } from './sbom.js';

interface Crate {
  readonly id: string;
  readonly name: string;
  readonly version: string;
  readonly license: string;
  readonly source: string | null;
  readonly manifest_path: string;
}

interface CargoMetadata {
  readonly packages: readonly Crate[];
  readonly resolve: {
    readonly nodes: readonly { readonly id: string; readonly dependencies: readonly string[] }[];
  };
}

/** Writes the crates' licences, and returns their list for the bill of materials. */
function describeCrates(targets: readonly string[]): readonly CrateRecord[] {
  const platforms = targets.flatMap((target) => ['--filter-platform', target]);
  const args = ['metadata', '--quiet', '--format-version=1', ...platforms, ...CRATE];
  const text = execFileSync('cargo', args, { encoding: 'utf8', maxBuffer: 2 ** 26 });
  const { packages, resolve } = JSON.parse(text) as CargoMetadata;
  const crates = packages
    .filter(({ source }) => source !== null)
    .map((about) => ({ about, folder: dirname(about.manifest_path) }));
  writeFileSync(`${NATIVE_FOLDER}/LICENCES.txt`, termsText(crates));
  return packages.map(({ id, name, version, license, source }): CrateRecord => {
    const used = resolve.nodes.find((node) => node.id === id)?.dependencies ?? [];
    const dependsOn = packages
      .filter((other) => used.includes(other.id))
      .map((other) => `${other.name}@${other.version}`);
    return { name, version, license, isRoot: source === null, dependsOn };
  });
}

const targets = listBuiltTargets();
if (targets.length === 0) rmSync(NATIVE_FOLDER, { recursive: true, force: true });
const crates = targets.length === 0 ? [] : describeCrates(targets);
const files: readonly string[] = JSON.parse(readFileSync('dist/bundleInputs.json', 'utf8'));
writeFileSync('dist/bundle/LICENCES.txt', licencesOf(files));
writeFileSync('dist/bundle/sbom.cdx.json', createSbom(files, crates));

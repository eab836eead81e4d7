// Creates the package's bill of materials in CycloneDX. `npm sbom` describes the whole lock file.
// This module keeps what the package bundles or installs, and adds the native module's crates.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { assert } from '../core/src/assert.js';
import { listPackageFolders } from './licences.js';

/** A crate of the native module, as tools/notices.ts describes it. */
export interface CrateRecord {
  readonly name: string;
  readonly version: string;
  /** An SPDX expression. */
  readonly license: string;
  readonly isRoot: boolean;
  /** Each as `name@version`. */
  readonly dependsOn: readonly string[];
}

interface Component {
  readonly 'bom-ref': string;
  readonly type: string;
  readonly name: string;
  readonly version: string;
  readonly scope?: string | undefined;
  readonly purl: string;
  readonly licenses?: readonly object[];
  readonly properties: readonly { readonly name: string; readonly value: string }[];
  readonly externalReferences?: readonly { readonly type: string }[] | undefined;
}

interface Dependency {
  readonly ref: string;
  readonly dependsOn: readonly string[];
}

export interface Sbom {
  readonly bomFormat: string;
  readonly serialNumber?: string | undefined;
  readonly metadata: { readonly component: Component; readonly timestamp?: string | undefined };
  readonly components: readonly Component[];
  readonly dependencies: readonly Dependency[];
}

interface Locked {
  /** Only where it differs from the folder's name. */
  readonly name?: string;
  readonly version: string;
  readonly dev?: true;
  readonly optional?: true;
}

const ROOT = new URL('../../', import.meta.url);

/** Its value is `bundled`, `installed` or `native`. A library can be both of the first two. */
const DELIVERY = 'busbar:delivery';

function runNpmSbom(): Sbom {
  // An install from git runs the build with the settings of a global install.
  const local = ['--global=false', '--location=project', '--include=dev', '--include=optional'];
  const format = ['--sbom-format=cyclonedx', '--sbom-type=application', '--package-lock-only'];
  const text = execFileSync('npm', ['sbom', ...format, ...local], {
    cwd: fileURLToPath(ROOT),
    encoding: 'utf8',
    maxBuffer: 2 ** 26,
  });
  return JSON.parse(text) as Sbom;
}

/** Keeps the components that reach a user, and says how each does. */
function selectShipped(all: readonly Component[], files: readonly string[]): readonly Component[] {
  const { packages } = JSON.parse(readFileSync(new URL('package-lock.json', ROOT), 'utf8')) as {
    readonly packages: Readonly<Record<string, Locked>>;
  };
  const findRef = (path: string): string => {
    const locked = packages[path];
    assert(locked !== undefined, `${path} is not in package-lock.json: run npm ci`);
    return `${locked.name ?? path.split('node_modules/').at(-1)}@${locked.version}`;
  };
  const folders = listPackageFolders(files).map((path) =>
    path.slice(path.indexOf('node_modules/')),
  );
  const installed = Object.keys(packages).filter((path) => path !== '' && !packages[path]?.dev);
  const refs = {
    bundled: new Set(folders.map(findRef)),
    installed: new Set(installed.map(findRef)),
  };
  const required = new Set(installed.filter((path) => !packages[path]?.optional).map(findRef));
  // Some versions of npm list a package once for each folder that holds it.
  return [...new Map(all.map((one) => [one['bom-ref'], one]))].flatMap(([ref, component]) => {
    const properties = Object.entries(refs)
      .filter(([, delivered]) => delivered.has(ref))
      .map(([value]) => ({ name: DELIVERY, value }));
    if (properties.length === 0) return [];
    const scope = refs.bundled.has(ref) || required.has(ref) ? 'required' : 'optional';
    // A download address would name the registry that the build machine uses.
    const externalReferences = component.externalReferences?.filter(
      ({ type }) => type !== 'distribution',
    );
    return [{ ...component, scope, properties, externalReferences }];
  });
}

const formatCrateRef = ({ name, version }: CrateRecord): string => `cargo:${name}@${version}`;

const describeCrate = (crate: CrateRecord): Component => ({
  'bom-ref': formatCrateRef(crate),
  type: 'library',
  name: crate.name,
  version: crate.version,
  scope: 'required',
  purl: `pkg:cargo/${crate.name}@${encodeURIComponent(crate.version)}`,
  // Older crates write `MIT/Apache-2.0`, which is not an SPDX expression.
  licenses: [{ expression: crate.license.replace(/ ?\/ ?/g, ' OR ') }],
  properties: [{ name: DELIVERY, value: 'native' }],
});

/** `files` are those that the bundler took in. Equal inputs give equal text. */
export function createSbom(files: readonly string[], crates: readonly CrateRecord[]): string {
  const whole = runNpmSbom();
  // npm names the project after its folder.
  const component = { ...whole.metadata.component, name: 'busbar' };
  const components = [...selectShipped(whole.components, files), ...crates.map(describeCrate)];
  const kept = new Set([component, ...components].map((one) => one['bom-ref']));
  const nativeModule = crates.filter(({ isRoot }) => isRoot).map(formatCrateRef);
  const ofPackages = [...new Map(whole.dependencies.map((one) => [one.ref, one])).values()]
    .filter(({ ref }) => kept.has(ref))
    .map(({ ref, dependsOn }) => ({
      ref,
      dependsOn: [
        ...new Set(dependsOn.filter((other) => kept.has(other))),
        ...(ref === component['bom-ref'] ? nativeModule : []),
      ],
    }));
  const ofCrates = crates.map((crate) => ({
    ref: formatCrateRef(crate),
    dependsOn: crate.dependsOn.map((other) => `cargo:${other}`),
  }));
  const sbom: Sbom = {
    ...whole,
    serialNumber: undefined,
    metadata: { ...whole.metadata, timestamp: undefined, component },
    components,
    dependencies: [...ofPackages, ...ofCrates],
  };
  return `${JSON.stringify(sbom, undefined, 2)}\n`;
}

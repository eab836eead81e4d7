// The type declarations of a release's exports, and a program that compiles only while today's
// declarations still serve every program that was written against them.
import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileOf } from './stored.js';

export const TYPES_ARCHIVE = 'types/exports';

const COMPILER_OPTIONS = {
  strict: true,
  exactOptionalPropertyTypes: true,
  module: 'nodenext',
  target: 'es2022',
  types: [],
  noEmit: true,
  skipLibCheck: true,
  noErrorTruncation: true,
};

/** The declaration file of each export of the package in `root`, such as `./sdk`. */
export function listEntries(root: string): Readonly<Record<string, string>> {
  const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  return Object.fromEntries(
    Object.entries<{ types?: string }>(exports).flatMap(([name, { types }]) =>
      types === undefined ? [] : [[name.slice('./'.length), resolve(root, types)]],
    ),
  );
}

/** Runs the compiler on `files` from a project in the folder `dir`, and returns its output. */
export function runCompiler(dir: string, files: readonly string[], ...flags: string[]): string {
  const project = { compilerOptions: COMPILER_OPTIONS, files };
  writeFileSync(join(dir, 'tsconfig.json'), JSON.stringify(project));
  const args = [resolve('node_modules/typescript/bin/tsc'), '--pretty', 'false', ...flags];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: dir,
    encoding: 'utf8',
  });
  return status === 0 || stdout !== '' ? stdout : `tsc ended with status ${status}: ${stderr}`;
}

function listExportedNames(file: string): readonly string[] {
  const text = readFileSync(file, 'utf8');
  const listed = [...text.matchAll(/^export (?:type )?\{([^}]*)\}/gm)].flatMap(([, names = '']) =>
    names.split(',').flatMap((name) => /\w+$/.exec(name.trim()) ?? []),
  );
  const declared = text.matchAll(
    /^export (?:declare )?(?:type|interface|class|const|function) (\w+)/gm,
  );
  return [...new Set([...listed, ...[...declared].map(([, name = '']) => name)])];
}

/** The methods with a section of their own, as a union type. Others may change with any release. */
function listDocumented(release: string, page: string): string {
  const [text = ''] = readFileSync(fileOf(release, 'reference', page), 'utf8').split(
    '\n## Events\n',
  );
  return [...text.matchAll(/^###? ([a-z]\w+)$/gm)].map(([, name]) => `'${name}'`).join(' | ');
}

/** Functions whose signature depends on a name: their type in `BUILD`, and the promised names. */
const listKeyedFunctions = (release: string) =>
  [
    ['console', "BUILD_sdk.ConsoleClient['call']", listDocumented(release, 'console.md')],
    ['home', "BUILD_sdk.HomeClient['call']", listDocumented(release, 'home.md')],
    ['node', "BUILD_sdk.NodeReader['call']", 'old_client.MethodName'],
    ['send', "BUILD_sdk.NodeClient['send']", 'old_transactions.TxKind'],
    // These take their forms from the same tables as `node` and `send`.
    ['rpc', "BUILD_client.RpcClient['call']", "'chain_header'"],
    ['batch', "BUILD_client.RpcClient['batch']", "'chain_header'"],
    ['sign', 'typeof BUILD_transactions.signTx', "'transfer'"],
  ] as const;

/** `dir` holds the release's declarations. Returns the compiler's errors. */
export function compareTypes(release: string, dir: string): string {
  const today = listEntries('.');
  const quote = (file = 'missing'): string => JSON.stringify(file.replace(/\.d\.ts$/, '.js'));
  const lines = [
    `import type { Changes } from ${quote(resolve('dist/test/released/typeChanges.js'))};`,
    'type Check<Found extends never> = Found;',
    // Without this, an error would print the comparison's name instead of its messages.
    'type List<Found> = Found extends string ? [Found] : Found;',
  ];
  for (const [entry, file] of Object.entries(listEntries(dir))) {
    const names = listExportedNames(file).map((name) => `${name} as ${entry}_${name}`);
    const changes = `Changes<typeof old_${entry}, typeof now_${entry}, 'out', '${entry}'>`;
    lines.push(
      `import * as old_${entry} from ${quote(file)};`,
      `import * as now_${entry} from ${quote(today[entry])};`,
      `import type { ${names.join(', ')} } from ${quote(today[entry])};`,
      `type Of_${entry} = Check<List<${changes}>>;`,
    );
  }
  for (const [label, type, names] of listKeyedFunctions(release)) {
    for (const build of ['old', 'now'])
      lines.push(`declare const ${build}_${label}: ${type.replace('BUILD', build)};`);
    const [old, now] = [`typeof old_${label}<Name>`, `typeof now_${label}<Name>`];
    const changes = `Changes<${old}, ${now}, 'out', \`${label} \${Name}\`>`;
    lines.push(`type Each_${label} = Check<List<{ [Name in ${names}]: ${changes} }[${names}]>>;`);
  }
  writeFileSync(join(dir, 'program.ts'), lines.join('\n'));
  symlinkSync(resolve('node_modules'), join(dir, 'node_modules'), 'junction');
  return runCompiler(dir, ['program.ts']);
}

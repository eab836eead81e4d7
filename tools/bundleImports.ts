// Makes the imports between esbuild's chunks cheap. A thread that starts follows thousands of them,
// and Node.js would look each one up on the disk.
import { basename } from 'node:path';
import type { Metafile } from 'esbuild';

/** Libraries in the older module format ask for `require`, which ES modules do not have. */
export const REQUIRE = `import { createRequire as requireOf } from 'node:module';
const require = requireOf(import.meta.url);`;

/** Returns a module that tells Node.js where the chunks are, and then runs `file`. */
export const formatStarter = (file: string): string => `\
const folder = new URL('./', import.meta.url).href;
process.getBuiltinModule('node:module').registerHooks({
  resolve: (name, context, next) =>
    name.startsWith('./chunk-') && context.parentURL?.startsWith(folder)
      ? { url: folder + name.slice(2), format: 'module', shortCircuit: true }
      : next(name, context),
});
await import('./${file}');
`;

/** An import of a chunk. The first group matches if it binds no name. */
const CHUNK_IMPORT = /^(?:(import)|\} from|import .* from) "\.\/([^"]+)";$/gm;

/**
 * Returns the function that removes from a chunk the imports that load nothing, and a `require`
 * that it does not use. Lines stay in place for the source map.
 */
export function createImportPruner({ outputs }: Metafile): (text: string) => string {
  const imported = new Map(
    Object.entries(outputs).map(([path, { imports }]) => [
      basename(path),
      imports.filter(({ kind }) => kind === 'import-statement').map((one) => basename(one.path)),
    ]),
  );
  return (text) => {
    // A chunk that an earlier import has loaded runs before this one anyway, so the order is kept.
    const loaded = new Set<string>();
    function markLoaded(name: string): void {
      if (loaded.has(name)) return;
      loaded.add(name);
      imported.get(name)?.forEach(markLoaded);
    }
    const pruned = text.replace(CHUNK_IMPORT, (line, bare: string | undefined, name: string) => {
      if (bare !== undefined && loaded.has(name)) return '';
      markLoaded(name);
      return line;
    });
    const withoutRequire = pruned.replace(REQUIRE, '\n');
    return /\brequire\b/.test(withoutRequire) ? pruned : withoutRequire;
  };
}

// The page of the desk as browsers get it: a few small files whose names change with what is in
// them, so that browsers may keep them for good, and index.html, which names them.
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Metafile, type Plugin } from 'esbuild';
import { present } from '../core/src/assert.js';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const ROOM = fileURLToPath(new URL('../web/src/', import.meta.url));
/** The page only reads canonical bytes, which takes a tenth of the library. */
const READER = fileURLToPath(new URL('../web/src/belief/unpack.js', import.meta.url));

/** One text, or several lines of text that are joined with `+`. */
const ABOUT = /^ +about: (?:['"].*['"] \+\n +)*['"].*['"],?$/gm;
/** The last argument of `single`, which the compiler writes on one line. */
const ABOUT_SINGLE = /^(export const \w+ = single\(.*, )(?:'[^']*'|"[^"]*")\);$/gm;

/** Who may read a table and which version may write it, which only a node checks. */
const POLICY = /\b(?:broughtBy|visibility|ownedBy|isAbsencePublic): [\w.']+,?/g;

/** esbuild takes the spreads in this list for side effects, and would keep every table for them. */
const ALL_TABLES = /^(export const TABLES = )(\[[^;]*\]);$/m;

/** The definition of one table, which esbuild would also keep for the calls in it. */
const ONE_TABLE = /^(export const \w+ = )(table\(\{$.*?^\}\));$/gms;

/** Modules that a page needs only if it uses one of their exports. */
const DEFINITIONS = /[/\\](state[/\\]src[/\\].*|tables|core[/\\]src[/\\]tx)\.js$/;

/** Leaves out the tables and transactions that a page does not use, and their descriptions. */
const LEAN_TABLES: Plugin = {
  name: 'lean tables',
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^\..*\.js$/ }, ({ path, resolveDir }) => {
      const file = resolve(resolveDir, path);
      return DEFINITIONS.test(file) ? { path: file, sideEffects: false } : undefined;
    });
    onLoad({ filter: /[/\\]state[/\\]src[/\\].*\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8')
        .replace(ABOUT, '')
        .replace(POLICY, '')
        .replace(ABOUT_SINGLE, "$1'');")
        .replace(ONE_TABLE, '$1/* @__PURE__ */ (() => $2)();')
        .replace(ALL_TABLES, '$1/* @__PURE__ */ (() => $2)();'),
    }));
  },
};

const ICON_INDEX = fileURLToPath(import.meta.resolve('lucide-preact'));
const ICON_IMPORT = /^import \{(.*)\} from 'lucide-preact';$/m;

/** Through the library's index, the first view would load the icons of every other view too. */
const SINGLE_ICONS: Plugin = {
  name: 'single icons',
  setup({ onLoad }) {
    const index = readFileSync(ICON_INDEX, 'utf8');
    const formatImport = (name: string): string => {
      const file = new RegExp(`default as ${name}\\b.* from '(.+)'`).exec(index)?.[1];
      const path = resolve(ICON_INDEX, '..', present(file, `${name} is an icon`));
      return `import ${name} from ${JSON.stringify(path)};`;
    };
    onLoad({ filter: /[/\\]web[/\\]src[/\\].*\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replace(ICON_IMPORT, (_, names: string) =>
        (names.match(/\w+/g) ?? []).map(formatImport).join(''),
      ),
    }));
  },
};

export const FOR_BROWSERS = {
  bundle: true,
  minify: true,
  // Browsers read modules and workers as UTF-8: a Chinese sign is three bytes, its escape six.
  charset: 'utf8' as const,
  // At the end of a file they would come with the path of each source.
  legalComments: 'inline' as const,
  format: 'esm' as const,
  platform: 'browser' as const,
  target: ['es2022', 'safari16.4'],
  metafile: true as const,
  plugins: [LEAN_TABLES],
  logLevel: 'warning' as const,
};

/** A file with all that it cannot start without. */
export function withImports(
  outputs: Metafile['outputs'],
  path: string,
  found = new Set<string>(),
): ReadonlySet<string> {
  if (found.has(path)) return found;
  found.add(path);
  for (const { path: next, kind } of outputs[path]?.imports ?? [])
    if (kind === 'import-statement') withImports(outputs, next, found);
  return found;
}

const FONT_READER = fileURLToPath(new URL('../web/src/belief/assetFiles.js', import.meta.url));

/** A browser fetches the fonts of a PDF, which Node.js reads from disk. */
const FETCHED_FONTS: Plugin = {
  name: 'fetched fonts',
  setup: ({ onResolve }) =>
    onResolve({ filter: /^\.\/assetFiles\.js$/ }, () => ({ path: FONT_READER })),
};

/**
 * The checks of sharing bills and of PDFs are bundles of their own. esbuild splits by file, so as
 * chunks they would move ristretto255 into the first view, which needs Ed25519 from the same file.
 */
async function bundleBillCheck(out: string): Promise<{ metafile: Metafile; link: Plugin }> {
  const { metafile } = await build({
    ...FOR_BROWSERS,
    plugins: [LEAN_TABLES, FETCHED_FONTS],
    entryPoints: { bill: `${ROOM}belief/bill.js`, pdf: `${ROOM}belief/pdf.js` },
    alias: { 'msgpackr/unpack': READER },
    entryNames: '[name]-[hash]',
    outdir: out,
  });
  const files = Object.keys(metafile.outputs).map((path) => `./${basename(path)}`);
  const findBundle = (path: string): string =>
    present(
      files.find((file) => file.startsWith(path.replace('.js', '-'))),
      'each check has a file',
    );
  const link: Plugin = {
    name: 'link to the check of bills',
    setup: ({ onResolve }) =>
      onResolve({ filter: /^\.\/(bill|pdf)\.js$/ }, ({ path, resolveDir }) =>
        basename(resolveDir) === 'belief' ? { path: findBundle(path), external: true } : undefined,
      ),
  };
  return { metafile, link };
}

/** Gives what went into it. */
export async function bundleDesk(main: string, out: string): Promise<Metafile> {
  const bills = await bundleBillCheck(out);
  const bundleInParts = async (entryPoints: Record<string, string>): Promise<Metafile> => {
    const built = await build({
      ...FOR_BROWSERS,
      plugins: [LEAN_TABLES, SINGLE_ICONS, bills.link],
      entryPoints,
      alias: { 'msgpackr/unpack': READER },
      entryNames: '[name]-[hash]',
      chunkNames: 'part-[hash]',
      outdir: out,
      splitting: true,
    });
    return built.metafile;
  };
  const metafile = await bundleInParts({ desk: main, style: `${ROOT}web/src/style.css` });
  // Built with the page, the worker would be cut into many small files, which compress badly.
  const worker = await bundleInParts({ belief: `${ROOM}belief/main.js` });
  // Whoever signs writes bytes, too.
  const keys = await build({
    ...FOR_BROWSERS,
    entryPoints: { keys: `${ROOM}keys/main.js` },
    entryNames: '[name]-[hash]',
    outdir: out,
  });
  const all = [metafile, worker, keys.metafile, bills.metafile];
  const outputs = Object.fromEntries(all.flatMap((one) => Object.entries(one.outputs)));
  const pathOf = (start: RegExp): string =>
    present(
      Object.keys(outputs).find((path) => start.test(basename(path))),
      'the page has a script and a style',
    );
  const named = (start: RegExp): string => basename(pathOf(start));
  // Else a browser finds out one by one what it needs.
  const [, ...parts] = withImports(outputs, pathOf(/^desk-.*js$/));
  const early = parts.map((path) => `<link rel="modulepreload" href="${basename(path)}">`);
  writeFileSync(
    `${out}/index.html`,
    `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1, viewport-fit=cover">
    <title>Busbar</title>
    <meta name="belief" content="${named(/^belief-.*js$/)}">
    <meta name="keys" content="${named(/^keys-.*js$/)}">
    <link rel="icon" href="icon.svg">
    <link rel="stylesheet" href="${named(/^style-.*css$/)}">
    <script type="module" src="${named(/^desk-.*js$/)}"></script>
    ${early.join('\n    ')}
  </head>
  <body></body>
</html>
`,
  );
  copyFileSync(`${ROOT}web/src/kit/icon.svg`, `${out}/icon.svg`);
  const inputs = Object.fromEntries(all.flatMap((one) => Object.entries(one.inputs)));
  return { inputs, outputs };
}

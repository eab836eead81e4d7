// Joins the compiled program and its libraries into a few files (dist/bundle/cli): a process then
// starts in a third of the time, most of which was finding and opening some 900 modules
// (docs/decisions/0007). What is not bundled: libraries with native code.
//   node dist/tools/bundle.js
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';
import { copyPdfAssets } from './bundleFonts.js';
import { createImportPruner, formatStarter, REQUIRE } from './bundleImports.js';
import { bundlePage } from './bundlePages.js';
import { bundleVerifier } from './bundleVerifier.js';
import { bundleDesk } from './bundleWeb.js';
import { NATIVE_LIBRARIES } from './release/targets.js';

const DIST = fileURLToPath(new URL('../', import.meta.url));
const OUT = `${DIST}bundle/cli`;
/** The modules with which a process or a thread begins. */
const THREADS = [
  'cli/src/main',
  'node/src/crypto/verifyWorker',
  'community/src/backups/backupWorker',
  'community/src/invoicePdf/pdfReadWorker',
  'community/src/console/server/serverWorker',
  'community/src/console/server/jobWorker',
  'community/src/recovery/copyWorker',
];

/** Zod exports its messages in some sixty languages, which every process would compile unused. */
const withoutZodLocales: Plugin = {
  name: 'without-zod-locales',
  setup: (bundler) =>
    bundler.onLoad({ filter: /zod.v4.locales.index\.js$/ }, () => ({
      contents: "export { default as en } from './en.js';",
    })),
};

/** An `import` of node:http reads all its exports, and one of them loads the whole of `fetch`. */
const withLazyHttp: Plugin = {
  name: 'with-lazy-http',
  setup(bundler) {
    const namespace = 'lazy';
    bundler.onResolve({ filter: /^(node:)?http$/ }, ({ kind }) =>
      kind === 'import-statement' ? { path: 'node:http', namespace } : null,
    );
    bundler.onLoad({ filter: /^/, namespace }, () => ({
      contents: "module.exports = require('node:http');",
    }));
  },
};

/** A test and `busbar/testing` must share the SDK, which recognises errors by their class. */
const withPublicSdk: Plugin = {
  name: 'with-public-sdk',
  setup: (bundler) =>
    bundler.onResolve({ filter: /\/sdk\/src\/sdk\.js$/ }, ({ importer }) =>
      importer.endsWith('/testing/testing.js') ? { path: '../api/sdk.js', external: true } : null,
    ),
};

rmSync(`${DIST}bundle`, { recursive: true, force: true });
mkdirSync(OUT, { recursive: true });
const program = build({
  entryPoints: [
    ...THREADS.map((path) => ({ in: `${DIST}${path}.js`, out: `${basename(path)}-code` })),
    { in: `${DIST}lab/src/testing/testing.js`, out: 'testing' },
  ],
  outdir: OUT,
  bundle: true,
  splitting: true,
  format: 'esm',
  platform: 'node',
  target: 'node26',
  external: NATIVE_LIBRARIES,
  plugins: [withoutZodLocales, withLazyHttp, withPublicSdk],
  banner: { js: REQUIRE },
  sourcemap: true,
  metafile: true,
  write: false,
  logLevel: 'warning',
}).then((result) => {
  const prune = createImportPruner(result.metafile);
  for (const file of result.outputFiles)
    writeFileSync(file.path, file.path.endsWith('.js') ? prune(file.text) : file.contents);
  for (const name of THREADS.map((path) => basename(path)))
    writeFileSync(`${OUT}/${name}.js`, formatStarter(`${name}-code.js`));
  return result;
});
/** The libraries are loaded only for a file that is not Unicode (formats/src/files/codePage.ts). */
const commonJs = build({
  entryPoints: {
    chardet: 'chardet',
    'iconv-lite': 'iconv-lite',
    testEnvironment: `${DIST}lab/src/testing/environment.js`,
  },
  outdir: OUT,
  outExtension: { '.js': '.cjs' },
  bundle: true,
  format: 'cjs',
  platform: 'node',
  target: 'node26',
  metafile: true,
  logLevel: 'warning',
});
/** What `exports` of package.json names: for browsers too, so that nothing of Node gets in. */
const modules = build({
  entryPoints: [
    `${DIST}sdk/src/sdk.js`,
    `${DIST}rpc/src/client/client.js`,
    `${DIST}client/src/sending/transactions.js`,
    `${DIST}client/src/verify/proofs.js`,
  ],
  entryNames: '[name]',
  outdir: `${DIST}bundle/api`,
  bundle: true,
  splitting: true,
  format: 'esm',
  platform: 'browser',
  target: 'es2022',
  metafile: true,
  logLevel: 'warning',
});
const metafiles = await Promise.all([
  ...[program, commonJs, modules].map(async (result) => (await result).metafile),
  bundleDesk(`${DIST}web/src/main.js`, `${DIST}bundle/web`),
  bundlePage('console'),
  bundlePage('member'),
  bundlePage('start'),
  bundleVerifier(),
]);
// Jest runs CommonJS files, such as LevelDB's, before any ES module, so this check is one too. It
// gets no line of its own, which would shift the source map.
const TESTING = `${OUT}/testing.js`;
writeFileSync(TESTING, `import './testEnvironment.cjs'; ${readFileSync(TESTING, 'utf8')}`);
// tools/notices.ts finds the licences of these files.
const files = [...metafiles.flatMap(({ inputs }) => Object.keys(inputs)), ...copyPdfAssets(OUT)];
writeFileSync(`${DIST}bundleInputs.json`, JSON.stringify(files));

// Joins the compiled program and its libraries into a few files (dist/bundle/cli): a process then
// starts in a third of the time, most of which was finding and opening some 900 modules
// (docs/decisions/0007). What is not bundled: libraries with native code.
//   node dist/tools/bundle.js
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';
import { copyPdfAssets } from './bundleFonts.js';
import { bundlePage } from './bundlePages.js';
import { bundleVerifier } from './bundleVerifier.js';
import { bundleDesk } from './bundleWeb.js';
import { NATIVE_LIBRARIES } from './release/targets.js';

const DIST = fileURLToPath(new URL('../', import.meta.url));
const OUT = `${DIST}bundle/cli`;
/** Libraries in the older module format ask for `require`, which ES modules do not have. */
const REQUIRE = `import { createRequire as requireOf } from 'node:module';
const require = requireOf(import.meta.url);`;

/** Zod exports its messages in some sixty languages, which every process would compile unused. */
const withoutZodLocales: Plugin = {
  name: 'without-zod-locales',
  setup: (bundler) =>
    bundler.onLoad({ filter: /zod.v4.locales.index\.js$/ }, () => ({
      contents: "export { default as en } from './en.js';",
    })),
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
mkdirSync(`${DIST}bundle`);
const program = build({
  entryPoints: [
    `${DIST}cli/src/main.js`,
    `${DIST}lab/src/testing/testing.js`,
    `${DIST}node/src/crypto/verifyWorker.js`,
    `${DIST}community/src/backups/backupWorker.js`,
    `${DIST}community/src/invoicePdf/pdfReadWorker.js`,
    `${DIST}community/src/console/server/serverWorker.js`,
    `${DIST}community/src/console/server/jobWorker.js`,
    `${DIST}community/src/recovery/copyWorker.js`,
  ],
  entryNames: '[name]',
  outdir: OUT,
  bundle: true,
  splitting: true,
  format: 'esm',
  platform: 'node',
  target: 'node26',
  external: NATIVE_LIBRARIES,
  plugins: [withoutZodLocales, withPublicSdk],
  banner: { js: REQUIRE },
  sourcemap: true,
  metafile: true,
  logLevel: 'warning',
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

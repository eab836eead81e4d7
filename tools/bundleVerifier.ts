// Bundles the verifier (docs/households/verifier.md): one HTML file that holds its script, worker,
// style, fonts and licences, under a policy that forbids every request.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Metafile, type Plugin } from 'esbuild';
import { resolvePackageFile } from '../community/src/invoicePdf/assetFiles.js';
import { listAssets } from '../community/src/invoicePdf/assets.js';
import { assert, present } from '../core/src/assert.js';
import { locateProfiles } from '../formats/src/table/profiles.js';
import { verifierMessages } from '../messages/generated/all/verifier.js';
import { programVersion, VERIFIER_FILE } from '../operator/src/installation.js';
import { FOR_BROWSERS } from './bundleWeb.js';
import { licencesOf } from './licences.js';

const SOURCES = fileURLToPath(new URL('../../web/src/', import.meta.url));
const COMPILED = fileURLToPath(new URL('../web/src/', import.meta.url));

const EMBEDDED_FONTS: Plugin = {
  name: 'embedded fonts',
  setup: ({ onResolve }) =>
    onResolve({ filter: /^\.\/assetFiles\.js$/ }, () => ({
      path: `${COMPILED}verifier/assetFiles.js`,
    })),
};

const IN_FORMATS = /[/\\]formats[/\\]src[/\\].*\.js$/;

/** Lets the readers of meter data run in the worker. Other code must not see a global `Buffer`. */
const METER_READERS: Plugin = {
  name: 'meter readers',
  setup({ onLoad, onResolve }) {
    onResolve(
      { filter: /^node:(buffer|fs|module|path|url|zlib)$|\/textFile\.js$/ },
      ({ importer }) =>
        IN_FORMATS.test(importer) ? { path: `${COMPILED}verifier/nodeModules.js` } : undefined,
    );
    onLoad({ filter: IN_FORMATS }, ({ path }) => ({
      contents: `import { Buffer } from 'buffer';\n${readFileSync(path, 'utf8')}`,
    }));
  },
};

const listProfiles = (folder = locateProfiles('meters')): string[] =>
  readdirSync(folder).flatMap((name) => (name.endsWith('.toml') ? [join(folder, name)] : []));

async function bundleText(entry: string): Promise<{ text: string; metafile: Metafile }> {
  const { outputFiles, metafile } = await build({
    ...FOR_BROWSERS,
    plugins: [...FOR_BROWSERS.plugins, EMBEDDED_FONTS, METER_READERS],
    entryPoints: [entry],
    alias: { 'msgpackr/unpack': `${COMPILED}belief/unpack.js` },
    format: 'iife',
    // PDFKit names its colour profile by this address, but holds the profile in its code.
    define: { 'import.meta.url': '"file:///"', 'import.meta.resolve': 'String' },
    write: false,
  });
  return { text: present(outputFiles[0], 'an entry point has an output').text, metafile };
}

/** For the policy. The HTML parser would change these texts, or end their element early. */
function hashInline(text: string): string {
  assert(!/<\/script|<\/style|<!--|[\r\0]/i.test(text), 'inline code is safe in HTML');
  return `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
}

/** The preview of a phone's file manager runs no script. */
const listScriptNotes = (): string =>
  Object.entries(verifierMessages)
    .map(([language, { noScript }]) => `<p class="note" lang="${language}">${noScript}</p>`)
    .join('');

/** Returns what went into it. */
export async function bundleVerifier(): Promise<Metafile> {
  const [script, worker, style] = await Promise.all([
    bundleText(`${COMPILED}verifier/main.js`),
    bundleText(`${COMPILED}verifier/worker.js`),
    bundleText(`${SOURCES}verifier/style.css`),
  ]);
  const inputs = { ...script.metafile.inputs, ...worker.metafile.inputs };
  const fonts = listAssets().map(resolvePackageFile);
  const libraries = licencesOf([...Object.keys(inputs), ...fonts]);
  const payload = JSON.stringify({
    version: programVersion(),
    licences: `${readFileSync('LICENSE', 'utf8')}\n${libraries}`,
    worker: worker.text,
    assets: Object.fromEntries(
      [...fonts, ...listProfiles()].map((path) => [basename(path), readFileSync(path, 'base64')]),
    ),
  });
  const policy = [
    "default-src 'none'",
    `script-src ${hashInline(script.text)}`,
    `style-src ${hashInline(style.text)}`,
    'worker-src blob:',
    'img-src data:',
    "form-action 'none'",
    "base-uri 'none'",
  ];
  const icon = readFileSync(`${SOURCES}kit/icon.svg`, 'base64');
  writeFileSync(
    VERIFIER_FILE,
    `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Busbar</title>
<link rel="icon" href="data:image/svg+xml;base64,${icon}">
<style>${style.text}</style>
</head>
<body>
<noscript>${listScriptNotes()}</noscript>
<script type="application/json" id="payload">${payload.replaceAll('<', '\\u003c')}</script>
<script>${script.text}</script>
</body>
</html>
`,
  );
  return { inputs, outputs: {} };
}

// Bundles the operator's console, the member's personal page and the page of the first start.
import { copyFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Metafile } from 'esbuild';
import { present } from '../core/src/assert.js';
import { FOR_BROWSERS } from './bundleWeb.js';

const SOURCES = fileURLToPath(new URL('../../web/src/', import.meta.url));
const DIST = fileURLToPath(new URL('../', import.meta.url));

/** `name` is the folder in web/src and in dist/bundle. */
export async function bundlePage(name: 'console' | 'member' | 'start'): Promise<Metafile> {
  const out = `${DIST}bundle/${name}`;
  const { metafile } = await build({
    ...FOR_BROWSERS,
    entryPoints: {
      main: `${DIST}web/src/${name}/main.js`,
      style: `${SOURCES}${name}/style.css`,
      ...(name === 'member' && { worker: `${DIST}web/src/member/check/worker.js` }),
    },
    alias: { 'msgpackr/unpack': `${DIST}web/src/belief/unpack.js` },
    entryNames: '[name]-[hash]',
    chunkNames: 'part-[hash]',
    outdir: out,
    splitting: true,
  });
  const files = Object.keys(metafile.outputs).map((path) => basename(path));
  const findFile = (pattern: RegExp): string =>
    present(
      files.find((file) => pattern.test(file)),
      'a page has a script and a style',
    );
  const worker = files.find((file) => file.startsWith('worker-'));
  writeFileSync(
    `${out}/index.html`,
    `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1, viewport-fit=cover">
    <title>Busbar</title>${worker ? `\n    <meta name="worker" content="${worker}">` : ''}
    <link rel="icon" href="icon.svg">
    <link rel="stylesheet" href="${findFile(/^style-.*css$/)}">
    <script type="module" src="${findFile(/^main-.*js$/)}"></script>
  </head>
  <body></body>
</html>
`,
  );
  copyFileSync(`${SOURCES}kit/icon.svg`, `${out}/icon.svg`);
  return metafile;
}

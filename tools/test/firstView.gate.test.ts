// The page is light: what a browser loads before Today is drawn and its figures are proved.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import type { Metafile } from 'esbuild';
import { type Language, LANGUAGES } from '../../messages/generated/languages.js';
import { bundleDesk, withImports } from '../bundleWeb.js';

const MOST_BYTES = 130_000;

/**
 * Minified kB of each part when this was last looked at. They only say, once there is too much,
 * what grew: whoever has made room again writes down what is true then.
 */
const KNOWN: Readonly<Record<string, number>> = {
  state: 41,
  core: 36,
  '@noble/curves': 26,
  'web/src/views': 17,
  'web/src/kit': 17,
  preact: 15,
  'web/src/belief': 13,
  '@noble/hashes': 11,
  rpc: 9,
  'web/src/kit/style.css': 8,
  'lucide-preact': 6,
  '@scure/base': 6,
  light: 5,
  'web/src/source': 5,
  '@preact/signals-core': 5,
  '@preact/signals': 3,
  'web/src/views/market/market.css': 3,
  'web/src/show': 2,
  'web/src/app.js': 2,
  market: 2,
  home: 1,
  'web/src/homeChoice.js': 1,
  'web/src/main.js': 0,
};

type Outputs = Metafile['outputs'];

/** dist/core/src/codec/read.js belongs to core, node_modules/preact/hooks/... to preact. */
function partOf(input: string): string {
  const [, name = input] =
    /node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(input) ??
    /dist\/(web\/src\/[^/]+|[^/]+)/.exec(input) ??
    [];
  return name;
}

function kBOfParts(outputs: Outputs, files: readonly string[]): ReadonlyMap<string, number> {
  const parts = new Map<string, number>();
  for (const file of files)
    for (const [input, { bytesInOutput }] of Object.entries(outputs[file]?.inputs ?? {}))
      parts.set(partOf(input), (parts.get(partOf(input)) ?? 0) + bytesInOutput / 1000);
  return parts;
}

function reportOf(parts: ReadonlyMap<string, number>): string {
  const grown = (name: string): number => (parts.get(name) ?? 0) - (KNOWN[name] ?? 0);
  return [...parts]
    .sort(([a], [b]) => grown(b) - grown(a))
    .map(([name, kB]) => `${name}: ${kB.toFixed(1)} kB, was ${KNOWN[name] ?? 0}`)
    .join('\n');
}

/** The page loads the catalogue's parts that these files name, in one language, before it draws. */
function listWordFiles(outputs: Outputs, files: readonly string[], language: Language): string[] {
  const named = files.flatMap((file) => outputs[file]?.imports ?? []).map(({ path }) => path);
  const folder = `/messages/generated/${language}/`;
  const words = named.filter((path) => outputs[path]?.entryPoint?.includes(folder));
  assert.ok(words.length > 0, `the first view has words in "${language}"`);
  return words.flatMap((path) => [...withImports(outputs, path)]);
}

test('the first view is under 130 kB in all, the worker that proves included', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'busbar-desk-'));
  try {
    const { outputs } = await bundleDesk(resolve('dist/web/src/main.js'), folder);
    const starts = Object.keys(outputs).filter((path) =>
      /(desk|belief|style)-\w+\.\w+$/.test(path),
    );
    assert.equal(starts.length, 3, 'page, worker and style');
    // Browsers load for the worker again what it shares with the page, or take it from their cache.
    const code = starts.flatMap((start) => [...withImports(outputs, start)]);
    for (const language of LANGUAGES) {
      const files = [...new Set([...code, ...listWordFiles(outputs, code, language)])];
      const sent = [
        ...files.map((file) => resolve(file)),
        ...['index.html', 'icon.svg'].map((name) => join(folder, name)),
      ];
      const bytes = sent.reduce((sum, file) => sum + gzipSync(readFileSync(file)).length, 0);
      t.diagnostic(`${language}: ${bytes} bytes`);
      const report = reportOf(kBOfParts(outputs, files));
      assert.ok(
        bytes < MOST_BYTES,
        `${language}: ${bytes} bytes, compressed. Before that, what grew most:\n${report}`,
      );
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
});

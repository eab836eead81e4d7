#!/usr/bin/env node
// Starts the bundled program (tools/bundle.ts), or the compiled one where that is newer: whoever
// compiles one room and tries it must not run yesterday's bundle.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import module from 'node:module';
import { fileURLToPath } from 'node:url';

// npm only warns of an older version, on which the program would fail at some later point.
const { engines } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
const needed = engines.node.replace('>=', '');
if (Number.parseInt(process.versions.node, 10) < Number.parseInt(needed, 10)) {
  const cause = `this is Node.js ${process.versions.node}, but Busbar needs ${needed} or later`;
  console.error(`busbar: CONFIG: ${cause}. Install it, and run the command again.`);
  process.exit(1);
}

// Windows cannot sync a directory, so whatever stores data fails there with a bare EPERM.
if (process.platform === 'win32')
  process.once('exit', (status) => {
    if (status !== 0) console.error('busbar: Windows itself is not supported: run Busbar in WSL.');
  });

const DIST = new URL('../dist/', import.meta.url);
const BUNDLE = new URL('bundle/cli/main.js', DIST);
const COMPILED = new URL('cli/src/main.js', DIST);

function isBundleFresh() {
  const bundled = statSync(BUNDLE, { throwIfNoEntry: false });
  if (bundled === undefined) return false;
  const compiled = readdirSync(DIST).filter((name) => name.endsWith('.tsbuildinfo'));
  return compiled.every((name) => statSync(new URL(name, DIST)).mtimeMs < bundled.mtimeMs);
}

// Node.js keeps compiled code for the next start. The cache is inside the installation, because
// whoever can write it can run code; where it cannot be written, none is kept.
module.enableCompileCache(fileURLToPath(new URL('../.cache/compiled', import.meta.url)));

const program = isBundleFresh() ? BUNDLE : COMPILED;
if (existsSync(program)) await import(program.href);
else {
  console.error('busbar: not built yet: npm run build');
  process.exitCode = 1;
}

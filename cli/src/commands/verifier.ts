// `busbar verifier`: saves the page that checks members' invoices (docs/households/verifier.md).
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { toHex } from '../../../core/src/bytes.js';
import { sha256 } from '../../../core/src/hash.js';
import { writeText } from '../../../formats/src/files/write.js';
import { VERIFIER_FILE } from '../../../operator/src/installation.js';
import { printJson, printLine } from '../../../platform/src/print.js';

const HELP = `
The page is one HTML file, the same for every community. It works from a disk or any web space, and
makes no network request. Members open it in a browser and drop their invoices onto it.

Examples:
  $ busbar verifier --out busbar-verify.html`;

export function register(program: Command): void {
  program
    .command('verifier')
    .option('--out <file>', 'where to save the page', 'busbar-verify.html')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(saveVerifier);
}

function saveVerifier({ out, json }: { readonly out: string; readonly json?: boolean }): void {
  const page = readFileSync(VERIFIER_FILE);
  writeText(out, page);
  const saved = { file: resolve(out), sha256: toHex(sha256(page)) };
  if (json === true) printJson(saved);
  else printLine(`Saved ${saved.file}; its SHA-256 is ${saved.sha256}`);
}

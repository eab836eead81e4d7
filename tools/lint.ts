// Runs Biome's linter on every file that is not listed in tools/lint/exempt.txt.
//   node dist/tools/lint.js            exits with 1 on any error or warning
//   node dist/tools/lint.js --update   makes the list follow moved and deleted files
import { parseArgs } from 'node:util';
import { lintCheckout, updateExemptions } from './lint/run.js';

/** The release whose files are exempt, and the digest of their paths. Neither ever changes. */
const RELEASE = 'fbb737e';
const DIGEST = '24a39ca05143500359816976f33278401d841f1c41d9caf62a91e452ce9c4123';

const { values } = parseArgs({ options: { update: { type: 'boolean' } } });
const { ok, output } = values.update ? updateExemptions('.', RELEASE) : lintCheckout('.', DIGEST);
console.log(output);
process.exitCode = ok ? 0 : 1;

// The short form of the back office's model-based test.
// The gate runs: /^each fault/
// The gate runs: /^three years from seed/
// The gate runs: /^a lost order/
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { applyFault, FAULTS } from './faults.js';
import { SECOND_SEED } from '../seed.js';

const MAIN = fileURLToPath(new URL('./main.js', import.meta.url));

/** A blocking call would hold back all results of this file, which the runner takes for a hang. */
async function play(...args: string[]): Promise<void> {
  await promisify(execFile)(process.execPath, [MAIN, '--shrink', '30', ...args]).catch(
    ({ stdout, stderr }) => assert.fail(stdout + stderr),
  );
}

test('each fault that the random years can put back has its place', () => {
  for (const name of Object.keys(FAULTS)) assert.ok(applyFault(name).source.length > 0);
});

test('a year of each kind of community runs every operation of the console', () =>
  play('--tour', '--seeds', '2'));

test(`three years from seed ${SECOND_SEED} agree with the model`, () =>
  play('--from', `${SECOND_SEED}`, '--seeds', '3'));

test('the numbers of an abandoned run are used again after it had set off a credit', () =>
  play('--silent', '--from', '342', '--seeds', '1'));

test('six years with restores charge each member once, and book each payment once', () =>
  play('--restores', '--seeds', '6'));

const FOUND_AFTER_RESTORES = {
  1010: 'a fee that is entered after an adoption is posted',
  1026: 'a reissue does not repeat a lost correction',
  1028: 'the return of a lost debit suspends its mandate',
  4272: 'a lost payout is not suggested as the return of a later debit',
  5151: 'the return of a lost debit is not taken for that of a smaller one with a charge',
  5260: 'a correction of three runs rounds each of them',
  841044: 'a kept file is read although its adopted items are set off',
};
test('the years that once failed after a restore agree with the model', () =>
  play('--silent', '--restores', ...Object.keys(FOUND_AFTER_RESTORES)));

test('a lost order that also lists a known invoice is not booked on that invoice', () =>
  play('--silent', '--restores', '--from', '770200', '--seeds', '1'));

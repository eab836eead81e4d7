// The launcher's one-time code and its list of browsers, with a clock that the test sets.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { MAX_BROWSERS, SIGN_IN_CODE_MS, SIGN_IN_TRIES_PER_MINUTE } from '../src/server/limits.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { Browsers } from '../src/server/browsers.js';
import { SignInCode } from '../src/server/signInCode.js';

const admit = (): void => undefined;

function createCode() {
  const [clock, lines] = [{ ms: 0 }, [] as string[]];
  const code = new SignInCode(
    (line) => lines.push(line),
    () => clock.ms,
  );
  return { clock, lines, code };
}

test('a code expires however often a stranger asks, who gets one line a minute', () => {
  const { clock, lines, code } = createCode();
  const first = code.issue();
  for (; clock.ms < SIGN_IN_CODE_MS; clock.ms += 1000) code.writeToLog();
  assert.equal(lines.length, SIGN_IN_CODE_MS / 60_000);
  assert.ok(lines.every((line) => line.includes(first)));
  assert.throws(() => code.redeem(first, 'a', admit), { code: 'NOT_ALLOWED' });
});

test('an address that has guessed too often may try again a minute later', () => {
  const { clock, code } = createCode();
  const right = code.issue();
  for (let i = 0; i < SIGN_IN_TRIES_PER_MINUTE; i++)
    assert.throws(() => code.redeem('é'.repeat(12), 'a', admit), { code: 'NOT_ALLOWED' });
  assert.throws(() => code.redeem(right, 'a', admit), { code: 'RPC_LIMIT' });
  clock.ms += 60_000;
  assert.throws(() => code.redeem(right, 'a', () => assert.fail('disk full')), /disk full/);
  code.redeem(right.toLowerCase().replaceAll('0', 'o').replaceAll('-', ' '), 'a', admit);
  assert.throws(() => code.redeem(right, 'a', admit), { code: 'NOT_ALLOWED' });
});

test('a full list admits a new browser, and a damaged one nobody', () => {
  const path = join(createTempFolder('browsers'), 'browsers.json');
  const browsers = new Browsers(path, assert.fail);
  for (let i = 0; i <= MAX_BROWSERS; i++) browsers.add({ kind: 'token', secret: `t${i}` }, `${i}`);
  const reread = new Browsers(path, assert.fail);
  assert.equal(reread.find({ kind: 'token', secret: 't0' }), undefined);
  assert.equal(reread.find({ kind: 'token', secret: `t${MAX_BROWSERS}` })?.name, `${MAX_BROWSERS}`);
  assert.equal(reread.find({ kind: 'user', secret: 't1' }), undefined);
  writeFileSync(path, '{');
  const damaged = new Browsers(path, admit);
  assert.deepEqual([damaged.list, damaged.isClaimed], [[], true]);
});

// The worked examples of the manual: every `console` block is run, and prints what stands there.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { CHAIN_MECHANISMS } from '../../core/src/markets.js';

const GUIDE = 'docs';
const BLOCK = /```console\n\$ npx busbar (.*)\n([\s\S]*?)```/g;

const lines = (text: string): readonly string[] =>
  text
    .trimEnd()
    .split('\n')
    .map((line) => line.trimEnd());

let examples = 0;
for (const page of readdirSync(GUIDE, { recursive: true, encoding: 'utf8' }).filter((name) =>
  name.endsWith('.md'),
))
  for (const [, command = '', expected = ''] of readFileSync(join(GUIDE, page), 'utf8').matchAll(
    BLOCK,
  )) {
    examples++;
    test(`${page}: busbar ${command}`, () => {
      const run = spawnSync(process.execPath, ['bin/busbar.js', ...command.split(' ')], {
        encoding: 'utf8',
      });
      assert.equal(run.status, 0, run.stderr);
      assert.deepEqual(lines(run.stdout), lines(expected));
    });
  }

test('each market that a chain runs has a page with an example', () => {
  for (const name of CHAIN_MECHANISMS)
    assert.match(readFileSync(join(GUIDE, 'markets', `${name}.md`), 'utf8'), /```console/, name);
  assert.ok(examples >= 6);
});

// Completion in real shells, which find the program on their PATH.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { after, test } from 'node:test';

const dir = mkdtempSync(join(tmpdir(), 'busbar-completion-'));
after(() => rmSync(dir, { recursive: true }));
symlinkSync(resolve('bin/busbar.js'), join(dir, 'busbar'));
writeFileSync(join(dir, 'values.csv'), '');

function runShell(shell: string, ...args: string[]): string[] {
  const PATH = [dir, dirname(process.execPath), process.env.PATH].join(':');
  const { status, stdout, stderr } = spawnSync(shell, args, {
    cwd: dir,
    encoding: 'utf8',
    env: { PATH, HOME: dir },
  });
  assert.equal(status, 0, stderr);
  return stdout.split('\n').flatMap((line) => /^[\w.-]+/.exec(line) ?? []);
}

const BASH = `eval "$(busbar completion bash)"; COMP_WORDS=(busbar "$@"); COMP_CWORD=$#; _busbar
  printf '%s\\n' "\${COMPREPLY[@]}"`;
const completeInBash = (...words: string[]) => runShell('bash', '-c', BASH, 'bash', ...words);

test('bash completes commands, options and choices, and leaves file names to the shell', () => {
  assert.deepEqual(completeInBash('doc'), ['doctor']);
  assert.deepEqual(completeInBash('home', 'alerts', 'm'), ['mail', 'mqtt']);
  assert.deepEqual(completeInBash('home', 'join', '--dir', 'x', '--si'), ['--simulated']);
  assert.deepEqual(completeInBash('completion', ''), ['bash', 'zsh', 'fish']);
  assert.deepEqual(completeInBash('help', 'mai'), ['maintenance']);
  assert.deepEqual(completeInBash('import', 'val'), []);
  assert.deepEqual(completeInBash('home', 'start', '--dir', ''), []);
});

test('completing runs neither the command nor what was typed', () => {
  assert.deepEqual(completeInBash('keys', 'new', '$(touch made)', '--js'), ['--json']);
  assert.deepEqual(completeInBash('keys', 'new', 'made', ''), []);
  assert.ok(!existsSync(join(dir, 'made')));
});

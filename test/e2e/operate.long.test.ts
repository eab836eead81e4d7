// docs/operators/several-machines.md, command by command, on six machines of their own
// (machines.sh). What the page leaves to people, carrying files, is done here.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';

const PAGE = readFileSync(join('docs', 'operators', 'several-machines.md'), 'utf8');
const MACHINES = /^\| `(centre|standby)` \| ([0-9.]+) \|/gm;

const dir = mkdtempSync(join(tmpdir(), 'busbar-operate-'));
after(() => rmSync(dir, { recursive: true }));

const can = (program: string, ...args: readonly string[]): boolean =>
  spawnSync(program, args).status === 0;
const isAble =
  process.getuid?.() === 0 &&
  ['useradd', 'ip', 'nsenter', 'setpriv'].every((name) => can(name, '--help') || can(name, '-V')) &&
  can('unshare', '--mount', '--net', 'ip', 'link', 'add', 'hub', 'type', 'bridge');

/** Blocks of commands of a section. The package is installed already (install.gate.test.ts). */
function blocksOf(section: number): readonly string[] {
  const [, text = ''] = PAGE.split(`\n## ${section}. `);
  const [own = ''] = text.split('\n## ');
  const blocks = [...own.matchAll(/```sh\n([\s\S]*?)```/g)].map(([, block = '']) => block);
  assert.ok(blocks.length > 0, `section ${section} has commands`);
  return blocks.map((block) => block.replaceAll(/^npm install .*\n/gm, ''));
}

const commandsOf = (section: number): string => blocksOf(section).join('');

/** Without what `npm test` says of this machine's npm: the others have their own. */
const OWN_ENV = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !name.startsWith('npm_')),
);

const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;
const on = (name: string, commands: string): string => `on ${name} bash -euc ${quoted(commands)}`;

test('the page for several machines makes a community', {
  skip: isAble ? false : 'only root on Linux can make machines',
}, () => {
  const own = commandsOf(1)
    .trim()
    .split('\n')
    .map((line) => ({ line, name: / # on (\S+)$/.exec(line)?.[1] ?? assert.fail(line) }));
  const names = own.map(({ name }) => name);
  const [[, , centre = '']] = [...PAGE.matchAll(MACHINES)] as [RegExpExecArray];
  const [, network = '', first = ''] = /^(.*\.)(\d+)$/.exec(centre) ?? [];
  const shell = commandsOf(4);
  const [invite = '', ask = '', admit = ''] = blocksOf(6);
  const script = [
    `. test/e2e/machines.sh ${dir} ${process.cwd()}`,
    ...names.map((name, i) => `machine ${name} ${network}${Number(first) + i}`),
    own.map(({ name, line }) => `${on(name, line)} &\nmade="\${made:-} $!"`).join('\n'),
    'for one in $made; do wait $one; done',
    ...names.slice(1).map((n) => `on ${n} cat ${n}.json | ${on('centre', `cat >${n}.json`)}`),
    on('centre', commandsOf(2)),
    ...names.slice(1).map((n) => `on centre cat genesis.json | ${on(n, 'cat >genesis.json')}`),
    ...names.map((name) => on(name, commandsOf(3))),
    on('v1', 'until curl -sf http://127.0.0.1:9100/ready; do sleep 0.2; done'),
    // The household has the computer of v4 for its home.
    on('centre', `${shell}${invite}`),
    `on centre cat invitation-1-oak.txt | ${on('v4', 'cat >invitation-1-oak.txt')}`,
    `${on('v4', `${ask.trim()} --simulated 2>digits`)} &\nhome=$!`,
    on('v4', 'until grep -q Waiting digits; do sleep 0.2; done'),
    on('centre', `${shell}${admit}`),
    'wait $home',
    on('v4', 'cat digits'),
    on('v1', `${shell}${commandsOf(5)}`),
  ].join('\n');
  const inside = ['--mount', '--net', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const run = spawnSync('unshare', [...inside, 'bash', '-euc', script], {
    encoding: 'utf8',
    timeout: 300_000,
    env: OWN_ENV,
  });
  assert.equal(run.status, 0, `${run.stdout}\n${run.stderr}`);
  assert.match(run.stdout, /\bmetered\b/);
  assert.match(run.stdout, /100 EUR issued/);
  assert.match(run.stdout, /Admitted as bb1/);
  assert.match(run.stdout, /readings and bills for 400 days on its centre, and for 45 days else/);
  assert.match(run.stdout, /peers {6}5\n/);
  assert.match(run.stdout, /blocks are being made/);
  assert.doesNotMatch(run.stdout, /degraded/);
});

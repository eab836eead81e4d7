// What a newcomer types first: the commands of docs/tour.md and of the page for homes, read from
// the pages and run word for word by a shell, against a network that `busbar dev` made as it stands
// there.
import assert from 'node:assert/strict';
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { PROGRAM } from '../../operator/src/installation.js';
import { chainClock } from '../../client/src/agent/clock.js';
import { openClient } from '../../operator/src/connection/client.js';
import { SharedClock } from '../support/sharedClock.js';
import { until } from '../support/until.js';
import { genesisOf } from './audit.js';
import { periodOf } from './desk.js';
import { Phases } from './phases.js';
import { openPeriod } from './trade.js';
import { networkPaths, readJson } from '../../operator/src/connection/networkPaths.js';
import { PERIOD } from '../../state/test/harness.js';

const clock = new SharedClock();
const dir = mkdtempSync(join(tmpdir(), 'busbar-pages-'));
for (const name of ['examples', 'test']) symlinkSync(resolve(name), join(dir, name));
// `npx` of this build, whatever is installed on the machine.
const npx = `#!/bin/sh\nshift\nexec "${process.execPath}" "${resolve(PROGRAM)}" "$@"\n`;
writeFileSync(join(dir, 'npx'), npx, { mode: 0o755 });
writeFileSync(join(dir, 'busbar'), npx.replace('shift\n', ''), { mode: 0o755 });
const shell = { cwd: dir, env: { ...process.env, PATH: `${dir}:${process.env.PATH ?? ''}` } };

/** Commands of the `sh` blocks after a heading or a sentence, each on one line. */
function commandsOf(page: string, after: string, blocks: number): readonly string[] {
  const text = readFileSync(page, 'utf8');
  const at = text.indexOf(after);
  assert.ok(at >= 0, `${page} has "${after}"`);
  return [...text.slice(at).matchAll(/```sh\n([\s\S]*?)```/g)]
    .slice(0, blocks)
    .flatMap(([, block = '']) =>
      block
        .replace(/\\\n\s*/g, ' ')
        .trim()
        .split('\n'),
    );
}

interface Ran {
  readonly failed: boolean;
  readonly out: string;
  readonly said: string;
}

const run = (line: string): Promise<Ran> =>
  new Promise((done) => {
    execFile('sh', ['-c', line], shell, (error, out, said) =>
      done({ failed: error !== null, out, said }),
    );
  });

let network: ChildProcess | undefined;
let printed = '';
test.after(async () => {
  const ended = new Promise((done) => network?.once('exit', done) ?? done(undefined));
  network?.kill('SIGTERM');
  await ended;
  rmSync(dir, { recursive: true, force: true });
});

const [start = '', ...home] = commandsOf(
  'docs/households/trading-by-hand.md',
  'To try this page',
  2,
);

test('the network starts as the page says, and names an account', async () => {
  network = spawn('sh', ['-c', `exec ${start}`], shell);
  network.stdout?.on('data', (chunk: Buffer) => (printed += chunk.toString()));
  const { endpoints } = networkPaths(join(dir, 'my-net'));
  await until('it answers', () => readJson(endpoints) ?? undefined);
  await until('it says so', () => (/^Access tokens/m.test(printed) ? true : undefined));
  assert.match(printed, /^Account bb1\w+ belongs to home-1/m);
});

test('the five-minute tour', async () => {
  const account = /bb1\w+/.exec(printed)?.[0] ?? '';
  const lines = commandsOf('docs/tour.md', '## A five-minute tour', 1);
  assert.ok(lines.length > 5);
  for (const line of lines) {
    const { failed, out, said } = await run(line.replace(' ACCOUNT ', ` ${account} `));
    assert.ok(!failed && out !== '', `${line}\n${said}`);
  }
});

// The clock is held within each phase, which at the page's rate would last only seconds.
test('the page for homes: an order from its placing to the journal', async () => {
  assert.ok(home.length > 4);
  const genesis = genesisOf(join(dir, 'my-net'));
  const client = openClient({ dir: join(dir, 'my-net') });
  clock.holdAt(Date.now());
  const period = await openPeriod(client, new Phases(clock, genesis, () => [client]));
  const { steps } = await periodOf(client, period);
  let last = '';
  for (const line of home) {
    if (line.includes('order reveal'))
      clock.holdAt(Math.ceil(chainClock(genesis).wallAt(Number(steps.closeOrders))));
    const { failed, out, said } = await run(line);
    assert.ok(!failed, `${line}\n${said}`);
    last = out;
  }
  clock.release();
  assert.match(last, /spot/);
});

/** A command that goes on while others are typed in other terminals. */
function going(line: string): { readonly said: () => string; readonly ended: Promise<unknown> } {
  let said = '';
  const child = spawn('sh', ['-c', `exec ${line}`], shell);
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk: Buffer) => (said += chunk.toString()));
  const ended = new Promise((done) => child.once('exit', done));
  test.after(async () => {
    child.kill('SIGTERM');
    await ended;
  });
  return { said: () => said, ended };
}

test('a stranger is admitted and trades, by the page alone', async () => {
  const lines = commandsOf('docs/households/home.md', '## Try it without a community', 1);
  // The network is the one that runs already.
  const [, invite = '', join_ = '', admit = '', begin = '', look = ''] = lines;
  const invited = await run(invite);
  assert.ok(!invited.failed, invited.said);
  const joining = going(join_);
  await until('it waits', () => (/Waiting to be admitted/.test(joining.said()) ? true : undefined));
  const admitted = await run(admit);
  assert.ok(!admitted.failed, admitted.said);
  assert.equal(await joining.ended, 0, joining.said());
  const home = going(begin);
  const bid = /(offers|bids for) [0-9.]+ kWh/;
  const log = (): Promise<Ran> => run('busbar home log --lines 100');
  const client = openClient({ dir: join(dir, 'my-net') });
  const phases = new Phases(clock, genesisOf(join(dir, 'my-net')), () => [client]);
  const account = /bb1\w+/.exec(admitted.out)?.[0] ?? assert.fail(admitted.out);
  const readMeter = async () => (await client.call('account_get', { account })).meter;
  await until('the home knows its money', async () => /^money +\d/m.test((await run(look)).out));
  // The page promises a bid after two periods.
  for (let periods = 0; periods < 2; periods++) {
    const { sequence } = (await readMeter()) ?? assert.fail();
    await phases.advanceTo((phases.nowMs / PERIOD + 1n) * PERIOD);
    await until('a reading', async () => (await readMeter())?.sequence !== sequence);
  }
  await until('a bid', async () => (bid.test((await log()).out) ? true : undefined));
  const status = await run(look);
  assert.ok(!status.failed, `${status.said}\n${home.said()}`);
  assert.match(status.out, /^money +[0-9.]+ EUR available/m);
});

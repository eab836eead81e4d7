// A bug in a settlement, on real processes (consensus 5b): the network runs a copy of the bundle in
// which one function throws. Operators see the alert, replay the case, update, vote and recover.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';
import { PROGRAM, shipped } from '../../operator/src/installation.js';
import { nodePaths } from '../../lab/src/network/files.js';
import { linkTo } from '../../operator/src/connection/showPage.js';
import { present } from '../../core/src/assert.js';
import { noBrowser, openBrowser } from '../browser.js';
import { SharedClock } from '../support/sharedClock.js';
import { GENEROUS_MS, until } from '../support/until.js';
import { genesisOf } from './audit.js';
import { BUG, installBuggyCopy } from './buggyCopy.js';
import { chainIdOf, finalTime, moneyOf, periodOf, settle } from './desk.js';
import { DevNetwork, reporting } from './devNetwork.js';
import { Hand, windowFrom } from './hand.js';
import { Phases } from './phases.js';

const PERIOD_MS = 900_000n;

const run = (program: string, ...args: string[]) =>
  new Promise<{ status: unknown; out: string; err: string }>((resolve) => {
    execFile(process.execPath, [program, ...args], { timeout: GENEROUS_MS }, (error, out, err) =>
      resolve({ status: error?.code ?? 0, out, err }),
    );
  });

async function runOk(program: string, ...args: string[]): Promise<string> {
  const { status, out, err } = await run(program, ...args);
  assert.equal(status, 0, `${args.join(' ')}: ${out}${err}`);
  return out;
}

/** The value of the expression that the alert BusbarPeriodParked compares with 0. */
async function readAlertMetric(net: DevNetwork, name: string): Promise<number> {
  const rules = readFileSync(shipped('deploy/monitoring/alerts.yml'), 'utf8');
  const metric = /alert: BusbarPeriodParked\s+expr: (\w+) > 0/.exec(rules)?.[1];
  const { rpc, token } = net.node(name);
  const headers = { authorization: `Bearer ${token}` };
  const text = await (await fetch(new URL('/metrics', rpc), { headers })).text();
  return Number(new RegExp(`^${metric}\\{market="spot".*\\} (\\d+)$`, 'm').exec(text)?.[1]);
}

/** Sends two readings around the period that has just ended, 1,000 Wh apart; returns the period. */
async function useEnergy(client: RpcClient, home: Hand, phases: Phases): Promise<bigint> {
  const first = (await finalTime(client)) / PERIOD_MS + 1n;
  for (const i of [0n, 1n]) {
    const endMs = (first + i) * PERIOD_MS;
    await phases.advanceTo(endMs);
    const registers = { endMs, importWh: 1000n * i, exportWh: 0n, sequence: i + 1n };
    assert.equal(await settle(client, home.read(registers, windowFrom(endMs))), 'final');
  }
  return first;
}

async function checkPage(net: DevNetwork, name: string): Promise<void> {
  const { rpc: url, token } = net.node(name);
  const { chainId: chain } = await net.client(name).call('node_status', {});
  const browser = await openBrowser();
  try {
    const page = await browser.newPage({ locale: 'en-GB' });
    page.setDefaultTimeout(GENEROUS_MS);
    await page.goto(linkTo({ url, token, chain }));
    await page.getByText('busbar parked retry spot --dir FOLDER').waitFor();
    await page.getByRole('link', { name: 'Market' }).click();
    await page.getByText(/periods? (is|are) on hold/).waitFor();
  } finally {
    await browser.close();
  }
}

const clock = new SharedClock();
const dir = mkdtempSync(join(tmpdir(), 'busbar-parked-'));
const options = {
  rate: 1,
  homes: 2,
  layout: 'tree' as const,
  more: ['--centres-validate'],
  program: PROGRAM,
};
const net = new DevNetwork(options);
const file = join(dir, 'case.replay');

async function checkReports(buggy: string, period: bigint): Promise<void> {
  for (const name of net.names) {
    await until(
      `alert at ${name}`,
      async () => (await readAlertMetric(net, name)) > 0 || undefined,
    );
    assert.match(readFileSync(nodePaths(net.dir, name).log, 'utf8'), /a period is parked/);
  }
  assert.match(
    await runOk(buggy, 'why', '--dir', net.dir),
    /PERIOD_PARKED: .*step settle.*busbar parked retry spot/,
  );
  assert.match(await runOk(buggy, 'parked', '--dir', net.dir), RegExp(`spot +${period} .* settle`));
  if (!noBrowser) await checkPage(net, present(net.names[0], 'a node'));
}

async function checkReplay(buggy: string, period: bigint): Promise<void> {
  const { status, err } = await run(buggy, 'parked', 'export', file, '--dir', net.dir);
  assert.deepEqual([status, statSync(file).mode & 0o777], [0, 0o600], err);
  assert.match(err, /readings, bills and meter numbers of all homes/);
  const lost = await run(buggy, 'parked', 'export', join(dir, 'none', 'case'), '--dir', net.dir);
  assert.match(lost.err, /the folder .*none does not exist/);
  const failing = await run(buggy, 'parked', 'replay', file);
  assert.equal(failing.status, 1);
  assert.match(failing.out, RegExp(`period ${period}: FAILS\n.*\n.*${BUG}\n.*at .*settleHomes`));
  const fixed = await runOk(PROGRAM, 'parked', 'replay', file, '--trace');
  assert.match(fixed, RegExp(`period ${period}: succeeds\n +writes of step settle`));
}

async function voteForRetry(): Promise<void> {
  const [proposer = '', ...others] = net.names;
  const at = (name: string) => ['--config', nodePaths(net.dir, name).config, '--wait', '--json'];
  for (const kind of ['retry', 'unwind']) {
    const preview = JSON.parse(await runOk(PROGRAM, 'parked', kind, '--dry-run', ...at(proposer)));
    assert.deepEqual([preview.status, preview.kind, preview.market], ['not sent', kind, 'spot']);
  }
  const mistyped = await run(PROGRAM, 'parked', 'retry', 'sopt', ...at(proposer));
  assert.match(mistyped.out + mistyped.err, /there is no market sopt/);
  const { id } = JSON.parse(await runOk(PROGRAM, 'parked', 'retry', 'spot', ...at(proposer)));
  const { periods } = await net.client(proposer).call('market_parked', {});
  assert.deepEqual(periods[0]?.proposals, [{ id, kind: 'retry' }]);
  await Promise.all(
    others.slice(0, 2).map((name) => runOk(PROGRAM, 'approve', id, '--yes', ...at(name))),
  );
}

test(
  'consensus 5b.6: a bug parks a period; after an update and a vote it is settled',
  reporting(net)(async (t) => {
    t.after(async () => {
      await net.close();
      rmSync(dir, { recursive: true, force: true });
    });
    const buggy = installBuggyCopy(join(dir, 'buggy'));
    options.program = buggy;
    await net.up();
    await net.reach(1n);
    const [name = ''] = net.names;
    const home = new Hand(present(net.homes()[0], 'a home'), await chainIdOf(net.client(name)));
    const { account } = home.owner;
    const before = await moneyOf(net.client(name), account);
    const phases = new Phases(clock, genesisOf(net.dir), () => net.clients());
    const period = await useEnergy(net.client(name), home, phases);
    await phases.advanceUntil(
      'parking',
      async () => (await periodOf(net.client(name), period)).parked !== undefined,
    );
    await checkReports(buggy, period);
    await checkReplay(buggy, period);
    assert.deepEqual(await moneyOf(net.client(name), account), before);

    await net.down();
    options.program = PROGRAM;
    await net.up();
    await voteForRetry();
    const client = net.client(name);
    await phases.advanceUntil('release', async () => (await readAlertMetric(net, name)) === 0);
    const { phase, parked, parameters } = await periodOf(client, period);
    assert.deepEqual([phase, parked], ['settled', undefined]);
    const { available } = await moneyOf(client, account);
    const bill = await client.call('account_bill', {
      account,
      from: `${period * PERIOD_MS}`,
      to: `${(period + 1n) * PERIOD_MS}`,
    });
    assert.equal(BigInt(bill.gridCharge), 1000n * BigInt(String(parameters.params.retail)));
    assert.ok(available <= before.available - BigInt(bill.gridCharge));
    assert.match(readFileSync(nodePaths(net.dir, name).log, 'utf8'), /period is no longer parked/);
  }),
);

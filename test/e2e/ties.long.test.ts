// docs/operators/ties.md, command by command, on two real networks of one node each. What the page
// leaves to people (tokens, the phone call) and to households (offers) is done here.
import assert from 'node:assert/strict';
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import type { PeriodIndex, Price, WattHour } from '../../core/src/amount.js';
import { accountIdOf, type PublicKey, printAccount } from '../../core/src/ids.js';
import { openClient } from '../../operator/src/connection/client.js';
import { periodNow } from '../../operator/src/participant/marketNow.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { finalTime, submitTx } from '../../operator/src/signing/submit.js';
import { actAs, sendOffer } from '../../operator/test/tieOffers.js';
import { givenBytes } from '../../rpc/src/client/given.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { HOUR, testGenesis } from '../../state/test/harness.js';
import { SharedClock } from '../support/sharedClock.js';
import { until } from '../support/until.js';
import { OwnNodes } from './ownNodes.js';
import { Phases } from './phases.js';

const PAGE = readFileSync(join('docs', 'operators', 'ties.md'), 'utf8');
const MARKET = {
  id: 'spot',
  mechanism: 'uniform',
  periodMs: Number(HOUR),
  // These meters send no readings, which must not suspend their households.
  params: { feedIn: '0.08', retail: '0.30', suspendBelow: 0 },
  offsets: { clear: 2_700_000 },
};

const sharedClock = new SharedClock();
const dir = mkdtempSync(join(tmpdir(), 'busbar-ties-'));
const relays: ChildProcess[] = [];
after(() => {
  for (const relay of relays) relay.kill('SIGKILL');
  rmSync(dir, { recursive: true });
});
writeFileSync(join(dir, 'busbar'), `#!/bin/sh\nexec '${process.execPath}' '${PROGRAM}' "$@"\n`, {
  mode: 0o755,
});

/** The page's commands in its order; those of the service need systemd. */
const commands = [...PAGE.matchAll(/```sh\n([\s\S]*?)```/g)]
  .flatMap(([, block = '']) => block.trim().split('\n'))
  .filter((line) => !line.startsWith('sudo '));
const takeCommand = (): string => commands.shift() ?? assert.fail('the page has too few commands');

const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'));

/** Both networks have that of the first. */
let clock: unknown;

class Community {
  readonly nodes = new OwnNodes();
  readonly token: string;
  readonly #name: string;
  /** The other operator's address and token. */
  peer: Record<string, string> = {};

  constructor(name: string) {
    this.#name = name;
    this.token = `the-token-for-${name}`;
  }

  get client() {
    return openClient({ config: this.nodes.config('centre') });
  }

  get #shell() {
    const own = { BUSBAR_DIR: this.nodes.file('centre'), BUSBAR_PASSWORD: 'a long password' };
    return {
      cwd: dir,
      env: { PATH: `${dir}:${process.env.PATH}`, ...sharedClock.env, ...own, ...this.peer },
    };
  }

  async found(): Promise<void> {
    await this.nodes.found({ centres: ['centre'], validators: ['centre'], rate: 1 });
    const genesis = readJson(this.nodes.genesis);
    const { accounts } = testGenesis(['anna', 'ben', 'cleo']) as { accounts: unknown };
    clock ??= genesis.clock;
    const text = JSON.stringify({
      ...genesis,
      name: this.#name,
      clock,
      markets: [MARKET],
      accounts,
    });
    writeFileSync(this.nodes.file('centre', 'genesis.json'), text);
  }

  async start(): Promise<void> {
    this.nodes.start('centre');
    await this.nodes.reach(1n);
  }

  async run(command: string): Promise<string> {
    return (await promisify(execFile)('sh', ['-c', command], this.#shell)).stdout;
  }

  /** The page restarts the node for this; here it has not started yet. */
  addToken(): void {
    const { chainId } = readGenesis(readJson(this.nodes.file('centre', 'genesis.json')));
    const key = givenBytes<PublicKey>(readJson(join(dir, 'relay-public.json')).publicKey);
    const accounts = [printAccount(accountIdOf(chainId, key))];
    const [, shown = ''] = /```json\n(.*)\n/.exec(PAGE) ?? [];
    const token = { ...JSON.parse(shown), token: this.token, accounts };
    const file = this.nodes.file('centre', 'tokens.json');
    writeFileSync(file, JSON.stringify([...readJson(file), token]));
  }

  async startRelay(command: string, more: Record<string, string> = {}): Promise<ChildProcess> {
    const { cwd, env } = this.#shell;
    const options = { cwd, env: { ...env, BUSBAR_TOKEN: this.token, ...more } };
    const relay = spawn('sh', ['-c', `exec ${command}`], options);
    relays.push(relay);
    let log = '';
    for (const stream of [relay.stdout, relay.stderr])
      stream.on('data', (text) => {
        log += text;
      });
    await until('the relay begins', () => {
      assert.equal(relay.exitCode, null, log);
      return log.match(/relaying the tie/g)?.length === 2 || undefined;
    });
    return relay;
  }

  async fetchEnd() {
    const { ties } = await this.client.call('tie_list', {});
    return ties.find(({ tie }) => tie === 'valley') ?? assert.fail('no tie');
  }
}

const [village, town] = [new Community('village'), new Community('town')];
after(() => Promise.all([village.nodes.close(), town.nodes.close()]));

let phases: Phases;

/** Jumps to the start of the next period; returns the period for which orders are then taken. */
async function openPeriod(): Promise<PeriodIndex> {
  await phases.advanceTo((phases.nowMs / HOUR + 1n) * HOUR);
  return BigInt(await periodNow(await actAs(village.client, 'anna'), 'spot')) as PeriodIndex;
}

/** Forwards connections to the town's node, but calls `onSubmit` for one transaction kind. */
async function startTrap(kind: string, onSubmit: () => void): Promise<string> {
  const port = Number(new URL(town.client.endpoint.url).port);
  const server = createServer((socket) => {
    const upstream = connect(port, '127.0.0.1');
    upstream.on('error', () => socket.destroy()).pipe(socket);
    socket.on('error', () => undefined).on('close', () => upstream.destroy());
    socket.on('data', (chunk) => {
      if (chunk.includes(Buffer.from(kind).toString('hex'))) onSubmit();
      else upstream.write(chunk);
    });
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Offers 2 kWh at a mean price of 0.15 until the relay sends `kind`, and is killed for it. */
async function killRelayAt(kind: string, command: string): Promise<void> {
  const kill = (): void => void relay.kill('SIGKILL');
  const [seller, buyer] = [await actAs(village.client, 'anna'), await actAs(town.client, 'anna')];
  const trap = await startTrap(kind, kill);
  const relay = await village.startRelay(command, { BUSBAR_PEER_RPC: trap });
  const terms = { tie: 'valley', market: 'spot', period: await openPeriod(), energyWh: 2000n };
  await Promise.all([
    sendOffer(seller, { ...terms, side: 'sell', price: 1000n }),
    sendOffer(buyer, { ...terms, side: 'buy', price: 2000n }),
  ]);
  await until('the kill', () => relay.killed || undefined);
}

/** Returns once two neighbours of the town have a trade, before its delivery begins. */
async function tradeInTown(): Promise<void> {
  const period = await openPeriod();
  const order = {
    market: 'spot',
    period,
    energyWh: 500n as WattHour,
    price: 1500n as Price,
    type: '',
    reserve: undefined,
    right: undefined,
  };
  const [seller, buyer] = [await actAs(town.client, 'ben'), await actAs(town.client, 'cleo')];
  await submitTx(seller, { kind: 'order', body: { ...order, side: 'sell' } }, { wait: true });
  await submitTx(buyer, { kind: 'order', body: { ...order, side: 'buy' } }, { wait: true });
  await phases.advanceTo((period - 1n) * HOUR + BigInt(MARKET.offsets.clear));
  const asked = { market: 'spot', period: String(period) };
  const { clearing, time } = await town.client.call('market_period', asked);
  assert.equal(clearing?.energyWh, '500');
  assert.ok(BigInt(time) < period * HOUR);
}

async function fetchLocked(): Promise<string | undefined> {
  const { account } = await actAs(town.client, 'anna');
  return (await town.client.call('account_get', { account: printAccount(account) })).locked;
}

test('two communities open a tie', async () => {
  await village.found();
  await town.found();
  const both = [village, town];
  await village.run(`${takeCommand()} && ${takeCommand()}`);
  const admit = takeCommand();
  for (const one of both) one.addToken();
  await Promise.all(both.map((one) => one.start().then(() => one.run(admit))));
  const genesis = readGenesis(readJson(town.nodes.file('centre', 'genesis.json')));
  phases = new Phases(sharedClock, genesis, () => [village.client, town.client]);
  const [propose, compare] = [takeCommand(), takeCommand()];
  const open = async (own: Community, other: Community): Promise<void> => {
    own.peer = { BUSBAR_PEER_RPC: other.client.endpoint.url, BUSBAR_PEER_TOKEN: other.token };
    const shown = await own.run(propose);
    const [, height = '', hash] = /Height (\d+)\ncheckpointHash (\w+)/.exec(shown) ?? [];
    assert.equal(JSON.parse(await other.run(compare.replace('HEIGHT', height))).hash, hash);
    assert.equal((await own.fetchEnd()).status, 'open');
  };
  await Promise.all([open(village, town), open(town, village)]);
});

let relayCommand = '';

test('a relay that is killed for an hour loses nothing, and delays no local trade', async () => {
  relayCommand = takeCommand();
  await killRelayAt('tieCommit', relayCommand);
  const killedMs = await finalTime(town.client);
  assert.notEqual((await village.fetchEnd()).balance, '0');
  assert.equal((await town.fetchEnd()).balance, '0');
  assert.notEqual(await fetchLocked(), '0');
  await tradeInTown();
  await phases.advanceTo(killedMs + HOUR);
  const relay = await village.startRelay(relayCommand);
  const [seller, buyer] = await until('no open contracts', async () => {
    const ends = [await village.fetchEnd(), await town.fetchEnd()] as const;
    return ends.every((end) => end.openLocks === '0' && end.openSales === '0') ? ends : undefined;
  });
  assert.deepEqual([seller.exportedWh, seller.balance], ['2000', '-3000000']);
  assert.deepEqual([buyer.importedWh, buyer.balance], ['2000', '3000000']);
  assert.equal(await fetchLocked(), '0');
  relay.kill('SIGTERM');
  assert.deepEqual(await once(relay, 'exit'), [0, null]);
});

test('the centres square the tie, close it and write off a lock', async () => {
  assert.match(await town.run(takeCommand()), /valley +spot +0 +2 +0\.3 EUR +500 EUR/);
  await Promise.all([town.run(takeCommand()), village.run(takeCommand())]);
  for (const one of [village, town]) assert.equal((await one.fetchEnd()).balance, '0');
  await killRelayAt('tieCommit', relayCommand);
  const lockedMs = await finalTime(town.client);
  await town.run(takeCommand());
  await phases.advanceTo((lockedMs / HOUR + 1n) * HOUR);
  await town.run(takeCommand());
  const { status, openLocks, writtenOff } = await town.fetchEnd();
  assert.deepEqual([status, openLocks, BigInt(writtenOff) > 0n], ['closed', '0', true]);
  assert.equal(await fetchLocked(), '0');
});

test('two markets of one chain open a tie', async () => {
  town.peer = {};
  const prices = '--mechanism uniform --feed-in 0.08 --retail 0.30';
  await town.run(`busbar market propose hill ${prices} --period-ms ${HOUR} --wait`);
  await town.run(takeCommand());
  await town.startRelay(takeCommand());
  assert.deepEqual(commands, []);
});

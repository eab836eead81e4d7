// Programs outside the repository verify a trade on a community from `busbar setup`, whose genesis
// is dated 1970, before and after `busbar validator promote`. Its homes confirm periods.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { TestConsole } from '../../community/test/console.js';
import { homePaths } from '../../home/src/folder/paths.js';
import type { RpcClient } from '../../lab/src/network/client.js';
import { openClient } from '../../operator/src/connection/client.js';
import { SETUP_CHAIN } from '../../operator/src/genesis/setupMarket.js';
import { connectHome } from '../../sdk/src/sdk.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { SharedClock } from '../support/sharedClock.js';
import { createTempFolder } from '../support/tempFolder.js';
import { until } from '../support/until.js';
import { periodOf } from './desk.js';
import { Installed } from './installed.js';
import { Phases } from './phases.js';
import { openPeriod } from './trade.js';

const CHECKPOINT_MS = SETUP_CHAIN.consensus.checkpointMinutes * 60_000;
const EXAMPLE = join('examples', 'programs', 'trades.ts');

/** The same job with the three modules of the lower layer, and a balance. */
const LOWER_LAYER = `
  import { readFileSync } from 'node:fs';
  import { createClient } from 'busbar/client';
  import * as proofs from 'busbar/proofs';
  import { parseAccount, printAccount, toHex } from 'busbar/transactions';

  const { BUSBAR_URL: url = '', BUSBAR_TOKEN: token = '' } = process.env;
  const [, , file = '', given = ''] = process.argv;
  const account = printAccount(new Uint8Array(parseAccount(given)));
  const genesis = proofs.parseGenesis(readFileSync(file));
  const client = createClient({ url, token });
  const { proof, at } = await client.call('account_get', { account, proof: true });
  const from = { fromHeight: '0', fromHash: toHex(genesis.chainId), toHeight: at.height };
  const { hops } = await client.call('light_path', from);
  const way = proofs.follow(proofs.trustedGenesis(genesis), hops, BigInt(Date.now()), genesis);
  const last = way.code === 'ok' ? way.believed.at(-1) : undefined;
  const [trade] = (await client.call('account_trades', { account })).trades;
  if (!last || !trade || !proof) throw new Error(way.code);
  const found = await client.call('event_proof', { place: trade.place, under: at.height });
  const proven = proofs.verifyEventProof(last.header, found.proof);
  const event = proven.code === 'ok' ? proofs.decodeEvent(proven.line, genesis) : undefined;
  const balance = proofs.provenBalance(genesis, account, proof, hops);
  console.log(
    at.height,
    event?.kind === 'trade' && event.fields.energyKwh,
    String(balance?.available),
    last.signers.length,
    proofs.provenBalance(genesis, account, proof) !== undefined,
  );`;

/** Starts three hours before a checkpoint, so that every run skips the same periods. */
const clock = new SharedClock((Date.now() + CHECKPOINT_MS / 2) % CHECKPOINT_MS);
const installed = new Installed();
const dir = join(installed.dir, 'centre');
const genesisFile = join(dir, 'genesis.json');
after(async () => {
  await installed.stopAll();
  installed.remove();
});

const start = (...args: string[]) =>
  installed.start([installed.program, ...args], { HOME: installed.dir });

async function setUp(folder: string, ...args: string[]): Promise<string> {
  const place = ['--dir', folder, '--port', '0', '--host', '127.0.0.1', '--no-service', '--json'];
  return (await start('setup', ...args, ...place).waitFor(/^\{.*"runs".*\}$/ms))[0];
}

async function addHome(site: TestConsole, name: string) {
  const terms = { name, maxImport: '17', maxExport: '10', money: '50' };
  const invitation = await site.call('members_invite', terms);
  const [file, folder] = [join(installed.dir, invitation.fileName), join(installed.dir, name)];
  writeFileSync(file, invitation.file);
  const joining = start('home', 'join', file, '--dir', folder, '--simulated', '--json');
  const { number, digits } = await until(joining.read, async () =>
    (await site.call('members_invitations', {})).requests.find((one) => one.name === name),
  );
  await site.call('members_admit', { number, digits });
  await until(joining.read, () => joining.child.exitCode === 0);
  const paths = homePaths(folder);
  const settings = JSON.parse(readFileSync(paths.settings, 'utf8'));
  writeFileSync(paths.settings, JSON.stringify({ ...settings, port: 0 }));
  const { read, waitFor } = start('home', 'start', '--dir', folder, '--no-open');
  await waitFor(/has started/);
  const page = await installed.busbar('home', 'page', '--dir', folder, '--no-open', '--json');
  const url = new URL(JSON.parse(page).url).origin;
  const home = await connectHome({ url, token: readFileSync(paths.token, 'utf8') });
  await until(read, async () => !!(await home.call('my_home', {})).market);
  return { url, home };
}

async function promoteNeighbours(site: TestConsole): Promise<void> {
  await site.signUp();
  for (const name of ['Oak', 'Elm', 'Ash']) {
    const { address } = await site.call('neighbours_list', {});
    const { text } = await site.call('neighbours_invite', { name, ...address });
    await setUp(join(installed.dir, name), '--join', text, '--address', '127.0.0.1');
  }
  await until('the neighbours are online', async () =>
    (await site.call('neighbours_list', {})).machines.every(({ isOnline }) => isOnline),
  );
  const printed = await installed.busbar('validator', 'promote', '--dir', dir, '--yes');
  assert.match(printed, /^final /);
}

/** Goes on to the next checkpoint after a settlement, and saves a statement with its signatures. */
async function confirmPeriods(client: RpcClient, phases: Phases, home: string): Promise<void> {
  const read = () => client.call('chain_confirmation', {});
  const jumpToCheckpoint = async (): Promise<void> => {
    clock.jumpTo((Math.floor(Date.now() / CHECKPOINT_MS) + 1) * CHECKPOINT_MS);
    await phases.step();
  };
  // The first checkpoint after the homes have volunteered puts them on the roster.
  await jumpToCheckpoint();
  await until('the roster', async () => (await read()).candidates === '2');
  // The skipped periods are settled late. With those of the next jump, they would fill the lists.
  const jumpedMs = Date.now();
  await phases.advanceUntil('the skipped periods', async () => {
    const { periods } = await client.call('chain_confirmation', { periods: '1' });
    return Number(periods[0]?.start) > jumpedMs;
  });
  await jumpToCheckpoint();
  await phases.advanceUntil('a confirmed period', async () => {
    await setTimeout(1000);
    return Number((await read()).confirmed) > 0;
  });
  const file = join(installed.dir, 'statement.json');
  const span = clock.formatRecentDays();
  await until('a statement with the signature of the neighbour', async () => {
    await installed.busbar('statement', '--dir', home, ...span, '--out', file);
    const printed = await installed.busbar('verify', file, '--genesis', genesisFile);
    return /countersigned up to block \d+ by 1 key that this computer cannot vouch for/.test(
      printed,
    );
  });
  assert.match(
    await installed.busbar('validator', 'verifiers', '--dir', dir),
    / confirmed +1 of 1 .*\*/,
  );
  await assert.rejects(
    installed.busbar('validator', 'countersign', '1', '--dir', dir),
    /at least 15 minutes/,
  );
}

test('programs without a cast verify a trade, also after the validators change', async () => {
  await installed.install();
  const lower = join(createTempFolder('program'), 'lower.ts');
  writeFileSync(lower, LOWER_LAYER);
  await installed.compile([EXAMPLE, lower]);
  assert.doesNotMatch(readFileSync(EXAMPLE, 'utf8'), /^[^/]*( as |[\w)\]]!)/m);

  const prices = ['--market', 'call', '--feed-in', '0.08', '--retail', '0.30'];
  const report = await setUp(dir, '--name', 'Linden', '--country', 'AT', ...prices);
  const site = new TestConsole(dir, new URL('/', JSON.parse(report).console).href);
  await site.signUp();
  const [seller, buyer] = await Promise.all([addHome(site, 'seller'), addHome(site, 'buyer')]);
  const client = openClient({ dir });
  const genesis = readFileSync(genesisFile, 'utf8');
  assert.equal(readGenesis(JSON.parse(genesis)).time, 0n);
  const phases = new Phases(clock, readGenesis(JSON.parse(genesis)), () => [client]);

  const period = await openPeriod(client, phases);
  await seller.home.placeOrder({ side: 'sell', kwh: '1.5', price: '0.10' });
  await buyer.home.placeOrder({ side: 'buy', kwh: '1.5', price: '0.20' });
  await phases.advanceUntil(
    'the auction',
    async () => (await periodOf(client, period)).clearing !== null,
    async () => {
      const { phase, counts } = await periodOf(client, period);
      return Number(phase === 'reveal' ? counts.revealed : counts.sealed) === 2;
    },
  );

  const { account } = buyer.home;
  const { token } = await buyer.home.call('my_program_add', { name: 'reader', dailyLimit: null });
  const run = async (pattern: RegExp, ...args: string[]): Promise<string> =>
    (
      await installed.start(args, { BUSBAR_URL: buyer.url, BUSBAR_TOKEN: token }).waitFor(pattern)
    )[0];
  const verify = async (signers: number): Promise<void> => {
    await phases.step();
    assert.match(
      await run(/^\S+ buy .*\nverified .*\n/m, 'trades.js', genesisFile),
      /Z buy 1\.5 kWh at 0\.15 EUR\/kWh: 0\.225 EUR\nverified in .*: buy 1\.5 kWh at 0\.15\n/,
    );
    const printed = await run(/^.* (true|false)$/m, 'lower.js', genesisFile, account);
    const [height] = printed.split(' ');
    const { available } = await client.call('account_get', { account, height });
    assert.equal(printed, `${height} 1.5 ${available} ${signers} ${signers === 1}`);
    // This connection follows from its earlier header, and not from the genesis.
    const [trade] = await seller.home.getTrades();
    const event = await seller.home.verifyEvent({ genesis, place: trade?.place ?? '' });
    assert.equal(event.kind === 'trade' && event.fields.counterparty, account);
  };
  await verify(1);
  const order = await until("the home's next turn, which updates its order", async () => {
    const [last] = await buyer.home.getOrders({ count: 1, to: new Date(Date.now() + 900_000) });
    return last?.state !== 'revealed' && last;
  });
  assert.deepEqual([order.state, order.filledKwh, order.filledPrice], ['filled', '1.5', '0.15']);
  await promoteNeighbours(site);
  // The new validators sign from the second block after the change.
  await phases.step();
  await verify(3);
  // This comes last, because the homes trade by themselves in the hours that it takes.
  await confirmPeriods(client, phases, join(installed.dir, 'buyer'));
  await site.signUp();
  const { periods } = await site.call('explorer_verifiers', {});
  assert.ok(periods.some(({ isConfirmed, verifiers }) => isConfirmed && verifiers[0]?.hasSigned));
});

// A prepaid community and one of its homes: a bug parks a period, and the guides' commands for
// meters, books and markets follow.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { clock, folder } from '../../../community/test/wrongClock.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import { askRunning } from '../../../home/src/serve/door.js';
import { PROGRAM } from '../../../operator/src/installation.js';
import { readRealMs } from '../../support/followClock.js';
import { until } from '../../support/until.js';
import { BUG, installBuggyCopy } from '../buggyCopy.js';
import { Computer, type Typing } from './computer.js';

const PERIOD_MS = 900_000;
const METER = { number: '000000000001', import: '10234.5', export: '881.2' };
const PASSWORD = { add: '--password-file password.txt' };
const MONTH_END_MS = Date.parse(new Date().toISOString().slice(0, 7));

/** The centre is the only validator, so its proposal takes effect with its block. */
async function propose(centre: Computer, quote: string, fill: Typing['fill'] = {}): Promise<void> {
  await centre.type(quote, /^final /m, { fill, add: '--wait' });
}

async function jumpTo({ client }: Computer, timeMs: number): Promise<void> {
  clock.jumpTo(timeMs);
  await until('a block', async () => Number((await client.call('node_status', {})).time) >= timeMs);
}

/** It begins two periods before the end of last month, which is therefore soon settled. */
export async function foundWithBug(): Promise<Computer> {
  clock.setAhead(MONTH_END_MS - 2 * PERIOD_MS - readRealMs());
  const centre = new Computer('prepaid', installBuggyCopy(join(folder, 'buggy')));
  await centre.found({ market: 'metered', price: '0.19', feedIn: '0.08', retail: '0.30' });
  return centre;
}

async function askToJoin(centre: Computer, name: string): Promise<[Computer, string]> {
  centre.write('members.csv', 'name,max import,max export,money\nOak,17,10,100\n');
  await centre.type('households-and-meters: invite --csv', /invitation/, { add: '--again' });
  const file = readdirSync(join(centre.home, 'invitations'))
    .filter((one) => one.endsWith('.txt'))
    .sort()
    .at(-1);
  const home = new Computer(name);
  await home.start('waiting');
  await home.press('join', { invitation: centre.read(`invitations/${file}`), ...METER });
  const { number } = await until(
    'the request',
    async () => (await centre.site.call('members_invitations', {})).requests[0],
  );
  await centre.type('households-and-meters: admit --requests', /Oak/);
  return [home, String(number)];
}

export async function admitHome(centre: Computer): Promise<Computer> {
  const [home] = await askToJoin(centre, 'household');
  await centre.type('terminal: admit --request 1', /bb1/);
  await home.finishChoice();
  return home;
}

const countParked = async ({ client }: Computer): Promise<number> =>
  (await client.call('market_parked', {})).periods.length;

/** Only a period with energy in it is settled. */
async function useEnergyUntilParked(centre: Computer, { home }: Computer): Promise<void> {
  const paths = homePaths(join(home, 'busbar', 'home'));
  let periods = 0;
  await until('a parked period', async () => {
    const endMs = (Math.floor(Date.now() / PERIOD_MS) + 1) * PERIOD_MS;
    clock.jumpTo(endMs);
    const importKwh = (Number(METER.import) + ++periods / 100).toFixed(2);
    await askRunning(paths, '/meter', {
      importKwh: Number(importKwh),
      exportKwh: Number(METER.export),
    });
    await jumpTo(centre, endMs);
    return (await countParked(centre)) >= 2;
  });
}

export async function retryParked(centre: Computer, home: Computer): Promise<void> {
  const { account } = (await centre.site.call('members_get', { id: 1 })).details;
  await useEnergyUntilParked(centre, home);
  await centre.type('parked-periods: busbar parked', /spot .* settle/);
  await centre.stop();
  await centre.type('parked-periods: export', /case.replay/);
  await centre.type('parked-periods: parked replay', RegExp(BUG), { status: 1 });
  centre.install(PROGRAM);
  await centre.type('parked-periods: parked replay', /succeeds/);
  await centre.start();
  await propose(centre, 'parked-periods: retry');
  await until('the settlement', async () => (await countParked(centre)) === 0);
  // Each jump postpones the deadlines of periods, so no fixed time closes last month.
  await until('the close of last month', async () => {
    await jumpTo(centre, Date.now() + PERIOD_MS);
    const asked = { account, at: [String(MONTH_END_MS)] };
    return (await centre.client.call('account_totals', asked)).lines[0]?.closed;
  });
  await centre.openConsole();
}

export async function useHome(home: Computer): Promise<void> {
  await home.stop();
  await home.type('home: home status', /start it with busbar run/, { status: 1 });
  await home.start();
  await until('the balance', async () =>
    /EUR available/.test(await home.begin('home: home status').finish()),
  );
  await home.type('home: home log', /Oak has started/);
  await home.type('home: meter gaps', /periods? measured/);
  await home.type('home: account journal', /grid-purchase/);
  await home.type('trading: --only-local', /not with other regions/);
  await home.type('statement: verify balance.json', /available [\d.]+ EUR/, { cwd: 'busbar/home' });
}

export async function keepBooks(centre: Computer): Promise<void> {
  const month = { fill: { '2026-12': new Date(MONTH_END_MS - 1).toISOString().slice(0, 7) } };
  centre.write('company.csv', `meter,import kWh,export kWh\n${METER.number},0,0\n`);
  await centre.type('households-and-meters: meter describe', /final/);
  await centre.type('households-and-meters: meter gaps', /periods? measured/);
  await centre.type('prepaid: meter compare', /1 of 1 meter agrees/, month);
  const [, hash = ''] = await centre.type('prepaid: billing_preview', /"hash": "(\w+)"/, month);
  await centre.type('prepaid: billing_close', /"outcome": "closed"/, {
    fill: { ...month.fill, HASH: hash },
    add: 'allowUnconfirmed=true',
  });
  await centre.type('prepaid: billing_zip', /invoices-run-1/);
  await centre.type('prepaid: books export', /all homes/, month);
  assert.match(centre.read('books.csv'), /Oak/);
  await centre.type('export: --parquet', /[1-9]\d* bills/);
  const [home, request] = await askToJoin(centre, 'household-without-key');
  await centre.type('households-and-meters: --account Oak', /new key was announced/, {
    fill: { 7: request },
  });
  await home.stop();
}

export async function lendCredit(centre: Computer, home: Computer): Promise<void> {
  const { validators } = await centre.client.call('chain_validators', {});
  const { id, name } = validators[0] ?? assert.fail();
  const typing = { fill: { MACHINE: name }, add: '--wait' };
  const [lend, end] = ['validators: credit MACHINE', 'validators: credit MACHINE none'];
  await centre.type(lend, RegExp(`own computer: .* ${id}`), { ...typing, status: 1 });
  await home.type(end, /does not use this household's credit/, { ...typing, status: 1 });
  const [, change = ''] = await home.type(lend, /busbar approve (\w+)/, typing);
  const vote = { add: '--yes --wait', fill: { '3f2a9c01': change } };
  await centre.type('validators: approve', /vote +for/, vote);
  await home.type(end, /without a vote/, typing);
  await home.stop();
}

export async function changeMarkets(centre: Computer): Promise<void> {
  centre.write('password.txt', 'a long password\n');
  centre.write('hill.json', readFileSync('examples/feeder/hill.json'));
  const [key] = await centre.type('meters: keys new', /\b[0-9a-f]{64}\b/);
  await centre.type('trading-by-hand: busbar admit', /bb1/, { fill: { PUBLIC_KEY: key } });
  await centre.type('regulator: keys new', /public key/, PASSWORD);
  await centre.type('regulator: keys show', /^$/);
  await propose(centre, 'regulator: appoint');
  const { url, token } = centre.rpc;
  await centre.type('regulator: busbar page', /http/, {
    fill: { 'https://node.example': url, TOKEN: token },
  });
  // A new community has the newest rules and settings.
  await centre.type('upgrade: upgrade propose', /the newest/, { status: 2 });
  await centre.type('upgrade: upgrade settings', /every setting/);
  await propose(centre, 'tariffs: tariffs=');
  await propose(centre, 'tariffs: --mechanism uniform');
  await centre.type('regulator: keys new', /public key/, {
    ...PASSWORD,
    fill: { regulator: 'grid' },
  });
  await propose(centre, 'dso-program: appoint grid');
  await propose(centre, 'dso-program: grid feeder');
  await propose(centre, 'dso-program: market propose', { street: 'hill' });
  await propose(centre, 'validators: elect quarter');
  await centre.type('validators: validator election', /A term lasts 2190 h/);
}

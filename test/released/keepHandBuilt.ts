// node dist/test/released/keepHandBuilt.js COMMIT CHECKOUT [consortium|sharing|pruned]
// Lets a release found three chains with its low-level commands and their defaults, and keeps their
// folders: four machines with a `call` market, a `sharing` community, and a pruned node.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { join, resolve } from 'node:path';
import { editNodeFile } from '../../community/src/office/nodeFile.js';
import * as files from '../../community/test/monthFiles.js';
import { PRUNE_LEAST_BLOCKS } from '../../core/src/limits.js';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';
import { createTempFolder } from '../support/tempFolder.js';
import { Community, HOUR_MS, type Recorded } from './community.js';
import { MONTH_END_MS } from './founding.js';
import {
  HAND_BUILT_KINDS,
  HOMES_PORT,
  HOUSEHOLDS,
  KEY_PASSWORD,
  MACHINES,
  Nodes,
  Payer,
  RECOVERY_FILES,
  type RecordedChain,
  readBalances,
} from './handBuilt.js';
import { fileOf, keepArchive } from './stored.js';

const PASSWORD = '--password-file password';
const PRICES = '--feed-in 0.08 --retail 0.30';
const TARIFF = 'from = 2026-01-01\n\n[[group]]\nname = "standard"\nbuy = "0.12"\nsell = "0.12"\n';

const formatAddress = (port: number): string => `/ip4/127.0.0.1/tcp/${port}`;

/** No word of a line has a space. */
async function runLines(community: Community, ...lines: readonly string[]): Promise<void> {
  for (const line of lines) await community.run(...line.split(' '));
}

/** The first node is the centre, and a second one its standby. All of them validate. */
async function found(community: Community, names: readonly string[], market: string) {
  const { parent } = community;
  fs.writeFileSync(join(parent, 'password'), `${KEY_PASSWORD}\n`, { mode: 0o600 });
  const [centres, validators]: [string[], string[]] = [[], []];
  for (const [i, name] of names.entries()) {
    const role = ['centre', 'standby'][i] ?? 'validator';
    const [address, key] = [formatAddress(await reservePort()), `${name}/keys/node.json`];
    const homes = formatAddress(i === 0 ? HOMES_PORT : await reservePort());
    const ports = `--listen ${address} --homes ${homes} --rpc-port ${await reservePort()}`;
    await runLines(community, `init ${name} --name ${name} --role ${role} ${ports} ${PASSWORD}`);
    fs.copyFileSync(join(parent, 'password'), join(parent, name, 'password'));
    if (role !== 'validator') centres.push(`--${role} ${key} --${role}-address ${address}`);
    validators.push(
      `genesis add-validator genesis.json --name ${name} --organisation ${name} ` +
        `--public-key ${key} --address ${address}`,
    );
  }
  await runLines(
    community,
    `keys new grid.json ${PASSWORD}`,
    `genesis new genesis.json --name lindenhof ${market} --grid grid.json ${centres.join(' ')}`,
    ...validators,
  );
}

async function addHouseholds(community: Community): Promise<void> {
  const limits = '--max-import 17 --max-export 10 --balance 100';
  for (const file of HOUSEHOLDS)
    await runLines(
      community,
      `keys new ${file} ${PASSWORD}`,
      `genesis add-account genesis.json --public-key ${file} ${limits}`,
    );
}

async function startAll(community: Community, nodes: Nodes, names: readonly string[]) {
  const { parent } = community;
  await runLines(community, 'genesis check genesis.json');
  for (const name of names)
    fs.copyFileSync(join(parent, 'genesis.json'), join(parent, name, 'genesis.json'));
  await Promise.all(names.map((name) => nodes.start(community, name)));
  for (const name of names) await nodes.readHash(name, '1');
}

/** Returns the account of the home, of which only the recovery files stay. */
async function admitHome(community: Community, nodes: Nodes): Promise<string> {
  const { parent } = community;
  await runLines(community, 'invite Oak --max-import 17 --max-export 10 --money 100 --dir centre');
  const joined = runLines(community, 'home join invitation-1-oak.txt --simulated');
  await nodes.waitFor('a request to join', async () =>
    (await community.run('admit', '--requests', '--dir', 'centre')).includes('Oak'),
  );
  await runLines(community, `admit --request 1 --dir centre ${PASSWORD}`);
  await joined;
  const written = fs.readdirSync(parent).find((name) => name.startsWith('home-recovery-'));
  fs.renameSync(join(parent, written ?? assert.fail()), join(parent, RECOVERY_FILES.absent));
  const home = community.launch('home', 'start');
  try {
    const page = await nodes.waitFor('the home', () =>
      community.run('home', 'page', '--no-open', '--json').catch(() => undefined),
    );
    const { origin, hash } = new URL(JSON.parse(page).url);
    const token = new URLSearchParams(hash.slice(1)).get('token');
    const response = await fetch(origin, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      body: JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'my_recovery_file', params: {} }),
    });
    const { result } = (await response.json()) as { result: { text: string } };
    fs.writeFileSync(join(parent, RECOVERY_FILES.restored), result.text);
    return JSON.parse(await community.run('home', 'status', '--json')).account;
  } finally {
    if (home.kill()) await once(home, 'exit');
    fs.rmSync(join(parent, 'home'), { recursive: true });
  }
}

async function recordConsortium(community: Community, nodes: Nodes): Promise<RecordedChain> {
  await found(community, MACHINES, `${PRICES} --param tariffs=06:00/0.34/0.08,22:00/0.24/0.08`);
  await addHouseholds(community);
  await startAll(community, nodes, MACHINES);
  const account = await admitHome(community, nodes);
  const client = nodes.openClient('centre');
  const payer = await Payer.open(community, client);
  let [height, hash] = ['', ''];
  for (let count = 0; count < 10; count++) height = await payer.pay(client);
  for (const name of MACHINES) hash = await nodes.readHash(name, height);
  const balances = await readBalances(client, [...payer.accounts, account]);
  await nodes.stop();
  return { stoppedMs: community.nowMs, tip: { height, hash }, balances };
}

async function recordSharing(community: Community, nodes: Nodes): Promise<Recorded> {
  const { parent, dir } = community;
  await found(community, ['community'], '--mechanism sharing --currency EUR');
  fs.appendFileSync(join(dir, 'node.toml'), `\n[console]\nport = ${await reservePort()}\n`);
  await startAll(community, nodes, ['community']);
  const inputs = {
    'tariff.toml': TARIFF,
    'members.csv': files.formatMemberList(),
    'april.csv': files.formatReport('2026-04-01', 30),
  };
  for (const [name, text] of Object.entries(inputs)) fs.writeFileSync(join(parent, name), text);
  await runLines(
    community,
    'sharing init --zone Europe/Vienna --dir community',
    'sharing tariff tariff.toml --dir community',
    'members import members.csv --dir community',
    'import april.csv --dir community',
  );
  for (const name of Object.keys(inputs)) fs.rmSync(join(parent, name));
  const { url } = JSON.parse(await community.run('console', '--no-open', '--json', '--dir', dir));
  await community.enterConsole(url, true);
  await community.site.call('settings_save', files.COMMUNITY);
  await runLines(community, 'sharing close --month 2026-04 --dir community');
  await nodes.stop();
  // The first day's backup has no invoices, so only that of the second day is kept.
  fs.rmSync(join(dir, 'backups'), { recursive: true, force: true });
  community.setClock(community.nowMs + 25 * HOUR_MS);
  await nodes.start(community, 'community');
  await community.enterConsole(url, false);
  await nodes.waitFor(
    'the daily backup',
    async () => (await community.site.call('backups_list', {})).backups[0],
  );
  const answers = await community.describe();
  await nodes.stop();
  return { stoppedMs: community.nowMs, answers };
}

async function recordPruned(community: Community, nodes: Nodes): Promise<RecordedChain> {
  await found(community, ['community'], `--mechanism metered ${PRICES}`);
  await addHouseholds(community);
  await startAll(community, nodes, ['community']);
  const client = nodes.openClient('community');
  const payer = await Payer.open(community, client);
  let height = '0';
  while (BigInt(height) < PRUNE_LEAST_BLOCKS + 100n) height = await payer.pay(client);
  community.setClock(community.nowMs + 25 * HOUR_MS);
  height = await payer.pay(client);
  const tip = { height, hash: await nodes.readHash('community', height) };
  const balances = await readBalances(client, payer.accounts);
  await nodes.stop();
  await runLines(community, `keys new community/keys/beacon.json ${PASSWORD}`);
  editNodeFile(join(community.dir, 'node.toml'), (file) => {
    const keys = { ...file.keys, beaconFile: 'keys/beacon.json' };
    Object.assign(file, { keys, pruneAfterDays: 1, retentionDays: { events: 1, bills: 400 } });
  });
  const { blocks } = JSON.parse(await community.run('prune', '--dir', 'community', '--json'));
  assert.ok(blocks >= 100, `${blocks} blocks were pruned`);
  return { stoppedMs: community.nowMs, tip, balances };
}

const RECORDERS = { consortium: recordConsortium, sharing: recordSharing, pruned: recordPruned };

const [release = '', checkout = '', only] = process.argv.slice(2);
for (const kind of HAND_BUILT_KINDS.filter((one) => one === (only ?? one))) {
  const parent = createTempFolder('keep');
  const program = resolve(checkout, 'bin/busbar.js');
  const community = new Community(parent, program, MONTH_END_MS + 34 * HOUR_MS);
  const nodes = new Nodes(parent);
  try {
    const recorded = await RECORDERS[kind](community, nodes);
    fs.writeFileSync(join(parent, 'recorded.json'), JSON.stringify(recorded));
  } finally {
    await nodes.stop();
  }
  const names = fs.readdirSync(parent).filter((name) => !/^(\.|clock$)/.test(name));
  fs.mkdirSync(fileOf(release, 'handBuilt'), { recursive: true });
  keepArchive(release, `handBuilt/${kind}`, { dir: parent, names });
  console.log(`kept the ${kind} chain`);
}

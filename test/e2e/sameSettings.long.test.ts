// A chain has the same settings by whichever route it is founded. Only `busbar dev` and
// `busbar/testing` differ, by their named list. An older community gets them by its tasks.
// The gate runs: /metered market|sharing market|communities.sharing of a219cf1/
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { promisify } from 'node:util';
import * as genesis from '../../cli/src/commands/genesis.js';
import * as grid from '../../cli/src/commands/grid.js';
import * as market from '../../cli/src/commands/market.js';
import { runCommand } from '../../cli/test/run.js';
import { TestNode } from '../../cli/test/testNode.js';
import { toHex } from '../../core/src/bytes.js';
import { CHAIN_MECHANISMS, type Mechanism } from '../../core/src/markets.js';
import { hasTrait } from '../../core/src/mechanismTraits.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { openDevNetwork } from '../../lab/src/demo/devNetwork.js';
import { type Difference, TEST_DIFFERENCES } from '../../lab/src/network/differences.js';
import { streetsOf } from '../../lab/src/network/layout.js';
import { createTestGenesis } from '../../lab/src/testing/genesis.js';
import type { TestMarket } from '../../lab/src/testing/types.js';
import { MARKETS } from '../../launcher/src/setup/answers.js';
import { createCommunity, SCRYPT_N } from '../../launcher/src/setup/create.js';
import { USUAL_PORTS } from '../../launcher/src/setup/ports.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { openClient } from '../../operator/src/connection/client.js';
import { usesFeeder } from '../../operator/src/genesis/newMarket.js';
import { changesOf } from '../../operator/src/governance/changeList.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { writeKeyFile } from '../../platform/src/keyfile.js';
import { person } from '../../state/test/harness.js';
import { noBrowser, openBrowser } from '../browser.js';
import { Community } from '../released/community.js';
import { MACHINES, moveMachines, Nodes, readBalances } from '../released/handBuilt.js';
import { listArchives, releases, unpackArchive } from '../released/stored.js';
import { createTempFolder } from '../support/tempFolder.js';
import { ConsolePage } from './consolePage.js';
import {
  type EffectiveSettings,
  fetchEffectiveSettings,
  listDifferingSettings,
} from './effectiveSettings.js';
import {
  finishTasks,
  listTaskNames,
  openStored,
  readFolderSettings,
  runDoctor,
} from './olderCommunity.js';

const HOMES = 6;
const EDGES = streetsOf(HOMES)?.edges ?? [];
const FEEDER = join(createTempFolder('feeder'), 'feeder.json');
const lines = EDGES.map(([from, to]) => ({ id: to, from, to, capacity: '100' }));
writeFileSync(FEEDER, JSON.stringify({ lines }));

const readJson = (...path: string[]): object => JSON.parse(readFileSync(join(...path), 'utf8'));
const isSharing = (mechanism: Mechanism): boolean => hasTrait(mechanism, 'publishesBooks');
const describeMarket = (mechanism: Mechanism): string[] => [
  ...['--mechanism', mechanism],
  ...(isSharing(mechanism) ? [] : ['--feed-in', '0.08', '--retail', '0.30']),
];

/** Starts a node on the file. `change` returns the id of a market that it has opened. */
async function readSettings(
  json: object,
  change?: (node: TestNode) => Promise<string>,
): Promise<EffectiveSettings> {
  const node = await TestNode.start({ genesis: json, modules: [grid, market], keys: [] });
  try {
    const id = await change?.(node);
    return await fetchEffectiveSettings(openClient({ dir: node.dir }), id);
  } finally {
    await node.stop();
  }
}

async function foundBySetup(mechanism: Mechanism): Promise<object> {
  const { dir } = await createCommunity({
    dir: createTempFolder('setup'),
    name: 'Hill',
    country: 'AT',
    zone: 'Europe/Vienna',
    market: mechanism,
    ports: USUAL_PORTS,
    feeder: usesFeeder(mechanism) ? FEEDER : undefined,
    ...(isSharing(mechanism) ? { price: '0.12' } : { feedIn: '0.08', retail: '0.30' }),
  });
  return readJson(dir, 'genesis.json');
}

/** `second`: the file gets a market of that mechanism too, with the id `street`. */
async function foundByHand(first: Mechanism, second?: Mechanism): Promise<object> {
  const file = join(createTempFolder('genesis'), 'genesis.json');
  const [centre = '', dso = '', v1 = ''] = ['centre', 'grid', 'v1'].map((name) =>
    toHex(person(name).key),
  );
  const people = ['--name', 'Hill', '--currency', 'EUR', '--centre', centre, '--grid', dso];
  const feeder = usesFeeder(second ?? first) ? ['--feeder', FEEDER] : [];
  for (const args of [
    ['new', file, ...people, ...feeder, ...describeMarket(first)],
    ['add-validator', file, '--name', 'v1', '--organisation', 'v1', '--public-key', v1],
    ...(second ? [['add-market', file, '--id', 'street', ...describeMarket(second)]] : []),
  ])
    assert.equal((await runCommand([genesis], ['genesis', ...args])).message, '');
  return readJson(file);
}

async function proposeMarket(node: TestNode, mechanism: Mechanism): Promise<string> {
  const { seed: secret, key: publicKey } = person('v1');
  const [file, passwordFile] = [node.file('v1.json'), node.file('password')];
  writeKeyFile(file, { kind: 'ed25519', secret, publicKey }, { password: 'secret', n: SCRYPT_N });
  writeFileSync(passwordFile, 'secret\n');
  const key = ['--key', file, '--password-file', passwordFile];
  node.view.block(1000n);
  if (hasTrait(mechanism, 'needsFeeder')) await node.json('grid', 'feeder', FEEDER, ...key);
  const edges = `edges=${EDGES.map((edge) => edge.join(':')).join()}`;
  const graph = hasTrait(mechanism, 'hasAuctioneers') ? ['--param', edges] : [];
  await node.json('market', 'propose', 'street', ...describeMarket(mechanism), ...graph, ...key);
  return 'street';
}

const usedDifferences = new Set<string>();

function assertNamed(chain: 'dev' | 'testing', differing: readonly string[]): void {
  for (const setting of differing) {
    const [name] =
      Object.entries<Difference>(TEST_DIFFERENCES).find(
        ([, { chains, settings }]) =>
          chains.includes(chain) && settings.some((one) => `${setting}.`.startsWith(`${one}.`)),
      ) ?? assert.fail(`${chain} differs from a new community in ${setting}`);
    usedDifferences.add(`${chain}: ${name}`);
  }
}

for (const mechanism of CHAIN_MECHANISMS)
  test(`every route gives a ${mechanism} market the same settings`, async () => {
    const expected = await readSettings(await foundByHand(mechanism));
    assert.equal(expected['market.mechanism'], mechanism);
    assert.equal(expected['consensus.nodeRetentionDays'], '45');
    if (MARKETS.includes(mechanism))
      assert.deepEqual(await readSettings(await foundBySetup(mechanism)), expected);
    const added = await foundByHand('metered', mechanism);
    assert.deepEqual(await readSettings(added, async () => 'street'), expected);
    const running = await foundByHand('metered');
    assert.deepEqual(
      await readSettings(running, (node) => proposeMarket(node, mechanism)),
      expected,
    );

    const options = { market: mechanism, homes: HOMES, validators: 1 };
    const { dir } = await openDevNetwork(createTempFolder('dev'), options);
    const dev = await readSettings(readJson(dir, 'genesis.json'));
    assertNamed('dev', listDifferingSettings(dev, expected));
    if (isSharing(mechanism) || !MARKETS.includes(mechanism)) return;
    const { json } = createTestGenesis({ homes: ['ann'], market: mechanism as TestMarket });
    assertNamed('testing', listDifferingSettings(await readSettings(json), expected));
  });

test('the list names no difference that does not exist, and the manual states each', () => {
  const manual = readFileSync('docs/developers/test-a-program.md', 'utf8');
  for (const [name, { chains }] of Object.entries(TEST_DIFFERENCES)) {
    for (const chain of chains) assert.ok(usedDifferences.has(`${chain}: ${name}`), name);
    assert.ok(manual.includes(`| ${name} |`), name);
  }
});

test('deploy/community.sh founds the same chain as setup', async () => {
  const dir = createTempFolder('deploy');
  // Encrypting seven keys would take most of this file's time, and changes no setting.
  const args = `$(echo "$@" | sed 's/--password-file none/--plain/')`;
  const plain = `exec "${process.execPath}" "${PROGRAM}" ${args}`;
  writeFileSync(join(dir, 'busbar'), `#!/bin/sh\n${plain}\n`, { mode: 0o755 });
  const env = {
    ...process.env,
    PATH: `${dir}${delimiter}${process.env.PATH}`,
    BUSBAR_PASSWORD_FILE: 'none',
  };
  await promisify(execFile)('deploy/community.sh', [dir, '127.84.0'], { env });
  const settings = await readSettings(readJson(dir, 'genesis.json'));
  assert.deepEqual(settings, await readSettings(await foundBySetup('call')));
});

/** What the founders chose, and no setting. */
const CHOSEN = /^(clock\.|market\.periodMs|market\.params\.(fixedPrice|feedIn|retail))/;

/** The settings that no proposal can be prepared for, by the name under which they are listed. */
const UNCHANGEABLE: Readonly<Record<string, RegExp>> = {
  priceDecimals: /^(money\.priceDecimals|market\.params\.tick)$/,
  idleBlocks: /^consensus\.maxIdleMs$/,
};

const listUnnamed = (settings: EffectiveSettings, expected: EffectiveSettings, named: RegExp[]) =>
  listDifferingSettings(settings, expected)
    .filter((name) => !named.some((pattern) => pattern.test(name)))
    .map((name) => `${name}: ${settings[name]}, not ${expected[name]}`);

async function confirmInBrowser(t: TestContext, community: Community): Promise<void> {
  const browser = await openBrowser();
  t.after(() => browser.close());
  const ui = new ConsolePage(() => '');
  ui.page = await ui.open(browser, `${community.site.url}console/`);
  await ui.signIn();
  // It once wrote an unencrypted file outside its folder, so the page asks for the recovery code.
  await ui.findDialog().waitFor();
  await ui.page.keyboard.press('Escape');
  await ui.see(`that are missing here: ${(await listTaskNames(community)).length}`);
  await ui.goTo('Settings');
  await ui.see('What a new community has');
  await ui.checkFit('tasks');
  await ui.page.getByRole('button', { name: /^Review \d+ tasks$/ }).click();
  await ui.see('No closed invoice would be corrected.', ui.findDialog());
  await ui.submit('Confirm all');
  await ui.see('The upgrade is approved');
  assert.deepEqual(ui.faults, []);
}

const STORED = releases().flatMap((release) =>
  [
    ...listArchives(release, 'communities').map((kind) => `communities/${kind}`),
    ...listArchives(release, 'handBuilt').flatMap((kind) =>
      kind === 'sharing' ? `handBuilt/${kind}` : [],
    ),
  ].map((archive) => ({ release, archive })),
);

for (const { release, archive } of STORED)
  test(`the tasks give ${archive} of ${release} the settings of a new one`, async (t) => {
    const { community, answers } = await openStored(t, release, archive);
    const { tasks } = await community.site.call('settings_missing', {});
    const advice = await runDoctor(community);
    assert.ok(tasks.some(({ name }) => name === 'rules'));
    for (const { title } of tasks) assert.ok(advice.includes(formatEnglish(title)), advice);

    if (`${archive} ${release}` === 'communities/sharing a219cf1' && !noBrowser)
      await confirmInBrowser(t, community);
    else {
      const { unready } = await community.site.call('settings_previewTasks', {});
      await community.site.call('settings_confirmTasks', { mayStop: unready.map(({ id }) => id) });
    }
    if (archive.endsWith('sharing'))
      await assert.rejects(
        community.run('upgrade', 'propose', '--dir', community.dir),
        /replaces the approved upgrade to version 10/,
      );
    await finishTasks(community);

    const changes = await community.listChanges(answers);
    assert.deepEqual(
      changes.filter((change) => !change.includes('.ageDays')),
      [],
    );
    assert.deepEqual(await readFolderSettings(community), {
      correctsClosedDays: true,
      roundsValues: true,
      needsEncryption: false,
      backupProblem: undefined,
    });
    const settings = await fetchEffectiveSettings(openClient({ dir: community.dir }));
    const mechanism = settings['market.mechanism'] as Mechanism;
    const expected = await readSettings(await foundBySetup(mechanism));
    const { others } = await community.site.call('settings_missing', {});
    const named = [CHOSEN, ...others.flatMap(({ name }) => UNCHANGEABLE[name] ?? [])];
    assert.deepEqual(listUnnamed(settings, expected, named), []);
    const rest = await runDoctor(community);
    assert.equal(rest.split('missing: ').length - 1, others.length, rest);
    for (const { title } of others) assert.ok(rest.includes(formatEnglish(title)), rest);
  });

const listMissing = async (community: Community): Promise<string[]> =>
  (await runDoctor(community, 'centre')).match(/(?<=missing: )[^.]+/g) ?? [];

for (const release of releases().filter((one) => listArchives(one, 'handBuilt').length > 0))
  test(`votes give the consortium of ${release} the settings of a new one`, async (t) => {
    const parent = createTempFolder('consortium');
    unpackArchive(release, 'handBuilt/consortium', parent);
    const { stoppedMs, balances } = JSON.parse(readFileSync(join(parent, 'recorded.json'), 'utf8'));
    const [community, nodes] = [new Community(parent, PROGRAM, stoppedMs), new Nodes(parent)];
    t.after(() => nodes.stop());
    await moveMachines(parent);
    await Promise.all(MACHINES.map((name) => nodes.start(community, name)));
    const client = nodes.openClient('centre');
    const runOn = (name: string, ...args: string[]) =>
      community.run(...args, '--dir', name, '--password-file', 'password', '--yes');
    const pass = async (...command: string[]) => {
      await runOn('centre', ...command);
      const open = await changesOf(client, { open: true });
      assert.notDeepEqual(open, []);
      for (const { id } of open)
        await Promise.all(['v1', 'v2'].map((name) => runOn(name, 'approve', id)));
      await nodes.waitFor(
        'the votes',
        async () => (await changesOf(client, { open: true })).length === 0,
      );
    };

    const before = await listMissing(community);
    await pass('upgrade', 'settings');
    await pass('retention', 'propose');
    await nodes.waitFor(
      'the layout',
      async () => (await client.call('chain_parameters', {})).layout === 'sheets',
    );
    await pass('upgrade', 'settings');
    // Its home never reports, so the rules wait until the operator accepts that it will stop.
    const readNextRules = async () => (await client.call('node_status', {})).rules.next?.version;
    assert.equal(await readNextRules(), undefined);
    await pass('upgrade', 'propose');
    assert.equal(await readNextRules(), `${NEWEST_VERSION}`);

    // `version` still differs, because approved rules begin at least 1,000 blocks later.
    const named = [
      CHOSEN,
      /^version$|\.(currency|tariffs|creditOnly)$/,
      ...Object.values(UNCHANGEABLE),
    ];
    const settings = await fetchEffectiveSettings(client);
    assert.deepEqual(
      listUnnamed(settings, await readSettings(await foundByHand('call')), named),
      [],
    );
    const left = [
      'The newest rules',
      'A time zone for prices by time of day (spot)',
      'Credit that follows deliveries (spot)',
      'Prices with four decimals',
      'Few empty blocks',
    ];
    assert.deepEqual(await listMissing(community), left);
    assert.ok(before.includes('Anonymous bids (spot)') && before.includes('Expiry of old records'));
    assert.deepEqual(await readBalances(client, Object.keys(balances)), balances);
  });

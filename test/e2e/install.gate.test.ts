// The packed program in a folder of its own: nothing of this repository is beside it.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { after, before, test } from 'node:test';
import { CASES, createPrintable } from '../../community/test/printables.js';
import { writeTaggedJson } from '../../rpc/src/protocol/taggedJson.js';
import { nodePaths } from '../../lab/src/network/files.js';
import { fastestBackend } from '../../platform/src/crypto/backend.js';
import type { Sbom } from '../../tools/sbom.js';
import { listLinks } from '../../tools/test/manual/markdown.js';
import { SharedClock } from '../support/sharedClock.js';
import { until } from '../support/until.js';
import { genesisOf } from './audit.js';
import { BotMember } from './botMember.js';
import { periodOf } from './desk.js';
import { DevNetwork, reporting } from './devNetwork.js';
import { Installed } from './installed.js';
import { runMonthExamples } from './monthExamples.js';
import { Phases } from './phases.js';
import { openPeriod } from './trade.js';

const PROGRAMS = join('examples', 'programs');
const EXAMPLES = ['bot.ts', 'feed.ts', 'trade.test.ts', 'transfer.ts', 'watch.ts'].map((name) =>
  join(PROGRAMS, name),
);
const clock = new SharedClock();
// The package's nodes and homes run with their own heap flags (test/support/preload.ts).
process.env.TEST_HEAP_FLAGS = '1';
const installed = new Installed();
const net = new DevNetwork({
  rate: 1,
  homes: 2,
  program: installed.program,
  layout: 'tree',
});
const checked = reporting(net);
const member = new BotMember(installed);

before(() => installed.install());
after(async () => {
  await member.close();
  await net.close();
  installed.remove();
});

test('what needs no network runs from an installed package', async () => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
  assert.equal(await installed.busbar('--version'), `${version}\n`);
  const files = join('node_modules', 'busbar');
  const cleared = await installed.busbar('market', 'clear', `${files}/examples/call/table1.json`);
  assert.match(cleared, /non-green/);
  const vectors = `${files}/test/vectors/two-round/two-round.json`;
  assert.match(await installed.busbar('conformance', vectors), /, 0 failed/);
});

test('the licence of every package inside the program comes with it', () => {
  const bundle = join(installed.package, 'dist', 'bundle');
  const licences = readFileSync(join(bundle, 'LICENCES.txt'), 'utf8');
  const code = readdirSync(bundle, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.js'))
    .map((name) => readFileSync(join(bundle, name), 'utf8'));
  // The bundler writes above each module where it comes from.
  const names = code.flatMap((text) =>
    [...text.matchAll(/^\/\/ .*node_modules\/((?:@[^/\n]+\/)?[^/\n]+)\//gm)].map(
      ([, name]) => name,
    ),
  );
  assert.ok(new Set(names).size > 100);
  assert.deepEqual(
    [...new Set(names)].filter((name) => !licences.includes(`\n${name} `)),
    [],
  );
});

const readPacked = (path: string): string => readFileSync(join(installed.package, path), 'utf8');

test('the package has every file that its README and its other pages link', () => {
  const pages = readdirSync(installed.package, { recursive: true, encoding: 'utf8' }).filter(
    (path) => path.endsWith('.md'),
  );
  assert.ok(pages.includes('README.md'));
  const targets = pages.flatMap((page) =>
    listLinks(readPacked(page))
      .filter(({ text }) => !/^([a-z]+:|#)/.test(text))
      .map(({ text }) => join(dirname(page), decodeURI(text).replace(/#.*/, ''))),
  );
  assert.ok(targets.includes('ARCHITECTURE.md'));
  assert.deepEqual(
    [...new Set(targets)].filter((path) => !existsSync(join(installed.package, path))),
    [],
  );
});

/** The names above the texts of a LICENCES.txt. */
function listLicensed(path: string): readonly string[] {
  if (!existsSync(join(installed.package, path))) return [];
  const headings = readPacked(path).matchAll(/^-{80}\n\n((?:\S+ \d+\.\d+\.\S+\n)+)/gm);
  return [...headings].flatMap(([, lines = '']) => lines.match(/^\S+/gm) ?? []);
}

test('the bill of materials lists what is bundled, installed and compiled in, and no more', () => {
  const text = readPacked('dist/bundle/sbom.cdx.json');
  const { bomFormat, metadata, components, dependencies } = JSON.parse(text) as Sbom;
  assert.deepEqual([bomFormat, metadata.component.name], ['CycloneDX', 'busbar']);
  const listDelivered = (way: string): ReadonlySet<string> =>
    new Set(
      components
        .filter(({ properties }) => properties.some(({ value }) => value === way))
        .map(({ name }) => name),
    );
  assert.deepEqual(listDelivered('bundled'), new Set(listLicensed('dist/bundle/LICENCES.txt')));
  const crates = listLicensed('dist/native/LICENCES.txt');
  const hasModule =
    crates.length > 0 && readdirSync('dist/native').some((name) => /node$/.test(name));
  assert.deepEqual(listDelivered('native'), new Set(hasModule ? [...crates, 'busbar-native'] : []));
  const { packages } = JSON.parse(
    readFileSync(join(installed.dir, 'node_modules', '.package-lock.json'), 'utf8'),
  ) as { readonly packages: object };
  const onDisk = Object.keys(packages).map((path) => path.replace(/.*node_modules\//, ''));
  const listed = listDelivered('installed');
  assert.deepEqual(
    onDisk.filter((name) => !listed.has(name)),
    ['busbar'],
  );
  assert.ok(!components.some(({ name }) => name === 'typescript'));

  const refs = [metadata.component, ...components].map((one) => one['bom-ref']);
  assert.equal(new Set(refs).size, refs.length);
  const linked = dependencies.flatMap(({ ref, dependsOn }) => [ref, ...dependsOn]);
  assert.deepEqual(new Set(linked), new Set(refs));
  assert.doesNotMatch(text, /"distribution"|file:\/|node_modules/);
  assert.ok(!text.includes(process.cwd()));
});

test('the libraries that Busbar is built on are its declared dependencies', () => {
  const { dependencies } = JSON.parse(readPacked('package.json')) as { dependencies: object };
  const network = ['libp2p', '@chainsafe/libp2p-noise', '@libp2p/tcp'];
  for (const name of [...network, 'level', '@noble/curves', '@noble/hashes', 'msgpackr'])
    assert.ok(name in dependencies, name);
});

test('the installed program finds its fonts, and reads the PDF that it printed', async () => {
  const cli = join(installed.package, 'dist', 'bundle', 'cli');
  const chunks = readdirSync(cli).filter((name) => /^render-.*\.js$/.test(name));
  const printable = writeTaggedJson(createPrintable({ ...CASES.swiss, language: 'zh' }));
  const reader = new URL('../../rpc/src/protocol/taggedJson.js', import.meta.url);
  const program = `
    const [printable, ...chunks] = process.argv.slice(1);
    const { readTaggedJson } = await import(${JSON.stringify(reader)});
    const { writeFileSync } = await import('node:fs');
    for (const { renderPdf } of await Promise.all(chunks.map((chunk) => import(chunk))))
      if (renderPdf) writeFileSync('invoice.pdf', await renderPdf(readTaggedJson(printable)));`;
  const args = ['-e', program, printable, ...chunks.map((name) => join(cli, name))];
  await installed.run(process.execPath, '--input-type=module', ...args);
  await assert.rejects(installed.busbar('verify', 'invoice.pdf'), /contains no proof/);
});

test('month.ts and month.sh bill a month, stop at questions, and do nothing twice', (t) =>
  runMonthExamples(t, installed));

test('the modules for other programs need nothing that browsers lack', async () => {
  const program = `
    for (const name of ['process', 'Buffer', 'global', 'setImmediate']) delete globalThis[name];
    const { signerOf, signTx, toHex } = await import('busbar/transactions');
    const { ProtocolError } = await import('busbar/client');
    await import('busbar/proofs');
    const sdk = await import('busbar/sdk');
    if (sdk.ProtocolError !== ProtocolError) throw 'two classes of errors';
    const signer = signerOf(new Uint8Array(32));
    const times = { validFrom: 0n, validUntil: 1n };
    const body = { market: 'spot', account: new Uint8Array(20) };
    const tx = signTx({ chainId: new Uint8Array(32), kind: 'readmit', body, ...times }, signer);
    console.log(toHex(tx.id), ProtocolError.name);`;
  const printed = await installed.run(process.execPath, '--input-type=module', '-e', program);
  assert.match(printed, /^[0-9a-f]{64} ProtocolError\n$/);
});

test(
  'a network runs from an installed package',
  checked(async () => {
    await net.up();
    await net.reach(3n);
    // The native module is in the package, where one was built.
    const log = readFileSync(nodePaths(net.dir, 'centre').log, 'utf8');
    assert.ok(log.includes(`"signatures":"${fastestBackend().name}"`));
    const address = (await installed.busbar('page', '--dir', net.dir)).trim();
    assert.match(await (await fetch(address)).text(), /<script type="module"/);
  }),
);

test(
  'a program outside, in strict TypeScript, pays and believes the proof',
  checked(async () => {
    await installed.compile(EXAMPLES);
    const printed = await installed.run(process.execPath, 'transfer.js', net.dir);
    assert.match(printed, /^transaction [0-9a-f]{64}: final OK\nbb1[a-z0-9]+: [0-9]+\n$/);
  }),
);

test('a test outside, in strict TypeScript, trades on a chain of its own', async () => {
  const printed = await installed.run(process.execPath, '--test-reporter=tap', 'trade.test.js');
  assert.match(printed, /^# pass 1\n# fail 0$/m);
});

/** A neighbour who signs with a command's key file, at a node. */
const SELLER = `
  import { readFileSync } from 'node:fs';
  import { connectNode, openKeyFile } from 'busbar/sdk';
  const [url, token, path] = process.argv.slice(1);
  const node = await connectNode({ url, token, signer: await openKeyFile(readFileSync(path)) });
  for await (const { start } of node.watchPeriods())
    await node.placeOrder({ side: 'sell', kwh: '2', price: '0.1', start }).catch(console.log);`;

test(
  "an invited member's bot buys in a sealed auction over TLS, and the feed shows the price",
  checked(async () => {
    for (const name of ['bot.ts', 'feed.ts'])
      assert.doesNotMatch(readFileSync(join(PROGRAMS, name), 'utf8'), /^[^/]*( as |[\w)\]]!)/m);
    await member.join(net);
    const client = net.client('centre');
    const phases = new Phases(clock, genesisOf(net.dir), () => [client]);
    const period = await openPeriod(client, phases);
    const { rpc = '', token = '' } = net.nodes()[0] ?? {};
    const key = join(net.dir, 'keys', 'home-1.json');
    const seller = installed.start(['--input-type=module', '-e', SELLER, rpc, token, key]);
    const { url, dir } = member.launcher;
    const trading = { BUSBAR_URL: url, BUSBAR_TOKEN: await member.createToken('bot', '10000000') };
    const reading = { BUSBAR_URL: url, BUSBAR_TOKEN: await member.createToken('feed', null) };
    const trust = { NODE_EXTRA_CA_CERTS: join(dir, 'access', 'certificate.pem') };
    const { account } = await member.call('my_home', {});
    const query = { market: 'spot', period: `${period}`, account };
    const findSeal = async () => (await client.call('market_period', query)).order?.hash;
    const automatic = await until(() => member.readLog(), findSeal);
    const bot = installed.start(['bot.js'], { ...trading, ...trust });
    const feed = installed.start(['feed.js'], { ...reading, ...trust });
    await installed.start(['feed.js'], reading).waitFor(/not trusted.*NODE_EXTRA_CA_CERTS/);
    const describe = (): string => [bot.read(), seller.read(), member.readLog()].join('\n');
    await until(describe, async () => ![undefined, automatic].includes(await findSeal()));
    await phases.advanceUntil(
      describe,
      async () => (await periodOf(client, period)).clearing !== null,
      async () => {
        const { phase, counts } = await periodOf(client, period);
        return Number(phase === 'reveal' ? counts.revealed : counts.sealed) === 2;
      },
    );
    const [, start, kwh, price = ''] = await bot.waitFor(
      /^(\S+) filled (\S+) kWh at (\S+), gain \S+$/m,
    );
    assert.ok(Number(price) >= 0.1 && Number(price) <= 0.3, price);
    const [, trade] = await feed.waitFor(new RegExp(`^[0-9]+ ${start} (.*)\n`, 'm'));
    assert.match(String(trade), new RegExp(`^${kwh} kWh at ${price} [A-Z]{3}/kWh$`));
  }),
);

const LIBRARY = 'import cryptography';
const hasPython = spawnSync('python3', ['-c', LIBRARY]).status === 0;

test(
  'a program in Python signs by the page on bytes',
  { skip: hasPython ? false : `python3 -c '${LIBRARY}' fails` },
  checked(async () => {
    const printed = await installed.run('python3', resolve(PROGRAMS, 'transfer.py'), net.dir);
    assert.match(printed, /^transaction [0-9a-f]{64}: final OK\n$/);
  }),
);

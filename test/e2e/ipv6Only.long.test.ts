// A centre, a home and a neighbour, each `busbar run` with its defaults, in a network without IPv4.
// The steps build on each other.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { OPERATOR, TestConsole } from '../../community/test/console.js';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';
import { noBrowser, openBrowser } from '../browser.js';
import { until } from '../support/until.js';
import { ConsolePage } from './consolePage.js';
import { TestLauncher } from './launcher.js';
import { type Machine, Namespaces, noNamespaces as skip } from './namespaces.js';

interface Installation {
  readonly machine: Machine;
  readonly launcher: TestLauncher;
}

/** No machine has it. It is next to the home's own address, so the home's resolver prefers it. */
const DEAD = '2001:db8::2:2';
const PLACE = { name: 'Test', country: 'AT', zone: 'Europe/Vienna' };
const MARKET = { market: 'metered', price: '0.18', retail: '0.30', feedIn: '0.08' };

const root = mkdtempSync(join(tmpdir(), 'busbar-ipv6-'));
let network: Namespaces | undefined;
let centre: Installation;
let home: Installation;
let neighbour: Installation;
let site: TestConsole;

async function install(name: string): Promise<Installation> {
  const machine = (await network?.add(name, { isIpv6Only: true })) ?? assert.fail();
  const launcher = new TestLauncher(join(root, name));
  launcher.port = await reservePort();
  await machine.expose(9500, launcher.port);
  return { machine, launcher };
}

async function start({ machine, launcher }: Installation): Promise<void> {
  machine.log = '';
  machine.start('run', '--dir', launcher.dir);
  await until(
    () => machine.log,
    () => machine.log.includes('fingerprint'),
  );
  if (launcher.token !== '') return launcher.waitForStatus('running');
  const code = await until('a code', () => /Sign-in code: (\S+)/.exec(machine.log)?.[1]);
  launcher.token = (await launcher.call('claim', { code })).token;
}

const waitFor = ({ machine, launcher }: Installation, field: 'isDone' | 'digits') =>
  until(
    () => `${field}:\n${machine.log}`,
    async () => {
      const { status } = await launcher.call('progress');
      assert.equal(status.failure, undefined, JSON.stringify(status));
      return status[field];
    },
  );

async function restartCentre(): Promise<void> {
  await centre.machine.killPrograms();
  await start(centre);
  await site.signIn();
}

const listReasons = (warnings: readonly { reason: string }[]): string =>
  warnings.map(({ reason }) => reason.split('.').at(-1)).join(' ');

/** Repeats the test, because a handshake on a busy machine can exceed its time. */
async function expectTest(host: string, expected: string, port = 9000): Promise<void> {
  let found = '';
  await until(
    () => `${host} to give "${expected}", not "${found}"`,
    async () => {
      const result = await site.call('neighbours_testAddress', { host, port, purpose: 'machines' });
      found = `${result.isAnswering ? 'answers ' : ''}${listReasons(result.warnings)}`;
      return found === expected;
    },
  );
}

before(async () => {
  if (skip) return;
  network = await Namespaces.open(root);
  centre = await install('centre');
  home = await install('home');
  neighbour = await install('neighbour');
  const { ip } = centre.machine;
  // Neither a container's bridge, a private address nor an expiring one may be suggested.
  centre.machine.configure(`ip link add docker0 type veth peer name inside
    ip addr add 172.17.0.1/16 dev docker0; ip link set docker0 up; ip link set inside up
    ip addr add fd00::1/64 dev eth0 nodad
    ip addr add 2001:db8::ffff/64 dev eth0 nodad preferred_lft 0`);
  const hosts = `${DEAD} centre.example\n${ip} centre.example homeassistant.local
    172.17.0.1 private.example\n`;
  for (const { machine } of [centre, home, neighbour]) machine.setHosts(hosts);
  await Promise.all([centre, home, neighbour].map(start));
});

after(async () => {
  await network?.close();
  rmSync(root, { recursive: true, force: true });
});

test('a new centre suggests its lasting public IPv6 address', { skip }, async () => {
  const { machine, launcher } = centre;
  const { review } = await launcher.call('found', { ...PLACE, ...MARKET });
  await launcher.call('confirmFounding');
  await waitFor(centre, 'isDone');
  await launcher.call('finish');
  site = new TestConsole(join(launcher.dir, 'community'), `http://127.0.0.1:${launcher.port}/`);
  const code = /signUp=(.+)/.exec((await launcher.call('enter')).url)?.[1];
  await site.request('signUp', { ...OPERATOR, code });
  await site.signIn();
  assert.equal(review.homesAddress, `[${machine.ip}]:9200`);
});

test('a neighbour joins at an IPv6 address', { skip }, async () => {
  const { host, port } = (await site.call('neighbours_list', {})).address;
  const { text } = await site.call('neighbours_invite', { name: 'Oak', host: `[${host}]`, port });
  await neighbour.launcher.call('joinAsNeighbour', { invitation: text });
  await waitFor(neighbour, 'isDone');
  await until('a link', async () => (await site.call('neighbours_list', {})).machines[1]?.isOnline);
  await neighbour.machine.killPrograms();
});

test('a home joins by a name whose first address does not answer', { skip }, async () => {
  const address = { host: 'centre.example', port: 9200 };
  const { file } = await site.call('members_invite', { name: 'Elm', maxImport: '17', address });
  await home.launcher.call('join', { invitation: file, number: '4711', import: '1', export: '0' });
  const digits = await waitFor(home, 'digits');
  const { number } = await until(
    'the request',
    async () => (await site.call('members_invitations', {})).requests[0],
  );
  await site.call('members_admit', { number, digits });
  await waitFor(home, 'isDone');
  await home.machine.killPrograms();
});

test('the console tests an address', { skip }, async () => {
  await Promise.all([
    expectTest(centre.machine.ip, 'answers ipv6Only'),
    expectTest(centre.machine.ip, 'answers ipv6Only otherPort', 9200),
    expectTest(centre.machine.ip, 'ipv6Only silent', 9500),
    expectTest('centre.example', 'answers ipv6Only silent'),
    expectTest('private.example', 'answers private'),
    expectTest('unknown.example', 'unresolved'),
    expectTest('fe80::1', 'unroutable'),
  ]);
});

test('the page warns, and still invites', { skip: skip || noBrowser }, async (t) => {
  const browser = await openBrowser();
  t.after(() => browser.close());
  const operator = new ConsolePage(() => centre.machine.log);
  operator.page = await operator.open(browser, `${site.url}console/#/neighbours`);
  await operator.signIn();
  await operator.press('Turn off IPv6');
  await operator.see('Restart Busbar to apply this.');
  await operator.checkFit('machines');
  await operator.press('Turn on IPv6');
  await operator.see('accept IPv4 and IPv6');
  await operator.press('Let a neighbour check the books');
  await operator.fill({ 'Name of the machine': 'Ash', 'Address of this': 'homeassistant.local' });
  await operator.see('At a neighbour’s it means another device');
  await operator.see(`public IPv6 address is ${centre.machine.ip}`);
  await operator.checkFit('address test');
  await operator.press('Create invitation');
  await operator.see('busbar setup --join');
  await operator.see('At a neighbour’s it means another device');
  assert.deepEqual(operator.faults, []);
});

test('a node.toml without the option stays closed to IPv6, and is told', { skip }, async () => {
  const { ip: host } = centre.machine;
  await site.call('neighbours_setIpv6', { isOn: false });
  await restartCentre();
  await expectTest(host, 'ipv6Off ipv6Only silent');
  await expectTest(host, 'ipv6Off ipv6Only otherPort silent', 9200);
  const { warnings } = await site.call('neighbours_invite', { name: 'Yew', host, port: 9000 });
  assert.equal(listReasons(warnings), 'ipv6Off ipv6Only');
  await site.call('neighbours_setIpv6', { isOn: true });
  await expectTest(host, 'ipv6Only ipv6Inactive silent');
});

test('the centre starts after its machine has disabled IPv6', { skip }, async () => {
  centre.machine.configure('echo 1 > /proc/sys/net/ipv6/conf/all/disable_ipv6');
  await restartCentre();
  await expectTest('172.17.0.1', 'answers private');
});

// Hosts of both IP families, as setup and invitations take them.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { loadOptions } from '../../node/src/config.js';
import { classifyHost, formatAddress } from '../src/neighbours/hosts.js';
import { setAddress } from '../../launcher/src/setup/address.js';
import { parseHost } from '../../launcher/src/setup/answers.js';
import { createCommunity } from '../../launcher/src/setup/create.js';

test('an IPv6 address is taken in any spelling, but without a port or zone', () => {
  for (const host of ['2001:db8::1', '[2001:db8::1]', '2001:0DB8:0:0:0:0:0:1']) {
    assert.equal(formatAddress({ host, port: 1 }), '/ip6/2001:db8::1/tcp/1');
    assert.equal(parseHost(host), '2001:db8::1');
  }
  assert.equal(formatAddress({ host: '::ffff:10.0.0.1', port: 1 }), '/ip4/10.0.0.1/tcp/1');
  for (const host of ['[::1]:9000', '[::1', '[a.example]', 'fe80::1%eth0', '1.2.3', 'a/tcp/1']) {
    assert.throws(() => formatAddress({ host, port: 1 }), { code: 'USAGE' }, host);
    assert.throws(() => parseHost(host), { code: 'USAGE' }, host);
  }
});

test('hosts that mean something else in another house are recognised', () => {
  const scopes = {
    public: ['energy.example', 'a.myfritz.net', 'a.milan', '203.0.113.1', '2001:db8::1'],
    loopback: ['localhost', 'a.localhost', '127.0.1.1', '::1'],
    localName: ['nas', 'HomeAssistant.LOCAL', 'pi.lan', 'fritz.box', 'pi.fritz.box', 'a.home.arpa'],
    private: ['10.0.0.1', '172.31.0.1', '192.168.1.1', 'fd00::1', '::ffff:10.0.0.1'],
    shared: ['100.64.0.1', '192.0.0.2'],
    unroutable: ['169.254.1.1', 'fe80::1', '0.0.0.0', '::', 'ff02::1'],
  };
  for (const [scope, hosts] of Object.entries(scopes))
    for (const host of hosts) assert.equal(classifyHost(host), scope, host);
});

test('a new address opens IPv6 only when --host asks for it', async (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-hosts-'));
  t.after(() => rmSync(dir, { recursive: true }));
  const { config } = await createCommunity({
    dir,
    name: 'Test',
    country: 'AT',
    zone: 'Europe/Vienna',
    market: 'sharing',
    price: '0.1',
    ports: { peers: 1, rpc: 2, homes: 3, console: 4 },
    host: '[2001:db8::1]',
    url: 'https://[2001:db8::2]/',
  });
  const read = (): unknown[] => {
    const { listen, ipv6, homes } = loadOptions(config);
    return [listen, ipv6, homes.address];
  };
  assert.deepEqual(read(), ['/ip6/2001:db8::1/tcp/1', false, '/ip6/2001:db8::2/tcp/3']);
  const hosts = ['::', undefined, '0.0.0.0', undefined];
  for (const [index, host] of hosts.entries()) {
    await setAddress(config, { address: '[2001:db8::3]', host, anyPorts: true });
    assert.deepEqual(read(), ['/ip4/0.0.0.0/tcp/1', index < 2, '/ip6/2001:db8::3/tcp/3']);
  }
});

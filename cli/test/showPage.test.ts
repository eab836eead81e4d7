// The address of a page, and where a browser opens with it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { printLinks } from '../../lab/src/demo/lookFurther.js';
import type { HomeLine } from '../../lab/src/demo/summary.js';
import { hasDesktop, linkTo } from '../../operator/src/connection/showPage.js';

test('token and chain stand behind the #, and the path of a proxy stays', () => {
  const link = new URL(linkTo({ url: 'https://node.example/rpc?a=1', token: 'a&b', chain: '1f' }));
  assert.equal(link.origin + link.pathname + link.search, 'https://node.example/rpc/');
  const session = Object.fromEntries(new URLSearchParams(link.hash.slice(1)));
  assert.deepEqual(session, { token: 'a&b', chain: '1f' });
});

test('an address can name the view that the page shows first', () => {
  const link = new URL(linkTo({ url: 'http://127.0.0.1:1', token: 'a', view: 'trade/spot/7' }));
  assert.equal(new URLSearchParams(link.hash.slice(1)).get('view'), 'trade/spot/7');
});

test('a browser opens at a desktop, not over ssh and not on a server', () => {
  const opens = (env: Record<string, string>, platform: NodeJS.Platform = 'linux'): boolean =>
    hasDesktop({ env, platform });
  assert.equal(opens({ DISPLAY: ':0' }), true);
  assert.equal(opens({ WAYLAND_DISPLAY: 'wayland-0' }), true);
  assert.equal(opens({}), false);
  assert.equal(opens({}, 'darwin'), true);
  assert.equal(
    opens({ DISPLAY: 'localhost:10.0', SSH_CONNECTION: '10.0.0.1 1 10.0.0.2 22' }),
    false,
  );
});

test('the summary of a demo leads to the bill and to the largest trade of a home', (t) => {
  const write = t.mock.method(process.stdout, 'write', () => true);
  const said = (bestPeriod: bigint | undefined): string => {
    write.mock.resetCalls();
    const desk = {
      url: '',
      home: 'H02',
      linkTo: linkOf,
      begin: () => undefined,
      close: async () => {},
    };
    printLinks({ homes: [{ name: 'H02', account: 'bb1a', bestPeriod } as HomeLine] }, desk);
    return write.mock.calls.map(({ arguments: [text] }) => String(text)).join('');
  };
  const [traded, idle] = [said(7n), said(undefined)];
  write.mock.restore();
  assert.ok(
    traded.includes(linkOf('bill')) && traded.includes(linkOf('explorer/trade/spot/7/bb1a')),
  );
  assert.ok(idle.includes(linkOf('explorer')));
  assert.ok(idle.includes(linkOf('bill')) && !idle.includes('trade'));
});

const linkOf = (view: string): string => linkTo({ url: 'http://127.0.0.1:1', token: 'a', view });

// A client of a node on this machine reports each fault as one that uses `fetch` does.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { createClient } from '../../rpc/src/client/typedClient.js';
import { GENEROUS_MS } from '../../test/support/until.js';
import { chooseFetch } from '../src/connection/localFetch.js';

const REPLIES: Readonly<Record<string, (response: ServerResponse) => unknown>> = {
  result: (response) => response.end('{"result":"Zürich"}'),
  text: (response) => response.writeHead(502).end('no'),
  cut: (response) => response.write('{"res', () => response.destroy()),
  closed: (response) => response.destroy(),
  silent: () => undefined,
  stalled: (response) => response.write('{"res'),
};

test('results, broken connections and silence are reported as with fetch', async (t) => {
  const server = createServer((request, response) => {
    const name = request.headers.authorization?.replace('Bearer ', '') ?? '';
    request.resume().on('end', () => REPLIES[name]?.(response));
  }).listen(0, '127.0.0.1');
  t.after(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  assert.notEqual(chooseFetch(url), fetch);
  const call = (token: string, fetcher = chooseFetch(url)) =>
    createClient({ url, token }, fetcher, /silent|stalled/.test(token) ? 100 : GENEROUS_MS)
      .callAny('node_status', {})
      .catch(({ code, message }) => `${code}: ${message}`);
  for (const name of Object.keys(REPLIES)) assert.equal(await call(name), await call(name, fetch));
  assert.equal(await call('result'), 'Zürich');
  server.closeAllConnections();
  assert.equal(await call('result'), 'Zürich', 'a closed connection is not used again');
});

test('any other address gets fetch', () => {
  for (const url of ['https://127.0.0.1:9400', 'http://127.0.0.1:80/rpc', 'http://centre.example'])
    assert.equal(chooseFetch(url), fetch);
});

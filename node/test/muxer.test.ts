// Opening a stream on a connection that has just closed must not end the process.
import '../src/net/libp2p/polyfill.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { multiaddrConnectionPair } from '@libp2p/utils';
import { createMuxers } from '../src/net/libp2p/muxer.js';

test('a stream that opens as its connection closes is aborted', async () => {
  const [connection] = multiaddrConnectionPair();
  const muxer = createMuxers({ enableKeepAlive: false })().createStreamMuxer(connection);
  Object.assign(connection, { writeStatus: 'closed' });
  const stream = await muxer.createStream();
  await nextTurn();
  assert.equal(stream.status, 'aborted');
});

// Texts over a stream whose far end, or connection, is not what it should be.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { type ByteStream, TextStream } from '../../src/server/textStream.js';

/** A stream of libp2p: `close` waits until the far end has read everything. */
class FakeStream extends EventTarget {
  status = 'open';
  writeBufferLength = 0;
  send(_: Uint8Array): boolean {
    return true;
  }
  pause(): void {}
  resume(): void {}
  close(): Promise<void> {
    return new Promise(() => {});
  }
  abort(): void {
    this.status = 'aborted';
    this.dispatchEvent(new Event('close'));
  }
}

const over = (stream: FakeStream): TextStream =>
  new TextStream(stream as unknown as ByteStream, { maxBytes: 100, closingMs: 10 });

test('a text for a connection that is just ending ends its stream, and not the node', () => {
  const stream = new FakeStream();
  stream.send = () => {
    throw new Error('Cannot write to a stream that is closing');
  };
  over(stream).send('hello');
  assert.equal(stream.status, 'aborted');
});

test('who says that it will send no more, and does not read, is not waited for', async () => {
  const stream = new FakeStream();
  const closed = once(over(stream), 'close');
  stream.dispatchEvent(new Event('end'));
  // Its own timer keeps no program alive.
  const patience = setTimeout(() => {}, 10_000);
  await closed;
  clearTimeout(patience);
  assert.equal(stream.status, 'aborted');
});

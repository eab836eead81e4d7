// Subscriptions without sockets: clients that read slowly, read nothing or are gone, and events
// that cannot be made.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RPC_MAX_UNREAD_BYTES } from '../../../core/src/limits.js';
import { until } from '../../../test/support/until.js';
import type { NodePort } from '../../src/server/ports.js';
import { createSubscriptions } from '../../src/server/subscriptions.js';
import { Budget, Share } from '../../src/server/budget.js';
import { freeBudget, stillTiming } from './fixture.js';

const heavy: Pick<NodePort, 'events' | 'finalHeight' | 'onFinal'> = {
  events: (height) => ({ height, upTo: () => heavyEvents }),
  finalHeight: () => 3n,
  onFinal: () => () => undefined,
};
const heavyEvents = Array.from({ length: 1000 }, (_, i) => ({
  topic: 'headers' as const,
  about: '',
  data: { i: String(i), filling: 'x'.repeat(20_000) },
}));
const headers = [{ topic: 'headers' as const, about: undefined }];
const start = { height: 0n, index: 999 };

test('a client that reads slowly is waited for, not buffered for', async () => {
  let [waiting, most, sent] = [0, 0, 0];
  const subscriptions = createSubscriptions({
    port: heavy,
    send(text) {
      sent += 1;
      waiting += text.length;
      most = Math.max(most, waiting);
    },
    reader: {
      isOpen: () => true,
      drop: () => assert.fail('it does read'),
      waiting: () => waiting,
    },
    budget: freeBudget(),
  });
  const reading = setInterval(() => {
    waiting = Math.max(0, waiting - 3_000_000);
  }, 5);
  subscriptions.subscribe(headers, start);
  await until('all events', () => sent === 3000);
  clearInterval(reading);
  subscriptions.close();
  assert.ok(most < 1.1 * RPC_MAX_UNREAD_BYTES, `${most} bytes were waiting`);
});

test('each subscriber of a block pays only for its own events, and reads no others', async () => {
  const timing = stillTiming();
  const share = new Share(timing);
  const listeners: (() => void)[] = [];
  let [height, reads, sent] = [0n, 0, 0];
  const names = Array.from({ length: 300 }, (_, i) => `home ${i}`);
  const events = names.map((name) => ({
    topic: 'account' as const,
    get about() {
      reads++;
      return name;
    },
    data: {},
  }));
  const port: typeof heavy = {
    events: (of) => (of > 0n ? { height: of, upTo: () => events } : undefined),
    finalHeight: () => height,
    onFinal: (listener) => {
      listeners.push(listener);
      return () => undefined;
    },
  };
  const send = () => {
    sent++;
    timing.nowMs += 2;
  };
  const reader = { isOpen: () => true, drop: () => assert.fail(), waiting: () => 0 };
  const budgets = names.map((about) => {
    const budget = new Budget(share);
    const subscriptions = createSubscriptions({ port, send, reader, budget });
    subscriptions.subscribe([{ topic: 'account', about }], undefined);
    return budget;
  });
  await new Promise(setImmediate);
  height = 1n;
  for (const listener of listeners) listener();
  await until('all events', () => sent === names.length);
  await new Promise(setImmediate);
  assert.equal(budgets.filter((budget) => budget.waitMs() > 0).length, 0);
  assert.equal(reads, names.length);
});

test('who is gone before the turn of its call gets no subscription', () => {
  let listeners = 0;
  const onFinal = () => {
    listeners += 1;
    return () => undefined;
  };
  const subscriptions = createSubscriptions({
    port: { ...heavy, onFinal },
    send: () => assert.fail('nobody is there'),
    reader: { isOpen: () => false, drop: () => undefined, waiting: () => 0 },
    budget: freeBudget(),
  });
  subscriptions.close();
  assert.throws(() => subscriptions.subscribe(headers, start), { code: 'NOT_SUPPORTED' });
  assert.equal(listeners, 0);
});

test('a client that reads nothing is dropped', async () => {
  let waiting = 0;
  let why = '';
  const subscriptions = createSubscriptions({
    port: heavy,
    send(text) {
      waiting += text.length;
    },
    reader: {
      isOpen: () => true,
      drop(reason) {
        why = reason;
        subscriptions.close();
      },
      waiting: () => waiting,
      patienceMs: 100,
    },
    budget: freeBudget(),
  });
  subscriptions.subscribe(headers, start);
  await until('the end of the subscription', () => why !== '');
  assert.equal(why, 'the client is not reading the messages sent to it');
});

test('events that cannot be made end the connection and not the process', async () => {
  const bugs: unknown[] = [];
  let why = '';
  const events = (height: bigint) => {
    if (height === 2n) throw new TypeError('canary');
    return { height, upTo: () => [] };
  };
  const subscriptions = createSubscriptions({
    port: { ...heavy, events },
    send: () => undefined,
    reader: {
      isOpen: () => true,
      drop: (reason) => {
        why = reason;
      },
      waiting: () => 0,
    },
    budget: freeBudget(),
    onBug: (bug) => bugs.push(bug),
  });
  subscriptions.subscribe(headers, start);
  await until('the end of the subscription', () => why !== '');
  assert.equal(bugs.length, 1);
});

// What greedy clients get of the event loop (reliability D27): without sockets on a clock of its
// own, and once with a server and fifty clients.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import { HOME_BURST_MS } from '../../../core/src/linkLimits.js';
import {
  HOME_SHARE_PERCENT,
  RPC_BURST_MS,
  RPC_PATIENCE_MS,
  RPC_SHARE_PERCENT,
} from '../../../core/src/limits.js';
import { Budget, Share, startStopwatch, type Timing } from '../../src/server/budget.js';
import { createClient } from '../../src/client/typedClient.js';
import { createDispatch } from '../../src/server/dispatch.js';
import { type CallContext, type Method } from '../../src/server/method.js';
import { fixture, stillTiming } from './fixture.js';

/** Time that passes by what is done and by what is waited for. */
class Clock implements Timing {
  nowMs = 0;
  stalledMs = 0;
  readonly #sleepers: { readonly atMs: number; readonly wake: () => void }[] = [];

  now(): number {
    return this.nowMs;
  }

  cpuMs(): number {
    return this.nowMs - this.stalledMs;
  }

  sleep(ms: number): Promise<void> {
    return new Promise((wake) => {
      this.#sleepers.push({ atMs: this.nowMs + ms, wake });
    });
  }

  async runUntil(ms: number): Promise<void> {
    for (let idle = 0; idle < 20; idle++) {
      // What can go on without waiting goes on first.
      for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
      const next = this.#sleepers.sort((a, b) => b.atMs - a.atMs).at(-1);
      if (next === undefined || next.atMs > ms) continue;
      this.#sleepers.pop();
      this.nowMs = Math.max(this.nowMs, next.atMs);
      next.wake();
      idle = 0;
    }
    this.nowMs = Math.max(this.nowMs, ms);
  }
}

const define = (call: () => unknown, isVital = false): Method => ({
  scope: 'read',
  params: z.strictObject({}),
  isVital,
  call,
});

interface Answered {
  readonly error?: { readonly data: { readonly code: string; readonly retryAfterMs: string } };
}

/** A server's dispatcher, and tokens to call it by. `read` takes 40 ms, `status` nothing. */
function desk(vitalUs?: number) {
  const clock = new Clock();
  const share = new Share(clock);
  const methods = {
    read: define(() => {
      clock.nowMs += 40;
      return 'read';
    }),
    stalled: define(() => {
      clock.nowMs += 1000;
      clock.stalledMs += 990;
      return 'read';
    }),
    phase: {
      ...define(() => {
        clock.nowMs += 40;
        return 'reveal';
      }),
      precedesReveal: () => true,
    },
    status: define(() => 'up', true),
  };
  const dispatch = createDispatch({ methods, ...(vitalUs && { vitalUs }) });
  const token = () => {
    const budgets = {
      reads: new Budget(share),
      vital: new Budget(share),
      reveals: new Budget(share),
    };
    const session = { scopes: new Set(['read']), accounts: new Set(), ...budgets };
    const context = { session } as unknown as CallContext;
    return async (name: string, count?: number): Promise<readonly Answered[]> => {
      const call = { jsonrpc: '2.0', id: 1, method: name };
      const body = count === undefined ? call : Array.from({ length: count }, () => call);
      return [JSON.parse((await dispatch(JSON.stringify(body), context)) as string)].flat();
    };
  };
  return { clock, token };
}

/** Asks again and again until `untilMs`; tells how many answers were refused. */
function loop(
  { clock }: ReturnType<typeof desk>,
  ask: () => Promise<readonly Answered[]>,
  untilMs: number,
): { served: number; readonly refused: Answered[] } {
  const result = { served: 0, refused: [] as Answered[] };
  const run = async (): Promise<void> => {
    while (clock.nowMs < untilMs)
      for (const answer of await ask())
        if (answer.error === undefined) result.served += 1;
        else result.refused.push(answer);
  };
  void run();
  return result;
}

/** Of 40 ms reads that fit into a time. */
const fair = (ms: number): number => (RPC_BURST_MS + (ms * RPC_SHARE_PERCENT) / 100) / 40;

test('one call after the other is slowed down to the share, and never refused', async () => {
  const at = desk();
  const ask = at.token();
  const reads = loop(at, () => ask('read'), 20_000);
  await at.clock.runUntil(20_000);
  assert.deepEqual(reads.refused, []);
  assert.ok(Math.abs(reads.served - fair(20_000)) <= 2, `${reads.served}`);
});

test('fifty at once get no more, and hear which limit it is and when to come again', async () => {
  const at = desk();
  const ask = at.token();
  const loops = Array.from({ length: 50 }, () => loop(at, () => ask('read'), 20_000));
  await at.clock.runUntil(20_000);
  const served = loops.reduce((sum, one) => sum + one.served, 0);
  assert.ok(served <= fair(20_000) + 2, `${served}`);
  const refused = loops.flatMap((one) => one.refused);
  // Each was held until its patience ended: refusals are work too.
  assert.ok(refused.length > 0 && refused.length <= (50 * 20_000) / RPC_PATIENCE_MS);
  const data = refused[0]?.error?.data;
  assert.equal(data?.code, 'RPC_LIMIT');
  assert.ok(Number(data?.retryAfterMs) > 0);
});

test('where a transaction is charged more, fewer come through', async () => {
  const at = desk(10_000);
  const ask = at.token();
  const batches = loop(at, () => ask('status', 10), 10_000);
  await at.clock.runUntil(10_000);
  const most = RPC_BURST_MS + 10_000 * (RPC_SHARE_PERCENT / 100);
  assert.ok(batches.served * 10 <= most + 200, `${batches.served}`);
});

test('a batch gets no more than single calls', async () => {
  const at = desk();
  const ask = at.token();
  const batch = loop(at, () => ask('read', 50), 1);
  await at.clock.runUntil(20_000);
  assert.equal(batch.served + batch.refused.length, 50);
  assert.ok(batch.served <= fair(RPC_PATIENCE_MS) + 2, `${batch.served}`);
});

test('status answers while reads of the same token wait', async () => {
  const at = desk();
  const ask = at.token();
  for (let i = 0; i < 50; i++) loop(at, () => ask('read'), 20_000);
  let slowestMs = 0;
  for (let ms = 1000; ms < 20_000; ms += 100) {
    await at.clock.runUntil(ms);
    const askedMs = at.clock.nowMs;
    const [answer] = await ask('status');
    assert.equal(answer?.error, undefined);
    slowestMs = Math.max(slowestMs, at.clock.nowMs - askedMs);
  }
  assert.equal(slowestMs, 0);
});

test('a client is charged for its work, but not while the node stalls', async () => {
  const at = desk();
  const ask = at.token();
  const reads = loop(at, () => ask('stalled'), 10_000);
  await at.clock.runUntil(10_000);
  assert.deepEqual(reads, { served: 10, refused: [] });
  const budget = new Budget(new Share(at.clock));
  for (let i = 0; i < 20; i++) {
    at.clock.nowMs += 1000;
    budget.spend(10, 990);
  }
  assert.ok(!budget.isFree(), 'stalled time has paid for the work');
});

test('the reads before a reveal get no more than the share', async () => {
  const at = desk();
  const ask = at.token();
  const loops = ['read', 'phase', 'phase'].map((name) => loop(at, () => ask(name), 10_000));
  await at.clock.runUntil(10_000);
  const served = loops.reduce((sum, one) => sum + one.served, 0);
  assert.ok(served <= fair(10_000) + RPC_BURST_MS / 40 + 3, `${served}`);
});

test('the reads before a reveal are served when a token has used up its share', async (t) => {
  const timing = stillTiming();
  const { server, view } = await fixture({ timing });
  t.after(() => server.close());
  const client = createClient({ url: await server.listen(), token: 'reader' });
  const tip = view.tip.bind(view);
  view.tip = () => {
    timing.nowMs += 60_000;
    return tip();
  };
  await client.call('chain_supply', {});
  view.tip = tip;
  const isRefused = (method: string, params = {}): Promise<boolean> =>
    client.callAny(method, params).then(
      () => false,
      ({ code }) => code === 'RPC_LIMIT',
    );
  for (const method of [
    'tx_get',
    'light_update',
    'light_witness',
    'light_path',
    'light_leaves',
    'market_period',
    'tx_submit',
  ])
    assert.equal(await isRefused(method), false, method);
  assert.ok(await isRefused('chain_supply'));
  assert.ok(await isRefused('light_path', { toHeight: '1' }));
  assert.equal(await isRefused('light_path', { toHeight: '2', ancestorHeight: '1' }), false);
});

test('another token does not wait for a greedy one, and both in a hurry get the same', async () => {
  const at = desk();
  const [greedy, modest, hurried] = [at.token(), at.token(), at.token()];
  const loops = Array.from({ length: 50 }, () => loop(at, () => greedy('read'), 40_000));
  await at.clock.runUntil(10_000);
  const askedMs = at.clock.nowMs;
  assert.equal((await modest('read'))[0]?.error, undefined);
  assert.equal(at.clock.nowMs - askedMs, 40);
  const before = loops.reduce((sum, one) => sum + one.served, 0);
  const other = loop(at, () => hurried('read'), 40_000);
  await at.clock.runUntil(40_000);
  const served = loops.reduce((sum, one) => sum + one.served, 0) - before;
  assert.ok(
    Math.abs(served - (other.served - RPC_BURST_MS / 40)) <= 6,
    `${served} ${other.served}`,
  );
});

test('time pays an equal part of each debt, and what a small one leaves goes to the others', () => {
  const timing = stillTiming();
  const share = new Share(timing, 50);
  const debts = [300, 10, 40].map((ms) => {
    const debt = { levelMs: 0 };
    share.charge(debt, ms, 0);
    return debt;
  });
  const measureAfter = (ms: number) => {
    timing.nowMs += ms;
    return debts.map((debt) => share.measure(debt));
  };
  assert.deepEqual(measureAfter(30), [295, 5, 35]);
  share.charge(debts[1] ?? assert.fail(), 50, 0);
  assert.deepEqual(measureAfter(250), [250, 10, 0]);
  assert.deepEqual(measureAfter(120), [200, 0, 0]);
  assert.equal(share.debtors, 1);
  assert.deepEqual([measureAfter(1000), share.debtors], [[0, 0, 0], 0]);
});

test('joining 1.6: one long pause does not make a home wait behind 2,000 others', () => {
  const share = new Share(stillTiming(), HOME_SHARE_PERCENT, HOME_BURST_MS);
  for (let i = 0; i < 2000; i++) new Budget(share).spend(20);
  const budget = new Budget(share);
  budget.spend(600);
  assert.equal(budget.waitMs(), 0);
  budget.spend(600);
  assert.ok(budget.waitMs() > 0);
});

test('fifty clients of a server leave it most of its time', async () => {
  const { server, view } = await fixture({ timing: undefined as never });
  const tip = view.tip.bind(view);
  let usedMs = 0;
  let longestMs = 0;
  // chain_supply reads the tip: here it takes 20 ms.
  view.tip = () => {
    const stopwatch = startStopwatch();
    while (stopwatch()[0] < 20);
    const [tookMs] = stopwatch();
    usedMs += tookMs;
    longestMs = Math.max(longestMs, tookMs);
    return tip();
  };
  const client = createClient({ url: await server.listen(), token: 'reader' });
  const startedMs = performance.now();
  const ask = async (): Promise<void> => {
    while (performance.now() - startedMs < 1000)
      await client.call('chain_supply', {}).catch(({ code }) => assert.equal(code, 'RPC_LIMIT'));
  };
  await Promise.all(Array.from({ length: 50 }, ask));
  const share = (RPC_SHARE_PERCENT / 100) * (performance.now() - startedMs);
  // A call is paid for afterwards, and on a busy machine the last one may take any time.
  assert.ok(usedMs - longestMs < RPC_BURST_MS + share + 80, `${usedMs} of ${share}`);
  await server.close();
});

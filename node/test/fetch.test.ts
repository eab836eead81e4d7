// Who is asked for the bytes of a block, and when.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sha256 } from '../../core/src/hash.js';
import { BlockFetch } from '../src/engine/fetch.js';

const hash = sha256(Uint8Array.of(1));

/** Time that goes forward by hand. */
function fixture() {
  const asked: string[] = [];
  const due: { atMs: number; action: () => void }[] = [];
  let [nowMs, has, isArriving] = [0, false, false];
  const fetch = new BlockFetch({
    has: () => has,
    isArriving: () => isArriving,
    ask: (_, peers) => asked.push(`${peers} at ${nowMs}`),
    timers: {
      after(ms, action) {
        const timer = { atMs: nowMs + ms, action };
        due.push(timer);
        return () => due.splice(due.indexOf(timer), 1);
      },
    },
  });
  const pass = (untilMs: number): void => {
    for (;;) {
      due.sort((a, b) => a.atMs - b.atMs);
      if (due[0] === undefined || due[0].atMs > untilMs) break;
      const next = due.shift();
      nowMs = next?.atMs ?? nowMs;
      next?.action();
    }
    nowMs = untilMs;
  };
  const arrive = (): void => {
    has = true;
  };
  const come = (isComing: boolean): void => {
    isArriving = isComing;
  };
  return { fetch, asked, pass, arrive, come };
}

test('one peer is asked, then twice as many after twice the time, up to a limit', () => {
  const { fetch, asked, pass } = fixture();
  fetch.expect(hash);
  pass(8000);
  assert.deepEqual(asked, [
    '1 at 150',
    '2 at 450',
    '4 at 1050',
    '8 at 2250',
    '16 at 4650',
    '32 at 7050',
  ]);
});

test('votes that name a block ask nobody while its bytes are on their way', () => {
  const { fetch, asked, pass, arrive } = fixture();
  fetch.expect(hash);
  fetch.seek(hash);
  pass(100);
  arrive();
  pass(5000);
  assert.deepEqual(asked, []);
});

test('what nobody announced is asked for at once; nothing is asked for after the height', () => {
  const { fetch, asked, pass } = fixture();
  fetch.seek(hash);
  pass(400);
  fetch.forget();
  pass(5000);
  assert.deepEqual(asked, ['1 at 0', '2 at 300']);
});

test('nobody is asked while a block comes, unless it takes too long', () => {
  const { fetch, asked, pass, come } = fixture();
  fetch.expect(hash);
  come(true);
  pass(6000);
  assert.deepEqual(asked, []);
  come(false);
  pass(6200);
  assert.deepEqual(asked, ['1 at 6150']);
  come(true);
  pass(30_000);
  assert.ok(asked.length > 3, 'another block, or one that never ends, keeps nobody waiting');
});

// A question that a view asks again and again: answers that overtake each other, and breaks.
import assert from 'node:assert/strict';
import { mock, test } from 'node:test';
import { Asking } from '../src/source/asking.js';

const tick = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test('an answer that was on its way for longer does not replace a newer one', async () => {
  const answers: ((value: string) => void)[] = [];
  const asking = new Asking<string, never>({
    ask: () => new Promise((resolve) => answers.push(resolve)),
    isHidden: () => false,
  });
  const runs = [asking.run(), asking.run()];
  answers[1]?.('new');
  await tick();
  answers[0]?.('old');
  await Promise.all(runs);
  assert.equal(asking.value, 'new');
  const late = asking.run();
  asking.forget();
  answers[2]?.('of another home');
  await late;
  assert.equal(asking.value, undefined);
});

test('what is asked once is asked again after a break, and not after a refusal', async () => {
  mock.timers.enable({ apis: ['setTimeout'] });
  const codes = ['AWAY', undefined, 'NOT_FOUND'];
  let asked = 0;
  const asking = new Asking<number, { code: string }>({
    async ask() {
      const code = codes[asked++];
      if (code !== undefined) throw { code };
      return asked;
    },
    isHidden: () => false,
  });
  asking.join(() => undefined, 0);
  await tick();
  assert.equal(asking.trouble?.code, 'AWAY');
  mock.timers.tick(5000);
  await tick();
  assert.deepEqual([asking.value, asking.trouble], [2, undefined]);
  await asking.run();
  mock.timers.tick(60_000);
  await tick();
  assert.deepEqual([asked, asking.trouble?.code, asking.value], [3, 'NOT_FOUND', 2]);
  mock.timers.reset();
});

test('who wants to know once does not end the questions of others', async () => {
  mock.timers.enable({ apis: ['setTimeout'] });
  let asked = 0;
  const asking = new Asking<number, never>({ ask: async () => ++asked, isHidden: () => false });
  const [often, once] = [() => undefined, () => undefined];
  asking.join(once, 0);
  await tick();
  asking.join(often, 1000);
  await tick();
  asking.join(() => undefined, 0);
  mock.timers.tick(1000);
  await tick();
  assert.equal(asked, 3);
  asking.leave(often);
  mock.timers.tick(1000);
  await tick();
  mock.timers.tick(10_000);
  assert.equal(asked, 4, 'the one that was due is the last');
  mock.timers.reset();
});

// The lines that tell of a delivery period: each is proved, and no true line of another home or of
// another period passes for one.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { printAccount } from '../../core/src/ids.js';
import { homeChainOf } from '../../client/src/agent/homeChain.js';
import { FakeView } from '../../node/test/fakeView.js';
import { CleanRun, cleanGenesis } from '../../state/test/clean.js';
import { PERIOD } from '../../state/test/harness.js';
import { checkEvent } from '../src/belief/event.js';
import { Headers } from '../src/belief/headers.js';
import type { ProvedLine } from '../src/source/told.js';
import { isThatLine } from '../src/views/trade/proof.js';
import type { Entry } from '../src/views/trade/steps.js';
import { nodeOf } from './chain.js';

const AGE_MS = 10_000_000;

test('what a period brought is proved by lines of that home and that period alone', async () => {
  const clock = { wallStartMs: Date.now() - AGE_MS, chainStartMs: 0, rate: 1 };
  const genesis = { ...cleanGenesis(), clock };
  const view = new FakeView(genesis);
  const run = new CleanRun({}, view);
  for (const period of [1n, 4n]) {
    run.trade(period, [{ seller: 'sun', buyer: 'shade', wh: 1000n }]);
    run.deliver(period, { sun: [0n, 1000n], shade: [1000n, 0n] });
  }
  run.now();
  const { node } = nodeOf(view, genesis);
  const home = homeChainOf(view.genesis);
  const checking = { home, headers: new Headers(home, undefined), node };
  const about = (name: string, period: string) => ({
    ...{ account: printAccount(run.id(name)), market: 'spot', period, periodMs: Number(PERIOD) },
  });
  const own = about('shade', '1');
  const others = [about('sun', '1'), about('shade', '4')];
  const { account, market, period } = own;
  const { entries } = await node.call('account_period', { account, market, period });
  assert.ok(entries.length > 4);
  for (const line of entries as unknown as readonly Entry[]) {
    const verdict = await checkEvent(line.place, checking);
    assert.ok(verdict.is === 'proved');
    const proved = verdict.value as unknown as ProvedLine;
    assert.ok(isThatLine(line, proved, own), line.place);
    for (const other of others) assert.ok(!isThatLine(line, proved, other), line.place);
    const later = { ...line, time: String(Number(line.time) + 1) };
    assert.ok(!isThatLine(later, proved, own));
  }
});

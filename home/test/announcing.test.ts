// A real home announces new terms, also after it was off, and raises an alarm without notice.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as verify from '../../cli/src/commands/verify.js';
import { runCommand } from '../../cli/test/run.js';
import { buildLying, type Lie } from '../../client/test/audit/lies.js';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import { CHAIN_DAY_MS } from '../../core/src/time.js';
import type { Tx } from '../../core/src/tx.js';
import { MARKET_TERMS } from '../../state/src/changes/tables.js';
import { PERIOD, person } from '../../state/test/harness.js';
import { homePaths } from '../src/folder/paths.js';
import { readAlarm } from '../src/run/auditing.js';
import { Community } from './community.js';

test('a home announces new prices, and proves that a change had too short a notice', async (t) => {
  const change = {
    validators: [{ name: 'v1', publicKey: toHex(person('v1').key) }],
    markets: [{ id: 'spot', mechanism: 'metered', params: { feedIn: '0.08', retail: '0.30' } }],
    consensus: { noticeDays: 1 },
  };
  const nodes = { v1: undefined };
  const community = await Community.open({ homes: ['ann'], rate: 'step', change, nodes });
  t.after(() => community.close());
  const { view } = community;
  const dir = community.folder('ann', { uses: 0.1, makes: 0 });
  const createProposal = (retail: bigint, days: bigint): Tx => {
    const old = present(view.chain.markets[0], 'the market');
    const config = { ...old, params: { ...old.params, retail } };
    const period = (community.nowMs + days * CHAIN_DAY_MS) / PERIOD;
    return view.test.tx(person('v1'), 'terms', { market: 'spot', period, config } as never);
  };
  view.block(community.nowMs, [createProposal(310n, 2n)]);
  let home = await community.start(dir);
  await community.advanceBy(60_000);
  assert.deepEqual(home.status.attention, [], 'a first start announces nothing');

  await home.close();
  view.block(community.nowMs, [createProposal(400n, 3n)]);
  home = await community.start(dir);
  await community.advanceBy(60_000);
  assert.match(
    `${home.status.attention}`,
    /^From .* costs 0\.4 CNY.kWh instead of 0\.31 CNY.kWh\.$/,
  );

  const soonMs = (community.nowMs / PERIOD + 4n) * PERIOD;
  const hurry: Lie = ({ table, value }) =>
    table === MARKET_TERMS
      ? { all: [value.all[0], { ...value.all.at(-1), fromMs: soonMs }] }
      : undefined;
  buildLying(hurry, {} as never, () => view.block(community.nowMs, [createProposal(30_000n, 4n)]));
  const paths = homePaths(dir);
  const alarm = await community.advanceUntil('the alarm', () => readAlarm(paths.alarm));
  assert.deepEqual(
    alarm.differences.map(({ subject, startMs }) => [subject, startMs]),
    [['shortNotice', soonMs]],
  );
  assert.match(`${home.status.attention}`, /costs 30 CNY.kWh instead of 0\.3 CNY/);
  const { code, out } = await runCommand(
    [verify],
    ['verify', `${alarm.file}`, '--genesis', paths.genesis],
  );
  assert.equal(code, 'CHECK_FAILED');
  assert.match(out, /without the least notice/);
});

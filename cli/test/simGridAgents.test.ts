// `busbar sim grid` with the homes' own program as the market's side.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import * as sim from '../src/commands/sim.js';
import { agentSide } from '../../lab/src/cosim/agents.js';
import { type Day, dayOf, standInEquipment } from '../../lab/src/cosim/day.js';
import { internalPrice } from '../../lab/src/cosim/internalPrice.js';
import { runCommand } from './run.js';

const out = mkdtempSync(join(tmpdir(), 'busbar-grid-agents-'));
test.after(() => rmSync(out, { recursive: true, force: true }));

const TARIFFS = { retail: '0.30', feedIn: '0.08' };
const sum = (all: readonly number[] = []): number => all.reduce((a, b) => a + b, 0);

/** Six homes of which three have a roof, with loads that stay as they are. */
function dayFrom(hour: number, steps: number): Day {
  const customers = [0.6, 0.36, 0.48, 1.2, 2.4, 1.8].map((kw, i) => {
    return { name: `h${i}`, isSupplied: true, kw, kvar: 0 } as never;
  });
  const equipment = standInEquipment(6, { seed: 1, pv: 0, cars: 0 }).map((one, i) => {
    return { ...one, pvRatingKw: i < 3 ? 4 : 0 };
  });
  return dayOf(customers, equipment, { firstStep: hour * 12, steps });
}

const agents = (market: string, batteries = 0) =>
  agentSide({ ...TARIFFS, market, batteries, seed: 1, out });

test("market-neighbourhood 1.7: on a chain homes come to the game's price and use", async () => {
  const day = dayFrom(17, 6);
  const [game, lived] = [
    await internalPrice(TARIFFS)(day),
    await agents('internal-price').side(day),
  ];
  // A chain counts whole Wh: 12 W in five minutes.
  for (let step = 0; step < day.steps; step++) {
    assert.ok(Math.abs((game.price[step] ?? 0) - (lived.price[step] ?? 1)) <= 0.003);
    for (const [i, { loadKw }] of game.homes.entries())
      assert.ok(Math.abs((loadKw[step] ?? 0) - (lived.homes[i]?.loadKw[step] ?? 0)) < 0.04);
  }
  const less = day.homes.map(({ loadKw }, i) => sum(loadKw) > sum(lived.homes[i]?.loadKw));
  assert.deepEqual(less, [true, true, true, false, false, false]);
});

test('a market moves power through batteries alone, which give what they took', async () => {
  const day = dayFrom(0, 288);
  const short = dayFrom(15, 6);
  const plain = await agents('uniform').side(short);
  assert.ok(sum(plain.tradedKw) > 0);
  for (const [i, { loadKw, batteryKw }] of plain.homes.entries())
    assert.deepEqual([loadKw, batteryKw], [short.homes[i]?.loadKw, undefined]);
  const { side, alone } = agents('uniform', 1);
  const [without, trading] = [alone(day)[0]?.batteryKw, (await side(day)).homes[0]?.batteryKw];
  assert.notDeepEqual(without, trading);
  for (const kw of [without ?? [], trading ?? []]) {
    assert.ok(kw.some((one) => one > 0) && kw.some((one) => one < 0));
    assert.ok(kw.every((_, step) => sum(kw.slice(0, step + 1)) >= 0));
  }
});

test('options that do not go together are refused', async () => {
  const cases: readonly (readonly [string[], RegExp])[] = [
    [['--rate', '60'], /only be used with --chain/],
    [['--market', 'reputation', '--from', '5'], /multiple of 12/],
    [['--batteries', '4'], /at most one for each of the 3 homes/],
  ];
  for (const [args, says] of cases) {
    const line = ['sim', 'grid', '--homes', '3', '--out', out, ...args];
    const { code, message } = await runCommand([sim], line);
    assert.equal(code, 'USAGE');
    assert.match(message, says);
  }
});

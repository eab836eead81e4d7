// `busbar sim grid` with the homes' own program as the market's side.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import * as sim from '../src/commands/sim.js';
import { agentSide } from '../../lab/src/cosim/agents.js';
import { type Day, dayOf, standInEquipment } from '../../lab/src/cosim/day.js';
import type { DeviceCounts } from '../../lab/src/cosim/devices.js';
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

const agents = (market: string, counts: DeviceCounts = { batteries: 0 }) =>
  agentSide({ ...TARIFFS, ...counts, market, seed: 1, out });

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

test('without devices a mechanism moves no power', async () => {
  const day = dayFrom(15, 6);
  const plain = await agents('uniform').side(day);
  assert.ok(sum(plain.tradedKw) > 0);
  for (const [i, { loadKw, batteryKw }] of plain.homes.entries())
    assert.deepEqual([loadKw, batteryKw], [day.homes[i]?.loadKw, undefined]);
});

test('over a whole day, loads get their energy within their hours in both scenarios', async () => {
  const customers = [0.3, 1.2].map((kw, i) => ({ name: `h${i}`, isSupplied: true, kw }) as never);
  const equipment = [
    { pvRatingKw: 4, carKwh: 0, carFirstStep: 0 },
    // It arrives at 23:00 and is not full at midnight.
    { pvRatingKw: 0, carKwh: 6, carFirstStep: 276 },
  ];
  const day = dayOf(customers, equipment, { firstStep: 0, steps: 288 });
  const { side, alone } = agents('uniform', {
    batteries: 1,
    heatPumps: 1,
    appliances: 1,
    flexibleCars: 1,
  });
  const [without, trading] = [alone(day), (await side(day)).homes];
  const sumKwh = (kw: readonly number[] = [], from = 0, to = 24): number =>
    Number((sum(kw.slice(from * 12, to * 12)) / 12).toFixed(2));
  for (const [roof, driver] of [without, trading]) {
    assert.deepEqual(roof?.pvKw, day.homes[0]?.pvKw);
    assert.deepEqual([sumKwh(roof?.shiftableKw), sumKwh(roof?.shiftableKw, 8, 18)], [1.5, 1.5]);
    assert.deepEqual([sumKwh(driver?.shiftableKw), sumKwh(driver?.shiftableKw, 6, 22)], [6, 6]);
    assert.deepEqual([sumKwh(driver?.carKw), sumKwh(driver?.carKw, 6, 23)], [6, 0]);
    assert.ok(sumKwh(roof?.batteryKw, 6, 18) > 0 && sumKwh(roof?.batteryKw) >= 0);
  }
  const [heatAlone, heatTrading] = [without, trading].map((all) =>
    sumKwh(all[1]?.shiftableKw, 6, 18),
  );
  assert.ok(heatAlone === 0 && (heatTrading ?? 0) > 1, "it runs on the neighbour's PV");
  const [storedAlone = 0, storedTrading = 0] = [without, trading].map((all) =>
    sumKwh(all[0]?.batteryKw, 6, 12),
  );
  assert.ok(storedTrading < storedAlone - 1, 'the battery leaves the morning sun to the neighbour');
});

test("papers/003, 4.2: the paper's auction changes the flows on the default street", async () => {
  const runHalfHour = async (...more: string[]) => {
    const line = ['sim', 'grid', '--market', 'neighbourhood', '--homes', '6', '--out', out];
    const ran = await runCommand(
      [sim],
      [...line, '--from', '277', '--periods', '6', ...more, '--json'],
    );
    const { scenarios, totals } = JSON.parse(ran.out).tables;
    return { exported: scenarios[0].difference, generated: totals.at(-1).difference };
  };
  const { exported, generated } = await runHalfHour();
  assert.ok(generated > 0.1 && Math.abs(exported - generated) < 0.05, `${exported}, ${generated}`);
  assert.deepEqual(await runHalfHour('--street', 'demo'), { exported: 0, generated: 0 });
  assert.equal((await runHalfHour('--generators', '0', '--cars', '0')).generated, 0);
});

test('options that do not go together are refused', async () => {
  const cases: readonly (readonly [string[], RegExp])[] = [
    [['--rate', '60'], /only be used with --chain/],
    [['--market', 'reputation', '--from', '5'], /multiple of 12/],
    [['--batteries', '4'], /at most one for each of the 3 homes/],
    [['--generators', '4'], /at most one for each of the 3 homes/],
    [['--cars', '1', '--flexible-cars', '2'], /--flexible-cars 2: the number of cars is 1/],
  ];
  for (const [args, says] of cases) {
    const line = ['sim', 'grid', '--homes', '3', '--out', out, ...args];
    const { code, message } = await runCommand([sim], line);
    assert.equal(code, 'USAGE');
    assert.match(message, says);
  }
});

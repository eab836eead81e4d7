// The DSO's program and the agents of homes on one chain with a manual clock.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import type { PeriodIndex } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { HOUR_MS } from '../../core/src/time.js';
import type { Parcel } from '../../client/src/agent/outbox.js';
import { DEFAULT_TERMS, type Terms } from '../../client/src/agent/terms.js';
import { Village, type Villager } from '../../client/test/village.js';
import { contractsOf } from '../../state/src/markets/reputation/contracts.js';
import { type RepGenesis, repGenesis } from '../../state/test/reputationTrade.js';
import type { PeriodEvent } from '../src/grid/events.js';
import { FlowsFile } from '../src/grid/flowsFile.js';
import { GridProgram, type GridProgramOptions } from '../src/grid/program.js';

const createHome = (name: string, netWh: number, terms: Partial<Terms>): Villager => ({
  name,
  netWh,
  change: { terms: () => ({ ...DEFAULT_TERMS, ...terms }) },
});

const createBidder = (name: string, netWh: number, price: number, terms: Partial<Terms> = {}) => {
  const wish = { side: netWh > 0 ? 'sell' : 'buy', energyWh: Math.abs(netWh), price } as const;
  const home = createHome(name, netWh, terms);
  return { ...home, change: { ...home.change, strategy: () => wish } };
};

interface Run extends Pick<GridProgramOptions, 'budget' | 'flows'> {
  readonly hours: number;
  /** The program is killed and started again before every turn. */
  readonly isKilled?: boolean;
}

/** Bidding takes the first half of each hour. */
const findStepMs = (nowMs: number): number => (nowMs % HOUR_MS < 35 * 60_000 ? 30_000 : 300_000);

async function run(homes: readonly Villager[], genesis: RepGenesis, options: Run) {
  const names = homes.map(({ name }) => name);
  const village = new Village({ genesis: repGenesis(names, genesis) }, homes);
  const { client, view } = village;
  const [events, sent]: [PeriodEvent[], Parcel[]] = [[], []];
  const start = (): GridProgram =>
    new GridProgram({
      ...options,
      market: present(view.genesis.markets[0], 'a market'),
      wallet: village.walletOf('grid'),
      send: (parcel) => sent.push(parcel),
      tell: (event) => events.push(event),
    });
  let program = start();
  for (let nowMs = 1000; nowMs < options.hours * HOUR_MS; nowMs += findStepMs(nowMs)) {
    await village.step(nowMs);
    for (let turn = 0; turn < (options.isKilled === true ? 2 : 1); turn++) {
      if (options.isKilled === true) program = start();
      for (const duty of ['watch', 'publish', 'curtail'] as const)
        await program[duty](client, nowMs);
    }
    // The village signs for the DSO itself.
    for (const { bytes, kind } of sent.splice(0))
      if (kind !== 'sign') await client.call('tx_submit', { bytes });
  }
  const listDeals = (period: bigint) =>
    contractsOf(view.world(), { market: 'spot', period: period as PeriodIndex }).map(
      ({ contract }) => contract,
    );
  const findName = (id: Uint8Array): string | undefined =>
    names.find((name) => village.walletOf(name).id.join() === id.join());
  return { events, listDeals, findName, village };
}

test('market-reputation 1.17: the smallest subsidy moves clean energy, and is paid', async () => {
  const homes = [
    createHome('sun', 1000, { sellFrom: 220n }),
    createHome('wind', 1000, { sellFrom: 280n }),
    createHome('flat', -2000, { buyUpTo: 200n }),
  ];
  // Both sellers would cost 2 kWh x 0.080, which is more than the budget of 0.10.
  const options = { hours: 4.6, budget: 100_000n };
  const { events, listDeals, findName } = await run(homes, { green: ['sun', 'wind'] }, options);
  const move = { subsidy: 20n, cleanWh: 1000n, tradedWh: 1000n, cost: 20_000n };
  assert.deepEqual(
    events.find(({ what }) => what === 'subsidy'),
    { what: 'subsidy', market: 'spot', period: 3n, ...move },
  );
  assert.deepEqual(
    [1n, 2n, 3n].map((period) =>
      listDeals(period).map((one) => [findName(one.seller), one.subsidy]),
    ),
    [[], [], [['sun', 20_000n]]],
  );
});

test('market-reputation 1.17: no subsidy is paid for a bid below the floor price', async () => {
  const homes = [
    createHome('sun', 2000, { sellFrom: 220n }),
    createHome('flat', -1000, {}),
    createHome('shop', -1000, { buyUpTo: 180n }),
  ];
  const options = { hours: 3.6, budget: 500_000n };
  const { events, listDeals, findName, village } = await run(homes, { green: ['sun'] }, options);
  for (const period of [1n, 2n, 3n, 4n])
    assert.deepEqual(
      listDeals(period).map((one) => [findName(one.buyer), one.subsidy]),
      [['flat', 0n]],
    );
  const moves = events.flatMap((one) => (one.what === 'subsidy' ? [one.subsidy] : []));
  assert.deepEqual(moves, []);
  const told = village.told.filter((one) => one.home === 'shop' && one.startMs > HOUR_MS);
  assert.deepEqual(
    told.map((one) => (one.what === 'quiet' ? one.why : one.what)),
    ['floor', 'floor', 'floor'],
  );
});

const feeder = {
  nodes: ['root', 'hill'],
  lines: [{ id: 'thin', from: 'root', to: 'hill', capacity: '1' }],
};

test('market-reputation 1.9: a buyer avoids a fee, or declines above its limit', async () => {
  // 2 kWh want through a branch for 1 kWh: the fee is 0.200 x 1 / 2 per kWh.
  const nodes = { far: 'hill', near: 'root', flat: 'root' };
  const listSellers = async (others: readonly Villager[], terms: Partial<Terms>) => {
    const homes = [createBidder('far', 2000, 0.1), createBidder('flat', -2000, 0.2, terms)];
    const genesis = { feeder, nodes, params: { cUp: '0.2' } };
    const { listDeals, findName } = await run([...homes, ...others], genesis, { hours: 0.6 });
    return listDeals(1n).map((one) => [findName(one.seller), one.biddingRound, one.congestion]);
  };
  const near = createBidder('near', 2000, 0.15);
  assert.deepEqual(await listSellers([near], {}), [['near', 1, 0n]]);
  assert.deepEqual(await listSellers([], { buyUpTo: 250n }), [['far', 2, 100n]]);
  assert.deepEqual(await listSellers([], { buyUpTo: 249n }), []);
});

test('market-reputation 1.18: a buyer counts the loss fee against its limit', async () => {
  // The mean price is 0.150, and the branch loses 10 % at the retail price of 0.300.
  const countDeals = async (buyUpTo: bigint): Promise<number> => {
    const homes = [createBidder('far', 500, 0.14), createBidder('flat', -500, 0.16, { buyUpTo })];
    const genesis = { feeder, nodes: { far: 'hill', flat: 'root' }, params: { branchLoss: '0.1' } };
    return (await run(homes, genesis, { hours: 0.3 })).listDeals(1n).length;
  };
  assert.deepEqual([await countDeals(180n), await countDeals(179n)], [1, 0]);
});

test('market-reputation 1.9: killed at every turn, the program curtails no Wh twice', async () => {
  const homes = [createBidder('far', 900, 0.1), createBidder('flat', -900, 0.2)];
  const flows = {
    forecast: () => undefined,
    measure: (startMs: number, endMs: number) =>
      new Map([['hill', endMs - startMs < HOUR_MS / 2 ? 300 : 400]]),
  };
  const genesis = { feeder, nodes: { far: 'hill', flat: 'root' } };
  const { listDeals } = await run(homes, genesis, { hours: 1.7, flows, isKilled: true });
  assert.deepEqual(
    listDeals(1n).map(({ energyWh, curtailedWh }) => [energyWh, curtailedWh]),
    [[600n, 300n]],
  );
});

test('market-reputation 1.9: unmeasured flows are the forecast of the whole period', async () => {
  const homes = [createBidder('far', 900, 0.1), createBidder('flat', -900, 0.2)];
  // 400 W for a quarter of an hour leave room for the contract: 100 Wh of 1 kWh.
  const forecast = [
    { from: String(HOUR_MS), kW: { hill: 0.4 } },
    { from: String(1.25 * HOUR_MS), kW: {} },
  ];
  const dir = mkdtempSync(join(tmpdir(), 'busbar-flows-'));
  writeFileSync(join(dir, 'flows.json'), JSON.stringify({ forecast }));
  const flows = new FlowsFile(join(dir, 'flows.json'), {} as never);
  flows.refresh();
  rmSync(dir, { recursive: true });
  const genesis = { feeder, nodes: { far: 'hill', flat: 'root' } };
  const { listDeals } = await run(homes, genesis, { hours: 1.2, flows });
  assert.deepEqual(
    listDeals(1n).map(({ curtailedWh }) => curtailedWh),
    [0n],
  );
});

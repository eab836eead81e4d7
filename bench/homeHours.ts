// Some chain hours of a market with the homes of a demo: a chain in this process, on a clock of its
// own, so that what comes of them depends on no machine.
import { served } from '../answers/src/serve.js';
import { largest, type PeriodIndex, sumOf } from '../core/src/amount.js';
import { present } from '../core/src/assert.js';
import { toHex } from '../core/src/bytes.js';
import type { MarketConfig } from '../core/src/markets.js';
import type { Tx } from '../core/src/tx.js';
import { GridCompany } from '../cli/src/demo/gridCompany.js';
import { Homes, type Standing } from '../cli/src/demo/homes.js';
import { balanceOf, type Profiles } from '../cli/src/demo/profiles.js';
import { RunRecord } from '../cli/src/demo/record.js';
import { leadMsOf, makeGenesis } from '../cli/src/network/genesis.js';
import { newHomes, secretOf } from '../cli/src/network/keys.js';
import type { Forecast } from '../home/src/agent/forecast.js';
import { MemoryKeep } from '../home/src/agent/keep.js';
import { fetchPeriod, type Trade } from '../home/src/agent/news.js';
import { Outbox } from '../home/src/agent/outbox.js';
import { type Wallet, walletOf } from '../home/src/agent/wallet.js';
import { billedIn } from '../home/src/run/bill.js';
import { allocate } from '../market/src/settle/allocate.js';
import { nodeBackend } from '../node/src/crypto/backend.js';
import { FakeView } from '../node/test/fakeView.js';
import { toJson } from '../rpc/src/encode.js';
import { LISTINGS } from '../state/src/markets/bilateral/tables.js';
import { ACCOUNTS, periodGroup, SETTLEMENTS } from '../state/src/schema.js';
import { person } from '../state/test/harness.js';

export interface Hours {
  readonly market: string;
  readonly profiles: Profiles;
  readonly seed: number;
  /** Of a home that knows its profile: how far it is off. */
  readonly error: number;
  /** Absent: homes know their profiles. */
  readonly forecast: Forecast | undefined;
  /** Of the market, as a genesis file has them, where they are not those of a demo. */
  readonly params?: object;
}

/** Energies are Wh. */
export interface Came {
  readonly tradedWh: bigint;
  /** What both meters bore out of it. */
  readonly deliveredWh: bigint;
  /** What neighbours could have shared. */
  readonly boundWh: bigint;
  /** What all homes paid the grid and the market, less what they got; base units. */
  readonly bill: bigint;
  readonly suspended: number;
  readonly homes: Homes;
  /** Each period of a home: what it got, below 0 paid, and what its meter lacked of its trades. */
  readonly settledOf: (home: string) => readonly { money: bigint; missedWh: bigint }[];
  /** By what the homes told, and what became of their transactions. */
  readonly events: Readonly<Record<string, unknown>>;
}

/** The chain of a demo, with one validator. */
function chainOf({ market, profiles, params }: Hours) {
  const homes = newHomes(profiles.homes.map(({ name }) => name));
  const peer = (name: string) => ({ name, publicKey: person(name).key, address: '' });
  const json = makeGenesis({
    ...{ name: 'bench', mechanism: market, rate: 1, wallStartMs: 0 },
    chainStartMs: profiles.startMs - leadMsOf(market),
    ...{ retail: '0.30', feedIn: '0.08', minOrder: '0.001', currency: 'EUR' },
    centres: [peer('centre')],
    validators: [peer('v1')],
    grid: person('grid').key,
    homes: homes.map((home, i) => ({
      publicKey: home.owner.publicKey,
      green: i % 2 === 0,
      connectionKw: 17,
      meterNumber: home.meterNumber,
      meterPublicKey: home.meter.publicKey,
    })),
  });
  const markets = (json as { markets: readonly { params: object }[] }).markets.map((one) => ({
    ...{ ...one, params: { ...one.params, ...params } },
  }));
  return { homes, view: new FakeView({ ...json, markets, peers: [] }) };
}

/** The committee of a bilateral market is one validator here. */
const ballotsFor = (view: FakeView): readonly Tx[] =>
  view
    .world()
    .entries(LISTINGS)
    .filter(({ value }) => value.state === 'LISTED' && value.ballots.length === 0)
    .map(({ key, value: { market, period } }) =>
      view.test.tx(person('v1'), 'ballot', {
        ...{ market, period, phase: 'A', contract: key.id, bits: 1, readings: undefined },
      }),
    );

/** A node's answers, without the wire. */
function clientOf(view: FakeView) {
  const { methods } = served(view);
  const caller = { session: { scopes: new Set(['operate']) } } as never;
  return {
    call: async (name: string, asked: object) => {
      const { params, call } = present(methods[name], name);
      return toJson(await call(caller, params.parse(asked) as never));
    },
  };
}

const standingIn = (view: FakeView, { id }: Wallet): Standing | undefined => {
  const account = view.world().get(ACCOUNTS, id);
  const barred = account?.status === 'suspended' ? 'suspended' : undefined;
  return account && { credit: account.credit, barred };
};

export async function tradeHours(hours: Hours): Promise<Came> {
  const { market, profiles, seed, error, forecast } = hours;
  const { homes: keys, view } = chainOf(hours);
  const client = clientOf(view);
  const { genesis } = view;
  const config = present(genesis.markets[0], 'a market');
  const options = { chainId: genesis.chainId, backend: nodeBackend() };
  const state = { now: Number(genesis.chainStartMs) };
  const outbox = new Outbox({
    now: () => state.now,
    submit: async (all) =>
      Promise.all(all.map(async (bytes) => (await client.call('tx_submit', { bytes })) as never)),
  });
  const events: Record<string, number> = {};
  const wallets = keys.map((key) => walletOf(key, options));
  const byAccount = new Map(wallets.map((one) => [one.account, one]));
  const homes = new Homes({
    ...{ genesis, profiles, wallets, forecast, market: config, taste: { seed, error } },
    keepOf: () => new MemoryKeep(),
    standingOf: (account) => standingIn(view, present(byAccount.get(account), 'a home')),
    send: (parcel) => outbox.add(parcel),
    tell(event) {
      const name = event.what === 'quiet' ? `quiet: ${event.why}` : event.what;
      events[name] = (events[name] ?? 0) + 1;
    },
  });
  const owner = secretOf(person('grid').seed);
  const grid = new GridCompany(walletOf({ name: 'grid', owner, meter: owner }, options));
  const account = market === 'reputation' ? grid.account : undefined;
  const record = new RunRecord();
  const stepMs = market === 'neighbourhood' ? 10_000 : 60_000;
  const endMs = profiles.startMs + (profiles.periods + 2) * Number(config.periodMs);
  for (; state.now < endMs; state.now += stepMs) {
    const { txs } = view.block(
      BigInt(state.now) + 1n,
      market === 'bilateral' ? ballotsFor(view) : [],
    );
    for (const { id } of txs) outbox.onFinal(toHex(id));
    homes.turn(state.now);
    for (const period of homes.watched(state.now)) {
      const news = await fetchPeriod(client as never, { market: config.id, period, account });
      homes.see(news, state.now);
      record.onNews(news);
      for (const parcel of grid.sign(news, state.now)) outbox.add(parcel);
    }
    await outbox.flush(state.now);
  }
  const { refused, lostKinds } = outbox.counts;
  const trades = homes.periods.map((period) => record.periods.get(period)?.trades ?? []);
  const accounts = wallets.map((one) => one.account);
  return {
    tradedWh: sumOf(trades.flatMap((all) => all.map(({ energyWh }) => energyWh))),
    deliveredWh: sumOf(trades.map((all, i) => deliveredWh(all, { accounts, profiles, i }))),
    boundWh: sumOf(trades.map((_, i) => balanceOf(profiles, i).boundWh)),
    bill: sumOf(homes.periods.map((period) => billOf(view, config, period))),
    suspended: wallets.filter((one) => standingIn(view, one)?.barred !== undefined).length,
    homes,
    settledOf: (home) => settledOf(view, homes, home),
    events: { refused, lostKinds, ...events },
  };
}

function settledOf(view: FakeView, homes: Homes, name: string): ReturnType<Came['settledOf']> {
  const market = present(view.genesis.markets[0], 'a market');
  const { id: account } = present(
    homes.all.find(({ profile }) => profile.name === name),
    name,
  ).wallet;
  const world = view.world();
  return homes.periods.map((period) => {
    const key = { market: market.id, period: period as PeriodIndex, account };
    const billed = billedIn({ read: (table, at) => world.get(table, at) }, market, key);
    const { money, soldWh, boughtWh, importWh = 0n, exportWh = 0n } = present(billed, 'a bill');
    return { money, missedWh: largest(0n, soldWh - exportWh) + largest(0n, boughtWh - importWh) };
  });
}

/** Of all homes together: what they pay each other is none of it. */
function billOf(view: FakeView, { id: market }: MarketConfig, period: bigint): bigint {
  const lines = view.world().entries(SETTLEMENTS, periodGroup({ market, period } as never));
  return sumOf(
    lines.map(({ value: { gridCharge, gridCredit, reward, penalty, penaltyShare, fees } }) => {
      return gridCharge - gridCredit - reward + penalty - penaltyShare + fees;
    }),
  );
}

/** What both meters bore out of the trades of a period. */
function deliveredWh(
  trades: readonly Trade[],
  of: { readonly accounts: readonly string[]; readonly profiles: Profiles; readonly i: number },
): bigint {
  const { accounts, profiles, i } = of;
  const registers = profiles.homes.map(({ importWh, exportWh }) => ({
    importWh: importWh[i] ?? 0n,
    exportWh: exportWh[i] ?? 0n,
  }));
  const contracts = trades.map(({ seller, buyer, energyWh }) => ({
    ...{ seller: accounts.indexOf(seller), buyer: accounts.indexOf(buyer), energyWh },
    kind: 'trade' as const,
  }));
  const served = allocate({ registers, contracts, allocation: 'fifo' });
  return sumOf(served.map((one) => one.deliveredWh));
}

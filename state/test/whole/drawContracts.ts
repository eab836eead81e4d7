// Generators for negotiated contracts and for what follows any trade: listings, ballots,
// replacements, resale of rights, and verification of deliveries.
import { least, type PeriodIndex } from '../../../core/src/amount.js';
import { contractIdOf } from '../../../core/src/listing.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { CONTRACT_SOURCES } from '../../../core/src/sources.js';
import type { TxKind } from '../../../core/src/tx.js';
import { marketOf } from '../../src/chain.js';
import { LISTINGS, RIGHTS } from '../../src/markets/bilateral/tables.js';
import { PERIODS, type PeriodKey, periodGroup, TRADES } from '../../src/schema.js';
import { unanswered } from '../../src/verification/deliveries.js';
import type { Draft, Generator, Generators, Scene, Slot } from './scene.js';

export const listTrades = ({ world, chain }: Scene, key: PeriodKey) =>
  world
    .entries(TRADES, periodGroup(key))
    .map(({ key: at, value: trade }) => ({ id: contractIdOf(chain.chainId, at), trade }));

/** The market that settles a listing: the bilateral market, or one named in its `beside`. */
const pickSettler = ({ random, markets }: Scene, { id, params }: MarketConfig): string =>
  random.pick([id, ...params.beside.filter((other) => markets.some((one) => one.id === other))]);

const drawSignatures = ({ random }: Scene) => ({
  noteHash: random.bytes(32),
  signature: new Uint8Array(64),
});

function drawListing(scene: Scene, { config, key }: Slot): readonly Draft<'list'>[] {
  const { random } = scene;
  const homes = random.shuffle(scene.listHomes(pickSettler(scene, config)));
  const seller = homes.find((home) => scene.pickSide(home) === 'sell');
  const buyer = homes.find((home) => home !== seller && scene.pickSide(home) === 'buy');
  if (seller === undefined || buyer === undefined) return [];
  const body = {
    ...key,
    seller: seller.id,
    buyer: buyer.id,
    count: random.chance(0.01) ? 96 : random.pick([1, 1, 2, 4]),
    energyWh: least(
      scene.drawEnergy(seller, config, 'sell'),
      scene.drawEnergy(buyer, config, 'buy'),
    ),
    price: scene.drawPrice(config),
    replaces: undefined,
    ...drawSignatures(scene),
  };
  return [[random.pick([seller, buyer]).id, body]];
}

/** Another home stands in for one party of a contract of the running period. */
function drawReplacement(scene: Scene, config: MarketConfig): readonly Draft<'list'>[] {
  const { random } = scene;
  const period = (scene.timeMs / config.periodMs) as PeriodIndex;
  const market = pickSettler(scene, config);
  // A party whose meter is silent seems to fail, which is the usual reason for a replacement.
  const failing = listTrades(scene, { market, period }).filter(({ trade }) =>
    random.chance(scene.isSilent(trade.seller) || scene.isSilent(trade.buyer) ? 0.9 : 0.25),
  );
  return failing.slice(0, 3).flatMap(({ id, trade }) =>
    random.one(scene.listHomes(market)).map((home): Draft<'list'> => {
      const [seller, buyer] =
        home.side === 'sell' ? [home.id, trade.buyer] : [trade.seller, home.id];
      const energyWh = random.pick([trade.energyWh, trade.energyWh / 2n]);
      const terms = { seller, buyer, count: 1, energyWh, price: scene.drawPrice(config) };
      return [
        home.id,
        { market: config.id, period, ...terms, replaces: id, ...drawSignatures(scene) },
      ];
    }),
  );
}

const listBilateral = ({ markets }: Scene): readonly MarketConfig[] =>
  markets.filter(({ mechanism }) => mechanism === 'bilateral');

const listListings = ({ world }: Scene, state: 'LISTED' | 'APPROVED') =>
  world.entries(LISTINGS).filter(({ value }) => value.state === state);

const ballot: Generator<'ballot'> = {
  rate: 0.7,
  draw: (scene) =>
    [
      ...listListings(scene, 'LISTED'),
      ...scene.random.some(listListings(scene, 'APPROVED'), 0.05),
    ].flatMap(({ key, value: { market, period, committee } }) =>
      scene.random.some(committee, 0.8).map((validator): Draft<'ballot'> => {
        const bits = scene.random.chance(0.9) ? 1 : 0;
        return [
          validator,
          { market, period, phase: 'A', contract: key.id, bits, readings: undefined },
        ];
      }),
    ),
};

const confirmListing: Generator<'confirmListing'> = {
  rate: 0.7,
  draw: (scene) =>
    listListings(scene, 'APPROVED').flatMap(({ key, value }) => {
      const { market, period, seller, buyer } = value;
      const missing = [
        ...(value.sellerConfirmed ? [] : [seller]),
        ...(value.buyerConfirmed ? [] : [buyer]),
      ];
      return scene.random
        .some(missing, 0.7)
        .map((party): Draft<'confirmListing'> => [party, { market, period, listing: key.id }]);
    }),
};

const offerRight: Generator<'offerRight'> = {
  rate: 0.6,
  draw: (scene) =>
    scene.world.entries(PERIODS).flatMap(({ key, value }) => {
      const { random } = scene;
      const config = value.trades > 0 ? marketOf(scene.chain, key.market, key.period) : undefined;
      const ahead = config === undefined ? 0n : key.period - scene.timeMs / config.periodMs;
      if (config === undefined || ahead <= 0n || ahead > 5n) return [];
      return random
        .some(
          listTrades(scene, key)
            .filter(({ trade }) => trade.energyWh > 0n)
            .slice(-2),
          ahead === 1n ? 0.6 : 0.1,
        )
        .map(({ id, trade }): Draft<'offerRight'> => {
          const energyWh = random.chance(0.7) ? trade.energyWh : random.amount(1n, trade.energyWh);
          const terms = { energyWh, price: scene.drawPrice(config), until: scene.drawDeadline() };
          return [trade.buyer, { ...key, contract: id, ...terms }];
        });
    }),
};

const takeRight: Generator<'takeRight'> = {
  rate: 0.9,
  draw: (scene) =>
    scene.world.entries(RIGHTS).flatMap(({ key, value: { market, period, until } }) => {
      const startMs = period * (marketOf(scene.chain, market)?.periodMs ?? 0n);
      if (least(until, startMs) < scene.timeMs) return [];
      return scene.random
        .shuffle(scene.listHomes(market))
        .slice(0, 2)
        .map(({ id }): Draft<'takeRight'> => [id, { market, period, offer: key.id }]);
    }),
};

const offer: Generator<'offer'> = {
  rate: 0.03,
  draw: (scene) =>
    scene.random.one(scene.listSlots('listing')).map(({ config, key: { market, period } }) => {
      const home = scene.pickHome();
      const body = {
        market,
        side: home.side,
        energyWh: scene.drawEnergy(home, config, home.side),
        price: scene.random.chance(0.7) ? scene.drawPrice(config) : undefined,
        firstPeriod: period,
        lastPeriod: period + scene.random.amount(0n, 4n),
        until: scene.drawDeadline(),
      };
      return [home.id, body];
    }),
};

export const CONTRACT_GENERATORS = {
  ballot,
  confirmListing,
  offerRight,
  takeRight,
  offer,
  list: {
    rate: 0.5,
    draw: (scene) => [
      ...scene.random
        .some(scene.listSlots('listing').slice(0, 2), 0.4)
        .flatMap((slot) => drawListing(scene, slot)),
      ...listBilateral(scene).flatMap((config) => drawReplacement(scene, config)),
    ],
  },
  listWithSource: {
    rate: 0.3,
    draw: (scene) =>
      scene.random
        .some(scene.listSlots('listing').slice(0, 2), 0.4)
        .flatMap((slot) => drawListing(scene, slot))
        .map(([sender, body]): Draft<'listWithSource'> => {
          const source = scene.random.pick([...CONTRACT_SOURCES, 'green', 'other'] as const);
          return [sender, { ...body, source }];
        }),
  },
  verify: {
    rate: 0.3,
    finishes: true,
    draw: ({ world, timeMs, random, validators }) =>
      validators.flatMap((id) =>
        unanswered(world, { id, timeMs }).map(
          ({ market, period, result }): Draft<'verify'> => [
            id,
            { market, period, result: random.chance(0.85) ? result : random.bytes(32) },
          ],
        ),
      ),
  },
} satisfies Partial<Generators<TxKind>>;

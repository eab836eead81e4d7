// Generators for what homes send before a market clears: sealed bids, open orders, quotes for a
// second round, flexibility, forecasts, choices of partners, and price limits.
import { computeAlias, isAnonymous } from '../../../core/src/anonymity.js';
import { keyText } from '../../../core/src/bytes.js';
import { type SealedBid, sealBody } from '../../../core/src/seal.js';
import type { TxKind } from '../../../core/src/tx.js';
import { agentQuotes, quotesPerPrice } from '../../../market/src/twoRound/adjust.js';
import { FLEXES, REQUESTS } from '../../src/markets/neighbourhood/tables.js';
import { QUOTES, SEALS } from '../../src/markets/reputation/tables.js';
import { BOOK, ORDERS, periodGroup, REFERENCES } from '../../src/schema.js';
import { listTrades } from './drawContracts.js';
import type { Draft, Generator, Generators, Home, Scene, Slot } from './scene.js';
import { hasPool } from '../../../core/src/mechanismTraits.js';

const nameBid = ({ key, biddingRound }: Slot, { id }: Home): string =>
  `${periodGroup(key)}/${biddingRound}/${keyText(id)}`;

function sealBid(scene: Scene, slot: Slot, home: Home): Draft<'sealBid'> {
  const { random, chain, world } = scene;
  const { config, key, biddingRound } = slot;
  const earlier = world.get(QUOTES, { ...key, account: home.id });
  const side = earlier?.side ?? scene.pickSide(home);
  const energyWh = scene.drawEnergy(home, config, side);
  const price = scene.drawPrice(config, side);
  const bid = { ...key, biddingRound, side, energyWh, price, nonce: random.bytes(16) };
  scene.memory.bids.set(nameBid(slot, home), [home.id, { ...bid, activate: random.chance(0.5) }]);
  const sealed = { ...bid, chainId: chain.chainId, account: home.id } as SealedBid;
  // Programs written for earlier releases declare nothing.
  const bondByBid = config.params.bondByBid && random.chance(0.8);
  return [home.id, sealBody(config.mechanism, sealed, { bondByBid })];
}

const revealBid: Generator<'revealBid'> = {
  rate: 1,
  finishes: true,
  draw: (scene) =>
    scene.listSlots('reveal').flatMap((slot) =>
      scene.random.some(scene.homes, 0.9).flatMap((home) => {
        const bid = scene.memory.bids.get(nameBid(slot, home));
        scene.memory.bids.delete(nameBid(slot, home));
        return bid === undefined ? [] : [bid];
      }),
    ),
};

function drawOrder(scene: Scene, { config, key }: Slot, home: Home): Draft<'order'> {
  const { random } = scene;
  const side = scene.pickSide(home);
  const body = {
    ...key,
    side,
    energyWh: scene.drawEnergy(home, config, side),
    price: scene.drawPrice(config, side),
    type: random.chance(0.9) ? '' : 'pv',
    reserve: random.chance(0.2) ? random.bytes(32) : undefined,
    right: undefined,
  };
  return [home.id, body];
}

/** An order that sells on energy which its sender has bought. */
const drawResale = (scene: Scene, { config, key }: Slot): readonly Draft<'order'>[] =>
  scene.random.one(listTrades(scene, key)).map(({ id: right, trade }) => {
    const energyWh = scene.random.pick([trade.energyWh, trade.energyWh / 2n]);
    const price = scene.drawPrice(config, 'sell');
    return [
      trade.buyer,
      { ...key, side: 'sell', energyWh, price, type: '', reserve: undefined, right },
    ];
  });

const order: Generator<'order'> = {
  rate: 0.8,
  draw: (scene) =>
    scene.listSlots('orders').flatMap((slot) => {
      const { random, world } = scene;
      const isContinuous = slot.config.mechanism === 'continuous';
      const homes = scene.listHomes(slot.key.market).filter(({ id: account }) => {
        const hasOrder = world.get(BOOK, { ...slot.key, account }) !== undefined;
        return random.chance(hasOrder ? 0.05 : isContinuous ? 0.15 : 0.9);
      });
      const resales = isContinuous && random.chance(0.2) ? drawResale(scene, slot) : [];
      return [...homes.map((home) => drawOrder(scene, slot, home)), ...resales];
    }),
};

const listOrders = ({ world }: Scene) =>
  world.entries(BOOK).flatMap(({ key, value }) => value.orders.map((order) => ({ ...key, order })));

const adjust: Generator<'adjust'> = {
  rate: 0.9,
  draw: (scene) =>
    scene.listSlots('adjust').flatMap(({ config: { params }, key }) =>
      scene.world.entries(BOOK, periodGroup(key)).flatMap(({ key: { account }, value }) =>
        scene.random.some(value.orders, 0.9).map(({ side, price, type }): Draft<'adjust'> => {
          const unit = quotesPerPrice(scene.chain.priceDecimals);
          const references = scene.world.get(REFERENCES, { ...key, type });
          const reference = side === 'sell' ? references?.askMax : references?.bidMin;
          const prices = agentQuotes(
            {
              side,
              quote: price * unit,
              reference: reference && reference * unit,
              betaPpm: params.betaPpm,
            },
            {
              reserve: side === 'sell' ? 0n : 1n << 62n,
              maxSteps: params.mode === 'single' ? 1 : params.maxSteps,
            },
          );
          return [account, { ...key, prices }];
        }),
      ),
    ),
};

const cancel: Generator<'cancel'> = {
  rate: 0.08,
  draw(scene) {
    const { world } = scene;
    const sealed = [
      world.entries(ORDERS),
      world.entries(REQUESTS),
      world.entries(FLEXES),
      world.entries(SEALS),
    ];
    const all = [
      ...sealed.flat().map(({ key, value }) => ({ ...key, id: value.id })),
      ...listOrders(scene).map((one) => ({ ...one, id: one.order.id })),
    ];
    return scene.random
      .one(all)
      .map(({ account, market, period, id }) => [account, { market, period, order: id }]);
  },
};

function drawFlex(scene: Scene, { config, key }: Slot, home: Home): Draft<'flex'> {
  const { random } = scene;
  const side = scene.pickSide(home);
  const g = scene.drawEnergy(home, config, side);
  if (side === 'buy') return [home.id, { ...key, g: 0n, k: 0n, emin: 0n, emax: 0n, demand: g }];
  const emax = random.amount(0n, g);
  const k = random.magnitude(0n, (g + config.params.e1Wh) * config.params.retail * 1000n);
  return [home.id, { ...key, g, k, emin: random.amount(0n, emax), emax, demand: 0n }];
}

const choose: Generator<'choose'> = {
  rate: 0.6,
  draw: (scene) =>
    scene.listSlots('choose').flatMap(({ key, biddingRound }) => {
      const { random } = scene;
      const quotes = scene.world.entries(QUOTES, periodGroup(key));
      return random.some(quotes, 0.3).map(({ key: { account }, value }): Draft<'choose'> => {
        const others = quotes.filter((other) => other.value.side !== value.side);
        // Only an anonymous market accepts an alias. A partner may be named in both ways.
        const names = others.slice(0, 8).flatMap((other) => {
          const { account: id } = other.key;
          return isAnonymous(scene.chain, key.market) ? [id, computeAlias(other.value.id)] : [id];
        });
        const partners = random.some(names, 0.4);
        const energyWh = random.chance(0.5) ? random.amount(1n, value.restWh) : undefined;
        const choice = random.chance(0.15)
          ? { partners: [], energyWh: undefined, decline: true }
          : { partners, energyWh, decline: false };
        return [account, { ...key, biddingRound, ...choice }];
      });
    }),
};

export const ORDER_GENERATORS = {
  revealBid,
  order,
  adjust,
  cancel,
  choose,
  sealBid: {
    rate: 0.8,
    draw: (scene) =>
      scene.listSlots('declare').flatMap((slot) =>
        scene
          .listHomes(slot.key.market)
          .filter((home) =>
            scene.random.chance(scene.memory.bids.has(nameBid(slot, home)) ? 0.02 : 0.6),
          )
          .map((home) => sealBid(scene, slot, home)),
      ),
  },
  reduce: {
    rate: 0.06,
    draw: (scene) =>
      scene.random
        .one(listOrders(scene))
        .map(({ account, market, period, order: { id, energyWh } }) => [
          account,
          { market, period, order: id, energyWh: scene.random.amount(0n, energyWh) },
        ]),
  },
  flex: {
    rate: 0.7,
    draw: (scene) =>
      scene
        .listSlots('flex')
        .flatMap((slot) =>
          scene.random
            .some(scene.listHomes(slot.key.market), 0.6)
            .map((home) => drawFlex(scene, slot, home)),
        ),
  },
  forecast: {
    rate: 0.2,
    draw: (scene) =>
      scene.listSlots('forecast').flatMap(({ config, key }) =>
        scene.random.some(scene.listHomes(key.market), 0.4).map((home): Draft<'forecast'> => {
          const energyWh = scene.drawEnergy(home, config, home.side);
          return [home.id, { ...key, netWh: home.side === 'buy' ? energyWh : -energyWh }];
        }),
      ),
  },
  limits: {
    rate: 0.1,
    draw: (scene) =>
      scene.markets.filter(hasPool).flatMap((config) =>
        scene.random.one(scene.listHomes(config.id)).map(({ id }): Draft<'limits'> => {
          const { random } = scene;
          const sellFrom = random.chance(0.8) ? scene.drawPrice(config, 'sell') : undefined;
          const buyUpTo = random.chance(0.8) ? scene.drawPrice(config, 'buy') : undefined;
          return [id, { market: config.id, sellFrom, buyUpTo, preferGreen: random.chance(0.5) }];
        }),
      ),
  },
} satisfies Partial<Generators<TxKind>>;

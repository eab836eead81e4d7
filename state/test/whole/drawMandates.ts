// Mandates, the bids of aggregators under them, and market orders.
import { type SealedBid, sealedBidHash } from '../../../core/src/seal.js';
import { selectLimit } from '../../src/mandates/rules.js';
import { MANDATED_SEALS, MANDATES } from '../../src/mandates/tables.js';
import { ORDERS } from '../../src/schema.js';
import type { Draft, Generators, Scene } from './scene.js';

const NONCE = new Uint8Array(16);

/** Most bids are at the mandate's limit, so that a reveal needs no memory. */
const drawBids = (scene: Scene, phase: 'orders' | 'declare') =>
  scene.listSlots(phase).flatMap(({ config, key }) =>
    scene.listHomes(key.market).flatMap((home) => {
      const mandate = scene.world.get(MANDATES, home.id);
      if (mandate === undefined) return [];
      const side = scene.pickSide(home);
      const limit = scene.random.chance(0.9) ? selectLimit(mandate, side) : undefined;
      const price = limit ?? scene.drawPrice(config, side);
      const energyWh = scene.drawEnergy(home, config, side);
      return [[mandate.aggregator, { ...key, account: home.id, side, energyWh, price }] as const];
    }),
  );

export const MANDATE_GENERATORS: Generators<
  'mandate' | 'orderFor' | 'sealFor' | 'revealFor' | 'marketOrder'
> = {
  mandate: {
    rate: 0.15,
    draw: (scene) =>
      scene.markets.flatMap((config) =>
        scene.random.one(scene.listHomes(config.id)).map((home): Draft<'mandate'> => {
          const { random } = scene;
          const body = {
            market: config.id,
            aggregator: random.chance(0.8) ? scene.pickAccount() : undefined,
            energyWh: scene.drawEnergy(home, config, home.side) * 3n,
            sellFrom: random.chance(0.9) ? scene.drawPrice(config, 'sell') : undefined,
            buyUpTo: random.chance(0.9) ? scene.drawPrice(config, 'buy') : undefined,
            untilMs: scene.drawDeadline() + random.pick([0n, 86_400_000n]),
          };
          return [home.id, body];
        }),
      ),
  },
  orderFor: { rate: 0.6, draw: (scene) => drawBids(scene, 'orders') },
  sealFor: {
    rate: 0.6,
    draw: (scene) =>
      drawBids(scene, 'declare').map(([aggregator, bid]) => {
        const sealed = { ...bid, chainId: scene.chain.chainId, biddingRound: 1, nonce: NONCE };
        return [aggregator, { ...bid, hash: sealedBidHash(sealed as SealedBid) }];
      }),
  },
  revealFor: {
    rate: 0.9,
    finishes: true,
    draw: ({ world }) =>
      world.entries(MANDATED_SEALS).flatMap(({ key: account, value }) => {
        const { aggregator, market, period, limit: price } = value;
        const bid = world.get(ORDERS, { market, period, account });
        if (bid === undefined) return [];
        const { side, energyWh } = bid;
        return [
          [aggregator, { market, period, account, side, energyWh, price, nonce: NONCE }] as const,
        ];
      }),
  },
  marketOrder: {
    rate: 0.3,
    draw: (scene) =>
      scene.listSlots('orders').flatMap(({ config, key }) =>
        scene.random.one(scene.listHomes(key.market)).map((home): Draft<'marketOrder'> => {
          const side = scene.pickSide(home);
          const price = scene.random.chance(0.3) ? scene.drawPrice(config, side) : undefined;
          return [
            home.id,
            { ...key, side, energyWh: scene.drawEnergy(home, config, side), price, type: '' },
          ];
        }),
      ),
  },
};

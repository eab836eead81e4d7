// Generators for the contracts of `neighbourhood` and `reputation`, and for
// what the DSO sends.
import type { TxKind } from '../../../core/src/tx.js';
import { mostWh } from '../../src/boundary/timing.js';
import { auctionHash, termsOf } from '../../src/markets/neighbourhood/contracts.js';
import { CONTRACTS, type Contract, DELIVERY_PERIODS } from '../../src/markets/reputation/tables.js';
import { periodGroup } from '../../src/schema.js';
import { NODES } from './markets.js';
import type { Draft, Generator, Generators, Scene } from './scene.js';

/** Contracts of `reputation` in the given states, each with a probability. */
export function listContracts(
  scene: Scene,
  states: readonly Contract['state'][],
  probability: number,
) {
  const { world, random } = scene;
  const all = world
    .entries(DELIVERY_PERIODS)
    .flatMap(({ key }) => world.entries(CONTRACTS, periodGroup(key)));
  return random
    .some(
      all.filter(({ value }) => states.includes(value.state)),
      probability,
    )
    .map(({ key: { id, market, period }, value }) => ({ id, key: { market, period }, value }));
}

const activate: Generator<'activate'> = {
  rate: 0.9,
  draw: (scene) =>
    scene.listSlots('activate').flatMap(({ key }) =>
      termsOf(scene.world, key).flatMap(({ key: { id }, terms }) => {
        const missing = [
          ...(terms.sellerActivated ? [] : [terms.seller]),
          ...(terms.buyerActivated ? [] : [terms.buyer]),
        ];
        return scene.random
          .some(missing, 0.7)
          .map((party): Draft<'activate'> => [party, { ...key, contracts: [id] }]);
      }),
    ),
};

const auction: Generator<'auction'> = {
  rate: 0.3,
  draw: (scene) =>
    scene.listSlots('activate').flatMap(({ key }) =>
      scene.random
        .one(scene.listHomes(key.market))
        .map(({ id, account: { node } }): Draft<'auction'> => {
          const { random, chain, world } = scene;
          const biddingRound = random.between(1, 2);
          const deals = termsOf(world, key)
            .map(({ terms }) => terms)
            .filter((deal) => deal.auctioneer === node && deal.biddingRound === biddingRound);
          const right = auctionHash(chain, { ...key, node, biddingRound }, deals);
          return [
            id,
            { ...key, biddingRound, result: random.chance(0.85) ? right : random.bytes(32) },
          ];
        }),
    ),
};

const sign: Generator<'sign'> = {
  rate: 1,
  finishes: true,
  draw: (scene) =>
    listContracts(scene, ['PROPOSED'], 1).flatMap(({ id, key, value }) =>
      scene.random
        .some([value.buyer, value.seller, scene.chain.system.grid], 0.9)
        .map((party): Draft<'sign'> => [party, { ...key, contracts: [id] }]),
    ),
};

const gridData: Generator<'gridData'> = {
  rate: 0.03,
  draw: ({ random, markets, chain, memory }) =>
    markets
      .filter(({ mechanism, params }) => mechanism === 'reputation' || params.security)
      .map(({ id, mechanism, params, periodMs }) => {
        const most = mostWh(memory.setup.style.watts, periodMs);
        const baseWh = (chain.grids.get(id)?.lines ?? []).map(
          () => random.magnitude(0n, most) * random.pick([-1n, 1n]),
        );
        const draw = (): bigint =>
          mechanism === 'reputation' ? random.amount(0n, params.retail / 10n) : 0n;
        const cDown = draw();
        const fees = { c1: draw(), c2: draw(), c3: draw(), cDown, cUp: cDown + draw() };
        return [
          chain.system.grid,
          { market: id, baseWh, ...fees, subsidy: draw(), budget: draw() * most },
        ];
      }),
};

export const DEAL_GENERATORS = {
  activate,
  auction,
  sign,
  gridData,
  confirm: {
    rate: 0.15,
    finishes: true,
    draw: (scene) =>
      listContracts(scene, ['DELIVERED'], 0.5).map(({ id, key, value }) => [
        value.buyer,
        { ...key, contracts: [id] },
      ]),
  },
  rate: {
    rate: 0.15,
    finishes: true,
    draw: (scene) =>
      listContracts(scene, ['DELIVERED', 'SETTLED', 'DISPUTED', 'REFUNDED'], 0.3).map(
        ({ id, key, value }) => [
          scene.random.pick([value.buyer, value.seller]),
          { ...key, contract: id, good: scene.random.chance(0.6) },
        ],
      ),
  },
  curtail: {
    rate: 0.06,
    draw: (scene) =>
      scene.random.one(listContracts(scene, ['ACTIVE', 'PROPOSED'], 1)).map(({ key, value }) => {
        const line = `to-${scene.random.pick(NODES.slice(1))}`;
        return [
          scene.chain.system.grid,
          { ...key, line, energyWh: scene.random.amount(1n, value.energyWh * 2n) },
        ];
      }),
  },
} satisfies Partial<Generators<TxKind>>;

import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { assertProperty } from '../../test/property.js';
import { chooseSubsidy, type Follower, type SubsidyGame } from '../src/reputation/subsidyGame.js';

/** The game again, one Wh at a time and without the chain's matching. */
function countCleanWh({ followers, tick, lowestAsk }: SubsidyGame, subsidy: bigint): bigint {
  const listUnits = (side: Follower['side']) =>
    followers
      .filter((one) => one.side === side)
      .flatMap(({ energyWh, limit, isClean }) => {
        let price = limit;
        if (side === 'sell' && isClean)
          while (price - tick >= lowestAsk && limit - price + tick <= subsidy) price -= tick;
        return Array.from({ length: Number(energyWh) }, () => ({ price, isClean }));
      });
  const asks = listUnits('sell').sort((a, b) => Number(a.price - b.price));
  const bids = listUnits('buy').sort((a, b) => Number(b.price - a.price));
  const sold = asks.filter(({ price, isClean }, i) => isClean && price <= (bids[i]?.price ?? -1n));
  return BigInt(sold.length);
}

const games = fc.constantFrom(1n, 5n).chain((tick) =>
  fc.record({
    tick: fc.constant(tick),
    lowestAsk: fc.bigInt(0n, 3n * tick),
    budget: fc.bigInt(0n, 120n * tick),
    followers: fc.array(
      fc.record({
        side: fc.constantFrom('sell' as const, 'buy' as const),
        energyWh: fc.bigInt(1n, 6n),
        limit: fc.bigInt(3n, 14n).map((ticks) => ticks * tick),
        isClean: fc.boolean(),
      }),
      { maxLength: 10, size: 'max' },
    ),
  }),
);

test('market-reputation 1.17: the smallest subsidy that moves the most, by brute force', () => {
  return assertProperty(
    fc.property(games, (game) => {
      let best = { subsidy: 0n, cleanWh: countCleanWh(game, 0n) };
      for (let subsidy = 1n; subsidy <= 15n * game.tick; subsidy++) {
        const cleanWh = countCleanWh(game, subsidy);
        if (cleanWh > best.cleanWh && cleanWh * subsidy <= game.budget) best = { subsidy, cleanWh };
      }
      const { subsidy, cleanWh } = chooseSubsidy(game);
      assert.deepEqual({ subsidy, cleanWh }, best);
    }),
    { numRuns: 800 },
  );
});

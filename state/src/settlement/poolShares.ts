// With `poolCounterparty`, households sell shared energy to the account `pool:energy` and buy it
// from there (settlement 14). The pairs exist only in memory: what is stored and paid is one share
// for each household and side, so nothing that a household gets depends on a single neighbour.
import { largest, type Money, type WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { wheelingOf } from '../../../core/src/markets.js';
import { type MarketStep, PART_ACCOUNTS } from '../boundary/step.js';
import type { Results } from '../boundary/tables.js';
import { countsCleanEnergy } from '../certificates/clean.js';
import { payOrOwe } from '../ledger/arrears.js';
import { SHARES, type Share } from '../markets/metered/tables.js';
import { periodGroup, SETTLEMENTS } from '../schema.js';
import { makesGreen, selectPeriod } from '../sources/lookUp.js';
import { charge, orderKey, type Unpaid } from './homes.js';
import { isPassedOn } from './passedOn.js';

interface Sum {
  energyWh: bigint;
  cleanWh: bigint;
}

/** Adds up the pairs of each seller and of each buyer, by the text of its account. */
function sumPairs(step: MarketStep, { pairs, homes }: Results) {
  const isCounted = countsCleanEnergy(step.market);
  const records = new Map(homes.map(({ account, line }) => [keyText(account), line]));
  const isClean = (pair: Share): boolean =>
    isCounted &&
    !equalBytes(pair.seller, pair.buyer) &&
    makesGreen(selectPeriod(step), pair.seller) &&
    !isPassedOn(step, pair, (account) => records.get(keyText(account)));
  const sums = { seller: new Map<string, Sum>(), buyer: new Map<string, Sum>() };
  for (const { pair } of pairs) {
    const cleanWh = isClean(pair) ? pair.energyWh : 0n;
    for (const side of ['seller', 'buyer'] as const) {
      const sum = sums[side].get(keyText(pair[side])) ?? { energyWh: 0n, cleanWh: 0n };
      sum.energyWh += pair.energyWh;
      sum.cleanWh += cleanWh;
      sums[side].set(keyText(pair[side]), sum);
    }
  }
  return sums;
}

/**
 * Replaces the pairs by shares, where the market has `poolCounterparty`. Sales are numbered first,
 * so that the pool has the sellers' guarantees of origin when it hands them to the buyers.
 */
export function routeThroughPool(step: MarketStep, results: Results): Results {
  const [first] = results.pairs;
  if (first === undefined || !step.market.params.poolCounterparty) return results;
  const { pool } = step.chain.system;
  const sums = sumPairs(step, results);
  const listShares = (side: 'seller' | 'buyer'): Share[] =>
    results.homes.flatMap(({ account }) => {
      const sum = sums[side].get(keyText(account));
      if (sum === undefined) return [];
      const [seller, buyer] = side === 'seller' ? [account, pool] : [pool, account];
      const [energyWh, cleanWh] = [sum.energyWh as WattHour, sum.cleanWh as WattHour];
      return [{ seller, buyer, energyWh, cleanWh }];
    });
  const shares = [...listShares('seller'), ...listShares('buyer')];
  return { ...results, pairs: shares.map((pair, i) => ({ index: first.index + BigInt(i), pair })) };
}

/**
 * The shares that are unpaid at the position `from`: all, or more than one part of the step takes.
 * They are paid from the last to the first, so the pool has the buyers' money for the sellers.
 */
export function listUnpaidShares(step: MarketStep, from: bigint): readonly Unpaid[] {
  const shares = step.world.entries(SHARES, periodGroup(step.due));
  const firstIndex = shares[0]?.key.index ?? from;
  const position = largest(from, firstIndex);
  const end = shares.length - Number(position - firstIndex);
  return shares
    .slice(Math.max(0, end - PART_ACCOUNTS - 1), end)
    .reverse()
    .map(({ value }, i) => ({ next: position + BigInt(i + 1), pay: () => payShare(step, value) }));
}

function findPrices(step: MarketStep, account: AccountId) {
  const { world, market } = step;
  return market.params.residualSharing
    ? present(world.get(SETTLEMENTS, orderKey(step, account))?.shared, 'a household has shared')
    : { price: market.params.price, wheeling: wheelingOf(market) };
}

function payShare(step: MarketStep, { seller, buyer, energyWh }: Share): void {
  const { pool, grid } = step.chain.system;
  const isSale = equalBytes(buyer, pool);
  const { price, wheeling } = findPrices(step, isSale ? seller : buyer);
  const type = step.market.params.residualSharing ? 'shared-energy' : 'energy';
  const amount = (energyWh * price) as Money;
  if (isSale) {
    payOrOwe(step.ledger, { type, from: pool, to: seller, amount });
    return;
  }
  charge(step, { account: buyer, creditor: pool, amount, type });
  const fee = (energyWh * wheeling) as Money;
  charge(step, { account: buyer, creditor: grid, amount: fee, type: 'wheeling' });
}

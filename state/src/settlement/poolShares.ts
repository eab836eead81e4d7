// With `poolCounterparty`, households sell shared energy to the account `pool:energy` and buy it
// from there (settlement 14). The pairs exist only in memory: what is stored and paid is one share
// for each household and side, so nothing that a household gets depends on a single neighbour.
import { largest, type Money, type WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { wheelingOf } from '../../../core/src/markets.js';
import type { Pair } from '../../../market/src/metered/share.js';
import { type MarketStep, PART_ACCOUNTS } from '../boundary/step.js';
import type { Results } from '../boundary/tables.js';
import { countsCleanEnergy } from '../certificates/clean.js';
import { payOrOwe } from '../ledger/arrears.js';
import { SHARES, type Share } from '../markets/metered/tables.js';
import { periodGroup, SETTLEMENTS } from '../schema.js';
import { makesGreen, selectPeriod } from '../sources/lookUp.js';
import { charge, orderKey, type Unpaid } from './homes.js';
import { isPassedOn } from './passedOn.js';

type Homes = Results['homes'];

function isCleanPair(step: MarketStep, homes: Homes, pair: Pair): boolean {
  if (pair.seller === pair.buyer) return false;
  const sold = present(homes[pair.seller], 'a home');
  const bought = present(homes[pair.buyer], 'a home');
  const parties = { seller: sold.account, buyer: bought.account };
  return (
    makesGreen(selectPeriod(step), sold.account) &&
    !isPassedOn(step, parties, (account) => (account === sold.account ? sold : bought).line)
  );
}

/**
 * Adds up the pairs of each seller and of each buyer. Sales come first, so that the pool has the
 * sellers' guarantees of origin when it hands them to the buyers.
 */
export function sumShares(step: MarketStep, homes: Homes, pairs: readonly Pair[]): Share[] {
  const { pool } = step.chain.system;
  const isCounted = countsCleanEnergy(step.market);
  const isClean = pairs.map((pair) => isCounted && isCleanPair(step, homes, pair));
  const sumSide = (side: 'seller' | 'buyer'): Share[] => {
    const shares = homes.map((): Share | undefined => undefined);
    pairs.forEach((pair, i) => {
      const { account } = present(homes[pair[side]], 'a home');
      const before = shares[pair[side]];
      shares[pair[side]] = {
        seller: side === 'seller' ? account : pool,
        buyer: side === 'seller' ? pool : account,
        energyWh: ((before?.energyWh ?? 0n) + pair.energyWh) as WattHour,
        cleanWh: ((before?.cleanWh ?? 0n) + (isClean[i] ? pair.energyWh : 0n)) as WattHour,
      };
    });
    return shares.filter((share) => share !== undefined);
  };
  return [...sumSide('seller'), ...sumSide('buyer')];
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

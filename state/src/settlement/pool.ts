// The pool in which neighbours share metered energy (market-metered 6-12): who takes part, the
// pairs that are stored, and their payment. A `metered` market pools all energy; a trading market
// pools what its contracts leave (residual.ts).
import type { Money } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MeteredHome, Pair, SharePrices } from '../../../market/src/metered/share.js';
import { nextItems } from '../boundary/lists.js';
import type { MarketStep } from '../boundary/step.js';
import type { Results } from '../boundary/tables.js';
import { limitsAt } from '../markets/metered/limits.js';
import { SHARES, type Share } from '../markets/metered/tables.js';
import { periodGroup } from '../schema.js';
import { findGreenRole, makesGreen, selectPeriod } from '../sources/lookUp.js';
import { readerOf } from '../world.js';
import { charge, type Unpaid } from './homes.js';
import { listUnpaidShares, sumShares } from './poolShares.js';

export interface PoolMember {
  readonly account: AccountId;
  readonly importWh: bigint;
  readonly exportWh: bigint;
  /** It shares nothing in this period. */
  readonly isOut: boolean;
  /** The money with which it can pay its neighbours. */
  readonly available: bigint;
}

/** Adds a household's price limits, energy source and green preference for the period. */
export function describeMember(step: MarketStep, member: PoolMember): MeteredHome {
  const { world, market, due } = step;
  const { account, importWh, exportWh, isOut, available } = member;
  return {
    importWh,
    exportWh,
    terms: isOut ? undefined : limitsAt(readerOf(world), market, { account, period: due.period }),
    green: makesGreen(selectPeriod(step), account),
    buyerRole: findGreenRole(selectPeriod(step), account, 'buy'),
    available: available as Money,
  };
}

export interface Pooled {
  /** They name households by their position among those of the period. */
  readonly pairs: readonly Pair[];
  readonly firstIndex: bigint;
}

/** What is stored and paid: the pairs, or with `poolCounterparty` the households' shares. */
export function numberPairs(
  step: MarketStep,
  homes: Results['homes'],
  { pairs, firstIndex }: Pooled,
): Results['pairs'] {
  const findAccount = (home: number): AccountId => present(homes[home], 'a home').account;
  const shares = step.market.params.poolCounterparty
    ? sumShares(step, homes, pairs)
    : pairs.map(({ seller, buyer, energyWh }) => ({
        seller: findAccount(seller),
        buyer: findAccount(buyer),
        energyWh,
      }));
  return shares.map((pair, i) => ({ index: firstIndex + BigInt(i), pair }));
}

/** The pairs from an index on: all, or more than one part of the step takes. */
export function listUnpaidPairs(
  step: MarketStep,
  from: bigint,
  findPrices: (pair: Share) => SharePrices,
): readonly Unpaid[] {
  if (step.market.params.poolCounterparty) return listUnpaidShares(step, from);
  const pairs = step.world.entries(SHARES, periodGroup(step.due));
  return nextItems(pairs, ({ key }) => key.index < from).map(({ key, value }) => ({
    next: key.index + 1n,
    pay: () => payPair(step, value, findPrices(value)),
  }));
}

function payPair(step: MarketStep, pair: Share, { price, wheeling }: SharePrices): void {
  const { seller, buyer: account, energyWh } = pair;
  const type = step.market.params.residualSharing ? 'shared-energy' : 'energy';
  // A home that gets a part of its own export back pays only the grid's fee for it.
  if (!equalBytes(seller, account))
    charge(step, { account, creditor: seller, amount: (energyWh * price) as Money, type });
  const fee = (energyWh * wheeling) as Money;
  charge(step, { account, creditor: step.chain.system.grid, amount: fee, type: 'wheeling' });
}

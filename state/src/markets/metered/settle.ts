// settle of a metered market (market-metered 3): the only step of a period. Barriers and bills are
// those of every market (settlement/settle.ts); what differs is where the contracts would be: what
// the meters counted is shared at the price of the market.
import {
  type Money,
  NO_ENERGY,
  NO_MONEY,
  type Price,
  type WattHour,
} from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { wheelingOf } from '../../../../core/src/markets.js';
import {
  type MeteredHome,
  restWithGrid,
  share,
  type Shared,
  type SharePrices,
} from '../../../../market/src/metered/share.js';
import { keep } from '../../settlement/again.js';
import { charge, type Energy, energyOf, homesOf, orderKey } from '../../settlement/homes.js';
import { settleContracts, type Unpaid } from '../../settlement/settle.js';
import { type MarketStep, periodKey, type StepResult } from '../../boundary/step.js';
import { ACCOUNTS, periodGroup, type Settlement, SETTLEMENTS } from '../../schema.js';
import { note } from '../../totals/totals.js';
import { isSuspended } from '../../tx/context.js';
import { changePeriod } from '../../tx/orders.js';
import { freeOf } from '../../tx/standing.js';
import { readerOf } from '../../world.js';
import { limitsAt } from './limits.js';
import { type Share, SHARES } from './tables.js';
import { nextItems } from '../../boundary/lists.js';

export const settle = (step: MarketStep): StepResult =>
  settleContracts(step, { judge: shareAll, unpaid });

const pricesOf = ({ market }: MarketStep): SharePrices => ({
  price: market.params.price as Price,
  wheeling: wheelingOf(market) as Price,
});

interface MeteredAccount {
  readonly account: AccountId;
  readonly energy: Energy;
}

/** Readings are fixed, and who shares what with whom is written down. */
function shareAll(step: MarketStep): number {
  const { world } = step;
  const homes = homesOf(step).map((home) => {
    return { account: home.account, energy: energyOf(step, home, undefined) };
  });
  const shared = share(
    homes.map((home) => sharerOf(step, home)),
    pricesOf(step),
  );
  homes.forEach(({ account, energy }, i) => {
    const matchedWh = present(shared.matchedWh[i], 'a part per home');
    const at = orderKey(step, account);
    world.set(SETTLEMENTS, at, lineOf(step, account, { energy, matchedWh }));
    note(step.ledger, at, matchedWh < 0n ? { boughtWh: -matchedWh } : { soldWh: matchedWh });
  });
  writeShares(step, homes, shared);
  return homes.length + shared.pairs.length;
}

/** Whose meter was silent shares nothing, nor who is suspended (market-metered 10). */
function sharerOf(step: MarketStep, { account, energy }: MeteredAccount): MeteredHome {
  const { world, market, due, timeMs } = step;
  const owner = present(world.get(ACCOUNTS, account), 'a home has its account');
  const isOut = energy.quality === 'substitute' || isSuspended(owner, timeMs);
  return {
    netWh: energy.exportWh - energy.importWh,
    terms: isOut ? undefined : limitsAt(readerOf(world), market, { account, period: due.period }),
    green: owner.green,
    available: freeOf(world, account) as Money,
  };
}

interface Matched {
  readonly energy: Energy;
  readonly matchedWh: bigint;
}

function lineOf(step: MarketStep, account: AccountId, { energy, matchedWh }: Matched): Settlement {
  const { price, wheeling } = pricesOf(step);
  const isBought = matchedWh < 0n;
  const tradedWh = (isBought ? -matchedWh : matchedWh) as WattHour;
  return {
    side: matchedWh === 0n ? undefined : isBought ? 'buy' : 'sell',
    declaredWh: NO_ENERGY,
    tradedWh,
    ...energy,
    ...gridBill(step, energy, matchedWh),
    energyMoney: matchedWh * price,
    shortfallWh: NO_ENERGY,
    penalty: NO_MONEY,
    penaltyShare: NO_MONEY,
    fees: (isBought ? tradedWh * wheeling : 0n) as Money,
    credit: present(step.world.get(ACCOUNTS, account), 'a home has its account').credit,
    version: 1,
    rewardDue: 0n,
    reward: 0n,
  };
}

function gridBill(
  { market }: MarketStep,
  { importWh, exportWh }: Pick<Energy, 'importWh' | 'exportWh'>,
  matchedWh: bigint,
): Pick<Settlement, 'gridCharge' | 'gridCredit'> {
  const { feedIn, retail } = market.params;
  const tariffs = { feedIn: feedIn as Price, retail: retail as Price };
  const rest = restWithGrid({ netWh: exportWh - importWh, matchedWh }, tariffs);
  return { gridCharge: rest.charge, gridCredit: rest.credit };
}

function writeShares(step: MarketStep, homes: readonly MeteredAccount[], shared: Shared): void {
  const { world } = step;
  const key = periodKey(step);
  const accountOf = (home: number): AccountId => present(homes[home], 'a home').account;
  shared.pairs.forEach(({ seller, buyer, energyWh }, i) => {
    const parties = { seller: accountOf(seller), buyer: accountOf(buyer) };
    world.set(SHARES, { ...key, index: BigInt(i) }, { ...parties, energyWh });
  });
  changePeriod(world, key, () => ({ trades: shared.pairs.length }));
}

/** Buyers count for what they can pay, so neighbours are paid in full (7, 9). */
const unpaid = (step: MarketStep, from: bigint): readonly Unpaid[] =>
  nextItems(step.world.entries(SHARES, periodGroup(step.due)), ({ key }) => key.index < from).map(
    ({ key, value }) => ({ next: key.index + 1n, pay: () => payShare(step, value) }),
  );

function payShare(step: MarketStep, { seller, buyer: account, energyWh }: Share): void {
  const { price, wheeling } = pricesOf(step);
  const energy = (energyWh * price) as Money;
  charge(step, { account, creditor: seller, amount: energy, type: 'energy' });
  const fee = (energyWh * wheeling) as Money;
  charge(step, { account, creditor: step.chain.system.grid, amount: fee, type: 'wheeling' });
}

/** A late or corrected reading: what was shared stands, the home squares the rest (11). */
export function again(step: MarketStep, account: AccountId, line: Settlement): number {
  const matchedWh = line.side === 'buy' ? -line.tradedWh : line.tradedWh;
  keep(step, account, { ...line, ...gridBill(step, line, matchedWh) });
  return 1;
}

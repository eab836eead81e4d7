// settle of a metered market (market-metered 3): the only step of a period. Barriers and bills are
// those of every market (settlement/settle.ts); what differs is where the contracts would be: what
// the meters counted is shared at the price of the market.
import {
  largest,
  least,
  type Money,
  NO_ENERGY,
  NO_MONEY,
  type Price,
  type WattHour,
} from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { extractGridTerms } from '../../../../core/src/gridOnly.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { wheelingOf } from '../../../../core/src/markets.js';
import { splitTraded, type Traded } from '../../../../core/src/traded.js';
import {
  type MeteredHome,
  restWithGrid,
  share,
  type Shared,
  type ShareRules,
} from '../../../../market/src/metered/share.js';
import { type Pool, tallyPool } from '../../confirmation/itemise.js';
import { keep } from '../../settlement/again.js';
import type { Energy, Unpaid } from '../../settlement/homes.js';
import { describeMember, listUnpaidPairs, numberPairs } from '../../settlement/pool.js';
import { settleContracts } from '../../settlement/settle.js';
import { type MarketStep, periodKey, type StepResult } from '../../boundary/step.js';
import type { MeteredAccount, Results } from '../../boundary/tables.js';
import { ACCOUNTS, type Settlement } from '../../schema.js';
import { isSuspended } from '../../tx/context.js';
import { changePeriod } from '../../tx/orders.js';
import { freeOf } from '../../tx/standing.js';

export const settle = (step: MarketStep): StepResult =>
  settleContracts(step, { judge: shareAll, unpaid });

const pricesOf = ({ market }: MarketStep): ShareRules => ({
  price: market.params.price as Price,
  wheeling: wheelingOf(market) as Price,
  isNetted: market.params.netting,
});

export function computeShares(step: MarketStep, homes: readonly MeteredAccount[]): Shared & Pool {
  const [members, rules] = [homes.map((home) => sharerOf(step, home)), pricesOf(step)];
  return { homes, members, rules, ...share(members, rules) };
}

/** Who shares what with whom. */
function shareAll(step: MarketStep, metered: readonly MeteredAccount[]): Results {
  const shared = computeShares(step, metered);
  tallyPool(step, shared);
  const homes = metered.map(({ account, energy }, i) => {
    const traded = present(shared.traded[i], 'a part per home');
    const { soldWh, boughtWh } = traded;
    return { account, line: lineOf(step, account, { energy, traded }), soldWh, boughtWh };
  });
  const pairs = numberPairs(step, homes, { pairs: shared.pairs, firstIndex: 0n });
  changePeriod(step.world, periodKey(step), () => ({ trades: pairs.length }));
  return { deliveries: [], pairs, homes };
}

/** Whose meter was silent shares nothing, nor who is suspended (market-metered 10). */
function sharerOf(step: MarketStep, { account, energy }: MeteredAccount): MeteredHome {
  const { world, timeMs } = step;
  const owner = present(world.get(ACCOUNTS, account), 'a home has its account');
  const isOut = energy.quality === 'substitute' || isSuspended(owner, timeMs);
  const { importWh, exportWh } = energy;
  const available = freeOf(world, account);
  return describeMember(step, { account, importWh, exportWh, isOut, available });
}

interface Matched {
  readonly energy: Energy;
  readonly traded: Traded;
}

function lineOf(step: MarketStep, account: AccountId, { energy, traded }: Matched): Settlement {
  const { price, wheeling } = pricesOf(step);
  const { soldWh, boughtWh } = traded;
  const tradedWh = largest(soldWh, boughtWh) as WattHour;
  const otherSideWh = least(soldWh, boughtWh) as WattHour;
  const { gridCharge, gridCredit } = gridBill(step, energy, traded);
  const line: Settlement = {
    side: tradedWh === 0n ? undefined : boughtWh > soldWh ? 'buy' : 'sell',
    declaredWh: NO_ENERGY,
    tradedWh,
    importWh: energy.importWh,
    exportWh: energy.exportWh,
    quality: energy.quality,
    gridCharge,
    gridCredit,
    energyMoney: (soldWh - boughtWh) * price,
    shortfallWh: NO_ENERGY,
    penalty: NO_MONEY,
    penaltyShare: NO_MONEY,
    fees: (boughtWh * wheeling) as Money,
    credit: present(step.world.get(ACCOUNTS, account), 'a home has its account').credit,
    version: 1,
    rewardDue: 0n,
    reward: 0n,
  };
  return otherSideWh > 0n ? { otherSideWh, ...line } : line;
}

function gridBill(
  { market }: MarketStep,
  energy: Pick<Energy, 'importWh' | 'exportWh'>,
  traded: Traded,
): Pick<Settlement, 'gridCharge' | 'gridCredit'> {
  const rest = restWithGrid(energy, traded, extractGridTerms(market));
  return { gridCharge: rest.charge, gridCredit: rest.credit };
}

/** Buyers count for what they can pay, so neighbours are paid in full (7, 9). */
const unpaid = (step: MarketStep, from: bigint): readonly Unpaid[] =>
  listUnpaidPairs(step, from, () => pricesOf(step));

/** A late or corrected reading: what was shared stands, the home squares the rest (11). */
export function again(step: MarketStep, account: AccountId, line: Settlement): number {
  keep(step, account, { ...line, ...gridBill(step, line, splitTraded(line)) });
  return 1;
}

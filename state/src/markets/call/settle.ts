// Settlement of a call (market-call 15-18): the traded energy was paid at `pay`, so there are no
// contracts to pay: the barriers of settlement/settle.ts begin with the bills.
//   0 readings fixed, balancing with the grid, fines (they fund the pool first, settlement 3.3)
//   1 labels of clean energy moved, grants; 2 rewards, locks released, arrears paid, the line
import { type Money, NO_ENERGY, NO_MONEY, price } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { balanceCash } from '../../../../market/src/call/balance.js';
import { type MarketStep, periodKey, type StepResult } from '../../boundary/step.js';
import { deliverClean, hasCleanStep, produce } from '../../certificates/clean.js';
import { payOrOwe } from '../../ledger/arrears.js';
import { ACCOUNTS, PERIODS, POSITIONS, type Settlement, SETTLEMENTS } from '../../schema.js';
import { keep, rewardAgain } from '../../settlement/again.js';
import { charge, energyOf, type Home, orderKey } from '../../settlement/homes.js';
import { chargeFine, dueReward } from '../../settlement/rewards.js';
import { settleHomes } from '../../settlement/settle.js';
import { judgeConduct, judgeConductAgain, type TradedBy, tradedBy } from './conduct.js';
import { deliverByContract } from './deliveries.js';
import { billGrid, type GridBill } from '../../ties/gridBill.js';

export function settle(step: MarketStep): StepResult {
  const traded = tradedBy(step);
  return settleHomes(step, {
    first: 0,
    bill: (_, home) => balanceHome(step, home, traded),
    billed() {
      deliverByContract(step);
      return step.world.get(PERIODS, periodKey(step))?.trades ?? 0;
    },
  });
}

/** At this price, the amounts of a balance are energies. */
const UNIT = price(1n);

function gridBill(
  step: MarketStep,
  account: AccountId,
  of: Pick<Settlement, 'side' | 'tradedWh' | 'importWh' | 'exportWh'>,
): GridBill {
  const { side, tradedWh, importWh, exportWh } = of;
  const energy = balanceCash({ side, tradedWh, importWh, exportWh, feedIn: UNIT, retail: UNIT });
  return billGrid(step, account, { drawnWh: energy.charge, fedWh: energy.credit });
}

/** Balancing of one home. */
function balanceHome(step: MarketStep, home: Home, traded: TradedBy): Money {
  const { world, ledger, chain } = step;
  const { account } = home;
  const key = orderKey(step, account);
  const position = world.get(POSITIONS, key);
  const energy = energyOf(step, home, position);
  const tradedWh = position?.tradedWh ?? NO_ENERGY;
  const { importWh, exportWh } = energy;
  const bill = gridBill(step, account, { side: position?.side, tradedWh, importWh, exportWh });
  const { grid } = chain.system;
  payOrOwe(ledger, { type: 'feed-in', from: grid, to: account, amount: bill.gridCredit });
  const rewardDue = dueReward(step, account, { declared: position, energy });
  charge(step, { account, creditor: grid, amount: bill.gridCharge, type: 'grid-purchase' });
  chargeFine(step, account, rewardDue);
  const shortfallWh = judgeConduct(step, account, { energy, traded });
  world.set(SETTLEMENTS, key, {
    side: position?.side,
    declaredWh: position?.declaredWh ?? NO_ENERGY,
    tradedWh,
    importWh: energy.importWh,
    exportWh: energy.exportWh,
    quality: energy.quality,
    gridCharge: bill.gridCharge,
    gridCredit: bill.gridCredit,
    energyMoney: 0n,
    shortfallWh,
    penalty: NO_MONEY,
    penaltyShare: NO_MONEY,
    fees: NO_MONEY,
    credit: present(world.get(ACCOUNTS, account), 'a home has its account').credit,
    version: 1,
    rewardDue,
    reward: NO_MONEY,
  });
  const { meterId } = home;
  produce(step, { account, meterId, period: step.due.period, exportWh: energy.exportWh });
  return rewardDue;
}

/** Market-call 15 to 18 with the new registers, then labels and grants by them. */
export function again(step: MarketStep, account: AccountId, line: Settlement): number {
  const conduct = judgeConductAgain(step, account, line);
  const reward = rewardAgain(step, account, { line, own: [] });
  keep(step, account, { ...line, ...gridBill(step, account, line), ...conduct, ...reward });
  if (!hasCleanStep(step.chain, step.market, step.due.period)) return 1;
  const { period } = step.due;
  for (const { trade, differenceWh: wh } of deliverByContract(step))
    deliverClean(step, { seller: trade.seller, buyer: trade.buyer, period, wh });
  return 1;
}

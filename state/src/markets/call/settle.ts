// Settlement of a call (market-call 15-18): the traded energy was paid at `pay`, so there are no
// contracts to pay: the barriers of settlement/settle.ts begin with the bills.
//   0 readings fixed, balancing with the grid, fines (they fund the pool first, settlement 3.3)
//   1 labels of clean energy moved, grants; 2 rewards, locks released, arrears paid, the line
// With residual sharing the period is judged and its pairs are paid first, as in other markets.
import { type Money, NO_ENERGY, NO_MONEY, price } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { supports } from '../../../../core/src/rules.js';
import { balanceCash } from '../../../../market/src/call/balance.js';
import { type MarketStep, periodKey, type StepResult } from '../../boundary/step.js';
import type { MeteredAccount, Results } from '../../boundary/tables.js';
import { deliverClean, hasCleanStep, produce } from '../../certificates/clean.js';
import { payOrOwe } from '../../ledger/arrears.js';
import {
  ACCOUNTS,
  PERIODS,
  type Position,
  POSITIONS,
  type Settlement,
  SETTLEMENTS,
} from '../../schema.js';
import { keep, rewardAgain } from '../../settlement/again.js';
import { NO_RESULTS, storeResults } from '../../settlement/batches.js';
import { charge, energyOf, type Home, noteBilledImport, orderKey } from '../../settlement/homes.js';
import { numberPairs } from '../../settlement/pool.js';
import { chargeFine, dueReward } from '../../settlement/rewards.js';
import { addShared, type ResidualHome, shareResidual } from '../../settlement/residual.js';
import { billHome, settleContracts, settleHomes } from '../../settlement/settle.js';
import { findPeriodVersion } from '../../versions/versions.js';
import { judgeConduct, judgeConductAgain, type TradedBy, tradedBy } from './conduct.js';
import { deliverByContract, listDeliveries } from './deliveries.js';
import { billGrid, type GridBill, type GridEnergy, subtractTraded } from '../../ties/gridBill.js';
import { splitTraded } from '../../../../core/src/traded.js';

export function settle(step: MarketStep): StepResult {
  if (step.market.params.residualSharing) return settleShared(step);
  const traded = tradedBy(step);
  return settleHomes(step, {
    first: 0,
    bill: (_, home) => balanceHome(step, home, traded),
    billed,
  });
}

/** Conduct concerns one home at a time, so it need not lengthen the part that judges them all. */
const movesCreditWithBill = ({ chain, market, due }: MarketStep): boolean =>
  supports(findPeriodVersion(chain, market, due.period), 'movesCreditWithBill');

function settleShared(step: MarketStep): StepResult {
  let traded: TradedBy | undefined;
  const judgeAndBill = (_: MarketStep, home: Home): bigint => {
    traded ??= tradedBy(step);
    addConduct(step, home.account, traded);
    return billHome(step, home);
  };
  const bill = movesCreditWithBill(step) ? judgeAndBill : billHome;
  return settleContracts(step, { judge: judgeAll, unpaid: () => [], bill, billed });
}

/** Moves the home's credit, and completes its settlement record. */
function addConduct(step: MarketStep, account: AccountId, traded: TradedBy): void {
  const { world } = step;
  const key = orderKey(step, account);
  const line = present(world.get(SETTLEMENTS, key), 'a judged home has its record');
  const shortfallWh = judgeConduct(step, account, { energy: line, traded });
  const { credit } = present(world.get(ACCOUNTS, account), 'a home has its account');
  if (shortfallWh !== line.shortfallWh || credit !== line.credit)
    world.set(SETTLEMENTS, key, { ...line, shortfallWh, credit });
}

function billed(step: MarketStep): number {
  storeResults(step, { ...NO_RESULTS, deliveries: listDeliveries(step) });
  return step.world.get(PERIODS, periodKey(step))?.trades ?? 0;
}

/** At this price, the amounts of a balance are energies. */
const UNIT = price(1n);

type Balanced = Pick<Settlement, 'side' | 'tradedWh' | 'importWh' | 'exportWh'>;

/** A buyer forfeits what it did not use (market-call 15), unless it can share it. */
export function computeRest({ market }: Pick<MarketStep, 'market'>, of: Balanced): GridEnergy {
  const { side, tradedWh, importWh, exportWh } = of;
  if (market.params.residualSharing)
    return subtractTraded({ drawnWh: importWh, fedWh: exportWh }, splitTraded({ side, tradedWh }));
  const energy = balanceCash({ side, tradedWh, importWh, exportWh, feedIn: UNIT, retail: UNIT });
  return { drawnWh: energy.charge, fedWh: energy.credit };
}

interface MeteredHome extends ResidualHome {
  readonly position: Position | undefined;
}

function readHome(step: MarketStep, { account, energy }: MeteredAccount): MeteredHome {
  const position = step.world.get(POSITIONS, orderKey(step, account));
  const { importWh, exportWh } = energy;
  const tradedWh = position?.tradedWh ?? NO_ENERGY;
  const rest = computeRest(step, { side: position?.side, tradedWh, importWh, exportWh });
  return { account, position, energy, rest };
}

function judgeAll(step: MarketStep, fixed: readonly MeteredAccount[]): Results {
  const traded = movesCreditWithBill(step) ? undefined : tradedBy(step);
  const metered = fixed.map((home) => readHome(step, home));
  const { shared, ...pooled } = shareResidual(step, metered);
  const homes = metered.map((home, i) => {
    const { account, position, energy, rest } = home;
    const bill = billGrid(step, account, { shared: shared[i], ...rest });
    const rewardDue = dueReward(step, account, { declared: position, energy });
    const line = judgeHome(step, home, { bill, traded, rewardDue });
    return { account, line: addShared(line, shared[i]), soldWh: 0n, boughtWh: 0n };
  });
  return { deliveries: [], pairs: numberPairs(step, homes, pooled), homes };
}

/** Returns the home's settlement record. With `traded` it also moves its credit. */
function judgeHome(
  step: MarketStep,
  { account, position, energy }: MeteredHome,
  {
    bill,
    traded,
    rewardDue,
  }: { readonly bill: GridBill; readonly traded: TradedBy | undefined; readonly rewardDue: Money },
): Settlement {
  const shortfallWh = traded ? judgeConduct(step, account, { energy, traded }) : NO_ENERGY;
  return {
    side: position?.side,
    declaredWh: position?.declaredWh ?? NO_ENERGY,
    tradedWh: position?.tradedWh ?? NO_ENERGY,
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
    credit: present(step.world.get(ACCOUNTS, account), 'a home has its account').credit,
    version: 1,
    rewardDue,
    reward: NO_MONEY,
  };
}

/** Balancing of one home. */
function balanceHome(step: MarketStep, home: Home, traded: TradedBy): Money {
  const { world, ledger, chain } = step;
  const { account, meterId } = home;
  const metered = readHome(step, { account, energy: energyOf(step, home) });
  const { position, energy } = metered;
  const bill = billGrid(step, account, metered.rest);
  const { grid } = chain.system;
  payOrOwe(ledger, { type: 'feed-in', from: grid, to: account, amount: bill.gridCredit });
  const rewardDue = dueReward(step, account, { declared: position, energy });
  charge(step, { account, creditor: grid, amount: bill.gridCharge, type: 'grid-purchase' });
  chargeFine(step, account, rewardDue);
  world.set(
    SETTLEMENTS,
    orderKey(step, account),
    judgeHome(step, metered, { bill, traded, rewardDue }),
  );
  noteBilledImport(step, meterId, energy);
  produce(step, { account, meterId, period: step.due.period, exportWh: energy.exportWh });
  return rewardDue;
}

/** Market-call 15 to 18 with the new registers, then labels and grants by them. */
export function again(step: MarketStep, account: AccountId, line: Settlement): number {
  const conduct = judgeConductAgain(step, account, line);
  const reward = rewardAgain(step, account, { line, own: [] });
  const bill = billGrid(step, account, { shared: line.shared, ...computeRest(step, line) });
  keep(step, account, { ...line, ...bill, ...conduct, ...reward });
  if (!hasCleanStep(step.chain, step.market, step.due.period)) return 1;
  const { period } = step.due;
  for (const { trade, differenceWh: wh } of deliverByContract(step))
    deliverClean(step, { seller: trade.seller, buyer: trade.buyer, period, wh });
  return 1;
}

// A disputed contract that the regulator refunds (market-reputation 1.10): it counts as not
// delivered, and both meters are settled again with the grid (settlement 3.5). The lines get a new
// version, from which later corrections go on.
import { type Money, NO_MONEY, sumOf, type WattHour } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { keep } from '../../settlement/again.js';
import { orderKey } from '../../settlement/homes.js';
import { createCorrectionStep, type MarketStep } from '../../boundary/step.js';
import { marketOf } from '../../chain.js';
import { releaseLock } from '../../tx/locks.js';
import { DELIVERIES, type Settlement, SETTLEMENTS } from '../../schema.js';
import { note } from '../../totals/totals.js';
import type { ApplyContext } from '../../tx/context.js';
import { type ContractEntry, contractsOf, NO_WH, putContract, stateAfter } from './contracts.js';
import { equalBytes } from '../../../../core/src/bytes.js';
import { billGrid, extendGridBill, type GridBill, type GridEnergy } from '../../ties/gridBill.js';

export function refund(context: ApplyContext, { key, contract }: ContractEntry): void {
  const { buyer, seller, deliveredWh, congestion, lock } = contract;
  const { ledger, world } = context;
  releaseLock(ledger, buyer, lock);
  const none = { lock: NO_MONEY, deliveredWh: NO_WH };
  const state = stateAfter(contract, { kind: 'resolve', settled: false });
  putContract(context, key, { ...contract, ...none, state });
  const market = marketOf(context.chain, key.market, key.period);
  const step = createCorrectionStep(
    context,
    present(market, 'a contract has its market'),
    key.period,
  );
  const at = { market: key.market, period: key.period, index: contract.number };
  const delivery = present(world.get(DELIVERIES, at), 'a delivered contract has its delivery');
  const { energyMoney, wheeling } = delivery;
  const nothing = { deliveredWh: 0n as WattHour, energyMoney: NO_MONEY, wheeling: NO_MONEY };
  world.set(DELIVERIES, at, { ...delivery, ...nothing });
  note(ledger, orderKey(step, buyer), { boughtWh: -deliveredWh });
  note(ledger, orderKey(step, seller), { soldWh: -deliveredWh });
  again(step, buyer, (line) => ({
    energyMoney: line.energyMoney + energyMoney,
    fees: (line.fees - wheeling - deliveredWh * congestion) as Money,
    ...billAgain(step, buyer, { line, more: { drawnWh: deliveredWh, fedWh: 0n } }),
  }));
  again(step, seller, (line) => ({
    energyMoney: line.energyMoney - energyMoney,
    ...billAgain(step, seller, { line, more: { drawnWh: 0n, fedWh: deliveredWh } }),
  }));
}

/** The grid takes over the refunded energy. What the household has shared stands. */
function billAgain(
  step: MarketStep,
  account: AccountId,
  { line, more }: { readonly line: Settlement; readonly more: GridEnergy },
): GridBill {
  if (!step.market.params.residualSharing)
    return extendGridBill(step, account, { bill: line, more });
  const contracts = contractsOf(step.world, step.due).map(({ contract }) => contract);
  const sumDelivered = (party: 'seller' | 'buyer'): bigint =>
    sumOf(contracts.filter((one) => equalBytes(one[party], account)).map((one) => one.deliveredWh));
  return billGrid(step, account, {
    drawnWh: line.importWh - sumDelivered('buyer'),
    fedWh: line.exportWh - sumDelivered('seller'),
    shared: line.shared,
  });
}

function again(
  step: MarketStep,
  account: AccountId,
  changeOf: (line: Settlement) => Partial<Settlement>,
): void {
  const line = present(step.world.get(SETTLEMENTS, orderKey(step, account)), 'a settled home');
  keep(step, account, { ...line, ...changeOf(line) });
}

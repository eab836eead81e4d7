// A single contract of the vectors, settled by the function that settles the periods of the chain
// (market/src/settle/period.ts), with nothing but energy and fees.
import type { Money, Price, WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { NEWEST_VERSION, RULES } from '../../../core/src/rules.js';
import { NEW_CREDIT } from '../../../market/src/settle/credit.js';
import { settlePeriod } from '../../../market/src/settle/period.js';
import type { ContractPrice, PeriodRules } from '../../../market/src/settle/rules.js';

export interface OneContract {
  readonly energyWh: bigint;
  readonly price: ContractPrice;
  /** At both meters. */
  readonly meteredWh: bigint;
  /** P_T per kWh. */
  readonly wheeling?: Price;
}

const ENERGY_AND_FEES: PeriodRules = {
  payment: 'delivered',
  allocation: 'fifo',
  tick: 1n,
  feedIn: 0n as Price,
  retail: 0n as Price,
  balancing: true,
  reward: false,
  rewardFactorPpm: 0n,
  greenFactorPpm: 0n,
  amountBasis: 'exact',
  tolAbsWh: 0n as WattHour,
  tolRelPpm: 0n,
  tolerancePer: RULES[NEWEST_VERSION].tolerancePer,
  wheeling: 0n as Price,
  handling: 0n as Money,
};

export interface Invoice {
  readonly deliveredWh: bigint;
  readonly seller: bigint;
  /** Wheeling. */
  readonly grid: bigint;
  readonly buyer: bigint;
  /** Paid by the buyer and not to the seller, where there are two prices. */
  readonly surplus: bigint;
}

export function settleContract({ energyWh, price, meteredWh, wheeling }: OneContract): Invoice {
  const none = 0n as WattHour;
  const metered = meteredWh as WattHour;
  const home = { green: false, credit: NEW_CREDIT, suspended: false };
  const { contracts } = settlePeriod({
    accounts: [
      { ...home, importWh: none, exportWh: metered },
      { ...home, importWh: metered, exportWh: none },
    ],
    contracts: [
      {
        ...{ seller: 0, buyer: 1, energyWh: energyWh as WattHour, price },
        ...{ kind: 'trade', bothWheel: false },
      },
    ],
    rules: { ...ENERGY_AND_FEES, ...(wheeling !== undefined && { wheeling }) },
  });
  const one = present(contracts[0], 'a contract went in');
  const { deliveredWh, sellerGets, buyerPays, wheelingBuyer: grid } = one;
  const surplus = buyerPays - sellerGets;
  return { deliveredWh, seller: sellerGets, grid, buyer: buyerPays + grid, surplus };
}

// What a period comes to in markets with payment "delivered" (settlement 5.1-5.6; barrier 0 of
// their settlement): market/settle judges the whole period at once, which gives what is due to
// everybody and the credit after it. No money changes hands.
import {
  largest,
  type Money,
  NO_ENERGY,
  NO_MONEY,
  type WattHour,
} from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { keyText } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { wheelingOf } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import {
  type PeriodAccount,
  type PeriodContract,
  type SettledContract,
  type SettledLine,
  settlePeriod,
} from '../../../market/src/settle/period.js';
import type { PeriodRules } from '../../../market/src/settle/rules.js';
import {
  ACCOUNTS,
  type Delivery,
  type Position,
  POSITIONS,
  type Settlement,
  type TradeKey,
} from '../schema.js';
import { resolutionOf } from '../meters/registers.js';
import { creditOf, creditRulesOf, endSuspension, keepCredit, toleranceOf } from './credits.js';
import { advanceWindow, hasCreditWindows } from './creditWindows.js';
import { numberPairs } from './pool.js';
import { addShared, type ResidualHome, type Shared, shareResidual } from './residual.js';
import { type Energy, orderKey } from './homes.js';
import { declaredOf, dueReward } from './rewards.js';
import type { MarketStep } from '../boundary/step.js';
import type { MeteredAccount, Results } from '../boundary/tables.js';
import { billGrid, type GridEnergy } from '../ties/gridBill.js';
import type { Pair } from '../../../market/src/metered/share.js';
import type { Conduct } from '../../../market/src/settle/credit.js';
import { computeMinPenaltyPrice } from '../../../market/src/settle/penalty.js';
import { findPeriodVersion } from '../versions/versions.js';

/** Rounding the shares of a single penalty takes a pass over all households. */
const MAX_ROUNDED_SINGLY = 512;

/** A contract that the period is judged by. */
export interface Judged {
  /** Where its delivery is written. */
  readonly at: TradeKey;
  readonly seller: AccountId;
  readonly buyer: AccountId;
  readonly terms: Omit<PeriodContract, 'seller' | 'buyer'>;
  /** It counts as not delivered, whatever the meters say; of corrections only. */
  readonly isRefunded?: boolean;
}

export interface Judging {
  /** In the order in which they are served. */
  readonly contracts: readonly Judged[];
  readonly rules: PeriodRules;
}

/** A home while its period is judged. */
interface Party {
  readonly account: AccountId;
  readonly position: Position | undefined;
  readonly energy: Energy;
  /** What contracts used of its registers. */
  readonly used: { importWh: bigint; exportWh: bigint };
  /** Its contracts, without replacements. */
  readonly promised: { soldWh: bigint; boughtWh: bigint };
  /** Contracts that replace one that failed. */
  readonly replacing: Judged['terms'][];
}

/** Writes credits, and returns the deliveries, pairs and settlements. */
export function judgePeriod(
  step: MarketStep,
  metered: readonly MeteredAccount[],
  { contracts, rules }: Judging,
): Results {
  const { world } = step;
  const parties = metered.map(({ account, energy }): Party => {
    const position = world.get(POSITIONS, orderKey(step, account));
    const used = { importWh: 0n, exportWh: 0n };
    const promised = { soldWh: 0n, boughtWh: 0n };
    return { account, position, energy, used, promised, replacing: [] };
  });
  const places = new Map(parties.map(({ account }, i) => [keyText(account), i]));
  const placeOf = (account: AccountId): number =>
    present(places.get(keyText(account)), 'the meters of a contract are enrolled for its period');
  const placed = contracts.map(({ seller, buyer, terms }): PeriodContract => {
    const contract = { seller: placeOf(seller), buyer: placeOf(buyer), ...terms };
    const sold = present(parties[contract.seller], 'a home');
    const bought = present(parties[contract.buyer], 'a home');
    if (terms.kind === 'replacement') for (const one of [sold, bought]) one.replacing.push(terms);
    else {
      sold.promised.soldWh += terms.energyWh;
      bought.promised.boughtWh += terms.energyWh;
    }
    return contract;
  });
  const settled = settlePeriod({
    accounts: parties.map((party) => periodAccount(step, party)),
    contracts: placed,
    rules: { ...rules, resolutionsWh: parties.map(({ account }) => resolutionOf(world, account)) },
  });
  const deliveries = contracts.map(({ at }, i) => ({
    index: at.index,
    delivery: deliveryOf(present(settled.contracts[i], 'a contract each')),
  }));
  const delivered = deliveries.map(({ delivery }, i): Pair => {
    const { seller, buyer } = present(placed[i], 'a contract each');
    present(parties[seller], 'a home').used.exportWh += delivery.deliveredWh;
    present(parties[buyer], 'a home').used.importWh += delivery.deliveredWh;
    return { seller, buyer, energyWh: delivery.deliveredWh };
  });
  const findLine = (i: number): SettledLine => present(settled.accounts[i], 'a line per home');
  const rests = parties.map((party, i) => describeResidual(party, findLine(i)));
  const { shared, ...pooled } = shareResidual(step, rests, delivered);
  const homes = parties.map((party, i) =>
    keepHome(step, party, { line: findLine(i), shared: shared[i] }),
  );
  return { deliveries, pairs: numberPairs(step, homes, pooled), homes };
}

const computeRest = ({ energy, used }: Party): GridEnergy => ({
  drawnWh: energy.importWh - used.importWh,
  fedWh: energy.exportWh - used.exportWh,
});

const describeResidual = (party: Party, line: SettledLine): ResidualHome => ({
  account: party.account,
  energy: party.energy,
  rest: computeRest(party),
  owed: largest(-line.energyMoney, 0n) + line.fees,
  penalty: line.penalty,
});

/** A home as market/settle judges it. With credit windows, this adds the period to its window. */
function periodAccount(step: MarketStep, party: Party): PeriodAccount {
  const { world } = step;
  const { account, energy, position, promised, replacing } = party;
  let windowConduct: Conduct | undefined;
  if (hasCreditWindows(step)) {
    endSuspension(step, account);
    const declared = declaredOf(position, replacing);
    windowConduct = advanceWindow(step, account, { declared, energy, ...promised });
  }
  const { green, status } = present(world.get(ACCOUNTS, account), 'a home has an account');
  const credit = creditOf(world, account);
  return { green, credit, suspended: status === 'suspended', windowConduct, ...energy };
}

const deliveryOf = (one: SettledContract): Delivery => ({
  deliveredWh: one.deliveredWh as WattHour,
  shortSellerWh: one.shortSellerWh as WattHour,
  shortBuyerWh: one.shortBuyerWh as WattHour,
  energyMoney: one.sellerGets as Money,
  surplus: (one.buyerPays - one.sellerGets) as Money,
  penaltySeller: one.penaltySeller as Money,
  penaltyBuyer: one.penaltyBuyer as Money,
  wheeling: one.wheelingBuyer as Money,
});

export function periodRules(step: MarketStep): PeriodRules {
  const { market } = step;
  const p = market.params;
  const version = findPeriodVersion(step.chain, market, step.due.period);
  return {
    payment: 'delivered',
    allocation: p.allocation as PeriodRules['allocation'],
    tick: p.tick,
    feedIn: p.feedIn as PeriodRules['feedIn'],
    retail: p.retail as PeriodRules['retail'],
    balancing: p.balancing,
    reward: false,
    rewardFactorPpm: p.rewardFactorPpm,
    greenFactorPpm: p.greenFactorPpm,
    coefficientFloorPpm: p.coefficientFloorPpm,
    amountBasis: 'exact',
    ...toleranceOf(step),
    wheeling: wheelingOf(market) as PeriodRules['wheeling'],
    handling: NO_MONEY,
    ...(p.credit && { credit: creditRulesOf(p) }),
    ...(p.penalty && {
      penalty: {
        k1Ppm: p.k1Ppm,
        k2Ppm: p.k2Ppm,
        gPpm: p.gPpm,
        muPpm: p.muPpm,
        freeAtFullCredit: p.freeAtFullCredit,
        minPrice: computeMinPenaltyPrice(p),
        sharing: 'per-penalty' as const,
        maxRoundedSingly: supports(version, 'roundsPenaltiesTogether')
          ? MAX_ROUNDED_SINGLY
          : undefined,
      },
    }),
  };
}

/** What is due to a home, and its credit after the period. */
function keepHome(
  step: MarketStep,
  party: Party,
  { line, shared }: { readonly line: SettledLine; readonly shared: Shared | undefined },
): Results['homes'][number] {
  const { account, position, energy, used, replacing } = party;
  const { gridCharge, gridCredit } = billGrid(step, account, { shared, ...computeRest(party) });
  const rewardDue = dueReward(step, account, { declared: declaredOf(position, replacing), energy });
  const record: Settlement = {
    side: position?.side,
    declaredWh: position?.declaredWh ?? NO_ENERGY,
    tradedWh: position?.tradedWh ?? NO_ENERGY,
    importWh: energy.importWh,
    exportWh: energy.exportWh,
    quality: energy.quality,
    gridCharge,
    gridCredit,
    energyMoney: line.energyMoney,
    shortfallWh: line.shortfallWh as WattHour,
    penalty: line.penalty as Money,
    penaltyShare: line.penaltyShare as Money,
    fees: line.fees as Money,
    credit: line.credit.C,
    version: 1,
    rewardDue,
    reward: 0n,
  };
  if (line.step !== undefined) keepCredit(step, account, line.step);
  return {
    account,
    line: addShared(record, shared),
    soldWh: used.exportWh,
    boughtWh: used.importWh,
  };
}

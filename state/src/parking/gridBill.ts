// The second half of unwinding a period: each home's registers, less the energy of contracts that
// were paid, are billed at the grid's prices (consensus 5b.7). It calls no market's rules.
import {
  largest,
  least,
  type Money,
  money,
  NO_ENERGY,
  NO_MONEY,
  type WattHour,
} from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { keyText } from '../../../core/src/bytes.js';
import { applyNetting, hasNetting } from '../../../core/src/gridOnly.js';
import type { AccountId } from '../../../core/src/ids.js';
import { type MarketConfig, wheelingOf } from '../../../core/src/markets.js';
import { type MarketStep, periodKey } from '../boundary/step.js';
import { READING_BATCHES, RESULT_BATCHES } from '../boundary/tables.js';
import { payOrOwe } from '../ledger/arrears.js';
import { CONTRACTS as NEGOTIATED } from '../markets/bilateral/tables.js';
import { SHARES } from '../markets/metered/tables.js';
import { CONTRACTS } from '../markets/reputation/tables.js';
import { findRegisterRange } from '../meters/periods.js';
import {
  ACCOUNTS,
  DELIVERIES,
  OLD_SETTLEMENTS,
  POSITIONS,
  periodGroup,
  SETTLEMENTS,
  type Settlement,
  TRADES,
} from '../schema.js';
import { type Energy, type Home, lineOf, orderKey } from '../settlement/homes.js';
import { meteredOf } from '../tx/reading.js';
import type { Paid } from './paid.js';
import { billGrid, type GridEnergy, subtractTraded } from '../ties/gridBill.js';
import { addShared, type Shared } from '../settlement/residual.js';

const NO_CONTRACTS = {
  soldWh: 0n,
  boughtWh: 0n,
  /** Income is positive. */
  energyMoney: 0n,
  fees: 0n,
  penalty: 0n,
  shortfallWh: 0n,
  /** Of residual sharing; the other sums do not include it. */
  sharedSoldWh: 0n,
  sharedBoughtWh: 0n,
};
/** What the paid contracts of one home add up to. */
type Sums = typeof NO_CONTRACTS;
export type PaidContracts = ReadonlyMap<string, Sums>;

interface Parties {
  readonly seller: AccountId;
  readonly buyer: AccountId;
}

/** Adds up the contracts that are left once the unpaid ones have ended, by account. */
export function sumPaidContracts(step: MarketStep): PaidContracts {
  const { world, market } = step;
  const group = periodGroup(step.due);
  const all = new Map<string, Sums>();
  const find = (account: AccountId): Sums => {
    const sums = all.get(keyText(account)) ?? { ...NO_CONTRACTS };
    all.set(keyText(account), sums);
    return sums;
  };
  const add = ({ seller, buyer }: Parties, wh: bigint, amount: bigint): readonly [Sums, Sums] => {
    const [sold, bought] = [find(seller), find(buyer)];
    sold.soldWh += wh;
    sold.energyMoney += amount;
    bought.boughtWh += wh;
    bought.energyMoney -= amount;
    return [sold, bought];
  };
  const addDelivery = (parties: Parties, index: bigint, congestion: bigint): void => {
    const key = { ...periodKey(step), index };
    const delivery = world.get(DELIVERIES, key);
    if (delivery === undefined) return;
    const [sold, bought] = add(parties, delivery.deliveredWh, delivery.energyMoney);
    bought.energyMoney -= delivery.surplus;
    bought.fees += delivery.wheeling + delivery.deliveredWh * congestion;
    // In a negotiated contract each side pays wheeling (settlement 5.7).
    if ((world.get(NEGOTIATED, key)?.kind ?? 'trade') !== 'trade') sold.fees += delivery.wheeling;
    sold.penalty += delivery.penaltySeller;
    bought.penalty += delivery.penaltyBuyer;
    sold.shortfallWh += delivery.shortSellerWh;
    bought.shortfallWh += delivery.shortBuyerWh;
  };
  for (const { key, value } of world.entries(TRADES, group))
    if (market.params.payment === 'delivered') addDelivery(value, key.index, 0n);
    else add(value, value.energyWh, value.energyWh * value.price);
  for (const { value } of world.entries(CONTRACTS, group))
    addDelivery(value, value.number, value.congestion);
  for (const { value } of world.entries(SHARES, group)) {
    if (market.params.residualSharing) {
      find(value.seller).sharedSoldWh += value.energyWh;
      find(value.buyer).sharedBoughtWh += value.energyWh;
      continue;
    }
    const [, bought] = add(value, value.energyWh, value.energyWh * market.params.price);
    bought.fees += value.energyWh * wheelingOf(market);
  }
  return all;
}

/** The grid buys energy that was paid for and not used, and sells what was not delivered. */
function computeGridEnergy(market: MarketConfig, energy: Energy, sums: Sums): GridEnergy {
  // With residual sharing, netting applies to what the contracts leave (settlement 12.3).
  const isNetted = hasNetting(market) && !market.params.residualSharing;
  const { importWh, exportWh } = applyNetting(energy, isNetted);
  return subtractTraded({ drawnWh: importWh, fedWh: exportWh }, sums);
}

/** The part of a home's residual sharing that was paid, at the prices of its settlement record. */
function findPaidShares(old: Settlement | undefined, sums: Sums): Shared | undefined {
  const [soldWh, boughtWh] = [sums.sharedSoldWh as WattHour, sums.sharedBoughtWh as WattHour];
  if (old?.shared === undefined || soldWh + boughtWh === 0n) return undefined;
  return { ...old.shared, soldWh, boughtWh };
}

/** The energy that a divided settlement has fixed and not yet stored in a record, by account. */
export function readPendingEnergy({ world, due }: MarketStep): ReadonlyMap<string, Energy> {
  const pending = new Map<string, Energy>();
  for (const { value } of world.entries(READING_BATCHES, periodGroup(due)))
    for (const { account, energy } of value.homes) pending.set(keyText(account), energy);
  for (const { value } of world.entries(RESULT_BATCHES, periodGroup(due)))
    for (const { account, line } of value.homes) pending.set(keyText(account), line);
  return pending;
}

/** Without both registers the old figures stand, or nothing is billed until a reading comes. */
function readEnergy(step: MarketStep, { meterId }: Home, old: Energy | undefined): Energy {
  const range = findRegisterRange(step, meterId, { market: step.market, period: step.due.period });
  const metered = meteredOf(step, meterId, range);
  const known = old && { importWh: old.importWh, exportWh: old.exportWh, quality: old.quality };
  if (metered === undefined)
    return known ?? { importWh: NO_ENERGY, exportWh: NO_ENERGY, quality: 'substitute' };
  const { importWh, exportWh, spread } = metered;
  if (known?.importWh === importWh && known.exportWh === exportWh) return known;
  return { importWh, exportWh, quality: spread || old !== undefined ? 'corrected' : 'metered' };
}

/** The line of a home that the failed settlement has not reported: it earns no reward or share. */
function draftLine(
  step: MarketStep,
  { account }: Home,
  { sums, billed }: { readonly sums: Sums; readonly billed: Settlement | undefined },
): Settlement {
  const { world } = step;
  const key = orderKey(step, account);
  const position = world.get(POSITIONS, key);
  const tradedWh = largest(sums.soldWh, sums.boughtWh) as WattHour;
  // Without netting a home can be on both sides (market-metered 12).
  const otherSideWh = least(sums.soldWh, sums.boughtWh) as WattHour;
  const side = tradedWh === 0n ? undefined : sums.boughtWh > sums.soldWh ? 'buy' : 'sell';
  const amount = largest(sums.energyMoney, -sums.energyMoney) as Money;
  if (position !== undefined && position.tradedWh > tradedWh && billed === undefined) {
    const outcome = tradedWh === 0n ? 'VOID' : 'PARTLY';
    world.set(POSITIONS, key, { ...position, tradedWh, amount, outcome });
  }
  const fine = least(billed?.rewardDue ?? 0n, 0n);
  return {
    side: billed?.side ?? position?.side ?? side,
    declaredWh: position?.declaredWh ?? NO_ENERGY,
    tradedWh: billed?.tradedWh ?? tradedWh,
    ...(otherSideWh > 0n && !step.market.params.residualSharing && { otherSideWh }),
    importWh: NO_ENERGY,
    exportWh: NO_ENERGY,
    quality: 'substitute',
    gridCharge: NO_MONEY,
    gridCredit: NO_MONEY,
    energyMoney: 0n,
    shortfallWh: billed?.shortfallWh ?? (sums.shortfallWh as WattHour),
    penalty: sums.penalty as Money,
    penaltyShare: billed?.penaltyShare ?? NO_MONEY,
    fees: NO_MONEY,
    credit: present(world.get(ACCOUNTS, account), 'a home has its account').credit,
    version: 1,
    rewardDue: fine,
    reward: fine,
  };
}

/** Books the difference between two grid bills of a home, its income first. */
function bookDifference(
  { ledger, chain }: MarketStep,
  home: AccountId,
  { next, billed }: { readonly next: Settlement; readonly billed: Settlement | undefined },
): void {
  const { grid } = chain.system;
  const credit = next.gridCredit - (billed?.gridCredit ?? 0n);
  const charge = next.gridCharge - (billed?.gridCharge ?? 0n);
  for (const [type, from, to, amount] of [
    ['feed-in', grid, home, credit],
    ['correction', grid, home, -charge],
    ['correction', home, grid, -credit],
    ['grid-purchase', home, grid, charge],
  ] as const)
    if (amount > 0n)
      payOrOwe(ledger, { type: billed ? 'correction' : type, from, to, amount: money(amount) });
}

const BILLED_FIELDS = ['importWh', 'exportWh', 'gridCharge', 'gridCredit', 'energyMoney'] as const;

interface Billing {
  readonly paid: Paid;
  readonly contracts: PaidContracts;
  /** From `readPendingEnergy`; a period that is already unwound has none. */
  readonly pending?: ReadonlyMap<string, Energy>;
}

/** Bills a home, or the difference to what it was billed before, and reports its settlement. */
export function billAtGridPrices(
  step: MarketStep,
  home: Home,
  { paid, contracts, pending }: Billing,
): void {
  const { world, ledger, market } = step;
  const { account } = home;
  const key = orderKey(step, account);
  const old = world.get(SETTLEMENTS, key);
  const billed = paid.isBilled(account) ? old : undefined;
  const reported = paid.isReported(account) ? old : undefined;
  const sums = contracts.get(keyText(account)) ?? NO_CONTRACTS;
  const energy = readEnergy(step, home, old ?? pending?.get(keyText(account)));
  const shared = findPaidShares(old, sums);
  const unshared: Settlement = {
    ...(reported ?? draftLine(step, home, { sums, billed })),
    ...energy,
    ...billGrid(step, account, { shared, ...computeGridEnergy(market, energy, sums) }),
    // Money that moved by contract, before delivery, stands in the position.
    energyMoney: market.params.payment === 'delivered' ? sums.energyMoney : 0n,
    fees: sums.fees as Money,
    version: (reported?.version ?? 0) + 1,
  };
  const next = addShared(unshared, shared);
  if (reported !== undefined && BILLED_FIELDS.every((name) => next[name] === reported[name]))
    return;
  const before = ledger.balance(account);
  bookDifference(step, account, { next, billed });
  if (reported !== undefined)
    world.set(OLD_SETTLEMENTS, { ...key, version: BigInt(reported.version) }, reported);
  world.set(SETTLEMENTS, key, next);
  // Income of the failed settlement's earlier parts has not paid arrears yet (settlement 3.2).
  ledger.noteGain(account);
  lineOf(step, account, { before, ...(reported && { old: reported }) });
}

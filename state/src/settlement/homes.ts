// The homes that a market settles in a period, what their meters say, and what every settlement
// does with a home: bills, the end of its lock, its line. Used by every settlement.
import {
  largest,
  least,
  type Money,
  NO_ENERGY,
  NO_MONEY,
  subMoney,
  type WattHour,
} from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { compareBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { rankBytes, sortByRank } from '../../../core/src/sort.js';
import { payOrOwe } from '../ledger/arrears.js';
import { available, type EntryType, locked } from '../ledger/ledger.js';
import {
  ACCOUNTS,
  type Balance,
  type Meter,
  METERS,
  type OrderKey,
  POSITIONS,
  type Settlement,
  SETTLEMENTS,
} from '../schema.js';
import { addSettled } from '../totals/totals.js';
import { estimateImport, noteImport } from '../meters/peaks.js';
import { findRegisterRange, isSettledBy } from '../meters/periods.js';
import { meteredOf } from '../tx/reading.js';
import { limitOf, releaseLock } from '../tx/locks.js';
import { unwindsUndivided } from '../boundary/batches.js';
import type { MarketStep } from '../boundary/step.js';
import { nextItems, oncePerList } from '../boundary/lists.js';
import type { Entry } from '../table.js';

export interface Home {
  readonly account: AccountId;
  readonly meterId: AccountId;
}

type MeterEntry = Entry<AccountId, Meter>;

const byParticipant = oncePerList((meters: readonly MeterEntry[]) =>
  sortByRank(
    meters,
    ({ value }) => rankBytes(value.participant),
    (a, b) => compareBytes(a.value.participant, b.value.participant),
  ),
);

const settledBy =
  (step: MarketStep) =>
  ({ key: meterId, value: meter }: MeterEntry): boolean =>
    isSettledBy(step, { meterId, meter }, { market: step.market, period: step.due.period });

const homeOf = ({ key, value }: MeterEntry): Home => ({ account: value.participant, meterId: key });

/** Every participant whose meter this market settles in the period, in ascending id. */
export const homesOf = (step: MarketStep): readonly Home[] =>
  byParticipant(step.world.entries(METERS)).filter(settledBy(step)).map(homeOf);

/** Those of the part after an account, and one more where another part follows. */
export const nextHomes = (
  step: MarketStep,
  after: AccountId | undefined,
  size?: number,
): readonly Home[] =>
  nextItems(
    byParticipant(step.world.entries(METERS)),
    ({ value }) => after !== undefined && compareBytes(value.participant, after) <= 0,
    { counts: settledBy(step), size },
  ).map(homeOf);

export const orderKey = ({ due }: MarketStep, account: AccountId): OrderKey => ({
  market: due.market,
  period: due.period,
  account,
});

export interface Energy {
  readonly importWh: WattHour;
  readonly exportWh: WattHour;
  readonly quality: Settlement['quality'];
}

/** Metered energy, or the substitute (meters-and-grid "Missing"). */
export function energyOf(step: MarketStep, home: Home): Energy {
  const at = { market: step.market, period: step.due.period };
  const ends = findRegisterRange(step, home.meterId, at);
  const metered = meteredOf(step, home.meterId, ends);
  if (metered !== undefined) {
    if (!unwindsUndivided(step)) noteImport(step, home.meterId, metered.importWh);
    const { importWh, exportWh, spread } = metered;
    return { importWh, exportWh, quality: spread ? 'corrected' : 'metered' };
  }
  const position = step.world.get(POSITIONS, orderKey(step, home.account));
  const bought = position?.side === 'buy' ? position.tradedWh : NO_ENERGY;
  const most = largest(estimateImport(step.world, home.meterId, step.market), bought);
  // Periods of a market before this one may have been longer.
  const owner = present(step.world.get(ACCOUNTS, home.account), 'a home has its account');
  const importWh = least(most, limitOf(owner, step.market, 'buy'));
  return { importWh, exportWh: NO_ENERGY, quality: 'substitute' };
}

/** An import counts for later substitute values once it is billed (consensus 5a.7e). */
export function noteBilledImport(step: MarketStep, meterId: AccountId, energy: Energy): void {
  if (energy.quality !== 'substitute' && unwindsUndivided(step))
    noteImport(step, meterId, energy.importWh);
}

/** A contract or pair whose money is to move. */
export interface Unpaid {
  /** Index from which the next part goes on after it. */
  readonly next: bigint;
  readonly pay: () => void;
}

export interface Charge {
  readonly account: AccountId;
  readonly creditor: AccountId;
  readonly amount: Money;
  readonly type: EntryType;
}

/** Locks of the period, then available balance, then arrears (settlement 3.1). */
export function charge(step: MarketStep, { account, creditor, amount, type }: Charge): void {
  if (amount === 0n) return;
  const { world, ledger } = step;
  const key = orderKey(step, account);
  const position = world.get(POSITIONS, key);
  let rest = amount;
  if (position !== undefined && position.lock > 0n && rest > 0n) {
    const fromLock = position.lock < rest ? position.lock : rest;
    ledger.post({ type, from: locked(account), to: available(creditor), amount: fromLock });
    world.set(POSITIONS, key, { ...position, lock: subMoney(position.lock, fromLock) });
    rest = subMoney(rest, fromLock);
  }
  payOrOwe(ledger, { type, from: account, to: creditor, amount: rest });
}

/** What is still locked for the period comes back. */
export function releasePosition({ world, ledger, due }: MarketStep, account: AccountId): void {
  const key = { market: due.market, period: due.period, account };
  const position = world.get(POSITIONS, key);
  if (position === undefined || position.lock === 0n) return;
  releaseLock(ledger, account, position.lock);
  world.set(POSITIONS, key, { ...position, lock: NO_MONEY });
}

/**
 * The settlement line: what was due beside what was paid says whether rewards were scaled. `old` is
 * the one that a correction replaces. The totals of the home follow it.
 */
export function lineOf(
  step: MarketStep,
  account: AccountId,
  { before, old }: { readonly before: Balance; readonly old?: Settlement },
): void {
  const { world, ledger, due, market } = step;
  const key = orderKey(step, account);
  const line = present(world.get(SETTLEMENTS, key), 'a settled home');
  ledger.line({
    kind: 'settlement',
    account,
    before,
    fields: [
      due.market,
      due.period,
      line.side ?? '',
      line.declaredWh,
      line.tradedWh,
      line.importWh,
      line.exportWh,
      line.quality,
      line.gridCharge,
      line.gridCredit,
      line.rewardDue,
      line.reward,
      ledger.balance(account).arrears,
      line.energyMoney,
      line.shortfallWh,
      line.penalty,
      line.penaltyShare,
      line.fees,
      line.credit,
      line.version,
    ],
  });
  if (line.shared !== undefined) {
    const { soldWh, boughtWh, price, wheeling } = line.shared;
    const fields = [due.market, due.period, soldWh, boughtWh, price, wheeling, line.version];
    ledger.line({ kind: 'shared', account, fields });
  }
  addSettled(ledger, key, { market, line, old, position: world.get(POSITIONS, key) });
}

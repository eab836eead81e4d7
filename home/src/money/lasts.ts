// Warns before the money of a home runs out: how long it lasts at the rate of the last days, by
// what the chain settled for them.
import { printFixed } from '../../../core/src/decimal.js';
import { DAY_MS } from '../../../core/src/time.js';

export interface Balance {
  /** Money in base units. */
  readonly available: bigint;
  readonly locked: bigint;
  readonly arrears: bigint;
  /** What the periods of a span of chain time came to, income positive. */
  settled(fromMs: number, toMs: number): bigint;
  /** Chain ms. */
  readonly nowMs: number;
  readonly currency: string;
  readonly moneyDecimals: number;
}

export interface BalanceWarning {
  readonly isOn: boolean;
  readonly text: string;
}

/** A week has its washing day and its Sunday. */
const DAYS = 7;
const WARN_DAYS = 7n;
const CALM_DAYS = 10n;
const NEXT = 'top up with: busbar home topup AMOUNT';

/** Days for which the money lasts; undefined: nothing is spent. */
function daysLeft({ available, locked, settled, nowMs }: Balance): bigint | undefined {
  const days = Array.from({ length: DAYS }, (_, i) =>
    settled(nowMs - (i + 1) * DAY_MS, nowMs - i * DAY_MS),
  );
  // A new home has fewer days behind it; one without any line was off.
  const lived = BigInt(days.filter((money) => money !== 0n).length);
  const spent = -days.reduce((sum, money) => sum + money, 0n);
  return spent <= 0n ? undefined : ((available + locked) * lived) / spent;
}

/** `isLow`: whether the warning stands; it ends a little later than it begins. */
export function balanceWarning(balance: Balance, isLow: boolean): BalanceWarning {
  const { available, locked, arrears, currency, moneyDecimals } = balance;
  const print = (money: bigint): string => {
    const cent = 10n ** BigInt(moneyDecimals - 2);
    return `${printFixed(money / cent, 2)} ${currency}`;
  };
  if (arrears > 0n) return { isOn: true, text: `the account owes ${print(arrears)}: ${NEXT}` };
  if (available + locked <= 0n)
    return { isOn: true, text: `the account is empty, and bids need money: ${NEXT}` };
  const days = daysLeft(balance);
  const isOn = days !== undefined && days < (isLow ? CALM_DAYS : WARN_DAYS);
  if (!isOn) return { isOn, text: `the account has ${print(available)}` };
  const left = days === 0n ? 'less than a day' : days === 1n ? 'a day' : `${days} days`;
  return { isOn, text: `the account has ${print(available)} left, enough for ${left}: ${NEXT}` };
}

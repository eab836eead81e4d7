// Lists what differs between two tariffs of a `sharing` market, by the names of a tariff file.
import { printMinimal } from '../../../core/src/decimal.js';
import {
  ALWAYS,
  type PriceBand,
  SHARING_PRICE_DECIMALS,
  type SharingTariff,
} from '../../../core/src/sharingTariff.js';
import { formatWeekdays } from '../../../core/src/weekdays.js';
import type { Difference } from '../../../state/src/changes/differences.js';

const PPM_DECIMALS = 6;
const PERCENT_DECIMALS = 4;

const formatPrice = (units: bigint): string => printMinimal(units, SHARING_PRICE_DECIMALS);

/** A date such as 401, or a minute of the day. */
const formatPair = (value: number, base: number, separator: string): string =>
  [Math.floor(value / base), value % base].map((n) => `${n}`.padStart(2, '0')).join(separator);

function formatBand(band: PriceBand): string {
  const { firstDate, lastDate, weekdays, fromMinute, untilMinute, index, floor, cap } = band;
  const isAllYear = firstDate === ALWAYS.firstDate && lastDate === ALWAYS.lastDate;
  const isAllDay = fromMinute === ALWAYS.fromMinute && untilMinute === ALWAYS.untilMinute;
  const parts = [
    !isAllYear && `${formatPair(firstDate, 100, '-')}/${formatPair(lastDate, 100, '-')}`,
    weekdays !== ALWAYS.weekdays && formatWeekdays(weekdays),
    !isAllDay && `${formatPair(fromMinute, 60, ':')}–${formatPair(untilMinute, 60, ':')}`,
    index !== undefined && `${printMinimal(band.factorPpm, PPM_DECIMALS)} × ${index} +`,
    formatPrice(band.base),
    floor !== undefined && `≥ ${formatPrice(floor)}`,
    cap !== undefined && `≤ ${formatPrice(cap)}`,
  ];
  return parts.filter((part) => part !== false).join(' ');
}

function listValues({ groups, chargeVatPpm, creditVatPpm }: SharingTariff): Map<string, string> {
  const values = new Map([
    ['vat', `${printMinimal(chargeVatPpm, PERCENT_DECIMALS)} %`],
    ['creditVat', `${printMinimal(creditVatPpm, PERCENT_DECIMALS)} %`],
  ]);
  const add = (name: string, value: string): void => {
    values.set(name, values.has(name) ? `${values.get(name)}, ${value}` : value);
  };
  for (const group of groups) {
    for (const side of ['buy', 'sell', 'restBuy', 'restSell'] as const)
      for (const band of group[side] ?? []) add(`${group.name}: ${side}`, formatBand(band));
    for (const { name, per, amount } of group.fees)
      add(`${group.name}: ${name}`, `${formatPrice(amount)}/${per}`);
  }
  return values;
}

export function listTariffDifferences(old: SharingTariff, next: SharingTariff): Difference[] {
  const [before, after] = [listValues(old), listValues(next)];
  return [...new Set([...after.keys(), ...before.keys()])]
    .map((name) => ({ name, before: before.get(name) ?? '', after: after.get(name) ?? '' }))
    .filter((one) => one.before !== one.after);
}

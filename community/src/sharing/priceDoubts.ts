// Finds prices that are allowed, but are usually typing errors (docs/operators/tariffs.md).
import { z } from 'zod';
import { largest, least, magnitude, PPM } from '../../../core/src/amount.js';
import { printFixed, printMinimal } from '../../../core/src/decimal.js';
import {
  SHARING_PRICE_DECIMALS,
  type SharingPrice,
  type SharingTariff,
  type TariffGroup,
} from '../../../core/src/sharingTariff.js';
import { formatDay } from '../../../market/src/sharing/dates.js';
import { findTariff } from '../../../market/src/sharing/invoice.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { defineMeta, type Register } from '../register/database.js';
import { readSettings } from '../register/settings.js';
import { listRuns } from './frozen.js';

const UNIT = 10n ** BigInt(SHARING_PRICE_DECIMALS);
/** Above these, a price per kWh was probably meant in cents. Other currencies have no limit. */
const HIGHEST_PRICES: readonly (readonly [currencies: string, price: bigint])[] = [
  ['EUR CHF GBP USD CAD AUD NZD SGD', UNIT],
  ['CNY DKK NOK SEK PLN RON BRL', 5n * UNIT],
];
/** A price is far from another if it is more than twice or less than half, and not this close. */
const CLOSE_PRICE = UNIT / 50n;
/** A higher factor of an index was probably meant in percent. */
const HIGHEST_FACTOR_PPM = 5n * PPM;

const SIDES = ['buy', 'sell', 'restBuy', 'restSell'] as const;

export const formatPrice = (price: bigint, currency: string): string =>
  `${printFixed(price, SHARING_PRICE_DECIMALS).replace(/0{1,3}$/, '')} ${currency}`;

const findHighestPrice = (currency: string): bigint | undefined =>
  HIGHEST_PRICES.find(([names]) => names.split(' ').includes(currency))?.[1];

function isTooHigh(price: bigint, currency: string): boolean {
  const limit = findHighestPrice(currency);
  return limit !== undefined && magnitude(price) > limit;
}

/** Single prices of a market may be extreme, so this questions only the series as a whole. */
export function questionIndexLevel(
  { lowest, mean, highest }: Readonly<Record<'lowest' | 'mean' | 'highest', bigint>>,
  currency: string,
): Explanation[] {
  const what = explain('errors.priceDoubts.indexMean');
  if (isTooHigh(mean, currency)) return questionPrice({ what, price: mean }, currency);
  const peak = largest(magnitude(lowest), magnitude(highest));
  const isTooLow = peak > 0n && 1000n * peak < (findHighestPrice(currency) ?? 0n);
  return isTooLow
    ? [explain('errors.priceDoubts.low', { price: formatPrice(peak, currency) })]
    : [];
}

export interface PriceChange {
  readonly what: Explanation;
  /** In 10^-5 currency per kWh. */
  readonly price: bigint;
  readonly previous?: bigint | undefined;
}

/** At most one doubt. */
export function questionPrice({ what, price, previous }: PriceChange, currency: string) {
  const values = { what, price: formatPrice(price, currency) };
  if (isTooHigh(price, currency)) return [explain('errors.priceDoubts.high', values)];
  if (previous === undefined || isTooHigh(previous, currency)) return [];
  const [low, high] = [least(price, previous), largest(price, previous)];
  if (high <= 2n * low || high - low <= CLOSE_PRICE) return [];
  const before = formatPrice(previous, currency);
  return [explain('errors.priceDoubts.far', { ...values, previous: before })];
}

/** That of the last band, unless it follows an index. */
function findFixedPrice(price: SharingPrice | undefined): bigint | undefined {
  const band = price?.at(-1);
  return band?.index === undefined ? band?.base : undefined;
}

function questionGroup(group: TariffGroup, old: TariffGroup | undefined, currency: string) {
  const prices = SIDES.flatMap((side) => {
    const what = explain('errors.priceDoubts.side', { side, group: group.name });
    return (group[side] ?? []).flatMap((band, i, bands): Explanation[] => {
      const isUsual = i === bands.length - 1 && band.index === undefined;
      const previous = isUsual ? findFixedPrice(old?.[side]) : undefined;
      const factor = printMinimal(band.factorPpm, 6);
      return [
        ...questionPrice({ what, price: band.base, previous }, currency),
        ...questionPrice({ what, price: band.floor ?? 0n }, currency),
        ...(band.factorPpm > HIGHEST_FACTOR_PPM
          ? [explain('errors.priceDoubts.factor', { what, factor })]
          : []),
      ];
    });
  });
  const fees = group.fees
    .filter(({ per }) => per === 'kWh-bought' || per === 'kWh-sold')
    .flatMap(({ name, amount }) =>
      questionPrice({ what: explain('errors.priceDoubts.fee', { name }), price: amount }, currency),
    );
  const [buy, sell] = [findFixedPrice(group.buy), findFixedPrice(group.sell)];
  if (buy === undefined || sell === undefined || sell <= buy) return [...prices, ...fees];
  const values = { buy: formatPrice(buy, currency), sell: formatPrice(sell, currency) };
  return [...prices, ...fees, explain('errors.priceDoubts.loss', { group: group.name, ...values })];
}

export const listPriceDoubts = (
  tariff: SharingTariff,
  previous: SharingTariff | undefined,
  currency: string,
): Explanation[] =>
  tariff.groups.flatMap((group) => {
    const old = previous?.groups.find(({ name }) => name === group.name) ?? previous?.groups[0];
    return questionGroup(group, old, currency);
  });

export const findTariffOn = (
  tariffs: readonly SharingTariff[],
  day: number,
): SharingTariff | undefined =>
  tariffs.some(({ fromDay }) => fromDay <= day) ? findTariff(tariffs, day) : undefined;

const ACCEPTED_META = defineMeta('acceptedTariffs', z.array(z.number()));

/** The numbers of the versions that a close has met. */
export const listAcceptedTariffs = (register: Register): Set<number> =>
  new Set([
    ...listRuns(register).flatMap(({ tariffs }) => tariffs),
    ...(register.readMeta(ACCEPTED_META) ?? []),
  ]);

export interface RunDoubts {
  readonly doubts: readonly Explanation[];
  /** Call it in the transaction of the close, so that no later one asks again. */
  accept(): void;
}

/** For a run that is not frozen yet: the doubts about versions that no close has met before. */
export function listRunDoubts(
  register: Register,
  tariffs: readonly SharingTariff[],
  run: { readonly firstDay: number; readonly lastDay: number },
): RunDoubts {
  const accepted = listAcceptedTariffs(register);
  const firstDay = listRuns(register)[0]?.firstDay ?? run.firstDay;
  const isAccepted = (tariff: SharingTariff): boolean => accepted.has(tariffs.indexOf(tariff) + 1);
  const fresh = tariffs.filter(
    (tariff) =>
      !isAccepted(tariff) &&
      tariff.fromDay <= run.lastDay &&
      findTariff(tariffs, Math.max(tariff.fromDay, firstDay)) === tariff,
  );
  const { currency } = readSettings(register);
  const doubts = fresh.flatMap((tariff) => {
    const previous = findTariffOn(tariffs.filter(isAccepted), Math.max(tariff.fromDay, firstDay));
    return listPriceDoubts(tariff, previous, currency).map((doubt) =>
      explain('errors.priceDoubts.inTariff', { day: formatDay(tariff.fromDay), doubt }),
    );
  });
  const numbers = [...accepted, ...fresh.map((tariff) => tariffs.indexOf(tariff) + 1)];
  return { doubts, accept: () => register.writeMeta(ACCEPTED_META, numbers) };
}

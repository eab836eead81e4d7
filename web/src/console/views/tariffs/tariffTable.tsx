// One version of a sharing community's prices, with its groups, time bands and fees.
import type { JSX } from 'preact';
import {
  ALWAYS,
  type PriceBand,
  SHARING_PRICE_DECIMALS,
  type SharingPrice,
  type SharingTariff,
  type TariffGroup,
} from '../../../../../core/src/sharingTariff.js';
import { language, wordsOf } from '../../../show/language.js';
import { unit, writeAmount } from '../../../show/numbers.js';

export const priceWords = wordsOf({
  en: {
    buy: 'Buyers pay',
    sell: 'Producers get',
    perKwh: 'per kWh',
    restBuy: 'Other energy bought',
    restSell: 'Other energy sold',
    per: {
      'kWh-bought': 'per kWh bought',
      'kWh-sold': 'per kWh sold',
      day: 'per day',
      month: 'per month',
    },
    vat: (rate: string, credit: string) =>
      `Before VAT: ${rate} % on charges, and ${credit} % on credits to members who are ` +
      'liable for it.',
    noVat: 'No VAT is charged.',
    floor: 'at least',
    cap: 'at most',
  },
  de: {
    buy: 'Abnehmer zahlen',
    sell: 'Erzeuger erhalten',
    perKwh: 'je kWh',
    restBuy: 'Übriger Bezug',
    restSell: 'Übrige Einspeisung',
    per: {
      'kWh-bought': 'je bezogener kWh',
      'kWh-sold': 'je gelieferter kWh',
      day: 'je Tag',
      month: 'je Monat',
    },
    vat: (rate, credit) =>
      `Zuzüglich Umsatzsteuer: ${rate} % auf Rechnungen, ${credit} % auf Gutschriften an ` +
      'steuerpflichtige Mitglieder.',
    noVat: 'Es fällt keine Umsatzsteuer an.',
    floor: 'mindestens',
    cap: 'höchstens',
  },
  zh: {
    buy: '用电方支付',
    sell: '发电方获得',
    perKwh: '每 kWh',
    restBuy: '其余用电',
    restSell: '其余上网电量',
    per: { 'kWh-bought': '每购入 kWh', 'kWh-sold': '每售出 kWh', day: '每天', month: '每月' },
    vat: (rate, credit) =>
      `以上为税前价格：收费的增值税率为 ${rate}%，向纳税成员付款的税率为 ${credit}%。`,
    noVat: '不收取增值税。',
    floor: '最低',
    cap: '最高',
  },
});

export const PERCENT_DECIMALS = 4;
const PPM_DECIMALS = 6;

/** With all the decimals that it has, and at least two. */
export function formatRate(units: bigint, decimals = SHARING_PRICE_DECIMALS): string {
  const { currency } = unit.value;
  const digits = { minimumFractionDigits: 2, maximumFractionDigits: Math.max(2, decimals) };
  const value = Number(units) / 10 ** decimals;
  return /^[A-Z]{3}$/.test(currency)
    ? value.toLocaleString(language.value, { style: 'currency', currency, ...digits })
    : `${value.toLocaleString(language.value, digits)}\u00A0${currency}`;
}

export const formatMinute = (minute: number): string =>
  [Math.floor(minute / 60), minute % 60].map((part) => String(part).padStart(2, '0')).join(':');

const formatUtc = (ms: number, options: Intl.DateTimeFormatOptions): string =>
  new Date(ms).toLocaleDateString(language.value, { ...options, timeZone: 'UTC' });

/** `date` is month x 100 + day. */
export const formatSeason = (date: number): string =>
  formatUtc(Date.UTC(2024, Math.floor(date / 100) - 1, date % 100), {
    day: 'numeric',
    month: 'short',
  });

/** Bit 0 is Monday, with which the year 2024 began. */
export const formatWeekdays = (weekdays: number): string =>
  [0, 1, 2, 3, 4, 5, 6]
    .filter((i) => weekdays & (1 << i))
    .map((i) => formatUtc(Date.UTC(2024, 0, 1 + i), { weekday: 'short' }))
    .join(' ');

function formatTimes({
  firstDate,
  lastDate,
  weekdays,
  fromMinute,
  untilMinute,
}: PriceBand): string {
  const isAllYear = firstDate === ALWAYS.firstDate && lastDate === ALWAYS.lastDate;
  const isAllDay = fromMinute === ALWAYS.fromMinute && untilMinute === ALWAYS.untilMinute;
  return [
    !isAllYear && `${formatSeason(firstDate)} – ${formatSeason(lastDate)}`,
    weekdays !== ALWAYS.weekdays && formatWeekdays(weekdays),
    !isAllDay && `${formatMinute(fromMinute)}–${formatMinute(untilMinute)}`,
  ]
    .filter(Boolean)
    .join(', ');
}

function formatBand({ base, index, factorPpm, floor, cap }: PriceBand): string {
  if (index === undefined) return formatRate(base);
  const factor = (Number(factorPpm) / 10 ** PPM_DECIMALS).toLocaleString(language.value, {
    maximumFractionDigits: PPM_DECIMALS,
  });
  return [
    `${factor} × ${index} ${base < 0n ? '−' : '+'} ${formatRate(base < 0n ? -base : base)}`,
    floor !== undefined && `${priceWords().floor} ${formatRate(floor)}`,
    cap !== undefined && `${priceWords().cap} ${formatRate(cap)}`,
  ]
    .filter(Boolean)
    .join(', ');
}

/** The last band, which holds whenever no other does. */
export const formatPrice = (price: SharingPrice): string => price.slice(-1).map(formatBand).join();

function Group({ group }: { readonly group: TariffGroup }): JSX.Element {
  const words = priceWords();
  return (
    <dl class="figures prices">
      {(['buy', 'sell', 'restBuy', 'restSell'] as const).map((side) => {
        const price = group[side];
        if (price === undefined) return null;
        return (
          <div key={side}>
            <dt>{words[side]}</dt>
            <dd class={price.at(-1)?.index === undefined ? '' : 'formula'}>
              {formatPrice(price)} <small>{words.perKwh}</small>
              {price.slice(0, -1).map((band) => (
                <small key={formatTimes(band)} class="below">
                  {formatTimes(band)}: {formatBand(band)}
                </small>
              ))}
            </dd>
          </div>
        );
      })}
      {group.fees.map(({ name, per, amount }) => (
        <div key={`${name} ${per}`}>
          <dt>{name}</dt>
          <dd>
            {formatRate(amount)} <small>{words.per[per]}</small>
          </dd>
        </div>
      ))}
    </dl>
  );
}

export function TariffTable({ tariff }: { readonly tariff: SharingTariff }): JSX.Element {
  const { groups, chargeVatPpm, creditVatPpm } = tariff;
  const rates = [chargeVatPpm, creditVatPpm].map((ppm) => writeAmount(ppm, PERCENT_DECIMALS));
  const { vat, noVat } = priceWords();
  return (
    <div class="tariff">
      {groups.map((group) => (
        <div key={group.number}>
          {groups.length > 1 && <h3>{group.name}</h3>}
          <Group group={group} />
        </div>
      ))}
      <p class="quiet small">
        {chargeVatPpm + creditVatPpm === 0n ? noVat : vat(rates[0] ?? '', rates[1] ?? '')}
      </p>
    </div>
  );
}

// The member's prices, and the changes that are already decided.
import type { JSX } from 'preact';
import { DAY_MS } from '../../../core/src/time.js';
import { ALWAYS, type PriceBand } from '../../../core/src/sharingTariff.js';
import { formatDate } from '../console/kit/format.js';
import { language, wordsOf } from '../show/language.js';
import { unit } from '../show/numbers.js';
import type { Home } from './books.js';

const words = wordsOf({
  en: {
    title: 'Your prices',
    buy: 'From neighbours, you pay',
    sell: 'To neighbours, you get',
    sharedBuy: 'For shared energy, you pay',
    sharedSell: 'For shared energy, you get',
    restBuy: 'From the grid, you pay',
    restSell: 'To the grid, you get',
    fee: 'Grid fee',
    'kWh-bought': 'per kWh from neighbours',
    'kWh-sold': 'per kWh to neighbours',
    day: 'per day',
    month: 'per month',
    kwh: 'per kWh',
    otherwise: 'at other times',
    byTime: 'by time of day',
    floor: 'at least',
    cap: 'at most',
    from: (date: string) => `From ${date}`,
    vat: (rate: string) => `${rate} VAT is added to what you pay.`,
    varies: 'The price between neighbours changes with supply and demand.',
    contracts: 'Contracts have their own prices. Shared energy is what they leave.',
  },
  de: {
    title: 'Ihre Preise',
    buy: 'Von Nachbarn, Sie zahlen',
    sell: 'An Nachbarn, Sie erhalten',
    sharedBuy: 'Für geteilten Strom zahlen Sie',
    sharedSell: 'Für geteilten Strom erhalten Sie',
    restBuy: 'Aus dem Netz, Sie zahlen',
    restSell: 'Ins Netz, Sie erhalten',
    fee: 'Netzentgelt',
    'kWh-bought': 'je kWh von Nachbarn',
    'kWh-sold': 'je kWh an Nachbarn',
    day: 'je Tag',
    month: 'je Monat',
    kwh: 'je kWh',
    otherwise: 'zu anderen Zeiten',
    byTime: 'je nach Tageszeit',
    floor: 'mindestens',
    cap: 'höchstens',
    from: (date) => `Ab ${date}`,
    vat: (rate) => `Auf das, was Sie zahlen, kommen ${rate} Umsatzsteuer.`,
    varies: 'Der Preis zwischen Nachbarn richtet sich nach Angebot und Nachfrage.',
    contracts: 'Verträge haben eigene Preise. Geteilt wird, was sie übrig lassen.',
  },
  zh: {
    title: '您的电价',
    buy: '用邻居的电，您支付',
    sell: '送电给邻居，您获得',
    sharedBuy: '用共享电量，您支付',
    sharedSell: '送出共享电量，您获得',
    restBuy: '用电网的电，您支付',
    restSell: '送电给电网，您获得',
    fee: '过网费',
    'kWh-bought': '每 kWh（来自邻居）',
    'kWh-sold': '每 kWh（送给邻居）',
    day: '每天',
    month: '每月',
    kwh: '每 kWh',
    otherwise: '其他时间',
    byTime: '随时段变化',
    floor: '最低',
    cap: '最高',
    from: (date) => `自 ${date} 起`,
    vat: (rate) => `您支付的金额另加 ${rate} 增值税。`,
    varies: '邻居之间的电价随供需变化。',
    contracts: '合同另有各自的价格，合同之外的剩余电量为共享电量。',
  },
});

type PriceList = Home['prices'][number];

/** With all its decimals: a price is not rounded. */
function formatPrice(units: bigint, decimals: number): string {
  const { currency } = unit.value;
  const digits = { minimumFractionDigits: 2, maximumFractionDigits: Math.max(2, decimals) };
  const value = Number(units) / 10 ** decimals;
  return /^[A-Z]{3}$/.test(currency)
    ? value.toLocaleString(language.value, { style: 'currency', currency, ...digits })
    : `${value.toLocaleString(language.value, digits)} ${currency}`;
}

const formatPpm = (ppm: bigint): string =>
  (Number(ppm) / 1e6).toLocaleString(language.value, {
    style: 'percent',
    maximumFractionDigits: 4,
  });

const formatUtc = (ms: number, options: Intl.DateTimeFormatOptions): string =>
  new Date(ms).toLocaleString(language.value === 'en' ? 'en-GB' : language.value, {
    timeZone: 'UTC',
    ...options,
  });

/** 2024 is a leap year, and begins on a Monday. */
const YEAR = 2024;

function describeTimes(band: PriceBand): string {
  const { firstDate, lastDate, weekdays, fromMinute, untilMinute } = band;
  const formatSeason = (date: number): string =>
    formatUtc(Date.UTC(YEAR, Math.floor(date / 100) - 1, date % 100), {
      day: 'numeric',
      month: 'short',
    });
  const formatMinute = (minute: number): string =>
    `${Math.floor(minute / 60)}:${String(minute % 60).padStart(2, '0')}`;
  const days = [0, 1, 2, 3, 4, 5, 6]
    .filter((day) => weekdays & (1 << day))
    .map((day) => formatUtc(Date.UTC(YEAR, 0) + day * DAY_MS, { weekday: 'short' }));
  const parts = [
    (firstDate !== ALWAYS.firstDate || lastDate !== ALWAYS.lastDate) &&
      `${formatSeason(firstDate)} – ${formatSeason(lastDate)}`,
    weekdays !== ALWAYS.weekdays && days.join(' '),
    untilMinute - fromMinute !== ALWAYS.untilMinute &&
      `${formatMinute(fromMinute)}–${formatMinute(untilMinute)}`,
  ];
  return parts.filter(Boolean).join(', ');
}

interface Row {
  readonly name: string;
  readonly notes: readonly (string | false)[];
  readonly figure: string;
}

function listRows({ prices, fees, decimals }: PriceList): Row[] {
  const format = (units: bigint): string => formatPrice(units, decimals);
  const formatBand = ({ base, index, factorPpm }: PriceBand): string => {
    if (index === undefined) return format(base);
    const added = base === 0n ? '' : base < 0n ? ` − ${format(-base)}` : ` + ${format(base)}`;
    return `${formatPpm(factorPpm)} × ${index}${added}`;
  };
  const energy = prices.flatMap(({ kind, bands, highest }) =>
    bands.map((band) => ({
      name: words()[kind],
      figure: formatBand(band) + (highest === undefined ? '' : ` – ${format(highest)}`),
      notes: [
        words().kwh,
        bands.length > 1 && (describeTimes(band) || words().otherwise),
        highest !== undefined && words().byTime,
        band.floor !== undefined && `${words().floor} ${format(band.floor)}`,
        band.cap !== undefined && `${words().cap} ${format(band.cap)}`,
      ],
    })),
  );
  const charged = fees.map(({ name, per, amount }) => ({
    name: name || words().fee,
    notes: [words()[per]],
    figure: format(amount),
  }));
  return [...energy, ...charged];
}

export function Prices({ home }: { readonly home: Home }): JSX.Element | null {
  const lists = home.prices.filter((list) => listRows(list).length > 0);
  if (lists.length === 0) return null;
  const isVariable = !home.isSharing && !lists[0]?.prices.some(({ kind }) => kind === 'buy');
  const hasPool = lists[0]?.prices.some(({ kind }) => kind === 'sharedBuy');
  return (
    <section class="section prices">
      <header>
        <h2>{words().title}</h2>
      </header>
      {lists.map((list) => (
        <div key={list.from} class={list.from === undefined ? '' : 'note'}>
          {list.from !== undefined && <h3>{words().from(formatDate(list.from))}</h3>}
          <ul class="rows">
            {listRows(list).map(({ name, notes, figure }) => (
              <li key={`${name} ${notes}`}>
                <span>
                  {name}
                  <small class="quiet below">{notes.filter(Boolean).join(' · ')}</small>
                </span>
                <span class="figure">{figure}</span>
              </li>
            ))}
          </ul>
          {list.vatPpm > 0n && <p class="small quiet">{words().vat(formatPpm(list.vatPpm))}</p>}
        </div>
      ))}
      {isVariable && <p class="small quiet">{words()[hasPool ? 'contracts' : 'varies']}</p>}
    </section>
  );
}

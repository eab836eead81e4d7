// Own orders with what became of them, each in a sentence; of those that found nobody also what
// would have helped.
import { useMemo, useState } from 'preact/hooks';
import { DAY_MS } from '../../../../core/src/time.js';
import { Seal } from '../../kit/seal.js';
import { Section } from '../../kit/section.js';
import { refusalOf } from '../../kit/refusal.js';
import { wordsOf } from '../../show/language.js';
import { clock, dayStart, energy, price, shortDay, unit } from '../../show/numbers.js';
import { poolWords } from '../../show/withPool.js';
import { useMy, useTold } from '../../source/live.js';
import { hrefOf } from '../../source/route.js';
import { who } from '../../source/who.js';
import { fillOf } from './fill.js';
import type { Market } from './props.js';
import type { Order } from './worth.js';
import { hasTrait } from '../../../../core/src/mechanismTraits.js';

interface OrderWords {
  readonly title: string;
  readonly none: string;
  readonly more: string;
  readonly sealed: (sell: boolean, kWh: string) => string;
  readonly open: (sell: boolean, kWh: string, price: string) => string;
  readonly matched: string;
  readonly traded: (sell: boolean, kWh: string, price: string) => string;
  readonly partly: (sell: boolean, kWh: string, all: string, price: string) => string;
  readonly unmatched: (sell: boolean, kWh: string) => string;
  readonly forfeited: string;
  readonly cancelled: string;
  readonly void: string;
  readonly grid: (sell: boolean, isAll: boolean) => string;
  readonly fillsAll: (sell: boolean, change: string) => string;
  readonly fillsSome: (sell: boolean, change: string, kWh: string) => string;
  readonly nothing: (sell: boolean) => string;
  readonly bond: string;
}

const words = wordsOf<OrderWords>({
  en: {
    title: 'My orders',
    none: 'Nothing yet.',
    more: 'Show more',
    sealed: (sell, kWh) => `${sell ? 'Offers' : 'Asks for'} ${kWh}. Nobody sees the price yet.`,
    open: (sell, kWh, at) =>
      sell ? `Offers ${kWh} at ${at} or more` : `Asks for ${kWh} at ${at} or less`,
    matched: 'Fully matched',
    traded: (sell, kWh, at) => `${sell ? 'Sold' : 'Bought'} ${kWh} at ${at}`,
    partly: (sell, kWh, all, at) => `${sell ? 'Sold' : 'Bought'} ${kWh} of ${all} at ${at}`,
    unmatched: (sell, kWh) => `${sell ? 'Sold' : 'Bought'} none of ${kWh}`,
    forfeited: 'The sealed bid was not revealed in time',
    cancelled: 'Cancelled. Nothing was locked.',
    void:
      'The market was cancelled for this period. Nothing is lost: the locked money was ' +
      'released.',
    grid: (sell, isAll) => `The grid ${sell ? 'takes' : 'delivers'} ${isAll ? 'it' : 'the rest'}.`,
    fillsAll: (sell, change) =>
      sell
        ? `${change} less per kWh would have sold all of it.`
        : `${change} more per kWh would have bought all of it.`,
    fillsSome: (sell, change, kWh) =>
      sell
        ? `${change} less per kWh would have sold ${kWh}.`
        : `${change} more per kWh would have bought ${kWh}.`,
    nothing: (sell) =>
      sell
        ? 'Neighbours needed no more, at any price.'
        : 'Neighbours had no more to sell, at any price.',
    bond: 'The bid’s bond went to the community. Keep your home program running to avoid this.',
  },
  zh: {
    title: '我的订单',
    none: '还没有订单。',
    more: '显示更多',
    sealed: (sell, kWh) => `${sell ? '出售' : '求购'} ${kWh}，价格暂时保密。`,
    open: (sell, kWh, at) => (sell ? `出售 ${kWh}，不低于 ${at}` : `求购 ${kWh}，不高于 ${at}`),
    matched: '已全部找到伙伴',
    traded: (sell, kWh, at) => `${sell ? '已售出' : '已购买'} ${kWh}，单价 ${at}`,
    partly: (sell, kWh, all, at) => `${all} 中${sell ? '售出' : '购得'} ${kWh}，单价 ${at}`,
    unmatched: (sell, kWh) => `${kWh} 未能${sell ? '售出' : '购得'}`,
    forfeited: '密封出价没有及时公开',
    cancelled: '已撤回，没有锁定任何金额。',
    void: '本次交易没有举行。没有任何损失，锁定的金额已释放。',
    grid: (sell, isAll) => `${isAll ? '' : '其余'}由电网${sell ? '收购' : '供应'}。`,
    fillsAll: (sell, change) =>
      `每 kWh ${sell ? '低' : '高'} ${change} 就能全部${sell ? '售出' : '购得'}。`,
    fillsSome: (sell, change, kWh) =>
      `每 kWh ${sell ? '低' : '高'} ${change} 就能${sell ? '售出' : '购得'} ${kWh}。`,
    nothing: (sell) =>
      sell ? '无论什么价格，邻居都不再需要电。' : '无论什么价格，邻居都没有更多的电可卖。',
    bond: '押金已归社区。请让家庭程序保持运行，就不会再发生。',
  },
  de: {
    title: 'Meine Aufträge',
    none: 'Noch nichts.',
    more: 'Mehr zeigen',
    sealed: (sell, kWh) => `${sell ? 'Bietet' : 'Sucht'} ${kWh}. Den Preis sieht noch niemand.`,
    open: (sell, kWh, at) => (sell ? `Bietet ${kWh} ab ${at}` : `Sucht ${kWh} bis ${at}`),
    matched: 'Alles hat Partner gefunden',
    traded: (sell, kWh, at) => `${kWh} ${sell ? 'verkauft' : 'gekauft'} zu ${at}`,
    partly: (sell, kWh, all, at) => `${kWh} von ${all} ${sell ? 'verkauft' : 'gekauft'} zu ${at}`,
    unmatched: (sell, kWh) => `Nichts von ${kWh} ${sell ? 'verkauft' : 'gekauft'}`,
    forfeited: 'Das versiegelte Gebot wurde nicht rechtzeitig geöffnet',
    cancelled: 'Zurückgenommen. Nichts ist gebunden.',
    void: 'Der Markt fiel aus. Nichts ging verloren: Was gebunden war, ist wieder frei.',
    grid: (sell, isAll) => `${isAll ? 'Das' : 'Den Rest'} ${sell ? 'nimmt' : 'liefert'} das Netz.`,
    fillsAll: (sell, change) =>
      `${change} ${sell ? 'weniger' : 'mehr'} je kWh, und alles wäre ` +
      `${sell ? 'verkauft' : 'gekauft'}.`,
    fillsSome: (sell, change, kWh) =>
      `${change} ${sell ? 'weniger' : 'mehr'} je kWh hätten ${kWh} gebracht.`,
    nothing: (sell) =>
      sell
        ? 'Die Nachbarn brauchten nicht mehr, zu keinem Preis.'
        : 'Die Nachbarn hatten nicht mehr, zu keinem Preis.',
    bond:
      'Das Pfand ging an die Gemeinschaft. Läuft das Programm Ihres Hauses durch, passiert ' +
      'das nicht.',
  },
});

function textOf(order: Order): string {
  const say = words();
  const isSell = order.side === 'sell';
  const all = energy(order.energyWh ?? 0, 2);
  const traded = energy(order.tradedWh ?? 0, 2);
  const at = price(order.tradedPrice ?? order.price ?? 0);
  switch (order.state) {
    case 'sealed':
      return say.sealed(isSell, all);
    case 'open':
    case 'revealed':
      return order.energyWh === '0' ? say.matched : say.open(isSell, all, at);
    case 'traded':
      return say.traded(isSell, all, at);
    case 'partly':
      return say.partly(isSell, traded, all, at);
    case 'unmatched':
      return say.unmatched(isSell, all);
    case 'forfeited':
      return say.forfeited;
    default:
      return order.state === 'void' ? say.void : say.cancelled;
  }
}

interface OrdersProps {
  readonly market: Market;
  readonly account: string;
  /** Chain ms. */
  readonly nowMs: number;
}

const FEW = 5;

export function Orders({ market, account, nowMs }: OrdersProps) {
  const [shown, show] = useState(FEW);
  const told = useTold('account_orders', { account }).value;
  const orders = (told?.value.orders ?? []).filter((order) => order.market === market.id);
  const { title, none, more } = words();
  // Agreements have a list of their own.
  const isElsewhere = hasTrait(market.mechanism, 'negotiatesContracts') && orders.length === 0;
  if (told === undefined || isElsewhere) return null;
  return (
    <Section title={title} aside={<Seal seal={told.seal} />}>
      {orders.length === 0 && <p class="quiet">{none}</p>}
      {who.value?.home !== undefined && <Refusals {...{ market, nowMs }} />}
      <ul class="rows">
        {orders.slice(0, shown).map((order) => (
          <Line key={`${order.period}${order.id}`} {...{ order, market, account, nowMs }} />
        ))}
      </ul>
      {orders.length > shown && (
        <button class="soft" onClick={() => show(shown + 4 * FEW)}>
          {more}
        </button>
      )}
    </Section>
  );
}

/** What the chain did not take at all stands only in the diary of the home. */
function Refusals({ market, nowMs }: Omit<OrdersProps, 'account'>) {
  const { news = [] } = useMy('my_news', { limit: '100' }).value ?? {};
  const refused = news.flatMap((one) => (one.what === 'refused' ? [one] : []));
  const recent = refused.filter(
    (one) => one.market === market.id && Number(one.atMs) > nowMs - DAY_MS,
  );
  return (
    <>
      {recent.slice(0, FEW).map(({ id, startMs, code }) => (
        <p key={id} class="note">
          <b>{clock(startMs)}</b> {refusalOf({ code })}
        </p>
      ))}
    </>
  );
}

interface LineProps extends OrdersProps {
  readonly order: Order;
}

function Line({ order, market, account, nowMs }: LineProps) {
  const startMs = Number(order.period) * Number(market.periodMs);
  const isShort = order.state === 'unmatched' || order.state === 'partly';
  return (
    <li>
      <span class="when">
        <a href={hrefOf('trade', [market.id, order.period])}>
          <b>{clock(startMs)}</b>
        </a>
        {startMs < dayStart(nowMs) && <span class="small quiet why">{shortDay(startMs)}</span>}
      </span>
      <span class="what">
        {textOf(order)}
        {isShort && (
          <span class="small quiet why">
            {market.params.residualSharing === true
              ? poolWords().rest
              : words().grid(order.side === 'sell', order.state === 'unmatched')}{' '}
            {market.mechanism === 'call' && <Helped {...{ order, market, account }} />}
          </span>
        )}
        {order.state === 'forfeited' && <span class="small quiet why">{words().bond}</span>}
      </span>
    </li>
  );
}

/** To a thousandth of money, so that what is said is enough. */
function roundUp(change: bigint): bigint {
  const step = 10n ** BigInt(Math.max(0, unit.value.priceDecimals - 3));
  return ((change + step - 1n) / step) * step;
}

/**
 * Held again in the page, by the orders of all: what would have filled this one. Other markets than
 * call clear by other rules.
 */
function Helped({ order, market, account }: Omit<LineProps, 'nowMs'>) {
  const asked = { market: market.id, period: order.period, account };
  const quotes = useTold('market_quotes', asked, 0).value?.value.quotes;
  const tick = BigInt(String(market.params.tick));
  // An auction of 400 homes takes a while: once is enough.
  const fill = useMemo(() => fillOf(quotes ?? [], tick), [quotes, tick]);
  if (quotes === undefined || quotes === null || quotes.length === 0) return null;
  const isSell = order.side === 'sell';
  const { fillsAll, fillsSome, nothing } = words();
  if (fill === undefined) return <>{nothing(isSell)}</>;
  const change = price(roundUp(fill.change));
  const isAll = fill.energyWh >= BigInt(order.energyWh ?? 0);
  return (
    <>{isAll ? fillsAll(isSell, change) : fillsSome(isSell, change, energy(fill.energyWh, 2))}</>
  );
}

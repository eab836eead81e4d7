// Own orders with what became of them, each in a sentence; of those that found nobody also what
// would have helped.
import type { ComponentChildren, JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { MyNews } from '../../../../client/src/my/my.js';
import { DAY_MS } from '../../../../core/src/time.js';
import { marketPart } from '../../../../messages/generated/market.js';
import { Seal } from '../../kit/seal.js';
import { Section } from '../../kit/section.js';
import { refusalOf } from '../../kit/refusal.js';
import { selectWords } from '../../show/language.js';
import { describeMiss, isMiss } from '../../show/missedBids.js';
import { clock, dayStart, energy, price, shortDay, unit } from '../../show/numbers.js';
import { poolWords } from '../../show/withPool.js';
import { useMy, useTold } from '../../source/live.js';
import { hrefOf } from '../../source/route.js';
import { who } from '../../source/who.js';
import { fillOf } from './fill.js';
import type { Market } from './props.js';
import type { Order } from './worth.js';
import { hasTrait } from '../../../../core/src/mechanismTraits.js';

const words = selectWords(marketPart, 'orders');

function textOf(order: Order): string {
  const say = words();
  const isSell = order.side === 'sell';
  const all = energy(order.energyWh ?? 0, 2);
  const traded = energy(order.tradedWh ?? 0, 2);
  const at = price(order.tradedPrice ?? order.price ?? 0);
  switch (order.state) {
    case 'sealed':
      return say.sealed({ sell: isSell, kWh: all });
    case 'open':
    case 'revealed':
      return order.energyWh === '0' ? say.matched : say.open({ sell: isSell, kWh: all, at });
    case 'traded':
      return say.traded({ sell: isSell, kWh: all, at });
    case 'partly':
      return say.partly({ sell: isSell, kWh: traded, all, at });
    case 'unmatched':
      return say.unmatched({ sell: isSell, kWh: all });
    default:
      return isMiss(order.state) ? describeMiss(order.state) : say.cancelled;
  }
}

interface OrdersProps {
  readonly market: Market;
  readonly account: string;
  /** Chain ms. */
  readonly nowMs: number;
}

const FEW = 5;

export function Orders(props: OrdersProps): JSX.Element {
  return who.value?.home === undefined ? <List {...props} news={[]} /> : <HomeList {...props} />;
}

/** About a day of bids and results. */
const NEWS = { limit: '200' };

function HomeList(props: OrdersProps): JSX.Element {
  const { news = [] } = useMy('my_news', NEWS).value ?? {};
  return <List {...props} news={news.filter(({ market }) => market === props.market.id)} />;
}

interface ListProps extends OrdersProps {
  readonly news: readonly MyNews[];
}

interface Row {
  readonly key: string;
  readonly period: number;
  readonly content: ComponentChildren;
}

/** The chain has no order for a bid that was not sent, so the home's news complete its list. */
function listRows(orders: readonly Order[], { news, market, account }: ListProps): readonly Row[] {
  const missed = news.flatMap((one): Row[] => {
    if (!isMiss(one.what)) return [];
    const content = describeMiss(one.what, one.what === 'forfeited' ? one.amount : undefined);
    return [{ key: one.id, period: Number(one.startMs) / Number(market.periodMs), content }];
  });
  const booked = orders
    .filter(
      (order) => !isMiss(order.state) || !missed.some(({ period }) => `${period}` === order.period),
    )
    .map((order) => ({
      key: `${order.period}${order.id}`,
      period: Number(order.period),
      content: <Result order={order} market={market} account={account} />,
    }));
  return [...missed, ...booked].sort((a, b) => b.period - a.period);
}

function List(props: ListProps) {
  const { market, account, nowMs } = props;
  const [shown, show] = useState(FEW);
  const told = useTold('account_orders', { account }).value;
  const orders = (told?.value.orders ?? []).filter((order) => order.market === market.id);
  const rows = listRows(orders, props);
  const { title, none, more } = words();
  // Agreements have a list of their own.
  const isElsewhere = hasTrait(market.mechanism, 'negotiatesContracts') && orders.length === 0;
  if (told === undefined || isElsewhere) return null;
  return (
    <Section title={title} aside={<Seal seal={told.seal} />}>
      {rows.length === 0 && <p class="quiet">{none}</p>}
      <Refusals {...props} />
      <ul class="rows">
        {rows.slice(0, shown).map((row) => (
          <Line key={row.key} row={row} market={market} nowMs={nowMs} />
        ))}
      </ul>
      {rows.length > shown && (
        <button class="soft" onClick={() => show(shown + 4 * FEW)}>
          {more}
        </button>
      )}
    </Section>
  );
}

/** What the chain did not take at all stands only in the diary of the home. */
function Refusals({ news, nowMs }: ListProps) {
  const refused = news.flatMap((one) => (one.what === 'refused' ? [one] : []));
  const recent = refused.filter((one) => Number(one.atMs) > nowMs - DAY_MS);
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

function Line({ row, market, nowMs }: Omit<OrdersProps, 'account'> & { readonly row: Row }) {
  const startMs = row.period * Number(market.periodMs);
  return (
    <li>
      <span class="when">
        <a href={hrefOf('trade', [market.id, String(row.period)])}>
          <b>{clock(startMs)}</b>
        </a>
        {startMs < dayStart(nowMs) && <span class="small quiet why">{shortDay(startMs)}</span>}
      </span>
      <span class="what">{row.content}</span>
    </li>
  );
}

interface ResultProps extends Omit<OrdersProps, 'nowMs'> {
  readonly order: Order;
}

function Result({ order, market, account }: ResultProps): JSX.Element {
  const isShort = order.state === 'unmatched' || order.state === 'partly';
  return (
    <>
      {textOf(order)}
      {isShort && (
        <span class="small quiet why">
          {market.params.residualSharing === true
            ? poolWords().rest
            : words().grid({
                sell: order.side === 'sell',
                isAll: order.state === 'unmatched',
              })}{' '}
          {market.mechanism === 'call' && <Helped {...{ order, market, account }} />}
        </span>
      )}
    </>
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
function Helped({ order, market, account }: ResultProps) {
  const asked = { market: market.id, period: order.period, account };
  const quotes = useTold('market_quotes', asked, 0).value?.value.quotes;
  const tick = BigInt(String(market.params.tick));
  // An auction of 400 homes takes a while: once is enough.
  const fill = useMemo(() => fillOf(quotes ?? [], tick), [quotes, tick]);
  if (quotes === undefined || quotes === null || quotes.length === 0) return null;
  const isSell = order.side === 'sell';
  const { fillsAll, fillsSome, nothing } = words();
  if (fill === undefined) return <>{nothing({ sell: isSell })}</>;
  const change = price(roundUp(fill.change));
  const isAll = fill.energyWh >= BigInt(order.energyWh ?? 0);
  return (
    <>
      {isAll
        ? fillsAll({ sell: isSell, change })
        : fillsSome({ sell: isSell, change, kWh: energy(fill.energyWh, 2) })}
    </>
  );
}

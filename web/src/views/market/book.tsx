// The open book of a period (continuous, uniform, two-round): who offers and who asks, best first.
import { Section } from '../../kit/section.js';
import { wordsOf } from '../../show/language.js';
import { clock, energy, price } from '../../show/numbers.js';
import { useTold } from '../../source/live.js';
import type { OfPeriod } from './props.js';
import { useLast } from './time.js';

interface BookWords {
  readonly title: (from: string, to: string) => string;
  readonly sellers: string;
  readonly buyers: string;
  readonly nobody: string;
  readonly own: string;
}

const words = wordsOf<BookWords>({
  en: {
    title: (from, to) => `Open orders for ${from} to ${to}`,
    sellers: 'Sellers',
    buyers: 'Buyers',
    nobody: 'nobody yet',
    own: 'you',
  },
  zh: {
    title: (from, to) => `${from} 至 ${to} 的挂单`,
    sellers: '卖方',
    buyers: '买方',
    nobody: '暂无',
    own: '您',
  },
  de: {
    title: (from, to) => `Offene Aufträge für ${from} bis ${to}`,
    sellers: 'Verkäufer',
    buyers: 'Käufer',
    nobody: 'noch niemand',
    own: 'Sie',
  },
});

const MOST = 6;

export interface BookRow {
  readonly account: string;
  readonly energyWh: string;
  readonly price: string;
}

export function Book({ market, period, account }: OfPeriod) {
  const asked = { market: market.id, period: period.period };
  const { orders = [] } = useLast(useTold('market_book', asked).value?.value) ?? {};
  const startMs = Number(period.period) * Number(market.periodMs);
  const { title, sellers, buyers } = words();
  const of = (side: 'sell' | 'buy'): readonly BookRow[] =>
    orders
      .filter((order) => order.side === side)
      .sort((a, b) => (side === 'sell' ? 1 : -1) * (Number(a.price) - Number(b.price)));
  return (
    <Section title={title(clock(startMs), clock(startMs + Number(market.periodMs)))}>
      <div class="pair">
        <Side title={sellers} orders={of('sell')} account={account} />
        <Side title={buyers} orders={of('buy')} account={account} />
      </div>
    </Section>
  );
}

interface SideProps {
  readonly title: string;
  /** Best first. */
  readonly orders: readonly BookRow[];
  readonly account: string | undefined;
}

export function Side({ title, orders, account }: SideProps) {
  const { nobody, own } = words();
  return (
    <div>
      <h3 class="small quiet">{title}</h3>
      {orders.length === 0 && <p class="quiet">{nobody}</p>}
      <ul class="rows">
        {orders.slice(0, MOST).map((order, i) => (
          <li key={`${order.account}${order.price}${i}`}>
            <b>{price(order.price)}</b>
            <span class="quiet">
              {order.account === account ? `${own}, ` : ''}
              {energy(order.energyWh)}
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}

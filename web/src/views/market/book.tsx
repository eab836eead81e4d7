// The open book of a period (continuous, uniform, two-round): who offers and who asks, best first.
import { marketPart } from '../../../../messages/generated/market.js';
import { Section } from '../../kit/section.js';
import { selectWords } from '../../show/language.js';
import { clock, energy, price } from '../../show/numbers.js';
import { useTold } from '../../source/live.js';
import type { OfPeriod } from './props.js';
import { useLast } from './time.js';

const words = selectWords(marketPart, 'book');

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
    <Section title={title({ from: clock(startMs), to: clock(startMs + Number(market.periodMs)) })}>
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
          <li key={`${order.account}${order.price}${i}`} class="book-order">
            <b>{price(order.price)}</b>
            <span class="quiet">
              {order.account === account ? `${own}, ` : ''}
              {energy(order.energyWh, 2)}
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}

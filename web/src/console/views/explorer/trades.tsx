// A table of trades, each with a link to its trail, and the curves of the auction that made them.
import type { JSX } from 'preact';
import { Curves } from '../../../kit/curves.js';
import { Section } from '../../../kit/section.js';
import { energy, money, price, whole } from '../../../show/numbers.js';
import type { ResultOf } from '../../kit/api.js';
import { Table } from '../../kit/controls.js';
import { formatTrailHref, PartyLink } from './parts.js';
import { words } from './words.js';

type Transaction = ResultOf<'explorer_transaction'>;
type Trade = Transaction['trades'][number];

interface TradesProps {
  readonly title?: string;
  readonly trades: readonly Trade[];
  /** How many there are, if the table has only the first. */
  readonly tradeCount?: number;
}

const renderTrailLink = ({ market, period, seller, buyer }: Trade): JSX.Element => (
  <a href={formatTrailHref({ market, period }, seller, buyer)}>{words().follow}</a>
);

export function Trades({ title, trades, tradeCount = 0 }: TradesProps): JSX.Element | null {
  if (trades.length === 0) return null;
  const text = words();
  return (
    <Section title={title ?? `${text.trades} (${whole(tradeCount)})`}>
      <Table
        label={title ?? text.trades}
        rows={trades.map((trade, index) => ({ ...trade, index }))}
        empty=""
        findKey={({ index }) => index}
        columns={[
          { title: text.seller, render: ({ seller }) => <PartyLink party={seller} /> },
          { title: text.buyer, render: ({ buyer }) => <PartyLink party={buyer} /> },
          { title: text.energy, render: (one) => energy(one.energyWh, 3), isNumber: true },
          { title: text.price, render: (one) => price(one.price), isNumber: true },
          {
            title: text.amount,
            render: (one) => money(one.amount, 4),
            isNumber: true,
            isMinor: true,
          },
          { title: text.trail, render: renderTrailLink, isNumber: true },
        ]}
      />
      {trades.length < tradeCount && (
        <p class="quiet small">{text.firstOf({ shown: trades.length, count: tradeCount })}</p>
      )}
      {trades.some(({ needsSignatures }) => needsSignatures) && (
        <p class="quiet small">{text.needsSignatures}</p>
      )}
    </Section>
  );
}

export function Auction({ quotes, trades, tradeCount }: Transaction): JSX.Element {
  const text = words();
  const sumWh = (wanted: string): bigint =>
    (quotes ?? []).reduce((sum, one) => (one.side === wanted ? sum + one.energyWh : sum), 0n);
  const sums = text.quoteSums({
    offered: energy(sumWh('sell'), 3),
    wanted: energy(sumWh('buy'), 3),
  });
  const energyWh = trades.reduce((sum, one) => sum + Number(one.energyWh), 0);
  const amount = trades.reduce((sum, one) => sum + Number(one.amount), 0);
  const isWhole = tradeCount > 0 && trades.length === tradeCount;
  const mark = { energyWh, price: amount / energyWh, name: text.stages.matched };
  return (
    <Section title={text.curves}>
      <p class="quiet">
        {quotes === null ? text.noQuotes : sums} {tradeCount === 0 && text.noMatch}
      </p>
      {quotes !== null && quotes.length > 0 && (
        <Curves
          label={sums}
          quotes={quotes}
          mark={isWhole ? mark : undefined}
          names={{ offered: text.offered, wanted: text.wanted }}
        />
      )}
    </Section>
  );
}

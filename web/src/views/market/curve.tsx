// Supply and demand of the last clearing: what neighbours would have sold and bought at each price,
// with one's own order in it.
import { marketPart } from '../../../../messages/generated/market.js';
import { Curves } from '../../kit/curves.js';
import { Section } from '../../kit/section.js';
import { selectWords } from '../../show/language.js';
import { clock, energy } from '../../show/numbers.js';
import { useTold } from '../../source/live.js';
import type { OfMarket } from './props.js';

const words = selectWords(marketPart, 'curve');

export function Curve({ market, account }: OfMarket) {
  const asked = { market: market.id, ...(account !== undefined && { account }) };
  const told = useTold('market_quotes', asked, EVERY_MS).value?.value;
  const say = words();
  if (told === undefined || told.period === null) return null;
  const { period, quotes } = told;
  const startMs = Number(period) * Number(market.periodMs);
  const title = say.title({ from: clock(startMs), to: clock(startMs + Number(market.periodMs)) });
  if (quotes === null || quotes.length === 0)
    return quotes === null ? (
      <Section title={title}>
        <p class="quiet">{say.gone}</p>
      </Section>
    ) : null;
  const sumWh = (side: string): number =>
    quotes.reduce((sum, one) => (one.side === side ? sum + Number(one.energyWh) : sum), 0);
  const text = say.sums({ offered: energy(sumWh('sell')), wanted: energy(sumWh('buy')) });
  return (
    <Section title={title}>
      <p class="quiet">{text}</p>
      <Curves label={text} quotes={quotes} names={say} />
    </Section>
  );
}

const EVERY_MS = 5000;

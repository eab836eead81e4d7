// The market's chart: the hours around now, or the prices of a day, a week or a month.
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { DAY_MS } from '../../../../core/src/time.js';
import { listPricePoints, type Point, PriceHistory, priceWords } from '../../kit/priceHistory.js';
import { Section } from '../../kit/section.js';
import { useTold } from '../../source/live.js';
import type { Market } from './props.js';

/** Days */
const SPANS = { day: 1, week: 7, month: 31 } as const;
type Span = keyof typeof SPANS;

/** The same list until there is another answer; undefined: there is none yet. */
export function usePoints({ id, periodMs }: Market, span: Span): readonly Point[] | undefined {
  const lengthMs = Number(periodMs);
  const periods = String(Math.min(MAX_PERIODS, Math.ceil((SPANS[span] * DAY_MS) / lengthMs)));
  // A node reads so much at a time: who asks again gets more.
  const [isPart, wait] = useState(false);
  const asked = { market: id, periods };
  const told = useTold('market_prices', asked, isPart ? SOON_MS : EVERY_MS[span]).value?.value;
  useEffect(() => {
    wait(told?.cursor !== undefined && told.prices.length < Number(periods));
  }, [told, periods]);
  return useMemo(() => told && listPricePoints(told, lengthMs), [told, lengthMs]);
}

const SOON_MS = 300;
/** Of one answer. */
const MAX_PERIODS = 3000;
const EVERY_MS = { day: 5000, week: 30_000, month: 60_000 };

function History({ market, span }: { readonly market: Market; readonly span: Span }): JSX.Element {
  const points = usePoints(market, span);
  return <>{points && <PriceHistory points={points} market={market} />}</>;
}

interface PricesProps {
  readonly market: Market;
  /** The chart of the hours around now. */
  readonly children: ComponentChildren;
}

export function Prices({ market, children }: PricesProps) {
  const [span, choose] = useState<Span | 'now'>('now');
  const { title, spans } = priceWords();
  return (
    <Section
      isWide
      title={title}
      aside={
        <div class="choice" role="group" aria-label={title}>
          {(['now', 'day', 'week', 'month'] as const).map((name) => (
            <button
              key={name}
              class="plain"
              aria-pressed={name === span}
              onClick={() => choose(name)}
            >
              {spans[name]}
            </button>
          ))}
        </div>
      }
    >
      {span === 'now' ? children : <History key={span} market={market} span={span} />}
    </Section>
  );
}

// The regulator's view (settlement 11): disputes to resolve, and for each market its prices and
// CEP over time, its alarms and its market shares. It signs nothing.
import { useState } from 'preact/hooks';
import { CHAIN_DAY_MS } from '../../../../core/src/time.js';
import { Lead } from '../../kit/lead.js';
import { Trouble } from '../../kit/trouble.js';
import { useTold } from '../../source/live.js';
import { Disputes } from './disputes.js';
import { MarketOverview } from './market.js';
import { hrefOf } from '../../source/route.js';
import { regulatorWords } from './words.js';

const SPAN_DAYS = { day: 1, week: 7, month: 30 } as const;
type Span = keyof typeof SPAN_DAYS;

const EVERY_MS = 10_000;

export function RegulatorView() {
  const markets = useTold('market_list', {}, 0);
  if (markets.value === undefined) return <Trouble of={markets.trouble} />;
  const lengths = markets.value.value.markets.map(({ periodMs }) => Number(periodMs));
  return <Overview periodMs={Math.min(Number(CHAIN_DAY_MS), ...lengths)} />;
}

/** `periodMs` is the shortest of all markets, so that each covers the span at least. */
function Overview({ periodMs }: { readonly periodMs: number }) {
  const [span, choose] = useState<Span>('day');
  const periods = String(Math.ceil((SPAN_DAYS[span] * Number(CHAIN_DAY_MS)) / periodMs));
  const { value, trouble } = useTold('regulator_overview', { periods }, EVERY_MS);
  if (value === undefined) return <Trouble of={trouble} />;
  const { regulator, markets, disputes, openDisputes } = value.value;
  const alarms = markets.reduce((sum, market) => sum + market.alarms.length, 0);
  const say = regulatorWords();
  return (
    <>
      <Trouble of={trouble} />
      <Lead isWords>
        {alarms + disputes.length === 0
          ? say.calm
          : say.attention({ alarms, disputes: openDisputes })}
      </Lead>
      {regulator === null && <p class="quiet">{say.noRegulator}</p>}
      <p class="field">
        <a href={hrefOf('explorer')}>{say.explorer}</a>
      </p>
      <div class="span-switch field">
        <div class="choice">
          {(Object.keys(SPAN_DAYS) as Span[]).map((one) => (
            <button
              key={one}
              type="button"
              class="plain"
              aria-pressed={one === span}
              onClick={() => choose(one)}
            >
              {say[one]}
            </button>
          ))}
        </div>
      </div>
      {markets.map((market) => (
        <MarketOverview key={market.market} market={market} />
      ))}
      <Disputes disputes={disputes} />
    </>
  );
}

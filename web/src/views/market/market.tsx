// What is energy worth here, now and next? The price with one's own part in it, how the next one is
// decided, own orders, and prices over time. What only one mechanism has stands in its own file.
import type { ComponentType, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { isSharing, SharingNote } from '../../kit/sharing.js';
import { Trouble } from '../../kit/trouble.js';
import { hasOutage } from '../../source/attention.js';
import { useTold } from '../../source/live.js';
import { hrefOf, route } from '../../source/route.js';
import { who } from '../../source/who.js';
import { MapLink } from '../map/link.js';
import { Ahead } from './ahead.js';
import { Bilateral } from './bilateral/bilateral.js';
import { Book } from './book.js';
import { Clock } from './clock.js';
import { Curve } from './curve.js';
import { DayCurve, describeFolded } from './dayCurve.js';
import { LastShared } from './lastShared.js';
import { Orders } from './orders.js';
import { Path } from './path.js';
import { PriceChanges } from './priceChanges.js';
import type { Market, OfMarket, OfPeriod } from './props.js';
import { Reputed } from './reputation.js';
import { useLast, useNow } from './time.js';
import { marketWords } from './words.js';
import { Worth } from './worth.js';
import { hasTrait } from '../../../../core/src/mechanismTraits.js';

export function MarketView() {
  const { value, trouble } = useTold('market_list', {}, 0);
  const nowMs = useNow();
  const { markets = [] } = value?.value ?? {};
  const { home, account } = who.value ?? {};
  const wanted = route.value.rest[0] ?? home?.market?.id;
  const market = markets.find(({ id }) => id === wanted) ?? markets[0];
  if (market === undefined || nowMs === undefined)
    return value !== undefined && market === undefined ? (
      <p class="note">{marketWords().nobody}</p>
    ) : (
      <Trouble of={trouble} />
    );
  return (
    <>
      {markets.length > 1 && <Choice markets={markets} chosen={market.id} />}
      {isSharing(market) ? (
        <SharingNote />
      ) : (
        <Layout key={market.id} {...{ market, account, nowMs }} />
      )}
    </>
  );
}

interface ChoiceProps {
  readonly markets: readonly Market[];
  readonly chosen: string;
}

const Choice = ({ markets, chosen }: ChoiceProps) => (
  <nav class="choice" aria-label={marketWords().which}>
    {markets.map(({ id }) => (
      <a key={id} href={hrefOf('market', [id])} aria-current={id === chosen ? 'true' : undefined}>
        {id}
      </a>
    ))}
  </nav>
);

/** What a market has beside price, clock, own orders and prices over time. */
const OWN: Readonly<Record<string, readonly ComponentType<OfPeriod>[]>> = {
  call: [Curve],
  uniform: [Book, Curve],
  'two-round': [Book, Curve],
  continuous: [Book],
  reputation: [Reputed],
  neighbourhood: [Path],
  bilateral: [Bilateral],
};

/** Where a period is open for long: the one that closes next; else the node knows. */
function focusOf({ mechanism, periodMs, offsets }: Market, nowMs: number): string | undefined {
  if (!hasTrait(mechanism, 'tradesAtOnce')) return undefined;
  return String(Math.floor((nowMs - Number(offsets.gate)) / Number(periodMs)) + 1);
}

/** Decided once: turning a phone must not close a form. */
const IS_PHONE = '(max-width: 600px)';

function Layout(of: OfMarket): JSX.Element {
  const [isPhone] = useState(() => matchMedia(IS_PHONE).matches);
  const [isOpen, setOpen] = useState(false);
  if (!isPhone) return <One {...of} />;
  return (
    <>
      <DayCurve {...of} />
      <details class="folded" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>{describeFolded()}</summary>
        {isOpen && <One {...of} />}
      </details>
    </>
  );
}

function One(of: OfMarket) {
  const { market, account, nowMs } = of;
  const focus = focusOf(market, nowMs);
  const asked = {
    ...{ market: market.id, ...(account !== undefined && { account }) },
    ...(focus !== undefined && { period: focus }),
  };
  const { value, trouble } = useTold('market_period', asked);
  const period = useLast(value?.value);
  const isBid = !hasTrait(market.mechanism, 'sharesByMeter');
  const isHome = who.value?.home !== undefined;
  return (
    <>
      <Trouble of={trouble} />
      <Worth {...of} />
      {period !== undefined && isBid && !hasOutage.value && <Clock {...{ period, nowMs }} />}
      {period !== undefined && isBid && isHome && <Ahead {...{ period, nowMs }} />}
      {account !== undefined && isBid && <Orders {...{ market, account, nowMs }} />}
      {period !== undefined &&
        OWN[market.mechanism]?.map((Part, i) => <Part key={i} {...{ ...of, period }} />)}
      <LastShared {...of} />
      <PriceChanges market={market.id} />
      <MapLink market={market} />
    </>
  );
}

// How the newest periods were counted; those without a reading of their own with the reason, and
// what it costs.
import { Seal } from '../../kit/seal.js';
import { Section } from '../../kit/section.js';
import { clock, money, shortDay } from '../../show/numbers.js';
import { useMy, useTold } from '../../source/live.js';
import { hrefOf } from '../../source/route.js';
import { who } from '../../source/who.js';
import type { Market } from '../market/props.js';
import type { OfAccount } from './contracts.js';
import { exceptionsIn, qualitiesOf, type Span } from './quality.js';
import { energyWords } from './words.js';

const EVERY_MS = 30_000;
const FEW = 6;

interface ReadingsProps extends OfAccount {
  /** That settles the meter. */
  readonly market: Market;
}

export function Readings({ market, account, nowMs }: ReadingsProps) {
  const told = useTold('meter_readings', { meter: account }, EVERY_MS).value;
  if (told === undefined) return null;
  const periodMs = Number(market.periodMs);
  const readUntilMs = nowMs - Number(market.params.readingDeadlineMs);
  const all = qualitiesOf(told.value, { periodMs, readUntilMs });
  if (all.length === 0) return null;
  const counted = all.filter(({ quality }) => quality === 'counted').length;
  const others = [...exceptionsIn(all, periodMs)].reverse();
  const { meter, allCounted, someCounted } = energyWords();
  return (
    <Section title={meter} aside={<Seal seal={told.seal} />}>
      <p>
        {others.length === 0
          ? allCounted(String(all.length))
          : someCounted(String(counted), String(all.length))}
      </p>
      <ul class="rows level field">
        {others.slice(0, FEW).map((of) => (
          <Exception key={of.endMs} {...{ of, periodMs }} market={market.id} />
        ))}
      </ul>
    </Section>
  );
}

interface ExceptionProps {
  readonly of: Span;
  readonly periodMs: number;
  readonly market: string;
}

function Exception({ of: { startMs, endMs, quality }, periodMs, market }: ExceptionProps) {
  const period = String(startMs / periodMs);
  const { quality: reasons, to } = energyWords();
  return (
    <li>
      <span class="when">
        <b>{clock(startMs)}</b>
        {endMs - startMs > periodMs && <span class="small quiet why">{to(clock(endMs))}</span>}
        <span class="small quiet why">{shortDay(startMs)}</span>
      </span>
      <span class="what">
        <a href={hrefOf('trade', [market, period])}>{quality !== 'counted' && reasons[quality]}</a>
        {quality === 'substitute' && who.value?.home && <Cost {...{ startMs, endMs }} />}
      </span>
    </li>
  );
}

interface CostProps {
  readonly startMs: number;
  readonly endMs: number;
}

/** By the bills that the home has of these periods. */
function Cost({ startMs, endMs }: CostProps) {
  const span = { from: String(startMs), to: String(endMs) };
  const { periods = [] } = useMy('my_periods', span, EVERY_MS).value ?? {};
  const paid = periods.reduce((sum, { money: of }) => sum - BigInt(of ?? 0), 0n);
  if (paid <= 0n) return null;
  return <span class="small quiet why">{energyWords().cost(money(paid))}</span>;
}

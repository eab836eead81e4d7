// The home's energy over a day, week, month or year: the figures beside the chart.
import { useMemo, useState } from 'preact/hooks';
import { DAY_MS } from '../../../../core/src/time.js';
import { PAST_DAYS } from '../../../../client/src/agent/past.js';
import { sumDay } from '../../../../client/src/my/dayBook.js';
import type { MyDay } from '../../../../client/src/my/my.js';
import { todayPart } from '../../../../messages/generated/today.js';
import { EnergyChart } from '../../kit/energyChart.js';
import { Section } from '../../kit/section.js';
import { findPreviousSpan, findSpan, type Span } from '../../kit/spans.js';
import { describeSpan, SpanSwitch } from '../../kit/spanSwitch.js';
import { Trouble } from '../../kit/trouble.js';
import { selectWords } from '../../show/language.js';
import { energy, money, percent, unit } from '../../show/numbers.js';
import { useMy } from '../../source/live.js';
import { hrefOf } from '../../source/route.js';
import { storyOf } from '../trade/story.js';
import { computeFigures, convertDays, convertPeriod, type Figures } from './figures.js';
import { describeLoss } from './loss.js';

const words = selectWords(todayPart, 'history');

const LIVE_MS = 5000;
const PAST_MS = 60_000;
const NOTHING = { from: '0', to: '0' };

/** Of older days the home keeps only the totals. */
const hasPeriods = (dayMs: number, nowMs: number): boolean => dayMs > nowMs - PAST_DAYS * DAY_MS;

function useEnergy(span: Span, nowMs: number) {
  const { kind, fromMs, toMs } = span;
  const range = { from: String(fromMs), to: String(toMs) };
  const isDay = kind === 'day' && hasPeriods(fromMs, nowMs);
  const everyMs = isDay && toMs > nowMs ? LIVE_MS : PAST_MS;
  const { value, trouble } = useMy('my_days', isDay ? NOTHING : range, isDay ? 0 : everyMs);
  const single = useMy('my_periods', isDay ? range : NOTHING, isDay ? everyMs : 0);
  const { periods } = single.value ?? {};
  const buckets = useMemo(
    () => (isDay ? periods?.map(convertPeriod) : value && convertDays(value.days, span, nowMs)),
    [isDay, value, periods],
  );
  // Figures and chart come from one answer, so that they agree while the day runs.
  const days = isDay ? [sumDay(fromMs, periods ?? []) ?? []].flat() : (value?.days ?? []);
  return { days, buckets, trouble: trouble ?? single.trouble };
}

interface HistoryProps {
  readonly nowMs: number;
  readonly periodMs: number;
}

export function History({ nowMs, periodMs }: HistoryProps) {
  // The present span moves on at midnight; an earlier one stays.
  const [chosen, choose] = useState<{ kind: Span['kind']; atMs?: number }>({ kind: 'day' });
  const span = findSpan(chosen.kind, chosen.atMs ?? nowMs, unit.value.timeZone);
  const before = findPreviousSpan(span);
  const shown = useEnergy(span, nowMs);
  const earlier = useEnergy(before, nowMs);
  const isTotalOnly = span.kind === 'day' && !hasPeriods(span.fromMs, nowMs);
  const change = ({ kind, fromMs, toMs }: Span): void =>
    choose(toMs > nowMs ? { kind } : { kind, atMs: fromMs });
  const { title, more, noRoof } = words();
  return (
    <Section title={title} isWide aside={<a href={hrefOf('energy')}>{more}</a>}>
      <SpanSwitch span={span} lastMs={nowMs} onChange={change} />
      <Trouble of={shown.trouble} />
      <div class="beside">
        <Totals days={shown.days} earlier={earlier.days} before={before} />
        <div>
          {isTotalOnly && <p class="note">{words().totalOnly}</p>}
          {!isTotalOnly && shown.buckets !== undefined && (
            <EnergyChart
              {...{ span, periodMs, nowMs }}
              label={`${title}: ${describeSpan(span)}`}
              buckets={shown.buckets}
              previous={
                span.kind !== 'day' || hasPeriods(before.fromMs, nowMs)
                  ? earlier.buckets
                  : undefined
              }
              findLink={({ startMs, state }) =>
                span.kind === 'day' && state !== 'planned' ? storyOf(String(startMs)) : undefined
              }
            />
          )}
          {computeFigures(shown.days).isRoofUnknown && <p class="small quiet">{noRoof}</p>}
        </div>
      </div>
    </Section>
  );
}

function printFigures(figures: Figures) {
  const { madeWh, usedWh, sharedWh, receivedWh, selfSufficiency, local, saved = 0n } = figures;
  const { unsettledWh } = figures;
  return {
    made: madeWh !== undefined && energy(madeWh),
    used: energy(usedWh),
    shared: (madeWh !== undefined || figures.isRoofUnknown) && energy(sharedWh),
    received: energy(receivedWh),
    unsettled: unsettledWh > 0 && energy(unsettledWh, unsettledWh < 1000 ? 2 : 1),
    selfSufficiency: selfSufficiency !== undefined && percent(selfSufficiency),
    local: selfSufficiency === undefined && local !== undefined && percent(local),
    better: figures.saved !== undefined && saved >= 0n && money(saved),
    worse: saved < 0n && money(-saved),
  };
}

interface TotalsProps {
  readonly days: readonly MyDay[];
  readonly earlier: readonly MyDay[];
  readonly before: Span;
}

function Totals({ days, earlier, before }: TotalsProps) {
  if (days.length === 0) return null;
  const figures = computeFigures(days);
  const now = printFigures(figures);
  const then = earlier.length === 0 ? undefined : printFigures(computeFigures(earlier));
  const names = (Object.keys(now) as (keyof typeof now)[]).filter((name) => now[name]);
  return (
    <dl class="totals">
      {names.map((name) => (
        <div key={name} data-total={name}>
          <dt>{words()[name]}</dt>
          <dd>
            {now[name]}
            {name === 'worse' && (
              <small>{describeLoss({ saved: figures.saved, bills: days })}</small>
            )}
            {then?.[name] && (
              <small>
                {describeSpan(before, true)}: {then[name]}
              </small>
            )}
          </dd>
        </div>
      ))}
    </dl>
  );
}

// The member's energy over a day, week, month or year: one sentence, the totals and the chart.
import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { findLocalDay, formatDay } from '../../../bills/src/sharing/calendar.js';
import { memberPart } from '../../../messages/generated/member.js';
import type { ResultOf } from '../console/kit/api.js';
import { type Query, useQuery } from '../console/kit/hooks.js';
import { Notice } from '../console/kit/notice.js';
import { type EnergyBucket, EnergyChart } from '../kit/energyChart.js';
import { Swatch } from '../kit/sources.js';
import { findPreviousSpan, findSpan, type Span } from '../kit/spans.js';
import { describeSpan, SpanSwitch } from '../kit/spanSwitch.js';
import { selectWords } from '../show/language.js';
import { energy, percent } from '../show/numbers.js';
import type { Home } from './books.js';
import { formatDate } from '../console/kit/format.js';

const words = selectWords(memberPart, 'energy');

type SpanEnergy = ResultOf<'member_energy'>;
type Energy = NonNullable<SpanEnergy['total']>;

/** Asks again while the server is still computing shares, and keeps showing what it has. */
function useEnergy(span: Span): Query<SpanEnergy> {
  const findDay = (ms: number): string => formatDay(findLocalDay(span.timeZone, ms));
  const days = { from: findDay(span.fromMs), to: findDay(span.toMs - 1) };
  const key = `${days.from} ${days.to}`;
  const [last, setLast] = useState<{ key: string; attempt: number; data: SpanEnergy }>();
  const partial = last?.key === key ? last : undefined;
  const attempt = partial?.attempt ?? 0;
  const query = useQuery('member_energy', { ...days, attempt });
  const { data } = query;
  useEffect(() => {
    if (data?.isPending) setLast({ key, attempt: attempt + 1, data });
  }, [data, key, attempt]);
  return { ...query, data: data ?? partial?.data };
}

const listBuckets = (data: SpanEnergy | undefined): EnergyBucket[] =>
  (data?.buckets ?? []).map(({ startMs, importWh, exportWh, shared, isProvisional }) => {
    const [from = 0, to = 0] = [shared?.importWh, shared?.exportWh];
    return {
      startMs,
      state: isProvisional ? 'estimated' : undefined,
      used: { neighbours: from, grid: importWh - from },
      given: { neighbours: to, grid: exportWh - to },
    };
  });

/** The side on which the member shares more comes first. */
function Lead({ total, span }: { readonly total: Energy; readonly span: Span }): JSX.Element {
  const { importWh, exportWh, shared } = total;
  const isGiver = shared !== undefined && shared.exportWh > shared.importWh;
  const [figure, text] = isGiver
    ? [energy(shared.exportWh), words().given]
    : shared === undefined || importWh === 0
      ? [energy(importWh), words().drawn]
      : [percent(shared.importWh / importWh), words().covered];
  return (
    <p class="lead">
      <strong>{figure}</strong> {text} <span class="quiet">· {describeSpan(span)}</span>
      {exportWh > 0 && <small class="quiet below">{words().behind}</small>}
    </p>
  );
}

function Figures({ total }: { readonly total: Energy }): JSX.Element {
  const { importWh, exportWh, shared } = total;
  const sides = [
    {
      whole: words().used,
      part: words().fromNeighbours,
      wh: importWh,
      of: shared?.importWh,
      isGiven: false,
    },
    {
      whole: words().fedIn,
      part: words().toNeighbours,
      wh: exportWh,
      of: shared?.exportWh,
      isGiven: true,
    },
  ];
  return (
    <dl class="totals">
      {sides
        .filter(({ wh }) => wh > 0)
        .flatMap(({ whole, part, wh, of, isGiven }) => [
          <div key={whole}>
            <dt>{whole}</dt>
            <dd>{energy(wh)}</dd>
          </div>,
          <div key={part}>
            <dt>
              <Swatch of="neighbours" isGiven={isGiven} />
              {part}
            </dt>
            <dd class={isGiven ? 'shared given' : 'shared'}>
              {of === undefined ? '–' : energy(of)}{' '}
              {of !== undefined && <small>{percent(of / wh)}</small>}
            </dd>
          </div>,
        ])}
    </dl>
  );
}

interface EnergyProps {
  readonly zone: string;
  readonly range: NonNullable<Home['range']>;
  readonly firstDay: Home['firstDay'];
}

export function EnergyView({ zone, range, firstDay }: EnergyProps): JSX.Element {
  const [span, choose] = useState(() => findSpan('month', range.lastMs, zone));
  const query = useEnergy(span);
  const earlier = useEnergy(useMemo(() => findPreviousSpan(span), [span])).data;
  const { data } = query;
  const buckets = useMemo(() => listBuckets(data), [data]);
  const previous = useMemo(() => listBuckets(earlier), [earlier]);
  // Totals that still lack some days' shares would be wrong.
  const total = data?.isPending ? undefined : data?.total;
  const isUnsplit = data?.buckets.every(({ shared }) => shared === undefined);
  return (
    <section class="energy" aria-label={words().chart} aria-busy={query.isBusy}>
      <div class="headline">{total && <Lead total={total} span={span} />}</div>
      <SpanSwitch span={span} onChange={choose} {...range} />
      <div class="results">
        {total && <Figures total={total} />}
        <Notice of={query} />
        {data && (
          <EnergyChart
            {...{ span, buckets, previous, isUnsplit }}
            label={`${words().chart}: ${describeSpan(span)}`}
            periodMs={data.periodMs}
            marksGiven
            nowMs={range.lastMs + 1}
          />
        )}
        {firstDay && span.fromMs < range.firstMs && (
          <p class="note">{words().expired({ date: formatDate(firstDay) })}</p>
        )}
        {data?.isOpen && <p class="small quiet">{words().open}</p>}
      </div>
    </section>
  );
}

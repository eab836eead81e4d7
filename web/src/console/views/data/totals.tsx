// What a file of meter data holds: its totals, and one day's curve.
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { MINUTE_MS } from '../../../../../core/src/time.js';
import { type EnergyBucket, EnergyChart } from '../../../kit/energyChart.js';
import { findSpan } from '../../../kit/spans.js';
import { energy, whole } from '../../../show/numbers.js';
import { type Column, Table } from '../../kit/controls.js';
import { formatDate, formatTime } from '../../kit/format.js';
import { memberWords } from '../members/words.js';
import { words } from './choice.js';
import type { Inspection } from './mappingEdits.js';

type Total = Inspection['totals'][number];

const MAX_SHOWN = 12;
const QUARTER_MS = 15 * MINUTE_MS;

/** With all three decimals, to be compared with a portal. */
export const formatKwh = (kWh: string | number): string => energy(Number(kWh) * 1000, 3);

function describeSeries({ direction, quantity }: Total): string {
  const kinds: Readonly<Record<string, string>> = words().quantities;
  const kind = quantity === 'surplus' ? kinds.residual : kinds[quantity];
  return memberWords().directions[direction] + (quantity === 'metered' ? '' : `: ${kind}`);
}

interface TotalsProps {
  readonly totals: readonly Total[];
  /** The file names no point. */
  readonly isUnnamed: boolean;
}

export function Totals({ totals, isUnnamed }: TotalsProps): JSX.Element {
  const renderPoint = (total: Total): JSX.Element => (
    <span class="wraps">
      <b>{describeSeries(total)}</b>
      <small class="quiet below">{isUnnamed ? words().unnamed : total.point}</small>
    </span>
  );
  const renderSpan = ({ fromMs, toMs }: Total): JSX.Element => (
    <>
      <small class="below">{formatTime(fromMs)} –</small>
      <small class="below">{formatTime(toMs)}</small>
    </>
  );
  const columns: Column<Total>[] = [
    { title: words().point, render: renderPoint },
    { title: words().span, render: renderSpan, isMinor: true, isCaption: true },
    { title: words().values, render: ({ values }) => whole(values), isNumber: true, isMinor: true },
    { title: words().total, render: ({ kWh }) => <b>{formatKwh(kWh)}</b>, isNumber: true },
  ];
  const renderTable = (rows: readonly Total[], label: string): JSX.Element => (
    <Table
      label={label}
      rows={rows}
      columns={columns}
      findKey={({ point, direction, quantity }) => `${point} ${direction} ${quantity}`}
      empty=""
    />
  );
  const more = words().moreTotals({ count: totals.length - MAX_SHOWN });
  return (
    <>
      {renderTable(totals.slice(0, MAX_SHOWN), words().totals)}
      {totals.length > MAX_SHOWN && (
        <details>
          <summary>{more}</summary>
          {renderTable(totals.slice(MAX_SHOWN), more)}
        </details>
      )}
    </>
  );
}

type DayCurve = NonNullable<Inspection['curve']>;

export const describeCurve = ({ day, timeZone }: DayCurve): string =>
  words().curve({ day: formatDate(day), zone: timeZone });

/** The file's first few series together, by the clocks of the file's zone. */
export function Curve({ curve }: { readonly curve: DayCurve }): JSX.Element {
  const [span, buckets] = useMemo(() => {
    const all = curve.series.flatMap(({ direction, startsMs, kWh }) =>
      startsMs.map((startMs, i): EnergyBucket => {
        const wh = (kWh[i] ?? 0) * 1000;
        return direction === 'generation'
          ? { startMs, used: {}, given: { roof: wh } }
          : { startMs, used: { grid: wh }, given: {} };
      }),
    );
    return [findSpan('day', all[0]?.startMs ?? 0, curve.timeZone), all] as const;
  }, [curve]);
  // The chart's bars begin on whole periods of UTC, which the hours of some zones do not.
  const fits = curve.periodMs > QUARTER_MS && span.fromMs % curve.periodMs === 0;
  return (
    <EnergyChart
      label={describeCurve(curve)}
      span={span}
      buckets={buckets}
      periodMs={fits ? curve.periodMs : QUARTER_MS}
      isUnsplit
    />
  );
}

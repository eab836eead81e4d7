// The span of days that the views "Energy" and "Annual accounts" report on. It is in the address.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { language } from '../../../show/language.js';
import { hrefOf, route } from '../../../source/route.js';
import type { ResultOf } from '../../kit/api.js';
import { Field } from '../../kit/controls.js';
import { useQuery } from '../../kit/hooks.js';
import { session } from '../../kit/session.js';
import type { Report } from './charts.js';
import { words } from './words.js';

export type Overview = ResultOf<'reports_overview'>;
export type Wish = Readonly<Record<'from' | 'to', string>> & Pick<Report, 'by'>;

const MAX_YEARS_SHOWN = 6;

const spanYear = (year: number | string) => ({ from: `${year}-01-01`, to: `${year}-12-31` });

/** By default the year of the last billed day. */
function readWish({ billed }: Overview): Wish {
  const { query } = route.value;
  const { from, to } = spanYear((billed?.to ?? session.value?.today ?? '').slice(0, 4));
  const by = query.get('by') === 'booking' ? 'booking' : 'delivery';
  return { from: query.get('from') ?? from, to: query.get('to') ?? to, by };
}

/** Unlike a link, this keeps the page where it is. */
export function showWish(wish: Wish): void {
  history.replaceState(null, '', hrefOf(route.value.view, [], wish));
  route.value = { ...route.value, query: new URLSearchParams(wish) };
}

type ChoiceProps = { readonly wish: Wish } & Pick<Overview, 'billed'>;

export function SpanChoice({ wish, billed }: ChoiceProps): JSX.Element {
  const texts = words().view;
  const [first = 0, last = -1] = [billed?.from, billed?.to].map((day) =>
    day ? Number(day.slice(0, 4)) : undefined,
  );
  const years = Array.from({ length: last - first + 1 }, (_, i) => first + i).slice(
    -MAX_YEARS_SHOWN,
  );
  const isChosen = ({ from, to }: Omit<Wish, 'by'>): boolean =>
    from === wish.from && to === wish.to;
  return (
    <div class="span-choice">
      <div class="choice">
        {years.map((year) => (
          <button
            key={year}
            type="button"
            class="plain"
            aria-pressed={isChosen(spanYear(year))}
            onClick={() => showWish({ ...wish, ...spanYear(year) })}
          >
            {year}
          </button>
        ))}
      </div>
      {(['from', 'to'] as const).map((end) => (
        <Field key={end} label={texts[end]}>
          <input
            type="date"
            value={wish[end]}
            // A year that is still being typed reads as 0002, 0020 and 0202.
            onChange={({ currentTarget: { value } }) =>
              value >= '1970' && showWish({ ...wish, [end]: value })
            }
          />
        </Field>
      ))}
    </div>
  );
}

/** The last report stays on the page while the next one loads. */
export function useReport(overview: Overview) {
  const wish = readWish(overview);
  const query = useQuery('reports_get', { ...wish, language: language.value });
  const [last, keep] = useState<Report>();
  if (query.data !== undefined && query.data !== last) keep(query.data);
  return { wish, query, report: query.failure ? undefined : (query.data ?? last) };
}

// The view "Energy": what the community generated, used, shared and earned over any span of days,
// with the annual report and the members' statements. The span is part of the address.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { SHARING_PRICE_DECIMALS } from '../../../../../core/src/sharingTariff.js';
import { Section } from '../../../kit/section.js';
import { language } from '../../../show/language.js';
import { unit } from '../../../show/numbers.js';
import { hrefOf, route } from '../../../source/route.js';
import { call, download, type ResultOf } from '../../kit/api.js';
import { Field, Heading } from '../../kit/controls.js';
import { FormSheet, Input, readDecimal, type Values } from '../../kit/formSheet.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { Caveats, PrintButton } from './caveats.js';
import { EnergyFigures, type Report, SpanChart, TypicalDayChart } from './charts.js';
import { Balances, Income, Members, Months, OpenItems, Vat } from './tables.js';
import { words } from './words.js';

type Overview = ResultOf<'reports_overview'>;
type Wish = Readonly<Record<'from' | 'to', string>> & Pick<Report, 'by'>;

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
function showWish(wish: Wish): void {
  history.replaceState(null, '', hrefOf('energy', [], wish));
  route.value = { ...route.value, query: new URLSearchParams(wish) };
}

function SpanChoice({ wish, billed }: { wish: Wish } & Pick<Overview, 'billed'>): JSX.Element {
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

function SupplierSheet({ onClose }: { readonly onClose: () => void }): JSX.Element {
  const texts = words().supplier;
  const save = (values: Values) => {
    const [buy = '0', sell = '0'] = [values.buy, values.sell].map((text) =>
      readDecimal(text, SHARING_PRICE_DECIMALS),
    );
    return call('reports_setSupplier', { buy, sell });
  };
  const { currency } = unit.value;
  return (
    <FormSheet title={texts.title} verb={texts.save} onSubmit={save} onClose={onClose}>
      <p>{texts.hint}</p>
      <Input name="buy" label={texts.buy({ currency })} type="decimal" isRequired />
      <Input name="sell" label={texts.sell({ currency })} type="decimal" />
    </FormSheet>
  );
}

function SupplierHint({ energy }: Report): JSX.Element | null {
  const [isOpen, open] = useState(false);
  if (!session.value?.isSharing) return null;
  return (
    <div class="small quiet supplier-hint" data-changes>
      {energy.saverCount < energy.memberCount && `${words().supplier.why} `}
      <button type="button" class="plain member-action" onClick={() => open(true)}>
        {words().supplier.title}
      </button>
      {isOpen && <SupplierSheet onClose={() => open(false)} />}
    </div>
  );
}

function Money({ report, wish }: { report: Report; wish: Wish }): JSX.Element {
  const texts = words().money;
  const choice = (
    <div class="choice">
      {(['delivery', 'booking'] as const).map((by) => (
        <button
          key={by}
          type="button"
          class="plain"
          aria-pressed={by === wish.by}
          onClick={() => showWish({ ...wish, by })}
        >
          {texts.by[by]}
        </button>
      ))}
    </div>
  );
  return (
    <div class="columns">
      <Section title={texts.title} aside={choice}>
        <Income {...report} />
        <p class="small quiet">
          {texts.net}. {texts.basis[report.by]}
        </p>
      </Section>
      <div>
        <Vat {...report} />
        <Balances {...report} />
      </div>
    </div>
  );
}

function Figures({ report, wish }: { report: Report; wish: Wish }): JSX.Element {
  const { energy, typicalDay } = report;
  const texts = words().energy;
  return (
    <>
      {energy.months.length === 0 ? (
        <p class="note">{words().view.nothingBilled}</p>
      ) : (
        <>
          <EnergyFigures of={energy} />
          <SupplierHint {...report} />
          <div class="columns">
            <Section title={energy.days ? texts.byDay : words().view.course}>
              <SpanChart of={energy} />
            </Section>
            {typicalDay.days > 0 && (
              <Section title={texts.typicalDay}>
                <TypicalDayChart hours={typicalDay.hours} />
                <p class="small quiet">{texts.meanOf({ count: typicalDay.days })}</p>
              </Section>
            )}
          </div>
          <Months {...report} />
        </>
      )}
      <Caveats texts={report.caveats} />
      <Money report={report} wish={wish} />
      <Members {...report} />
      <OpenItems {...report} />
    </>
  );
}

function Content({ overview }: { readonly overview: Overview }): JSX.Element {
  const wish = readWish(overview);
  const query = useQuery('reports_get', { ...wish, language: language.value });
  const action = useAction();
  const [last, keep] = useState<Report>();
  if (query.data !== undefined && query.data !== last) keep(query.data);
  const report = query.failure ? undefined : (query.data ?? last);
  const texts = words().view;
  const { from, to } = wish;
  const catchUp = () => action.run((onProgress) => call('reports_catchUp', {}, onProgress));
  return (
    <div class="energy-view">
      <Heading title={texts.title}>
        <PrintButton
          label={texts.statements}
          days={{ from, to }}
          action={action}
          print={(acceptsObstacles, show) =>
            download('reports_statements', { from, to, acceptsObstacles }, show)
          }
        />
        <PrintButton
          label={texts.report}
          days={{ from, to }}
          action={action}
          isPrimary
          print={(acceptsObstacles) =>
            download('reports_annual', { ...wish, language: language.value, acceptsObstacles })
          }
        />
      </Heading>
      <Notice of={action} />
      {overview.unrecordedRuns > 0 && (
        <p class="note">
          {texts.unrecorded({ count: overview.unrecordedRuns })}{' '}
          <button type="button" class="soft" disabled={action.isBusy} onClick={catchUp}>
            {texts.catchUp}
          </button>
        </p>
      )}
      <SpanChoice wish={wish} billed={overview.billed} />
      {report === undefined ? <Notice of={query} /> : <Figures report={report} wish={wish} />}
    </div>
  );
}

export function EnergyView(): JSX.Element {
  const query = useQuery('reports_overview', {});
  return query.data === undefined ? <Notice of={query} /> : <Content overview={query.data} />;
}

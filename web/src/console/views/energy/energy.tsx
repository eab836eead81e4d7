// The view "Energy": what the community generated, used and shared over any span of days.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { SHARING_PRICE_DECIMALS } from '../../../../../core/src/sharingTariff.js';
import { Section } from '../../../kit/section.js';
import { unit } from '../../../show/numbers.js';
import { call } from '../../kit/api.js';
import { Heading } from '../../kit/controls.js';
import { FormSheet, Input, readDecimal, type Values } from '../../kit/formSheet.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { Caveats } from './caveats.js';
import { EnergyFigures, type Report, SpanChart, TypicalDayChart } from './charts.js';
import { type Overview, SpanChoice, useReport } from './span.js';
import { Members, Months } from './tables.js';
import { words } from './words.js';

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

function Figures({ report }: { readonly report: Report }): JSX.Element {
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
      <Members {...report} />
    </>
  );
}

function Content({ overview }: { readonly overview: Overview }): JSX.Element {
  const { wish, query, report } = useReport(overview);
  const action = useAction();
  const texts = words().view;
  const catchUp = () => action.run((onProgress) => call('reports_catchUp', {}, onProgress));
  return (
    <div class="energy-view">
      <Heading title={texts.title} />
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
      {report === undefined ? <Notice of={query} /> : <Figures report={report} />}
    </div>
  );
}

export function EnergyView(): JSX.Element {
  const query = useQuery('reports_overview', {});
  return query.data === undefined ? <Notice of={query} /> : <Content overview={query.data} />;
}

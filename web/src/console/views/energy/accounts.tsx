// The view "Annual accounts": the result, the assets at both ends of the span, and the downloads
// for the general meeting, the members and the accountant.
import type { JSX } from 'preact';
import { Section } from '../../../kit/section.js';
import { language } from '../../../show/language.js';
import { download } from '../../kit/api.js';
import { Heading } from '../../kit/controls.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { JournalForm } from '../bank/journal.js';
import { Caveats, PrintButton } from './caveats.js';
import type { Report } from './charts.js';
import { type Overview, SpanChoice, showWish, useReport, type Wish } from './span.js';
import { Assets, Change, Income, OpenItems, Vat } from './tables.js';
import { words } from './words.js';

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
          {texts.net} {texts.basis[report.by]}
        </p>
      </Section>
      <Assets {...report} />
    </div>
  );
}

function Content({ overview }: { readonly overview: Overview }): JSX.Element {
  const { wish, query, report } = useReport(overview);
  const action = useAction();
  const texts = words().view;
  const { from, to } = wish;
  return (
    <div class="energy-view">
      <Heading title={texts.accounts}>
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
      <SpanChoice wish={wish} billed={overview.billed} />
      {report === undefined ? (
        <Notice of={query} />
      ) : (
        <>
          <Caveats texts={report.caveats} />
          <Change {...report} />
          <Money report={report} wish={wish} />
          <Vat {...report} />
          <OpenItems {...report} />
          <Section title={texts.journal}>
            <JournalForm span={wish} />
          </Section>
        </>
      )}
    </div>
  );
}

export function AccountsView(): JSX.Element {
  const query = useQuery('reports_overview', {});
  return query.data === undefined ? <Notice of={query} /> : <Content overview={query.data} />;
}

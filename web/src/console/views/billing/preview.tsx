// What closing the open month would issue, and what the operator should put right first.
import type { JSX } from 'preact';
import type { Explanation } from '../../../../../messages/src/explanation.js';
import { language } from '../../../show/language.js';
import { energy } from '../../../show/numbers.js';
import { hrefOf } from '../../../source/route.js';
import { download, type ResultOf } from '../../kit/api.js';
import { type Column, Table } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { Comparison, StatementNote } from './comparison.js';
import { LostFiles } from '../bank/lostFiles.js';
import { Differences } from './differences.js';
import { useSearch } from './search.js';
import { VatQuestions } from './vatQuestions.js';
import { words } from './words.js';

export type Preview = ResultOf<'billing_preview'>;
type Row = Preview['rows'][number];

const MAX_NAMED = 5;

const joinWords = (texts: readonly string[]): string =>
  new Intl.ListFormat(language.value).format(texts);

/** The first few of many names. */
export function joinNames(names: readonly string[], count = names.length): string {
  if (count <= MAX_NAMED) return joinWords(names);
  return `${names.slice(0, MAX_NAMED).join(', ')} ${words().more({ count: count - MAX_NAMED })}`;
}

interface Remark {
  readonly text: string;
  readonly names: readonly string[];
  readonly details?: readonly Explanation[];
  /** Where the treasurer puts it right. A remark without one needs no decision. */
  readonly view: 'settings' | 'data' | 'members' | undefined;
  readonly member?: number | undefined;
}

const FINDING_VIEWS: Readonly<Record<string, Remark['view']>> = {
  exposed: 'settings',
  finer: undefined,
  unreconciled: undefined,
  recomputed: undefined,
};

function listRemarks({ findings, rows, communityWarnings, defects }: Preview): Remark[] {
  const text = words();
  const ofData = [...new Set(findings.map(({ kind }) => kind))].flatMap((kind): Remark[] => {
    const found = findings.filter((one) => one.kind === kind);
    const details = found.flatMap((one) => one.text ?? []);
    const names = found.flatMap((one) => (one.text || !one.name ? [] : one.name));
    const view = kind in FINDING_VIEWS ? FINDING_VIEWS[kind] : 'data';
    return [{ text: text.findings[kind], names: [...new Set(names)], details, view }];
  });
  const ofMembers = [...new Set(rows.flatMap(({ warnings }) => warnings))].map((kind): Remark => {
    const found = rows.filter(({ warnings }) => warnings.includes(kind));
    const only = found.length === 1 ? found[0] : undefined;
    return {
      text: text.warnings[kind],
      names: found.map(({ name, number }) => name || number),
      view: kind === 'notRegistered' ? undefined : 'members',
      member: only?.warnings.includes('notRegistered') ? undefined : only?.member,
    };
  });
  const what = joinWords(communityWarnings.map((kind) => text.lacks[kind]));
  const sentences = [
    what && text.communityLacks({ what }),
    ...defects.map((kind) => text.defects[kind]),
  ];
  const own: Remark = { text: sentences.join(' ').trim(), names: [], view: 'settings' };
  return [...(own.text ? [own] : []), ...ofData, ...ofMembers];
}

const BUTTONS = { settings: 'toSettings', data: 'toData', members: 'toMembers' } as const;

const renderRemark = ({ text, names, details = [], view, member }: Remark): JSX.Element => (
  <li key={text}>
    <span>
      {text}
      {details.map((detail) => (
        <small class="quiet below" key={JSON.stringify(detail)}>
          <Explained text={detail} />
        </small>
      ))}
      {details.length === 0 && <small class="quiet below">{joinNames(names)}</small>}
    </span>
    {view && (
      <a class="button soft" href={hrefOf(view, member === undefined ? [] : [String(member)])}>
        {words()[BUTTONS[view]]}
      </a>
    )}
  </li>
);

function Remarks({ preview }: { readonly preview: Preview }): JSX.Element {
  const remarks = listRemarks(preview);
  const decisions = remarks.filter(({ view }) => view !== undefined);
  const notes = remarks.filter(({ view }) => view === undefined);
  return (
    <>
      {decisions.length > 0 && (
        <ul class="note rows attention decisions">{decisions.map(renderRemark)}</ul>
      )}
      {notes.length > 0 && (
        <details>
          <summary>{words().noDecision}</summary>
          <ul class="remarks">{notes.map(renderRemark)}</ul>
        </details>
      )}
    </>
  );
}

function Sums({ sums }: Pick<Preview, 'sums'>): JSX.Element {
  const figures = [
    [words().shared, energy(sums.boughtWh, 0)],
    [words().charges, formatCents(sums.chargesCents)],
    [words().credits, formatCents(-sums.creditsCents)],
    ...(sums.correctionCents === 0n
      ? []
      : [[words().corrections, formatCents(sums.correctionCents)]]),
  ];
  return (
    <dl class="figures">
      {figures.map(([label, figure]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{figure}</dd>
        </div>
      ))}
    </dl>
  );
}

function createColumns(preview: Preview, renderPdfs: (row: Row) => JSX.Element[]): Column<Row>[] {
  const amount = { isNumber: true, isMinor: true };
  const due = { title: words().due, render: (row: Row) => formatCents(row.dueCents), ...amount };
  return [
    {
      title: words().member,
      render: ({ member, name, number }) => (
        <a href={hrefOf('members', [String(member)])}>
          <bdi>{name || number}</bdi>
        </a>
      ),
    },
    { title: words().bought, render: (row) => energy(row.boughtWh), ...amount },
    { title: words().sold, render: (row) => energy(row.soldWh), ...amount },
    { title: words().total, render: (row) => formatCents(row.totalCents), isNumber: true },
    ...(preview.sums.prepaidCents === 0n ? [] : [due]),
    { title: words().pdf, render: (row) => <div class="document-actions">{renderPdfs(row)}</div> },
  ];
}

export function PreviewPart(props: {
  readonly preview: Preview;
  /** The last day that was asked for. */
  readonly to: string;
  readonly reload: () => unknown;
  /** Folds the members away, so that a phone reaches the approval without scrolling past them. */
  readonly isFolded: boolean;
}): JSX.Element {
  const { preview, to } = props;
  const action = useAction();
  const [rows, search] = useSearch(preview.rows, ({ name, number }) => `${name} ${number}`);
  const renderPdfs = ({ member, documents }: Row): JSX.Element[] =>
    documents.map(({ side, source, isCorrection }, place) => (
      <button
        type="button"
        class="soft"
        key={place}
        disabled={action.isBusy}
        data-reads
        onClick={() => action.run(() => download('billing_previewPdf', { to, member, place }))}
      >
        {words().kinds[isCorrection ? (source ? 'feeCorrection' : 'correction') : (source ?? side)]}
      </button>
    ));
  const columns = createColumns(preview, renderPdfs);
  const table = (
    <>
      {search}
      <div class="long-table">
        <Table
          label={words().showPreview}
          {...{ rows, columns }}
          findKey={({ member }) => member}
          empty={words().nobody}
        />
      </div>
    </>
  );
  return (
    <>
      <Sums sums={preview.sums} />
      <p class="small quiet">
        {words().previewSpan({ from: formatDate(preview.from), to: formatDate(preview.to) })} ·{' '}
        {words().negative}
      </p>
      <StatementNote {...preview.statement} />
      {preview.previous && <Comparison previous={preview.previous} />}
      <LostFiles bookings={preview.lostFiles} />
      <Differences differences={preview.differences} />
      <Remarks preview={preview} />
      <VatQuestions
        {...preview.vatQuestions}
        names={joinNames(preview.vatQuestions.untaxedProducers)}
        onAnswer={props.reload}
      />
      {props.isFolded ? (
        <details>
          <summary>{words().eachMember}</summary>
          {table}
        </details>
      ) : (
        table
      )}
      <Notice of={action} />
    </>
  );
}

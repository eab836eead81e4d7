// The documents of a closed month: a row for each member, which opens their history.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { magnitude } from '../../../../../core/src/amount.js';
import { Section } from '../../../kit/section.js';
import { hrefOf } from '../../../source/route.js';
import { call, download, type ResultOf } from '../../kit/api.js';
import { Badge, type Column, Table, type Tone } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { type Action, useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { Reminded } from '../bank/reminded.js';
import { ReissueSheet, type ReissueTarget, reissueWords } from './reissue.js';
import { useSearch } from './search.js';
import { words } from './words.js';
import { type DocumentRow, type Letter, isStanding, listLetters, listPdfs } from './letters.js';
import { SendReport } from './send.js';
import { Sheet } from '../../../kit/sheet.js';

const TONES: Partial<Readonly<Record<DocumentRow['state'] | DocumentRow['mail'], Tone>>> = {
  paid: 'good',
  mailed: 'good',
  handedOver: 'good',
  overdue: 'alarm',
  failed: 'alarm',
  uncertain: 'alarm',
};

function describeKind({ side, corrects, cancels, replaces }: DocumentRow): string {
  if (cancels !== undefined) return reissueWords().cancels({ number: cancels });
  if (replaces.length > 0)
    return `${words().kinds[side]} · ${reissueWords().replaces({ numbers: replaces.join(', ') })}`;
  return corrects.length > 0
    ? words().corrects({ numbers: corrects.join(', ') })
    : words().kinds[side];
}

type Payment = Pick<Letter, 'state' | 'openCents' | 'grossCents'>;

/** After a reissue or a set-off, what is open differs from the total, even in its sign. */
export const PaymentBadge = ({ state, openCents, grossCents }: Payment): JSX.Element => (
  <>
    <Badge tone={TONES[state] ?? 'open'}>
      {words().states[openCents < 0n ? (grossCents > 0n ? 'credit' : 'toPayOut') : state]}
    </Badge>{' '}
    {openCents !== 0n && openCents !== grossCents && (
      <small class="quiet">{formatCents(magnitude(openCents))}</small>
    )}
  </>
);

function StateBadge({ cancels, cancelledBy, ...payment }: DocumentRow): JSX.Element {
  if ((cancels ?? cancelledBy) === undefined) return <PaymentBadge {...payment} />;
  return (
    <Badge tone="open">{cancels ? reissueWords().cancellation : reissueWords().cancelled}</Badge>
  );
}

function ReissueReport({ result }: { readonly result: ResultOf<'billing_reissue'> }): JSX.Element {
  const { documents, backupError } = result;
  return (
    <p class={backupError ? 'note alarm' : 'note'} role="status">
      {reissueWords().done({ count: documents.length })}{' '}
      {backupError && <Explained text={backupError} />}
    </p>
  );
}

function PdfButton({
  number,
  action,
}: {
  readonly number: string;
  readonly action: Action;
}): JSX.Element {
  return (
    <button
      type="button"
      class="plain"
      disabled={action.isBusy}
      data-reads
      onClick={() => action.run(() => download('billing_pdf', { number }))}
    >
      {number}.pdf
    </button>
  );
}

export const MailBadge = ({
  mail,
  mailReason,
}: Pick<Letter, 'mail' | 'mailReason'>): JSX.Element =>
  mail === 'mailed' && mailReason !== '' ? (
    <Badge tone="alarm">{words().partlyMailed}</Badge>
  ) : (
    <Badge tone={TONES[mail] ?? 'open'}>{words().mails[mail]}</Badge>
  );

/** One member's documents, the newest first. Cancelled ones and their cancellations are folded. */
export function DocumentList({ rows }: { readonly rows: readonly DocumentRow[] }): JSX.Element {
  const action = useAction();
  const [report, setReport] = useState<ResultOf<'mail_send'>>();
  const resend = (number: string): void =>
    void action.run(async () => setReport(await call('mail_resend', { number })));
  const [reissue, reissuing] = useReissue();
  const renderRow = (row: DocumentRow): JSX.Element => (
    <li key={row.number}>
      <div>
        {describeKind(row)} <span class="quiet small">{formatDate(row.date)}</span>
        <div class="document-links">
          <PdfButton number={row.number} action={action} />
          {!['waiting', 'print', 'handedOver'].includes(row.mail) &&
            row.cancelledBy === undefined && (
              <button
                type="button"
                class="plain"
                disabled={action.isBusy}
                onClick={() => resend(row.number)}
              >
                {row.mail === 'needless' ? words().sendAnyway : words().again}
              </button>
            )}
          {isStanding(row) && (
            <button
              type="button"
              class="plain"
              aria-label={`${reissueWords().short} ${row.number}`}
              onClick={() => reissue({ number: row.number })}
            >
              {reissueWords().short}
            </button>
          )}
        </div>
        <StateBadge {...row} /> <MailBadge {...row} /> <Reminded level={row.reminderLevel} />
      </div>
      <span class="figure">{formatCents(row.grossCents)}</span>
    </li>
  );
  const history = rows.filter((row) => !isStanding(row)).reverse();
  return (
    <>
      <Notice of={action} />
      <SendReport report={report} />
      {reissuing}
      <ul class="rows documents">{rows.filter(isStanding).reverse().map(renderRow)}</ul>
      {history.length > 0 && (
        <details>
          <summary>{words().history({ count: history.length })}</summary>
          <ul class="rows documents">{history.map(renderRow)}</ul>
        </details>
      )}
    </>
  );
}

/** Returns a function that opens the dialog, and the dialog or its result. */
function useReissue(): [(target: ReissueTarget) => void, JSX.Element | undefined] {
  const [target, setTarget] = useState<ReissueTarget>();
  const [result, setResult] = useState<ResultOf<'billing_reissue'>>();
  const close = (): void => setTarget(undefined);
  const sheet = target && <ReissueSheet target={target} onDone={setResult} onClose={close} />;
  return [setTarget, sheet ?? (result && <ReissueReport result={result} />)];
}

const listColumns = (action: Action, open: (member: number) => void): Column<Letter>[] => [
  {
    title: words().member,
    render: ({ member, name }) => (
      <button type="button" class="plain document-member" data-reads onClick={() => open(member)}>
        <bdi>{name}</bdi>
      </button>
    ),
  },
  {
    title: words().documents,
    isMinor: true,
    render: ({ documents }) => (
      <div class="document-links">
        {listPdfs(documents).map(({ number }) => (
          <PdfButton key={number} number={number} action={action} />
        ))}
      </div>
    ),
  },
  { title: words().total, render: (row) => formatCents(row.grossCents), isNumber: true },
  {
    title: words().state,
    render: ({ reminderLevel, ...payment }) => (
      <>
        <PaymentBadge {...payment} /> <Reminded level={reminderLevel} />
      </>
    ),
  },
  { title: words().delivery, isMinor: true, render: MailBadge },
];

export function Documents({ run }: { readonly run: number }): JSX.Element {
  const query = useQuery('billing_documents', { run });
  const action = useAction();
  const [member, open] = useState<number>();
  const [reissue, reissuing] = useReissue();
  const all = listLetters(query.data ?? []);
  const [rows, search] = useSearch(all, ({ name, documents }) =>
    [name, ...documents.map(({ number }) => number)].join(' '),
  );
  const opened = all.find((letter) => letter.member === member);
  return (
    <Section title={words().documents} aside={search}>
      <Notice of={query.data === undefined ? query : action} />
      {reissuing}
      {query.data && (
        <Table
          label={words().documents}
          rows={rows}
          columns={listColumns(action, open)}
          findKey={(row) => row.member}
          empty={words().nobody}
        />
      )}
      {rows.length > 0 && (
        <div class="actions">
          <button type="button" class="soft" onClick={() => reissue({ run })}>
            {reissueWords().ofRun}
          </button>
        </div>
      )}
      {opened && (
        <Sheet title={opened.name} onClose={() => open(undefined)}>
          <DocumentList rows={opened.documents} />
          <a href={hrefOf('members', [String(opened.member)])}>{words().toMember}</a>
        </Sheet>
      )}
    </Section>
  );
}

// The documents of a closed month, and sending them.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { hrefOf } from '../../../source/route.js';
import { call, download, type ResultOf } from '../../kit/api.js';
import { Badge, type Column, Table, type Tone } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { formatCents } from '../../kit/format.js';
import { type Action, useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { Reminded } from '../bank/reminded.js';
import type { Run } from './checklist.js';
import { ReissueSheet, type ReissueTarget, reissueWords } from './reissue.js';
import { useSearch } from './search.js';
import { words } from './words.js';

type Row = ResultOf<'billing_documents'>[number];
type Report = ResultOf<'mail_send'>;

function SendReport({ report }: { readonly report: Report | undefined }): JSX.Element | null {
  if (report === undefined) return null;
  const missed = report.failed + report.uncertain + report.left;
  return (
    <p class={missed > 0 ? 'note alarm' : 'note'} role="status">
      {words().mailed({ count: report.mailed })}{' '}
      {missed > 0 && `${words().notMailed({ count: missed })} ${report.error}`}
    </p>
  );
}

async function markRest(run: number): Promise<void> {
  const unsent = (await call('billing_documents', { run })).filter(
    (row) => !row.sentMs && row.mail !== 'needless',
  );
  if (unsent.length > 0)
    await call('billing_markSent', { numbers: unsent.map((row) => row.number) });
}

export function SendPart({ run: { run, mails } }: { readonly run: Run }): JSX.Element {
  const action = useAction();
  const [report, setReport] = useState<Report>();
  const server = useQuery('mail_settings', {}).data;
  const canMail = server?.settings !== undefined;
  const toMail = mails.waiting + mails.failed;
  const send: (includesUncertain: boolean) => Parameters<Action['run']>[0] =
    (includesUncertain) => async (onProgress) =>
      setReport(await call('mail_send', { run, includesUncertain }, onProgress));
  const renderButton = (
    text: string,
    work: Parameters<Action['run']>[0],
    kind?: 'main' | 'download',
  ) => (
    <button
      type="button"
      class={kind === 'main' ? undefined : 'soft'}
      data-reads={kind === 'download' || undefined}
      disabled={action.isBusy}
      onClick={() => action.run(work)}
    >
      {text}
    </button>
  );
  return (
    <>
      <div class="actions">
        {canMail &&
          toMail > 0 &&
          renderButton(words().sendMails({ count: toMail }), send(false), 'main')}
        {canMail &&
          mails.uncertain > 0 &&
          renderButton(words().sendUncertain({ count: mails.uncertain }), send(true))}
        {renderButton(
          words().downloadAll,
          (report) => download('billing_zip', { run }, report),
          'download',
        )}
        {canMail &&
          mails.print > 0 &&
          renderButton(
            words().downloadPrint({ count: mails.print }),
            (onProgress) => download('billing_zip', { run, toPrint: true }, onProgress),
            'download',
          )}
        {mails.print + mails.uncertain + toMail > 0 &&
          (!canMail || mails.waiting === 0) &&
          renderButton(words().markAll, () => markRest(run))}
      </div>
      <p class="small quiet field">
        {words().verifierHint}{' '}
        <a href="../busbar-verify.html" download>
          {words().verifier}
        </a>
      </p>
      {mails.uncertain > 0 && <p class="note">{words().uncertainHint}</p>}
      {server && !canMail && toMail > 0 && (
        <p class="note">
          {words().noMailServer} <a href={hrefOf('settings')}>{words().toSettings}</a>
        </p>
      )}
      <Notice of={action} />
      <SendReport report={report} />
    </>
  );
}

const TONES: Partial<Readonly<Record<Row['state'] | Row['mail'], Tone>>> = {
  paid: 'good',
  mailed: 'good',
  handedOver: 'good',
  overdue: 'alarm',
  failed: 'alarm',
  uncertain: 'alarm',
};

function describeKind({ side, corrects, cancels, replaces }: Row): string {
  if (cancels !== undefined) return reissueWords().cancels({ number: cancels });
  if (replaces.length > 0) return reissueWords().replaces({ numbers: replaces.join(', ') });
  return corrects.length > 0
    ? words().corrects({ numbers: corrects.join(', ') })
    : words().kinds[side];
}

function StateBadge({ state, cancels, cancelledBy }: Row): JSX.Element {
  if ((cancels ?? cancelledBy) === undefined)
    return <Badge tone={TONES[state] ?? 'open'}>{words().states[state]}</Badge>;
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

const listColumns = (): Column<Row>[] => [
  { title: words().number, render: ({ number }) => number, isMinor: true, isCaption: true },
  {
    title: words().member,
    render: ({ member, name }) => (
      <a href={hrefOf('members', [String(member)])}>
        <bdi>{name}</bdi>
      </a>
    ),
  },
  {
    title: words().kind,
    isMinor: true,
    isCaption: true,
    render: describeKind,
  },
  { title: words().total, render: (row) => formatCents(row.grossCents), isNumber: true },
  {
    title: words().state,
    render: (row) => (
      <>
        <StateBadge {...row} /> <Reminded level={row.reminderLevel} />
      </>
    ),
  },
  {
    title: words().delivery,
    isMinor: true,
    render: ({ mail }) => <Badge tone={TONES[mail] ?? 'open'}>{words().mails[mail]}</Badge>,
  },
];

export function Documents({ run }: { readonly run: number }): JSX.Element {
  const query = useQuery('billing_documents', { run });
  const action = useAction();
  const [report, setReport] = useState<Report>();
  const [target, setTarget] = useState<ReissueTarget>();
  const [reissued, setReissued] = useState<ResultOf<'billing_reissue'>>();
  const [rows, search] = useSearch(query.data ?? [], (row) => `${row.name} ${row.number}`);
  const resend = async (number: string) => setReport(await call('mail_resend', { number }));
  const renderButtons = ({ number, mail, cancels, cancelledBy }: Row): JSX.Element => (
    <div class="document-actions">
      <button
        type="button"
        class="soft"
        aria-label={`${words().pdf} ${number}`}
        disabled={action.isBusy}
        data-reads
        onClick={() => action.run(() => download('billing_pdf', { number }))}
      >
        {words().pdf}
      </button>
      {['mailed', 'failed', 'uncertain'].includes(mail) && (
        <button
          type="button"
          class="soft"
          disabled={action.isBusy}
          onClick={() => action.run(() => resend(number))}
        >
          {words().again}
        </button>
      )}
      {(cancels ?? cancelledBy) === undefined && (
        <button
          type="button"
          class="soft"
          aria-label={`${reissueWords().verb} ${number}`}
          onClick={() => setTarget({ number })}
        >
          {reissueWords().short}
        </button>
      )}
    </div>
  );
  return (
    <Section title={words().documents} aside={search}>
      <Notice of={query.data === undefined ? query : action} />
      <SendReport report={report} />
      {reissued && <ReissueReport result={reissued} />}
      {query.data && (
        <Table
          label={words().documents}
          rows={rows}
          columns={[...listColumns(), { title: words().pdf, render: renderButtons }]}
          findKey={({ number }) => number}
          empty={words().nobody}
        />
      )}
      {rows.length > 0 && (
        <div class="actions">
          <button type="button" class="soft" onClick={() => setTarget({ run })}>
            {reissueWords().ofRun}
          </button>
        </div>
      )}
      {target && (
        <ReissueSheet target={target} onDone={setReissued} onClose={() => setTarget(undefined)} />
      )}
    </Section>
  );
}

// Sending the documents of a closed month.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { hrefOf } from '../../../source/route.js';
import { call, download, type ResultOf } from '../../kit/api.js';
import { type Action, useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { approvalWords } from './approval.js';
import type { Run } from './checklist.js';
import { words } from './words.js';
import { MailTexts } from './mailTexts.js';
import { countLetters } from './letters.js';

type Report = ResultOf<'mail_send'>;

export function SendReport({
  report,
}: {
  readonly report: Report | undefined;
}): JSX.Element | null {
  if (report === undefined) return null;
  const missed = report.failed + report.uncertain;
  return (
    <p
      class={missed > 0 || (report.error && report.left === 0) ? 'note alarm' : 'note'}
      role="status"
    >
      {words().mailed({ count: report.mailed })}{' '}
      {missed > 0 && `${words().notMailed({ count: missed })} ${report.error}`}
      {report.left > 0 && ` ${approvalWords().queued({ count: report.left })}`}
      {missed + report.left === 0 && report.error && `${words().addressRefused} ${report.error}`}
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

const VerifierLink = (): JSX.Element => (
  <p class="small quiet field">
    {words().verifierHint}{' '}
    <a href="../busbar-verify.html" download>
      {words().verifier}
    </a>
  </p>
);

export function SendPart({ run: { run, mails } }: { readonly run: Run }): JSX.Element {
  const action = useAction();
  const [report, setReport] = useState<Report>();
  const server = useQuery('mail_settings', {}).data;
  const canMail = server?.settings !== undefined;
  const rows = useQuery('billing_documents', { run }).data ?? [];
  const toMail = countLetters(rows, 'waiting', 'failed');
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
          renderButton(
            words().sendUncertain({ count: countLetters(rows, 'uncertain') }),
            send(true),
          )}
        {renderButton(
          words().downloadAll,
          (report) => download('billing_zip', { run, asLetters: true }, report),
          'download',
        )}
        {canMail &&
          mails.print > 0 &&
          renderButton(
            words().downloadPrint({ count: countLetters(rows, 'print') }),
            (report) => download('billing_zip', { run, toPrint: true, asLetters: true }, report),
            'download',
          )}
        {mails.print + mails.uncertain + toMail > 0 &&
          (!canMail || mails.waiting === 0) &&
          renderButton(words().markAll, () => markRest(run))}
        {canMail && <MailTexts />}
      </div>
      <VerifierLink />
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

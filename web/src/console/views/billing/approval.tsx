// What the approval of a month will do, and how far the work after it has come.
import type { JSX } from 'preact';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { call, download, type ResultOf } from '../../kit/api.js';
import { Explained } from '../../kit/explained.js';
import { formatCents, formatDate, formatTime } from '../../kit/format.js';
import { useAction, useLiveQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { StatementSources } from '../bank/mailed.js';
import { Button, type Work } from '../bank/parts.js';
import { formatPrice } from './comparison.js';
import { joinNames } from './preview.js';

export const approvalWords = selectWords(consolePart, 'approval');

export type Approval = ResultOf<'approval_preview'>;

/** Without any of these, the month is closed and its letters are printed by hand. */
export const isWorthApproving = ({ mails, prices, statements }: Approval): boolean =>
  mails + statements.length > 0 || prices !== undefined;

export function ApprovalEffects({ approval }: { readonly approval: Approval }): JSX.Element {
  const { mails, printed, prices, statements, topups } = approval;
  const words = approvalWords();
  const showPrice = (price: bigint): string => formatPrice(Math.round(Number(price) / 10));
  return (
    <div class="note approval-effects">
      <p>{words.effects({ mails })}</p>
      {prices && (
        <p>
          {words.prices({
            from: formatTime(prices.fromMs),
            to: formatTime(prices.untilMs),
            lowest: showPrice(prices.lowest),
            mean: showPrice(prices.mean),
            highest: showPrice(prices.highest),
          })}
        </p>
      )}
      {statements.length > 0 && <p>{words.statements}</p>}
      <StatementSources statements={statements} />
      {topups.count > 0 && (
        <p>{words.topups({ count: topups.count, amount: formatCents(topups.cents) })}</p>
      )}
      {printed.length > 0 && (
        <label class="switch">
          <input type="checkbox" name="postsLetters" defaultChecked={approval.postsLetters} />
          <span>
            {words.posts({ count: printed.length, names: joinNames(printed) })}
            <small class="quiet below">{words.postsHint}</small>
          </span>
        </label>
      )}
    </div>
  );
}

export function ApprovalProgress(): JSX.Element | null {
  const { data } = useLiveQuery('approval_status', {});
  const action = useAction();
  if (data === undefined) return null;
  const [{ isUnderWay, queue, files, failures }, words] = [data, approvalWords()];
  const isBusy = isUnderWay || queue.waiting + failures.length > 0;
  if (!isBusy && files.length === 0) return null;
  const save: Work = async (onProgress) => {
    for (const { id } of files) await download('bank_file_download', { id }, onProgress);
  };
  return (
    <div class="note approval-progress" role="status">
      {queue.waiting > 0 && <p>{words.queued({ count: queue.waiting })}</p>}
      {queue.pause && (
        <p>
          {!queue.isStalled && <Explained text={queue.pause.why} />}{' '}
          {words.resumes({ time: formatTime(queue.pause.untilMs) })}
        </p>
      )}
      {isUnderWay && failures.length === 0 && <p>{words.fileFollows}</p>}
      {failures.map((why) => (
        <p key={why.reason} class="alarm">
          <Explained text={why} />
        </p>
      ))}
      {files.map(({ id, kind, count, cents, date }) => (
        <p key={id}>
          <b>{words.file({ kind, count, amount: formatCents(cents), date: formatDate(date) })}</b>
        </p>
      ))}
      <div class="actions">
        {files.length > 0 && (
          <Button
            action={action}
            text={words.download({ count: files.length })}
            work={save}
            isMain
          />
        )}
        {queue.waiting > 0 && (queue.pause || failures.length > 0) && (
          <Button
            action={action}
            text={words.resume}
            work={(onProgress) => call('mail_resume', {}, onProgress)}
          />
        )}
        {isBusy && <Button action={action} text={words.stop} work={() => call('mail_stop', {})} />}
      </div>
      <Notice of={action} />
    </div>
  );
}

// The treasurer's answers to what a restored register cannot know (docs/operators/invoices.md).
import { invoiceMessages } from '../../../messages/generated/all/invoice.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { matchWaitingEntries } from '../bank/match.js';
import { resumePattern } from '../invoices/numbering.js';
import { writeSealReview } from '../invoices/restorePoints.js';
import { chooseKind } from '../kinds/choose.js';
import type { Reader } from '../kinds/kind.js';
import { readCommunity } from '../register/community.js';
import { listUnexplainedSeals } from '../sharing/lostSeals.js';
import { reissueDocuments } from './reissue.js';

/**
 * Lets closes correct earlier runs again. A lost reissue of `reissuedRun` is repeated for the books
 * alone, because the members have its documents. The caller backs up afterwards. Throws NOT_FOUND,
 * and as a reissue.
 */
export async function settleLostSeals(office: Reader, reissuedRun?: number): Promise<void> {
  const { register } = office;
  const last = (await listUnexplainedSeals(office)).at(-1);
  if (last === undefined) throw new ExplainedError('NOT_FOUND', explain('errors.restore.noSeals'));
  const reason = invoiceMessages[readCommunity(register).language].repeatsLost;
  const wish = { run: reissuedRun, reason };
  const repeated =
    reissuedRun === undefined ? [] : (await reissueDocuments(office, wish)).documents;
  register.transact(() => {
    for (const number of repeated)
      register.run('UPDATE documents SET sentMs = ? WHERE number = ?', register.now(), number);
    writeSealReview(register, { isOpen: false, explainedMs: last.sealedMs });
    matchWaitingEntries(register);
  });
}

/** Throws as `resumePattern`, and CONFLICT while a run may still be closed with its old numbers. */
export async function confirmLastNumber(office: Reader, last: string): Promise<void> {
  const [missing] = (await (await chooseKind(office)).findRunsOnChain(office)).closed;
  if (missing === undefined) return resumePattern(office.register, last);
  const { run, from, to } = missing;
  throw new ExplainedError('CONFLICT', explain('errors.restore.runOnChain', { run, from, to }));
}

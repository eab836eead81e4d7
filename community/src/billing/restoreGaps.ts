// The treasurer's answers to what a restored register cannot know (docs/operators/invoices.md).
import { invoiceMessages } from '../../../messages/generated/all/invoice.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { listAdoptions } from '../invoices/adoptions.js';
import { resumePattern } from '../invoices/numbering.js';
import { listRestorePoints, readSealReview, writeSealReview } from '../invoices/restorePoints.js';
import { chooseKind } from '../kinds/choose.js';
import type { Reader } from '../kinds/kind.js';
import { readCommunity } from '../register/community.js';
import { countDocuments, listUnexplainedSeals } from '../sharing/lostSeals.js';
import { reissueDocuments } from './reissue.js';

/**
 * Lets closes correct earlier runs again. With `reissuedRun` it repeats that lost reissue, and
 * leaves the question open while documents remain. The caller backs up afterwards.
 * Throws NOT_FOUND, and as a reissue.
 */
export async function settleLostSeals(office: Reader, reissuedRun?: number): Promise<void> {
  const { register } = office;
  const seals = await listUnexplainedSeals(office);
  const last = seals.at(-1);
  if (last === undefined) throw new ExplainedError('NOT_FOUND', explain('errors.restore.noSeals'));
  const reason = invoiceMessages[readCommunity(register).language].repeatsLost;
  if (reissuedRun !== undefined) {
    const { documents } = await reissueDocuments(office, { run: reissuedRun, reason });
    const review = readSealReview(register);
    const repeated = (review.repeated ?? 0) + documents.length;
    if (repeated < countDocuments(seals)) return writeSealReview(register, { ...review, repeated });
  }
  writeSealReview(register, { isOpen: false, explainedMs: last.sealedMs });
}

/** Throws as `resumePattern`, and CONFLICT while a run may still be closed with its old numbers. */
export async function confirmLastNumber(office: Reader, last: string): Promise<void> {
  const [missing] = (await (await chooseKind(office)).findRunsOnChain(office)).closed;
  if (missing !== undefined) {
    const { run, from, to } = missing;
    throw new ExplainedError('CONFLICT', explain('errors.restore.runOnChain', { run, from, to }));
  }
  const { register } = office;
  const { run: lastKept = Number.POSITIVE_INFINITY } = listRestorePoints(register).at(-1) ?? {};
  const hasLost =
    listAdoptions(register).some(({ run, kind }) => kind === 'lost' && run > lastKept) ||
    (await listUnexplainedSeals(office)).length > 0;
  resumePattern(register, last, { hasLost });
}

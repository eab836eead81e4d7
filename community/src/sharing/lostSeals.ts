// The seals that the chain has and a restored register lacks. A seal tells only when it was made
// and how many documents it holds. Unless it is that of a run, they may have been reissues.
import { MAX_SEALED_DOCUMENTS } from '../../../core/src/limits.js';
import { pagesOf } from '../../../operator/src/connection/allPages.js';
import { bytesOf } from '../../../operator/src/signing/submit.js';
import { SHARING_RUNS } from '../../../state/src/markets/sharing/tables.js';
import { readSealReview } from '../invoices/restorePoints.js';
import { findSettings } from '../register/settings.js';
import { type Books, openBooks, readLeaf } from './books.js';
import { isAbandoned, readChainBooks } from './chainRuns.js';

export interface LostSeal {
  readonly count: number;
  /** Chain time. */
  readonly sealedMs: number;
}

/** The chain times at which runs with documents were closed. */
async function listClosingTimes(books: Books): Promise<number[]> {
  const times: number[] = [];
  for (let run = (await readChainBooks(books)).runs; run > 0; run--) {
    const leaf = await readLeaf(books, SHARING_RUNS, { market: books.market, run });
    if (leaf !== undefined && !isAbandoned(leaf)) times.push(Number(leaf.closedMs));
  }
  return times;
}

export const countDocuments = (seals: readonly LostSeal[]): number =>
  seals.reduce((sum, { count }) => sum + count, 0);

/** Oldest first. Empty once the operator has said what they held. */
export async function listUnexplainedSeals(
  office: Pick<Books, 'register' | 'client'>,
): Promise<LostSeal[]> {
  const { register, client } = office;
  const { isOpen, explainedMs } = readSealReview(register);
  if (!isOpen) return [];
  const seals = (await pagesOf((more) => client.call('chain_seals', more)))
    .flatMap((page) => page.seals)
    .map(({ root, count, sealedMs }) => ({
      root,
      count: Number(count),
      sealedMs: Number(sealedMs),
    }))
    // The seals of one block are in any order.
    .sort((a, b) => a.sealedMs - b.sealedMs || b.count - a.count);
  const lost = seals.filter(
    ({ root, sealedMs }) =>
      sealedMs > explainedMs && !register.get('SELECT 1 FROM seals WHERE root = ?', bytesOf(root)),
  );
  if (lost.length === 0 || findSettings(register) === undefined) return lost;
  // A close seals its documents before anything else can be issued, in full seals and a last one.
  const ofRuns = (await listClosingTimes(await openBooks(register, client))).flatMap((closedMs) => {
    const later = seals.filter(({ sealedMs }) => sealedMs >= closedMs);
    const last = later.findIndex(({ count }) => count < MAX_SEALED_DOCUMENTS);
    return last < 0 ? later : later.slice(0, last + 1);
  });
  return lost.filter((seal) => !ofRuns.includes(seal));
}

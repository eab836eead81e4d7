// How far the register had come each time that it was restored. What the chain has after such a
// point may have been issued by the register that was lost (docs/operators/backup.md).
import type { Register } from '../register/database.js';

/** The ids of the newest rows; 0 without any. */
export interface RestorePoint {
  readonly seal: number;
  readonly freeLine: number;
  /** Absent after a restore by 0.8.0. */
  readonly run?: number;
}

const META = 'restorePoints';

export const listRestorePoints = (register: Register): RestorePoint[] =>
  register.readMeta<RestorePoint[]>(META) ?? [];

/** A restore opens it, and the operator ends it by saying what the lost seals held. */
interface SealReview {
  readonly isOpen: boolean;
  /** The chain time of the last seal that the operator has accounted for. */
  readonly explainedMs: number;
  /** How many of the later seals' documents have been issued again. */
  readonly repeated?: number;
}

const REVIEW_META = 'sealReview';

export const readSealReview = (register: Register): SealReview =>
  register.readMeta<SealReview>(REVIEW_META) ?? { isOpen: false, explainedMs: 0 };

export const writeSealReview = (register: Register, review: SealReview): void =>
  register.transact(() => register.writeMeta(REVIEW_META, review));

/** Inside the transaction of a restore. */
export function addRestorePoint(register: Register): void {
  const point = register.get<RestorePoint>(
    `SELECT (SELECT coalesce(max(id), 0) FROM seals) AS seal,
       (SELECT coalesce(max(run), 0) FROM document_runs) AS run,
       (SELECT coalesce(max(id), 0) FROM free_lines) AS freeLine`,
  );
  register.writeMeta(META, [...listRestorePoints(register), point]);
  writeSealReview(register, { ...readSealReview(register), isOpen: true });
}

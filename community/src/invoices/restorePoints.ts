// How far the register had come each time that it was restored. What the chain has after such a
// point may have been issued by the register that was lost (docs/operators/restore.md).
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { defineMeta, type Register } from '../register/database.js';

/** The ids of the newest rows; 0 without any. */
const restorePointSchema = z.object({
  seal: z.number(),
  freeLine: z.number(),
  /** Absent after a restore by 0.8.0. */
  run: z.number().optional(),
});
export type RestorePoint = Readonly<z.infer<typeof restorePointSchema>>;

const META = defineMeta('restorePoints', z.array(restorePointSchema));

export const listRestorePoints = (register: Register): RestorePoint[] =>
  register.readMeta(META) ?? [];

/** A restore opens it, and the operator ends it by saying what the lost seals held. */
const sealReviewSchema = z.object({
  isOpen: z.boolean(),
  /** The chain time of the last seal that the operator has accounted for. */
  explainedMs: z.number(),
  /** How many of the later seals' documents have been issued again. */
  repeated: z.number().optional(),
});
type SealReview = Readonly<z.infer<typeof sealReviewSchema>>;

const REVIEW_META = defineMeta('sealReview', sealReviewSchema);

export const readSealReview = (register: Register): SealReview =>
  register.readMeta(REVIEW_META) ?? { isOpen: false, explainedMs: 0 };

export const writeSealReview = (register: Register, review: SealReview): void =>
  register.transact(() => register.writeMeta(REVIEW_META, review));

/** Inside the transaction of a restore. */
export function addRestorePoint(register: Register): void {
  const point = register.get<RestorePoint>(
    `SELECT (SELECT coalesce(max(id), 0) FROM seals) AS seal,
       (SELECT coalesce(max(run), 0) FROM document_runs) AS run,
       (SELECT coalesce(max(id), 0) FROM free_lines) AS freeLine`,
  );
  register.writeMeta(META, [...listRestorePoints(register), present(point, 'a row of maxima')]);
  writeSealReview(register, { ...readSealReview(register), isOpen: true });
}

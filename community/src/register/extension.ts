// How another subject, such as billing runs, keeps its own tables in the register and takes part in
// export, erasure and retention. `extensions.ts` lists them. To avoid an import cycle, an extension
// may import database.ts, settings.ts, members.ts, points.ts and values.ts, but not register.ts.
import type { Explanation } from '../../../messages/src/explanation.js';
import type { Register } from './database.js';
import type { Member } from './members.js';

export interface Obstacle {
  readonly reason: Explanation;
  /** Whether `members erase --force` may go ahead: yes for unbilled days, no during a close. */
  readonly canForce: boolean;
}

export interface RetentionLimits {
  /** Interval values of earlier days are deleted for everybody. */
  readonly valuesBeforeDay: number;
  /** Invoices dated before this day are deleted. */
  readonly invoicesBeforeDay: number;
}

/** Hooks run inside the caller's transaction. */
export interface RegisterExtension {
  readonly name: string;
  /** SQL scripts or functions, each run once, in order. A released one never changes. */
  readonly migrations: readonly (string | ((register: Register) => void))[];
  /** Why the member should not be erased now. */
  listObstacles?(register: Register, member: Member): readonly Obstacle[];
  /**
   * Runs while the member, their points and their values are still there; all three are deleted
   * afterwards, so no table may have a foreign key to them without ON DELETE CASCADE. It also runs
   * despite obstacles, after a restore. Returns one sentence for each thing that is retained.
   */
  eraseMember?(register: Register, member: Member): readonly string[];
  /** The member's data, as JSON values. */
  exportMember?(register: Register, member: Member): unknown;
  /** The first day whose values retention must spare because they are still to be billed. */
  findFirstNeededDay?(register: Register): number | undefined;
  applyRetention?(register: Register, limits: RetentionLimits): void;
}

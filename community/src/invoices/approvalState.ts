// The treasurer's approval of a run, for as long as work follows from it
// (docs/operators/monthly-approval.md). `approval/approve.ts` does that work.
import { z } from 'zod';
import { defineMeta } from '../register/database.js';

const approvalSchema = z.object({
  /** Of the run. */
  lastDay: z.number(),
  approvedMs: z.number(),
  /** `closing`: no backup holds the run yet. `mailing`: its letters are queued. */
  stage: z.enum(['closing', 'mailing']),
  /** The day on which the last mail is expected to leave. */
  mailDay: z.number(),
  mails: z.number(),
  /** The treasurer posts the letters of members without a mail address today. */
  postsLetters: z.boolean(),
  /** The newest bank file from before the approval. */
  lastFile: z.number(),
});
export type Approval = Readonly<z.infer<typeof approvalSchema>>;

export const APPROVAL_META = defineMeta('approval', approvalSchema);
/** The last day of an approval from its request until its answer. Only a crash leaves it behind. */
export const BEGUN_META = defineMeta('approvalBegun', z.number());
/** The bank files that approvals have made. */
export const APPROVED_FILES_META = defineMeta('approvedFiles', z.array(z.number()));
/** The last approval's answer, which the next one proposes. */
export const POSTS_LETTERS_META = defineMeta('postsLetters', z.boolean());

// What the backup's follower and its thread pass to each other.
export interface FollowerSetup {
  readonly config: string;
  /** The folder that has the register. */
  readonly dir: string;
}

/** This step reports no progress, and does not touch the backup disk. */
export const CHECKING = 'checking the stored data';

export type WorkerReport =
  | { readonly kind: 'progress' | 'checking' | 'saved' }
  | { readonly kind: 'failed'; readonly code: string; readonly message: string };

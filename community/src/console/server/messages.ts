// What passes between the node's thread, the console's server and the thread for long work.
import type { Explanation } from '../../../../messages/src/explanation.js';
import type { OwnTokens } from '../../../../node/src/query/ownTokens.js';
import type { UnsavedStates } from '../jobStates.js';

/** What a thread of the console starts with. */
export interface ConsoleSetup {
  /** The path of the centre's node.toml. */
  readonly config: string;
  /** The secret of the centre's key. No route gets it. */
  readonly seed: Uint8Array;
  /** Without them it uses a token from the node's file, like a command. */
  readonly tokens?: OwnTokens | undefined;
}

/** A small nursery keeps an idle thread small. */
export const RESOURCE_LIMITS = { maxYoungGenerationSizeMb: 8 } as const;

export interface LogEntry {
  readonly level: 'info' | 'warn' | 'error';
  readonly fields: Readonly<Record<string, string>>;
  readonly message: string;
}

/** Stands for a background job, whose name is the parameter. No request can name it. */
export const BACKGROUND = 'background job';

export interface JobRequest {
  readonly name: string;
  readonly params: unknown;
  readonly operator: string;
  readonly isScript?: boolean;
}

export interface Progress {
  readonly step: string;
  readonly done: number;
  readonly total: number;
}

export type JobMessage =
  { readonly progress: Progress } | { readonly outcome: Outcome; readonly unsaved: UnsavedStates };

export type Outcome =
  | { readonly kind: 'json'; readonly text: string }
  | {
      readonly kind: 'file';
      readonly name: string;
      readonly type: string;
      readonly bytes: Uint8Array;
    }
  | { readonly kind: 'stream'; readonly name: string; readonly type: string; readonly path: string }
  | Failure;

export interface Failure {
  readonly kind: 'failure';
  readonly code: string;
  /** In English, for the log. */
  readonly message: string;
  /** The page puts it into the reader's language. */
  readonly explanation?: Explanation | undefined;
  /** Set for a bug. It goes to the log and never to the page. */
  readonly stack?: string;
}

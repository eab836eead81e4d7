// The requests that the launcher answers itself, at `POST /start/api/NAME`.
import type { Explanation } from '../../../messages/src/explanation.js';
import type { Role } from './folders.js';
import type { SetAside } from './setAside.js';

export interface Problem {
  readonly code: string;
  readonly message: string;
  readonly explanation: Explanation;
}

export interface LauncherState {
  /** If true, the other fields say nothing: null and false. */
  readonly needsCode: boolean;
  readonly role: Role | null;
  readonly isRunning: boolean;
  /** A choice was begun and not finished. */
  readonly isUnfinished: boolean;
  /** Why the role is not running. Without it, a finished role that is not running is starting. */
  readonly problem?: Problem;
  readonly canSetAside?: true;
  /** The newest folder that was set aside, while there is no role. */
  readonly setAside?: SetAside;
}

export interface BrowserEntry {
  readonly id: string;
  readonly name: string;
  readonly sinceMs: number;
  readonly seenMs: number;
  readonly isThis: boolean;
}

type None = Record<string, never>;

export interface LauncherApi {
  /** For a browser that is not signed in, it also writes a code to the log. */
  state: { params: None; result: LauncherState };
  claim: { params: { code: string }; result: { token: string } };
  /** `url` is relative to /start/. */
  enter: { params: None; result: { url: string } };
  /** Like `enter`, for a treasurer who has forgotten the console's password. */
  passwordLink: { params: None; result: { url: string } };
  /** Starts a role again that has failed. */
  retry: { params: None; result: LauncherState };
  browsers: { params: None; result: { browsers: readonly BrowserEntry[] } };
  /** A code for another browser. */
  newCode: { params: None; result: { code: string; minutes: number } };
  signOut: { params: { id: string }; result: None };
}

// What the launcher needs of the program that it runs.
import type { SharedPort } from '../../../home/src/phones/phones.js';
import type { Caller } from './caller.js';
import type { Folders } from './folders.js';
import type { Exchange } from './forward.js';

export interface RoleOptions {
  readonly folders: Folders;
  readonly password: string | undefined;
  readonly isAddOn: boolean;
  readonly log: (text: string) => void;
  /** Where phones reach the launcher. */
  readonly locate: SharedPort['locate'];
  /** Reports a problem that the role goes on trying to overcome while it starts. */
  readonly onDelay: (error: unknown) => void;
}

/** `exit`: the process must end, because parts of the role cannot be stopped otherwise. */
export type Ending = { readonly exit: number } | { readonly error: unknown };

export interface RunningRole {
  /** Resolves once the role has stopped by itself. */
  readonly ended: Promise<Ending>;
  /** The address of the role's page for a signed-in browser, relative to /start/. */
  enter(caller: Caller): Promise<string>;
  /** Like `enter`, with a link on which a treasurer chooses a new password. */
  createPasswordLink?(caller: Caller, browser: string): Promise<string>;
  /** Ends the sessions and one-time links that a browser may keep after it was signed out. */
  signOut?(): Promise<void>;
  /** It has no more work, and `stop` releases its folder. */
  isRetired?(): boolean;
  serve(exchange: Exchange, isSignedIn: boolean): Promise<void>;
  /** After a signal. Resolves with the exit status. */
  stop(): Promise<number>;
}

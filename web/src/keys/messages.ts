// What the page and the worker that holds its key say to each other.
import type { Json } from '../../../rpc/src/protocol/encode.js';
import type { Place } from '../belief/messages.js';

/** What a key works with: a chain, and the nodes that may be asked. */
export interface Around {
  /** Hex; empty: whatever chain the node has. */
  readonly chain: string;
  /** The first is asked as long as it serves. */
  readonly places: readonly Place[];
  /** The newest header that the page believed, if it did. */
  readonly trusted: Json;
}

export type KeyTask =
  /** Whether a text is a key file, and whether it has a passphrase. */
  | { readonly is: 'look'; readonly file: string }
  /** The text of an encrypted key file for a new key, or for that of a file without protection. */
  | { readonly is: 'make'; readonly plain: string | undefined; readonly passphrase: string }
  /** From now on the worker signs with it; gives the account. */
  | {
      readonly is: 'open';
      readonly file: string;
      readonly name: string;
      readonly passphrase: string;
      readonly around: Around;
    }
  /** What is kept for the home of an account is deleted. */
  | { readonly is: 'forget'; readonly account: string }
  /** A method of the home (client/src/my/my.ts). */
  | { readonly is: 'my'; readonly method: string; readonly params: Readonly<Record<string, Json>> };

export interface KeyQuestion {
  readonly id: number;
  readonly task: KeyTask;
}

export type KeyAnswer =
  | { readonly id: number; readonly result: unknown }
  | {
      readonly id: number;
      readonly error: {
        readonly code: string;
        readonly message: string;
        readonly data: Readonly<Record<string, unknown>>;
      };
    };

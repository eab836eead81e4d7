// What the page and its worker (main.ts) say to each other.
import type { Span } from '../../../bills/src/statement/span.js';
import type { Language } from '../../../bills/src/statement/words.js';
import type { Json } from '../../../rpc/src/protocol/encode.js';
import type { Explanation } from '../../../messages/src/explanation.js';

/** Who is asked, and with what. */
export interface Place {
  readonly url: string;
  readonly token: string;
  /** For people; a home says of each answer which node gave it. */
  readonly name: string;
}

/** What was believed last, as text for the browser to keep. */
export interface Kept {
  /** Hex of the chain id. */
  readonly chain: string;
  /** The link had no chain id: that of the first node was taken. */
  readonly isFirstUse: boolean;
  readonly trusted: Json;
  /** Earlier headers that are not proved to be in its history (light-clients 3.9). */
  readonly unproved?: readonly string[];
}

export type Answer = { readonly [name: string]: Json | undefined };

/** A bill: to be made and proved, or to be checked as it is in somebody's file. */
export type StatementTask =
  | {
      readonly is: 'statement';
      readonly account: string;
      readonly span: Span;
      readonly withNeighbours: boolean;
      readonly withBalance?: boolean;
      /** Of the home, where its chain has none. */
      readonly name?: string | undefined;
    }
  | { readonly is: 'verify'; readonly text: string; readonly language?: Language }
  | { readonly is: 'verify'; readonly pdf: Uint8Array; readonly language: Language };

/** What the worker found in a bill of energy sharing or in a PDF (bills/src/document/verify.ts). */
export type BillVerdict = {
  readonly summary: string;
  readonly faults: readonly Explanation[];
  readonly unchecked: readonly Explanation[];
  readonly limits: readonly Explanation[];
  readonly notices: readonly string[];
  /** Whether the page's node has the document too. */
  readonly isConfirmed?: boolean;
  /** Absent on a chain whose rules have no signed audits. */
  readonly audits?:
    | readonly { auditor: string; date: string; faults: number; unchecked: number }[]
    | undefined;
};

export type Task =
  | StatementTask
  /** An answer of a node: whether it follows from what the validators signed. */
  | {
      readonly is: 'answer';
      readonly method: string;
      readonly params: Readonly<Record<string, unknown>>;
      /** undefined: the node said that there is none. */
      readonly told: Answer | undefined;
      /** Who was asked, if the answer does not say it: by now it may be another one. */
      readonly by?: string;
    }
  /** A line of a receipt by its place, "height:receipt:line". */
  | { readonly is: 'event'; readonly place: string }
  /** All that proves an answer, to be checked elsewhere. */
  | {
      readonly is: 'file';
      readonly method: string;
      readonly params: Readonly<Record<string, unknown>>;
    }
  /** The file that a home has saved with an alarm. The verdict's value is a FindingVerdict. */
  | { readonly is: 'finding'; readonly text: string }
  /** The newest block. */
  | { readonly is: 'look' };

export type ToChecker =
  | { readonly is: 'begin'; readonly place: Place; readonly kept: Kept | undefined }
  | { readonly is: 'place'; readonly place: Place }
  | { readonly id: number; readonly task: Task };

export type Verdict =
  | {
      readonly is: 'proved';
      readonly value: Answer;
      readonly height: string;
      /** How many of how many validators. */
      readonly signers: number;
      readonly validators: number;
      /** The node had told something else. */
      readonly liar?: string;
    }
  /** Nobody can prove it, or not now. `code`: the node says why. */
  | {
      readonly is: 'told';
      readonly code?: string;
      /** What the worker made of it; nothing proves it. */
      readonly value?: Answer;
    }
  | { readonly is: 'broken'; readonly by: string; readonly code: string };

export interface News {
  readonly kept: Kept;
  readonly currency: string;
  readonly priceDecimals: number;
  /** Of the newest block, UTC ms. */
  readonly newestMs: number;
  /** No node has had a newer block for longer than the chain allows. */
  readonly isStale: boolean;
  /** Blocks are of a later time than this device has. */
  readonly isClockWrong: boolean;
  /** No node has the newest header that this browser has verified (light-clients 3.7). */
  readonly isShorter: boolean;
}

export type Said = { readonly id: number; readonly verdict: Verdict } | { readonly news: News };

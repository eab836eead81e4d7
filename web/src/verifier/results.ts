// What the verifier's page and its worker send each other.
import type { DatedAudit } from '../../../bills/src/document/audits.js';
import type { History } from '../../../bills/src/document/history.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import type { CheckedDocument } from '../../../bills/src/document/verify.js';
import type { ComparedSeries } from '../../../bills/src/sharing/compare.js';
import type { Notice } from '../../../bills/src/sharing/notices.js';
import type * as form from '../../../bills/src/statement/form.js';
import type { AccountBalance } from '../../../client/src/verify/balanceProof.js';
import type { FindingVerdict } from '../../../client/src/verify/findingVerdict.js';
import type { Explanation } from '../../../messages/src/explanation.js';

/** A genesis file, and what follows from it. */
export interface Community {
  readonly chainId: string;
  readonly name: string;
  readonly genesis: string;
}

export interface Task {
  readonly file: File;
  /** For a download of meter values: the invoices without faults, by their place on the page. */
  readonly invoices?: readonly { readonly id: number; readonly file: File }[];
  /** For an invoice that carries no genesis file. */
  readonly communities: readonly Community[];
}

/** The file claims to be an invoice, and is not valid. */
export type Forgery = 'foreign' | 'damaged' | 'unsigned';
/** Nothing can be said of the file. */
export type Obstacle =
  | ('empty' | 'unreadable' | 'tooLarge' | 'otherFile' | 'statement')
  | ('badGenesis' | 'template1' | 'newer' | 'failed');

export interface InvoiceResult
  extends Pick<
    CheckedDocument,
    'faults' | 'unchecked' | 'limits' | 'sums' | 'notes' | 'cancelledBy'
  > {
  readonly kind: 'invoice';
  readonly document: BillingDocument;
  readonly chainId: string;
  /** Undefined without its genesis file; the invoice was then compared only with itself. */
  readonly community: Community | undefined;
  /** The chain time of the block under which it is proved. */
  readonly printedMs: number;
  readonly history: History | undefined;
  readonly notices: readonly Notice[];
  readonly audits: readonly DatedAudit[];
  /** The household's account in a prepaid market. */
  readonly account: string | undefined;
}

export type ProofContent =
  | { readonly kind: 'statement'; readonly statement: form.Told }
  | {
      readonly kind: 'balances';
      readonly community: form.Community;
      /** Of the block that proves them. */
      readonly wallMs: number;
      readonly balances: readonly AccountBalance[];
    }
  /** Without faults, the file is damaged or its proofs fail. */
  | { readonly kind: 'refused'; readonly faults: readonly form.Fault[] };

/** A statement or a file of balances. */
export interface ProofResult {
  readonly kind: 'proof';
  readonly chainId: string;
  /** Undefined without its genesis file. */
  readonly content: ProofContent | undefined;
  /** Validators have left, whose keys could have signed another record. */
  readonly hasFormerValidators: boolean;
}

/** The file that a home saves with an alarm. */
export interface FindingResult {
  readonly kind: 'finding';
  readonly chainId: string;
  /** Undefined without its genesis file. */
  readonly verdict: FindingVerdict | undefined;
}

/** The member's own meter values. */
export interface DownloadResult {
  readonly kind: 'download';
  /** One for each invoice of which it covers an interval. */
  readonly comparisons: readonly { readonly id: number; readonly series: ComparedSeries[] }[];
  /** What the reader left out or assumed. */
  readonly notes: readonly Explanation[];
}

export type Result =
  | DownloadResult
  | ProofResult
  | InvoiceResult
  | FindingResult
  | { readonly kind: 'genesis'; readonly community: Community }
  | { readonly kind: 'forgery'; readonly cause: Forgery }
  | { readonly kind: 'obstacle'; readonly cause: Obstacle; readonly why?: Explanation };

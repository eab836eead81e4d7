// What the verifier's page and its worker send each other.
import type { DatedAudit } from '../../../bills/src/document/audits.js';
import type { History } from '../../../bills/src/document/history.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import type { CheckedDocument } from '../../../bills/src/document/verify.js';
import type { Notice } from '../../../bills/src/sharing/notices.js';

/** A genesis file, and what follows from it. */
export interface Community {
  readonly chainId: string;
  readonly name: string;
  readonly genesis: string;
}

export interface Task {
  readonly file: Blob;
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
  extends Pick<CheckedDocument, 'faults' | 'unchecked' | 'limits' | 'cancelledBy'> {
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

export type Result =
  | InvoiceResult
  | { readonly kind: 'genesis'; readonly community: Community }
  | { readonly kind: 'forgery'; readonly cause: Forgery }
  | { readonly kind: 'obstacle'; readonly cause: Obstacle };

// Invoices, credit notes and self-billing notes in one form for all markets. PDFs, e-invoices, bank
// files and the console read only this form (docs/operators/invoices.md).
//
// Every amount is in cents and is positive where the member pays. Days are written as 2026-04-30.
import type { VatStatus } from '../../../market/src/sharing/invoice.js';
import type { Language } from '../../../messages/generated/languages.js';
import type { Bill } from '../sharing/bill.js';
import type { Statement } from '../statement/form.js';
import type { Letter } from './letter.js';
import type { SealProof } from './seal.js';

/** What is not known is the empty string. */
export interface Party {
  readonly name: string;
  /** Its lines are separated by line feeds. */
  readonly address: string;
  /** ISO 3166-1 alpha-2. */
  readonly country: string;
  readonly vatId: string;
  readonly iban: string;
  readonly mail: string;
}

/** UNCL 5305: standard rate, exempt, reverse charge, not subject to VAT. */
export type VatCategory = 'S' | 'E' | 'AE' | 'O';

/** What a verifier needs to recompute a fee from the published list (settlement 13.4). */
export interface FeeBasis {
  /** The fee's number in that list. */
  readonly fee: number;
  /** Empty unless the fee counts by metering point. */
  readonly point: string;
  /** The billed days, each span with its rate before VAT. */
  readonly spans: readonly { readonly from: string; readonly to: string; readonly cents: bigint }[];
  /** Of a correction: what earlier documents billed for these days. */
  readonly billedCents?: bigint;
}

export interface DocumentLine {
  /** In the document's language. */
  readonly text: string;
  /** A second, smaller line, such as a metering point or the registers; may be empty. */
  readonly detail: string;
  /** In 10^-6 of the unit. Negative in a correction that takes energy or days back. */
  readonly microUnits: bigint;
  readonly unit: 'kWh' | 'day' | 'month' | 'piece';
  /**
   * A decimal number in the currency, without a sign. Where it is absent, as in all documents that
   * release 0.7.0 issued, the price follows from `netCents`.
   */
  readonly unitPrice?: string;
  readonly netCents: bigint;
  readonly vatCategory: VatCategory;
  readonly vatPpm: bigint;
  /** `fees`: a fee or free line on an invoice for energy, which its bill or statement lacks. */
  readonly source?: 'fees';
  /** Of a listed fee. Absent from a free line, and in release 0.9.0 and earlier. */
  readonly basis?: FeeBasis;
}

/** One for each category and rate, computed on the sum of its lines (EN 16931, BR-S-08). */
export interface VatBreakdown {
  readonly category: VatCategory;
  readonly ratePpm: bigint;
  readonly netCents: bigint;
  readonly vatCents: bigint;
}

/** `debit`: by direct debit. `transfer`: the member transfers. `payout`: the community does. */
export type PaymentMeans = 'debit' | 'transfer' | 'payout' | 'none';

/** It never changes once it is issued. */
export interface BillingDocument {
  /** At most 20 characters of A-Z, 0-9 and `-`. A preview has the empty string. */
  readonly number: string;
  readonly run: number;
  /** `charges`: the community sells. `credits`: the member sells; the community bills itself. */
  readonly side: 'charges' | 'credits';
  /** `fees`: it has only listed fees and manual items, and neither a bill nor a statement. */
  readonly source?: 'fees' | undefined;
  /** The documents that this one corrects; empty for an original. */
  readonly corrects: readonly { readonly number: string; readonly date: string }[];
  /** Of a cancellation: the document that it mirrors, which `corrects` names too. */
  readonly cancels?: { readonly number: string; readonly date: string } | undefined;
  /** Of a reissued document: the cancelled ones in whose place it stands. */
  readonly replaces?: readonly { readonly number: string; readonly date: string }[] | undefined;
  /** Why the operator cancelled, on a cancellation and on what is reissued with it. */
  readonly reason?: string | undefined;
  readonly date: string;
  readonly dueDate: string;
  /** The member's own first and last billed day. */
  readonly from: string;
  readonly to: string;
  readonly language: Language;
  readonly currency: string;
  readonly community: Party & {
    readonly creditorId: string;
    /** Of the bank account, if the bank does not keep it under `name`. From template 3. */
    readonly holder?: string;
    /** It is exempt from VAT as a small business. From template 4. */
    readonly isSmallBusiness?: boolean | undefined;
  };
  readonly member: Party & { readonly number: string; readonly vat: VatStatus };
  readonly lines: readonly DocumentLine[];
  readonly vat: readonly VatBreakdown[];
  readonly netCents: bigint;
  readonly grossCents: bigint;
  /** What a prepaid market has already settled in points. */
  readonly prepaidCents: bigint;
  /** `grossCents` less `prepaidCents`. */
  readonly dueCents: bigint;
  /** What was open of earlier documents on `date`, and in no bank file. It is not added. */
  readonly arrearsCents: bigint;
  readonly payment: {
    readonly means: PaymentMeans;
    /** An ISO 11649 creditor reference, unique in the community. */
    readonly reference: string;
    readonly mandate: string;
    readonly mandateDate: string;
    /**
     * The part of `dueCents` that the member's credit or a netted document settled at once. It is
     * absent from the documents of release 0.7.0.
     */
    readonly offsetCents?: bigint;
    /** Only of release 0.9.0: what the member's documents of one run and date left open. */
    readonly total?: {
      readonly cents: bigint;
      readonly means: PaymentMeans;
      readonly mandate: string;
    };
  };
  /** Against the member's own supplier or the grid's prices. Nothing proves it. */
  readonly savingCents?: bigint | undefined;
  /** Sentences in the document's language. */
  readonly remarks: readonly string[];
}

/** What a document and a reminder have in common. */
export type PaymentRequest = Pick<
  BillingDocument,
  | ('number' | 'language' | 'currency' | 'community' | 'member')
  | ('dueDate' | 'dueCents' | 'payment')
>;

/** What is collected, transferred or paid out. */
export const computePayableCents = (
  request: Pick<PaymentRequest, 'dueCents' | 'payment'>,
): bigint => request.dueCents - (request.payment.offsetCents ?? 0n);

/** One day of the member's chart, in Wh. The shared energy is part of the whole. */
export interface ChartDay {
  readonly day: string;
  readonly importWh: number;
  readonly sharedImportWh: number;
  readonly exportWh: number;
  readonly sharedExportWh: number;
}

export type DocumentProof =
  | { readonly kind: 'bill'; readonly bill: Bill }
  | { readonly kind: 'statement'; readonly statement: Statement };

/** The genesis file of `busbar setup` has about 1,000. */
export const MAX_EMBEDDED_GENESIS_CHARS = 64 * 1024;

/** All that a PDF is made from. The same input gives the same bytes. */
export interface Printable {
  readonly document: BillingDocument;
  /** Absent for a preview, and for the documents of release 0.9.0 and earlier. */
  readonly letter?: Letter | undefined;
  /** The letter's other documents that this PDF proves. They are sealed with the same logo. */
  readonly enclosed?: readonly Enclosure[] | undefined;
  /** Only of a preview: an issued document takes the days of its chart from its proof. */
  readonly days: readonly ChartDay[];
  /** Absent for a preview, and once the values behind the document are deleted. */
  readonly proof?: DocumentProof | undefined;
  /** Absent for a preview, and on a chain below rules version 7. */
  readonly seal?: SealProof | undefined;
  /** PNG or JPEG. With a seal, it is the reduced picture that was sealed. */
  readonly logo?: Uint8Array | undefined;
  /** A few sentences of the operator, below the totals. */
  readonly footer: string;
  /** The text of the genesis file, unless it is large or private. Anybody could have written it. */
  readonly genesis?: string | undefined;
  /** The document that had cancelled this one when the PDF was made. */
  readonly cancellation?:
    | Pick<Printable, 'document' | 'letter' | 'footer' | 'logo' | 'seal'>
    | undefined;
}

export type Enclosure = Pick<Printable, 'document' | 'proof' | 'footer' | 'seal'>;

/** For payment details and codes: the payer's bank compares their name with the holder's. */
export function addressToHolder(request: PaymentRequest): PaymentRequest {
  const { community } = request;
  return { ...request, community: { ...community, name: community.holder || community.name } };
}

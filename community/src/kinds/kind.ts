// What differs between the two kinds of community: one that shares its DSO's interval values
// (`sharing`), and one whose households trade in a prepaid market. choose.ts picks the kind.
import type { DocumentProof } from '../../../bills/src/document/model.js';
import type { CloseConsent } from '../invoices/closeChecks.js';
import type { StoredDocument } from '../invoices/documents.js';
import type { Rehearsal } from '../invoices/rehearsal.js';
import type { DocumentRun } from '../invoices/runTable.js';
import type { PreviewWish, SpanWish } from '../invoices/span.js';
import type { Coverage, PriceList, SpanEnergy } from '../memberData/model.js';
import type { Balance, ChainFacts } from '../memberData/prepaid.js';
import type { SpareHours } from '../memberData/spareHours.js';
import type { MemberContext, Office } from '../register/office.js';
import type { CloseOptions } from '../sharing/close.js';
import type { Register } from '../register/database.js';
import type { Member } from '../register/members.js';
import type { OpenedRedraft } from '../sharing/reissue.js';
import type { RunsOnChain } from '../sharing/chainRuns.js';

/** Enough for work that signs nothing. */
export type Reader = Pick<Office, 'register' | 'client' | 'onProgress'>;

export type CloseWish = SpanWish &
  CloseConsent &
  Pick<CloseOptions, 'allowGaps' | 'allowProvisional' | 'allowDifferences' | 'date'>;

export interface CloseResult {
  readonly run: number;
  /** `resumed`: an interrupted close was finished. `unchanged`: the run had been closed before. */
  readonly outcome: 'closed' | 'resumed' | 'unchanged';
}

export type ReissueConsent = Pick<CloseOptions, 'allowGaps' | 'allowProvisional' | 'dryRun'>;

/** For the caller's transaction. It throws as a close does. */
export type PreparedReissue = (members: readonly Member[]) => OpenedRedraft;

export type LoadProof = (stored: StoredDocument) => Promise<DocumentProof | undefined>;

export interface MemberOverview extends Coverage {
  readonly prices: readonly PriceList[];
  /** Only in a prepaid market. */
  readonly balance?: Balance;
}

export const EMPTY_OVERVIEW: MemberOverview = { meters: [], range: undefined, prices: [] };

/** Both days are included, and written as 2026-04-30. */
export interface DayRange {
  readonly from: string;
  readonly to: string;
}

export interface CommunityKind {
  /** Tells the pages which forms and views to show. */
  readonly isSharing: boolean;
  /** The first day that no run has billed; undefined while there is nothing to bill. */
  findFirstOpenDay(office: Reader): Promise<number | undefined>;
  /** The runs that the chain has and a restored register lacks. */
  findRunsOnChain(office: Reader): Promise<RunsOnChain>;
  /** Computes what a close would issue, and changes nothing. */
  rehearse(office: Reader, wish: PreviewWish): Promise<Rehearsal>;
  close(office: Office, wish: CloseWish): Promise<CloseResult>;
  /** The runs whose days an energy document bills. */
  listBilledRuns(register: Register, stored: StoredDocument): number[];
  /** Whether a closed run cannot be billed again. */
  isFinal(register: Register, run: number): boolean;
  /** Fetches what it takes to bill a closed run again. Throws CONFLICT if that run is final. */
  prepareReissue(
    office: Reader,
    run: DocumentRun,
    consent: ReissueConsent,
  ): Promise<PreparedReissue>;
  /** Fetches once what the proofs of a closed run have in common. */
  openProofs(office: Reader, run: DocumentRun): Promise<LoadProof>;
  readMemberOverview(context: MemberContext, chain: ChainFacts): Promise<MemberOverview>;
  /** Throws NOT_READY for a member without an account or settings. */
  readMemberEnergy(context: MemberContext, days: DayRange): Promise<SpanEnergy>;
  findSpareHours(context: MemberContext): Promise<SpareHours | undefined>;
}

// The limits of the households' countersignatures and of tallies; limits.ts has all others.

/** Households on one day's roster. Among more candidates, a draw by weight chooses so many. */
export const MAX_ROSTER = 4096;
/** With fewer candidates, each checkpoint renews the roster, and a close does not wait. */
export const MIN_ROSTER = 3;
/** Blocks that a day must have had before its missing countersignatures count as missed. */
export const MIN_JUDGED_BLOCKS = 48;
/** The newest periods that one countersignature can confirm. */
export const MAX_SIGNED_TALLIES = 8192;
/** A countersignature that adds so many tallies, six hours of a market, weighs as 1 transaction. */
export const USUAL_SIGNED_TALLIES = 24;
/** A countersignature weighs one transaction more for so many further tallies. */
export const TALLIES_PER_WEIGHT = 4;
/** Neighbours whose countersignatures a home follows and a statement carries. */
export const MAX_KNOWN_NEIGHBOURS = 16;
/** A home counts the confirmed periods itself up to so many households, and tallies of two days. */
export const MAX_COUNTED_ROSTER = 64;
export const MAX_COUNTED_TALLIES = 1024;
/** Items in one row of a tally, and rows in one response. */
export const TALLY_ROW_ITEMS = 256;
export const MAX_TALLY_ROWS_PER_PAGE = 16;
/** Size of one item of a tally. */
export const MAX_TALLY_ITEM_BYTES = 3072;
/** Reductions and changes of the green role that a tally records for one resting order. */
export const MAX_ORDER_CHANGES = 64;
/** Negotiated contracts of one period whose terms the drawn households review. */
export const MAX_REVIEWED_TERMS = 256;

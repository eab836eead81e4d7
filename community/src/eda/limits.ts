// The limits and waiting times of the conversation with a grid operator (docs/operators/eda.md).

export const MAX_GRID_OPERATORS = 20;
/** EDA's mailbox carries about so many messages a day, in both directions together. */
export const MAILBOX_MESSAGES = 200;
/** A request, and at most three messages in reply. */
export const MESSAGES_PER_REQUEST = 4;
/** So many requests leave each day even if the mailbox is full, but no automatic one for values. */
export const GUARANTEED_REQUESTS = 2;

/** A request without an answer is reported after this. */
export const ANSWER_DAYS = 5;
/** A registration that has not moved on is reported after this. */
export const CONSENT_DAYS = 14;
/** A revoked consent is reported for this long. */
export const REVOCATION_DAYS = 7;
/**
 * A registration or an end may lie at most 30 working days after its request. So many calendar days
 * are always fewer, whatever the holidays.
 */
export const LEAD_DAYS = 30;
/** An end that lies further from its request or revocation is taken for a mistake. */
export const MAX_END_DAYS = 366;
/** Grid operators take a new factor from 9:00 to 17:00. The mail gets a quarter of an hour. */
export const FACTOR_HOURS = { from: 9, until: 16.75 } as const;

export const LIST_EVERY_DAYS = 7;
/** How far the list and the search for missing values reach back. */
export const HISTORY_DAYS = 92;
/** Values are due on the next day, and may be requested three working days after that. */
export const VALUE_WAIT_DAYS = 6;
/** Between two requests for one point's values. */
export const VALUE_PAUSE_DAYS = 4;
/** For one day of one point. */
export const MAX_VALUE_REQUESTS = 4;
export const MAX_REQUESTED_DAYS = 31;

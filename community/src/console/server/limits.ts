// The limits of the console's server (docs/operators/console.md).

const MINUTE_MS = 60_000;

export const SESSION_IDLE_MS = 60 * MINUTE_MS;
export const SESSION_LIFE_MS = 12 * 60 * MINUTE_MS;
/** For this long after an operator entered the password, no step asks for it again. */
export const PASSWORD_FRESH_MS = 5 * MINUTE_MS;

export interface Quota {
  readonly count: number;
  readonly windowMs: number;
}

export const ATTEMPTS_PER_ADDRESS: Quota = { count: 5, windowMs: 15 * MINUTE_MS };
/** Against guessing from many addresses. A one-time link still lets an operator in. */
export const ATTEMPTS_IN_ALL: Quota = { count: 50, windowMs: 60 * MINUTE_MS };
export const CONFIRMATIONS_PER_OPERATOR: Quota = { count: 5, windowMs: 15 * MINUTE_MS };
export const REQUESTS_PER_MEMBER: Quota = { count: 240, windowMs: MINUTE_MS };
/** Valid tokens go on working, so that a stranger cannot stop a script. */
export const WRONG_TOKENS_PER_ADDRESS: Quota = { count: 20, windowMs: 15 * MINUTE_MS };
/** A token's last use is stored this seldom, because each write is followed by a backup. */
export const TOKEN_USE_STEP_MS = 10 * MINUTE_MS;
export const MAX_BATCH_CALLS = 16;
export const MAX_IDEMPOTENCY_KEY_CHARS = 255;
/** Devices repeat a request for prices that failed; the log says so once in this time. */
export const PRICE_FAILURE_LOG_MS = 60 * MINUTE_MS;

export const MAX_REQUEST_BYTES = 1 << 20;
export const MAX_UPLOAD_BYTES = 512 << 20;
export const MAX_UPLOADS = 2000;
export const UPLOAD_LIFE_MS = 60 * MINUTE_MS;
export const DOWNLOAD_LIFE_MS = 60 * MINUTE_MS;
/** Beyond either, the oldest downloads of scripts expire early. */
export const MAX_DOWNLOADS = 5000;
export const MAX_DOWNLOADS_BYTES = 1 << 30;
export const MAX_CONNECTIONS = 256;
export const HEADERS_TIMEOUT_MS = 20_000;
/** For a whole request to arrive, which may be a large upload over a slow line. */
export const REQUEST_TIMEOUT_MS = 20 * MINUTE_MS;

/** How often the console looks whether a background job is due. */
export const SCHEDULE_TICK_MS = 5000;

export const MAX_WAITING_JOBS = 16;
/** A request for long work returns its progress after this time. */
export const JOB_POLL_MS = 400;
/** The result of long work waits this long for its page. */
export const JOB_RESULT_LIFE_MS = 5 * MINUTE_MS;
/** The thread for long work ends after this pause, which frees its memory. */
export const JOB_THREAD_IDLE_MS = MINUTE_MS;
/** It ends at once after work that has left the process this much larger. */
export const MAX_JOB_THREAD_BYTES = 96 << 20;

// The limits of the launcher (docs/first-start.md).

/** Browsers that are signed in to `busbar run`; a further one replaces the longest unused. */
export const MAX_BROWSERS = 32;
/** How long a sign-in code of `busbar run` is valid, ms. The very first one does not expire. */
export const SIGN_IN_CODE_MS = 15 * 60_000;
/** Sign-in codes that one address may try in a minute. */
export const SIGN_IN_TRIES_PER_MINUTE = 10;
/** Connections that one other machine may hold to `busbar run`. */
export const MAX_LAUNCHER_CONNECTIONS_PER_ADDRESS = 48;
/** Anybody can cause a refusal, so the log names each cause only once in this time, ms. */
export const REFUSAL_LOG_MS = 10 * 60_000;

// The limits with which one node serves thousands of home programs.

/** State keys in one witness, the proof that they share (light-clients 4.8). */
export const MAX_WITNESS_KEYS = 128;
/** Handshakes that a node's port for homes takes at once (joining 1.8). */
export const HOME_HANDSHAKE_BURST = 64;
/**
 * Event loop time that a previously idle home program may use in one burst. It covers a garbage
 * collection, or work that later callers share, which falls on whoever is being served.
 */
export const HOME_BURST_MS = 1000;

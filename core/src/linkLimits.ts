// Limits that a home program and a node must agree on to keep their traffic low.

/** State keys in one witness, the proof that they share (light-clients 4.8). */
export const MAX_WITNESS_KEYS = 128;
/** Handshakes that a node's port for homes takes at once (joining 1.8). */
export const HOME_HANDSHAKE_BURST = 64;

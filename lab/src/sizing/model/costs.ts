// What work takes on a simulated node, which has one thread. The times are estimates.

/** To make or verify one. */
export const SIGNATURE_MS = 0.1;
/** To send or receive one frame. */
export const FRAME_MS = 0.05;
/** To execute a block, beside its transactions and the certificate of its parent. */
export const BLOCK_MS = 2;
/** To execute a transaction; its signature was verified when it came. */
export const TX_MS = 0.1;
/** A synced write: sign-state, lock, or a final block. */
export const DISK_MS = 2;

/** A transfer; sealed bids and readings are of that size, too. */
export const TX_BYTES = 200;
/** What TCP with IPv4 (52), Noise (18) and yamux (12) put around a small frame. */
export const PACKET_HEAD_BYTES = 82;
/** The same as a share of a long frame, which fills its packets. */
export const PACKET_HEAD_SHARE = 0.04;

/** Links differ in latency by up to this share, either way. */
export const LATENCY_SPREAD = 0.25;

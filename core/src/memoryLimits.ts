// The limits of the memory that one JSON-RPC client holds on a node, a home or the console.
import { assert } from './assert.js';
import {
  HOME_MAX_ANSWER_BYTES,
  HOME_MAX_UNREAD_BYTES,
  RPC_MAX_BODY_BYTES,
  RPC_MAX_REPLY_BYTES,
} from './limits.js';

const MIB = 1024 * 1024;

/** Responses of one token that are under construction or unread, over all its connections. */
export const RPC_MAX_HELD_BYTES = 48 * MIB;
/** Large requests of one token that are being read or served; small ones get half as much. */
export const RPC_MAX_REQUESTS_BYTES = 2 * MIB;
/** How long a request waits for its token's memory before it is refused. */
export const RPC_MEMORY_PATIENCE_MS = 8000;
/** The log names a client that has reached its limit of memory once in this time. */
export const RPC_MEMORY_LOG_MS = 600_000;

assert(
  16 * RPC_MAX_REPLY_BYTES <= 11 * RPC_MAX_HELD_BYTES &&
    16 * HOME_MAX_ANSWER_BYTES <= 11 * HOME_MAX_UNREAD_BYTES,
  "one batch can finish beside the shared quarter and the urgent sixteenth of a client's memory",
);
assert(RPC_MAX_BODY_BYTES <= RPC_MAX_REQUESTS_BYTES, 'the largest request can be admitted');

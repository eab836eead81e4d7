// A client that does not read is not buffered for: work for it waits until it has read, and it is
// dropped where it reads nothing for long.
import { RPC_MAX_UNREAD_BYTES } from '../../../core/src/limits.js';

export interface Reader {
  isOpen(): boolean;
  /** Bytes that the client has not read yet. */
  waiting(): number;
  /** Whether the client's connections together hold all the memory that they may. */
  isTight?(): boolean;
  /** Ends the connection. */
  drop(why: string): void;
  /** How long it may leave a full buffer as it is, ms; default UNREAD_PATIENCE_MS. */
  readonly patienceMs?: number | undefined;
}

export const UNREAD_PATIENCE_MS = 10_000;
const LOOK_MS = 20;

export function isFull(reader: Reader): boolean {
  const waiting = reader.waiting();
  return waiting > RPC_MAX_UNREAD_BYTES || (waiting > 0 && reader.isTight?.() === true);
}

/** Resolves once the client has read half of a full buffer; false: the connection is over. */
export async function drained(reader: Reader): Promise<boolean> {
  let least = reader.waiting();
  let since = performance.now();
  while (reader.isOpen()) {
    await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
    const waiting = reader.waiting();
    if (waiting <= RPC_MAX_UNREAD_BYTES / 2 && !isFull(reader)) return true;
    if (waiting < least) {
      least = waiting;
      since = performance.now();
    }
    if (performance.now() - since > (reader.patienceMs ?? UNREAD_PATIENCE_MS)) {
      reader.drop('the client is not reading the messages sent to it');
      return false;
    }
  }
  return false;
}

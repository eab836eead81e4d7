// The reference of a payout at the bank: "PAYOUT" and the start of the id of the home's request.
// It has no letter R, so no part of it can be read as a top-up reference, which begins with "RF".
import { toHex } from '../../../core/src/bytes.js';

const ID_BYTES = 8;

export const formatPayoutReference = (requestId: Uint8Array): string =>
  `PAYOUT ${toHex(requestId.subarray(0, ID_BYTES)).toUpperCase()}`;

/** Banks break lines anywhere, so white space is ignored. */
export function findPayoutReference(text: string): string | undefined {
  const [, id] = /PAYOUT([0-9A-F]{16})/.exec(text.toUpperCase().replace(/\s+/g, '')) ?? [];
  return id && `PAYOUT ${id}`;
}

export const hasPayoutReference = (text: string): boolean =>
  findPayoutReference(text) !== undefined;

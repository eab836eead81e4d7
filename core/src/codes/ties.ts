// The codes that refuse a transaction of a tie between regions.
import type { CodeEntry, Mender } from './entry.js';

// The bundler honours this mark only within one file. It drops the texts from pages that show none.
/* @__NO_SIDE_EFFECTS__ */
const code = (meaning: string, mender: Mender): CodeEntry => ({ meaning, mender });

export const TIE_CODES = {
  // Ties
  UNKNOWN_TIE: code('The market has no tie of this name; `busbar tie list` shows them.', 'sender'),
  TIE_MISMATCH: code(
    'The two ends of the tie differ in chain, market, currency, price decimals or period length.',
    'operator',
  ),
  TIE_CLOSED: code('The tie is closed; a new `tie` proposal opens it again.', 'operator'),
  TIE_OPEN: code('Only a closed or frozen tie can write off locks; close it first.', 'operator'),
  TIE_PAUSED: code(
    'The other chain follows newer rules; the tie resumes when this chain has upgraded too.',
    'operator',
  ),
  TIE_FROZEN: code(
    'The other chain signed two histories; only a proposal with a new checkpoint ends the freeze.',
    'operator',
  ),
  TIE_DEADLINE: code("The deadline has passed, or lies after the delivery's start.", 'sender'),
  TIE_UNDECIDED: code('The deadline has not passed yet; send a proof of a later header.', 'sender'),
  TIE_HEADER_MISSING: code(
    'The tie lacks that header of the other chain; send it, or a checkpoint for a new tie.',
    'sender',
  ),
  TIE_OFFER_USED: code('The offer has less energy left than the contract asks for.', 'sender'),
  TIE_CAPACITY: code('The tie is full in this direction for the delivery period.', 'sender'),
  TIE_LIMIT: code(
    "The tie's balance would pass its limit; the centres must settle it through the bank.",
    'operator',
  ),
} as const satisfies Record<string, CodeEntry>;

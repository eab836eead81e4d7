// The codes that refuse a file, a command or a transaction.
import type { CodeEntry, Mender } from './entry.js';

// The bundler honours this mark only within one file. It drops the texts from pages that show none.
/* @__NO_SIDE_EFFECTS__ */
const code = (meaning: string, mender: Mender): CodeEntry => ({ meaning, mender });

export const INPUT_CODES = {
  // Files, commands, numbers
  AMOUNT_GRAMMAR: code(
    'The amount is not a plain decimal or integer string, or it has too many decimals.',
    'sender',
  ),
  FILE_FORMAT: code(
    'The file does not have the expected format; the message names the field.',
    'sender',
  ),
  UNKNOWN_TEMPLATE: code(
    'The statement, bill or PDF uses a newer template than this program knows: install a newer ' +
      'release.',
    'sender',
  ),
  UNKNOWN_FIELD: code('The input has an unknown field; the message names it.', 'sender'),
  PARAM_RANGE: code('A parameter is out of range or contradicts another one.', 'sender'),
  NOT_FOUND: code('Nothing with this name, id or height was found.', 'sender'),
  NOT_SUPPORTED: code(
    'This mechanism, module or option is not implemented in this version.',
    'sender',
  ),
  USAGE: code('The command line arguments are invalid.', 'sender'),

  // Orders and markets
  COMMITMENT_MISMATCH: code(
    'The revealed bid does not match the hash that was submitted as the sealed bid.',
    'sender',
  ),
  QUANTITY_LIMIT: code(
    'The order is for more energy than the grid connection can carry in one period.',
    'sender',
  ),
  PRICE_BOUNDS: code(
    'The price must be between the feed-in and retail prices, and above any floor price.',
    'sender',
  ),
  DUPLICATE_ORDER: code(
    'The account already has an order in this period, and only one is allowed.',
    'sender',
  ),
  RESERVE: code("The quote is worse than the sender's own reservation price.", 'sender'),
  DUST: code('The order is for less energy than the minimum order size.', 'sender'),
  STEP_QUOTE: code(
    "An adjusted quote must lie between the previous quote and the price that the market's " +
      'adjustment rule gives.',
    'sender',
  ),
  SELF_TRADE: code(
    'The order matched another order of the same account and was reduced by that energy.',
    'sender',
  ),
  NOT_REVEALED: code(
    'A sealed bid was not revealed in time; it forfeits up to its bond.',
    'sender',
  ),
  WRONG_PERIOD: code('This delivery period is not accepting orders at the moment.', 'sender'),
  ORDER_VOID: code(
    'The order was set aside at no cost: after an outage, or a late reveal that forfeits nothing.',
    'sender',
  ),
  WRONG_PHASE: code(
    'The transaction came too early or too late for this phase of the delivery period.',
    'sender',
  ),
  WRONG_SOURCE: code(
    "The seller's energy source is not the one that the buyer requires or that the order names.",
    'sender',
  ),
  SOURCE_LIMIT: code(
    'The energy source or green preference has changed too often in two days; try again later.',
    'sender',
  ),
  WRONG_SIDE: code(
    'The account is already on the other side (buying or selling) in this period.',
    'sender',
  ),
  WRONG_MECHANISM: code('The market does not accept this kind of transaction.', 'sender'),
  ALREADY_REVEALED: code(
    'The sealed bid was already revealed; the first valid reveal counts.',
    'sender',
  ),
  NO_TOKEN: code('The account has used all its information tokens for today.', 'sender'),
  SUSPECT: code(
    "The account's metered energy differed from its declared energy in too many recent periods.",
    'sender',
  ),
  NOT_ACTIVATED: code(
    'A contract was not activated by both parties in time and was cancelled.',
    'sender',
  ),
  AUCTION_DIFFERS: code(
    'The published auction result differs from the one that the chain computed.',
    'sender',
  ),
  NO_ORDER: code('The account has no open order in this market and period.', 'sender'),
  QUOTE_ORDER: code(
    "A later quote in a period may only improve: a seller's price must not rise, and a buyer's " +
      'must not fall.',
    'sender',
  ),
  PARTNERS: code(
    'The list of trading partners is too long, has duplicates, or names an account that cannot ' +
      'trade with the sender.',
    'sender',
  ),
  NO_NODE: code(
    'The account is not assigned to a bus of the feeder, which this market needs to check ' +
      'branch capacity.',
    'centre',
  ),
  LINE_LIMIT: code(
    'The trade would overload a branch of the feeder, so it was not made; both orders are ' +
      'unchanged.',
    'nobody',
  ),
  BOOK_FULL: code(
    'The market has reached its limit of open orders for this period. The operator can propose ' +
      'a higher one: busbar market propose MARKET --param maxOrders=N.',
    'sender',
  ),
  NOT_ENROLLED: code(
    "The account's meter is not enrolled in this market for this period.",
    'sender',
  ),
  RIGHT_SOLD: code(
    'This energy is already resold or offered for resale, or is more than the contract covers.',
    'sender',
  ),
  OPEN_LIMIT: code(
    'The limit of open offers, listings, recent enrolments, ties or tie contracts is reached.',
    'sender',
  ),
  NOT_APPROVED: code('The proposed contract was not approved, or has expired.', 'sender'),
  ALREADY_CONFIRMED: code('This party has already confirmed the proposed contract.', 'sender'),
  ALREADY_VOTED: code('The validator has already voted on this proposed contract.', 'sender'),
  UNKNOWN_MARKET: code('There is no market with this id on this chain.', 'sender'),
  NO_MANDATE: code('The household has no mandate in force for this account and market.', 'sender'),
  BEYOND_MANDATE: code(
    "The bid's side, energy or price is outside the limits of the household's mandate.",
    'sender',
  ),
  GRID_LIMIT: code(
    "The grid operator's account has reached its overdraft limit, so no new orders are accepted.",
    'operator',
  ),

  // Money
  INSUFFICIENT_FUNDS: code(
    'The available balance does not cover the payment or the money that must be locked.',
    'sender',
  ),
  ARREARS: code(
    'The account is in arrears: it cannot place orders or transfer points until its debt is paid.',
    'sender',
  ),
  SPENDING_LIMIT: code(
    "The order or transfer would exceed the daily limit of the program's token.",
    'sender',
  ),
  MOVING_OUT: code(
    'The household is moving out, so it places no new orders; call off the move to trade again.',
    'sender',
  ),
  AMOUNT_RANGE: code('The amount is zero, or larger than the ledger can hold.', 'sender'),
  POINTS_RESERVED: code('The points on offer are reserved for another account.', 'sender'),
  NOT_RESERVED: code(
    'Nobody has reserved this offer of points, or the time to release the points has passed.',
    'sender',
  ),

  // Green certificates
  CERTIFICATE_RETIRED: code('This green certificate has already been retired.', 'sender'),

  // Transactions
  BAD_ENCODING: code('The bytes are not the canonical encoding of the expected type.', 'sender'),
  BAD_TEXT: code(
    'The text has control characters, or non-ASCII letters on a chain of rules version 1: ' +
      'write ue for \u00fc.',
    'sender',
  ),
  TOO_LARGE: code(
    'The input has more bytes or items than allowed; the message names the limit.',
    'sender',
  ),
  WRONG_CHAIN: code(
    'The data was signed for a different chain or belongs to a different chain.',
    'sender',
  ),
  BAD_SIGNATURE: code("The signature does not match the sender's public key.", 'sender'),
  UNKNOWN_SENDER: code('The sending account was never admitted to this chain.', 'sender'),
  UNKNOWN_ACCOUNT: code('An account named in the transaction does not exist.', 'sender'),
  SUSPENDED: code('The account is suspended, or its admission has expired.', 'centre'),
  NOT_ALLOWED: code(
    'The sender does not have the role that this transaction requires, or is not a party to it.',
    'sender',
  ),
  NOT_YET_VALID: code(
    'The transaction is not valid yet: its validFrom time is too far in the future.',
    'sender',
  ),
  EXPIRED: code('The transaction has expired: its validUntil time has passed.', 'sender'),
  WINDOW_TOO_LONG: code(
    "The transaction's validUntil time is too long after its validFrom time.",
    'sender',
  ),
  DUPLICATE_TX: code('This transaction is already in the chain.', 'sender'),
  OUTCOME_UNKNOWN: code(
    'The transaction `id` may have reached a node, so it may be booked. Repeat the same command: ' +
      'it resumes that transaction and books nothing twice.',
    'sender',
  ),
  ALREADY_ADMITTED: code('The key, account or meter number is already in use.', 'sender'),
  NAME_TAKEN: code(
    'Another home, centre or validator already has this name: choose a different name.',
    'sender',
  ),
  UNKNOWN_CHANGE: code('No such governance proposal exists; see `busbar changes`.', 'sender'),
  CHANGE_ENDED: code('This governance proposal is already decided or has expired.', 'sender'),
  NOTICE_TOO_SHORT: code(
    "The change would apply before the chain's least notice has passed, counted from its " +
      'approval. Propose it for a later date: see busbar market notice.',
    'sender',
  ),
  CENTRE_MOVED: code(
    "The validators have given this centre's role to another machine: use that machine.",
    'operator',
  ),
  NOT_AWAY: code(
    'This trading centre has not lost its turn to propose blocks, so it has nothing to reclaim.',
    'sender',
  ),
  BAD_EVIDENCE: code('The evidence does not show that a key signed twice.', 'sender'),
  EVIDENCE_KNOWN: code('This evidence of double signing was already processed.', 'sender'),
  EVIDENCE_AGE: code('The evidence of double signing is too old or in the future.', 'sender'),
  TOO_SOON: code(
    'A node can reclaim its turn to propose blocks only once per hour of chain time.',
    'sender',
  ),
  ALREADY_DISPUTED: code('This contract is already disputed.', 'sender'),
  EXECUTION_FAULT: code(
    'The transaction hit a bug in the program and was dropped without effect. Report it to the ' +
      'operator, whose log has the details.',
    'operator',
  ),
  PERIOD_PARKED: code(
    'A step of this delivery period hit a bug. The period waits until the validators vote to ' +
      'retry or unwind it; its money stays locked and nothing is lost.',
    'operator',
  ),
  MARKET_PAUSED: code(
    'The market takes no new orders while three of its periods are parked. Meters are still ' +
      'read, and orders are accepted again once the validators have retried or unwound them.',
    'operator',
  ),
  NOT_PARKED: code('No period in this range is parked; `busbar parked` lists them.', 'sender'),
  MARKET_NOT_EMPTY: code(
    'The market cannot be closed while homes are enrolled in it: move them to another market ' +
      'first.',
    'sender',
  ),
  UPGRADE_HEIGHT: code(
    'The upgrade height is too close to the current height, or a planned upgrade is too close ' +
      'to be replaced.',
    'sender',
  ),
  ALREADY_VALIDATOR: code(
    'This account is already a validator, or has been approved to become one.',
    'sender',
  ),
  NO_VALIDATOR: code(
    'This account is not a validator, or is about to leave the validator set.',
    'sender',
  ),
  CREDIT_TAKEN: code("Another validator already uses this account's credit score.", 'sender'),
  SET_FULL: code(
    'The chain already has the maximum number of validators that its parameters allow.',
    'sender',
  ),
  SET_LIMIT: code(
    'The daily limit of validators that join or leave has been reached: try again on the next ' +
      'day of chain time.',
    'sender',
  ),
  SET_SMALL: code(
    'Fewer than four validators would remain, so one failure would stop the chain. This must ' +
      'be allowed explicitly.',
    'sender',
  ),
  METER_ACCOUNT: code(
    "This account belongs to a meter and cannot spend points: use the household's account.",
    'sender',
  ),
  VALIDATORS_FIXED: code(
    'An admission cannot create a validator: admit the key with the role full, then propose ' +
      'that it joins the validators.',
    'sender',
  ),
  BAD_KEY: code(
    'The public key is invalid: not canonical, of small order, or with torsion.',
    'sender',
  ),
  KEY_WAITS: code(
    'The new key was announced, but the old key can still object: send the replacement again ' +
      'after the notice period.',
    'centre',
  ),
  KEY_KEPT: code(
    'The holder of the old key objected to the replacement, so the key cannot be replaced as lost.',
    'centre',
  ),
  KEY_FIXED: code(
    'Only the key of a home or a meter can be replaced, and not if the account is a validator.',
    'sender',
  ),
  ACCOUNT_NOT_EMPTY: code(
    'The account or one of its meters still has points or arrears.',
    'centre',
  ),
  ACCOUNT_IN_USE: code(
    'A period that can still be corrected, or another open record, names the account.',
    'centre',
  ),
  NOT_INVOICED: code('The account has settled periods that are not marked as invoiced.', 'centre'),
  OPEN_CONTRACTS: code(
    'The meter still has open orders, trades or resale offers, or has just changed its market.',
    'sender',
  ),
  METER_BOUND: code(
    'The meter or the household is already bound to another, or its last period is not settled ' +
      'yet.',
    'centre',
  ),
  METER_ENDED: code(
    'The meter is no longer bound to a household; a trading centre can bind it again.',
    'centre',
  ),
  QUOTA: code('The sender has reached its limit of pending transactions.', 'sender'),
  MEMPOOL_FULL: code(
    'The node has reached its limit of pending transactions; try again later.',
    'sender',
  ),

  // Readings
  UNKNOWN_METER: code(
    "The meter is not bound to a household, or the reading is not signed with the meter's key.",
    'sender',
  ),
  READING_REPLAYED: code('A reading for this period was already accepted.', 'sender'),
  READING_CONTRADICTS: code(
    'A different reading for this period was already accepted and stays valid.',
    'sender',
  ),
  READING_GAP: code(
    'The reading ends a long gap or follows a change of market: send it alone, as a `reading`.',
    'sender',
  ),
  NO_GATEWAY: code(
    'The meter has not appointed the signing key as its gateway, or the two keys have different ' +
      "holders: sign the reading with the meter's own key.",
    'sender',
  ),
  GATEWAY_APPOINTED: code('The meter has already appointed this key as its gateway.', 'sender'),
  READING_ORDER: code(
    "The reading's sequence number or period is not later than that of the previous reading.",
    'sender',
  ),
  READING_FALLING: code('A cumulative register is lower than in the previous reading.', 'sender'),
  READING_IMPLAUSIBLE: code(
    'The reading shows more energy than the grid connection can carry in that time.',
    'sender',
  ),
  READING_PERIOD: code(
    "The reading's time is not the end of a delivery period, or is in the future.",
    'sender',
  ),
} as const;

// The one registry of codes: what each means and who can mend it. docs/reference/errors.md is made
// from it. A rule that says no returns a code; a ProtocolError is thrown at an edge only.

/** Who can do something about it. */
export type Mender = 'sender' | 'operator' | 'centre' | 'peer' | 'nobody';

export interface CodeEntry {
  readonly meaning: string;
  readonly mender: Mender;
}

/** Whoever bundles this without `CODES` leaves their text out. */
/* @__NO_SIDE_EFFECTS__ */
const code = (meaning: string, mender: Mender): CodeEntry => ({ meaning, mender });

export const CODES = {
  // Files, commands, numbers
  AMOUNT_GRAMMAR: code(
    'Not a plain decimal or integer string, or more decimals than allowed.',
    'sender',
  ),
  FILE_FORMAT: code(
    'The file does not have the expected format; the message names the field.',
    'sender',
  ),
  UNKNOWN_FIELD: code('Unknown field; the message names it.', 'sender'),
  PARAM_RANGE: code('A parameter is out of range or contradicts another one.', 'sender'),
  NOT_FOUND: code('No object with this name, id or height.', 'sender'),
  NOT_SUPPORTED: code(
    'This mechanism, module or option is not implemented in this version.',
    'sender',
  ),
  USAGE: code('Invalid command line arguments.', 'sender'),

  // Orders and markets
  COMMITMENT_MISMATCH: code('The revealed bid does not match its commitment.', 'sender'),
  QUANTITY_LIMIT: code('More energy than the connection can carry in one period.', 'sender'),
  PRICE_BOUNDS: code(
    'The price is not between feed-in and retail price, or not above the market floor price.',
    'sender',
  ),
  DUPLICATE_ORDER: code('The account already has an order; only one is allowed here.', 'sender'),
  RESERVE: code('The quote is worse than its own reservation price.', 'sender'),
  DUST: code('Less energy than the minimum order size.', 'sender'),
  STEP_QUOTE: code(
    'An adjusted quote must lie between the previous quote and the one that the rule gives.',
    'sender',
  ),
  SELF_TRADE: code(
    'The order matched another one of the same account and was reduced by that energy.',
    'sender',
  ),
  NOT_REVEALED: code('A sealed bid was not revealed in time; its bond is forfeited.', 'sender'),
  WRONG_PERIOD: code('This delivery period does not accept orders now.', 'sender'),
  WRONG_PHASE: code(
    'The period is in another phase: the transaction came too early or too late.',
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
    'Too many recent periods were flagged: metered and declared energy differ.',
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
  NO_ORDER: code('The account has no live order in this market and period.', 'sender'),
  QUOTE_ORDER: code('Later quotes in a period may only improve: asks fall, bids rise.', 'sender'),
  PARTNERS: code(
    'The list names partners that are not feasible, or more than the matchable range.',
    'sender',
  ),
  NO_NODE: code(
    'The account has no grid node; markets that check line capacity need one.',
    'centre',
  ),
  LINE_LIMIT: code('The trade would overload a line; both quotes stay as they were.', 'nobody'),
  BOOK_FULL: code('The market has reached its limit of live orders for this period.', 'sender'),
  NOT_ENROLLED: code(
    'The meter of the account is not enrolled in this market for this period.',
    'sender',
  ),
  RIGHT_SOLD: code(
    'This energy is already resold or on offer, or exceeds what the contract has.',
    'sender',
  ),
  OPEN_LIMIT: code(
    'The account has reached its limit of open offers, listings or recent enrolments.',
    'sender',
  ),
  NOT_APPROVED: code('The listing was not approved in its review, or has expired.', 'sender'),
  ALREADY_CONFIRMED: code('This party has already confirmed the listing.', 'sender'),
  ALREADY_VOTED: code('The validator has already voted on this listing.', 'sender'),
  UNKNOWN_MARKET: code('There is no market with this id on this chain.', 'sender'),
  GRID_LIMIT: code(
    'The grid company has reached its credit limit; no new orders are accepted.',
    'operator',
  ),

  // Money
  INSUFFICIENT_FUNDS: code(
    'The available balance does not cover the amount or the lock.',
    'sender',
  ),
  ARREARS: code(
    'The account owes money: it cannot place orders or transfer points until that is paid.',
    'sender',
  ),
  AMOUNT_RANGE: code('The amount is zero, or larger than the ledger can hold.', 'sender'),
  POINTS_RESERVED: code('The points on offer are reserved for another account.', 'sender'),
  NOT_RESERVED: code(
    'The offer is not reserved for anybody, or the time to release the points has passed.',
    'sender',
  ),

  // Green certificates
  CERTIFICATE_RETIRED: code(
    'The certificate is already retired and cannot be used again.',
    'sender',
  ),

  // Transactions
  BAD_ENCODING: code('The bytes are not the canonical encoding of the expected type.', 'sender'),
  BAD_TEXT: code(
    'Control characters, or non-ASCII letters on a chain of format 1: write ue for \u00fc.',
    'sender',
  ),
  TOO_LARGE: code(
    'More bytes or items than the limit allows; the message names the limit.',
    'sender',
  ),
  WRONG_CHAIN: code('Signed for another chain, or belongs to one.', 'sender'),
  BAD_SIGNATURE: code('The signature does not match the public key of the sender.', 'sender'),
  UNKNOWN_SENDER: code('The sending account was never admitted to this chain.', 'sender'),
  UNKNOWN_ACCOUNT: code('An account named in the transaction does not exist.', 'sender'),
  SUSPENDED: code('The account is suspended, or its admission has expired.', 'centre'),
  NOT_ALLOWED: code('The sender does not have the role that this transaction requires.', 'sender'),
  NOT_YET_VALID: code('validFrom is too far in the future.', 'sender'),
  EXPIRED: code('validUntil has passed.', 'sender'),
  WINDOW_TOO_LONG: code('validUntil is too long after validFrom.', 'sender'),
  DUPLICATE_TX: code('This transaction is already in the chain.', 'sender'),
  ALREADY_ADMITTED: code('The key, account or meter number is already in use.', 'sender'),
  NAME_TAKEN: code(
    'Another home, centre or validator has this name: choose another one.',
    'sender',
  ),
  UNKNOWN_CHANGE: code('No such change was proposed: busbar changes lists them.', 'sender'),
  CHANGE_ENDED: code('This change is decided, or its time is over.', 'sender'),
  NOT_AWAY: code('Nobody stands in for this centre: there is nothing to take back.', 'sender'),
  BAD_EVIDENCE: code('These are not two signatures of one key over different things.', 'sender'),
  EVIDENCE_KNOWN: code('The chain has judged this already.', 'sender'),
  EVIDENCE_AGE: code('The height lies ahead, or too far back for evidence to count.', 'sender'),
  TOO_SOON: code('A centre can take its turn back once an hour of chain time.', 'sender'),
  ALREADY_DISPUTED: code('This contract is disputed already.', 'sender'),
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
    'Homes are enrolled in this market: it can be closed once they have moved to another one.',
    'sender',
  ),
  UPGRADE_HEIGHT: code(
    'The height of an upgrade must lie further ahead, and so must that of one that it replaces.',
    'sender',
  ),
  ALREADY_VALIDATOR: code('This account is a validator already, or will be one soon.', 'sender'),
  NO_VALIDATOR: code('This account is not a validator, or is about to leave.', 'sender'),
  CREDIT_TAKEN: code('Another validator counts on the credit of this account.', 'sender'),
  SET_FULL: code('The chain has as many validators as its parameters allow.', 'sender'),
  SET_LIMIT: code(
    'No more validators may join, or leave, on this day of chain time: try again tomorrow.',
    'sender',
  ),
  SET_SMALL: code(
    'Fewer than four validators would stay, so that none may fail: allow it expressly.',
    'sender',
  ),
  METER_ACCOUNT: code(
    'This is the account of a meter, which cannot spend points: use the account of its home.',
    'sender',
  ),
  VALIDATORS_FIXED: code(
    'An admission makes no validators: admit the key with the role full, then let it join.',
    'sender',
  ),
  BAD_KEY: code(
    'The public key is invalid: not canonical, of small order, or with torsion.',
    'sender',
  ),
  KEY_WAITS: code(
    'The new key is announced, and the old one can still object: send it again when that is over.',
    'centre',
  ),
  KEY_KEPT: code('The old key has objected to this new one, so it is not lost.', 'centre'),
  KEY_FIXED: code(
    'Only keys of homes and meters are replaced, and none that validates: a node has its own key.',
    'sender',
  ),
  OPEN_CONTRACTS: code(
    'The meter still has open orders, trades or resale offers, or has just changed its market.',
    'sender',
  ),
  METER_BOUND: code(
    'The meter or the participant is already bound, or its last period is not settled yet.',
    'centre',
  ),
  METER_ENDED: code('The meter is not bound any more: a centre can bind it again.', 'centre'),
  QUOTA: code('The sender has reached its limit of pending transactions.', 'sender'),
  MEMPOOL_FULL: code(
    'The node has reached its limit of pending transactions; try again later.',
    'sender',
  ),

  // Readings
  UNKNOWN_METER: code(
    'The meter is not bound, or the reading is not signed with its key.',
    'sender',
  ),
  READING_REPLAYED: code('A reading for this period was already accepted.', 'sender'),
  READING_CONTRADICTS: code(
    'A different reading for this period was already accepted and stays valid.',
    'sender',
  ),
  READING_ORDER: code(
    'The sequence number or period is not later than that of the previous reading.',
    'sender',
  ),
  READING_FALLING: code('A cumulative register is lower than in the previous reading.', 'sender'),
  READING_IMPLAUSIBLE: code('More energy than the connection can carry in that time.', 'sender'),
  READING_PERIOD: code(
    'The reading does not end at the end of a market period, or ends in the future.',
    'sender',
  ),

  // Blocks, headers, certificates, proofs
  BAD_HEADER: code('The header is not canonical or has wrong fields.', 'peer'),
  UNKNOWN_VERSION: code('The header has a version that this program does not know.', 'operator'),
  NOT_NEWER: code('The header is not above the trusted height.', 'peer'),
  TIME_NOT_AFTER: code('The header is not later than the trusted header.', 'peer'),
  FROM_FUTURE: code('The header time is in the future.', 'peer'),
  TRUST_EXPIRED: code('The trusted header is older than the trusting period.', 'operator'),
  SET_MISMATCH: code('The validator set does not match the root in the header.', 'peer'),
  BAD_CERTIFICATE: code(
    'The certificate has a wrong format, step, height or hash, or an invalid signature.',
    'peer',
  ),
  NO_QUORUM: code('Fewer signatures than a quorum of the validator set.', 'peer'),
  TOO_LITTLE_OVERLAP: code('Too few of the trusted validators signed.', 'peer'),
  CONFLICT: code('Two trusted headers have the same height.', 'nobody'),
  BAD_PROOF: code('The proof does not lead to the trusted root, or proves something else.', 'peer'),
  BAD_BLOCK: code('The block contradicts its header or its parent.', 'peer'),
  BAD_TIME: code('The time of a new block is too far from the local clock.', 'peer'),
  BAD_ROOT: code('Executing the block gives a different state root than its header has.', 'peer'),
  BAD_PROPOSER: code('The block was not made by the proposer of its round.', 'peer'),
  BAD_BEACON: code('A value of the beacon, or the proof of a beacon key, does not verify.', 'peer'),
  TX_FAILS: code('A transaction in the block fails when it is executed.', 'peer'),
  BOUNDARY_MISMATCH: code(
    'The block does not have exactly the system transactions that are due.',
    'peer',
  ),
  CENSORED: code(
    'The block omits a transaction that this node has had pending for a long time.',
    'peer',
  ),

  // The node and its edges
  GENESIS: code('The genesis file is invalid; the message names the field.', 'operator'),
  CONFIG: code('A node option is invalid; the message names it.', 'operator'),
  KEY_FILE: code(
    'The key file is missing, damaged or readable by others, or the password is wrong.',
    'operator',
  ),
  STORE_LOCKED: code('Another process is using the data directory.', 'operator'),
  STORE_DAMAGED: code(
    'Stored data is missing or damaged; the message says what to delete and what to keep.',
    'operator',
  ),
  STORE_WRITE: code(
    'Writing to disk failed, for example because it is full; stored data is intact.',
    'operator',
  ),
  SIGN_STATE: code(
    'The sign-state is lost or damaged: the node does not vote for now.',
    'operator',
  ),
  SIGN_STATE_ASSERTED: code(
    'The node votes because its operator asserted that no copy of its key is running.',
    'operator',
  ),
  DOUBLE_SIGN: code(
    'Refused to sign a second, different message for the same height, round and step.',
    'operator',
  ),
  CLOCK_OFF: code(
    'The clock of this machine differs from those of the other nodes: set it, best with NTP.',
    'operator',
  ),
  NOT_ADMITTED: code('The key of this node or home is not admitted on the chain.', 'centre'),
  SAFETY_ALARM: code(
    'A quorum signed two blocks at one height, or an invalid one; see `busbar why`.',
    'operator',
  ),
  KEY_IN_USE: code('Another process is signing with the key of this node.', 'operator'),
  INVITATION_USED: code(
    'Another home has already used this invitation: tell the operator, who can invite again.',
    'operator',
  ),
  INVITATION_OVER: code(
    'The invitation has expired or was withdrawn: ask the operator for a new one.',
    'operator',
  ),
  PEER_REFUSED: code('The peer is not admitted on this chain.', 'peer'),
  WIRE_FORMAT: code('A peer sent a malformed message.', 'peer'),
  WIRE_LIMIT: code('A peer exceeded a limit; the message names it.', 'peer'),
  RPC_TOKEN: code(
    'The token is missing or unknown, or lacks the scope that the method requires.',
    'sender',
  ),
  PHONE_UNKNOWN: code(
    'The home does not know this phone, or no longer: add it with a new code of the home.',
    'sender',
  ),
  PHONE_CODE: code(
    'The code for a phone is wrong, used or over: let the home show a new one.',
    'sender',
  ),
  RPC_LIMIT: code(
    'The request exceeds a limit; if retryAfterMs is given, try again after that time.',
    'sender',
  ),
  RPC_FAULT: code(
    'The node and its caller do not understand each other; the message says why.',
    'sender',
  ),
  RPC_UNREACHABLE: code('No node answers at this address.', 'operator'),
  HISTORY_PRUNED: code(
    'The node no longer keeps this height or period; `from` is the oldest that it has.',
    'operator',
  ),
  CHECK_FAILED: code(
    'The run finished, but a check of its result failed; the message names it.',
    'operator',
  ),
  FEEDER_UNSUPPORTED: code(
    'The sweep does not model this part of the feeder; `--engine opendss` does.',
    'sender',
  ),
  FEEDER_DIVERGES: code(
    'The power flow has no solution in a step: the feeder cannot carry what is drawn.',
    'sender',
  ),
  OPENDSS_MISSING: code(
    'Python or its OpenDSS package is missing or does not run: `busbar sim opendss install`.',
    'operator',
  ),
  METER_FAULT: code('The meter gives no value; the message says what to look at.', 'operator'),
  ALERT_FAILED: code('An alert did not go out; the message says why.', 'operator'),
  NOT_READY: code('The node is starting, syncing or stopping.', 'operator'),
  OWN_FAULT: code(
    'A bug in the program; the log shows where. Stored data is intact: delete nothing, report ' +
      'the bug, and install a version that fixes it.',
    'nobody',
  ),
} as const satisfies Record<string, CodeEntry>;

export type ErrorCode = keyof typeof CODES;

export type ErrorData = Readonly<Record<string, string | number | boolean>>;

/** Something outside misbehaved (a file, a user, a peer, a disk). Thrown at edges only. */
export class ProtocolError extends Error {
  override name = 'ProtocolError';
  readonly code: ErrorCode;
  readonly data: ErrorData;

  constructor(code: ErrorCode, message: string, data: ErrorData = {}) {
    super(message);
    this.code = code;
    this.data = data;
  }
}

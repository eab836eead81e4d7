// The codes of blocks, proofs, nodes and tools.
import type { CodeEntry, Mender } from './entry.js';

// The bundler honours this mark only within one file. It drops the texts from pages that show none.
/* @__NO_SIDE_EFFECTS__ */
const code = (meaning: string, mender: Mender): CodeEntry => ({ meaning, mender });

export const NODE_CODES = {
  // Blocks, headers, certificates, proofs
  BAD_HEADER: code('The block header is not canonically encoded or has invalid fields.', 'peer'),
  UNKNOWN_VERSION: code(
    'The block header uses a rules version that this program does not support: install a newer ' +
      'program.',
    'operator',
  ),
  NOT_NEWER: code(
    'The block header is not above the height that the light client already trusts.',
    'peer',
  ),
  TIME_NOT_AFTER: code(
    "The block header's time is not later than that of the trusted header.",
    'peer',
  ),
  FROM_FUTURE: code("The block header's time is in the future.", 'peer'),
  TRUST_EXPIRED: code(
    "The light client's trusted header is older than the trusting period, so it needs a newer " +
      'checkpoint.',
    'operator',
  ),
  SET_MISMATCH: code('The validator set does not match its hash in the block header.', 'peer'),
  BAD_CERTIFICATE: code(
    'The commit certificate has a wrong format, step, height or hash, or an invalid signature.',
    'peer',
  ),
  NO_QUORUM: code('Too few validators signed: a quorum is more than two thirds of them.', 'peer'),
  TOO_LITTLE_OVERLAP: code('Too few trusted validators signed this block header.', 'peer'),
  CONFLICT: code('Two different verified block headers have the same height.', 'nobody'),
  BAD_PROOF: code('The proof does not match the trusted root, or proves other data.', 'peer'),
  BAD_BLOCK: code('The block contradicts its header or the previous block.', 'peer'),
  BAD_TIME: code('The time of a new block is too far from the local clock.', 'peer'),
  BAD_ROOT: code(
    'Executing the block gives a state root that differs from the one in its header.',
    'peer',
  ),
  BAD_PROPOSER: code('The block was not made by the proposer of its round.', 'peer'),
  BAD_BEACON: code(
    'A randomness beacon value, or the proof of a beacon key, failed verification.',
    'peer',
  ),
  TX_FAILS: code('A transaction in the block fails when it is executed.', 'peer'),
  BOUNDARY_MISMATCH: code(
    'The block does not contain exactly the boundary steps that are due.',
    'peer',
  ),
  CENSORED: code(
    'The block omits a transaction that this node has had pending for a long time.',
    'peer',
  ),

  // Nodes, connections and tools
  GENESIS: code('The genesis file is invalid; the message names the field.', 'operator'),
  CONFIG: code('A node option is invalid; the message names it.', 'operator'),
  KEY_FILE: code(
    'The key file is missing, damaged or readable by others, or the password is wrong.',
    'operator',
  ),
  STORE_LOCKED: code('Another process is using the data directory.', 'operator'),
  STORE_DAMAGED: code(
    'Stored data is missing or damaged; delete nothing, and do what the message says.',
    'operator',
  ),
  STORE_WRITE: code(
    'Writing to disk failed, for example because it is full; stored data is intact.',
    'operator',
  ),
  BACKUP_FAILING: code(
    'The continuous backup is not up to date, for example because its disk is missing or full; ' +
      'trading goes on. `busbar why` names the cause.',
    'operator',
  ),
  SIGN_STATE: code(
    "The sign-state (the node's record of what it has signed) is lost or damaged, so the node " +
      'is not voting.',
    'operator',
  ),
  SIGN_STATE_ASSERTED: code(
    'The node resumed voting because its operator asserted that no other process uses its key.',
    'operator',
  ),
  DOUBLE_SIGN: code(
    'The node refused to sign a second, different message for the same height, round and step.',
    'operator',
  ),
  CLOCK_OFF: code(
    "This machine's clock differs from those of the other nodes: correct it, preferably with NTP.",
    'operator',
  ),
  CLOCK_UNCONFIRMED: code(
    "This machine's clock is far ahead of the newest block: correct it, or confirm the date " +
      'with `busbar clock confirm`.',
    'operator',
  ),
  CHAIN_AHEAD: code(
    "A block is dated after this machine's clock: correct the clock or, if it is right, see " +
      '`busbar clock repair`.',
    'operator',
  ),
  NOT_ADMITTED: code('The key of this node or home is not admitted on the chain.', 'centre'),
  SAFETY_ALARM: code(
    'A quorum signed two different blocks at one height, or an invalid block; run `busbar why`.',
    'operator',
  ),
  KEY_IN_USE: code("Another process is signing with this node's key.", 'operator'),
  INVITATION_USED: code(
    'Another home has already used this invitation: ask the operator for a new one.',
    'operator',
  ),
  INVITATION_OVER: code(
    'The invitation has expired or was withdrawn: ask the operator for a new one.',
    'operator',
  ),
  PEER_REFUSED: code('The peer is not admitted on this chain.', 'peer'),
  WIRE_FORMAT: code('A peer sent a malformed message.', 'peer'),
  WIRE_LIMIT: code('A peer exceeded a limit; the message names the limit.', 'peer'),
  RPC_TOKEN: code(
    'The access token is missing or unknown, or lacks the scope that the method requires.',
    'sender',
  ),
  STILL_RUNNING: code(
    "The console's work is queued or running. Repeat the call with the same idempotency key.",
    'sender',
  ),
  IDEMPOTENCY_CONFLICT: code(
    'The idempotency key was used for another method or other parameters. Use a new key.',
    'sender',
  ),
  INTERRUPTED: code(
    'The node stopped during the action with this idempotency key. Check what it has done, and ' +
      'use a new key to run it again.',
    'sender',
  ),
  OUTCOME_EXPIRED: code(
    'The action with this idempotency key has ended as `outcome` says, and was not repeated. Its ' +
      'response is no longer stored.',
    'sender',
  ),
  PHONE_UNKNOWN: code(
    'This phone is not paired with the home program: pair it with a new code from the home ' +
      'program.',
    'sender',
  ),
  PHONE_CODE: code(
    'The phone pairing code is wrong, used or expired: get a new code from the home program.',
    'sender',
  ),
  RPC_LIMIT: code(
    'The request exceeds a limit; if retryAfterMs is given, try again after that time.',
    'sender',
  ),
  RPC_FAULT: code(
    'The request or the response was not understood; the message says why.',
    'sender',
  ),
  NODE_OUTDATED: code(
    'The node runs an older release, which lacks what this program needs: update the node.',
    'operator',
  ),
  RPC_UNREACHABLE: code('No node responds at this address.', 'operator'),
  TIMEOUT: code('A program stopped waiting; what it had asked for may still happen.', 'sender'),
  HISTORY_PRUNED: code(
    'The node no longer stores this height or period; `from` gives the oldest that it has.',
    'operator',
  ),
  HISTORY_MISMATCH: code(
    'The signed blocks do not lead to the snapshot that this node started from; run `busbar why`.',
    'operator',
  ),
  CHECK_FAILED: code(
    'The run finished, but a check of its result failed; the message names the check.',
    'operator',
  ),
  PARTLY_VERIFIED: code(
    'No fault was found in the document, but a part of it follows from no proof; the output ' +
      'names that part. The exit status is 3.',
    'operator',
  ),
  FEEDER_UNSUPPORTED: code(
    'The built-in power flow solver does not model this part of the feeder: use `--engine ' +
      'opendss`.',
    'sender',
  ),
  FEEDER_DIVERGES: code(
    'The power flow has no solution in one time step: the feeder cannot carry the load.',
    'sender',
  ),
  OPENDSS_MISSING: code(
    'Python or its OpenDSS package is missing or does not run: run `busbar sim opendss install`.',
    'operator',
  ),
  METER_FAULT: code('The meter could not be read; the message says what to check.', 'operator'),
  ALERT_FAILED: code('An alert could not be sent; the message says why.', 'operator'),
  NOT_READY: code('The node is starting, syncing or stopping.', 'operator'),
  OWN_FAULT: code(
    'The program hit a bug; the log shows where. Stored data is intact: delete nothing, report ' +
      'the bug, and install a version that fixes it.',
    'nobody',
  ),

  // The books of a `sharing` market
  OUT_OF_ORDER: code('The run, its days or the tariff number do not continue the books.', 'centre'),
  ALREADY_PUBLISHED: code(
    'This day, tariff, index price or seal is already on the chain.',
    'centre',
  ),
  BAD_PARTS: code('The parts are missing, unsorted, or not as many as stated.', 'centre'),
  SUM_MISMATCH: code('The commitments do not add up to the stated sums.', 'centre'),
  NOT_BALANCED: code('The shared energy contradicts the measured or invoiced energy.', 'centre'),
  BLOCK_FULL: code('The block has no room left; the transaction waits for the next.', 'nobody'),
} as const;

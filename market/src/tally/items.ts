// What the items of a tally hold after their tags (confirmation 4). None names an account.
import {
  bool,
  list,
  oneOf,
  optional,
  record,
  str,
  u32,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { MAX_ORDER_CHANGES } from '../../../core/src/countersigningLimits.js';
import { energyWh, price, side } from '../../../core/src/fields.js';
import { GREEN_ROLES } from '../green.js';

/** A part of what one household offers to the pool, or needs from it. */
export const pieceField = record('piece', { side, energyWh: u64 });
export type Piece = ValueOf<typeof pieceField>;

/** Energy that a household had left, and that the pool did not get. */
export const withheldField = record('withheld energy', {
  side,
  energyWh: u64,
  /**
   * `barred`: an estimate, a suspension, or a connection that is not on the feeder. `tie`: a
   * purchase over a tie was still undecided.
   */
  reason: oneOf('barred', 'limit', 'funds', 'tie'),
});
export type Withheld = ValueOf<typeof withheldField>;

const greenRole = optional(oneOf(...GREEN_ROLES));

const changeField = record('change of a resting order', {
  /** It holds from the arrival with this index on. */
  before: u64,
  /** What rests from then on. */
  energyWh,
  greenRole,
});

export const tallyOrderField = record('tallied order', {
  side,
  energyWh,
  price,
  type: str(32),
  /** Its class in `call`. */
  green: bool,
  greenRole,
  /** For the steps of round 2. */
  quotes: list(u64, 64),
  /** In `continuous`, the index of its household's first order in the period. */
  owner: u32,
  changes: list(changeField, MAX_ORDER_CHANGES),
  /** The sums of its trades. */
  tradedWh: u64,
  amount: u64,
});
export type TallyOrder = ValueOf<typeof tallyOrderField>;

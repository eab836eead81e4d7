// Kinds 105 and 106 of the state: who may add to the beacon of the last height that has a herald,
// and keys that are not usable yet (consensus 4.5).
import { BEACON_KEY_BYTES } from '../../../core/src/beaconBytes.js';
import { bin, record, u64, type ValueOf } from '../../../core/src/codec/codec.js';
import { account, hash } from '../../../core/src/fields.js';
import { keyIs, single, table } from '../table.js';

const beaconKey = bin({ length: BEACON_KEY_BYTES });

const heraldField = record('herald', {
  height: u64,
  id: account,
  beaconKey,
  /** b of the height before, which it signs. */
  beacon: hash,
});
export type Herald = ValueOf<typeof heraldField>;

export const HERALD = single(
  { kind: 105, broughtBy: 5, visibility: 'public' },
  'herald',
  heraldField,
  'The beacon contributor of the newest height that had one; the next block may carry its value.',
);

export const NEXT_KEYS = table({
  kind: 106,
  broughtBy: 5,
  visibility: 'public',
  key: keyIs(account),
  value: record('next beacon key', {
    beaconKey,
    /** First height at which it counts. */
    from: u64,
  }),
  about: "key: a validator's account id. A beacon key that is registered but not yet in effect.",
});

export const BEACON_TABLES = [HERALD, NEXT_KEYS] as const;

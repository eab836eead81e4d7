// The bytes that `light_update` and `light_witness` take and return (light-clients 4.8).
import { bin, list, optional, record, u32, type ValueOf } from '../../../core/src/codec/codec.js';
import { account, hash, publicKey } from '../../../core/src/fields.js';
import { HOME_MAX_ANSWER_BYTES, MAX_LIGHT_HOPS, MAX_VALIDATORS } from '../../../core/src/limits.js';
import { MAX_WITNESS_KEYS } from '../../../core/src/linkLimits.js';
import { witnessField } from '../../../state/src/sheets/witness.js';

/** The keys of the state's tables are much shorter. */
const MAX_KEY_BYTES = 256;
/** A path in a history of up to 2^64 headers. */
const MAX_HISTORY_PATH = 64;

export const keysField = list(
  record('key', { kind: u32, key: bin({ maxLength: MAX_KEY_BYTES }) }),
  MAX_WITNESS_KEYS,
);

const someBytes = bin({ maxLength: HOME_MAX_ANSWER_BYTES });

const setField = record('validator set', {
  set: list(record('validator', { id: account, publicKey }), MAX_VALIDATORS),
  beaconListRoot: hash,
});

export const updateField = record('update', {
  hops: list(
    record('hop', {
      header: someBytes,
      certificate: someBytes,
      /** Absent: that of the trusted header. */
      validators: optional(setField),
      next: optional(setField),
    }),
    MAX_LIGHT_HOPS,
  ),
  /** From the trusted header to the `historyRoot` of the last hop. */
  history: optional(list(hash, MAX_HISTORY_PATH)),
  /** Of the state of the last hop. */
  witness: optional(witnessField),
});
export type Update = ValueOf<typeof updateField>;

// The description of one error code.

/** Who can do something about it. */
export type Mender = 'sender' | 'operator' | 'centre' | 'peer' | 'nobody';

export interface CodeEntry {
  readonly meaning: string;
  readonly mender: Mender;
}

/** Whoever bundles this without `CODES` leaves their text out. */
/* @__NO_SIDE_EFFECTS__ */
export const code = (meaning: string, mender: Mender): CodeEntry => ({ meaning, mender });

// The description of one error code.

/** Who can do something about it. */
export type Mender = 'sender' | 'operator' | 'centre' | 'peer' | 'nobody';

export interface CodeEntry {
  readonly meaning: string;
  readonly mender: Mender;
}

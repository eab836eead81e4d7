// Kinds 170 and 171 of the state: the election of the validator that proposes first, and what the
// households of the validators had counted when the term began (consensus 3.9).
import { list, oneOf, record, u32, u64, type ValueOf } from '../../../core/src/codec/codec.js';
import { account, chainMs } from '../../../core/src/fields.js';
import { MAX_VALIDATORS } from '../../../core/src/limits.js';
import { keyIs, single, table } from '../table.js';

/** `ranked`, or why a candidate is not. */
export const CANDIDACIES = [
  'ranked',
  'ineligible',
  'away',
  'signedTwice',
  'inactive',
  'tooLittleEnergy',
] as const;
export type Candidacy = (typeof CANDIDACIES)[number];

const candidateField = record('candidate', {
  /** The household whose credit the validator uses; it outlasts a change of the validator's key. */
  household: account,
  candidacy: oneOf(...CANDIDACIES),
  /** The validator's proven offences at the election. */
  offences: u32,
});
export type ElectionCandidate = ValueOf<typeof candidateField>;

export const ELECTION = single(
  { kind: 170, broughtBy: 6, visibility: 'public' },
  'election',
  record('election', {
    /** Length of a term; 0: a vote has ended the elections. */
    hours: u32,
    minKwh: u32,
    /** When the running term ends. */
    endMs: chainMs,
    /** Of the last election: the ranked candidates, best first, then the others. */
    candidates: list(candidateField, MAX_VALIDATORS),
  }),
  'The policy of the election, the end of the running term, and the last result.',
);
export type Election = ValueOf<typeof ELECTION.value>;

export const TERM_COUNTS = table({
  kind: 171,
  broughtBy: 6,
  visibility: 'meter',
  key: keyIs(account),
  value: record('counts of a term', {
    /** Running totals when the term began. */
    importWh: u64,
    exportWh: u64,
    greenKwh: u64,
    offences: u32,
  }),
  about: "key: a validator's household. Its running totals when the term of the election began.",
});
export type TermCounts = ValueOf<typeof TERM_COUNTS.value>;

export const ELECTION_TABLES = [ELECTION, TERM_COUNTS] as const;

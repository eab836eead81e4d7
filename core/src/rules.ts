// Versions of the rules: what differs between them stands here; no other code asks for a number.
// A chain begins with the version of its genesis file's `format`; a header names the one that made
// it. What a released version fixed stays as it is: a parameter, default, kind of transaction or of
// state that is new exists from the next version on (docs/decisions/0025).

import type { Letters } from './codec/text.js';

export const VERSIONS = [1, 2, 3, 4, 5] as const;
export type Version = (typeof VERSIONS)[number];
/** What `busbar genesis` and local networks write. */
export const NEWEST_VERSION: Version = 5;

export interface Rules {
  /** Whose contracts a shortfall is measured against (market-bilateral G1). */
  readonly tolerancePer: 'contract' | 'home';
  /** Parameters without an effect are refused, not ignored. */
  readonly refusesIdle: boolean;
  /** Contracts of a neighbourhood market leave the state with their period, or stay for good. */
  readonly forgetsTerms: boolean;
  /** Whether both sides of a contract defaulted is told by their penalties, or by their meters. */
  readonly bothDefaultedBy: 'penalties' | 'meters';
  /** Orders of different generation types never meet in `continuous`. */
  readonly continuousKeepsTypes: boolean;
  /** Addresses of peers that are none are refused. */
  readonly checksAddresses: boolean;
  /** Each settled period adds to running totals of its home (settlement 9). */
  readonly keepsTotals: boolean;
  /** Others stand in for a centre that misses its turns (consensus 3.8). */
  readonly replacesCentres: boolean;
  /** Heralds add what nobody can know before to the draws of committees (consensus 4.5b). */
  readonly hasHeralds: boolean;
  /** To let an account back in takes away the end of its admission, too (consensus 1.3). */
  readonly readmitsForGood: boolean;
  /** The credit of a household counts for its validator while it is admitted (consensus 4.1). */
  readonly creditEnds: boolean;
  /** The genesis file may name one key as a centre and as a validator. */
  readonly centresMayValidate: boolean;
  /** A correction is bounded, and counts in the markets that settle its meter (settlement 3.5f). */
  readonly correctsByMeter: boolean;
  /** A period that was passed over is settled when a reading tells of energy in it. */
  readonly settlesLate: boolean;
  /** Letters in names and reasons. */
  readonly letters: Letters;
  /** Mechanisms and kinds of transactions that a later version brought: refused by name. */
  readonly lacks: readonly string[];
}

/** What version 3 brought (market-metered, meters-and-grid "Meters"). */
const OF_VERSION_3 = ['metered', 'limits', 'unbindMeter'] as const;
/** What version 4 brought (consensus 1.2a). */
const OF_VERSION_4 = ['nickname'] as const;
/** What version 5 brought (consensus 3.8, 4.5, 6.2, 8.5; meters-and-grid "Meters"). */
const OF_VERSION_5 = [
  ...['approve', 'upgrade', 'join', 'leave', 'newKey'],
  ...['reclaim', 'beaconKey', 'evidence', 'reinstate'],
  ...['terms', 'closeMarket', 'verify'],
  ...['describeMeter', 'replaceMeter', 'replaceKey', 'keepKey'],
] as const;

const VERSION_2: Rules = {
  tolerancePer: 'home',
  refusesIdle: true,
  forgetsTerms: true,
  bothDefaultedBy: 'meters',
  continuousKeepsTypes: true,
  checksAddresses: true,
  keepsTotals: false,
  replacesCentres: false,
  hasHeralds: false,
  readmitsForGood: false,
  creditEnds: false,
  centresMayValidate: false,
  correctsByMeter: false,
  settlesLate: false,
  letters: 'all',
  lacks: [...OF_VERSION_3, ...OF_VERSION_4, ...OF_VERSION_5],
};

export const RULES: { readonly [V in Version]: Rules } = {
  1: {
    tolerancePer: 'contract',
    refusesIdle: false,
    forgetsTerms: false,
    bothDefaultedBy: 'penalties',
    continuousKeepsTypes: false,
    checksAddresses: false,
    keepsTotals: false,
    replacesCentres: false,
    hasHeralds: false,
    readmitsForGood: false,
    creditEnds: false,
    centresMayValidate: false,
    correctsByMeter: false,
    settlesLate: false,
    letters: 'ascii',
    lacks: [...OF_VERSION_3, ...OF_VERSION_4, ...OF_VERSION_5],
  },
  2: VERSION_2,
  3: { ...VERSION_2, lacks: [...OF_VERSION_4, ...OF_VERSION_5] },
  4: { ...VERSION_2, keepsTotals: true, lacks: OF_VERSION_5 },
  5: {
    ...VERSION_2,
    keepsTotals: true,
    replacesCentres: true,
    hasHeralds: true,
    readmitsForGood: true,
    creditEnds: true,
    centresMayValidate: true,
    correctsByMeter: true,
    settlesLate: true,
    lacks: [],
  },
};

export const isVersion = (value: number): value is Version =>
  (VERSIONS as readonly number[]).includes(value);

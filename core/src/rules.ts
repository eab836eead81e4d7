// Versions of the rules as an allow list: each version is its predecessor plus the features that it
// names. A chain begins with the version of its genesis file's `format`; a header names the version
// that made it. A released version never changes (docs/decisions/0025). Tables and parameters name
// their version where they are defined.

import type { Letters } from './codec/text.js';

export const VERSIONS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10] as const;
export type Version = (typeof VERSIONS)[number];
/** What `busbar genesis` and local networks write. */
export const NEWEST_VERSION: Version = 10;

/**
 * The mechanisms, transaction kinds and rule changes that each version brought. A mechanism or kind
 * that is missing here does not compile, because the state machine passes each to `supports`.
 */
const FEATURES = {
  1: {
    mechanisms: [
      ...(['call', 'two-round', 'uniform', 'continuous'] as const),
      ...(['neighbourhood', 'reputation', 'bilateral'] as const),
    ],
    kinds: [
      ...(['admit', 'suspend', 'readmit', 'enrol', 'bindMeter'] as const),
      ...(['issue', 'redeem', 'transfer', 'sealBid', 'revealBid'] as const),
      ...(['order', 'reduce', 'adjust', 'cancel', 'reading'] as const),
      ...(['correct', 'activate', 'forecast', 'flex', 'auction'] as const),
      ...(['choose', 'sign', 'confirm', 'dispute', 'resolve'] as const),
      ...(['rate', 'gridData', 'curtail', 'offer', 'list'] as const),
      ...(['ballot', 'confirmListing', 'offerRight', 'takeRight', 'offerPoints'] as const),
      ...(['takePoints', 'releasePoints', 'transferCertificate', 'retireCertificate'] as const),
    ],
  },
  2: {
    rules: [
      // Parameters without an effect are refused, not ignored.
      'refusesIdle',
      // Contracts of a neighbourhood market leave the state with their period.
      'forgetsTerms',
      // Orders of different generation types never meet in `continuous`.
      'continuousKeepsTypes',
      // Malformed peer addresses are refused.
      'checksAddresses',
    ],
  },
  3: { mechanisms: ['metered'], kinds: ['limits', 'unbindMeter'] },
  4: {
    kinds: ['nickname'],
    rules: [
      // Each settled period adds to the running totals of its home (settlement 9).
      'keepsTotals',
    ],
  },
  5: {
    kinds: [
      ...(['approve', 'upgrade', 'join', 'leave'] as const),
      ...(['newKey', 'reclaim', 'beaconKey', 'evidence'] as const),
      ...(['reinstate', 'terms', 'closeMarket', 'verify'] as const),
      ...(['describeMeter', 'replaceMeter', 'replaceKey', 'keepKey'] as const),
    ],
    rules: [
      // Other proposers stand in for a centre that misses its turns (consensus 3.8).
      'replacesCentres',
      // Beacon contributors make the committee draw unpredictable (consensus 4.5b).
      'hasHeralds',
      // Readmitting an account also removes the expiry of its admission (consensus 1.3).
      'readmitsForGood',
      // A household's credit counts for its validator only while it is admitted (consensus 4.1).
      'creditEnds',
      // The genesis file may name one key as a centre and as a validator.
      'centresMayValidate',
      // A correction is bounded, and counts in the markets that settle its meter (settlement 3.5f).
      'correctsByMeter',
      // A period that was passed over is settled when a reading reports energy in it.
      'settlesLate',
    ],
  },
  6: {
    mechanisms: ['sharing'],
    kinds: [
      ...(['withdrawProposal', 'retry', 'unwind', 'bindHashedMeter', 'promote'] as const),
      'election',
      ...(['marketOrder', 'mandate', 'orderFor', 'sealFor', 'revealFor'] as const),
      ...(['source', 'greenPreference'] as const),
      ...(['sharingTariff', 'sharingIndex', 'sharingPoints', 'sharingDay'] as const),
      ...(['sharingInvoices', 'sharingSources', 'sharingRun'] as const),
      ...(['volunteer', 'attest'] as const),
      'appoint',
      'feeder',
      'layout',
      ...(['appointGateway', 'readings'] as const),
      ...(['tie', 'closeTie', 'writeOffTie', 'tieHeader', 'tieOffer'] as const),
      ...(['tieLock', 'tieAccept', 'tieCommit', 'tieRefund', 'tieReceipt'] as const),
    ],
    rules: [
      // Running totals compare a netted period with a grid that nets too (settlement 9.3).
      'netsGridOnly',
      // Contracts that overload a line after a cancellation are cancelled too.
      'rechecksLines',
      // Households verify deliveries, in place of the validators (verification 2).
      'householdsVerify',
      // A meter's enrolments are kept as time spans, so each Wh is billed once (settlement 1.5).
      'keepsEnrolments',
      // A boundary step that throws parks its period; work and leaves are bounded (consensus 5b).
      'parksSteps',
      // A reveal window in which no bid was revealed is void (consensus 5a.6g).
      'voidsMissedReveal',
      // A correction renews every contract whose delivery it changes (settlement 3.5a).
      'renewsChangedContracts',
      // Debts that form a cycle are set off against each other (settlement 3.2a).
      'setsOffDebts',
      // Grants for blocks and admissions follow the parameters in force (market-reputation 1.11).
      'grantsByTermsInForce',
      // A buyer's lock follows its quotes for round 2 (market-two-round 4.12).
      'coversAdjustedQuotes',
      // A band of a market's tariffs may name weekdays (parameters 3.2).
      'pricesByWeekday',
      // Every paid contract or pair can be disputed, before the regulator (settlement 10).
      'disputesEverywhere',
      // A correction that removes a default gives the credit back (settlement 3.5g).
      'restoresCredit',
      // The CEP of each period is kept for the regulator (settlement 11).
      'recordsEquilibria',
      // A chain may hold its households' data as rows of sheets (light-clients 2.3).
      'hasSheets',
      // Of a meter's recent imports, only those are kept that can still be the highest.
      'keepsPeaks',
    ],
  },
  7: {
    kinds: ['listWithSource', 'replace', 'handOver', 'sealDocuments', 'signAudit', 'correctIndex'],
    rules: [
      // A contract may carry a fee for line losses (market-reputation 1.18).
      'allocatesLosses',
      // A household may set price limits in any market, for residual sharing (settlement 12).
      'limitsEverywhere',
      // A centre may suspend a household that is suspended for its credit (market-bilateral G12).
      'suspendsForGood',
      // An outage gives an unwound period no new reading deadline (consensus 5b.7d).
      'keepsUnwoundClosed',
      // Replacing a household's key ends the mandate that it granted (aggregators 5).
      'endsMandates',
      // What a gap is too old to spread is billed in one correction (meters-and-grid "Long gaps").
      'squaresGaps',
      // Running totals of a time more than a day ago never change (settlement 9.9).
      'closesTotals',
      // A block that is full of gaps postpones the reading deadlines (consensus 5a.2f).
      'boundsGapWork',
      // A large market clears, and determines its deliveries, in parts (consensus 5a.7).
      'dividesSteps',
      // A vote may change a market's `maxOrders` (consensus 8.5g).
      'changesMaxOrders',
    ],
  },
  8: {
    kinds: [
      ...(['countersign', 'review', 'countersigning', 'lendCredit'] as const),
      ...(['retention', 'markInvoiced', 'forget'] as const),
    ],
    rules: [
      // Each event is hashed with a salt (light-clients 4.2a).
      'saltsEvents',
      // A meter stays in its market until its resales and fees are billed (settlement 1.5).
      'billsBeforeMove',
      // A divided step that is parked unwinds as an undivided one does (consensus 5a.7e).
      'unwindsUndivided',
      // The shares of many penalties are rounded once for their period (settlement 3.6a).
      'roundsPenaltiesTogether',
    ],
  },
  9: {
    kinds: ['leastNotice', 'withdrawTerms', 'feeList'],
    rules: [
      // The state sums the meters that join and leave each market (settlement 1.5a).
      'countsTurnover',
      // Only a household proposes to lend its credit, and it ends the loan alone (consensus 8.5p).
      'householdLendsCredit',
      // A household whose meter has ended is on no new roster (confirmation 2).
      'dropsLeavers',
      // A countersignature weighs by the tallies that it adds (consensus 6.3a).
      'weighsCountersignatures',
      // `call` with residual sharing moves a household's credit with its bill (consensus 5a.7f).
      'movesCreditWithBill',
    ],
  },
  10: {
    kinds: ['sharingWithheld'],
    rules: [
      // A market without a feeder or trading graph can get a first one (consensus 8.5s).
      'addsFirstFeeder',
    ],
  },
} as const satisfies Record<Version, Features<string>>;

interface Features<Name> {
  readonly mechanisms?: readonly Name[];
  readonly kinds?: readonly Name[];
  readonly rules?: readonly Name[];
}

type NamesIn<T> = T extends Features<infer Name> ? Name : never;
export type Feature = NamesIn<(typeof FEATURES)[Version]>;

/** The features that a version added to its predecessor. */
export function listNewFeatures(version: Version): readonly Feature[] {
  const { mechanisms = [], kinds = [], rules = [] }: Features<Feature> = FEATURES[version];
  return [...mechanisms, ...kinds, ...rules];
}

const FIRST_VERSIONS = Object.fromEntries(
  VERSIONS.flatMap((version) => listNewFeatures(version).map((name) => [name, version])),
) as Readonly<Record<Feature, Version>>;

/** The version that brought a feature. */
export const findFirstVersion = (feature: Feature): Version => FIRST_VERSIONS[feature];

/** Whether a version has a feature. A version newer than this program has all of them. */
export const supports = (version: number, feature: Feature): boolean =>
  version >= FIRST_VERSIONS[feature];

/** Marks a group of parameters with the version that brought them. */
export function assignVersion<const T extends Readonly<Record<string, object>>>(
  broughtBy: Version,
  group: T,
): { readonly [Name in keyof T]: T[Name] & { readonly broughtBy: Version } } {
  const marked = Object.entries(group).map(([name, entry]) => [name, { ...entry, broughtBy }]);
  return Object.fromEntries(marked);
}

/** Rules that have a value, where a feature is only present or absent. */
export interface Rules {
  /** Whose contracts a shortfall is measured against (market-bilateral G1). */
  readonly tolerancePer: 'contract' | 'home';
  /** Whether both sides of a contract defaulted is told by their penalties, or by their meters. */
  readonly bothDefaultedBy: 'penalties' | 'meters';
  /** Letters in names and reasons. */
  readonly letters: Letters;
}

const RULES_1: Rules = { tolerancePer: 'contract', bothDefaultedBy: 'penalties', letters: 'ascii' };
const RULES_2: Rules = { tolerancePer: 'home', bothDefaultedBy: 'meters', letters: 'all' };

export const RULES: { readonly [V in Version]: Rules } = {
  1: RULES_1,
  2: RULES_2,
  3: RULES_2,
  4: RULES_2,
  5: RULES_2,
  6: RULES_2,
  7: RULES_2,
  8: RULES_2,
  9: RULES_2,
  10: RULES_2,
};

export const isVersion = (value: number): value is Version =>
  (VERSIONS as readonly number[]).includes(value);

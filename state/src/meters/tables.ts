// What the chain knows of a meter besides its binding, since version 5 of the rules. A meter
// without such a leaf is one of which nothing was said, and that never began again.
import type { ChainMs, WattHour } from '../../../core/src/amount.js';
import {
  bool,
  i64,
  list,
  optional,
  record,
  u32,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { extendRecord } from '../../../core/src/codec/extend.js';
import { account, chainMs, energyWh, market, period, publicKey } from '../../../core/src/fields.js';
import { mapGapCorrection } from '../../../core/src/gapCorrection.js';
import { MAX_ENROLMENTS } from '../../../core/src/limits.js';
import { keyHolder } from '../../../core/src/meters.js';
import { keyIs, table } from '../table.js';

export const METER_FACTS = table({
  kind: 32,
  broughtBy: 5,
  visibility: 'meter',
  key: keyIs(account),
  value: record('facts of a meter', {
    keyHolder,
    /** Of earlier readings it is not known who held the key, chain ms. */
    heldSinceMs: chainMs,
    /** Step in which its registers count; 0: not known. */
    resolutionWh: energyWh,
    /** At which its registers begin again with 0; 0: they never do. */
    wrapWh: energyWh,
    /** When it took the place of another one, chain ms; 0: it did not. */
    replacedMs: chainMs,
    /** Added to what it shows: what earlier meters and rollovers have counted. */
    carriedImportWh: i64,
    carriedExportWh: i64,
  }),
  about:
    "key: the meter's account. Who holds the meter's key, its properties, and the energy " +
    'carried over from earlier meters.',
});
export type MeterFacts = ValueOf<typeof METER_FACTS.value>;

export const NO_FACTS: MeterFacts = {
  keyHolder: 'unknown',
  heldSinceMs: 0n as ChainMs,
  resolutionWh: 0n as WattHour,
  wrapWh: 0n as WattHour,
  replacedMs: 0n as ChainMs,
  carriedImportWh: 0n,
  carriedExportWh: 0n,
};

const enrolment = record('enrolment', {
  market,
  /** The market bills what the meter counts from this time on, chain ms. */
  fromMs: chainMs,
  /** End of the meter's last period in the market, chain ms; absent while it is still there. */
  toMs: optional(chainMs),
  /** The enrolment began and ended under older rules, which did not record when it began. */
  isStartUnknown: bool,
});
export type Enrolment = ValueOf<typeof enrolment>;

export const ENROLMENTS = table({
  kind: 34,
  broughtBy: 6,
  visibility: 'meter',
  key: keyIs(account),
  value: record('enrolments of a meter', { spans: list(enrolment, MAX_ENROLMENTS) }),
  about:
    "key: the meter's account. Which market bills the meter at which time; absent: the market " +
    "in the meter's record.",
});

export const GATEWAYS = table({
  kind: 35,
  broughtBy: 6,
  visibility: 'meter',
  key: keyIs(account),
  value: record('gateway of a meter', { gatewayKey: publicKey }),
  about: "key: the meter's account. The key that may sign its readings besides its own.",
});

/** Metered periods whose imports a substitute value looks back on. */
export const RECENT_PERIODS = 96;

const importPeak = record('import peak', { importWh: energyWh, age: u32 });
export type ImportPeak = ValueOf<typeof importPeak>;

const PEAK_FIELDS = { peaks: list(importPeak, RECENT_PERIODS) };
/** Metered import and the time in which it flowed; older periods fade from both. */
const usualUse = record('usual use', { importWh: u64, ms: u64 });
export type UsualUse = ValueOf<typeof usualUse>;

export const PEAKS = table({
  kind: 184,
  broughtBy: 6,
  visibility: 'meter',
  key: keyIs(account),
  value: extendRecord(
    record('import peaks', PEAK_FIELDS),
    record('import peaks', { ...PEAK_FIELDS, usual: usualUse }),
    'usual',
  ),
  about:
    'key: meter. Those imports of the last 96 metered periods that no later one has reached, ' +
    'oldest first, each with the number of periods after it. Replaces `recent imports`. ' +
    '`usual` is present only in a market whose `estimate` is `usual`.',
});

/** Named as in the running totals, of which they are a part. */
const ESTIMATED_NAMES = [
  'importWh',
  'boughtWh',
  'soldWh',
  'gridCharge',
  'gridCredit',
  'gridOnlyCharge',
  'excessBoughtWh',
  'excessSoldWh',
] as const;
type EstimatedName = (typeof ESTIMATED_NAMES)[number];
export type Estimated = Readonly<Record<EstimatedName, bigint>>;

export const mapEstimated = <T>(compute: (name: EstimatedName) => T): Record<EstimatedName, T> =>
  Object.fromEntries(ESTIMATED_NAMES.map((name) => [name, compute(name)])) as Record<
    EstimatedName,
    T
  >;

export const ESTIMATES = table({
  kind: 36,
  broughtBy: 7,
  visibility: 'meter',
  key: keyIs(account),
  value: record('estimates of a meter', {
    fromMs: chainMs,
    untilMs: chainMs,
    sums: record(
      'estimated amounts',
      mapEstimated(() => i64),
    ),
  }),
  about:
    "key: the meter's account. Running sums of the substitutes that were billed since its last " +
    'reading, in periods that have expired.',
});

/** The state lists so many of a household's corrections; the events keep them all. */
export const MAX_GAP_CORRECTIONS = 64;

export const GAP_CORRECTIONS = table({
  kind: 37,
  broughtBy: 7,
  visibility: 'meter',
  key: keyIs(account),
  value: record('gap corrections', {
    corrections: list(
      record('gap correction', {
        market,
        /** Those of its `total` event. */
        number: u64,
        period,
        height: u64,
        ...mapGapCorrection(() => i64),
      }),
      MAX_GAP_CORRECTIONS,
    ),
  }),
  about: "key: account id. The household's newest `gapCorrection` events, oldest first.",
});

export const PERIOD_STARTS = table({
  kind: 38,
  broughtBy: 7,
  visibility: 'meter',
  key: keyIs(account),
  value: record('start of an unread period', {
    startMs: chainMs,
    importWh: energyWh,
    exportWh: energyWh,
  }),
  about:
    "key: the meter's account. Where its newest registers lie inside a period, as after an " +
    'exchange: the counted registers at the start of that period. They do not expire.',
});

export const GAP_TABLES = [ESTIMATES, GAP_CORRECTIONS, PERIOD_STARTS] as const;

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
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { account, chainMs, energyWh, market, publicKey } from '../../../core/src/fields.js';
import { MAX_ENROLMENTS } from '../../../core/src/limits.js';
import { keyHolder } from '../../../core/src/meters.js';
import { keyIs, table } from '../table.js';

export const METER_FACTS = table({
  kind: 32,
  broughtBy: 5,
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
  key: keyIs(account),
  value: record('enrolments of a meter', { spans: list(enrolment, MAX_ENROLMENTS) }),
  about:
    "key: the meter's account. Which market bills the meter at which time; absent: the market " +
    "in the meter's record.",
});

export const GATEWAYS = table({
  kind: 35,
  broughtBy: 6,
  key: keyIs(account),
  value: record('gateway of a meter', { gatewayKey: publicKey }),
  about: "key: the meter's account. The key that may sign its readings besides its own.",
});

/** Metered periods whose imports a substitute value looks back on. */
export const RECENT_PERIODS = 96;

const importPeak = record('import peak', { importWh: energyWh, age: u32 });
export type ImportPeak = ValueOf<typeof importPeak>;

export const PEAKS = table({
  kind: 184,
  broughtBy: 6,
  key: keyIs(account),
  value: record('import peaks', { peaks: list(importPeak, RECENT_PERIODS) }),
  about:
    'key: meter. Those imports of the last 96 metered periods that no later one has reached, ' +
    'oldest first, each with the number of periods after it. Replaces `recent imports`.',
});

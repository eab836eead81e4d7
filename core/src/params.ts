// Parameters of a chain (parameters 2): names, defaults, ranges, and their canonical form. A value
// outside its range is refused by name. Those of a market: markets.ts.
import { bool, encode, list, record, u32, u64 } from './codec/codec.js';
import { ProtocolError } from './errors.js';
import { type Hash, sha256 } from './hash.js';
import { MAX_MARKETS } from './limits.js';
import { type MarketConfig, marketField } from './markets.js';
import { assignVersion, type Version, VERSIONS } from './rules.js';

/** One integer parameter: default and range, in the unit its name or `unit` says. */
export interface Range {
  readonly unit: string;
  readonly default: number;
  readonly min: number;
  readonly max: number;
  /** Earlier versions of the rules do not read it. */
  readonly since?: Version;
  /** Version that brought it: earlier ones refuse it. Its bytes stand where a chain uses it. */
  readonly broughtBy: Version;
}
type Bounds = Omit<Range, 'broughtBy'>;
const range = (unit: string, def: number, min: number, max: number): Bounds => ({
  unit,
  default: def,
  min,
  max,
});
const since = (version: Version, of: Bounds): Bounds => ({ ...of, since: version });

/** Whether no rule of a version reads the parameter. */
export const isIdleIn = (version: Version, { since: first }: Pick<Range, 'since'>): boolean =>
  first !== undefined && version < first;

/** Section 2 of parameters.md; the order is that of the canonical bytes. */
export const CONSENSUS_RANGES = {
  ...assignVersion(1, {
    committeeRatioPpm: range('ppm of N', 200_000, 100_000, 200_000),
    validatorMinCredit: range('credit', 90, 60, 100),
    minBlockMs: range('wall ms', 1000, 50, 60_000),
    maxIdleMs: range('wall ms', 15_000, 1000, 3_600_000),
    proposeTimeoutMs: range('wall ms', 1000, 100, 10_000),
    voteTimeoutMs: range('wall ms', 500, 100, 10_000),
    timeoutGrowthMs: range('wall ms per round', 500, 0, 5000),
    timeoutCapMs: range('wall ms', 10_000, 1000, 60_000),
    driftMs: range('wall ms', 1000, 200, 10_000),
    inclusionMs: since(5, range('wall ms', 3000, 1000, 60_000)),
    beaconEvery: since(5, range('heights', 8, 1, 64)),
    beaconDelay: since(5, range('heights', 64, 1, 10_000)),
    maxValidators: range('validators', 128, 4, 1000),
    trustingPeriodMs: since(6, range('chain ms', 34_560_000_000, 86_400_000, 10 ** 15)),
    evidenceMaxAge: since(5, range('heights', 100_000, 1000, 10 ** 12)),
    maxBlockBytes: range('bytes', 2_000_000, 100_000, 4_000_000),
    maxBoundarySteps: range('steps per block', 64, 1, 1024),
    maxBoundaryWork: range('orders + contracts + readings + accounts', 20_000, 1000, 1_000_000),
    maxTxWindowMs: range('chain ms', 3_600_000, 60_000, 86_400_000),
    maxTxBytes: range('bytes', 16_384, 1024, 65_536),
    senderQuota: range('pending transactions', 256, 1, 100_000),
    readmitAfterPeriods: range('periods', 30, 1, 100_000),
    readmitCredit: range('credit', 60, 60, 100),
  }),
  ...assignVersion(5, {
    greenWeightPpm: range('ppm of the weight', 0, 0, 1_000_000),
    greenFromKwh: range('kWh', 1000, 1, 1_000_000),
  }),
  ...assignVersion(6, {
    electionHours: range('chain hours of a term; 0: no election', 0, 0, 8784),
    electionMinKwh: range('kWh in a term', 100, 1, 1_000_000),
  }),
  ...assignVersion(8, {
    checkpointMinutes: range('chain minutes; 0: households do not countersign', 0, 0, 1440),
    centreRetentionDays: range('days that a centre keeps blocks; 0: for good', 0, 0, 36_500),
    nodeRetentionDays: range('days that other nodes keep blocks; 0: for good', 0, 0, 36_500),
  }),
  ...assignVersion(9, {
    noticeDays: range('chain days before new prices or fees may apply; 0: no notice', 0, 0, 92),
  }),
} as const satisfies Record<string, Range>;

export type ConsensusParams = { readonly [K in keyof typeof CONSENSUS_RANGES]: number } & {
  readonly fallbackProposers: boolean;
};

export const DEFAULT_CONSENSUS: ConsensusParams = {
  ...(Object.fromEntries(
    Object.entries(CONSENSUS_RANGES).map(([name, r]) => [name, r.default]),
  ) as { [K in keyof typeof CONSENSUS_RANGES]: number }),
  fallbackProposers: true,
};

type ConsensusName = keyof typeof CONSENSUS_RANGES;
const NAMES = Object.keys(CONSENSUS_RANGES) as readonly ConsensusName[];

/**
 * The parameters of the oldest version that has all those which differ from their defaults, so that
 * a new parameter never changes the id of a chain that does not set it (docs/decisions/0025).
 */
function namesIn(consensus: ConsensusParams): readonly ConsensusName[] {
  const used = NAMES.filter((name) => consensus[name] !== DEFAULT_CONSENSUS[name]);
  const version = Math.max(VERSIONS[0], ...used.map((name) => CONSENSUS_RANGES[name].broughtBy));
  return NAMES.filter((name) => CONSENSUS_RANGES[name].broughtBy <= version);
}

const paramsFieldOf = (names: readonly ConsensusName[]) =>
  record('parameters', {
    version: u32,
    consensus: record('consensus parameters', {
      ...Object.fromEntries(names.map((name) => [name, u64])),
      fallbackProposers: bool,
    }),
    markets: list(marketField, MAX_MARKETS),
  });

/** What a chain is told to do; its version is in the bytes, so equal values make other chains. */
export interface ChainParams {
  readonly version: Version;
  readonly consensus: ConsensusParams;
  readonly markets: readonly MarketConfig[];
}

export function paramsBytes({ version, consensus, markets }: ChainParams): Uint8Array {
  const names = namesIn(consensus);
  const wide = Object.fromEntries(names.map((name) => [name, BigInt(consensus[name])]));
  return encode(paramsFieldOf(names), {
    version,
    consensus: { ...wide, fallbackProposers: consensus.fallbackProposers },
    markets,
  });
}

/** paramsRoot of the header (light-clients 1.3). */
export const paramsRootOf = (params: ChainParams): Hash => sha256(paramsBytes(params));

export const outside = (name: string, why: string): never => {
  throw new ProtocolError('PARAM_RANGE', `${name}: ${why}`, { name });
};

/** Checks ranges and the relations of parameters 2; throws PARAM_RANGE. */
export function checkConsensusParams(params: ConsensusParams): void {
  for (const [name, r] of Object.entries(CONSENSUS_RANGES)) {
    const value = params[name as keyof typeof CONSENSUS_RANGES];
    if (!Number.isSafeInteger(value) || value < r.min || value > r.max)
      outside(name, `must be ${r.min}..${r.max} ${r.unit}, not ${value}`);
  }
  const { voteTimeoutMs, proposeTimeoutMs, timeoutCapMs, driftMs, minBlockMs } = params;
  if (voteTimeoutMs > proposeTimeoutMs)
    outside('voteTimeoutMs', 'must not exceed proposeTimeoutMs');
  if (proposeTimeoutMs > timeoutCapMs) outside('proposeTimeoutMs', 'must not exceed timeoutCapMs');
  if (driftMs >= proposeTimeoutMs + minBlockMs)
    outside('driftMs', 'must be less than proposeTimeoutMs + minBlockMs');
}

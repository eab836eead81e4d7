// What a network to be sized consists of, with defaults and ranges. It loads nothing of the
// simulator, so that a command can refuse at once. Spec: meters-and-grid "Network sizing".
import { ProtocolError } from '../../../../core/src/errors.js';
import { MAX_VALIDATORS } from '../../../../core/src/limits.js';
import {
  CONSENSUS_RANGES,
  type ConsensusParams,
  checkConsensusParams,
  DEFAULT_CONSENSUS,
} from '../../../../core/src/params.js';

export interface Bounds {
  readonly default: number;
  readonly min: number;
  readonly max: number;
  readonly isWhole?: boolean;
}

const ofChain = (name: keyof typeof CONSENSUS_RANGES): Bounds => ({
  ...CONSENSUS_RANGES[name],
  isWhole: true,
});

export const SETTING_BOUNDS = {
  /** Beside them there are a centre and its standby, which do not vote. */
  validators: { default: 4, min: 4, max: MAX_VALIDATORS, isWhole: true },
  /** One way, the mean of all links. */
  latencyMs: { default: 100, min: 0, max: 10_000 },
  /** Of frames, each by itself. */
  lossPercent: { default: 0, min: 0, max: 100 },
  /** A genesis file takes 10 to 20; an experiment may ask what others would do. */
  committeePercent: { default: DEFAULT_CONSENSUS.committeeRatioPpm / 10_000, min: 0, max: 100 },
  /** Of each node. */
  uplinkMbps: { default: 100, min: 0.01, max: 100_000 },
  txPerSecond: { default: 10, min: 0, max: 5000 },
  heights: { default: 20, min: 1, max: 1000, isWhole: true },
  seed: { default: 1, min: 0, max: 2 ** 32 - 1, isWhole: true },
  minBlockMs: ofChain('minBlockMs'),
  maxIdleMs: ofChain('maxIdleMs'),
  proposeTimeoutMs: ofChain('proposeTimeoutMs'),
  voteTimeoutMs: ofChain('voteTimeoutMs'),
} as const satisfies Record<string, Bounds>;

export type Setting = { readonly [Name in keyof typeof SETTING_BOUNDS]: number };

/** Throws PARAM_RANGE. */
export function checkBounds(name: string, value: number, { min, max, isWhole }: Bounds): void {
  if (value >= min && value <= max && (isWhole !== true || Number.isInteger(value))) return;
  const what = `${isWhole === true ? 'a whole number' : 'a number'} from ${min} to ${max}`;
  throw new ProtocolError('PARAM_RANGE', `${name}: must be ${what}, not ${value}`, { name });
}

/** What is given, and defaults for the rest. Throws PARAM_RANGE. */
export function filledIn<Name extends string>(
  bounds: Readonly<Record<Name, Bounds>>,
  given: Readonly<Partial<Record<NoInfer<Name>, number>>>,
): Record<Name, number> {
  const entries = (Object.keys(bounds) as Name[]).map((name) => {
    const value = given[name] ?? bounds[name].default;
    checkBounds(name, value, bounds[name]);
    return [name, value];
  });
  return Object.fromEntries(entries) as Record<Name, number>;
}

/** Timeouts are held to what a genesis file may say. Throws PARAM_RANGE. */
export function settingOf(given: Partial<Setting>): Setting {
  const setting = filledIn(SETTING_BOUNDS, given);
  checkConsensusParams(paramsOf(setting));
  return setting;
}

export function paramsOf(setting: Setting): ConsensusParams {
  const { minBlockMs, maxIdleMs, proposeTimeoutMs, voteTimeoutMs } = setting;
  // Clocks are right here, so the drift may be as small as quick blocks need it.
  const driftMs = Math.min(DEFAULT_CONSENSUS.driftMs, proposeTimeoutMs + minBlockMs - 1);
  return { ...DEFAULT_CONSENSUS, minBlockMs, maxIdleMs, proposeTimeoutMs, voteTimeoutMs, driftMs };
}

/** A vote outside the committee waits for two latencies; twice that leaves room for slow links. */
const LATENCIES_A_TIMEOUT = 4;

/** With timeouts that are long enough for its latency, as far as a genesis file allows. */
export function withFittingTimeouts(setting: Setting): Setting {
  const { max } = CONSENSUS_RANGES.proposeTimeoutMs;
  const leastMs = Math.min(max, Math.ceil(LATENCIES_A_TIMEOUT * setting.latencyMs));
  return {
    ...setting,
    proposeTimeoutMs: Math.max(setting.proposeTimeoutMs, leastMs),
    voteTimeoutMs: Math.max(setting.voteTimeoutMs, leastMs),
  };
}

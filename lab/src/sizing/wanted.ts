// What the advice aims at unless told otherwise. The paper wants confirmation and clearing within
// its step of five minutes; here that interval has phases, and each has to hold them.
import { present } from '../../../core/src/assert.js';
import { DEFAULT_PERIOD_MS, OFFSETS } from '../../../core/src/markets.js';
import { CONSENSUS_RANGES } from '../../../core/src/params.js';
import { type Bounds, SETTING_BOUNDS } from './model/setting.js';

const EDGES = [
  0,
  ...OFFSETS.neighbourhood.map((one) => one.default),
  DEFAULT_PERIOD_MS.neighbourhood,
];
/** That in which sealed bids are opened (market-neighbourhood 1.1). */
const SHORTEST_PHASE_MS = Math.min(
  ...EDGES.slice(1).map((end, i) => end - present(EDGES[i], 'its start')),
);
/** What the limits of a clearing are made for (MAX_CHECK_WORK). */
const CLEARING_MS = 1000;

export const WISH_BOUNDS = {
  wantedMs: { default: SHORTEST_PHASE_MS - CLEARING_MS, min: 1, max: 3_600_000 },
  mostValidators: { ...SETTING_BOUNDS.validators, default: CONSENSUS_RANGES.maxValidators.default },
} as const satisfies Record<string, Bounds>;

export function wantedText(wantedMs: number): string {
  const wanted =
    `Target: 99 % of transactions final within ${wantedMs / 1000} s, ` + 'no fork, no backlog.';
  if (wantedMs !== WISH_BOUNDS.wantedMs.default) return wanted;
  const phase = `the reveal of bids (${SHORTEST_PHASE_MS / 1000} s)`;
  const rest = `minus ${CLEARING_MS / 1000} s for clearing`;
  return `${wanted} That is the shortest phase of the five-minute interval, ${phase}, ${rest}.`;
}

// feeder: the validators describe the community's feeder, so that a `reputation` market can be
// opened on a running chain (consensus 8.5k).
import type { ErrorCode } from '../../../core/src/errors.js';
import { BASE_FLOW_BYTES, GRID_DATA_REST_BYTES, MAX_CAPACITY_W } from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import { gridOf } from '../../../market/src/grid/tree.js';
import { looksAtLines } from '../markets/reputation/network.js';
import { FEEDER, type FeederLine } from '../markets/reputation/tables.js';
import type { CheckContext } from '../tx/context.js';
import type { ChangeRule } from './rule.js';

function isTree(lines: readonly FeederLine[]): boolean {
  const isSound = ({ id, from, to, capacityW }: FeederLine): boolean =>
    id !== '' && from !== '' && to !== '' && capacityW <= MAX_CAPACITY_W;
  if (lines.length === 0 || !lines.every(isSound)) return false;
  return typeof gridOf(lines.map((line) => ({ ...line, capacityWh: 0n as never }))) !== 'string';
}

export const feeder: ChangeRule<'feeder'> = {
  checkProposal: (_, { body }) => (isTree(body.lines) ? undefined : 'PARAM_RANGE'),
  // Quotes, contracts and base flows name branches and buses for as long as they are stored.
  check: ({ chain }) => (chain.markets.some(looksAtLines) ? 'NOT_SUPPORTED' : undefined),
  carryOut: ({ world }, { lines }) => world.set(FEEDER, '', { lines }),
};

/** Why a new market cannot have the feeder that it needs. */
export function checkFeederFor(
  { chain, world }: CheckContext,
  market: MarketConfig,
): ErrorCode | undefined {
  if (!looksAtLines(market)) return undefined;
  if (!hasTrait(market.mechanism, 'needsFeeder') || !supports(chain.version, 'feeder'))
    return 'NOT_SUPPORTED';
  const lines = world.get(FEEDER, '')?.lines.length ?? 0;
  // The feeder cannot be added afterwards, so the market would never check a branch.
  if (lines === 0 && market.params.security) return 'NOT_FOUND';
  const fits = lines * BASE_FLOW_BYTES + GRID_DATA_REST_BYTES <= chain.consensus.maxTxBytes;
  return fits ? undefined : 'PARAM_RANGE';
}

// A market as the rules know it, made again from what a node says of it: so a command can ask the
// rules of the chain before it signs. A parameter that the node does not name has its default.
import {
  defaultOf,
  MARKET_PARAMS,
  type MarketConfig,
  type MarketParams,
  type Mechanism,
  OFFSETS,
  type Param,
  PARAM_NAMES,
  type ParamName,
} from '../../core/src/markets.js';
import type { ResultOf } from '../../rpc/src/client/typedClient.js';

export type MarketView = ResultOf<'chain_parameters'>['markets'][number];

type Said = MarketView['params'][string] | undefined;

function valueOf(mechanism: Mechanism, name: ParamName, said: Said): unknown {
  if (said === undefined || said === null) return defaultOf(mechanism, name);
  const { kind } = MARKET_PARAMS[name] as Param;
  if (kind === 'flag' || kind === 'word' || kind === 'names') return said;
  if (kind === 'edges')
    return (said as readonly (readonly string[])[]).map(([from, to]) => ({ from, to }));
  if (kind === 'tariffs')
    return (said as readonly (readonly string[])[]).map(([season, from, retail, feedIn, days]) => ({
      season: Number(season),
      fromMinute: Number(from),
      retail: BigInt(retail as string),
      feedIn: BigInt(feedIn as string),
      ...(days !== undefined && { weekdays: Number(days) }),
    }));
  return kind === 'count' ? Number(said) : BigInt(said as string);
}

export function configOf({ id, mechanism, periodMs, offsets, params }: MarketView): MarketConfig {
  const known = mechanism as Mechanism;
  const values = PARAM_NAMES.map((name) => [name, valueOf(known, name, params[name])]);
  return {
    id,
    mechanism: known,
    periodMs: BigInt(periodMs),
    offsets: OFFSETS[known].map(({ name, default: def }) => BigInt(offsets[name] ?? def)),
    params: Object.fromEntries(values) as MarketParams,
  };
}

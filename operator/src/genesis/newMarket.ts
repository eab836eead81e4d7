// A new market from the options of a command: with the founding settings or a paper's bare rules,
// in the community's time zone, and on its feeder.
import { ProtocolError } from '../../../core/src/errors.js';
import { MARKET_PARAMS, type TradingEdge } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { computeGraphOrders } from '../../../state/src/genesis/edges.js';
import { type MarketJson, type MarketOptions, marketJson } from './genesisMarket.js';
import { findPaperMarket } from './papers.js';
import { addSetupValues, fitToPeriod, type MarketChain } from './setupMarket.js';
import { addZone, type ZoneOptions } from './zone.js';

export interface NewMarketOptions extends MarketOptions, ZoneOptions {
  /** The number of a paper, in place of `mechanism`. */
  readonly paper?: string | undefined;
}

/** Throws NOT_SUPPORTED if that version of the rules would ignore `price` because of `tariffs`. */
function refuseIgnoredPrice({ params }: MarketJson, version: number): void {
  const { broughtBy } = MARKET_PARAMS.fixedPrice;
  if (version >= broughtBy || params.price === undefined || params.tariffs === undefined) return;
  throw new ProtocolError(
    'NOT_SUPPORTED',
    `price: rules version ${version} does not support a fixed price together with tariffs; ` +
      `that needs version ${broughtBy}. Leave out price to use the midpoint of each tariff band`,
  );
}

/** Throws USAGE and NOT_SUPPORTED. */
export function createMarketJson(
  id: string,
  options: NewMarketOptions,
  chain: MarketChain,
): MarketJson {
  const paper = options.paper === undefined ? undefined : findPaperMarket(options.paper);
  const mechanism = paper?.mechanism ?? options.mechanism;
  const given = marketJson(id, { ...options, mechanism, param: addZone(options) });
  refuseIgnoredPrice(given, chain.version);
  if (paper === undefined) return addSetupValues(given, chain);
  return fitToPeriod({ ...given, modules: { ...paper.modules, ...given.modules } });
}

/** Whether a market of this mechanism needs the feeder, as its branches or as its trading graph. */
export const usesFeeder = (mechanism: string | undefined): boolean =>
  hasTrait(mechanism, 'needsFeeder') || hasTrait(mechanism, 'hasAuctioneers');

/**
 * Makes the feeder the trading graph of a market that names none. Throws USAGE if the market lacks
 * either; `remedy` says how the command takes a feeder.
 */
export function placeMarket(
  market: MarketJson,
  feeder: readonly TradingEdge[],
  remedy: string,
): MarketJson {
  const { mechanism, params, modules } = market;
  if (hasTrait(mechanism, 'needsFeeder') && modules?.security !== false && feeder.length === 0)
    throw new ProtocolError(
      'USAGE',
      `a ${mechanism} market checks trades against the feeder: ${remedy}, or turn the check off ` +
        'with --module security=off',
    );
  const hasAuctions = hasTrait(mechanism, 'hasAuctioneers') && params.pricing !== 'internal';
  if (!hasAuctions || params.edges !== undefined) return market;
  if (feeder.length === 0)
    throw new ProtocolError(
      'USAGE',
      `a ${mechanism} market needs a trading graph: ${remedy && `${remedy}, or `}name its edges, ` +
        'as in --param edges=west:mid,mid:east. With edges=none, it has one auction for everybody',
    );
  const most = computeGraphOrders(feeder);
  const limit = most < Number(MARKET_PARAMS.maxOrders.default) && { maxOrders: most };
  const edges = feeder.map(({ from, to }) => [from, to]);
  return { ...market, params: { ...limit, ...params, edges } };
}

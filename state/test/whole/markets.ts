// Random markets in the form of a genesis file. Parameters are drawn from MARKET_PARAMS by their
// kind and range, so a new parameter is varied without a change here. The genesis reader decides
// which combinations are legal.
import { PPM } from '../../../core/src/amount.js';
import { checkMarket } from '../../../core/src/checkMarket.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  DEFAULT_PERIOD_MS,
  decimalsOf,
  defaultOf,
  hasParam,
  MARKET_PARAMS,
  type MarketConfig,
  type Mechanism,
  OFFSETS,
  PARAM_NAMES,
  type Param,
  type ParamName,
  POOL_PARAMS,
} from '../../../core/src/markets.js';
import { supports, type Version } from '../../../core/src/rules.js';
import { priceRulesHold } from '../../../market/src/settle/penalty.js';
import { FormatRules } from '../../src/genesis/formatRules.js';
import { readMarket } from '../../src/genesis/markets.js';
import { connectionFits } from '../../src/tx/locks.js';
import type { Random } from './random.js';

export const NODES = ['n0', 'n1', 'n2', 'n3'] as const;

export interface MarketStyle {
  readonly random: Random;
  readonly version: Version;
  readonly priceDecimals: number;
  /** Usual retail price, in base units. */
  readonly retail: bigint;
  /** Largest connection of a home. */
  readonly watts: bigint;
  /** Probability that a parameter differs from its default. */
  readonly variety: number;
  /** Probability that such a parameter is at a limit of its range. */
  readonly extremes: number;
  /** Lengths of periods to choose from; empty: the default of each mechanism. */
  readonly periodsMs: readonly number[];
  /** Parameters that keep their defaults and take no random number. */
  readonly omitted?: readonly ParamName[] | undefined;
}

/** Seeds of rules version 8 were pinned with every parameter up to that version. */
const PINNED_VERSION = 8;

/** A later parameter takes no random number on a chain that is too old for it. */
export const isDrawn = ({ omitted }: MarketStyle, name: ParamName, version: number): boolean =>
  !omitted?.includes(name) && MARKET_PARAMS[name].broughtBy <= Math.max(version, PINNED_VERSION);

type Json = Readonly<Record<string, unknown>>;

export interface DrawnMarket {
  readonly file: Json;
  readonly config: MarketConfig;
  /** The version whose defaults fill in what the file leaves out. */
  readonly version: Version;
}

function setPath(json: Json, [name = '', ...rest]: readonly string[], value: unknown): Json {
  const inner = rest.length === 0 ? value : setPath((json[name] ?? {}) as Json, rest, value);
  return { ...json, [name]: inner };
}

/** Returns undefined if a genesis file with this market would be refused. */
function readIfLegal(file: Json, style: MarketStyle): DrawnMarket | undefined {
  const { version, priceDecimals, watts } = style;
  try {
    const config = readMarket(file, 'market', { rules: new FormatRules(version), priceDecimals });
    checkMarket(config);
    const hasPenalties = !config.params.penalty || version === 1 || priceRulesHold(config.params);
    return hasPenalties && connectionFits([config], watts) ? { file, config, version } : undefined;
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}

function drawOffsets({ random, extremes }: MarketStyle, mechanism: Mechanism, periodMs: number) {
  if (mechanism === 'bilateral') return { review: random.pick([1, 1, 2, 3]) };
  if (mechanism === 'continuous')
    return { open: -periodMs * random.pick([0.5, 1, 2, 4]), gate: random.pick([0, -periodMs / 3]) };
  const isTight = random.chance(extremes / 2);
  const scale = periodMs / DEFAULT_PERIOD_MS[mechanism];
  return Object.fromEntries(
    OFFSETS[mechanism].map(({ name, default: usual }, i) => [
      name,
      isTight ? 1 + 4 * i : Math.floor(usual * scale),
    ]),
  );
}

function drawTariffs(style: MarketStyle): readonly Json[] {
  const bands = drawDailyBands(style);
  if (!supports(style.version, 'pricesByWeekday') || style.random.chance(0.5)) return bands;
  const choices = style.random.pick([['thu'], ['mon-thu', 'fri-sun'], ['', 'fri+sun', 'sat']]);
  return bands.map((band) => {
    const days = style.random.pick(choices);
    return days === '' ? band : { ...band, days };
  });
}

function drawDailyBands({ random, retail, priceDecimals }: MarketStyle): readonly Json[] {
  const starts = ['00:00', '00:20', '01:00', '01:45', '03:00', '08:30', '23:59'];
  const seasons = random.pick([['01-01'], ['01-01'], ['01-02', '03-27']]);
  return seasons.flatMap((season) =>
    starts
      .filter((_, i) => i === 0 || random.chance(0.5))
      .map((from) => ({
        season,
        from,
        retail: printMinimal(random.amount(retail / 2n, retail * 2n), priceDecimals),
        feedIn: printMinimal(random.amount(0n, retail / 2n), priceDecimals),
      })),
  );
}

/** A number near the default, or at a limit of the range. */
function drawNumber(style: MarketStyle, param: Param, usual: bigint): bigint {
  const { random, retail } = style;
  const { min = 0n, max = 10n ** 12n } = param;
  if (random.chance(style.extremes)) return random.pick([min, max, random.magnitude(min, max)]);
  if (param.kind === 'price') return random.amount(min, usual === 0n ? retail / 6n : usual * 2n);
  if (param.kind === 'money') return random.magnitude(1n, retail * 200n);
  // Ratios of at most 1 have no scale of their own: any of them is an ordinary value.
  if (param.kind === 'ratio' && max <= PPM) return random.amount(min, max);
  return random.amount(min, usual * 2n < max ? usual * 2n : max);
}

/** Values of the words that have no list in MARKET_PARAMS. */
const FREE_WORDS: { readonly [N in ParamName]?: readonly string[] } = {
  cepBeta: ['1/1', '9999/1', '1/9999', '3/2'],
  utcOffset: ['+01:00', '-14:59', '+14:59', '+05:30'],
};

function drawValue(style: MarketStyle, { params }: MarketConfig, name: ParamName): unknown {
  const { random } = style;
  const param: Param = MARKET_PARAMS[name];
  if (name === 'tick') return printMinimal(random.pick([10n, 100n]), style.priceDecimals);
  if (name === 'coefficientFloorPpm') return random.pick(['0', '-3', '-999999']);
  // Windows of a few periods and a little energy close within a history.
  if (name === 'creditWindowMs' && !random.chance(style.extremes))
    return random.pick([1, 600_000, 1_800_000, 3_600_000]);
  if (name === 'creditWindowWh' && !random.chance(style.extremes)) return random.pick(['0', '0.2']);
  if (name === 'branchLossPpm') return random.pick(['0.000001', '0.012', '0.05', '0.1']);
  if (name === 'minPenaltyPpm') return random.pick(['0.000001', '0.3', '1']);
  if (param.kind === 'flag') return !params[name];
  if (param.kind === 'word') return random.pick(param.words ?? FREE_WORDS[name] ?? ['']);
  if (param.kind === 'tariffs') return drawTariffs(style);
  if (param.kind === 'edges')
    return NODES.slice(1).map((to, i) => [NODES[random.below(i + 1)], to]);
  if (name === 'sources') return random.shuffle(['solar', 'wind', 'hydro']).slice(1);
  // `beside` names other markets, so the genesis generator sets it.
  if (param.kind === 'names') return [];
  const value = drawNumber(style, param, BigInt(params[name] as bigint | number));
  const decimals = decimalsOf(param, style.priceDecimals);
  return decimals === undefined ? Number(value) : printMinimal(value, decimals);
}

/** Changes the named parameters one by one, and keeps each change that is legal. */
export function varyMarket(
  style: MarketStyle,
  market: DrawnMarket,
  names: readonly ParamName[],
): DrawnMarket {
  let varied = market;
  const change = (name: ParamName): boolean => {
    const { file, module }: Param = MARKET_PARAMS[name];
    const path = [module ? 'modules' : 'params', ...file.split('.')];
    const value = drawValue(style, varied.config, name);
    const next = readIfLegal(setPath(varied.file, path, value), {
      ...style,
      version: market.version,
    });
    varied = next ?? varied;
    return next !== undefined;
  };
  // More attempts, since one change can make another legal: `bounds` off needs `penalty` off.
  for (const name of names.filter((name) => !change(name))) if (!change(name)) change(name);
  return varied;
}

export function drawMarket(style: MarketStyle, mechanism: Mechanism, id: string): DrawnMarket {
  const { random, retail, priceDecimals, variety, periodsMs, version } = style;
  const print = (price: bigint): string => printMinimal(price, priceDecimals);
  const prices = { retail: print(retail), feedIn: print((retail * 4n) / 15n) };
  const usual = { id, mechanism, params: hasParam(mechanism, 'retail') ? prices : {} };
  const [periodMs] = random.one(periodsMs);
  const scaled = periodMs && {
    ...usual,
    periodMs,
    offsets: drawOffsets(style, mechanism, periodMs),
    params: { ...prices, readingDeadlineMs: periodMs / random.pick([1, 2, 3]) },
  };
  const market = (scaled && readIfLegal(scaled, style)) || readIfLegal(usual, style);
  if (market === undefined) throw new Error(`The default ${mechanism} market was refused.`);
  const names = PARAM_NAMES.filter((name) => {
    if (!isDrawn(style, name, version)) return false;
    // Switches and lists change which code runs, so they are varied more often than numbers.
    const isNumber = /bigint|number/.test(typeof (defaultOf(mechanism, name, version) ?? 0n));
    const isWindow = name === 'creditWindowMs' || name === 'creditWindowWh';
    const isSwitch = !isNumber || name === 'branchLossPpm' || name === 'minPenaltyPpm';
    const isWanted = isSwitch || isWindow || MARKET_PARAMS[name].kind === 'money';
    return (
      hasParam(mechanism, name) && random.chance(isWanted ? Math.min(0.5, 3 * variety) : variety)
    );
  });
  const varied = varyMarket(style, market, names);
  // These parameters are legal only once residual sharing is on.
  const ofPool = POOL_PARAMS.filter(
    () => varied.config.params.residualSharing && random.chance(0.4),
  );
  return varyMarket(style, varied, ofPool);
}

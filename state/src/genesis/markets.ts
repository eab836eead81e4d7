// A market in the genesis file (parameters 3 and 4), read by the table of core/src/markets.ts. What
// is not named there, or has no meaning in its mechanism, is refused by name, never ignored.
import {
  CHAIN_MECHANISMS,
  decimalsOf,
  DEFAULT_PERIOD_MS,
  defaultOf,
  hasParam,
  MARKET_PARAMS,
  type MarketConfig,
  type MarketParams,
  type Mechanism,
  middlePrice,
  OFFSETS,
  type Param,
  PARAM_NAMES,
  type ParamName,
  POOL_PARAMS,
  topOf,
} from '../../../core/src/markets.js';
import { MAX_MARKETS, MAX_ORDERS_PER_MARKET } from '../../../core/src/limits.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { Layout } from '../../../core/src/sheets.js';
import { parseDecimal } from '../../../core/src/decimal.js';
import { findFirstVersion, supports, type Version } from '../../../core/src/rules.js';
import { checkAuctionWork, readEdges } from './edges.js';
import { Fields } from './fields.js';
import { completeWeeks, readTariffs } from './tariffs.js';
import type { FormatRules } from './formatRules.js';

/** Parameters that files have and a chain cannot vary. */
const FIXED: Readonly<Record<string, string>> = { commitment: 'chain', amountBasis: 'exact' };
/** Parameters of a later version. */
const LATER_PARAMS = ['subsidy'] as const;

/** What a market is read by beside its own text. */
export interface MarketReading {
  readonly rules: FormatRules;
  readonly priceDecimals: number;
  /** Absent: `tree`. */
  readonly layout?: Layout;
}

export function readMarket(value: unknown, path: string, reading: MarketReading): MarketConfig {
  const f = new Fields(value, path, [
    'id',
    'mechanism',
    'periodMs',
    'offsets',
    'params',
    'modules',
  ]);
  const mechanism = mechanismOf(f, reading.rules.version);
  const names = PARAM_NAMES.map((name) => MARKET_PARAMS[name] as Param);
  const tops = (module: boolean): readonly string[] =>
    names.filter((p) => (p.module ?? false) === module).map((p) => topOf(p.file));
  const given = f.object_('params', [...tops(false), ...Object.keys(FIXED), ...LATER_PARAMS]);
  const modules = f.object_('modules', tops(true));
  for (const [name, word] of Object.entries(FIXED))
    if (given.text(name, word) !== word) given.refuse(name, `must be "${word}" on a chain`);
  for (const name of LATER_PARAMS)
    if (given.has(name) && given.raw(name) !== false)
      given.refuse(name, 'not supported in this version');
  const params = readParams({ given, modules, mechanism, ...reading });
  checkAuctionWork(given, params);
  return {
    id: f.text('id'),
    mechanism,
    periodMs: BigInt(f.integer('periodMs', DEFAULT_PERIOD_MS[mechanism])),
    offsets: readOffsets(f, mechanism, reading.rules),
    params,
  };
}

function mechanismOf(f: Fields, version: Version): Mechanism {
  const name = f.text('mechanism');
  const known = CHAIN_MECHANISMS.find((mechanism) => mechanism === name);
  if (known !== undefined && !supports(version, known)) {
    const since = findFirstVersion(known);
    return f.refuse('mechanism', `${name} requires format ${since}, not ${version}`);
  }
  return known ?? f.refuse('mechanism', `${name} is not supported in this version`);
}

function readOffsets(f: Fields, mechanism: Mechanism, rules: FormatRules): readonly bigint[] {
  const offsets = OFFSETS[mechanism];
  const given = f.object_(
    'offsets',
    offsets.map(({ name }) => name),
  );
  return offsets.map(({ name, default: def, isIdle }) => {
    if (isIdle === true && given.has(name)) rules.takeIdle(given, name);
    return BigInt(def < 0 ? given.whole(name, def) : given.integer(name, def));
  });
}

interface Source extends MarketReading {
  readonly given: Fields;
  readonly modules: Fields;
  readonly mechanism: Mechanism;
}

function readParams(source: Source): MarketParams {
  const parts = new Map<string, Fields>();
  const residualSharing = readParam(source, 'residualSharing', parts) === true;
  // With residual sharing, these parameters are read as those of a metered market.
  const pool: Source = { ...source, mechanism: 'metered' };
  const values = PARAM_NAMES.map((name) => {
    const isOfPool = residualSharing && POOL_PARAMS.includes(name);
    if (isOfPool && name === 'netting' && !source.given.has(name)) return [name, false];
    return [name, readParam(isOfPool ? pool : source, name, parts)];
  });
  const read = Object.fromEntries(values) as unknown as MarketParams;
  const params = { ...read, tariffs: completeWeeks(source.given, read) };
  if ((params.price as bigint | undefined) === undefined)
    return { ...params, price: middlePrice(params) };
  // Older formats ignore a `price` beside `tariffs`, and their files must keep their chain ids.
  const { given, rules } = source;
  const isFixed =
    given.has('price') &&
    params.tariffs.length > 0 &&
    !given.has('fixedPrice') &&
    rules.version >= MARKET_PARAMS.fixedPrice.broughtBy;
  return isFixed ? { ...params, fixedPrice: true } : params;
}

/** Fields of an object among the parameters ("wheeling"), with every name that it may have. */
function partOf(given: Fields, top: string, parts: Map<string, Fields>): Fields {
  const read = parts.get(top);
  if (read !== undefined) return read;
  const known = PARAM_NAMES.map((name) => MARKET_PARAMS[name].file)
    .filter((file) => file.startsWith(`${top}.`))
    .map((file) => file.split('.')[1] as string);
  const part = given.object_(top, known);
  parts.set(top, part);
  return part;
}

/** Sheets hold large communities, except where matching takes more than sorting the orders. */
export const takesMostOrders = (mechanism: Mechanism): boolean =>
  hasParam(mechanism, 'maxOrders') && !hasTrait(mechanism, 'checksBranches');

function findDefault({ mechanism, rules, layout }: Source, name: ParamName): Param['default'] {
  if (name === 'maxOrders' && layout === 'sheets' && takesMostOrders(mechanism))
    return MAX_ORDERS_PER_MARKET;
  return defaultOf(mechanism, name, rules.version);
}

function readParam(source: Source, name: ParamName, parts: Map<string, Fields>): unknown {
  const { given, modules, mechanism, priceDecimals, rules } = source;
  const param = MARKET_PARAMS[name] as Param;
  const [top, inner] = param.file.split('.') as [string, string | undefined];
  const whole = param.module ? modules : given;
  const f = inner === undefined ? whole : partOf(whole, top, parts);
  const key = inner ?? top;
  const def = findDefault(source, name);
  if (!f.has(key) && def !== undefined) return def;
  if (!hasParam(mechanism, name)) {
    const isOfPool = POOL_PARAMS.includes(name) && hasParam(mechanism, 'residualSharing');
    const unless = isOfPool ? ' without residualSharing' : '';
    return f.refuse(key, `not a parameter of ${mechanism} markets${unless}`);
  }
  if (!f.has(key) && param.derived !== undefined) return undefined;
  if (f.has(key) && param.broughtBy > rules.version)
    return f.refuse(key, `requires format ${param.broughtBy}, not ${rules.version}`);
  if (param.isIdle === true) rules.takeIdle(f, key);
  if (name === 'coefficientFloorPpm') return readFloor(f);
  const decimals = decimalsOf(param, priceDecimals);
  if (decimals !== undefined) return f.decimal(key, decimals);
  switch (param.kind) {
    case 'flag':
      return f.flag(key, false);
    case 'count':
      return f.integer(key);
    case 'ms':
      return BigInt(f.integer(key));
    case 'edges':
      return readEdges(f, key);
    case 'names':
      return readNames(f, key);
    case 'tariffs':
      return readTariffs(f, key, { priceDecimals, version: rules.version });
    default:
      return f.text(key);
  }
}

/** Ids of markets or energy sources; checkBeside and checkMarket say whether they exist. */
function readNames(f: Fields, key: string): readonly string[] {
  const names = f.list(key, MAX_MARKETS).map(({ value }) => value);
  const isName = (value: unknown): value is string =>
    typeof value === 'string' && /^[a-z][a-z0-9-]{0,31}$/.test(value);
  if (!names.every(isName) || new Set(names).size !== names.length)
    return f.refuse(key, 'expected a list of lower-case ids without duplicates');
  return names;
}

/**
 * Least k in ppm, -1 by default (market-call A4). "null" is for files only: without a floor one
 * wrong declaration could cost more than a household owns.
 */
function readFloor(f: Fields): bigint {
  const text = f.text('coefficientFloor', '-1');
  if (!/^(-[1-9][0-9]{0,5}|0)$/.test(text))
    f.refuse('coefficientFloor', 'expected a whole number from -999999 to 0');
  return parseDecimal(text, { field: 'coefficientFloor', decimals: 6, signed: true });
}

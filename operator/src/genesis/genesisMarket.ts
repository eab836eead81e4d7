// A market, consensus parameters and lines of the genesis file from words of the command line
// (parameters 1 to 3). What each value means and whether it may stand there, readGenesis decides;
// here a word only becomes the kind of JSON that its parameter has.
import { ProtocolError } from '../../../core/src/errors.js';
import {
  CHAIN_MECHANISMS,
  hasParam,
  MARKET_PARAMS,
  type Mechanism,
  OFFSETS,
  type Param,
  PARAM_NAMES,
} from '../../../core/src/markets.js';

/** NAME=VALUE, as often as the option is given. */
export type Settings = readonly (readonly [name: string, value: string])[];

export interface MarketOptions {
  readonly feedIn?: string | undefined;
  readonly retail?: string | undefined;
  readonly mechanism?: string | undefined;
  readonly periodMs?: string;
  readonly param?: Settings;
  readonly module?: Settings;
  readonly offset?: Settings;
}

/** A market as a genesis file has it. */
export interface MarketJson {
  readonly id: string;
  readonly mechanism: Mechanism;
  readonly periodMs?: number;
  readonly offsets?: Readonly<Record<string, number>>;
  readonly params: Readonly<Record<string, unknown>>;
  readonly modules?: Readonly<Record<string, boolean>>;
}

/** For an option that can be given many times. Throws USAGE. */
export const setting =
  (option: string) =>
  (text: string, before: Settings = []): Settings => {
    const at = text.indexOf('=');
    if (at < 1) throw new ProtocolError('USAGE', `${option}: expected NAME=VALUE, not ${text}`);
    const name = text.slice(0, at);
    if (before.some(([other]) => other === name))
      throw new ProtocolError('USAGE', `${option}: ${name} is given twice`);
    return [...before, [name, text.slice(at + 1)]];
  };

/** Every mechanism needs both prices, except one that has its own tariffs and takes neither. */
function readPrices(mechanism: Mechanism, { feedIn, retail }: MarketOptions) {
  const isNeeded = hasParam(mechanism, 'retail');
  for (const [option, price] of [
    ['--feed-in', feedIn],
    ['--retail', retail],
  ]) {
    if (isNeeded && price === undefined)
      throw new ProtocolError('USAGE', `required option '${option} <price>' not specified`);
    if (!isNeeded && price !== undefined)
      throw new ProtocolError('USAGE', `${option}: set prices with busbar sharing tariff instead`);
  }
  return isNeeded ? { feedIn, retail } : {};
}

/** The market with nothing but what the options name. Throws USAGE. */
export function marketJson(id: string, o: MarketOptions): MarketJson {
  const mechanism = known('--mechanism', o.mechanism ?? 'call', CHAIN_MECHANISMS) as Mechanism;
  const offsets = OFFSETS[mechanism].map(({ name }) => name);
  const params: Record<string, unknown> = readPrices(mechanism, o);
  for (const [name, value] of o.param ?? []) put(params, name, paramJson(name, value));
  const modules = (o.module ?? []).map(([name, value]) => [
    known('--module', name, namesOf(true)),
    flag(`--module ${name}`, value),
  ]);
  const given = (o.offset ?? []).map(([name, value]) => [
    known('--offset', name, offsets),
    integerIn(`--offset ${name}`, value),
  ]);
  return {
    id,
    mechanism,
    ...(o.periodMs !== undefined && { periodMs: integerIn('--period-ms', o.periodMs) }),
    ...(given.length > 0 && { offsets: Object.fromEntries(given) }),
    params,
    ...(modules.length > 0 && { modules: Object.fromEntries(modules) }),
  };
}

const namesOf = (module: boolean): readonly string[] =>
  PARAM_NAMES.map((name) => MARKET_PARAMS[name] as Param)
    .filter((param) => (param.module ?? false) === module)
    .map(({ file }) => file);

function known(option: string, name: string, names: readonly string[]): string {
  if (names.includes(name)) return name;
  throw new ProtocolError(
    'USAGE',
    `${option}: unknown name ${name}; expected one of ${names.join(', ')}`,
  );
}

/** "wheeling.c1" stands in an object. */
function put(params: Record<string, unknown>, name: string, value: unknown): void {
  const [top = '', inner] = name.split('.');
  if (inner === undefined) params[top] = value;
  else params[top] = { ...(params[top] as object | undefined), [inner]: value };
}

function paramJson(name: string, value: string): unknown {
  known('--param', name, namesOf(false));
  const option = `--param ${name}`;
  const { kind } = PARAM_NAMES.map((one) => MARKET_PARAMS[one] as Param).find(
    ({ file, module }) => file === name && module !== true,
  ) as Param;
  switch (kind) {
    case 'flag':
      return flag(option, value);
    case 'count':
    case 'ms':
      return integerIn(option, value);
    case 'names':
      return value.split(',');
    case 'edges':
      if (value === 'none') return [];
      if (value.split(',').some((edge) => edge.split(':').length !== 2))
        throw new ProtocolError(
          'USAGE',
          'edges: expected pairs of buses, such as west:mid,mid:east',
        );
      return value.split(',').map((edge) => edge.split(':'));
    case 'tariffs':
      return value.split(',').map(bandJson);
    default:
      return value;
  }
}

/** "04-01/sat-sun/06:00/0.32/0.08"; the season and the weekdays may be left out. */
function bandJson(text: string): object {
  const parts = text.split('/');
  const [from, retail, feedIn] = parts.slice(-3);
  const when = parts.slice(0, -3);
  const days = /^[a-z]/i.test(when.at(-1) ?? '') ? when.pop() : undefined;
  const [season] = when;
  if (parts.length < 3 || when.length > 1)
    throw new ProtocolError(
      'USAGE',
      '--param tariffs: expected [SEASON/][DAYS/]TIME/RETAIL/FEED-IN, such as 06:00/0.32/0.08',
    );
  const optional = { ...(season !== undefined && { season }), ...(days !== undefined && { days }) };
  return { ...optional, from, retail, feedIn };
}

/** Switches of the consensus parameters are the only ones that are no number. */
export const consensusJson = (settings: Settings = []): object =>
  Object.fromEntries(
    settings.map(([name, value]) => [
      name,
      name === 'fallbackProposers' ? flag(`--consensus ${name}`, value) : integerIn(name, value),
    ]),
  );

const SWITCH: Readonly<Record<string, boolean>> = {
  on: true,
  off: false,
  true: true,
  false: false,
};

function flag(option: string, value: string): boolean {
  const is = Object.hasOwn(SWITCH, value) ? SWITCH[value] : undefined;
  if (is === undefined) throw new ProtocolError('USAGE', `${option}: expected on or off`);
  return is;
}

/** Throws USAGE. */
export function integerIn(option: string, text: string): number {
  if (/^(0|-?[1-9][0-9]{0,14})$/.test(text)) return Number(text);
  throw new ProtocolError('USAGE', `${option}: expected a whole number`);
}

// What the owner of a home allows its agent, in plain words: a small JSON document with prices and
// money as people write them. The agent never goes past them, whatever its strategy says.
import { MONEY_MORE, parseDecimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';

export interface Terms {
  /** Never sell to a neighbour below; base units per kWh. undefined: what the grid pays. */
  readonly sellFrom: bigint | undefined;
  /** Never buy of a neighbour above; undefined: what the grid charges. */
  readonly buyUpTo: bigint | undefined;
  /** Buy of green sellers and of the grid alone. */
  readonly onlyGreen: boolean;
  /** Buy of green sellers first; undefined: the owner has never said. */
  readonly preferGreen?: boolean | undefined;
  /** Trade with neighbours and the grid, and not over ties; undefined: the owner has never said. */
  readonly onlyLocal?: boolean | undefined;
  /** Open nothing new; what is open is seen through. */
  readonly paused: boolean;
  /** Money that trading leaves free on the account, base units. */
  readonly reserve: bigint;
}

export const DEFAULT_TERMS: Terms = {
  sellFrom: undefined,
  buyUpTo: undefined,
  onlyGreen: false,
  paused: false,
  reserve: 0n,
};

const NAMES = [...Object.keys(DEFAULT_TERMS), 'preferGreen', 'onlyLocal'];

const refuse = (why: string): never => {
  throw new ProtocolError('FILE_FORMAT', `terms: ${why}`);
};

/** Throws FILE_FORMAT or AMOUNT_GRAMMAR with the name of the field. */
export function parseTerms(json: unknown, priceDecimals: number): Terms {
  if (typeof json !== 'object' || json === null || Array.isArray(json))
    return refuse('expected an object such as {"sellFrom": "0.12", "paused": false}');
  const unknown = Object.keys(json).find((name) => !NAMES.includes(name));
  if (unknown !== undefined) refuse(`unknown field ${unknown}; expected ${NAMES.join(', ')}`);
  const given = json as Readonly<Record<keyof Terms, unknown>>;
  const amount = (name: keyof Terms, decimals: number): bigint | undefined => {
    const value = given[name];
    if (value === undefined || value === null) return undefined;
    const unit = name === 'reserve' ? 'currency' : 'currency per kWh';
    if (typeof value === 'string') return parseDecimal(value, { decimals, field: name, unit });
    return refuse(`${name}: expected an amount in quotes, such as "0.12"`);
  };
  const flag = (name: 'onlyGreen' | 'preferGreen' | 'onlyLocal' | 'paused'): boolean => {
    const value = given[name] ?? false;
    return typeof value === 'boolean' ? value : refuse(`${name}: expected true or false`);
  };
  return {
    sellFrom: amount('sellFrom', priceDecimals),
    buyUpTo: amount('buyUpTo', priceDecimals),
    onlyGreen: flag('onlyGreen'),
    ...(given.preferGreen !== undefined && { preferGreen: flag('preferGreen') }),
    ...(given.onlyLocal !== undefined && { onlyLocal: flag('onlyLocal') }),
    paused: flag('paused'),
    reserve: amount('reserve', priceDecimals + MONEY_MORE) ?? 0n,
  };
}

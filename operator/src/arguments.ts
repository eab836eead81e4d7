// Arguments of commands that go into transactions: ids, delivery periods and amounts, which the
// encoding of a transaction takes for granted.
import {
  MAX_AMOUNT,
  type Money,
  type PeriodIndex,
  type Price,
  type WattHour,
} from '../../core/src/amount.js';
import { fromHex } from '../../core/src/bytes.js';
import {
  type DecimalGrammar,
  MAX_DECIMAL_CHARS,
  parseDecimal,
  printMinimal,
} from '../../core/src/decimal.js';
import { ProtocolError } from '../../core/src/errors.js';
import { asHash, type Hash, ZERO_HASH } from '../../core/src/hash.js';
import type { Side } from '../../core/src/tx.js';
import { ENERGY_DECIMALS, type Scale } from './connection/client.js';

/** Throws USAGE. */
export function idOf(text: string): Hash {
  const bytes = fromHex(text, ZERO_HASH.length);
  if (bytes !== undefined) return asHash(bytes);
  throw new ProtocolError('USAGE', 'expected an id of 64 lower-case hex characters');
}

/** For commands that households type: a decimal comma will do. */
export const pointed = (text: string): string => text.replace(',', '.');

/** The same of money. Throws AMOUNT_GRAMMAR for 1,000: one to some, a thousand to others. */
export function moneyPointed(text: string, field: string): string {
  if (!/^[1-9][0-9]{0,2},[0-9]{3}$/.test(text)) return pointed(text);
  const small = pointed(text).replace(/\.?0+$/, '');
  const why = `"${text}" is ambiguous: write ${text.replace(',', '')} or ${small}`;
  throw new ProtocolError('AMOUNT_GRAMMAR', `${field}: ${why}`, { value: text });
}

/** What a transaction can carry. Throws AMOUNT_GRAMMAR, AMOUNT_RANGE; so do all that follow. */
function amountIn(text: string | undefined, grammar: DecimalGrammar): bigint {
  const value = parseDecimal(text, grammar);
  if (value <= MAX_AMOUNT && value >= -MAX_AMOUNT) return value;
  const most = `${printMinimal(MAX_AMOUNT, grammar.decimals)} ${grammar.unit ?? ''}`.trimEnd();
  throw new ProtocolError('AMOUNT_RANGE', `${grammar.field}: expected at most ${most}`);
}

export function wholeNumber(option: string, text: string): bigint {
  if (/^[0-9]{1,15}$/.test(text)) return BigInt(text);
  throw new ProtocolError('USAGE', `${option}: expected a whole number`);
}

export function wholeOf(text: string | undefined, field: string): bigint {
  if (text === undefined || /^(0|[1-9][0-9]*)$/.test(text))
    return amountIn(text, { field, decimals: 0 });
  const value = text.slice(0, MAX_DECIMAL_CHARS);
  const why = 'expected a whole number, such as 12';
  throw new ProtocolError('AMOUNT_GRAMMAR', `${field}: ${why}`, { value });
}

export const periodIn = (text: string, field = 'period'): PeriodIndex =>
  wholeOf(text, field) as PeriodIndex;

const MAX_COUNT = 0xffff_ffffn;

export function countIn(text: string, field: string): number {
  const value = wholeOf(text, field);
  if (value > MAX_COUNT)
    throw new ProtocolError('AMOUNT_RANGE', `${field}: expected at most ${MAX_COUNT}`);
  return Number(value);
}

/** kW in W. */
export const parsePower = (text: string | undefined, field = 'power'): bigint =>
  amountIn(text, { field, decimals: ENERGY_DECIMALS, unit: 'kW' });

/** kWh in Wh. */
export const energyIn = (text: string | undefined, field = 'energy'): WattHour =>
  amountIn(text, { field, decimals: ENERGY_DECIMALS, unit: 'kWh' }) as WattHour;

/** kWh that may flow either way, in Wh. */
export const flowIn = (text: string, field: string, unit = 'kWh'): bigint =>
  amountIn(text, { field, decimals: ENERGY_DECIMALS, unit, signed: true });

export const priceIn = (text: string | undefined, scale: Scale, field = 'price'): Price =>
  amountIn(text, { field, decimals: scale.price, unit: `${scale.currency} per kWh` }) as Price;

export const moneyIn = (text: string, scale: Scale, field: string): Money =>
  amountIn(text, { field, decimals: scale.money, unit: scale.currency }) as Money;

export const sideOf = (text: string | undefined): Side => {
  if (text === 'sell' || text === 'buy') return text;
  throw new ProtocolError('USAGE', '--side: expected sell or buy');
};

/** A whole number of the command line. Throws USAGE. */
export function wholeOption(name: string, range: { min: number; max: number }) {
  return (text: string): number => {
    const value = Number(text);
    if (/^[0-9]{1,9}$/.test(text) && value >= range.min && value <= range.max) return value;
    throw new ProtocolError(
      'USAGE',
      `${name}: expected a whole number from ${range.min} to ${range.max}`,
    );
  };
}

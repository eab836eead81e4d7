// Currency codes and symbols in a bank statement, and whether one means the currency of the chain.
import { ProtocolError } from '../../../core/src/errors.js';

const CODES: ReadonlySet<string> = new Set(Intl.supportedValuesOf('currency'));
/** Everyday names that `Intl` does not know, in upper case. */
const ALIASES: Readonly<Record<string, readonly string[]>> = {
  EUR: ['EURO', 'EUROS'],
  CNY: ['RMB', '元', '人民币', '人民币元'],
  CHF: ['FR.', 'SFR.'],
};
const ALL_ALIASES: ReadonlySet<string> = new Set(Object.values(ALIASES).flat());

/** The currency of a chain whose genesis file names none. */
const GENESIS_DEFAULT = 'CNY';

const toKey = (text: string): string => text.normalize('NFKC').toUpperCase();

export const isCurrencyCode = (text: string): boolean => CODES.has(text);

/** The currency that a column name states, as in "Betrag (€)" or "Amount CZK". */
export function findCurrencyInName(name: string): string | undefined {
  const parts = name.normalize('NFKC').match(/\p{Sc}|\p{L}+/gu) ?? [];
  const isCurrency = (part: string): boolean =>
    /\p{Sc}/u.test(part) || CODES.has(toKey(part)) || ALL_ALIASES.has(toKey(part));
  return parts.find(isCurrency);
}

function findSymbol(currency: string, currencyDisplay: 'symbol' | 'narrowSymbol'): string {
  const format = new Intl.NumberFormat('en', { style: 'currency', currency, currencyDisplay });
  return format.formatToParts(0).find(({ type }) => type === 'currency')?.value ?? currency;
}

function listSpellings(code: string): readonly string[] {
  const symbols = [findSymbol(code, 'symbol'), findSymbol(code, 'narrowSymbol')];
  return [code, ...symbols, ...(ALIASES[code] ?? [])].map(toKey);
}

/** A test for the currency of the chain. A genesis file may give it any name, such as "points". */
export function createCurrencyTest(ofChain: string): (text: string) => boolean {
  const name = toKey(ofChain);
  const code = CODES.has(name)
    ? name
    : Object.keys(ALIASES).find((one) => listSpellings(one).includes(name));
  const spellings = new Set(code === undefined ? [name] : listSpellings(code));
  return (text) => spellings.has(toKey(text));
}

/** `option` names the bank account's currency where the chain's name is no guide. Throws USAGE. */
export function selectCurrency(ofChain: string, option: string | undefined): string {
  if (option === undefined) return ofChain;
  const [name, code] = [toKey(ofChain), toKey(option)];
  if (!CODES.has(code))
    throw new ProtocolError('USAGE', '--currency: expected an ISO 4217 code, such as EUR');
  if (CODES.has(name) && name !== GENESIS_DEFAULT && code !== name)
    throw new ProtocolError('USAGE', `--currency: this chain uses ${name}; nothing is converted`);
  return code;
}

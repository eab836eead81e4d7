// Structured postal addresses, which SEPA payments need once a bank lies outside the EEA
// (EPC130-08, AT-P005). Within it they are optional, so they stay in the register.
import { getCountrySpecifications } from 'ibantools';
import { toSepaText, transliterate } from '../../../formats/src/bank/sepaText.js';
import { parseAddress, splitAddress } from '../invoicePdf/address.js';

export interface BankAddress {
  /** With the house number. It and the postcode may be empty. */
  readonly street: string;
  readonly postcode: string;
  readonly town: string;
  /** ISO 3166-1 alpha-2. */
  readonly country: string;
}

const EEA_COUNTRIES = new Set(
  `AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IS IT LI LT LU LV MT NL NO PL PT RO SE SI SK
   AX GF GP MF MQ RE YT`.split(/\s+/),
);

export const isInEea = (iban: string): boolean => EEA_COUNTRIES.has(iban.slice(0, 2));

/** Vehicle codes that people still write before a postcode. */
const PREFIXES: Readonly<Record<string, string>> = {
  A: 'AT',
  B: 'BE',
  D: 'DE',
  E: 'ES',
  F: 'FR',
  FL: 'LI',
  I: 'IT',
  L: 'LU',
};
const NAME_LANGUAGES = ['en', 'de', 'fr', 'it', 'nl', 'es', 'zh'];

let countriesByName: ReadonlyMap<string, string> | undefined;

/** By its code or its name. */
export function findCountry(text: string): string | undefined {
  if (countriesByName === undefined) {
    const namers = NAME_LANGUAGES.map((code) => new Intl.DisplayNames(code, { type: 'region' }));
    const entries = Object.keys(getCountrySpecifications()).flatMap((code) =>
      [code, ...namers.map((namer) => namer.of(code) ?? code)].map(
        (name) => [name.toLowerCase(), code] as const,
      ),
    );
    countriesByName = new Map(entries);
  }
  return countriesByName.get(text.trim().toLowerCase());
}

export const transliterateAddress = (address: BankAddress | undefined): BankAddress | undefined =>
  address && {
    ...address,
    street: transliterate(address.street),
    town: transliterate(address.town),
  };

/** A town in a script that is not transliterated would be empty in a bank file. */
export const isUsableAddress = ({ town, country }: BankAddress): boolean =>
  /[A-Za-z]/.test(toSepaText(transliterate(town))) && /^[A-Z]{2}$/.test(country);

/** Reads free text. Undefined if it has no postcode and town, or ends with an unknown country. */
export function readBankAddress(text: string, homeCountry: string): BankAddress | undefined {
  const { lines, postcode, town } = parseAddress(text);
  if (town === '') return undefined;
  const [townLine = '', ...rest] = splitAddress(text).slice(lines.length);
  const [, prefix] = /^([A-Z]{1,2})-/.exec(townLine) ?? [];
  const named = rest.at(-1) ?? (prefix && (PREFIXES[prefix] ?? prefix));
  const country = named === undefined ? homeCountry : (findCountry(named) ?? '');
  const address = { street: lines.at(-1) ?? '', postcode, town, country };
  return isUsableAddress(address) ? address : undefined;
}

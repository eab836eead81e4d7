// Checks of the identifiers in bank files. Each takes its text with blanks and in either case.
import { getCountrySpecifications, isSEPACountry, isValidBIC, isValidIBAN } from 'ibantools';
import { validateCreditorID } from 'sepa';

/** The form in which an IBAN, BIC or creditor identifier is stored. */
export const compactIdentifier = (text: string): string => text.replace(/\s+/g, '').toUpperCase();

/** Checks the country's length and format too. Returns the compact form, or undefined. */
export function readIban(text: string): string | undefined {
  const iban = compactIdentifier(text);
  return isValidIBAN(iban) ? iban : undefined;
}

/** The IBANs in a text, wherever it has spaces or line breaks. */
export function findIbans(text: string): string[] {
  const specifications = getCountrySpecifications();
  const dense = compactIdentifier(text);
  const found = [...dense.matchAll(/[A-Z]{2}(?=\d\d)/g)].flatMap(({ 0: country, index }) => {
    const length = specifications[country]?.chars ?? 0;
    return readIban(dense.slice(index, index + length)) ?? [];
  });
  return [...new Set(found)];
}

/** They joined in 2024 and 2025, and the library's list lacks them. */
const NEW_SEPA_COUNTRIES: readonly string[] = ['AL', 'MD', 'ME', 'MK', 'RS'];

export function isInSepa(iban: string): boolean {
  const country = compactIdentifier(iban).slice(0, 2);
  return isSEPACountry(country) || NEW_SEPA_COUNTRIES.includes(country);
}

export const isBic = (text: string): boolean => isValidBIC(compactIdentifier(text));

/** A SEPA creditor identifier, such as DE98ZZZ09999999999. */
export function isCreditorId(text: string): boolean {
  const id = compactIdentifier(text);
  return /^[A-Z]{2}\d\d[A-Z0-9]{4,31}$/.test(id) && validateCreditorID(id);
}

// Finds the postcode and town in an address that was typed as free text.

export interface PostalAddress {
  /** What stands before the postcode; the last one is the street. */
  readonly lines: readonly string[];
  /** Both are empty where no line looks like "8000 Zürich". */
  readonly postcode: string;
  readonly town: string;
}

const POSTCODE_AND_TOWN = /^(?:[A-Z]{1,2}-)?(\d{4} ?[A-Z]{2}|\d{4,6}|\d{2,4}[- ]\d{2,3}) +(\D.*)$/;

/** An address in one line is split at its commas. */
export const splitAddress = (address: string): string[] =>
  address
    .split(/[\r\n]/.test(address.trim()) ? /[\r\n]+/ : /, /)
    .map((line) => line.trim())
    .filter((line) => line !== '');

export function parseAddress(address: string): PostalAddress {
  const lines = splitAddress(address);
  // The first of several lines is a street even if it begins with a number.
  const place = lines.findLastIndex(
    (line, i) => (i > 0 || lines.length === 1) && POSTCODE_AND_TOWN.test(line),
  );
  const [, postcode = '', town = ''] = POSTCODE_AND_TOWN.exec(lines[place] ?? '') ?? [];
  return { lines: place < 0 ? lines : lines.slice(0, place), postcode, town };
}

// The form in which names are compared.

/** A spreadsheet is typed anew, or sorted by another program. */
export const normaliseName = (text = ''): string =>
  text.normalize('NFKC').toLowerCase().replace(/\s+/g, ' ').trim();

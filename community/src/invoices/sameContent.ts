// Whether a reissue would tell a member anything new.
import { isDeepStrictEqual } from 'node:util';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { encodeSorted } from '../../../bills/src/document/seal.js';

/** The parties, and sums of like lines and VAT, so that a correction counts with its invoice. */
function summarise(documents: readonly BillingDocument[]): Map<string, bigint> {
  const sums = new Map<string, bigint>();
  const add = (amount: bigint, ...facts: unknown[]): void => {
    const key = encodeSorted(facts);
    sums.set(key, (sums.get(key) ?? 0n) + amount);
  };
  for (const { side, language, community, member, lines, vat } of documents) {
    // The member's account is printed only where the document is paid from or to it.
    sums.set(encodeSorted([language, community, { ...member, iban: '' }]), 1n);
    for (const { text, detail, vatPpm, netCents, unit, microUnits } of lines) {
      add(netCents, side, text, detail, vatPpm);
      if (unit === 'kWh') add(microUnits, side, text, detail, unit);
    }
    for (const { ratePpm, vatCents } of vat) add(vatCents, side, ratePpm);
  }
  return new Map([...sums].filter(([, sum]) => sum !== 0n));
}

/** Numbers, dates and what has been paid do not count. */
export const haveSameContent = (
  some: readonly BillingDocument[],
  others: readonly BillingDocument[],
): boolean => isDeepStrictEqual(summarise(some), summarise(others));

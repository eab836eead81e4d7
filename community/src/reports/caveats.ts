// What the books are known to lack. Every report and export of them states it, in the same words
// as the console (docs/operators/reports.md). `billing/caveats.ts` finds it.
import { dayWritten } from '../../../bills/src/statement/dates.js';
import { written } from '../../../bills/src/statement/numbers.js';
import { printFixed } from '../../../core/src/decimal.js';
import { reportsMessages } from '../../../messages/generated/all/reports.js';
import type { Language } from '../../../messages/generated/languages.js';

export interface Caveat {
  readonly kind: keyof (typeof reportsMessages)['en']['caveats'];
  /** Written as 2026-04-30. */
  readonly days?: Readonly<Record<string, string>>;
  readonly cents?: Readonly<Record<string, bigint>>;
  readonly iban?: string;
  /** The members whose own statements carry it; by default all. */
  readonly members?: readonly number[];
}

/** The bank's statements show that the books are wrong, and not merely unfinished. */
export const isDiscrepancy = ({ kind }: Caveat): boolean =>
  kind === 'statementMissing' || kind === 'balanceDiffers';

export function formatCaveats(caveats: readonly Caveat[], language: Language): string[] {
  const formatCents = (cents: bigint): string => written(printFixed(cents, 2), 2, language);
  return caveats.map(({ kind, days = {}, cents = {}, iban }) => {
    const message = reportsMessages[language].caveats[kind];
    const values = Object.fromEntries([
      ['iban', iban],
      ...Object.entries(days).map(([name, day]) => [name, dayWritten(language, day)]),
      ...Object.entries(cents).map(([name, amount]) => [name, formatCents(amount)]),
    ]);
    return typeof message === 'string' ? message : message(values);
  });
}

// The books of the days and the node that the options of a command name.
import { spanWritten } from '../../../bills/src/statement/dates.js';
import { parseDecimal } from '../../../core/src/decimal.js';
import { pointed } from '../../../operator/src/arguments.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { readMeterBook } from '../../../community/src/members/meterBook.js';
import { type JsonOption, printDiagnostic } from '../../../platform/src/print.js';
import type { SpanOptions } from '../../../operator/src/connection/spanOptions.js';
import { type Books, collectBooks } from '../../../community/src/prepaid/collect.js';
import { countForgotten } from '../../../community/src/prepaid/proofs.js';
import { fetchHistory } from '../../../community/src/register/history.js';
import { useAnyRegister } from '../../../community/src/office/anyRegister.js';
import { findSpan } from './span.js';
import { formatCount } from '../../../core/src/plural.js';
import { createProgressPrinter } from '../printing/progress.js';

export interface BooksOptions extends NodeOptions, SpanOptions, JsonOption {}

export async function openBooks(options: BooksOptions) {
  const client = openClient(options);
  const parameters = await client.call('chain_parameters', {});
  const report = createProgressPrinter();
  const onProgress = (done: number, of: number): void =>
    report(`read ${done} of ${formatCount(of, 'home')}`);
  const span = await findSpan(options, parameters);
  const book = readMeterBook(options);
  const books = await collectBooks(client, { parameters, span, book, onProgress });
  // The chain forgets only households that are invoiced.
  if ((await fetchHistory(client)).invoicedMs > 0n) {
    const count = await useAnyRegister(options, async (own) => own && countForgotten(own, books));
    if (count !== 0)
      printDiagnostic(
        `the books lack erased households that the chain has forgotten (${count ?? 'if any'}): ` +
          'add the amounts from their invoices',
      );
  }
  return { client, parameters, books };
}

export function titleOf({ span, isClosed }: Books): string {
  const open = isClosed ? '' : ', as far as it is settled';
  return `${spanWritten('en', span.from, span.to)} (${span.zone})${open}`;
}

/** Parts of a million. Throws AMOUNT_GRAMMAR. */
export const toleranceIn = (text: string): bigint =>
  parseDecimal(pointed(text), { field: '--tolerance', decimals: 4, unit: 'percent' });

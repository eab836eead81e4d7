// The books of the days and the node that the options of a command name.
import { spanWritten } from '../../../bills/src/statement/dates.js';
import { parseDecimal } from '../../../core/src/decimal.js';
import { pointed } from '../../../operator/src/arguments.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { readMeterBook } from '../../../community/src/members/meterBook.js';
import { type JsonOption, printDiagnostic } from '../../../operator/src/print.js';
import { spanOf, type SpanOptions } from '../../../operator/src/connection/spanOptions.js';
import { type Books, collectBooks } from '../../../community/src/prepaid/collect.js';

export interface BooksOptions extends NodeOptions, SpanOptions, JsonOption {}

const PROGRESS_MS = 2000;

export async function openBooks(options: BooksOptions) {
  const client = openClient(options);
  const parameters = await client.call('chain_parameters', {});
  let toldMs = Date.now();
  const onProgress = (done: number, of: number): void => {
    if (Date.now() - toldMs < PROGRESS_MS) return;
    toldMs = Date.now();
    printDiagnostic(`read ${done} of ${of} homes`);
  };
  const span = spanOf(options, parameters);
  return {
    client,
    parameters,
    books: await collectBooks(client, {
      parameters,
      span,
      book: readMeterBook(options),
      onProgress,
    }),
  };
}

export function titleOf({ span, isClosed }: Books): string {
  const open = isClosed ? '' : ', as far as it is settled';
  return `${spanWritten('en', span.from, span.to)} (${span.zone})${open}`;
}

/** Parts of a million. Throws AMOUNT_GRAMMAR. */
export const toleranceIn = (text: string): bigint =>
  parseDecimal(pointed(text), { field: '--tolerance', decimals: 4 });

// Compares a member's download from the grid operator with the invoices on the page, with the
// readers and the comparison of `busbar verify --against`. It runs in the worker.
import { type BillBooks, openBooks } from '../../../bills/src/sharing/books.js';
import { compareBill, type FileSeries } from '../../../bills/src/sharing/compare.js';
import { openPdf } from '../../../community/src/invoicePdf/redraw.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { readContent } from '../../../formats/src/intervals/recognise.js';
import { explainError } from '../../../messages/src/explainedError.js';
import type { DownloadResult, Result, Task } from './results.js';

async function openBills({ invoices = [] }: Task): Promise<Map<number, BillBooks>> {
  const bills = new Map<number, BillBooks>();
  for (const { id, file } of invoices) {
    const opened = await openPdf(new Uint8Array(await file.arrayBuffer()));
    const proof = typeof opened === 'string' ? undefined : opened.inputs.proof;
    if (proof?.kind === 'bill') bills.set(id, openBooks(proof.bill));
  }
  return bills;
}

function compareBills(bills: Map<number, BillBooks>, file: readonly FileSeries[]) {
  return [...bills].flatMap(([id, books]): DownloadResult['comparisons'] => {
    try {
      return [{ id, series: compareBill(books, file) }];
    } catch (error) {
      if (error instanceof ProtocolError && error.code === 'NOT_FOUND') return [];
      throw error;
    }
  });
}

/** Times without an offset are those of the community, or without an invoice the browser's. */
export async function checkDownload(task: Task): Promise<Result> {
  const bills = await openBills(task);
  const [first] = bills.values();
  const timezone = first?.run.zone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;
  const bytes = new Uint8Array(await task.file.arrayBuffer());
  try {
    const { series, notes } = readContent(task.file.name, bytes, { timezone, allowsPlants: true });
    return { kind: 'download', comparisons: compareBills(bills, series), notes };
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    return { kind: 'obstacle', cause: 'otherFile', why: explainError(error) };
  }
}

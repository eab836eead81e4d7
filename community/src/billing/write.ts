// Issued documents as PDF files.
import { join } from 'node:path';
import { makeFolder, writeText } from '../../../formats/src/files/write.js';
import { isDocumentHeld, listHeld } from '../invoices/held.js';
import type { Register } from '../register/database.js';
import { listDocuments, type StoredDocument } from '../invoices/documents.js';
import type { Printable } from '../../../bills/src/document/model.js';
import { openPrinter, type Printer, selectReleasedRun } from './printable.js';
import { writeZip } from './zip.js';
import type { Reader } from '../kinds/kind.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';

export interface PdfFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

const MAX_NAME_CHARS = 40;

/** The end of a PDF's file name. */
export const nameEnding = ({ cancellation }: Printable): string =>
  cancellation === undefined ? '.pdf' : '-cancelled.pdf';

export async function renderFile(printable: Printable): Promise<PdfFile> {
  const { renderPdf } = await import('../invoicePdf/render.js');
  const { number, member } = printable.document;
  const suffix = member.number.replace(/[^A-Za-z0-9-]/g, '_').slice(0, MAX_NAME_CHARS);
  const name = `${number || 'preview'}-${suffix}${nameEnding(printable)}`;
  return { name, bytes: await renderPdf(printable) };
}

export const printDocument = async (printer: Printer, stored: StoredDocument): Promise<PdfFile> =>
  renderFile(await printer.load(stored));

/** Throws NOT_FOUND, and NOT_READY for one that is held. */
export function selectDocument(register: Register, number: string): StoredDocument {
  const [stored] = listDocuments(register, { number, includesHeld: true });
  if (stored === undefined)
    throw new ExplainedError('NOT_FOUND', explain('errors.billing.unknownDocument', { number }));
  if (!isDocumentHeld(register, number)) return stored;
  if (stored.document.run > 0) selectReleasedRun(register, stored.document.run);
  throw new ExplainedError('NOT_READY', explain('errors.billing.documentHeld', { number }));
}

/** Leaves out the documents that the PDF of another one among them shows. */
export function selectOwnPdfs(
  register: Register,
  all: readonly StoredDocument[],
): StoredDocument[] {
  const numbers = new Set(all.map(({ document }) => document.number));
  const sql = 'SELECT shownIn FROM document_letters WHERE document = ?1 AND shownIn != ?1';
  return all.filter(
    ({ document }) =>
      !numbers.has(register.get<{ shownIn: string }>(sql, document.number)?.shownIn ?? ''),
  );
}

async function* printAll(office: Reader, run: number, all: readonly StoredDocument[]) {
  const printer = await openPrinter(office, run);
  // The set would have cancelled documents without those that replace them.
  if (listHeld(office.register).runs.includes(run))
    throw new ExplainedError('NOT_READY', explain('errors.billing.runHeld', { run }));
  for (const [i, stored] of all.entries()) {
    yield { stored, file: await printDocument(printer, stored) };
    office.onProgress?.('writing PDFs', i + 1, all.length);
  }
}

export interface RunFiles {
  readonly run: number;
  readonly files: readonly { number: string; member: string; file: string }[];
}

/** Writes the PDFs of a run, by default of the last. Throws NOT_FOUND, NOT_READY, FILE_FORMAT. */
export async function writeRunFiles(
  office: Reader,
  options: { readonly run?: number | undefined; readonly out: string },
): Promise<RunFiles> {
  const { run } = selectReleasedRun(office.register, options.run);
  const all = listDocuments(office.register, { run });
  makeFolder(options.out);
  const files: RunFiles['files'][number][] = [];
  for await (const { stored, file } of printAll(office, run, all)) {
    const path = join(options.out, file.name);
    writeText(path, file.bytes, { mode: 0o600 });
    files.push({
      number: stored.document.number,
      member: stored.document.member.number,
      file: path,
    });
  }
  return { run, files };
}

interface ZipWish {
  readonly run: number;
  /** Otherwise all documents of the run. */
  readonly numbers?: ReadonlySet<string> | undefined;
  /** Only the PDFs that a mail would carry. */
  readonly asLetters?: boolean | undefined;
}

/** Returns a path, as `writeZip`. Throws NOT_FOUND, NOT_READY. */
export async function zipRun(
  office: Reader,
  { run, numbers, asLetters }: ZipWish,
): Promise<string> {
  const chosen = listDocuments(office.register, { run }).filter(
    ({ document }) => numbers?.has(document.number) ?? true,
  );
  const all = asLetters === true ? selectOwnPdfs(office.register, chosen) : chosen;
  async function* listFiles(): AsyncIterable<PdfFile> {
    for await (const { file } of printAll(office, run, all)) yield file;
  }
  return writeZip(office.register, listFiles());
}

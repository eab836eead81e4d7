// The attachment from which a PDF is drawn again: its document, letter, footer, logo and seal, its
// cancellation, its enclosures and the genesis file. Anybody may have written it, so every field is
// checked and bounded before it is drawn.
import { z } from 'zod';
import {
  type BillingDocument,
  type DocumentLine,
  MAX_EMBEDDED_GENESIS_CHARS,
  type Printable,
} from '../../../bills/src/document/model.js';
import { type Letter, MOVEMENT_KINDS } from '../../../bills/src/document/letter.js';
import { PART_KINDS } from '../../../bills/src/document/plan.js';
import { encodeSorted, readSealProof } from '../../../bills/src/document/seal.js';
import type { DocumentInputs, SealedInputs } from '../../../bills/src/document/verify.js';
import { isBill, readBill } from '../../../bills/src/sharing/bill.js';
import { readStatement } from '../../../bills/src/statement/form.js';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { VAT_STATUSES } from '../../../market/src/sharing/invoice.js';
import { LANGUAGES } from '../../../messages/generated/languages.js';
import { INPUTS_FILE } from './attachments.js';

/** Characters of a document and its footer. Drawing takes about a second for each 50,000. */
const MAX_DOCUMENT_CHARS = 512 * 1024;

/** A field that the model gains does not compile until it is listed here. */
type Fields<Model> = Record<keyof Model, z.ZodType>;

const text = z.string();
const day = z.iso.date();
const integer = text.regex(/^-?\d{1,20}$/).transform(BigInt);
const rate = text.regex(/^\d{1,7}$/).transform(BigInt);
const category = z.enum(['S', 'E', 'AE', 'O']);
const party = { name: text, address: text, country: text, vatId: text, iban: text, mail: text };
const named = z.object({ number: text, date: day });

const basis = z.object({
  fee: text.regex(/^\d{1,9}$/).transform(Number),
  point: text,
  spans: z.array(z.object({ from: day, to: day, cents: integer })),
  billedCents: integer.exactOptional(),
});

const line = z.object({
  text,
  detail: text,
  microUnits: integer,
  unit: z.enum(['kWh', 'day', 'month', 'piece']),
  unitPrice: text.regex(/^\d{1,20}(\.\d{1,20})?$/).exactOptional(),
  netCents: integer,
  vatCategory: category,
  vatPpm: rate,
  source: z.literal('fees').exactOptional(),
  basis: basis.exactOptional(),
} satisfies Fields<DocumentLine>);

const means = z.enum(['debit', 'transfer', 'payout', 'none']);
const payment = z.object({
  means,
  reference: text,
  mandate: text,
  mandateDate: text,
  offsetCents: integer.exactOptional(),
  total: z.object({ cents: integer, means, mandate: text }).exactOptional(),
} satisfies Fields<BillingDocument['payment']>);

const document = z.object({
  number: text.min(1),
  run: text.regex(/^\d{1,9}$/).transform(Number),
  side: z.enum(['charges', 'credits']),
  source: z.literal('fees').exactOptional(),
  corrects: z.array(named),
  cancels: named.exactOptional(),
  replaces: z.array(named).exactOptional(),
  reason: text.exactOptional(),
  date: day,
  dueDate: day,
  from: day,
  to: day,
  language: z.enum(LANGUAGES),
  currency: text,
  community: z.object({
    ...party,
    creditorId: text,
    holder: text.exactOptional(),
    isSmallBusiness: z.literal(true).exactOptional(),
  } satisfies Fields<BillingDocument['community']>),
  member: z.object({ ...party, number: text, vat: z.enum(VAT_STATUSES) } satisfies Fields<
    BillingDocument['member']
  >),
  lines: z.array(line),
  vat: z.array(z.object({ category, ratePpm: rate, netCents: integer, vatCents: integer })),
  netCents: integer,
  grossCents: integer,
  prepaidCents: integer,
  dueCents: integer,
  arrearsCents: integer,
  payment,
  savingCents: integer.exactOptional(),
  remarks: z.array(text),
} satisfies Fields<BillingDocument>);

const letter = z.strictObject({
  date: day,
  balanceCents: integer,
  parts: z.array(z.strictObject({ kind: z.enum(PART_KINDS), cents: integer, date: day })),
  reference: text.exactOptional(),
  statementDate: day.exactOptional(),
  documents: z.array(z.strictObject({ number: text, cents: integer, shownIn: text })),
  previousCents: integer,
  movements: z.array(z.strictObject({ kind: z.enum(MOVEMENT_KINDS), cents: integer, date: day })),
  account: z.strictObject({ iban: text, mandate: text, mandateDate: day.or(z.literal('')) }),
} satisfies Fields<Letter>);

const sealed = z.strictObject({
  document,
  letter: letter.optional(),
  footer: text,
  logo: text.optional(),
  seal: z.unknown().optional(),
});

const enclosure = sealed
  .omit({ letter: true, logo: true })
  .extend({ proof: z.string().optional() });

const inputs = sealed.extend({
  enclosed: z.array(enclosure).optional(),
  genesis: text.max(MAX_EMBEDDED_GENESIS_CHARS).optional(),
  cancellation: sealed.optional(),
});

const formatSealed = (given: Omit<SealedInputs, 'json'>): object => ({
  document: given.document,
  letter: given.letter,
  footer: given.footer,
  logo: given.logo && toHex(given.logo),
  seal: given.seal,
});

export const formatProof = (proof: Printable['proof']): string | undefined =>
  proof && JSON.stringify(proof.kind === 'bill' ? proof.bill : proof.statement);

export function formatInputs(given: Omit<Printable, 'days'>): string {
  const cancellation = given.cancellation && formatSealed(given.cancellation);
  const enclosed = given.enclosed?.map(({ document, footer, seal, proof }) => ({
    ...formatSealed({ document, footer, seal }),
    proof: formatProof(proof),
  }));
  return encodeSorted({ ...formatSealed(given), genesis: given.genesis, cancellation, enclosed });
}

const PNG_HEADER = 8;
const OPAQUE_RGB = [8, 2, 0, 0, 0].join();

/** Whether it is a picture as `prepareLogo` makes one, which PDFKit copies without decoding it. */
function isPreparedLogo(bytes: Uint8Array): boolean {
  if (bytes[0] === 0xff && bytes[1] === 0xd8) return true;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const chunks: string[] = [];
  let at = PNG_HEADER;
  for (; at + 8 <= bytes.length; at += 12 + view.getUint32(at))
    chunks.push(String.fromCharCode(...bytes.subarray(at + 4, at + 8)));
  const isPlain = at === bytes.length && /^IHDR(,IDAT)+,IEND$/.test(chunks.join());
  return isPlain && bytes.subarray(24, 29).join() === OPAQUE_RGB;
}

function refuse(field: string): never {
  const why = `${INPUTS_FILE}: ${field} is damaged; ask for a new copy`;
  throw new ProtocolError('FILE_FORMAT', why, { field });
}

function parseJson(given: string, field: string): unknown {
  try {
    const json: unknown = JSON.parse(given);
    // This also fails for a value that is nested too deeply to be hashed.
    encodeSorted(json);
    return json;
  } catch {
    return refuse(field);
  }
}

function readProof(given: string): Printable['proof'] {
  const json = parseJson(given, 'the proof');
  if (isBill(json)) return { kind: 'bill', bill: readBill(json) };
  return { kind: 'statement', statement: readStatement(json) };
}

function checkLength(characters: number): void {
  if (characters > MAX_DOCUMENT_CHARS)
    throw new ProtocolError('TOO_LARGE', `${INPUTS_FILE}: over ${MAX_DOCUMENT_CHARS} characters`);
}

function readSealed(data: z.infer<typeof sealed>, raw: unknown): SealedInputs {
  const json = (raw as { document: unknown }).document;
  checkLength(JSON.stringify(json).length + data.footer.length);
  const logo = data.logo === undefined ? undefined : (fromHex(data.logo) ?? refuse('logo'));
  if (logo !== undefined && !isPreparedLogo(logo)) refuse('logo');
  return {
    json,
    document: data.document,
    letter: data.letter,
    footer: data.footer,
    logo,
    seal: data.seal === undefined ? undefined : readSealProof(data.seal),
  };
}

export interface PdfInputs extends DocumentInputs {
  /** Each has the letter and the logo of the PDF's own document. */
  readonly enclosed: readonly DocumentInputs[];
}

/** Throws FILE_FORMAT and TOO_LARGE. */
export function readInputs(given: string, proof: string | undefined): PdfInputs {
  const raw = parseJson(given, 'the document');
  const { data, error } = inputs.safeParse(raw);
  if (data === undefined) return refuse(error?.issues[0]?.path.join('.') || 'the document');
  const { cancellation, enclosed = [] } = raw as { cancellation: unknown; enclosed?: unknown[] };
  const own = readSealed(data, raw);
  checkLength(encodeSorted([own.letter, data.enclosed?.map((one) => one.document)]).length);
  return {
    ...own,
    enclosed: (data.enclosed ?? []).map((one, i) => ({
      ...readSealed(one, enclosed[i]),
      letter: own.letter,
      logo: own.logo,
      proof: one.proof === undefined ? undefined : readProof(one.proof),
    })),
    genesis: data.genesis,
    cancellation: data.cancellation && readSealed(data.cancellation, cancellation),
    proof: proof === undefined ? undefined : readProof(proof),
  };
}

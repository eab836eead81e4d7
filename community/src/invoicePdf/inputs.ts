// The attachment from which a PDF is drawn again: its document, footer, logo and seal, its
// cancellation and the genesis file. Anybody may have written it, so every field is checked and
// bounded before it is drawn.
import { z } from 'zod';
import {
  type BillingDocument,
  type DocumentLine,
  MAX_EMBEDDED_GENESIS_CHARS,
  type Printable,
} from '../../../bills/src/document/model.js';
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
  community: z.object({ ...party, creditorId: text, holder: text.exactOptional() } satisfies Fields<
    BillingDocument['community']
  >),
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

const sealed = z.strictObject({
  document,
  footer: text,
  logo: text.optional(),
  seal: z.unknown().optional(),
});

const inputs = sealed.extend({
  genesis: text.max(MAX_EMBEDDED_GENESIS_CHARS).optional(),
  cancellation: sealed.optional(),
});

const formatSealed = ({ document, footer, logo, seal }: Omit<SealedInputs, 'json'>): object => ({
  document,
  footer,
  logo: logo && toHex(logo),
  seal,
});

export function formatInputs(given: Omit<Printable, 'days'>): string {
  const cancellation = given.cancellation && formatSealed(given.cancellation);
  return encodeSorted({ ...formatSealed(given), genesis: given.genesis, cancellation });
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

function readSealed(data: z.infer<typeof sealed>, raw: unknown): SealedInputs {
  const json = (raw as { document: unknown }).document;
  if (JSON.stringify(json).length + data.footer.length > MAX_DOCUMENT_CHARS)
    throw new ProtocolError('TOO_LARGE', `${INPUTS_FILE}: over ${MAX_DOCUMENT_CHARS} characters`);
  const logo = data.logo === undefined ? undefined : (fromHex(data.logo) ?? refuse('logo'));
  if (logo !== undefined && !isPreparedLogo(logo)) refuse('logo');
  return {
    json,
    document: data.document,
    footer: data.footer,
    logo,
    seal: data.seal === undefined ? undefined : readSealProof(data.seal),
  };
}

/** Throws FILE_FORMAT and TOO_LARGE. */
export function readInputs(given: string, proof: string | undefined): DocumentInputs {
  const raw = parseJson(given, 'the document');
  const { data, error } = inputs.safeParse(raw);
  if (data === undefined) return refuse(error?.issues[0]?.path.join('.') || 'the document');
  const { cancellation } = raw as { cancellation: unknown };
  return {
    ...readSealed(data, raw),
    genesis: data.genesis,
    cancellation: data.cancellation && readSealed(data.cancellation, cancellation),
    proof: proof === undefined ? undefined : readProof(proof),
  };
}

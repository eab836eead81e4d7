// The files of a mail, also those in forwarded mails and in a signed envelope. The outer mail's
// sender answers for all of them, so no inner sender or signature is checked.
import type { Attachment } from 'postal-mime';
import { ProtocolError } from '../../../core/src/errors.js';
import type { DataFile } from '../../../formats/src/intervals/read.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { MAX_ATTACHMENTS, MAX_DELIVERY_BYTES, MAX_MAIL_DEPTH } from './limits.js';
import type { DeliveredFile } from './source.js';

const BOUNCE_HEADERS = new Map([
  ['content-type', /^multipart\/report/i],
  ['return-path', /^<\s*>$/],
  ['auto-submitted', /^auto-replied/i],
  ['from', /\b(mailer-daemon|postmaster)@/i],
]);
const REPORT_PART = /^(message\/.*-(status|notification)|text\/rfc822-headers)$/;

/** The type of an envelope (RFC 5652) follows its tag and length: 2 is signed, and 3 encrypted. */
const ENVELOPE = /^30(..){1,5}06092a864886f70d0107(0[23])|^30(..){1,5}060b2a864886f70d0109100117/;
/** The decoder may add a line break to a part that breaks off, or garble its last bytes. */
const TAIL_BYTES = 3;
const TNEF = '789f3e22';
const OLD_OFFICE = 'd0cf11e0';
const PGP = '-----BEGIN PGP MESSAGE';
/** For a part without a name. */
const ENDINGS: Readonly<Record<string, string>> = {
  'application/pdf': '.pdf',
  'application/pgp-signature': '.sig',
  'application/pgp-encrypted': '.sig',
  'application/pkcs7-signature': '.p7s',
  'application/x-pkcs7-signature': '.p7s',
  'text/calendar': '.ics',
  'text/html': '.html',
  'text/vcard': '.vcf',
  'message/rfc822': '.eml',
};

const readStart = (bytes: Uint8Array, encoding: BufferEncoding): string =>
  Buffer.from(bytes.subarray(0, 32)).toString(encoding);

const isSigned = (bytes: Uint8Array): boolean =>
  ENVELOPE.exec(readStart(bytes, 'hex'))?.[2] === '02';

/** Why a file that wraps others is not opened; undefined for any other file. */
export function recogniseWrapper({ name, bytes }: DataFile): Explanation | undefined {
  const start = readStart(bytes, 'hex');
  if (start.startsWith(TNEF) || (start.startsWith(OLD_OFFICE) && /\.msg$/i.test(name)))
    return explain('errors.inbox.outlookFormat');
  if ((ENVELOPE.test(start) && !isSigned(bytes)) || readStart(bytes, 'latin1').startsWith(PGP))
    return explain('errors.inbox.encrypted');
  return /\.(eml|p7m)$/i.test(name) ? explain('errors.inbox.savedMail') : undefined;
}

interface MimeNode {
  readonly contentType: { readonly parsed: { readonly params: { readonly name?: string } } };
  readonly contentDisposition: {
    readonly parsed: { readonly params: { readonly filename?: string } };
  };
}

async function parseMail(bytes: Uint8Array) {
  const { default: PostalMime } = await import('postal-mime');
  const parser = new PostalMime({ forceRfc822Attachments: true });
  // The library takes plain text for the letter even if it has a file name (RFC 2183, 2.3), and has
  // no option against that. A test fails if this method is renamed.
  const open = parser as unknown as { isInlineTextNode(node: MimeNode): boolean };
  const isText = open.isInlineTextNode.bind(parser);
  open.isInlineTextNode = (node) =>
    isText(node) &&
    !(node.contentDisposition.parsed.params.filename || node.contentType.parsed.params.name);
  return parser.parse(bytes).catch(() => {
    throw new ExplainedError('FILE_FORMAT', explain('errors.inbox.mailDamaged'));
  });
}

/** The content of SignedData (RFC 5652, 5.1). Undefined for a signature that stands beside it. */
async function openEnvelope(bytes: Uint8Array): Promise<Uint8Array | undefined> {
  const { Constructed, OctetString, fromBER } = await import('asn1js');
  // Outlook divides the content into pieces of a thousand bytes.
  const limits = { maxContentLength: MAX_DELIVERY_BYTES, maxNodes: MAX_DELIVERY_BYTES / 500 };
  let node: unknown = fromBER(new Uint8Array(bytes), { ...limits, parseEmbedded: false }).result;
  for (const index of [1, 0, 2, 1, 0])
    node = node instanceof Constructed ? node.valueBlock.value[index] : undefined;
  return node instanceof OctetString ? new Uint8Array(node.getValue()) : undefined;
}

function nameFile({ filename, mimeType }: Attachment): string {
  const ending = /^image\/(\w+)/.exec(mimeType)?.[1]?.replace(/^/, '.') ?? ENDINGS[mimeType] ?? '';
  return filename?.replace(/^.*[/\\]/s, '') || `attachment${ending}`;
}

/** Whether a mail in parts breaks off inside one. Some programs misspell the closing boundary. */
function breaksOff(bytes: Uint8Array, type: string, last: Uint8Array): boolean {
  const boundary = /^multipart\/.*?boundary="?([^";]+)/is.exec(type)?.[1]?.trim();
  if (boundary === undefined || last.length === 0) return false;
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const at = text.lastIndexOf(`\n--${boundary}`);
  const rest = text.subarray(at + `\n--${boundary}`.length).toString('latin1');
  return at >= 0 && !/^(--|\s*$)/.test(rest);
}

/**
 * Whether a server has answered a mail by itself (RFC 3834, 6522). Anybody can make an allowed
 * domain return a mail, so what it encloses is not that domain's word.
 */
const isBounce = (headers: readonly { key: string; value: string }[]): boolean =>
  headers.some(({ key, value }) => BOUNCE_HEADERS.get(key)?.test(value));

/** Adds to `files`. Throws FILE_FORMAT, TOO_LARGE. */
async function collectFiles(files: DeliveredFile[], mail: Uint8Array, depth: number) {
  if (depth > MAX_MAIL_DEPTH)
    throw new ExplainedError('TOO_LARGE', explain('errors.inbox.mailDamaged'));
  const { attachments, headers } = await parseMail(mail);
  const type = headers.find(({ key }) => key === 'content-type')?.value ?? '';
  for (const attachment of attachments) {
    const [name, bytes] = [nameFile(attachment), new Uint8Array(attachment.content as ArrayBuffer)];
    const signed = isSigned(bytes) ? await openEnvelope(bytes) : undefined;
    const isMail = /^message\/(rfc822|global)$/.test(attachment.mimeType) || /\.eml$/i.test(name);
    if ((isMail || REPORT_PART.test(attachment.mimeType)) && isBounce(headers))
      files.push({ name, unneeded: explain('errors.inbox.bounce') });
    else if (attachment === attachments.at(-1) && breaksOff(mail, type, bytes)) {
      const error = new ExplainedError('FILE_FORMAT', explain('errors.inbox.mailCut'));
      files.push({ name, error, start: bytes.subarray(0, -TAIL_BYTES) });
    } else if (signed && /\..+\.p7m$/i.test(name))
      files.push({ name: name.replace(/\.p7m$/i, ''), bytes: signed });
    else if (signed || isMail)
      await collectInner(files, { name, bytes: signed ?? bytes }, depth + 1);
    else files.push({ name, bytes });
    if (files.length > MAX_ATTACHMENTS) return;
  }
}

/** A mail that cannot be read is listed in place of its files. */
async function collectInner(files: DeliveredFile[], { name, bytes }: DataFile, depth: number) {
  try {
    await collectFiles(files, bytes, depth);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    files.push({ name, error });
  }
}

/** Never empty. `mail.name` names what is said about the mail as a whole. */
export async function listMailFiles(mail: DataFile): Promise<DeliveredFile[]> {
  const [{ name }, files]: [DataFile, DeliveredFile[]] = [mail, []];
  await collectInner(files, mail, 0);
  if (files.length === 0) return [{ name, unneeded: explain('errors.inbox.noAttachment') }];
  if (files.length <= MAX_ATTACHMENTS) return files;
  const why = explain('errors.inbox.tooManyAttachments', { max: MAX_ATTACHMENTS });
  return [{ name, error: new ExplainedError('TOO_LARGE', why) }];
}

// Trust in a server whose certificate no public authority has signed: the setting `certificateFile`
// of mail, MQTT and meters, and the words for a certificate that was refused.
import { X509Certificate } from 'node:crypto';
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { type ConnectionOptions, checkServerIdentity } from 'node:tls';
import { ProtocolError } from '../../../core/src/errors.js';
import { readBoundedFile } from '../../../platform/src/textFile.js';

const MAX_CERTIFICATE_FILE_BYTES = 1_048_576;
const PEM_BLOCK = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

export type Trust = Pick<ConnectionOptions, 'ca' | 'checkServerIdentity'> & {
  readonly allowPartialTrustChain?: boolean;
};

/** Throws FILE_FORMAT. */
export function readCertificates(path: string): readonly X509Certificate[] {
  const refuse = (why: string): ProtocolError =>
    new ProtocolError(
      'FILE_FORMAT',
      `${path}: ${why}; expected the certificate of the server or of its authority, in PEM or DER`,
      { path },
    );
  try {
    const stats = statSync(path);
    if (!stats.isFile() || stats.size > MAX_CERTIFICATE_FILE_BYTES)
      throw refuse(`not a regular file of at most ${MAX_CERTIFICATE_FILE_BYTES} bytes`);
    const bytes = readBoundedFile(path, MAX_CERTIFICATE_FILE_BYTES);
    const blocks = bytes.toString('latin1').match(PEM_BLOCK) ?? [bytes];
    return blocks.map((block) => new X509Certificate(block));
  } catch (error) {
    if (error instanceof ProtocolError) throw error;
    const { syscall, code } = error as NodeJS.ErrnoException;
    throw refuse(syscall === undefined ? 'no certificate found' : `cannot be read (${code})`);
  }
}

/**
 * Returns TLS options that trust the certificates in `file` and no others; without a file, the
 * public authorities. A server that shows one of these very certificates may have any name, since
 * devices rarely know their address. Throws FILE_FORMAT.
 */
export function readTrust(dir: string, file: string | undefined): Trust {
  if (file === undefined) return {};
  const certificates = readCertificates(resolve(dir, file));
  return {
    ca: certificates.map(String),
    allowPartialTrustChain: true,
    checkServerIdentity: (host, shown) =>
      certificates.some(({ raw }) => raw.equals(shown.raw))
        ? undefined
        : checkServerIdentity(host, shown),
  };
}

/** Nodemailer replaces the code of a TLS error, so only OpenSSL's words identify it. */
const UNTRUSTED = /self.signed certificate|unable to (verify the first|get (local )?issuer) cert/i;
const MISNAMED = /does not match certificate's altnames/i;
const OUT_OF_DATE = /certificate (has expired|is not yet valid)/i;

/** Explains why a certificate was refused, with `remedy` if trust would help; else undefined. */
export function explainCertificate(error: unknown, remedy: string): string | undefined {
  const text = error instanceof Error ? error.message : '';
  if (UNTRUSTED.test(text))
    return `the server's certificate is self-signed or from an unknown authority: ${remedy}`;
  if (MISNAMED.test(text))
    return `the server's certificate is for another name: use that name, or ${remedy}`;
  if (OUT_OF_DATE.test(text))
    return "the server's certificate has expired or is not yet valid: renew it, or set the clock";
  return undefined;
}

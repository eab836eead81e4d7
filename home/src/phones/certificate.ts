// The certificate by which phones know this home again. No authority has signed it, so a browser
// warns; what it says of the certificate can be compared with what the home says (decision 0031).
import { createHash, createPrivateKey, randomBytes, webcrypto, X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { present } from '../../../core/src/assert.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { readIfThere, writeDurably } from '../folder/durable.js';

export interface Identity {
  /** PEM. */
  readonly key: string;
  readonly cert: string;
}

/** iOS takes none that is valid for more than 825 days. */
const VALID_DAYS = 820;
const RENEW_DAYS = 30;
/** The clock of a phone may be behind. */
const EARLIER_DAYS = 1;
const SIGNED = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };

/** Nothing in it says whose home it is: whoever is on the network may read it. */
async function make(names: readonly string[], nowMs: number): Promise<string> {
  // Needed once in two years, and the library wants reflection before it is loaded.
  await import('reflect-metadata');
  const x509 = await import('@peculiar/x509');
  const keys = (await webcrypto.subtle.generateKey(SIGNED, true, [
    'sign',
    'verify',
  ])) as webcrypto.CryptoKeyPair;
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    // A first bit of 0 keeps the number positive.
    serialNumber: `01${randomBytes(15).toString('hex')}`,
    name: 'CN=Busbar',
    notBefore: new Date(nowMs - EARLIER_DAYS * DAY_MS),
    notAfter: new Date(nowMs + (VALID_DAYS - EARLIER_DAYS) * DAY_MS),
    signingAlgorithm: SIGNED,
    keys,
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
      new x509.SubjectAlternativeNameExtension(
        names.map((value) => ({ type: isIP(value) === 0 ? 'dns' : 'ip', value })),
      ),
    ],
  });
  const secret = await webcrypto.subtle.exportKey('pkcs8', keys.privateKey);
  return `${x509.PemConverter.encode(secret, 'PRIVATE KEY')}\n${certificate.toString('pem')}\n`;
}

const holds = (names: readonly string[], certificate: X509Certificate): boolean =>
  names.every((name) =>
    isIP(name) === 0 ? certificate.checkHost(name) !== undefined : certificate.checkIP(name),
  );

const CERTIFICATE = '-----BEGIN CERTIFICATE-----';

/** undefined: there is none. */
function identityIn(text: string): Identity | undefined {
  const start = text.indexOf(CERTIFICATE);
  return start === -1 ? undefined : { key: text.slice(0, start), cert: text.slice(start) };
}

const isCurrent = ({ validFrom, validTo }: X509Certificate, nowMs: number): boolean =>
  Date.parse(validFrom) <= nowMs && Date.parse(validTo) > nowMs + RENEW_DAYS * DAY_MS;

/** Whether it lasts a while, and is for these names. */
function isGood({ key, cert }: Identity, names: readonly string[], nowMs: number): boolean {
  try {
    const certificate = new X509Certificate(cert);
    return (
      isCurrent(certificate, nowMs) &&
      holds(names, certificate) &&
      certificate.checkPrivateKey(createPrivateKey(key))
    );
  } catch {
    // The file is damaged.
    return false;
  }
}

/** Says how its dates conflict with the clock; undefined if they do not, or it is damaged. */
function describeDates({ cert }: Identity, nowMs: number): string | undefined {
  const formatDay = (time: string | number): string => new Date(time).toISOString().slice(0, 10);
  try {
    const certificate = new X509Certificate(cert);
    if (isCurrent(certificate, nowMs)) return undefined;
    const span = `from ${formatDay(certificate.validFrom)} to ${formatDay(certificate.validTo)}`;
    return `was valid ${span}, and this machine's date is ${formatDay(nowMs)}`;
  } catch {
    return undefined;
  }
}

export interface IdentityOptions {
  /** Of this computer at home: a new certificate is for all of them. */
  readonly names: readonly string[];
  /** Whether one that lacks a name of them does: phones know the home by it. */
  readonly isKnown?: boolean;
  /** The names that even a known certificate must have. */
  readonly required?: readonly string[];
  readonly nowMs: number;
  /** Gets the reason and the new fingerprint, for the log. */
  readonly onReplaced?: (details: string) => void;
}

/** The one in the file, or a new one. Throws STORE_WRITE. */
export async function identityFor(
  path: string,
  { names, isKnown = false, required = [], nowMs, onReplaced }: IdentityOptions,
): Promise<Identity> {
  const found = identityIn(readIfThere(path) ?? '');
  const isUsable = (one: Identity): boolean => isGood(one, isKnown ? required : names, nowMs);
  if (found !== undefined && isUsable(found)) return found;
  const dates = found && describeDates(found, nowMs);
  // A machine may boot with a wrong date every time. Once its clock is right, it returns to the
  // certificate that browsers and programs know.
  const previousPath = `${path}.previous`;
  const previous = dates === undefined ? undefined : identityIn(readIfThere(previousPath) ?? '');
  const next =
    previous !== undefined && isUsable(previous)
      ? previous
      : present(identityIn(await make(names, nowMs)), 'it was just made');
  writeDurably(path, next.key + next.cert);
  if (found === undefined) return next;
  if (dates !== undefined) writeDurably(previousPath, found.key + found.cert);
  onReplaced?.(
    `the old one ${dates ?? 'lacked a name or was damaged'}. ` +
      `The new SHA-256 fingerprint begins with ${fingerprintOf(next)}`,
  );
  return next;
}

/** The clock may be corrected at any moment, and nothing announces that. */
const CHECK_EVERY_MS = 3000;
const RETRY_MS = HOUR_MS;

interface WatchOptions {
  readonly read: () => Identity;
  readonly now: () => number;
  readonly renew: () => Promise<unknown>;
  readonly onError: (error: unknown) => void;
}

/** Calls `renew` whenever the certificate in use is not valid yet, or is near or past its end. */
export function watchCertificate({ read, now, renew, onError }: WatchOptions): NodeJS.Timeout {
  let pausedUntilMs = 0;
  return setInterval(() => {
    if (performance.now() < pausedUntilMs || describeDates(read(), now()) === undefined) return;
    pausedUntilMs = performance.now() + RETRY_MS;
    renew().then(() => {
      pausedUntilMs = 0;
    }, onError);
  }, CHECK_EVERY_MS);
}

/** Enough that nobody finds another certificate that begins so. */
const SHOWN_BYTES = 8;

/** How its SHA-256 fingerprint begins, as browsers write it: "3F 2A 91 ...". */
export const fingerprintOf = ({ cert }: Identity): string =>
  createHash('sha256')
    .update(new X509Certificate(cert).raw)
    .digest('hex')
    .slice(0, 2 * SHOWN_BYTES)
    .toUpperCase()
    .replace(/..(?=.)/g, '$& ');

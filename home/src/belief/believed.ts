// What the home believes of the chain, on its disk: the newest header that it verified, with the
// set after it. From there it goes on, after a moment or after weeks.
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { decodeHeader, type Header, headerHash } from '../../../core/src/header.js';
import type { AccountId, PublicKey } from '../../../core/src/ids.js';
import type { TrustedHeader } from '../../../light/src/believe.js';
import type { Hop } from '../../../light/src/follow.js';
import type { BlockId } from '../../../light/src/history.js';
import { formatBlockIds, parseBlockIds } from '../../../client/src/verify/follower.js';
import { readJsonIfThere, writeJsonDurably } from '../folder/durable.js';

export interface Believed {
  /** To go on from. */
  readonly trusted: TrustedHeader;
  readonly header: Header;
  readonly headerBytes: Uint8Array;
  readonly certificateBytes: Uint8Array;
  /** Absent after a restart. */
  readonly hop?: Hop;
  /** Earlier headers that no node has proved to be in its history. */
  readonly unproved?: readonly BlockId[];
  /** The oldest of those as it was signed, which proves a fork that comes to light later. */
  readonly oldest?: Signed | undefined;
}

export type Signed = Pick<Believed, 'header' | 'headerBytes' | 'certificateBytes'>;

interface Stored {
  readonly header: string;
  readonly certificate: string;
  readonly nextSet: readonly { readonly id: string; readonly publicKey: string }[];
  readonly unproved?: readonly string[];
  readonly oldest?: Pick<Stored, 'header' | 'certificate'>;
}

export const formatSigned = ({ headerBytes, certificateBytes }: Signed) => ({
  header: toHex(headerBytes),
  certificate: toHex(certificateBytes),
});

function parseSigned(stored: Partial<Stored>): Signed | undefined {
  const headerBytes = fromHex(stored.header ?? '');
  const certificateBytes = fromHex(stored.certificate ?? '');
  const header = headerBytes && decodeHeader(headerBytes);
  return header && headerBytes && certificateBytes && { header, headerBytes, certificateBytes };
}

export function keepBelieved(path: string, believed: Believed): void {
  const { trusted, oldest, unproved = [] } = believed;
  const stored: Stored = {
    ...formatSigned(believed),
    nextSet: trusted.nextSet.map(({ id, publicKey }) => ({
      id: toHex(id),
      publicKey: toHex(publicKey),
    })),
    ...(unproved.length > 0 && { unproved: formatBlockIds(unproved) }),
    ...(oldest && { oldest: formatSigned(oldest) }),
  };
  writeJsonDurably(path, stored);
}

/** undefined: nothing was believed yet. Throws STORE_DAMAGED. */
export function readBelieved(path: string): Believed | undefined {
  const stored = readJsonIfThere(path) as Partial<Stored> | undefined;
  if (stored === undefined) return undefined;
  const signed = parseSigned(stored);
  const nextSet = (stored.nextSet ?? []).map(({ id, publicKey }) => ({
    id: fromHex(id, 20) as AccountId | undefined,
    publicKey: fromHex(publicKey, 32) as PublicKey | undefined,
  }));
  const isWhole = nextSet.every(({ id, publicKey }) => id !== undefined && publicKey !== undefined);
  if (signed === undefined || !isWhole)
    throw new ProtocolError(
      'STORE_DAMAGED',
      `${path} is damaged: delete it, and the home will verify the chain again from its checkpoint`,
      { path },
    );
  const { height, time } = signed.header;
  const trusted = {
    height,
    time,
    hash: headerHash(signed.headerBytes),
    nextSet: nextSet as TrustedHeader['nextSet'],
  };
  return {
    trusted,
    ...signed,
    unproved: parseBlockIds(stored.unproved),
    oldest: parseSigned(stored.oldest ?? {}),
  };
}

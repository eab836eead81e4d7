// Whom a new node believes the header of a snapshot: the validators of its genesis file, as a light
// client does (light-clients 3), or a hash that its operator has from a node that he trusts.
import { equalBytes, fromHex, toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash, type Hash, HASH_BYTES } from '../../../core/src/hash.js';
import { believeHeader, type Disbelief, type TrustedHeader } from '../../../light/src/believe.js';
import { lasting } from '../../../light/src/follow.js';
import type { Chain } from '../../../state/src/chain.js';
import type { SignedBlock } from './read.js';

export interface Trusted {
  readonly height: bigint;
  readonly hash: Hash;
}

/** HEIGHT:HASH. Throws USAGE. */
export function readTrusted(text: string): Trusted {
  const [, height, digits = ''] = /^([1-9][0-9]{0,17}):([0-9a-fA-F]{64})$/.exec(text) ?? [];
  const hash = fromHex(digits.toLowerCase(), HASH_BYTES);
  if (height === undefined || hash === undefined)
    throw new ProtocolError(
      'USAGE',
      '--trust: expected a block as HEIGHT:HASH, such as 1204:9f3c...',
    );
  return { height: BigInt(height), hash: asHash(hash) };
}

const OTHERS =
  'the validators have changed since the genesis file, so the snapshot cannot be verified; get ' +
  'the hash of this block from a node that you trust, and give it with --trust HEIGHT:HASH';
const FORGED = 'the validators have not signed this header: the snapshot is damaged or forged';
const WORDS: Partial<Record<Disbelief, string>> = {
  WRONG_CHAIN: 'the snapshot belongs to a chain with a different genesis file',
  UNKNOWN_VERSION:
    'the snapshot follows newer rules than this program supports: install the newest busbar',
  FROM_FUTURE: "the time of the snapshot's block is in the future: check this machine's clock",
  TRUST_EXPIRED:
    "the validators have changed since the genesis file, which is too old for its validators' " +
    'signatures to be trusted; get the hash of this block from a node that you trust, and give ' +
    'it with --trust HEIGHT:HASH',
  TOO_LITTLE_OVERLAP: OTHERS,
};

interface Belief {
  readonly chain: Pick<Chain, 'chainId' | 'consensus'>;
  readonly from: TrustedHeader;
  /** Chain ms. */
  readonly now: bigint;
}

export function findDisbelief(
  { block, certificate, set, beaconListRoot }: SignedBlock,
  { chain: { chainId, consensus }, from, now }: Belief,
): Disbelief | undefined {
  const given = { header: block.header, certificate, set, beaconListRoot };
  const options = { chainId, trustingPeriodMs: BigInt(consensus.trustingPeriodMs) };
  const { code } = believeHeader(given, from, now, lasting(from, [given], options));
  return code === 'ok' ? undefined : code;
}

/** Throws the reason not to believe a header. */
export const believer =
  (known: Omit<Belief, 'from'> & { readonly genesis: TrustedHeader }, trusted?: Trusted) =>
  (signed: SignedBlock): void => {
    const { block, set } = signed;
    if (trusted !== undefined) checkTrusted(block, trusted);
    const from = trusted === undefined ? known.genesis : before(block, set);
    const code = findDisbelief(signed, { chain: known.chain, from, now: known.now });
    if (code !== undefined)
      throw new ProtocolError(code, `block ${block.head.height}: ${WORDS[code] ?? FORGED}`);
  };

function checkTrusted({ head: { height }, hash }: SignedBlock['block'], trusted: Trusted): void {
  if (height === trusted.height && equalBytes(hash, trusted.hash)) return;
  throw new ProtocolError(
    'CONFLICT',
    `the snapshot is of block ${height}:${toHex(hash)}, which is not the block given with ` +
      '--trust: check the height and hash, or use another snapshot',
  );
}

/** Who is sure of a header is sure of the set that it names. */
const before = ({ head }: SignedBlock['block'], set: SignedBlock['set']): TrustedHeader => ({
  height: head.height - 1n,
  hash: head.parentHash,
  time: head.time - 1n,
  nextSet: set,
});

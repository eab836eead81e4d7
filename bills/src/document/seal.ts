// The seal of a document: a salted hash of everything that its page shows, under a Merkle root that
// the centre has published (settlement 13.1).
import { toHex, utf8ToBytes } from '../../../core/src/bytes.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import { foldInclusion, leafHash } from '../../../core/src/merkle.js';
import { hashSalted } from '../../../core/src/sharingCommitments.js';
import { SEALS } from '../../../state/src/seals/tables.js';
import { LEAVES, sortFields } from '../sharing/bill.js';
import { Leaves, verifyLeaves } from '../sharing/leaves.js';
import {
  type KnownGenesis,
  type KnownHeader,
  verifyHeaders,
  type Way,
} from '../statement/check.js';
import { bytesOf, HOPS } from '../statement/form.js';
import { type Shaped, shaped } from '../statement/shape.js';
import { ANCESTORS, type History, listCheckpoints } from './history.js';

const SEAL_PROOF = {
  chainId: 'text',
  salt: 'text',
  /** The document's position among the `count` of its seal, and its Merkle path. */
  index: 'text',
  count: 'text',
  path: ['list', 'text'],
  hops: HOPS,
  /** The seal, the member's earlier seals, and the signed audits if there are any. */
  leaves: LEAVES,
  /** The blocks that published these seals. Release 0.8.0 proved neither them nor earlier seals. */
  ancestors: ['maybe', ANCESTORS],
} as const;

export type SealProof = Shaped<typeof SEAL_PROOF>;

/** Throws FILE_FORMAT. */
export const readSealProof = (json: unknown): SealProof => shaped(SEAL_PROOF, json);

export interface SealedContent {
  /** A `BillingDocument`, or the JSON of one: both give the same hash. */
  readonly document: unknown;
  /** A `Letter` or its JSON; undefined for a document without one. */
  readonly letter?: unknown;
  readonly footer: string;
  /** The picture as the PDF embeds it. */
  readonly logo?: Uint8Array | undefined;
}

/** JSON with sorted fields, in which every number is a string. */
export const encodeSorted = (value: unknown): string =>
  JSON.stringify(value, (name, inner) =>
    typeof inner === 'bigint' || typeof inner === 'number' ? `${inner}` : sortFields(name, inner),
  );

export function hashDocument(salt: Uint8Array, sealed: SealedContent): Hash {
  const { document, letter, footer, logo } = sealed;
  const content = { document, letter, footer, logo: logo === undefined ? '' : toHex(sha256(logo)) };
  return hashSalted(salt, utf8ToBytes(encodeSorted(content)));
}

export interface CheckedSeal extends Way {
  readonly leaves: Leaves;
  /** Undefined where the content is not what was sealed. */
  readonly sealed: { readonly root: Hash; readonly number: number } | undefined;
  /** Undefined with `sealed`. */
  readonly history: History | undefined;
}

/** Throws FILE_FORMAT, WRONG_CHAIN, BAD_PROOF and the codes of light-clients 3.4. */
export function verifySeal(
  content: SealedContent,
  proof: SealProof,
  known: KnownGenesis | KnownHeader,
): CheckedSeal {
  const way = verifyHeaders({ what: 'invoice', chainId: proof.chainId, hops: proof.hops }, known);
  verifyLeaves(proof.leaves, way.header.stateRoot);
  const leaves = new Leaves().add(proof.leaves);
  const item = hashDocument(bytesOf(proof.salt, 'seal.salt'), content);
  const place = { index: Number(proof.index), count: Number(proof.count) };
  const path = proof.path.map((hex) => bytesOf<Hash>(hex, 'seal.path'));
  const isPlace = [proof.index, proof.count].every((text) => /^\d{1,4}$/.test(text));
  const root = isPlace ? foldInclusion(leafHash(item), place, path) : undefined;
  const seal = root && leaves.find(SEALS, { root });
  const sealed = root && seal?.count === place.count ? { root, number: seal.number } : undefined;
  const history = sealed && {
    seal: sealed.number,
    checkpoints: listCheckpoints(way, leaves, proof.ancestors ?? []),
    isLegacy: proof.ancestors === undefined,
  };
  return { ...way, leaves, sealed, history };
}

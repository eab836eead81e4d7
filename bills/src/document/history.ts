// Whether two invoices come from one history of the chain (docs/households/verifier.md).
//
// A PDF is proved under whichever block was the newest when it was printed, so a later PDF cannot
// know that block. Both know the block that published a seal. A PDF therefore proves that its
// history holds the block of its own seal and those of its member's earlier seals, and two PDFs are
// compared at the seals that they have in common.
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader, headerHash } from '../../../core/src/header.js';
import { verifyDescent } from '../../../light/src/history.js';
import { SEALS } from '../../../state/src/seals/tables.js';
import type { Leaves } from '../sharing/leaves.js';
import type { Way } from '../statement/check.js';
import { bytesOf } from '../statement/form.js';
import type { Shaped } from '../statement/shape.js';

/** Headers with their paths to the `historyRoot` of the proof's last header. */
export const ANCESTORS = ['list', { header: 'text', path: ['list', 'text'] }] as const;
export type Ancestors = Shaped<typeof ANCESTORS>;

/** A seal on the chain. */
export interface Checkpoint {
  /** Its number. */
  readonly seal: number;
  readonly root: string;
  /** Chain time. */
  readonly sealedMs: number;
  /** The hash of the block that published it, if the PDF proves that block. */
  readonly block?: string | undefined;
}

/** What a PDF proves of its chain. */
export interface History {
  /** The number of the document's own seal. */
  readonly seal: number;
  readonly checkpoints: readonly Checkpoint[];
  /** The PDF is of release 0.8.0, which proved no earlier seals. */
  readonly isLegacy: boolean;
}

/** Returns the block's time and hash. */
function verifyAncestor(way: Way, given: Ancestors[number], field: string): [bigint, string] {
  const bytes = bytesOf(given.header, field);
  const [header, hash] = [decodeHeader(bytes), headerHash(bytes)];
  const proof = { header: bytes, path: given.path.map((hex) => bytesOf<Hash>(hex, field)) };
  if (header && verifyDescent({ height: header.height, hash }, way.header, proof) === 'continued')
    return [header.time, toHex(hash)];
  const why = 'the signed header does not continue the history of this block';
  throw new ProtocolError('BAD_PROOF', `${field}: ${why}`, { field });
}

/** `leaves` are verified under `way`. Throws FILE_FORMAT and BAD_PROOF. */
export function listCheckpoints(way: Way, leaves: Leaves, ancestors: Ancestors): Checkpoint[] {
  const proved = ancestors.map((one, i) => verifyAncestor(way, one, `seal.ancestors.${i}`));
  // The time of a chain rises with every block, so the time of a seal names its block.
  const blocks = new Map([[way.header.time, toHex(way.hash)], ...proved]);
  return leaves.list(SEALS).map(({ key, value: { number, sealedMs } }) => ({
    seal: number,
    root: toHex(key.root),
    sealedMs: Number(sealedMs),
    block: blocks.get(sealedMs),
  }));
}

/** The rules version under which the document was sealed, if the PDF proves that block. */
export function findSealVersion(history: History, ancestors: Ancestors): number | undefined {
  const own = history.checkpoints.find(({ seal }) => seal === history.seal);
  return ancestors
    .map(({ header }) => decodeHeader(bytesOf(header, 'seal.ancestors')))
    .find((header) => header !== undefined && Number(header.time) === own?.sealedMs)?.version;
}

function areInConflict(a: Checkpoint, b: Checkpoint): boolean {
  const order = a.seal - b.seal;
  if (order !== 0) return a.root === b.root || order * (a.sealedMs - b.sealedMs) < 0;
  const isOtherBlock = a.block !== undefined && b.block !== undefined && a.block !== b.block;
  return a.root !== b.root || a.sealedMs !== b.sealedMs || isOtherBlock;
}

/**
 * Adds what other invoices prove of the same history. Two invoices that share a block share
 * everything before it, so a row of invoices bridges any number of years.
 */
export function extendHistory(own: History, others: readonly History[]): History {
  const known = new Map(own.checkpoints.map((one) => [one.seal, one]));
  const isShared = ({ seal, block }: Checkpoint): boolean =>
    block !== undefined && known.get(seal)?.block === block;
  for (const { checkpoints } of [...others].sort((a, b) => b.seal - a.seal)) {
    const shared = Math.max(...checkpoints.filter(isShared).map(({ seal }) => seal));
    for (const one of checkpoints)
      if (one.seal <= shared && known.get(one.seal)?.block === undefined) known.set(one.seal, one);
  }
  return { ...own, checkpoints: [...known.values()] };
}

/**
 * `continued`: the newer history holds the block that sealed the older invoice, and all before it.
 * `sealKept`: it holds that seal unchanged, but one of the two files does not prove the block.
 * `rewritten`: no chain can hold both. `unknown`: the files have too little in common.
 */
export type Continuity = 'continued' | 'sealKept' | 'rewritten' | 'unknown';

export function compareHistories(older: History, newer: History): Continuity {
  if (older.checkpoints.some((a) => newer.checkpoints.some((b) => areInConflict(a, b))))
    return 'rewritten';
  const [own, later] = [older, newer].map(({ checkpoints }) =>
    checkpoints.find(({ seal }) => seal === older.seal),
  );
  if (own === undefined || later === undefined) return 'unknown';
  return own.block !== undefined && later.block !== undefined ? 'continued' : 'sealKept';
}

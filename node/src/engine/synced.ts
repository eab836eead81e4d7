// Blocks that sync has brought, as the loop takes them (consensus 8.1).
import type { Block } from '../../../core/src/block.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { Certificate } from '../../../core/src/vote.js';
import type { Executor } from './executor.js';
import type { HeightContext } from './height.js';
import type { SignatureMemory } from './signatures.js';
import { commitRefusal } from './validate.js';

/** A block with the certificate that makes it final. */
export interface CertifiedBlock {
  readonly block: Block;
  readonly certificate: Certificate;
}

/** Consecutive blocks, which are written together. Consensus gets no turn between them. */
export interface SyncedBlocks {
  readonly kind: 'synced';
  readonly blocks: readonly CertifiedBlock[];
  /** Called when those before the first refused block are durable. */
  readonly done: (refusal: ErrorCode | undefined) => void;
}

/** Returns why the certificate does not make this the next block, or undefined. */
export function checkCertified(
  { block, certificate }: CertifiedBlock,
  { height, set }: HeightContext,
  needs: { readonly executor: Executor; readonly signatures: SignatureMemory },
): ErrorCode | undefined {
  if (block.head.height !== height) return 'BAD_BLOCK';
  const [{ chainId }, { verify }] = [needs.executor.at.chain, needs.signatures];
  return commitRefusal(certificate, { chainId, verify, set, height, blockHash: block.hash });
}

// Blocks that sync has brought, as the loop takes them (consensus 8.1).
import type { Block } from '../../../core/src/block.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { Certificate } from '../../../core/src/vote.js';
import type { Heralds } from '../beacon/heralds.js';
import type { ClockGuard } from '../clockGuard/guard.js';
import type { RefusedBlock } from '../faults/refusedBlock.js';
import type { Executor, Verdict } from './executor.js';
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

interface SyncedNeeds {
  readonly executor: Executor;
  readonly signatures: SignatureMemory;
  readonly clockGuard: Pick<ClockGuard, 'defers'>;
  readonly heralds: Pick<Heralds, 'believe'>;
  readonly refused: Pick<RefusedBlock, 'record'>;
  readonly onOtherRules: (block: Block) => void;
  /** Executes the block. */
  readonly validate: () => Verdict;
}

/** Returns why this is not the next block, or undefined. Its certificate is checked first. */
export function checkSynced(
  { block, certificate }: CertifiedBlock,
  { height, set }: HeightContext,
  needs: SyncedNeeds,
): ErrorCode | undefined {
  if (block.head.height !== height) return 'BAD_BLOCK';
  const [{ chainId }, { verify }] = [needs.executor.at.chain, needs.signatures];
  const claim = { chainId, verify, set, height, blockHash: block.hash };
  const refusal = commitRefusal(certificate, claim);
  if (refusal !== undefined) return refusal;
  if (needs.clockGuard.defers(block.head)) return 'FROM_FUTURE';
  needs.heralds.believe(block.head);
  const verdict = needs.validate();
  if (verdict.valid) return undefined;
  if (verdict.code === 'UNKNOWN_VERSION') needs.onOtherRules(block);
  else needs.refused.record();
  return verdict.code;
}

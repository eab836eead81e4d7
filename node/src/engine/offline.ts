// Adds final blocks to a store without consensus, for a restore, a repair or the check of the
// history. Each block is checked like one from a peer: its certificate first, then by executing it
// (consensus 8.1).
import { verifyBeacon } from '../../../core/src/beaconKey.js';
import type { Block } from '../../../core/src/block.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { Certificate, VerifySignature } from '../../../core/src/vote.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { trustHeraldValue } from '../beacon/heralds.js';
import { type CryptoBackend, openCrypto } from '../../../platform/src/crypto/backend.js';
import { Mempool } from '../mempool/mempool.js';
import { openStoredState } from '../start.js';
import type { BlockStore } from '../store/store.js';
import { Upgrades } from '../upgrades/upgrades.js';
import { Committer } from './commit.js';
import { Executor, type Verdict } from './executor.js';
import { type HeightContext, nextHeight } from './height.js';
import { SignatureMemory } from './signatures.js';
import { commitRefusal, validateBlock } from './validate.js';

export interface OfflineEngine {
  readonly executor: Executor;
  readonly committer: Pick<Committer, 'onFinal'>;
  /** Returns the reason if the certificate does not show that this is the next final block. */
  checkFinal(block: Block, certificate: Certificate): ErrorCode | undefined;
  /** Executes a block that is final, and stores it if it is valid. */
  execute(block: Block, certificate: Certificate): Promise<Verdict>;
  /** Does both. Resolves with the reason if the block is refused. */
  append(block: Block, certificate: Certificate): Promise<ErrorCode | undefined>;
}

const REMEMBERED_HEIGHTS = 64n;

const ignore = (): void => undefined;
const log = { debug: ignore, info: ignore, warn: ignore, error: ignore };

export interface OfflineOptions {
  /** It has the upgrades that were approved by file. */
  readonly dataDir?: string;
  readonly backend?: Pick<CryptoBackend, 'verify'>;
}

/** Throws STORE_DAMAGED, WRONG_CHAIN. */
export async function openOfflineEngine(
  store: BlockStore,
  genesis: Genesis,
  { dataDir, backend = openCrypto(ignore) }: OfflineOptions,
): Promise<OfflineEngine> {
  const verify: VerifySignature = (key, bytes, signature) => backend.verify(key, bytes, signature);
  const { at, genesisWrites } = await openStoredState(genesis, store, { log });
  const beacons = new SignatureMemory<Uint8Array>(verifyBeacon);
  const executor = new Executor(at, {
    verify: (key, tx) => verify(key, tx.signedBytes, tx.signature),
    verifyBeacon: beacons.verify,
  });
  // It tells the executor of those upgrades.
  if (dataDir !== undefined) new Upgrades({ dataDir, genesis, executor, verify, log });
  const committer = new Committer({
    executor,
    store,
    genesisWrites,
    mempool: new Mempool(1, genesis.chainId),
    clock: { monotonicMs: () => 0, chainNowMs: () => 0n },
    counters: { finalBlock: ignore, diskWrite: ignore },
  });
  // A block carries its parent's certificate, which mostly has the signatures just verified.
  const signatures = new SignatureMemory(verify);
  let context: HeightContext | undefined;
  const checkFinal: OfflineEngine['checkFinal'] = (block, certificate) => {
    context ??= nextHeight(executor.at);
    const { height, set } = context;
    if (block.head.height !== height) return 'BAD_BLOCK';
    const claim = { chainId: genesis.chainId, set, height, blockHash: block.hash };
    if (height % REMEMBERED_HEIGHTS === 0n) signatures.forget();
    return commitRefusal(certificate, { verify: signatures.verify, ...claim });
  };
  const execute: OfflineEngine['execute'] = async (block, certificate) => {
    context ??= nextHeight(executor.at);
    beacons.forget();
    trustHeraldValue({ executor, beacons }, block.head);
    const validation = { executor, context, verify: signatures.verify, isBacked: true };
    const verdict = validateBlock(validation, block);
    context = undefined;
    if (verdict.valid) await committer.commit(block, certificate);
    return verdict;
  };
  const append: OfflineEngine['append'] = async (block, certificate) => {
    const refusal = checkFinal(block, certificate);
    if (refusal !== undefined) return refusal;
    const verdict = await execute(block, certificate);
    return verdict.valid ? undefined : verdict.code;
  };
  return { executor, committer, checkFinal, execute, append };
}

// Histories that the state machine of a release executed, and their replay with today's build. The
// transactions come from the randomised test; what is accepted, and every hash, from the release.
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import type { ChainMs } from '../../core/src/amount.js';
import { fromHex, toHex } from '../../core/src/bytes.js';
import type { PublicKey } from '../../core/src/ids.js';
import type { Version } from '../../core/src/rules.js';
import { decodeTx } from '../../core/src/tx.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { genesisState } from '../../state/src/genesis/start.js';
import { buildBlock, nextAt, type StateAt } from '../../state/src/transition.js';
import { upgraded } from '../../state/src/versions/versions.js';
import { ACCEPT_SIGNATURES } from '../../state/test/whole/fastCrypto.js';

export const TODAY = { decodeTx, readGenesis, genesisState, buildBlock, nextAt, upgraded };
export type StateMachine = typeof TODAY;

export interface StoredBlock {
  readonly timeMs: string;
  readonly round: number;
  readonly proposer: string;
  /** Also those that are refused: they have to stay refused. */
  readonly candidates: readonly string[];
  readonly upgradeTo?: Version | undefined;
}

export interface StoredHistory {
  readonly seed: number;
  readonly genesis: object;
  readonly blocks: readonly StoredBlock[];
  /** Of the blocks, as the release made them. The header has the roots of state and receipts. */
  readonly hashes: readonly string[];
}

/** Builds the blocks one after the other, and yields their hashes. */
export function* buildBlocks(
  machine: StateMachine,
  { genesis, blocks }: Pick<StoredHistory, 'genesis' | 'blocks'>,
): Iterable<string> {
  let at: StateAt = machine.genesisState(machine.readGenesis(genesis));
  for (const { timeMs, round, proposer, candidates, upgradeTo } of blocks) {
    if (upgradeTo !== undefined && upgradeTo > at.chain.version)
      at = { ...at, chain: machine.upgraded(at.chain, upgradeTo, at.parent) };
    const { chainId } = at.chain;
    const built = machine.buildBlock(at, {
      ...ACCEPT_SIGNATURES,
      round,
      timeMs: BigInt(timeMs) as ChainMs,
      proposer: fromHex(proposer) as PublicKey,
      parentCertificate: new Uint8Array(0),
      candidates: candidates.flatMap(
        (hex) => machine.decodeTx(chainId, fromHex(hex) as Uint8Array) ?? [],
      ),
    });
    at = machine.nextAt(at, built);
    yield toHex(built.block.hash).slice(0, 16);
  }
}

/** The height at which today's build first makes another block than the release did. */
export function findDifference(history: StoredHistory): number | undefined {
  let height = 0;
  for (const hash of buildBlocks(TODAY, history))
    if (hash !== history.hashes[height++]) return height;
  return undefined;
}

export const packHistories = (histories: readonly StoredHistory[]): Buffer =>
  brotliCompressSync(JSON.stringify(histories), { params: { [constants.BROTLI_PARAM_LGWIN]: 24 } });

export const unpackHistories = (bytes: Uint8Array): readonly StoredHistory[] =>
  JSON.parse(brotliDecompressSync(bytes).toString());

// The other chain of a tie, as far as the randomised test needs one. It keeps no state: each header
// extends the one that the tie trusts, and holds the leaves that a block's proofs need.
import { present } from '../../../core/src/assert.js';
import { encode } from '../../../core/src/codec/codec.js';
import { type Hash, sha256, ZERO_HASH } from '../../../core/src/hash.js';
import { encodeHeader, type Header, headerHash } from '../../../core/src/header.js';
import { accountIdOf } from '../../../core/src/ids.js';
import { foldInclusion, leafHash } from '../../../core/src/merkle.js';
import {
  computeContractId,
  computeTieAccount,
  contractField,
  type HeaderUpdate,
  type PeerProof,
  type TieContract,
} from '../../../core/src/ties.js';
import { setListRoot, setRootOf, sortById, type Validator } from '../../../core/src/validators.js';
import { encodeCertificate, PRECOMMIT, packCertificate } from '../../../core/src/vote.js';
import { proveValue } from '../../src/sheets/prove.js';
import type { End } from '../../src/ties/ends.js';
import { TIE_CLIENTS, TIE_LOCKS, TIE_SALES } from '../../src/ties/tables.js';
import { EMPTY_TREE, rootOf, updateOf, updateTree } from '../../src/tree/tree.js';
import { person } from '../harness.js';
import type { Scene } from './scene.js';

export const PEER_CHAIN = sha256(Uint8Array.of(1));
const SIGNATURE = new Uint8Array(64);

const drawValidators = ({ random }: Scene): readonly Validator[] =>
  sortById(
    Array.from({ length: random.between(1, 4) }, (_, i) => {
      const publicKey = person(`v${i}`).key;
      return { id: accountIdOf(PEER_CHAIN, publicKey), publicKey };
    }),
  );

const computeSetRoot = (set: readonly Validator[]): Hash => setRootOf(setListRoot(set), ZERO_HASH);

const createHeader = ({ chain, timeMs }: Scene, fields: Partial<Header>): Uint8Array =>
  encodeHeader({
    tag: 'header',
    version: chain.version,
    chainId: PEER_CHAIN,
    height: 1n,
    round: 0,
    time: timeMs,
    proposer: person('v0').key,
    beaconProof: new Uint8Array(0),
    flags: 0,
    parentHash: ZERO_HASH,
    commitHash: ZERO_HASH,
    txRoot: ZERO_HASH,
    receiptRoot: ZERO_HASH,
    stateRoot: ZERO_HASH,
    setRoot: ZERO_HASH,
    nextSetRoot: ZERO_HASH,
    drawRoot: ZERO_HASH,
    paramsRoot: ZERO_HASH,
    historyRoot: ZERO_HASH,
    beacon: ZERO_HASH,
    ...fields,
  } as Header);

export function drawCheckpoint(scene: Scene) {
  const nextSet = drawValidators(scene);
  const height = scene.random.magnitude(1n, 1_000_000n);
  const header = createHeader(scene, { height, nextSetRoot: computeSetRoot(nextSet) });
  return { header, nextSet, nextBeaconListRoot: ZERO_HASH };
}

/** A history of that length which ends with `ancestor`. */
function createHistory(ancestor: Hash, length: bigint) {
  const place = { index: Number(length) - 1, count: Number(length) };
  for (const path: Hash[] = []; ; path.push(ZERO_HASH)) {
    const historyRoot = foldInclusion(leafHash(ancestor), place, path);
    if (historyRoot !== undefined) return { historyRoot, path };
  }
}

interface NextHeader extends Partial<Pick<Header, 'stateRoot' | 'version'>> {
  /** Its history has another header in the place of the trusted one. */
  readonly isFork?: boolean;
}

export function drawUpdate(scene: Scene, end: End, { isFork, ...fields }: NextHeader = {}) {
  const client = present(scene.world.get(TIE_CLIENTS, end.id), 'a tie between chains');
  const trusted = present(client.headers.at(-1), 'a client has its checkpoint');
  const height = trusted.height + 1n;
  const ancestor = isFork ? ZERO_HASH : trusted.hash;
  const { historyRoot, path } = createHistory(ancestor, trusted.height);
  const nextSet = scene.random.chance(0.1) ? drawValidators(scene) : undefined;
  const header = createHeader(scene, {
    height,
    historyRoot,
    setRoot: computeSetRoot(client.nextSet),
    nextSetRoot: computeSetRoot(nextSet ?? client.nextSet),
    ...fields,
  });
  const subject = { step: PRECOMMIT, height, round: 0, blockHash: headerHash(header) } as const;
  const votes = client.nextSet.map((_, index) => ({ index, signature: SIGNATURE }));
  const update: HeaderUpdate = {
    header,
    certificate: encodeCertificate(packCertificate(subject, votes.length, votes)),
    set: undefined,
    nextSet,
    beaconListRoot: ZERO_HASH,
    nextBeaconListRoot: ZERO_HASH,
    ancestor,
    path,
  };
  return { height, update };
}

/** The contracts that the other end holds. */
export interface PeerLeaves {
  readonly locks: readonly TieContract[];
  readonly sales: readonly TieContract[];
}

export type Prove = (table: typeof TIE_LOCKS, contract: Hash) => PeerProof | undefined;

/** Makes the next header over these leaves, and returns what proves them or their absence. */
export function createProver(scene: Scene, end: End, { locks, sales }: PeerLeaves): Prove {
  const tie = computeTieAccount(end.peer, end.tie.tie);
  const listUpdates = (table: typeof TIE_LOCKS, contracts: readonly TieContract[]) =>
    contracts.map((one) => {
      const key = table.keyBytes({ tie, contract: computeContractId(one) });
      return updateOf({ kind: table.kind, key, value: encode(contractField, one) });
    });
  const updates = [...listUpdates(TIE_LOCKS, locks), ...listUpdates(TIE_SALES, sales)];
  const tree = updateTree(EMPTY_TREE, updates);
  const header = drawUpdate(scene, end, { stateRoot: rootOf(tree) });
  return (table, contract) => ({
    ...header,
    proof: proveValue({ tree }, table.kind, table.keyBytes({ tie, contract })),
  });
}

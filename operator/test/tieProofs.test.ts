// The relay's headers of the largest validator set that a tie follows must fit a transaction.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { type Hash, ZERO_HASH } from '../../core/src/hash.js';
import { encodeHeader, type Header, headerHash } from '../../core/src/header.js';
import { accountIdOf } from '../../core/src/ids.js';
import { MAX_PATH_HASHES, MAX_TIE_VALIDATORS } from '../../core/src/limits.js';
import { inclusionPath, listRoot } from '../../core/src/merkle.js';
import { setListRoot, setRootOf, sortById } from '../../core/src/validators.js';
import { encodeCertificate, PRECOMMIT, packCertificate, voteBytes } from '../../core/src/vote.js';
import { person } from '../../state/test/harness.js';
import { connect, createChain, Region, TIE } from '../../state/test/ties/regions.js';
import { fetchNextHeader, type Trusted } from '../src/ties/proofs.js';

const [village, town] = [new Region(createChain('village')), new Region(createChain('town'))];
connect(village, town);
const { chainId } = village.end;
const base = village.blocks[0]?.head as Header;

/** The validators change by half at the heights 3 and 6. */
function listValidators(height: number) {
  const first = (height < 3 ? 0 : height < 6 ? 1 : 2) * (MAX_TIE_VALIDATORS / 2);
  const signers = Array.from({ length: MAX_TIE_VALIDATORS }, (_, i) => person(`peer ${first + i}`));
  return sortById(
    signers.map((signer) => ({
      id: accountIdOf(chainId, signer.key),
      publicKey: signer.key,
      signer,
    })),
  );
}

const computeRoot = (height: number): Hash =>
  setRootOf(setListRoot(listValidators(height)), ZERO_HASH);

const headers: Uint8Array[] = [];
const listHashes = (count: number): Hash[] => headers.slice(0, count).map(headerHash);
for (let height = 1; height <= 5; height++)
  headers.push(
    encodeHeader({
      ...base,
      height: BigInt(height),
      time: BigInt(height),
      beaconProof: new Uint8Array(96),
      setRoot: computeRoot(height),
      nextSetRoot: computeRoot(height + 1),
      historyRoot: listRoot(listHashes(height - 1)),
    } as Header),
  );

const showSet = (height: number) => ({
  set: listValidators(height).map((one) => ({
    id: toHex(one.id),
    publicKey: toHex(one.publicKey),
  })),
  beaconListRoot: toHex(ZERO_HASH),
});

/** What a node answers when every validator has signed. */
function answerPath(asked: { readonly fromHeight: string; readonly toHeight: string }) {
  const [from, to] = [Number(asked.fromHeight), Number(asked.toHeight)];
  const header = headers[to - 1] as Uint8Array;
  const blockHash = headerHash(header);
  const subject = { step: PRECOMMIT, height: BigInt(to), round: 0, blockHash } as const;
  const votes = listValidators(to).map(({ signer }, index) => ({
    index,
    signature: village.chain.signBytes(signer, voteBytes(chainId, subject)),
  }));
  const certificate = toHex(encodeCertificate(packCertificate(subject, votes.length, votes)));
  return {
    hops: [{ header: toHex(header), certificate, ...showSet(to), next: showSet(to + 1) }],
    start: { next: showSet(from + 1) },
    ancestor: { path: inclusionPath(listHashes(to - 1), from - 1).map(toHex) },
  };
}

test('ties 3.1: the relay carries the changes of the largest validator set', async () => {
  const nextSet = listValidators(2).map(({ id, publicKey }) => ({ id, publicKey }));
  const checkpoint = { header: headers[0] as Uint8Array, nextSet, nextBeaconListRoot: ZERO_HASH };
  town.send(10n, town.propose({ checkpoint }));
  const peer = { client: { call: async (_: string, asked: never) => answerPath(asked) } };
  for (const reached of [4n, 5n]) {
    const height = town.trustedHeight;
    const hash = toHex(headerHash(headers[Number(height) - 1] as Uint8Array));
    const trusted = { height: String(height), hash } as Trusted;
    const { update } = await fetchNextHeader(peer as never, trusted, 5n);
    const createTx = (path: readonly Hash[]) =>
      town.chain.tx(person('relay'), 'tieHeader', {
        market: 'spot',
        tie: TIE,
        update: { ...update, path },
      });
    town.send(0n, createTx(update.path));
    assert.equal(town.trustedHeight, reached);
    const { length } = createTx(Array(MAX_PATH_HASHES).fill(ZERO_HASH)).bytes;
    assert.ok(length <= town.chain.at.chain.consensus.maxTxBytes, `${length} bytes`);
  }
});

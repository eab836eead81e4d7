// What all nodes of a run have in common, made once: keys, the draw of each height, blocks, and
// signatures. Those are real, and each is verified once, however many nodes get it. A block has its
// real header and form; its transactions are counted, and not executed.
import { assert, present } from '../../../../core/src/assert.js';
import { encodeBlock } from '../../../../core/src/block.js';
import { u32be, u64be, utf8ToBytes } from '../../../../core/src/bytes.js';
import { encode } from '../../../../core/src/codec/codec.js';
import { FULL_CREDIT, firstBeacon, nextBeacon } from '../../../../core/src/draw.js';
import { type Hash, sha256, sha256Of, ZERO_HASH } from '../../../../core/src/hash.js';
import { encodeHeader, type Header } from '../../../../core/src/header.js';
import { accountIdOf, type KeyPair, type PublicKey } from '../../../../core/src/ids.js';
import { sortById, type Validator } from '../../../../core/src/validators.js';
import {
  type Certificate,
  checkCertificate,
  encodeCertificate,
  type VoteSubject,
} from '../../../../core/src/vote.js';
import type { DrawData, HeaderSummary } from '../../../../consensus/src/input.js';
import { proposerList } from '../../../../consensus/src/proposer.js';
import { fastestBackend } from '../../../../platform/src/crypto/backend.js';
import { summaryOf } from '../../../../node/src/engine/outbound.js';
import { SignatureMemory } from '../../../../node/src/engine/signatures.js';
import { blockMessage } from '../../../../node/src/net/wire.js';
import { TX_BYTES } from './costs.js';
import { paramsOf, type Setting } from './setting.js';

/** A centre and its standby; they are the nodes after the validators. */
export const CENTRES = 2;
const NONE = new Uint8Array(0);
const TX = new Uint8Array(TX_BYTES);

export interface SizedBlock {
  readonly header: HeaderSummary;
  readonly headerBytes: Uint8Array;
  /** Of the message that carries it. */
  readonly bytes: number;
  /** In the certificate of its parent. */
  readonly signatures: number;
  /** Transactions are numbered as they are sent; it has those from `firstTx` to before `endTx`. */
  readonly firstTx: number;
  readonly endTx: number;
}

export interface FinalBlock {
  readonly block: SizedBlock;
  readonly certificate: Certificate;
}

export interface BlockWish {
  readonly parent: FinalBlock | undefined;
  readonly round: number;
  readonly timeMs: number;
  readonly proposer: number;
  readonly txs: number;
}

interface HeightFacts {
  readonly draw: DrawData;
  readonly proposers: readonly PublicKey[];
  readonly signatures: SignatureMemory;
}

export class Chain {
  readonly id: Hash;
  readonly set: readonly Validator[];
  readonly #backend = fastestBackend();
  readonly #setting: Setting;
  /** By node: validators in the order of the set, then the centres. */
  readonly #keys: readonly KeyPair[];
  readonly #heights: HeightFacts[] = [];

  constructor(setting: Setting) {
    this.#setting = setting;
    this.id = sha256Of(utf8ToBytes('sized network'), u64be(BigInt(setting.seed)));
    const members = Array.from({ length: setting.validators + CENTRES }, (_, i) => {
      const pair = this.#backend.keyPair(sha256Of(this.id, u32be(i)));
      return { pair, id: accountIdOf(this.id, pair.publicKey) };
    });
    const validators = sortById(members.slice(CENTRES));
    this.set = validators.map(({ id, pair }) => ({ id, publicKey: pair.publicKey }));
    this.#keys = [...validators, ...members.slice(0, CENTRES)].map(({ pair }) => pair);
  }

  keyOf(node: number): PublicKey {
    return present(this.#keys[node], 'a node').publicKey;
  }

  at(height: bigint): HeightFacts {
    while (this.#heights.length < height) this.#heights.push(this.#next());
    return present(this.#heights[Number(height) - 1], 'heights begin with 1');
  }

  #next(): HeightFacts {
    const { set } = this;
    const { validatorMinCredit, fallbackProposers } = paramsOf(this.#setting);
    const before = this.#heights.at(-1)?.draw;
    const fresh = { credit: FULL_CREDIT, correct: 0, wrong: 0, suspended: false };
    const draw = {
      beacon: before === undefined ? firstBeacon(this.id) : nextBeacon(before.beacon, NONE),
      records: before?.records ?? set.map(({ id }) => ({ id, ...fresh })),
      committeeRatioPpm: Math.round(this.#setting.committeePercent * 10_000),
      validatorMinCredit,
    };
    const height = BigInt(this.#heights.length + 1);
    const centres = this.#keys.slice(set.length).map(({ publicKey }) => publicKey);
    const proposers = proposerList({ height, centres, fallbackProposers, set, draw });
    return { draw, proposers, signatures: new SignatureMemory(this.#backend.verify) };
  }

  /** Signs, and verifies for all who will get it. */
  sign(node: number, height: bigint, message: Uint8Array): Uint8Array {
    const pair = present(this.#keys[node], 'a node');
    const signature = pair.sign(message);
    const isGood = this.at(height).signatures.verify(pair.publicKey, message, signature);
    assert(isGood, 'an own signature verifies');
    return signature;
  }

  /** Whether each signature is good; whether they are enough is the machine's question. */
  isSigned(certificate: Certificate): boolean {
    const { verify } = this.at(certificate.height).signatures;
    const subject = certificate as VoteSubject;
    const check = { chainId: this.id, set: this.set, subject, verify, threshold: 1 };
    return checkCertificate(certificate, check) === undefined;
  }

  /** Every node has this height. */
  forget(height: bigint): void {
    this.at(height).signatures.forget();
  }

  build({ parent, round, timeMs, proposer, txs }: BlockWish): SizedBlock {
    const before = parent?.block.header;
    const height = (before?.height ?? 0n) + 1n;
    const time = BigInt(Math.max(Math.floor(timeMs), Number(before?.timeMs ?? 0n) + 1));
    const parentCertificate = parent === undefined ? NONE : encodeCertificate(parent.certificate);
    const firstTx = parent?.block.endTx ?? 0;
    const head = {
      ...{ tag: 'header', version: 5, chainId: this.id, height, round, time },
      ...{ proposer: this.keyOf(proposer), parentHash: before?.hash ?? this.id },
      ...{ commitHash: sha256(parentCertificate), txRoot: sha256(u64be(BigInt(firstTx + txs))) },
      ...{ receiptRoot: ZERO_HASH, stateRoot: ZERO_HASH, setRoot: ZERO_HASH, drawRoot: ZERO_HASH },
      ...{ nextSetRoot: ZERO_HASH, paramsRoot: ZERO_HASH, historyRoot: ZERO_HASH },
      ...{ beacon: nextBeacon(this.at(height).draw.beacon, NONE), beaconProof: NONE, flags: 0 },
    } as Header;
    const header = encodeHeader(head);
    const body = { header, parentCertificate, systemTxs: [], txs: new Array(txs).fill(TX) };
    const block = encodeBlock(body, head);
    return {
      header: summaryOf(block),
      headerBytes: header,
      bytes: encode(blockMessage, { bytes: block.bytes }).length,
      signatures: parent?.certificate.signatures.length ?? 0,
      firstTx,
      endTx: firstTx + txs,
    };
  }
}

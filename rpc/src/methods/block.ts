// chain_header and chain_block: what the chain consists of, as stored.
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { decodeBlock } from '../../../core/src/block.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Header } from '../../../core/src/header.js';
import { RPC_PAGE } from '../../../core/src/limits.js';
import { decodeCertificate } from '../../../core/src/vote.js';
import { bytes, count, flag, hash, integer, list, paged, stated } from './forms.js';
import { refused } from './hide.js';
import { method } from './method.js';
import { atTip, blockBytesOf, type BlockRef, headerOf, heightOf } from './read.js';
import {
  receipt,
  receiptFor,
  showReceipt,
  showSystemTx,
  showTx,
  transaction,
  transactionFor,
} from './show.js';
import type { NodeView } from './view.js';

/** By their names in light-clients 1. */
export const headerFields = {
  version: count('rules version of the block'),
  chainId: hash('chain id'),
  height: integer('block height'),
  round: count('round in which the block was proposed'),
  time: integer('block time, chain ms'),
  proposer: bytes('public key of the proposer', 32),
  parentHash: hash('hash of the previous header'),
  commitHash: hash("hash of the previous block's commit certificate"),
  txRoot: hash('Merkle root of the transactions'),
  receiptRoot: hash('Merkle root of the receipts'),
  stateRoot: hash('state root after the block'),
  setRoot: hash("hash of the block's validator set"),
  nextSetRoot: hash("hash of the next block's validator set"),
  drawRoot: hash('hash of the data from which committees are drawn'),
  paramsRoot: hash('hash of the chain parameters'),
  historyRoot: hash('Merkle root of all earlier headers'),
  beacon: hash('randomness beacon from which committees are drawn'),
  beaconProof: bytes('proof of the beacon value; empty: none'),
  flags: count('1: few validators were eligible; 2: the validator set is small'),
};

const certificate = z.object({
  height: integer('block height'),
  round: count('round in which the certificate was signed'),
  blockHash: bytes('hash of the signed block; empty: no block'),
  step: count('1: prevote; 2: precommit'),
  bitmap: bytes('which validators of the set signed'),
  signatures: list(bytes('signatures, in the order of the validator set', 64)),
});

const ref = {
  height: integer('height of a final block').optional(),
  hash: hash('hash of the block header').optional(),
  raw: flag('include the raw bytes').optional(),
};
const raw = {
  headerBytes: bytes('with `raw`: canonical bytes of the header').optional(),
  certificateBytes: bytes('with `raw`: the commit certificate').optional(),
};

function refOf({ height, hash: of }: { height?: bigint; hash?: Uint8Array }): BlockRef {
  if (height !== undefined && of === undefined) return { height };
  if (of !== undefined && height === undefined) return { hash: of };
  throw new ProtocolError('NOT_FOUND', 'give either a height or a hash, not both');
}

const question = z.strictObject({
  ...ref,
  cursor: count('index of the first transaction on the page').optional(),
});

const NO_BYTES = new Uint8Array(0);

export const blockMethods = {
  chain_header: method({
    scope: 'read',
    household: true,
    summary: 'Returns a block header, by height or hash.',
    params: z.strictObject(ref),
    result: stated({ ...headerFields, hash: hash('hash of the block header'), ...raw }),
    run(view, query) {
      const height = heightOf(view, refOf(query));
      const { head, hash: of, bytes: headerBytes } = headerOf(view, height);
      const answer = { ...fieldsOf(head), hash: of, at: atTip(view) };
      if (query.raw !== true) return answer;
      return {
        ...answer,
        headerBytes,
        certificateBytes: view.certificateBytes(height) ?? NO_BYTES,
      };
    },
    forHomes: 'same',
  }),
  chain_block: method({
    scope: 'read',
    summary: 'Returns a block, by height or hash, with one page of its transactions.',
    params: question,
    result: paged({
      hash: hash('hash of the block header'),
      header: z.object(headerFields).describe('header fields, named as in light-clients 1'),
      transactionCount: count(
        'number of transactions in the whole block; boundary steps come first',
      ),
      transactions: list(transaction),
      receipts: list(receipt).describe('receipts of this page; time marks have no receipt'),
      commitCertificate: certificate.nullable(),
      committeeCertificate: certificate.nullable(),
      ...raw,
      blockBytes: bytes('with `raw`: the whole block').optional(),
    }),
    run: blockView,
    forHomes(answer, sight) {
      if (answer.blockBytes !== undefined)
        throw refused(
          'raw blocks, which contain data of all homes; chain_header returns the bytes of a header',
        );
      return {
        ...answer,
        transactions: answer.transactions.map((one) => transactionFor(one, sight)),
        receipts: answer.receipts.map((one) => receiptFor(one, sight)),
      };
    },
    hidden:
      "Without `operate`, `raw` is refused and other households' data is omitted: their " +
      'events, and their transaction bodies except `validFrom`, `validUntil`, `market` and ' +
      '`period`. In an anonymous market, and for `tieOffer`, their `sender` is omitted too.',
  }),
};

function fieldsOf({ tag: _, ...fields }: Header) {
  return fields;
}

const certificateView = (stored: Uint8Array | undefined): z.output<typeof certificate> | null =>
  (stored && decodeCertificate(stored)) ?? null;

function blockView(view: NodeView, { cursor: from = 0, ...query }: z.output<typeof question>) {
  const height = heightOf(view, refOf(query));
  const block = present(decodeBlock(blockBytesOf(view, height)), 'a stored block decodes');
  const certificateBytes = view.certificateBytes(height);
  const total = block.systemTxs.length + block.txs.length;
  const to = Math.min(total, from + RPC_PAGE);
  const steps = block.systemTxs.slice(from, to).map(showSystemTx);
  const skipped = block.systemTxs.length;
  const txs = block.txs
    .slice(Math.max(0, from - skipped), Math.max(0, to - skipped))
    .map((tx) => showTx(view.chain.chainId, tx));
  const transactions = [...steps, ...txs];
  const ids = new Set(transactions.map((tx) => tx.id.join()));
  const receipts = (view.receiptsOf(height) ?? []).filter((r) => ids.has(r.id.join()));
  return {
    hash: block.hash,
    header: fieldsOf(block.head),
    transactionCount: total,
    transactions,
    receipts: receipts.map(showReceipt),
    commitCertificate: certificateView(certificateBytes),
    committeeCertificate: certificateView(view.committeeCertificateBytes(height)),
    ...(to < total && { cursor: String(to) }),
    ...(query.raw && {
      headerBytes: block.header,
      certificateBytes: certificateBytes ?? NO_BYTES,
      blockBytes: block.bytes,
    }),
    at: atTip(view),
  };
}

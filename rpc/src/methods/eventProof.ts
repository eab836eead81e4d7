// event_proof: that a line of a receipt stands in the chain, however long ago (light-clients 4.2).
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { decodeEventProof, encodeEventProof, proveInBlock } from '../../../core/src/eventProof.js';
import { asHash } from '../../../core/src/hash.js';
import { printAccount } from '../../../core/src/ids.js';
import { isLineOf, LINE_KINDS, type LineKind } from '../../../core/src/receipt.js';
import { findAnnulment } from '../../../core/src/annulment.js';
import { account, bytes, count, hash, integer, stated, text } from './forms.js';
import { refused } from './hide.js';
import { method } from './method.js';
import { anchor } from './proof.js';
import { atTip, headerOf, notHere } from './read.js';
import { showLine } from './show.js';
import type { NodeView } from './view.js';

const kinds = Object.keys(LINE_KINDS) as [LineKind, ...LineKind[]];

const question = z.strictObject({
  place: z
    .string()
    .regex(/^[1-9][0-9]{0,17}:[0-9]{1,9}:[0-9]{1,9}$/)
    .describe('position of the event, as `account_journal` returns it; or use the other parameters')
    .optional(),
  id: hash('id of the transaction or boundary step').optional(),
  height: integer('block height; required for a boundary step').optional(),
  kind: z.enum(kinds).describe('kind of event').optional(),
  account: account("the event's account").optional(),
  n: count('index among the events of this kind and account; default 0').optional(),
  under: integer('height of the header that you trust; default: the newest').optional(),
});
type Question = z.output<typeof question>;

interface Place {
  readonly height: bigint;
  readonly receiptIndex: number;
  readonly lineIndex: number;
}

export const eventProofMethods = {
  event_proof: method({
    scope: 'read',
    household: true,
    summary: 'Returns a proof that an event of any age is in the chain.',
    params: question,
    result: stated({
      place: text('position of the event: "height:receipt:line"'),
      proof: bytes("proof from the event to the header's `historyRoot`"),
      ...anchor.shape,
    }),
    async run(view, asked) {
      const at = atTip(view);
      const { under = at.height } = asked;
      const place = placeOf(view, asked);
      const { height, receiptIndex, lineIndex } = place;
      if (under > at.height) return notHere('the header for the proof');
      if (height >= under) return notHere(`a header newer than that of block ${height}`);
      if (findAnnulment(view.chain, height)) return notHere('a proof for an annulled block');
      const inBlock =
        view.bills?.proveLine(height, receiptIndex, lineIndex) ??
        proveInBlock({
          receiptIndex,
          lineIndex,
          receipts: receiptsAt(view, height),
          header: headerOf(view, height).bytes,
        });
      const historyCount = under - 1n;
      const historyPath = await view.historyPath(height, historyCount);
      return {
        place: `${height}:${receiptIndex}:${lineIndex}`,
        proof: encodeEventProof(inBlock ?? notHere('the event'), { historyCount, historyPath }),
        headerBytes: headerOf(view, under).bytes,
        certificateBytes: view.certificateBytes(under) ?? notHere('the certificate'),
        at,
      };
    },
    // Whether a contract's transaction has an event of an account says whose one-time key it names.
    screen(sight, { place, kind, account: of }) {
      if (place === undefined && kind && of && !sight.line(kind, printAccount(of)))
        throw refused('this event');
    },
    forHomes(answer, sight) {
      const proof = present(decodeEventProof(answer.proof), 'a proof that was just made decodes');
      const { kind, account: of } = showLine(proof.line);
      if (sight.line(kind, of)) return answer;
      throw refused('this event');
    },
    hidden: 'Without `operate`, events are restricted as in `chain_block`.',
  }),
};

/** Throws NOT_FOUND, or HISTORY_PRUNED where this node no longer has them. */
export function receiptsAt(view: NodeView, height: bigint) {
  if (height > view.tip().height) return notHere('the block');
  // Refuses with the code that says so where the block is gone.
  headerOf(view, height);
  return view.receiptsOf(height) ?? notHere('the receipts of that block');
}

function placeOf(view: NodeView, asked: Question): Place {
  const { place, id, kind, account: of, n = 0 } = asked;
  if (place !== undefined) {
    const [height = '', receipt, line] = place.split(':');
    return { height: BigInt(height), receiptIndex: Number(receipt), lineIndex: Number(line) };
  }
  if (id === undefined || kind === undefined || of === undefined)
    throw new ProtocolError('NOT_FOUND', "give either the event's place, or id, kind and account");
  const height = asked.height ?? heightOfTx(view, id);
  const receipts = receiptsAt(view, height);
  const receiptIndex = receipts.findIndex((one) => toHex(one.id) === toHex(id));
  const lines = receipts[receiptIndex]?.lines ?? notHere('the transaction in that block');
  const lineIndex = lines.findIndex((line) => isLineOf(line, kind, of) && showLine(line).n === n);
  return lineIndex < 0 ? notHere('the event') : { height, receiptIndex, lineIndex };
}

function heightOfTx(view: NodeView, id: Uint8Array): bigint {
  const found = view.txStatus(asHash(id));
  return 'height' in found ? found.height : notHere('the transaction in a final block');
}

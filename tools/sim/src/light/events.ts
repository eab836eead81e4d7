// Event proofs that are false or broken, and honest ones (light-clients 4.2). The statement is
// judged, not the bytes: `receiptCount` is bound by no root, and says nothing.
import { present } from '../../../../core/src/assert.js';
import { equalBytes } from '../../../../core/src/bytes.js';
import { encode, type ValueOf } from '../../../../core/src/codec/codec.js';
import {
  buildEventProof,
  decodeEventProof,
  eventProofField,
} from '../../../../core/src/eventProof.js';
import { sha256 } from '../../../../core/src/hash.js';
import { encodeHeader } from '../../../../core/src/header.js';
import { inclusionPath, listRoot } from '../../../../core/src/merkle.js';
import { receiptRootOf, listReceiptItems } from '../../../../core/src/receipt.js';
import { verifyEventProof } from '../../../../light/src/event.js';
import { type Attempt, flipped, type Scene } from './forgery.js';

type Parts = ValueOf<typeof eventProofField>;

/** The header that the client trusts. */
const TRUSTED = 100;

function proofOf({ chain, receipts, chance }: Scene): Uint8Array {
  const receiptIndex = chance.below(receipts.length);
  const { lines } = present(receipts[receiptIndex], 'a receipt of the block');
  const height = chance.between(1, TRUSTED - 1);
  const history = chain.headers.slice(0, TRUSTED - 1).map(({ hash }) => hash);
  const proof = buildEventProof({
    receipts,
    receiptIndex,
    lineIndex: chance.below(lines.length),
    header: chain.at(height).bytes,
    historyCount: BigInt(history.length),
    historyPath: inclusionPath(history, height - 1),
  });
  return present(proof, 'there is such a line');
}

const holds = ({ chain }: Scene, proof: Uint8Array): boolean =>
  verifyEventProof(chain.at(TRUSTED).head, proof).code === 'ok';

const partsOf = (proof: Uint8Array): Parts | undefined => decodeEventProof(proof);

/** An honest proof with other parts. */
const changed =
  (change: (parts: Parts, scene: Scene) => Partial<Parts>): Attempt =>
  (scene) => {
    const parts = present(partsOf(proofOf(scene)), 'an honest proof decodes');
    return holds(scene, encode(eventProofField, { ...parts, ...change(parts, scene) }));
  };

export const HONEST_EVENTS: Readonly<Record<string, Attempt>> = {
  event: (scene) => holds(scene, proofOf(scene)),
};

export const FORGED_EVENTS: Readonly<Record<string, Attempt>> = {
  'bit of an event proof': (scene) => {
    const proof = proofOf(scene);
    const altered = flipped(proof, scene.chance);
    const [before, after] = [partsOf(proof), partsOf(altered)];
    const same = before && after && { ...after, receiptCount: before.receiptCount };
    if (same && equalBytes(encode(eventProofField, same), proof)) return false;
    return holds(scene, altered);
  },
  'another line': changed(({ line }, { chance }) => ({ line: flipped(line, chance) })),
  'line of another receipt': changed(({ txId }, { receipts, chance }) => {
    const other = chance.pick(receipts.filter(({ id }) => !equalBytes(id, txId)));
    return { txId: other.id };
  }),
  'refused transaction shown as done': changed(({ code }) => ({
    code: code === 'OK' ? 'DUST' : 'OK',
  })),
  'line in another place': changed(({ lineIndex }) => ({ lineIndex: lineIndex + 1 })),
  'more lines than there are': changed(({ lineCount }) => ({ lineCount: lineCount + 1 })),
  'header that was made up': changed((_, { chain, chance }) => {
    const lines = [sha256(Uint8Array.of(chance.below(256)))];
    const receipt = { id: sha256(Uint8Array.of(1)), code: 'OK', lines };
    const [line] = lines;
    const { head } = chain.at(chance.between(1, TRUSTED - 1));
    const header = encodeHeader({ ...head, receiptRoot: receiptRootOf([receipt]) });
    const one = { lineIndex: 0, lineCount: 1, linePath: [], txId: receipt.id, code: 'OK' };
    return {
      line,
      ...one,
      receiptIndex: 0,
      receiptCount: 1,
      receiptPath: [],
      header,
      salt: undefined,
    };
  }),
  'inner node for a line': changed(({ linePath }, { receipts }) => ({
    line: listRoot(listReceiptItems(receipts, 1)),
    linePath: linePath.slice(1),
  })),
  'shorter history': changed(({ historyCount, historyPath }) => ({
    historyCount: historyCount - 1n,
    historyPath: historyPath.slice(1),
  })),
};

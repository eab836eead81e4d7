// tx_submit and tx_get: sends a transaction, and tells what has become of it.
import { z } from 'zod';
import type { ErrorCode } from '../../../core/src/errors.js';
import { asHash } from '../../../core/src/hash.js';
import { MAX_TX_BYTES } from '../../../core/src/limits.js';
import { decodeTx } from '../../../core/src/tx.js';
import { marketOf } from '../../../state/src/chain.js';
import { bytesIn, hexOf } from '../protocol/encode.js';
import { type At, bytes, count, hash, integer, stated, text } from './forms.js';
import { method } from './method.js';
import { describeBounds } from './orderBounds.js';
import { atTip, keptFor } from './read.js';
import { receipt, receiptFor, showReceipt } from './show.js';
import type { NodeView } from './view.js';

const submitted = stated({
  id: hash('null: the bytes are not a transaction').nullable(),
  status: z
    .enum(['accepted', 'rejected', 'unknown'])
    .describe(
      'accepted: valid now, stored, forwarded; unknown: check with tx_get, or send it again',
    ),
  code: text('why the transaction was rejected').optional(),
  reason: text('for PRICE_BOUNDS and DUST: the bounds of the market, in English').optional(),
});

/** The schema of tx_submit by hand: a tenth of the time, and it is called for every order. */
function quickBytes(params: Readonly<Record<string, unknown>>): { bytes: Uint8Array } | undefined {
  for (const name in params) if (name !== 'bytes') return undefined;
  const { bytes: given } = params;
  const read = typeof given === 'string' ? bytesIn(given) : undefined;
  return read && { bytes: read };
}

function printSubmitted({ id, status, code, at }: z.output<typeof submitted>): string | undefined {
  if (id === null || code !== undefined) return undefined;
  const state = `{"height":"${at.height}","status":"${at.status}"}`;
  return `{"id":"${hexOf(id)}","status":"${status}","at":${state}}`;
}

function explainRejection(view: NodeView, code: ErrorCode, sent: Uint8Array) {
  if (code !== 'PRICE_BOUNDS' && code !== 'DUST') return { code };
  const body: Readonly<Record<string, unknown>> = decodeTx(view.chain.chainId, sent)?.body ?? {};
  const { period, price, energyWh } = body;
  if (typeof period !== 'bigint' || typeof price !== 'bigint' || typeof energyWh !== 'bigint')
    return { code };
  const market = marketOf(view.chain, String(body.market), period);
  const { priceDecimals } = view.genesis;
  const reason = market && describeBounds(code, { market, priceDecimals, price, energyWh });
  return reason === undefined ? { code } : { code, reason };
}

/** Kept, because it is asked for with every order. */
const newestAt = keptFor((view) => {
  let at = atTip(view);
  view.onFinal(({ block }) => {
    at = { height: block.head.height, status: 'final' };
  });
  return (): At => at;
});

export const txMethods = {
  tx_submit: method({
    scope: 'trade',
    household: true,
    summary: 'Submits a signed transaction. Sending the same bytes again is safe.',
    params: z.strictObject({
      bytes: bytes(`the transaction, at most ${MAX_TX_BYTES} bytes`),
    }),
    result: submitted,
    isVital: true,
    quick: quickBytes,
    print: printSubmitted,
    async run(view, { bytes: sent }) {
      const at = newestAt(view);
      const result = await view.submitTx(sent);
      const { id, status } = result;
      const code = result.status === 'rejected' ? explainRejection(view, result.code, sent) : {};
      return { id: id ?? null, status, ...code, at: at() };
    },
    forHomes: 'same',
  }),
  tx_get: method({
    scope: 'read',
    precedesReveal: () => true,
    household: true,
    summary:
      'Returns the status of a transaction. One that this node accepted ends as final, or as ' +
      'rejected with a code, also across restarts.',
    params: z.strictObject({ id: hash('id of the transaction') }),
    result: stated({
      id: hash('as requested'),
      status: z.enum(['unknown', 'pending', 'confirmed', 'final', 'rejected']),
      code: text(
        'OK, or the code that says why the transaction was rejected or had no effect',
      ).optional(),
      height: integer('block height').optional(),
      index: count('index in the block').optional(),
      receipt: receipt.optional(),
    }),
    run(view, { id }) {
      const at = newestAt(view)();
      const found = view.txStatus(asHash(id));
      switch (found.status) {
        case 'unknown':
        case 'pending':
          return { id, status: found.status, at };
        case 'rejected':
          return { id, status: found.status, code: found.code, at };
        default: {
          const { status, height, index, receipt: own } = found;
          const shown = own && { code: own.code, receipt: showReceipt(own) };
          return { id, status, height, index, ...shown, at: { ...at, status } };
        }
      }
    },
    forHomes: (answer, sight) =>
      answer.receipt === undefined
        ? answer
        : { ...answer, receipt: receiptFor(answer.receipt, sight) },
    hidden: "Other households' events are omitted as in `chain_block`.",
  }),
};

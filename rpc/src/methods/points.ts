// points_offers and points_audit: points on offer, and how there came to be more or fewer of them.
import { z } from 'zod';
import { decodeBlock } from '../../../core/src/block.js';
import { keyText } from '../../../core/src/bytes.js';
import { printAccount } from '../../../core/src/ids.js';
import { decodeTx } from '../../../core/src/tx.js';
import { isReserved } from '../../../state/src/points/offers.js';
import { POINT_OFFERS } from '../../../state/src/points/tables.js';
import { account, accountText, bytes, hash, integer, list, paged, text } from './forms.js';
import { type LineAt, lineAt, linesOf, scanLines } from './lines.js';
import { method } from './method.js';
import { pageAfter } from './page.js';
import { atTip, blockBytesOf } from './read.js';
import { entryType, showLine } from './show.js';
import type { NodeView } from './view.js';

const offer = z.object({
  id: hash('transaction id'),
  seller: accountText('the account that offers the points'),
  amount: integer('points'),
  terms: hash('SHA-256 of the text that states the payment asked for'),
  until: integer('end of the offer, chain ms'),
  taker: accountText('the account that has reserved the offer and awaits its release').nullable(),
  reservedUntil: integer('end of the reservation, chain ms; 0: not reserved'),
});

const AUDITED = ['issue', 'redeem', 'grant'] as const;
const entry = lineAt.extend({
  type: z.enum(AUDITED),
  account: accountText('the account that received or gave up the points'),
  amount: integer('points'),
  market: text('market of a grant; otherwise empty'),
  period: integer('delivery period of a grant'),
  cause: bytes('id of the transaction or boundary step'),
  reference: bytes('payment reference given by the centre; empty: none'),
});

export const pointsMethods = {
  points_offers: method({
    scope: 'read',
    household: true,
    summary: 'Lists points offered for sale for ordinary money, and who has reserved them.',
    params: z.strictObject({
      seller: account('only offers of this account').optional(),
      cursor: hash('id of the last offer on the previous page').optional(),
    }),
    result: paged({ offers: list(offer) }),
    run(view, { seller, cursor }) {
      const { timeMs } = view.tip();
      const open = view
        .world()
        .entries(POINT_OFFERS, seller && keyText(seller))
        .filter(({ value }) => timeMs < value.until || isReserved(value, timeMs));
      const { page, ...next } = pageAfter(open, cursor);
      const offers = page.map(({ key, value }) => {
        const { amount, terms, until, taker, reservedUntil } = value;
        const isTaken = taker !== undefined && isReserved(value, timeMs);
        return {
          id: key.id,
          seller: printAccount(value.seller),
          ...{ amount, terms, until },
          taker: isTaken ? printAccount(taker) : null,
          reservedUntil: isTaken ? reservedUntil : 0n,
        };
      });
      return { offers, ...next, at: atTip(view) };
    },
    forHomes: 'same',
  }),
  points_audit: method({
    scope: 'read',
    summary:
      'Lists all issues, redemptions and grants of points, newest first; `chain_supply` has ' +
      'the sums.',
    params: z.strictObject(linesOf),
    result: paged({ entries: list(entry) }),
    run(view, query) {
      const referenceOf = referencesOf(view);
      return scanLines(view, query, (line, at) => {
        const found = auditEntry(line, at);
        return found && { ...found, reference: referenceOf(found) };
      });
    },
    forHomes: (answer, sight) => ({
      ...answer,
      entries: answer.entries.filter(({ account: of }) => sight.home(of)),
    }),
    hidden: "A household's token gets only the entries of its own accounts.",
  }),
};

type Audited = z.output<typeof entry>;
const NO_REFERENCE = new Uint8Array(0);

/** Receipts do not have them: they are read from the transactions, once for each block. */
function referencesOf(view: NodeView): (entry: Omit<Audited, 'reference'>) => Uint8Array {
  let known = { height: -1n, references: new Map<string, Uint8Array>() };
  return ({ type, height, cause }) => {
    if (type === 'grant') return NO_REFERENCE;
    if (known.height !== height) known = { height, references: referencesIn(view, height) };
    return known.references.get(keyText(cause)) ?? NO_REFERENCE;
  };
}

function referencesIn(view: NodeView, height: bigint): Map<string, Uint8Array> {
  const txs = decodeBlock(blockBytesOf(view, height))?.txs ?? [];
  const found = new Map<string, Uint8Array>();
  for (const one of txs) {
    const tx = decodeTx(view.chain.chainId, one);
    if (tx?.kind === 'issue' || tx?.kind === 'redeem') found.set(keyText(tx.id), tx.body.reference);
  }
  return found;
}

/** Of a grant the line of who got it; the pool has one of its own. */
function auditEntry(line: Uint8Array, at: LineAt): Omit<Audited, 'reference'> | undefined {
  const type = AUDITED.find((one) => one === entryType(line));
  if (type === undefined) return undefined;
  const { account: of, fields } = showLine(line);
  const { market, period, available, cause } = fields;
  const moved = available as bigint;
  if (type === 'grant' && moved < 0n) return undefined;
  return {
    ...at,
    type,
    account: of,
    amount: moved < 0n ? -moved : moved,
    market: String(market),
    period: period as bigint,
    cause: cause as Uint8Array,
  };
}

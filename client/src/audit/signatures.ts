// Verifies the transactions that a node shows in a household's name, and notes those that the
// household has signed or mandated (light-clients 5.2). Another program with the home's key, or an
// aggregator, may have sent them.
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { type AccountId, accountIdOf, type PublicKey } from '../../../core/src/ids.js';
import { listingBytes } from '../../../core/src/listing.js';
import { decodeTx, type Tx, type TxOf } from '../../../core/src/tx.js';
import type { VerifySignature } from '../../../core/src/vote.js';
import { periodTimes } from '../../../state/src/boundary/timing.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import { type Mandate, NO_ORDERS, type OwnNotes } from './ownNotes.js';

export interface Household {
  readonly chain: Chain;
  readonly account: AccountId;
  /** The home's own. The key on the chain proves nothing, because a centre can replace it. */
  readonly publicKey: PublicKey;
  readonly verify: VerifySignature;
}

export interface ShownTx {
  readonly bytes: Uint8Array;
  /** Of an aggregator. */
  readonly key?: Uint8Array | undefined;
}

type MandatedTx = TxOf<'orderFor'> | TxOf<'sealFor'> | TxOf<'revealFor'>;

function isWithin({ chain }: Household, mandate: Mandate, { sender, body }: MandatedTx): boolean {
  const market = marketOf(chain, body.market, body.period);
  const limit = body.side === 'sell' ? mandate.sellFrom : mandate.buyUpTo;
  const price = 'price' in body ? body.price : limit;
  return (
    mandate.aggregator === toHex(sender) &&
    mandate.market === body.market &&
    body.energyWh <= mandate.energyWh &&
    limit !== undefined &&
    price !== undefined &&
    (body.side === 'sell' ? price >= limit : price <= limit) &&
    market !== undefined &&
    periodTimes(market, body.period).opens < mandate.untilMs
  );
}

function isSigned(household: Household, notes: OwnNotes, tx: Tx, key?: Uint8Array): boolean {
  const { account, publicKey, verify } = household;
  const { chainId } = household.chain;
  if (equalBytes(tx.sender, account)) return verify(publicKey, tx.signedBytes, tx.signature);
  if (tx.kind === 'list' || tx.kind === 'listWithSource')
    return verify(publicKey, listingBytes(chainId, tx.body), tx.body.signature);
  if (tx.kind !== 'orderFor' && tx.kind !== 'sealFor' && tx.kind !== 'revealFor') return false;
  const isMandated = notes.mandates.list().some((mandate) => isWithin(household, mandate, tx));
  if (!equalBytes(tx.body.account, account) || !isMandated) return false;
  const aggregator = key as PublicKey | undefined;
  if (
    aggregator?.length === publicKey.length &&
    equalBytes(accountIdOf(chainId, aggregator), tx.sender)
  )
    return verify(aggregator, tx.signedBytes, tx.signature);
  // The aggregator has replaced the key from which its id was made, or the node says so.
  notes.addOrders(tx.body.period, { ...NO_ORDERS, isUnproved: true });
  return false;
}

export function noteSigned(household: Household, notes: OwnNotes, shown: readonly ShownTx[]): void {
  for (const { bytes, key } of shown) {
    const tx = decodeTx(household.chain.chainId, bytes);
    if (tx === undefined) continue;
    const id = toHex(tx.id);
    const period = 'period' in tx.body ? tx.body.period : undefined;
    if (notes.orders.get(`${period}`)?.ids.includes(id)) continue;
    if (isSigned(household, notes, tx, key))
      notes.noteTx({ id, kind: tx.kind, body: tx.body, untilMs: tx.validUntil });
  }
}

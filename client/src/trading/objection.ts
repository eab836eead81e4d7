// A home that runs has not lost its key: where the centre announces another one for its account, it
// objects by itself (meters-and-grid "A lost key"). So nobody has to watch over it.
import type { Parcel } from '../agent/outbox.js';
import type { Wallet } from '../agent/wallet.js';

export const OBJECTION =
  'your operator has announced a replacement key for this account, as is done when a key is ' +
  'lost. This home still has its key and objects to the replacement. If you asked for the new ' +
  'key, stop this program and ask the operator again';

interface Objecting {
  readonly wallet: Pick<Wallet, 'sign'>;
  /** Parameter of the chain: the longest window of a transaction, chain ms. */
  readonly maxTxWindowMs: number;
  readonly nowMs: number;
}

/** The same bytes for a while, so that they can be sent again. */
export function objectionTo(
  change: { readonly fromMs: bigint },
  { wallet, maxTxWindowMs, nowMs }: Objecting,
): Parcel {
  const fromMs = Math.floor(nowMs / maxTxWindowMs) * maxTxWindowMs;
  const untilMs = fromMs + maxTxWindowMs;
  const draft = { kind: 'keepKey', body: { market: '' }, name: String(change.fromMs) } as const;
  const signed = wallet.sign(draft, { from: BigInt(fromMs), until: BigInt(untilMs) });
  return { ...signed, kind: 'keepKey', fromMs: fromMs + 1, untilMs };
}

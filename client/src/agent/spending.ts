// Money that a sealed bid needs when it is opened (settlement 2.2): whoever gives it away before
// loses the bond. Asked before money leaves the account by the owner's hand.
import type { Price, WattHour } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { BodyOf, TxKind } from '../../../core/src/tx.js';
import { refuseTerms } from '../../../state/src/tx/bids.js';
import { NO_ROUNDS } from '../../../state/src/tx/terms.js';
import type { OwnAccount } from './chain.js';
import { lockOf } from './decide.js';
import { habitOf } from './habits.js';
import type { Promised } from './promises.js';

/** Whether a bid could be opened now, and not without that money. */
export function isNeeded(
  amount: bigint,
  bids: readonly { readonly market: MarketConfig; readonly promised: Promised }[],
  account: OwnAccount,
): boolean {
  return bids.some(({ market, promised }) => {
    if (promised.isOver || promised.energyWh === 0n || habitOf(market)?.isSealed !== true)
      return false;
    const { side, energyWh, price } = promised;
    const asked = { side, energyWh: energyWh as WattHour, price: price as Price };
    const bond = lockOf(market, account, promised);
    const refusalWith = (free: bigint) =>
      refuseTerms(market, asked, { connection: account, free: free + bond, ...NO_ROUNDS });
    const { available } = account;
    return (
      refusalWith(available) === undefined &&
      refusalWith(available - amount) === 'INSUFFICIENT_FUNDS'
    );
  });
}

/** Amounts that leave the account for good. */
const GIVEN: ReadonlySet<string> = new Set(['transfer', 'offerPoints']);

/** Throws INSUFFICIENT_FUNDS if the transaction gives away money that the agent needs. */
export function checkSpending(
  agent: { needs(amount: bigint): boolean } | undefined,
  { kind, body }: { readonly kind: TxKind; readonly body: BodyOf<TxKind> },
): void {
  if (GIVEN.has(kind) && 'amount' in body && agent?.needs(body.amount) === true)
    throw new ProtocolError(
      'INSUFFICIENT_FUNDS',
      'the transaction was not sent: a sealed bid needs this money when it is revealed, or ' +
        'its bond is forfeited. Send less, or wait until the bid is revealed',
    );
}

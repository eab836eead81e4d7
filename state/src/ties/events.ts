// The event that tells a household of its contract over a tie.
import type { Hash } from '../../../core/src/hash.js';
import { computeAmount, type TieContract } from '../../../core/src/ties.js';
import type { Ledger } from '../ledger/ledger.js';
import type { OrderKey } from '../schema.js';

export interface TieEvent {
  readonly event: 'locked' | 'bought' | 'refunded' | 'writtenOff' | 'sold';
  readonly id: Hash;
  readonly contract: TieContract;
  readonly fee: bigint;
}

export function emitTieEvent(ledger: Ledger, key: OrderKey, of: TieEvent): void {
  const { event, id, contract, fee } = of;
  const amounts = [contract.energyWh, computeAmount(contract), fee];
  const fields = [key.market, key.period, contract.tie, id, event, ...amounts];
  ledger.line({ kind: 'tie', account: key.account, fields });
}

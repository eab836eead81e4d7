// What a contract of the reputation market waits for, and until when (market-reputation 1.10).
import type { MarketConfig } from '../../../../core/src/markets.js';
import { windowOf } from '../../boundary/timing.js';
import type { ReadLeaf } from '../../world.js';
import { type Contract, DELIVERY_PERIODS } from './tables.js';

export const WAITS = ['sign', 'confirm', 'resolve'] as const;

export interface Awaited {
  /** null: for nobody. */
  readonly waits: (typeof WAITS)[number] | null;
  /** Chain ms. */
  readonly deadline: bigint | null;
}

export function waitingOf(read: ReadLeaf, market: MarketConfig, contract: Contract): Awaited {
  const receiptMs = read(DELIVERY_PERIODS, contract)?.receiptMs ?? 0n;
  switch (contract.state) {
    case 'PROPOSED': {
      const window = windowOf(market, contract.period, 'sign', contract.biddingRound);
      return { waits: 'sign', deadline: window?.endMs ?? null };
    }
    case 'DELIVERED':
      return { waits: 'confirm', deadline: receiptMs };
    case 'DISPUTED':
      return { waits: 'resolve', deadline: receiptMs + market.params.disputeMs };
    default:
      return { waits: null, deadline: null };
  }
}

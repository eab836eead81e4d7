// What single leaves tell of a contract that three sign, as in a market of reputation.
import { present } from '../../../../core/src/assert.js';
import { asHash } from '../../../../core/src/hash.js';
import { printAccount } from '../../../../core/src/ids.js';
import { supports } from '../../../../core/src/rules.js';
import { marketOf } from '../../../../state/src/chain.js';
import { type Contract, LOSSES } from '../../../../state/src/markets/reputation/tables.js';
import { waitingOf } from '../../../../state/src/markets/reputation/waits.js';
import type { Leaves } from '../read.js';
import type { SignedContract } from './schemas.js';

export function signedView({ read, chain }: Leaves, id: Uint8Array, one: Contract): SignedContract {
  const { market, period, number, biddingRound, state, lock } = one;
  const { energyWh, curtailedWh, deliveredWh, priceSum, wheeling, congestion } = one;
  const { signedBuyer: buyer, signedSeller: seller, signedGrid: grid } = one;
  const config = present(marketOf(chain, market), 'a contract is of a market of the chain');
  const mayLose = supports(chain.version, 'allocatesLosses');
  const loss = mayLose ? read(LOSSES, { market, period, id: asHash(id) }) : undefined;
  const lossFee = loss?.fee ?? 0n;
  return {
    id,
    market,
    period,
    number,
    biddingRound,
    state,
    lock,
    energyWh,
    curtailedWh,
    deliveredWh,
    priceSum,
    wheeling: wheeling + lossFee,
    congestion: congestion - lossFee,
    ...(loss && { lossPpm: loss.lossPpm, lossFee }),
    seller: printAccount(one.seller),
    buyer: printAccount(one.buyer),
    signed: { buyer, seller, grid },
    ...waitingOf(read, config, one),
    ...(one.sellerIsGood !== undefined && { sellerIsGood: one.sellerIsGood }),
    ...(one.buyerIsGood !== undefined && { buyerIsGood: one.buyerIsGood }),
  };
}

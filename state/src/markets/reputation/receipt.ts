// After delivery (market-reputation 1.5, 1.10): confirm pays a contract at once, dispute holds it
// for the regulator, the step receipt pays what is silent, a second one what nobody resolved; rate.
import { type Money, NO_MONEY } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { equalBytes } from '../../../../core/src/bytes.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { subsidyOf } from '../../../../market/src/reputation/activity.js';
import type { ContractEvent } from '../../../../market/src/reputation/contract.js';
import { payArrears, payOrOwe } from '../../ledger/arrears.js';
import { available, type Ledger, locked } from '../../ledger/ledger.js';
import { deliverClean } from '../../certificates/clean.js';
import { marketOf } from '../../chain.js';
import { type MarketStep, PART_ACCOUNTS, type StepResult } from '../../boundary/step.js';
import { mayResolve } from '../../oversight/judges.js';
import { makesGreen } from '../../sources/lookUp.js';
import { addLate } from '../../totals/totals.js';
import type { ApplyContext, CheckContext, TxRule } from '../../tx/context.js';
import { DELIVERIES } from '../../schema.js';
import type { World } from '../../world.js';
import {
  type ContractEntry,
  contractsOf,
  countContracts,
  deliveryPeriod,
  putContract,
  putDeliveryPeriod,
  refuseEvent,
  stateAfter,
} from './contracts.js';
import { END_OF_DISPUTES } from './later.js';
import { splitPathFee } from './losses.js';
import { refund } from './refund.js';
import { ofContracts } from './sign.js';
import { type Contract, QUOTES } from './tables.js';

interface Paying {
  readonly world: World;
  readonly ledger: Ledger;
  readonly chain: ApplyContext['chain'];
  readonly timeMs: ApplyContext['timeMs'];
}

/** What a contract is paid by: the receipt, or the end of its dispute. Silence is either. */
const ending = ({ state }: Contract): ContractEvent =>
  state === 'DISPUTED' ? { kind: 'resolve', settled: true } : { kind: 'confirm' };

/** Seller and grid are paid separately, labels and grants come with it, all in one step. */
function payContract(at: Paying, { key, contract }: ContractEntry): void {
  const { ledger, world, chain } = at;
  const { market, period, number, buyer, seller, deliveredWh } = contract;
  const { congestion, lossFee } = splitPathFee(world, { key, contract });
  const delivery = world.get(DELIVERIES, { market, period, index: number });
  const { energyMoney, wheeling } = present(delivery, 'a delivered contract has its delivery');
  const from = locked(buyer);
  const grid = available(chain.system.grid);
  ledger.post({ type: 'energy', from, to: available(seller), amount: energyMoney });
  const networkFee = (wheeling + deliveredWh * lossFee) as Money;
  ledger.post({ type: 'wheeling', from, to: grid, amount: networkFee });
  const fee = (deliveredWh * congestion) as Money;
  ledger.post({ type: 'congestion', from, to: grid, amount: fee });
  const subsidy = paySubsidy(at, contract);
  const state = stateAfter(contract, ending(contract));
  putContract(at, key, { ...contract, lock: 0n as Money, subsidy, state });
  const config = present(marketOf(chain, market, period), 'a contract is of a market');
  deliverClean({ ...at, market: config }, { seller, buyer, period, wh: deliveredWh });
}

/**
 * Of the grid company to a clean seller, until the budget of the period is used up (1.13); gives
 * what it is.
 */
function paySubsidy({ world, ledger, chain }: Paying, contract: Contract): Money {
  const period = deliveryPeriod(world, contract);
  const { subsidy: perKwh, budget } = period;
  const config = present(marketOf(chain, contract.market, contract.period), 'a market');
  const isClean = makesGreen({ world, market: config, period: contract.period }, contract.seller);
  if (perKwh === 0n || !isClean) return NO_MONEY;
  const due = subsidyOf(contract.deliveredWh, { perKwh, budget });
  const left = (budget - due) as Money;
  putDeliveryPeriod(world, contract, { ...period, budget: left });
  const { market, period: of, seller: account } = contract;
  payOrOwe(ledger, { type: 'subsidy', from: chain.system.grid, to: account, amount: due });
  addLate(ledger, { market, period: of, account }, { reward: due });
  return due;
}

export function receipt(step: MarketStep): StepResult {
  const { world, ledger, due } = step;
  const isSilence = due.biddingRound !== END_OF_DISPUTES;
  const wanted = isSilence ? 'DELIVERED' : 'DISPUTED';
  const rest = contractsOf(world, due).filter(({ contract }) => contract.state === wanted);
  const part = rest.slice(0, PART_ACCOUNTS);
  for (const entry of part) {
    payContract(step, entry);
    if (isSilence) blameBuyer(world, entry.contract);
    countContracts(world, entry.key, isSilence ? { waiting: -1 } : { disputed: -1 });
  }
  payArrears(ledger);
  return { work: Math.max(1, part.length), unfinished: rest.length > part.length };
}

/** Paid by silence: the buyer is marked down (market-reputation 1.5, 1.13). */
function blameBuyer(world: World, { market, period, buyer }: Contract): void {
  const key = { market, period, account: buyer };
  const quote = world.get(QUOTES, key);
  if (quote === undefined) return;
  world.set(QUOTES, key, { ...quote, unsigned: quote.unsigned + 1, notConfirmed: true });
}

const isParty = ({ buyer, seller }: Contract, account: AccountId): boolean =>
  equalBytes(buyer, account) || equalBytes(seller, account);

export const confirm = ofContracts<'confirm'>((entry, _, { sender }) => {
  if (!equalBytes(entry.contract.buyer, sender)) return 'NOT_ALLOWED';
  return (
    refuseEvent(entry.contract, { kind: 'confirm' }) ??
    ((at) => {
      payContract(at, entry);
      countContracts(at.world, entry.key, { waiting: -1 });
    })
  );
});

export const dispute = ofContracts<'dispute'>(({ key, contract }, _, { sender }) => {
  if (!isParty(contract, sender)) return 'NOT_ALLOWED';
  return (
    refuseEvent(contract, { kind: 'dispute' }) ??
    ((at) => {
      const state = stateAfter(contract, { kind: 'dispute' });
      putContract(at, key, { ...contract, state, disputed: true });
      countContracts(at.world, key, { waiting: -1, disputed: 1 });
    })
  );
});

const resolveOne = ofContracts<'resolve'>(
  (entry, _, { body: { settled } }) =>
    refuseEvent(entry.contract, { kind: 'resolve', settled }) ??
    ((at) => {
      if (settled) payContract(at, entry);
      else refund(at, entry);
      countContracts(at.world, entry.key, { disputed: -1 });
    }),
);

export const resolve: TxRule<'resolve'> = (context, tx) =>
  mayResolve(context, 'held') ? resolveOne(context, tx) : 'NOT_ALLOWED';

export const rate = ofContracts<'rate'>(
  ({ key, contract }, context, { body: { good }, sender }) => {
    if (!isParty(contract, sender)) return 'NOT_ALLOWED';
    if (!canRate(context, contract)) return 'WRONG_PHASE';
    const isBuyer = equalBytes(contract.buyer, sender);
    const says = isBuyer ? { sellerIsGood: good } : { buyerIsGood: good };
    return (at) => putContract(at, key, { ...contract, ...says });
  },
);

/** From settlement until the ratings end; the last word counts. */
function canRate({ world, timeMs }: CheckContext, contract: Contract): boolean {
  if (contract.state === 'CANCELLED' || contract.state === 'PROPOSED') return false;
  const { ratingsEndMs } = deliveryPeriod(world, contract);
  return ratingsEndMs > 0n && timeMs < ratingsEndMs;
}

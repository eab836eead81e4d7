// sign, and the step signed (market-reputation 1.10): the third of three signatures makes a
// contract ACTIVE; a contract that lacks one when the phase ends is CANCELLED, its locks return to
// the quotes, and who did not sign is out of the period and marked down. A signed contract that a
// line carried only because of a cancelled one is cancelled too, and nobody is marked down for it.
import type { Money, WattHour } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { equalBytes, keyText } from '../../../../core/src/bytes.js';
import type { ErrorCode } from '../../../../core/src/errors.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { supports } from '../../../../core/src/rules.js';
import type { TxOf } from '../../../../core/src/tx.js';
import { flowsWith, selectOverloading } from '../../../../market/src/grid/flow.js';
import type { Party } from '../../../../market/src/reputation/contract.js';
import { payArrears } from '../../ledger/arrears.js';
import { releaseLock } from '../../tx/locks.js';
import { done, type MarketStep, type StepResult } from '../../boundary/step.js';
import { windowOf } from '../../boundary/timing.js';
import { marketOf, marketWith } from '../../chain.js';
import type { CheckContext, TxRule, Writes } from '../../tx/context.js';
import type { OrderKey } from '../../schema.js';
import { changePeriod } from '../../tx/orders.js';
import { findPeriodVersion } from '../../versions/versions.js';
import {
  type ContractEntry,
  contractAt,
  contractsOf,
  putContract,
  quotePart,
  refuseEvent,
  stateAfter,
} from './contracts.js';
import { baseFlows, checkedGrid, gridDataOf, onGrid } from './network.js';
import { dropQuote } from './quotes.js';
import { type Contract, QUOTES } from './tables.js';

type Kind = 'sign' | 'confirm' | 'dispute' | 'resolve' | 'rate';
type Judge<K extends Kind> = (
  entry: ContractEntry,
  context: CheckContext,
  tx: TxOf<K>,
) => ErrorCode | Writes;

/** The rule of a transaction that names contracts: each once, there, and judged by itself. */
export const ofContracts =
  <K extends Kind>(judge: Judge<K>): TxRule<K> =>
  (context, tx) => {
    const { market, period } = tx.body;
    const ids = 'contracts' in tx.body ? tx.body.contracts : [tx.body.contract];
    const found = marketWith(context.chain, 'reputation', { market, period });
    if (typeof found === 'string') return found;
    if (ids.length === 0 || new Set(ids.map(keyText)).size !== ids.length) return 'BAD_ENCODING';
    const all: Writes[] = [];
    for (const id of ids) {
      const key = { market, period, id };
      const contract = contractAt(context.world, key, id);
      const writes = contract === undefined ? 'NOT_FOUND' : judge({ key, contract }, context, tx);
      if (typeof writes === 'string') return writes;
      all.push(writes);
    }
    return (at) => {
      for (const writes of all) writes(at);
    };
  };

const FLAGS = { buyer: 'signedBuyer', seller: 'signedSeller', grid: 'signedGrid' } as const;

/** As whom an account signs; undefined: it is no party. */
function partyOf(contract: Contract, account: AccountId, grid: AccountId): Party | undefined {
  if (equalBytes(contract.buyer, account)) return 'buyer';
  if (equalBytes(contract.seller, account)) return 'seller';
  return equalBytes(grid, account) ? 'grid' : undefined;
}

export const sign = ofContracts<'sign'>(({ key, contract }, { chain, timeMs }, { sender }) => {
  const party = partyOf(contract, sender, chain.system.grid);
  if (party === undefined) return 'NOT_ALLOWED';
  const market = present(marketOf(chain, key.market), 'a contract is of a market');
  const window = windowOf(market, key.period, 'sign', contract.biddingRound);
  if (timeMs >= (window?.endMs ?? 0n)) return 'WRONG_PHASE';
  const event = { kind: 'sign', party } as const;
  return (
    refuseEvent(contract, event) ??
    ((at) => {
      const state = stateAfter(contract, event);
      putContract(at, key, { ...contract, [FLAGS[party]]: true, state });
    })
  );
});

export function signed(step: MarketStep): StepResult {
  const open = contractsOf(step.world, step.due).filter(
    ({ contract }) => contract.state === 'PROPOSED',
  );
  for (const entry of open) cancelContract(step, entry, 'lapse');
  const overloading = open.length > 0 ? findOverloading(step) : [];
  for (const entry of overloading) {
    cancelContract(step, entry, 'overload');
    const { market, period, seller, buyer, energyWh } = entry.contract;
    const fields = [market, period, 'LINE_LIMIT', energyWh];
    for (const account of [seller, buyer]) step.ledger.line({ kind: 'refused', account, fields });
  }
  changePeriod(step.world, step.due, () => ({ trades: 0 }));
  payArrears(step.ledger);
  return done(open.length + overloading.length);
}

/** Finds the signed contracts of this bidding round that the lines no longer carry (1.9). */
function findOverloading({ world, chain, market, due }: MarketStep): readonly ContractEntry[] {
  const grid = checkedGrid(chain, market, due.period);
  if (grid === undefined) return [];
  if (!supports(findPeriodVersion(chain, market, due.period), 'rechecksLines')) return [];
  const trades = contractsOf(world, due)
    .filter(({ contract }) => contract.state === 'ACTIVE')
    .map((entry) => ({ entry, ...onGrid(grid, entry.contract) }));
  const earlier = trades.filter(({ entry }) => entry.contract.biddingRound < due.biddingRound);
  const latest = trades.filter(({ entry }) => entry.contract.biddingRound >= due.biddingRound);
  const before = flowsWith(grid, baseFlows(gridDataOf(world, market, due.period), grid), earlier);
  return selectOverloading(grid, before, latest).map(({ entry }) => entry);
}

function cancelContract(
  step: MarketStep,
  { key, contract }: ContractEntry,
  kind: 'lapse' | 'overload',
): void {
  const { energyWh, congestion, buyer } = contract;
  releaseLock(step.ledger, buyer, (energyWh * congestion) as Money);
  const none = { lock: 0n as Money, sellerLock: 0n as Money };
  const state = stateAfter(contract, { kind });
  putContract(step, key, { ...contract, ...none, state });
  giveBack(step, buyer, { contract, lock: quotePart(contract), hasSigned: contract.signedBuyer });
  const lock = contract.sellerLock;
  giveBack(step, contract.seller, { contract, lock, hasSigned: contract.signedSeller });
}

interface Returned {
  readonly contract: Contract;
  readonly lock: Money;
  readonly hasSigned: boolean;
}

/** Energy and lock go back to the quote; where the account is out, its quote ends with them. */
function giveBack(
  step: MarketStep,
  account: AccountId,
  { contract, lock, hasSigned: isSigned }: Returned,
): void {
  const { world, due } = step;
  const hasSigned = isSigned || step.isExcused === true;
  const key: OrderKey = { market: due.market, period: due.period, account };
  const quote = present(world.get(QUOTES, key), 'a contract came of a quote');
  const restWh = (quote.restWh + contract.energyWh) as WattHour;
  const whole = { ...quote, restWh, lock: (quote.lock + lock) as Money };
  const unsigned = quote.unsigned + (hasSigned ? 0 : 1);
  if (hasSigned && !quote.out) world.set(QUOTES, key, whole);
  else dropQuote(step, { key, quote: whole }, { out: true, unsigned });
}

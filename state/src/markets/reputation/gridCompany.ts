// What the grid company sends to a market that looks at lines (market-reputation 1.9, settlement
// 8): gridData for the periods that open after it, and curtail of contracts that push a line.
import {
  MAX_AMOUNT,
  type Money,
  NO_MONEY,
  type PeriodIndex,
  subMoney,
  type WattHour,
} from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { compareBytes, keyText } from '../../../../core/src/bytes.js';
import type { AccountId } from '../../../../core/src/ids.js';
import type { ErrorCode } from '../../../../core/src/errors.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import type { TxOf } from '../../../../core/src/tx.js';
import { curtailment } from '../../../../market/src/grid/curtail.js';
import { type Grid, usesOf } from '../../../../market/src/grid/tree.js';
import { energyMoney } from '../../../../market/src/reputation/quote.js';
import { periodTimes, tradingPeriod } from '../../boundary/timing.js';
import { marketOf, marketWith } from '../../chain.js';
import { lacksNotice } from '../../changes/leastNotice.js';
import type { ApplyContext, CheckContext, TxRule } from '../../tx/context.js';
import { POSITIONS } from '../../schema.js';
import { releaseLock, sellerLockOf } from '../../tx/locks.js';
import { buyerLock, type ContractEntry, contractsOf, putContract } from './contracts.js';
import { splitPathFee } from './losses.js';
import {
  checkedGrid,
  flowsSoFar,
  gridDataOf,
  onGrid,
  looksAtLines,
  publishedFor,
  unpublished,
} from './network.js';
import { GRID_DATA, type GridData, QUOTES } from './tables.js';

/** Energies and prices above this are mistakes: no sum of them leaves the range of amounts. */
const MAX_VALUE = 10n ** 12n;

const isGrid = ({ sender }: CheckContext): boolean => sender.role === 'grid';

function marketOfLines(context: CheckContext, id: string): MarketConfig | ErrorCode {
  const market = marketOf(context.chain, id);
  if (market === undefined) return 'UNKNOWN_MARKET';
  return looksAtLines(market) ? market : 'WRONG_MECHANISM';
}

type Fees = Pick<GridData, 'c1' | 'c2' | 'c3' | 'cUp' | 'cDown'>;

/**
 * Under a least notice, the market's parameters are a ceiling for the DSO's fees, and only a vote
 * raises it (consensus 8.5q). Fees that are published already may stay.
 */
function exceedsAgreedFees(
  context: CheckContext,
  { market, period }: { readonly market: MarketConfig; readonly period: PeriodIndex },
  fees: Fees,
): boolean {
  if (!lacksNotice(context, market, period * market.periodMs)) return false;
  const agreed = unpublished(marketOf(context.chain, market.id, period) ?? market);
  const standing = publishedFor(context.world, market)?.value ?? agreed;
  const exceeds = (measure: (of: Fees) => bigint): boolean =>
    measure(fees) > measure(agreed) && measure(fees) > measure(standing);
  return exceeds(({ c1, c2, c3 }) => c1 + c2 + c3) || exceeds(({ cUp, cDown }) => cUp - cDown);
}

export const gridData: TxRule<'gridData'> = (context, { body }) => {
  const { world, chain, timeMs } = context;
  const market = marketOfLines(context, body.market);
  if (typeof market === 'string') return market;
  if (!isGrid(context)) return 'NOT_ALLOWED';
  const { baseWh, c1, c2, c3, cUp, cDown, subsidy, budget } = body;
  const lines = chain.grids.get(market.id)?.lines.length ?? 0;
  if (baseWh.length !== lines) return 'BAD_ENCODING';
  const values = [...baseWh, c1, c2, c3, cUp, cDown, subsidy];
  const isFar = values.some((value) => value > MAX_VALUE || value < -MAX_VALUE);
  // Elsewhere base flows alone have a meaning: its prices are those of genesis.
  const hasPrices = [c1, c2, c3, cUp, cDown, subsidy, budget].some((value) => value !== 0n);
  if (market.mechanism !== 'reputation' && hasPrices) return 'AMOUNT_RANGE';
  if (isFar || cDown > cUp || budget > MAX_AMOUNT) return 'AMOUNT_RANGE';
  const open = tradingPeriod(market, timeMs);
  if (exceedsAgreedFees(context, { market, period: (open + 1n) as PeriodIndex }, body))
    return 'NOTICE_TOO_SHORT';
  return () => {
    const { market: _, ...data } = body;
    world.set(GRID_DATA, { market: market.id, period: (open + 1n) as PeriodIndex }, data);
    // The version of the period in delivery is the oldest that somebody still asks for.
    const old = world.entries(GRID_DATA, market.id).filter(({ key: k }) => k.period < open);
    for (const { key: k } of old.slice(0, -1)) world.delete(GRID_DATA, k);
  };
};

export const curtail: TxRule<'curtail'> = (context, { body }) => {
  const { chain, timeMs } = context;
  const market = marketWith(chain, 'reputation', body);
  if (typeof market === 'string') return market;
  if (!isGrid(context)) return 'NOT_ALLOWED';
  const grid = checkedGrid(chain, market, body.period);
  const line = grid?.lines.findIndex(({ id }) => id === body.line) ?? -1;
  if (grid === undefined || line < 0) return 'NOT_FOUND';
  const { opens, deliveryEnd } = periodTimes(market, body.period);
  if (timeMs < opens) return 'WRONG_PERIOD';
  // Later the energy has flowed.
  if (timeMs >= deliveryEnd) return 'WRONG_PHASE';
  if (body.energyWh <= 0n) return 'AMOUNT_RANGE';
  return (at) => {
    const pushers = pushersOf(at, body, { market, grid, line });
    const cuts = curtailment(
      body.energyWh,
      pushers.map(({ loadWh, fee }) => ({ loadWh, fee })),
    );
    pushers.forEach(({ contracts }, i) => {
      let rest: bigint = cuts[i] ?? 0n;
      // The contract that was matched first keeps its energy longest.
      for (const entry of [...contracts].reverse()) {
        const cutWh = rest < entry.contract.energyWh ? rest : entry.contract.energyWh;
        if (cutWh > 0n) cut(at, market, { entry, cutWh });
        rest -= cutWh;
      }
    });
  };
};

interface Pushing {
  readonly contracts: ContractEntry[];
  loadWh: WattHour;
  fee: Money;
}

/** Buyers in ascending id whose ACTIVE contracts push the line the way it flows. */
function pushersOf(
  { world }: ApplyContext,
  { market, period }: TxOf<'curtail'>['body'],
  found: { readonly market: MarketConfig; readonly grid: Grid; readonly line: number },
): readonly Pushing[] {
  const key = { market, period };
  const { grid, line } = found;
  const data = gridDataOf(world, found.market, period);
  const flow = flowsSoFar(world, grid, { key, data })[line] ?? 0n;
  const pushes = ({ contract }: ContractEntry): boolean =>
    contract.state === 'ACTIVE' &&
    usesOf(grid, onGrid(grid, contract)).some(
      (use) => use.line === line && flow !== 0n && use.sign > 0n === flow > 0n,
    );
  const byBuyer = new Map<string, Pushing>();
  for (const entry of contractsOf(world, key).filter(pushes)) {
    const { buyer, energyWh } = entry.contract;
    const { congestion } = splitPathFee(world, entry);
    const of = byBuyer.get(keyText(buyer)) ?? {
      contracts: [],
      loadWh: 0n as WattHour,
      fee: NO_MONEY,
    };
    of.contracts.push(entry);
    of.loadWh = (of.loadWh + energyWh) as WattHour;
    of.fee = (of.fee + energyWh * congestion) as Money;
    byBuyer.set(keyText(buyer), of);
  }
  const buyerOf = ({ contracts: [first] }: Pushing) => present(first, 'it pushes').contract.buyer;
  return [...byBuyer.values()].sort((a, b) => compareBytes(buyerOf(a), buyerOf(b)));
}

interface Cut {
  readonly entry: ContractEntry;
  readonly cutWh: bigint;
}

/** Lowers a contract and both locks at once; cut to nothing, it is over. */
function cut(context: ApplyContext, market: MarketConfig, { entry, cutWh }: Cut): void {
  const { ledger } = context;
  const { key, contract } = entry;
  const { buyer, seller } = contract;
  const energyWh = (contract.energyWh - cutWh) as WattHour;
  const lock = buyerLock(contract, energyWh);
  const sellerLock = sellerLockOf(market, energyWh);
  releaseLock(ledger, buyer, subMoney(contract.lock, lock));
  releaseLock(ledger, seller, subMoney(contract.sellerLock, sellerLock));
  const curtailedWh = (contract.curtailedWh + cutWh) as WattHour;
  const state = energyWh === 0n ? 'REFUNDED' : contract.state;
  putContract(context, key, { ...contract, energyWh, curtailedWh, lock, sellerLock, state });
  for (const account of [buyer, seller]) lowerPosition(context, account, { entry, cutWh });
}

/** Nobody is judged by what the grid company took: it is traded and declared no more. */
function lowerPosition({ world }: ApplyContext, account: AccountId, { entry, cutWh }: Cut): void {
  const { market, period, priceSum, energyWh } = entry.contract;
  const key = { market, period, account };
  const less = (wh: WattHour): WattHour => (wh - cutWh) as WattHour;
  const position = world.get(POSITIONS, key);
  if (position === undefined) {
    const quote = world.get(QUOTES, key);
    if (quote !== undefined)
      world.set(QUOTES, key, { ...quote, declaredWh: less(quote.declaredWh) });
    return;
  }
  const paid = energyMoney(priceSum, energyWh) - energyMoney(priceSum, less(energyWh));
  world.set(POSITIONS, key, {
    ...position,
    declaredWh: less(position.declaredWh),
    tradedWh: less(position.tradedWh),
    amount: (position.amount - paid) as Money,
  });
}

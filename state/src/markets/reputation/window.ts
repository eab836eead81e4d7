// The window of reputation (market-reputation 1.5, 1.13): at close, delivery periods whose ratings
// have ended enter it as a whole, the oldest leave, and every node is judged anew.
import { compareBytes, keyText } from '../../../../core/src/bytes.js';
import type { PeriodIndex } from '../../../../core/src/amount.js';
import type { AccountId } from '../../../../core/src/ids.js';
import {
  activityOf,
  ATTITUDE_PERIODS,
  attitudeOf,
} from '../../../../market/src/reputation/activity.js';

import {
  countersOf,
  isGood,
  penaltiesOf,
  reputationOf,
} from '../../../../market/src/reputation/reputation.js';
import type { MarketStep, StepContext } from '../../boundary/step.js';
import type { PeriodKey } from '../../schema.js';
import { contractsByParty, contractsOf, deliveryPeriod, putDeliveryPeriod } from './contracts.js';
import { NEW_STANDING } from './nodes.js';
import { quotesOf } from './quotes.js';
import {
  BIDDINGS,
  type Contract,
  DELIVERY_PERIODS,
  PRICES,
  type Quote,
  QUOTES,
  type Standing,
  STANDINGS,
} from './tables.js';
import { supports } from '../../../../core/src/rules.js';

export { ATTITUDE_PERIODS };

type Entry = Standing['window'][number];

/** Gives how many accounts were touched. */
export function enterWindow(step: MarketStep): number {
  const { world, market, due } = step;
  const ended = world
    .entries(DELIVERY_PERIODS, market.id)
    .filter(({ value }) => !value.isCounted && value.ratingsEndMs > 0n)
    .filter(({ value }) => value.ratingsEndMs <= due.timeMs);
  if (ended.length === 0) return 0;
  const standings = world.entries(STANDINGS, market.id);
  const accounts = new Map(standings.map(({ key: { account } }) => [keyText(account), account]));
  const fresh = new Map<string, Entry[]>();
  for (const { key } of ended) {
    const byParty = contractsByParty(contractsOf(world, key));
    for (const { key: own, quote } of quotesOf(world, key)) {
      const name = keyText(own.account);
      const entry = entryOf(key.period, quote, byParty.get(name) ?? []);
      if (entry === undefined) continue;
      accounts.set(name, own.account);
      fresh.set(name, [...(fresh.get(name) ?? []), entry]);
    }
    forget(step, key);
  }
  const prices = world.get(PRICES, market.id);
  const entered = [...(prices?.entered ?? []), ...ended.map(({ key }) => key.period)];
  const kept = entered.slice(-Math.max(market.params.windowPeriods, ATTITUDE_PERIODS));
  if (prices !== undefined) world.set(PRICES, market.id, { ...prices, entered: kept });
  for (const [name, account] of [...accounts].sort(([, a], [, b]) => compareBytes(a, b)))
    judge(step, account, { entries: fresh.get(name) ?? [], kept });
  return accounts.size;
}

/** Those that became ACTIVE. */
const NEVER_ACTIVE: readonly Contract['state'][] = ['PROPOSED', 'CANCELLED'];

function entryOf(period: PeriodIndex, quote: Quote, own: readonly Contract[]): Entry | undefined {
  const active = own.filter(({ state }) => !NEVER_ACTIVE.includes(state));
  const good = active.filter((contract) => {
    const said = quote.side === 'sell' ? contract.sellerIsGood : contract.buyerIsGood;
    // By the contract as curtailment lowered it (1.9 step 4).
    const { deliveredWh, energyWh: contractWh } = contract;
    return isGood(contract.disputed ? undefined : said, { deliveredWh, contractWh });
  }).length;
  const { unsigned, stood } = quote;
  const counters = countersOf({ good, deals: active.length, unsigned, standingRounds: stood });
  if (counters === undefined) return undefined;
  const activity = activityOf({
    bid: true,
    matched: active.length > 0,
    declined: quote.hasDeclined,
    notConfirmed: quote.notConfirmed,
  });
  return { period, ...counters, activity };
}

/** Quotes and boards of a period that has been counted; contracts stay for corrections. */
function forget({ world }: Pick<MarketStep, 'world'>, key: PeriodKey): void {
  for (const { key: at } of quotesOf(world, key)) world.delete(QUOTES, at);
  const group = `${key.market}/${key.period}`;
  for (const { key: at } of world.entries(BIDDINGS, group)) world.delete(BIDDINGS, at);
  putDeliveryPeriod(world, key, { ...deliveryPeriod(world, key), isCounted: true });
}

/**
 * Only a later period's close counts ratings. Where nobody has bid since, they lapse with their
 * period, which would otherwise stay in the state for good (forgetting 2).
 */
export function* listLapsedRatings(step: StepContext, key: PeriodKey): Iterable<() => void> {
  if (!supports(step.chain.version, 'forget')) return;
  const period = step.world.get(DELIVERY_PERIODS, key);
  if (period === undefined || period.waiting + period.disputed > 0) return;
  if (period.ratingsEndMs <= step.due.timeMs) yield () => forget(step, key);
}

function judge(
  step: MarketStep,
  account: AccountId,
  { entries, kept }: { readonly entries: readonly Entry[]; readonly kept: readonly PeriodIndex[] },
): void {
  const { world, ledger, market } = step;
  const { windowPeriods, graceUnmatched, graceUnsigned } = market.params;
  const before = world.get(STANDINGS, { market: market.id, account }) ?? NEW_STANDING;
  const window = [...before.window, ...entries].filter(({ period }) => kept.includes(period));
  const counted = kept.slice(-windowPeriods);
  const inWindow = window.filter(({ period }) => counted.includes(period));
  const penalties = penaltiesOf(inWindow, {
    graceUnmatched: BigInt(graceUnmatched),
    graceUnsigned: BigInt(graceUnsigned),
  });
  const next: Standing = { reputation: reputationOf(inWindow, penalties), penalties, window };
  world.set(STANDINGS, { market: market.id, account }, next);
  for (const { period, activity } of entries) {
    const fields = [market.id, period, next.reputation, activity, attitudeNow(next, kept)];
    ledger.line({ kind: 'standing', account, fields });
  }
}

/** Attitude over the last periods that have entered. */
export function attitudeNow(standing: Standing, kept: readonly PeriodIndex[]) {
  const last = kept.slice(-ATTITUDE_PERIODS);
  return attitudeOf(
    standing.window.filter(({ period }) => last.includes(period)).map(({ activity }) => activity),
  );
}

// forget: a centre removes an empty household, with its meters and keys, from the state
// (docs/spec/forgetting.md).
import { largest, least, MAX_AMOUNT } from '../../../core/src/amount.js';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import type { AnyTable, Entry } from '../table.js';
import { type ApplyContext, type CheckContext, isCentre, type TxRule } from '../tx/context.js';
import { FORGOTTEN, FORGOTTEN_TOTALS, hashForgotten } from './tables.js';
import { ACCOUNTS, BALANCES, CLOSED, METERS, type Meter, PERIODS, REGISTERS } from '../schema.js';
import {
  ANONYMISED,
  BLOCKING,
  BY_ACCOUNT,
  BY_MARKET,
  BY_PERIOD,
  BY_SEARCH,
  NOBODY,
  anonymise,
  containsName,
} from './references.js';
import type { AccountId } from '../../../core/src/ids.js';
import { CERTIFICATES, LABELS, LABEL_METERS, QUEUES } from '../certificates/tables.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import { TOTALS } from '../totals/tables.js';
import type { World } from '../world.js';
import { keepMs } from '../boundary/timing.js';
import { mapFigures, readFigures } from '../totals/figures.js';
import { marketOf } from '../chain.js';
import { queueOf } from '../certificates/queue.js';
import { readRetention } from '../retention/expiry.js';
import { retire } from '../certificates/certify.js';

/** Leaves that one transaction anonymises or retires. The origin of a certificate has 50 kB. */
export const MAX_ANONYMISED = 64;

interface Household {
  readonly account: AccountId;
  /** All that it ever had. */
  readonly meters: readonly Meter[];
  /** Its account, and those of its meters. */
  readonly ids: readonly AccountId[];
  /** These and their keys, as text. */
  readonly names: readonly string[];
}

function readHousehold(world: World, account: AccountId): Household {
  const own = world.entries(METERS).filter(({ value }) => equalBytes(value.participant, account));
  const ids = [account, ...own.map(({ key }) => key)];
  const keys = ids.flatMap((id) => world.get(ACCOUNTS, id)?.publicKey ?? []);
  const names = [...ids, ...keys].map((bytes) => keyText(bytes));
  return { account, meters: own.map(({ value }) => value), ids, names };
}

const search = (world: World, table: AnyTable, { names }: Household): Entry<unknown, unknown>[] =>
  world.entries(table).filter(({ key, value }) => containsName([key, value], names));

/** Whether a period that concerns the household can still be settled, corrected or disputed. */
function hasPeriods({ world, chain, timeMs }: CheckContext, household: Household): boolean {
  let lastMs = 0n;
  for (const { previousMarket, fromPeriod: unboundMs, endMs } of household.meters) {
    const market = marketOf(chain, previousMarket);
    lastMs = largest(lastMs, largest<bigint>(unboundMs, endMs));
    if (market !== undefined && timeMs < unboundMs + keepMs(market)) return true;
  }
  if (lastMs >= timeMs || world.oldGroups(REGISTERS, lastMs + 1n).length > 0) return true;
  const { account } = household;
  return chain.markets.some(({ id, periodMs }) =>
    [...world.entries(CLOSED, id), ...world.entries(PERIODS, id)].some(
      ({ key }) =>
        key.period * periodMs < lastMs ||
        BY_PERIOD.some((table) => world.get(table, { account, ...key }) !== undefined),
    ),
  );
}

function checkHousehold(context: CheckContext, household: Household): ErrorCode | undefined {
  const { world, chain } = context;
  const { account, ids, meters } = household;
  if (meters.some(({ market }) => market !== '')) return 'METER_BOUND';
  const amounts = ids.flatMap((id) => Object.values(world.get(BALANCES, id) ?? {}));
  if (amounts.some((amount) => amount !== 0n)) return 'ACCOUNT_NOT_EMPTY';
  if (hasPeriods(context, household)) return 'ACCOUNT_IN_USE';
  const { invoicedMs } = readRetention(context);
  for (const { id: market, periodMs } of chain.markets) {
    const totals = world.get(TOTALS, { market, account });
    if (totals !== undefined && totals.period * periodMs >= invoicedMs) return 'NOT_INVOICED';
  }
  const isNamed = BLOCKING.some((table) => search(world, table, household).length > 0);
  return isNamed ? 'ACCOUNT_IN_USE' : undefined;
}

/** Its guarantees of origin lapse. NOBODY takes their counts, which must add up to those issued. */
function dropLabels(world: World, { ids }: Household): void {
  const lapsed = { account: NOBODY, queue: 'made' } as const;
  for (const account of ids) {
    for (const queue of ['made', 'held'] as const) {
      const { first, next, count } = queueOf(world, { account, queue });
      if (count === 0n) continue;
      for (let index = first; index < next; index++)
        world.delete(LABELS, { account, queue, index });
      world.delete(QUEUES, { account, queue });
      const sum = queueOf(world, lapsed);
      world.set(QUEUES, lapsed, { ...sum, count: sum.count + count });
    }
  }
}

/** Each action rewrites one leaf that others still need. */
function* listRewrites(context: ApplyContext, household: Household): Iterable<() => void> {
  const { world } = context;
  for (const { key, value } of world.entries(CERTIFICATES))
    if (!value.retired && containsName(value, household.names))
      yield () => retire(context, key, value);
  for (const table of ANONYMISED)
    for (const { key, value } of search(world, table, household))
      yield () => world.set(table, key, anonymise(value, household.names));
}

/** Keeps what the household has added to the sums of the whole community. */
function keepSums({ world, chain }: ApplyContext, { account, ids }: Household): void {
  const serial = (world.entries(FORGOTTEN_TOTALS).at(-1)?.key.serial ?? 0) + 1;
  for (const { id: market } of chain.markets) {
    const totals = world.get(TOTALS, { market, account });
    if (totals === undefined) continue;
    const own = readFigures(totals);
    const figures = mapFigures((name) => largest(least(own[name], MAX_AMOUNT), -MAX_AMOUNT));
    world.set(FORGOTTEN_TOTALS, { serial, market }, { period: totals.period, figures });
  }
  const all = [NOBODY, ...ids].map((id) => world.get(LABEL_METERS, id)?.minted ?? 0n);
  const minted = all.reduce((sum, count) => sum + count);
  if (minted > 0n) world.set(LABEL_METERS, NOBODY, { openWh: 0n, minted });
}

function removeHousehold(context: ApplyContext, household: Household): void {
  const { world, chain } = context;
  dropLabels(world, household);
  let rewritten = 0;
  for (const rewrite of listRewrites(context, household)) {
    // The account stays, and the next `forget` continues.
    if (rewritten++ === MAX_ANONYMISED) return;
    rewrite();
  }
  keepSums(context, household);
  for (const table of BY_SEARCH)
    for (const { key } of search(world, table, household)) world.delete(table, key);
  for (const account of household.ids) {
    for (const table of BY_ACCOUNT) world.delete(table, account);
    for (const { id: market } of chain.markets)
      for (const table of BY_MARKET) world.delete(table, { market, account });
    world.set(FORGOTTEN, hashForgotten(account), {});
  }
}

export const forget: TxRule<'forget'> = (context, { body: { market, account } }) => {
  if (!isCentre(context)) return 'NOT_ALLOWED';
  if (market !== '') return 'BAD_ENCODING';
  const role = context.world.get(ACCOUNTS, account)?.role;
  if (role !== 'prosumer') return role === undefined ? 'UNKNOWN_ACCOUNT' : 'NOT_ALLOWED';
  if (context.isScreening === true) return () => undefined;
  const household = readHousehold(context.world, account);
  return checkHousehold(context, household) ?? ((at) => removeHousehold(at, household));
};

// Writes an order book and the pool into a period's tally, with tags in place of accounts
// (confirmation 4).
import { compareIntegers, sumOf } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { compareBytes, keyText, readU64be } from '../../../core/src/bytes.js';
import { encodeShared, type Field } from '../../../core/src/codec/codec.js';
import { applyNetting } from '../../../core/src/gridOnly.js';
import { HASH_BYTES } from '../../../core/src/hash.js';
import type { AccountId } from '../../../core/src/ids.js';
import { Slab } from '../../../core/src/slab.js';
import { rankBytes, sortByRank } from '../../../core/src/sort.js';
import {
  deriveHomeSecrets,
  hashAccounts,
  type KeyedAccount,
  TAG_BYTES,
  type TallyPart,
} from '../../../core/src/tally.js';
import {
  type MeteredHome,
  needOf,
  offerOf,
  type ShareRules,
} from '../../../market/src/metered/share.js';
import type { OpenOrder, OpenTrade } from '../../../market/src/openBook.js';
import { sumResults } from '../../../market/src/tally/books.js';
import {
  type Piece,
  pieceField,
  type TallyOrder,
  tallyOrderField,
  type Withheld,
  withheldField,
} from '../../../market/src/tally/items.js';
import {
  computePieceSize,
  cutPieces,
  isWithinLimits,
  type PoolSides,
  SIDES,
} from '../../../market/src/tally/pool.js';
import { takeAllBatches, addBatches, isDivided, splitItems } from '../boundary/batches.js';
import { type MarketStep, periodKey, type StepResult } from '../boundary/step.js';
import { type Contribution, POOL_BATCHES } from '../boundary/tables.js';
import { TALLIES } from './tables.js';
import { derivePartSecret, isItemised, readTally, storePart } from './tallies.js';

const hasItems = ({ world, market, due }: MarketStep): boolean =>
  isItemised(world, market, due.period);

/** `index` counts the items of one household in one part. */
type Item<V> = KeyedAccount & { readonly value: V };

/** Items live only until their block copies them into rows. */
const slab = new Slab(65_536);

function encodeItems<V>(field: Field<V>, items: readonly Item<V>[]): Uint8Array[] {
  const tags = hashAccounts(items);
  return items.map(({ value }, i) => {
    const body = encodeShared(field.toWire(value));
    const bytes = slab.take(TAG_BYTES + body.length);
    for (let at = 0; at < TAG_BYTES; at++) bytes[at] = tags[i * HASH_BYTES + at] as number;
    bytes.set(body, TAG_BYTES);
    return bytes;
  });
}

export interface Owned<V> {
  readonly account: AccountId;
  readonly value: V;
}

function tagItems<V>(step: MarketStep, part: TallyPart, items: readonly Owned<V>[]): Item<V>[] {
  const accounts = items.map(({ account }) => account);
  const secrets = deriveHomeSecrets(derivePartSecret(step, part), accounts);
  const counts = new Map<string, number>();
  return items.map(({ account, value }, i) => {
    const name = keyText(account);
    const index = counts.get(name) ?? 0;
    counts.set(name, index + 1);
    return { secret: present(secrets[i], 'a secret each'), account, index, value };
  });
}

export function storeOrders(
  step: MarketStep,
  part: 'book' | 'round2',
  orders: readonly Owned<TallyOrder>[],
): void {
  storePart(step, part, encodeItems(tallyOrderField, tagItems(step, part, orders)));
}

interface ClearedOrder extends OpenOrder {
  readonly green?: boolean;
  readonly quotes?: readonly bigint[];
}

export const describeOrder = (
  order: ClearedOrder,
  result = { tradedWh: 0n, amount: 0n },
): TallyOrder => ({
  side: order.side,
  energyWh: order.energyWh,
  price: order.price,
  type: order.type ?? '',
  green: order.green ?? false,
  greenRole: order.greenRole,
  quotes: order.quotes ?? [],
  owner: 0,
  changes: [],
  tradedWh: result.tradedWh,
  amount: result.amount,
});

interface Cleared {
  /** Both are in the order of time. */
  readonly owners: readonly { readonly account: AccountId }[];
  readonly orders: readonly ClearedOrder[];
  readonly trades: readonly OpenTrade[];
}

export function tallyBook(step: MarketStep, part: 'book' | 'round2', cleared: Cleared): void {
  if (!hasItems(step)) return;
  const results = sumResults(cleared.orders.length, cleared.trades);
  const orders = cleared.orders.map((order, i) => ({
    account: present(cleared.owners[i], 'an owner each').account,
    value: describeOrder(order, results[i]),
  }));
  // A home that always bids early could be recognised by that, so time only orders equal prices.
  // In round 2 any two quotes can become equal.
  if (part === 'book') orders.sort((a, b) => compareIntegers(a.value.price, b.value.price));
  storeOrders(step, part, orders);
}

/** Verifiers know no accounts, so ties between orders go by their tags where there are any. */
export function listTieBreakers(
  step: MarketStep,
  accounts: readonly AccountId[],
): readonly Uint8Array[] {
  if (!hasItems(step)) return accounts;
  const orders = accounts.map((account) => ({ account, value: undefined }));
  const tags = hashAccounts(tagItems(step, 'book', orders));
  return accounts.map((_, i) => tags.subarray(i * HASH_BYTES, i * HASH_BYTES + TAG_BYTES));
}

export interface Pool {
  readonly homes: readonly { readonly account: AccountId }[];
  /** In the order of `homes`. */
  readonly members: readonly MeteredHome[];
  readonly rules: ShareRules;
  /** The feeder did not carry all pairs. */
  readonly isCut?: boolean;
  /** In the order of `homes`: what undecided purchases over ties have taken from their need. */
  readonly pendingWh?: readonly bigint[];
}

function listContributions({ homes, members, rules, pendingWh }: Pool): Contribution[] {
  return members.map((member, i) => {
    const { terms } = member;
    const { account } = present(homes[i], 'a home for each member');
    const withheld: Withheld[] = [];
    const tiedWh = pendingWh?.[i] ?? 0n;
    if (tiedWh > 0n) withheld.push({ side: 'buy', energyWh: tiedWh, reason: 'tie' });
    const { importWh, exportWh } = applyNetting(member, rules.isNetted);
    const sell = offerOf(member, rules);
    const buy = needOf(member, rules);
    for (const side of SIDES) {
      const energyWh = side === 'sell' ? exportWh - sell : importWh - buy;
      if (energyWh <= 0n) continue;
      const reason = !terms ? 'barred' : isWithinLimits(terms, side, rules) ? 'funds' : 'limit';
      withheld.push({ side, energyWh, reason });
    }
    return { account, sell, buy, withheld };
  });
}

const sumSides = (homes: readonly Contribution[]): PoolSides => ({
  sell: sumOf(homes.map(({ sell }) => sell)),
  buy: sumOf(homes.map(({ buy }) => buy)),
});

function listPieces(step: MarketStep, homes: readonly Contribution[]): Item<Piece>[] {
  const sums = sumSides(homes);
  const accounts = homes.map(({ account }) => account);
  const pieces: Item<Piece>[] = [];
  deriveHomeSecrets(derivePartSecret(step, 'pool'), accounts).forEach((secret, i) => {
    const home = present(homes[i], 'a home for each secret');
    const { account } = home;
    let index = 0;
    SIDES.forEach((side, s) => {
      if (home[side] === 0n) return;
      const sizeWh = computePieceSize(sums[side], homes.length);
      for (const energyWh of cutPieces(home[side], sizeWh, readU64be(secret, 8 * s)))
        pieces.push({ secret, account, index: index++, value: { side, energyWh } });
    });
  });
  return pieces;
}

function storePool(step: MarketStep, homes: readonly Contribution[]): void {
  const pieces = encodeItems(pieceField, listPieces(step, homes));
  storePart(step, 'pool', sortByRank(pieces, rankBytes, compareBytes));
  const owned: Owned<Withheld>[] = [];
  for (const { account, withheld } of homes)
    for (const value of withheld) owned.push({ account, value });
  const withheld = encodeItems(withheldField, tagItems(step, 'withheld', owned));
  storePart(step, 'withheld', sortByRank(withheld, rankBytes, compareBytes));
}

/** A divided settlement leaves the items to its next part (consensus 5a.7c). */
export function tallyPool(step: MarketStep, pool: Pool): void {
  if (!hasItems(step)) return;
  const { members, isCut = false } = pool;
  const all = listContributions(pool);
  const isAdjusted =
    isCut || members.some(({ buyerRole }, i) => buyerRole === 'requires' && all[i]?.buy !== 0n);
  const key = periodKey(step);
  const sums = { isAdjusted, ...sumSides(all) };
  step.world.set(TALLIES, key, { ...readTally(step.world, key), pool: sums });
  if (isDivided(step, all.length)) {
    const batches = splitItems(step, all).map((homes) => ({ homes }));
    addBatches(step, POOL_BATCHES, batches);
  } else storePool(step, all);
}

/** The part of a settlement that stores the pool's items; undefined where none are waiting. */
export function storePendingPool(step: MarketStep): StepResult | undefined {
  const batches = takeAllBatches(step.world, POOL_BATCHES, step.due);
  if (batches.length === 0) return undefined;
  const homes = batches.flatMap((batch) => batch.homes);
  storePool(step, homes);
  return { work: homes.length, unfinished: true };
}

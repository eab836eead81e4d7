// Writes an order book and the pool into a period's tally, with tags in place of accounts
// (confirmation 4).
import { compareIntegers, sumOf } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { compareBytes, keyText, readU64be } from '../../../core/src/bytes.js';
import { encodeShared, type Field } from '../../../core/src/codec/codec.js';
import { applyNetting } from '../../../core/src/gridOnly.js';
import { HASH_BYTES } from '../../../core/src/hash.js';
import type { AccountId } from '../../../core/src/ids.js';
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
  SIDES,
} from '../../../market/src/tally/pool.js';
import { type MarketStep, periodKey } from '../boundary/step.js';
import { TALLIES } from './tables.js';
import { derivePartSecret, isItemised, readTally, storePart } from './tallies.js';

const hasItems = ({ world, market, due }: MarketStep): boolean =>
  isItemised(world, market, due.period);

/** `index` counts the items of one household in one part. */
type Item<V> = KeyedAccount & { readonly value: V };

function encodeItems<V>(field: Field<V>, items: readonly Item<V>[]): Uint8Array[] {
  const tags = hashAccounts(items);
  return items.map(({ value }, i) => {
    const body = encodeShared(field.toWire(value));
    const bytes = new Uint8Array(TAG_BYTES + body.length);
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

function listWithheld({ homes, members, rules, pendingWh }: Pool): Owned<Withheld>[] {
  const all: Owned<Withheld>[] = [];
  members.forEach((member, i) => {
    const { terms } = member;
    const { account } = present(homes[i], 'a home for each member');
    const tiedWh = pendingWh?.[i] ?? 0n;
    if (tiedWh > 0n) all.push({ account, value: { side: 'buy', energyWh: tiedWh, reason: 'tie' } });
    const { importWh, exportWh } = applyNetting(member, rules.isNetted);
    const left = { sell: exportWh - offerOf(member, rules), buy: importWh - needOf(member, rules) };
    for (const side of SIDES) {
      if (left[side] <= 0n) continue;
      const reason = !terms ? 'barred' : isWithinLimits(terms, side, rules) ? 'funds' : 'limit';
      all.push({ account, value: { side, energyWh: left[side], reason } });
    }
  });
  return all;
}

export function tallyPool(step: MarketStep, pool: Pool): void {
  if (!hasItems(step)) return;
  const { homes, members, rules, isCut = false } = pool;
  const brought = {
    sell: members.map((member) => offerOf(member, rules)),
    buy: members.map((member) => needOf(member, rules)),
  };
  const sums = { sell: sumOf(brought.sell), buy: sumOf(brought.buy) };
  const accounts = homes.map(({ account }) => account);
  const pieces: Item<Piece>[] = [];
  deriveHomeSecrets(derivePartSecret(step, 'pool'), accounts).forEach((secret, i) => {
    const [account, first] = [present(accounts[i], 'an account each'), pieces.length];
    SIDES.forEach((side, s) => {
      const wh = brought[side][i] ?? 0n;
      if (wh === 0n) return;
      const sizeWh = computePieceSize(sums[side], homes.length);
      for (const energyWh of cutPieces(wh, sizeWh, readU64be(secret, 8 * s)))
        pieces.push({ secret, account, index: pieces.length - first, value: { side, energyWh } });
    });
  });
  storePart(step, 'pool', sortByRank(encodeItems(pieceField, pieces), rankBytes, compareBytes));
  const withheld = encodeItems(withheldField, tagItems(step, 'withheld', listWithheld(pool)));
  storePart(step, 'withheld', sortByRank(withheld, rankBytes, compareBytes));
  const isAdjusted =
    isCut || members.some(({ buyerRole }, i) => buyerRole === 'requires' && brought.buy[i] !== 0n);
  const key = periodKey(step);
  step.world.set(TALLIES, key, { ...readTally(step.world, key), pool: { isAdjusted, ...sums } });
}

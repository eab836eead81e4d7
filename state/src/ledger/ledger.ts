// Double entry: every movement of money is a balanced journal entry of a closed list (settlement
// 1.4), written as lines with the balances before and after. Nothing else touches balances.
import { addMoney, type Money, NO_MONEY, subMoney } from '../../../core/src/amount.js';
import { assert } from '../../../core/src/assert.js';
import { compareBytes, equalBytes, keyText } from '../../../core/src/bytes.js';
import type { Wire } from '../../../core/src/codec/codec.js';
import type { AccountId } from '../../../core/src/ids.js';
import { encodeLine, type Line, LINE_KINDS, type LineKind } from '../../../core/src/receipt.js';
import type { Chain } from '../chain.js';
import { type Account, ACCOUNTS, type Balance, BALANCES, SUPPLY } from '../schema.js';
import type { World } from '../world.js';
import { TIES } from '../ties/tables.js';

export type EntryType =
  | 'issue'
  | 'redeem'
  | 'transfer'
  | 'grant'
  | 'bond'
  | 'bond-return'
  | 'forfeit'
  | 'lock'
  | 'unlock'
  | 'energy'
  | 'shared-energy'
  | 'grid-purchase'
  | 'feed-in'
  | 'reward'
  | 'fine'
  | 'penalty'
  | 'penalty-share'
  | 'wheeling'
  | 'congestion'
  | 'correction'
  | 'handling'
  | 'subsidy'
  | 'arrears-paid';

export type Pot = 'available' | 'locked';

export interface PotOf {
  readonly account: AccountId;
  readonly pot: Pot;
}

export interface Posting {
  readonly type: EntryType;
  /** undefined: points enter the chain (issue). */
  readonly from: PotOf | undefined;
  /** undefined: points leave the chain (redeem). */
  readonly to: PotOf | undefined;
  readonly amount: Money;
}

/** Market, period and the transaction or step that caused what is written. */
export interface Cause {
  readonly market: string;
  readonly period: bigint;
  readonly id: Uint8Array;
}

const ZERO: Balance = { available: 0n, locked: 0n, arrears: 0n };
const KIND_PLACES = new Map(Object.keys(LINE_KINDS).map((kind, place) => [kind, place]));
const NO_LINES: readonly number[] = Array.from(KIND_PLACES, () => 0);
const NOBODY = new Uint8Array(0);
const NO_ACCOUNTS: readonly AccountId[] = [];

/** Money of one transaction or boundary step, and the lines of its receipt. */
export class Ledger {
  readonly lines: Line[] = [];
  readonly world: World;
  readonly chain: Chain;
  readonly cause: Cause;
  /** By account: its lines so far, by the place of their kind. */
  private readonly counts = new Map<string, number[]>();
  private readonly gainers = new Map<string, AccountId>();

  constructor(world: World, chain: Chain, cause: Cause) {
    this.world = world;
    this.chain = chain;
    this.cause = cause;
  }

  balance(account: AccountId): Balance {
    return this.world.get(BALANCES, account) ?? ZERO;
  }

  /** What the account can spend: `grid` may go negative down to its limit (settlement 1.2). */
  spendable(account: AccountId): Money {
    const { available } = this.balance(account);
    const isGrid = equalBytes(account, this.chain.system.grid);
    const most = isGrid ? available + this.chain.gridCreditLimit : available;
    return (most > 0n ? most : 0n) as Money;
  }

  /** Only `grid` and the accounts of ties may be negative (settlement 1.2). */
  private findFloor(account: AccountId): bigint {
    if (equalBytes(account, this.chain.system.grid)) return -this.chain.gridCreditLimit;
    return -(this.world.get(TIES, account)?.limit ?? 0n);
  }

  /** Books an entry; entries of nothing are passed over. */
  post(entry: Posting): void {
    const { from, to, amount } = entry;
    assert(amount >= 0n, 'journal: negative amount');
    assert(from !== undefined || to !== undefined, 'journal: entry without accounts');
    if (amount === 0n) return;
    if (from !== undefined && to !== undefined && equalBytes(from.account, to.account)) {
      this.moveWithin(entry, from, to);
      return;
    }
    if (from !== undefined) this.change(entry, from, -amount as Money);
    if (to !== undefined) this.change(entry, to, amount);
    if (from === undefined || to === undefined) this.changeSupply(entry);
  }

  private moveWithin(entry: Posting, from: PotOf, to: PotOf): void {
    assert(from.pot !== to.pot, 'journal: nothing moves');
    const toLocked = to.pot === 'locked' ? entry.amount : (-entry.amount as Money);
    this.write(entry, from.account, { available: -toLocked, locked: toLocked });
  }

  private change(entry: Posting, at: PotOf, amount: Money): void {
    const delta =
      at.pot === 'available'
        ? { available: amount, locked: 0n }
        : { available: 0n, locked: amount };
    this.write(entry, at.account, delta);
  }

  private write(entry: Posting, account: AccountId, delta: { available: bigint; locked: bigint }) {
    const before = this.balance(account);
    const after: Balance = {
      available: addMoney(before.available as Money, delta.available as Money),
      locked: addMoney(before.locked as Money, delta.locked as Money),
      arrears: before.arrears,
    };
    // A vote may have lowered a tie's limit below its debt, which can then only shrink.
    const isCovered =
      after.available >= 0n || delta.available > 0n || after.available >= this.findFloor(account);
    assert(isCovered && after.locked >= 0n, 'journal: balance below its floor');
    this.world.set(BALANCES, account, after);
    // The pool pays its debts only in a settlement: an entry names its cause (settlement 14.3).
    if (delta.available > 0n && !equalBytes(account, this.chain.system.pool))
      this.gainers.set(keyText(account), account);
    this.writeEntryLine(entry, account, { before, after });
  }

  /**
   * Books payments in which every account receives as much as it pays (settlement 3.2a). No balance
   * changes. The credits come first, so that no line shows an overdraft.
   */
  postSetOff(entries: readonly (Posting & { from: PotOf; to: PotOf })[]): void {
    const running = new Map<string, Balance>();
    const writeLeg = (entry: Posting, account: AccountId, amount: bigint): void => {
      const before = running.get(keyText(account)) ?? this.balance(account);
      const after = { ...before, available: before.available + amount };
      running.set(keyText(account), after);
      this.writeEntryLine(entry, account, { before, after });
    };
    for (const entry of entries) writeLeg(entry, entry.to.account, entry.amount);
    for (const entry of entries) writeLeg(entry, entry.from.account, -entry.amount);
    for (const { to } of entries) {
      const end = running.get(keyText(to.account))?.available;
      assert(end === this.balance(to.account).available, 'journal: a set-off moves no money');
    }
  }

  private writeEntryLine(
    entry: Posting,
    account: AccountId,
    { before, after }: { readonly before: Balance; readonly after: Balance },
  ): void {
    const { market, period, id } = this.cause;
    this.line({
      kind: 'entry',
      account,
      before,
      after,
      fields: [
        entry.type,
        market,
        period,
        counterparty(entry, account),
        after.available - before.available,
        after.locked - before.locked,
        id,
      ],
    });
  }

  private changeSupply(entry: Posting): void {
    const supply = this.world.get(SUPPLY, '');
    assert(supply !== undefined, 'supply is there from genesis');
    const next =
      entry.from === undefined
        ? { ...supply, issued: addMoney(supply.issued as Money, entry.amount) }
        : { ...supply, redeemed: addMoney(supply.redeemed as Money, entry.amount) };
    this.world.set(SUPPLY, '', next);
  }

  /** Adds a line; balances are those before the change it tells of and now. */
  line(parts: {
    kind: LineKind;
    account: AccountId;
    fields: readonly Wire[];
    before?: Balance;
    after?: Balance;
  }): void {
    const { kind, account, fields } = parts;
    const n = this.count(kind, keyText(account));
    const after = parts.after ?? this.balance(account);
    const creditAfter = (this.world.get(ACCOUNTS, account) as Account | undefined)?.credit;
    const before = parts.before ?? after;
    this.lines.push(encodeLine({ kind, account, fields, n, before, after, creditAfter }));
  }

  private count(kind: LineKind, account: string): number {
    let counts = this.counts.get(account);
    if (counts === undefined) {
      counts = NO_LINES.slice();
      this.counts.set(account, counts);
    }
    return (counts[KIND_PLACES.get(kind) as number] as number)++;
  }

  /** Counts an account among the gainers: it gained in an earlier part of the same step. */
  noteGain(account: AccountId): void {
    this.gainers.set(keyText(account), account);
  }

  /** Accounts whose available balance gained since the last call, in ascending id. */
  takeGainers(): readonly AccountId[] {
    if (this.gainers.size === 0) return NO_ACCOUNTS;
    const gainers = [...this.gainers.values()];
    this.gainers.clear();
    return gainers.length === 1 ? gainers : gainers.sort(compareBytes);
  }

  /** Moves up to `amount` from one pot to an account; returns what was not covered. */
  payUpTo(entry: Posting & { from: PotOf }): Money {
    const { account, pot } = entry.from;
    const has = pot === 'locked' ? this.balance(account).locked : this.spendable(account);
    const paid = (has < entry.amount ? has : entry.amount) as Money;
    this.post({ type: entry.type, from: entry.from, to: entry.to, amount: paid });
    return paid === entry.amount ? NO_MONEY : subMoney(entry.amount, paid);
  }
}

function counterparty(entry: Posting, account: AccountId): Uint8Array {
  const { from, to } = entry;
  const other = from !== undefined && equalBytes(from.account, account) ? to : from;
  return other === undefined || equalBytes(other.account, account) ? NOBODY : other.account;
}

export const available = (account: AccountId): PotOf => ({ account, pot: 'available' });
export const locked = (account: AccountId): PotOf => ({ account, pot: 'locked' });

// Running totals against the ledger (settlement 9): whenever nothing of any period is open, what
// the trading of a home has moved and what is owed for it is what its total lines say.
import assert from 'node:assert/strict';
import { MAX_AMOUNT, type PeriodIndex } from '../../core/src/amount.js';
import { supports } from '../../core/src/rules.js';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import { computeGridOnly, hasNetting } from '../../core/src/gridOnly.js';
import type { AccountId } from '../../core/src/ids.js';
import {
  between,
  gridOnlyOf,
  netOf,
  TOTAL_NAMES,
  type TotalField,
  type Totals,
} from '../../core/src/totals.js';
import { billedIn } from '../../client/src/trading/bill.js';
import { type AuctionRule, hasTwoPrices } from '../../market/src/neighbourhood/auction.js';
import { marketOf } from '../src/chain.js';
import type { EntryType } from '../src/ledger/ledger.js';
import { DELIVERY_PERIODS } from '../src/markets/reputation/tables.js';
import {
  ACCOUNTS,
  ARREARS,
  CORRECTIONS,
  PERIODS,
  POSITIONS,
  SETTLEMENTS,
  SETTLING,
} from '../src/schema.js';
import { NOTED } from '../src/totals/tables.js';
import type { Built } from '../src/transition.js';
import { findForfeited } from '../src/markets/bonds.js';
import { findPeriodVersion } from '../src/versions/versions.js';
import { readerOf } from '../src/world.js';
import { type AuditedChain, TestChain } from './harness.js';
import { linesOf, type ReadLine } from './trade.js';

/** Money that comes and goes without trading, or stays with its owner. */
const BESIDE: ReadonlySet<unknown> = new Set<EntryType>(['issue', 'redeem', 'grant']);

interface Step {
  readonly fields: ReadLine['fields'];
  readonly before: ReadLine['fields'] | undefined;
}

export class TotalsAudit {
  private readonly chain: AuditedChain;
  private readonly moved = new Map<string, bigint>();
  /** Newest line by account and market. */
  private readonly lines = new Map<string, Map<string, ReadLine['fields']>>();

  /** Who had money moved of which no settlement line tells: a home's own bill lacks it. */
  private readonly untold = new Set<string>();

  private hasOwed = false;
  /** Who has amounts that wait for a settlement. Older rules let such a household leave. */
  private noted: readonly AccountId[] = [];

  /** Sales less purchases over ties. */
  private readonly tied = { energyWh: 0n, amount: 0n };

  constructor(chain: AuditedChain) {
    this.chain = chain;
  }

  check(lines: readonly ReadLine[]): void {
    this.hasOwed ||= this.chain.world().entries(ARREARS).length > 0;
    for (const { kind, account, fields } of lines) {
      const name = toHex(account);
      // A debt may come and be paid within one block.
      this.hasOwed ||= kind === 'entry' && fields.type === 'arrears-paid';
      if (kind === 'entry' && !isBeside(fields) && this.isCounted(fields)) {
        const sum = (fields.available as bigint) + (fields.locked as bigint);
        this.moved.set(name, (this.moved.get(name) ?? 0n) + sum);
      }
      if (kind === 'entry' && this.isUntold(fields)) this.untold.add(name);
      if (kind === 'tie') this.followTie(fields);
      if (kind === 'total') this.follow(account as AccountId, fields);
    }
    if (!this.isQuiet()) return;
    this.compare();
    this.reconcile();
  }

  private followTie({ event, energyWh, amount }: ReadLine['fields']): void {
    const sign = event === 'sold' ? 1n : event === 'bought' ? -1n : 0n;
    this.tied.energyWh += sign * (energyWh as bigint);
    this.tied.amount += sign * (amount as bigint);
  }

  /** What the books rest on: neighbours and ties got what neighbours gave (settlement 6.2). */
  private reconcile(): void {
    const all = [...this.lines.values()].flatMap((markets) => [...markets.values()]);
    const apart = (sold: TotalField, bought: TotalField): bigint =>
      all
        .map((line) => between(line as unknown as Totals))
        .reduce((sum, one) => sum + one[sold] - one[bought], 0n);
    assert.equal(apart('soldWh', 'boughtWh'), this.tied.energyWh, 'energy between neighbours');
    if (this.chain.at.chain.markets.some(({ params }) => hasTwoPrices(params.rule as AuctionRule)))
      return;
    assert.equal(apart('soldMoney', 'boughtMoney'), this.tied.amount, 'money between neighbours');
  }

  /** Numbered without a gap, and nothing falls. */
  private follow(id: AccountId, fields: ReadLine['fields']): void {
    const account = toHex(id);
    const markets = this.lines.get(account) ?? new Map<string, ReadLine['fields']>();
    const before = markets.get(String(fields.market));
    assert.equal(fields.number, ((before?.number as bigint | undefined) ?? 0n) + 1n);
    const names = ['period', 'periods', ...TOTAL_NAMES, ...TOTAL_NAMES.map((of) => `${of}Back`)];
    for (const of of names) assert.ok((fields[of] as bigint) >= ((before?.[of] as bigint) ?? 0n));
    this.lines.set(account, markets.set(String(fields.market), fields));
    // After an outage periods may be settled in another order: the line names the newest one.
    // A ranking reward can be a home's first line, with no period in it.
    // So can a gap correction, which also moves the line to a newer period (settlement 9.9).
    const isInTime =
      fields.periods !== (before?.periods ?? 0n) && fields.late === (before?.late ?? 0n);
    const isNext = fields.period !== before?.period && isInTime && !this.untold.has(account);
    if (isNext) this.holdToBill(id, { fields, before });
  }

  /** One period more: what a home reads of its settlement says the same. */
  private holdToBill(account: AccountId, { fields, before }: Step): void {
    const { chain } = this.chain.at;
    const read = readerOf(this.chain.world());
    const period = fields.period as PeriodIndex;
    const market = present(marketOf(chain, String(fields.market), period), 'a market');
    const key = { market: market.id, period, account };
    const line = read(SETTLEMENTS, key);
    // A total stays at the end of its range (settlement 3.4).
    if (line?.version !== 1 || Object.values(fields).includes(MAX_AMOUNT)) return;
    const came = between(fields as unknown as Totals, before as unknown as Totals | undefined);
    const billed = present(
      billedIn({ read, chain }, market, { period, account }),
      'a settled period',
    );
    // After an outage, what a bond of an earlier period has lost may come with a later one.
    const [owner, position] = [read(ACCOUNTS, account), read(POSITIONS, key)];
    const lost = findForfeited(market, owner, position);
    assert.equal(netOf(came) + came.forfeited - lost, billed.money);
    // Totals before version 6 do not net what the grid alone would have billed.
    const isGross =
      hasNetting(market) && !supports(findPeriodVersion(chain, market, period), 'netsGridOnly');
    const gross = computeGridOnly({ ...market.params, isNetted: false }, line).income;
    assert.equal(gridOnlyOf(came), isGross ? gross : billed.gridOnly);
  }

  /** What a period came to that opened under rules without totals is in none. */
  private isCounted({ market, period }: ReadLine['fields']): boolean {
    const { chain } = this.chain.at;
    const config = marketOf(chain, String(market));
    return (
      config === undefined ||
      supports(findPeriodVersion(chain, config, period as PeriodIndex), 'keepsTotals')
    );
  }

  private isUntold({ type, market }: ReadLine['fields']): boolean {
    const { mechanism } = marketOf(this.chain.at.chain, String(market)) ?? {};
    if (type === 'forfeit') return mechanism !== 'call';
    return type === 'handling' || type === 'transfer';
  }

  private isQuiet(): boolean {
    const world = this.chain.world();
    if (this.noted.some((account) => world.get(ACCOUNTS, account) === undefined)) {
      assert.ok(
        this.chain.at.chain.upgrades.length > 0,
        'a forgotten household was billed in full',
      );
      return false;
    }
    this.noted = world.entries(NOTED).map(({ key }) => key.account);
    const waits = [NOTED, CORRECTIONS, SETTLING].some(
      (table) => world.entries(table as never).length > 0,
    );
    const open = world.entries(PERIODS).some(({ value }) => value.sealed + value.trades > 0);
    const unpaid = world
      .entries(DELIVERY_PERIODS)
      .some(({ value }) => value.waiting + value.disputed > 0);
    return !waits && !open && !unpaid;
  }

  private compare(): void {
    // A debt does not say of which period it is.
    if (this.hasOwed && this.chain.at.chain.upgrades.length > 0) return;
    const owed = new Map<string, bigint>();
    for (const { value } of this.chain.world().entries(ARREARS)) {
      const [debtor, creditor] = [toHex(value.debtor), toHex(value.creditor)];
      owed.set(debtor, (owed.get(debtor) ?? 0n) - value.amount);
      owed.set(creditor, (owed.get(creditor) ?? 0n) + value.amount);
    }
    for (const [account, markets] of this.lines) {
      // Totals stay at the end of their range (settlement 3.4).
      if ([...markets.values()].some((line) => Object.values(line).includes(MAX_AMOUNT))) continue;
      const sums = [...markets.values()].map((line) => netOf(between(line as unknown as Totals)));
      const total = sums.reduce((a, b) => a + b, 0n);
      const moved = (this.moved.get(account) ?? 0n) + (owed.get(account) ?? 0n);
      assert.equal(total, moved, `totals of ${account}`);
    }
  }
}

/** Rights are sold by transfers of a market; between people a transfer names none. */
const isBeside = ({ type, market }: ReadLine['fields']): boolean =>
  BESIDE.has(type) || (type === 'transfer' && market === '');

/** A chain that is audited so with each block. */
export class CountedChain extends TestChain {
  readonly #audit = new TotalsAudit(this);

  override block(...of: Parameters<TestChain['block']>): Built {
    const built = super.block(...of);
    this.#audit.check(linesOf(built.receipts));
    return built;
  }
}

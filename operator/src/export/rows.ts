// Turns the events of receipts into the rows of the export. A bill is the difference between two
// consecutive running totals (settlement 9.4), so a correction is a row of differences, no row
// ever changes, and the rows of a month add up to its statement (settlement 9.5).
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { type AccountId, printAccount, systemAccountId } from '../../../core/src/ids.js';
import type { NamedLine } from '../../../core/src/line.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { LineKind } from '../../../core/src/receipt.js';
import {
  computeSharedAmounts,
  NOTHING_SHARED,
  SHARED_TOTAL_NAMES,
  type SharedAmounts,
} from '../../../core/src/shared.js';
import { computeTieAccount } from '../../../core/src/ties.js';
import { type Amounts, amountsBy, backOf, netOf, TOTAL_NAMES } from '../../../core/src/totals.js';
import type { Row, TableName } from './tables.js';

export const EVENT_KINDS = ['trade', 'deal', 'reading', 'settlement', 'total'] as const;

export interface ExportedMarket {
  readonly id: string;
  readonly mechanism: string;
  readonly periodMs: string | bigint;
}

export interface ReceiptEvents {
  readonly height: bigint;
  /** Block time, chain ms. */
  readonly time: bigint;
  readonly lines: readonly NamedLine[];
}

const amount = z.string().regex(/^-?\d+$/);
const payment = z.tuple([z.string(), z.string(), amount, amount, amount]);
/** Seller, buyer, money, height and block time. */
type Payment = z.infer<typeof payment>;

/** A pair can be paid partly from a lock, and neither part need be worth a whole number of Wh. */
function mergePayments(payments: readonly Payment[]): Iterable<Payment> {
  const merged = new Map<string, Payment>();
  for (const [seller, buyer, paid, height, time] of payments) {
    const pair = `${seller} ${buyer} ${height}`;
    const sum = BigInt(paid) + BigInt(merged.get(pair)?.[2] ?? 0);
    merged.set(pair, [seller, buyer, `${sum}`, height, time]);
  }
  return merged.values();
}

/** What later rows need of earlier events. */
export const carriedForm = z.object({
  /** By market and account: the number of settled periods and the net totals, joined by commas. */
  totals: z.array(z.tuple([z.string(), z.string().regex(/^-?\d+(,-?\d+)+$/)])),
  /** By market and period: payments for shared energy whose price is not known yet. */
  payments: z.array(z.tuple([z.string(), z.array(payment)])),
});
export type Carried = z.infer<typeof carriedForm>;

interface RowMakerOptions {
  readonly chainId: Hash;
  readonly markets: readonly ExportedMarket[];
  /** UTC less chain time, ms. */
  readonly aheadMs: bigint;
  readonly carried: Carried;
  readonly emit: (table: TableName, row: Row) => void;
}

const readInteger = (line: NamedLine, name: string): bigint => BigInt(line.fields[name] as bigint);
const namePeriod = ({ fields }: NamedLine): string => `${fields.market}/${fields.period}`;
const nameSettlement = (line: NamedLine): string =>
  `${namePeriod(line)}/${keyText(line.account)}/${line.fields.version}`;
const isFirm = ({ fields }: NamedLine) => fields.event === 'sold' || fields.event === 'bought';

function append<T>(lists: Map<string, T[]>, key: string, item: T): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}

export class RowMaker {
  /** Settlements without a bill: before running totals began, or the first after a late start. */
  omittedBills = 0;
  readonly #options: RowMakerOptions;
  readonly #pool: AccountId;
  readonly #totals: Map<string, string>;
  readonly #payments: Map<string, Payment[]>;
  readonly #printed = new Map<string, string>();
  /** The `shared` events of the current receipt, by `nameSettlement`. */
  #shared = new Map<string, NamedLine>();
  #block: readonly [height: bigint, time: bigint] = [0n, 0n];

  constructor(options: RowMakerOptions) {
    this.#options = options;
    this.#pool = systemAccountId(options.chainId, 'pool:energy');
    this.#totals = new Map(options.carried.totals);
    this.#payments = new Map(options.carried.payments);
  }

  getCarried(): Carried {
    return { totals: [...this.#totals], payments: [...this.#payments] };
  }

  addReceipt({ height, time, lines }: ReceiptEvents): void {
    this.#block = [height, time + this.#options.aheadMs];
    const select = (kind: LineKind) => lines.filter((line) => line.kind === kind);
    this.#addTrades(select('trade'));
    for (const line of select('deal')) this.#addContract(line);
    for (const line of select('entry')) this.#notePayment(line);
    for (const line of select('reading')) this.#addReading(line);
    const contracts = select('tie').filter(isFirm);
    for (const line of contracts) this.#addTieTrade(line);
    this.#shared = new Map(select('shared').map((line) => [nameSettlement(line), line]));
    for (const line of select('shared'))
      this.#addSharedTrades(line, { boughtWh: 1n, boughtMoney: readInteger(line, 'price') });
    this.#addBills(select('settlement'), select('total'), contracts);
  }

  #print(account: unknown): string {
    const key = keyText(account as AccountId);
    const text = this.#printed.get(key) ?? printAccount(account as AccountId);
    this.#printed.set(key, text);
    return text;
  }

  #findMarket({ fields }: NamedLine): ExportedMarket {
    const market = this.#options.markets.find(({ id }) => id === fields.market);
    if (market !== undefined) return market;
    const message = `the market ${fields.market} opened during the export: run the command again`;
    throw new ProtocolError('UNKNOWN_MARKET', message);
  }

  /** The cells `period_start`, `market` and `period`. */
  #describePeriod(line: NamedLine): readonly [bigint, string, bigint] {
    const { id, periodMs } = this.#findMarket(line);
    const period = readInteger(line, 'period');
    return [period * BigInt(periodMs) + this.#options.aheadMs, id, period];
  }

  #listParties({ account, fields }: NamedLine): readonly [seller: string, buyer: string] {
    const [own, other] = [this.#print(account), this.#print(fields.counterparty)];
    return fields.side === 'sell' ? [own, other] : [other, own];
  }

  /** Each trade has one event for each side, and their prices may differ. */
  #addTrades(lines: readonly NamedLine[]): void {
    const nameTrade = (line: NamedLine) => `${namePeriod(line)}/${this.#listParties(line)}`;
    const sales = new Map<string, NamedLine[]>();
    for (const line of lines) if (line.fields.side === 'sell') append(sales, nameTrade(line), line);
    for (const line of lines) {
      if (line.fields.side === 'sell') continue;
      const sale = present(sales.get(nameTrade(line))?.shift(), 'a trade has both sides');
      const energyWh = readInteger(line, 'energyWh');
      const money = [sale, line].map((side) => energyWh * readInteger(side, 'price'));
      const cells = [...this.#listParties(line), energyWh, ...money, ...this.#block, 'contract'];
      this.#options.emit('trades', [...this.#describePeriod(line), ...cells]);
    }
  }

  /** A contract of `reputation` has an event for each state; it is agreed when it turns active. */
  #addContract(line: NamedLine): void {
    if (line.fields.state !== 'ACTIVE' || line.fields.side !== 'buy') return;
    const energyWh = readInteger(line, 'energyWh');
    const money = (energyWh * readInteger(line, 'priceSum')) / 2n;
    const cells = [...this.#listParties(line), energyWh, money, money, ...this.#block, 'contract'];
    this.#options.emit('trades', [...this.#describePeriod(line), ...cells]);
  }

  /** The other party is unknown on this side, so the tie's account stands for it. */
  #addTieTrade(line: NamedLine): void {
    const { market, tie, event } = line.fields;
    const end = { chainId: this.#options.chainId, market: String(market) };
    const parties = [this.#print(line.account), this.#print(computeTieAccount(end, String(tie)))];
    if (event === 'bought') parties.reverse();
    const money = readInteger(line, 'amount');
    const cells = [
      ...parties,
      readInteger(line, 'energyWh'),
      money,
      money,
      ...this.#block,
      'contract',
    ];
    this.#options.emit('trades', [...this.#describePeriod(line), ...cells]);
  }

  #isMetered(line: NamedLine): boolean {
    return hasTrait(this.#findMarket(line).mechanism, 'sharesByMeter');
  }

  /** Shared energy has no trade events, only payments, which precede the period's bills. */
  #notePayment(line: NamedLine): void {
    const { type } = line.fields;
    if (type !== 'shared-energy' && !(type === 'energy' && this.#isMetered(line))) return;
    const paid = -readInteger(line, 'available') - readInteger(line, 'locked');
    // The pool's payments to sellers would count each kWh a second time.
    if (paid <= 0n || equalBytes(line.account, this.#pool)) return;
    const [height, time] = this.#block;
    const parties = this.#listParties(line);
    append(this.#payments, namePeriod(line), [...parties, `${paid}`, `${height}`, `${time}`]);
  }

  /** The chain forgets old prices, but one household's purchase gives that of its period. */
  #addSharedTrades(settlement: NamedLine, { boughtWh, boughtMoney }: Purchase): void {
    const payments = this.#payments.get(namePeriod(settlement));
    if (payments === undefined || boughtWh <= 0n || boughtMoney <= 0n) return;
    this.#payments.delete(namePeriod(settlement));
    const period = this.#describePeriod(settlement);
    for (const [seller, buyer, paid, height, time] of mergePayments(payments)) {
      const money = BigInt(paid);
      const cells = [(money * boughtWh) / boughtMoney, money, money, BigInt(height), BigInt(time)];
      this.#options.emit('trades', [...period, seller, buyer, ...cells, 'shared']);
    }
  }

  #addReading(line: NamedLine): void {
    this.#options.emit('readings', [
      readInteger(line, 'endMs') + this.#options.aheadMs,
      String(line.fields.market),
      this.#print(line.account),
      ...['importWh', 'exportWh', 'sequence'].map((name) => readInteger(line, name)),
      ...this.#block,
    ]);
  }

  #addBills(
    settlements: readonly NamedLine[],
    totals: readonly NamedLine[],
    contracts: readonly NamedLine[],
  ): void {
    const nameHome = (line: NamedLine) => `${line.fields.market}/${this.#print(line.account)}`;
    const unbilled = new Map<string, NamedLine[]>();
    for (const line of settlements) append(unbilled, nameHome(line), line);
    for (const total of totals) {
      const home = nameHome(total);
      const change = this.#advanceTotals(home, total);
      if (change === undefined) continue;
      const waiting = unbilled.get(home) ?? [];
      // A reward that is paid after its period changes the totals without a settlement.
      const isNext = change.isNewPeriod || Number(waiting[0]?.fields.version ?? 1) > 1;
      // So does a purchase over a tie that is proved after `correctionDays`.
      const late = contracts.find((line) => nameHome(line) === home);
      this.#addBill(total, change, (isNext ? waiting.shift() : undefined) ?? late);
    }
    for (const line of [...unbilled.values()].flat()) {
      this.omittedBills++;
      if (this.#isMetered(line)) this.#addSharedTrades(line, readPurchase(line));
    }
  }

  /** undefined: the export began after the household's previous totals. */
  #advanceTotals(home: string, total: NamedLine): Change | undefined {
    const now = [
      readInteger(total, 'periods'),
      ...TOTAL_NAMES.map((name) => readInteger(total, name) - readInteger(total, backOf(name))),
    ];
    const before = this.#totals.get(home)?.split(',');
    this.#totals.set(home, now.join());
    if (before === undefined && readInteger(total, 'number') > 1n) return undefined;
    const [periods, ...cells] = now.map((sum, i) => sum - BigInt(before?.[i] ?? 0));
    return { isNewPeriod: periods !== 0n, cells };
  }

  #addBill(total: NamedLine, { isNewPeriod, cells }: Change, cause?: NamedLine): void {
    const amounts = amountsBy((name) => cells[TOTAL_NAMES.indexOf(name)] ?? 0n);
    // A row without a cause is a late reward or the correction of an old gap.
    const isReward = cause === undefined && amounts.reward !== 0n;
    const kind = isReward ? 'reward' : isNewPeriod ? 'settlement' : 'correction';
    const isMetered = this.#isMetered(total);
    const shared = isMetered ? amounts : this.#findShared(isNewPeriod ? cause : undefined);
    this.#options.emit('bills', [
      this.#describePeriod(total)[0],
      ...this.#describePeriod(cause ?? total),
      this.#print(total.account),
      kind,
      String(cause?.fields.quality ?? ''),
      ...cells,
      netOf(amounts),
      ...this.#block,
      ...SHARED_TOTAL_NAMES.map((name) => shared[name]),
    ]);
    if (isMetered && cause !== undefined && isNewPeriod) this.#addSharedTrades(cause, amounts);
  }

  /** Give only a first settlement: a correction never changes what was shared. */
  #findShared(settlement: NamedLine | undefined): SharedAmounts {
    const line = settlement && this.#shared.get(nameSettlement(settlement));
    if (line === undefined) return NOTHING_SHARED;
    return computeSharedAmounts({
      soldWh: readInteger(line, 'soldWh'),
      boughtWh: readInteger(line, 'boughtWh'),
      price: readInteger(line, 'price'),
      wheeling: readInteger(line, 'wheeling'),
    });
  }
}

interface Change {
  readonly isNewPeriod: boolean;
  /** In the order of `TOTAL_NAMES`. */
  readonly cells: readonly bigint[];
}

type Purchase = Pick<Amounts, 'boughtWh' | 'boughtMoney'>;

/** The settlement of a household that both imported and exported may mix a sale into it. */
const readPurchase = (line: NamedLine): Purchase => ({
  boughtWh: readInteger(line, 'exportWh') === 0n ? readInteger(line, 'tradedWh') : 0n,
  boughtMoney: -readInteger(line, 'energyMoney'),
});

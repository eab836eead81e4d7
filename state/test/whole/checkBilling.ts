// Under version 6, each Wh between two readings is billed exactly once: a home's bills do not
// overlap, lie within a binding, and add up to the difference of its readings.
//
// Two exceptions hold by design. Periods that opened under an older version keep its rules. And
// the state forgets a period after `correctionDays`, so a reading or correction that arrives later
// than that (less one period, for the new deadline) leaves the old bills standing.
import { largest, least, type PeriodIndex } from '../../../core/src/amount.js';
import { keyText, toHex } from '../../../core/src/bytes.js';
import type { NamedLine } from '../../../core/src/line.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { keepMs } from '../../src/boundary/timing.js';
import { type Chain, marketOf } from '../../src/chain.js';
import { findPeriodVersion } from '../../src/versions/versions.js';
import type { World } from '../../src/world.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';
import {
  addEnergy,
  type Binding,
  type Energy,
  type Reading,
  RegisterLedger,
  subtractEnergy,
} from './registers.js';

export const EXACT_FROM_VERSION = 6;

interface Bill extends Energy {
  readonly name: string;
  readonly startMs: bigint;
  readonly endMs: bigint;
  readonly version: number;
  readonly isExact: boolean;
}

const NO_ENERGY: Energy = { importWh: 0n, exportWh: 0n };
const printEnergy = ({ importWh, exportWh }: Energy): string =>
  `${importWh} Wh in, ${exportWh} Wh out`;
const printBills = (bills: readonly Bill[]): string =>
  bills
    .slice(0, 12)
    .map((bill) => `${bill.name} (${printEnergy(bill)})`)
    .join(', ') || 'none';

export class BillingCheck implements Check {
  /** Intervals between two readings that were compared with their bills, and that were exempt. */
  readonly intervals = { checked: 0, olderVersion: 0, tooLate: 0 };
  readonly #registers: RegisterLedger;
  /** By home, then by market and period: the newest version of each bill. */
  readonly #bills = new Map<string, Map<string, Bill>>();

  constructor(genesis: World, timeMs: bigint) {
    this.#registers = new RegisterLedger(genesis, timeMs);
  }

  checkBlock(block: Observed): void {
    for (const receipt of block.receipts) {
      this.#registers.follow(receipt, block);
      for (const line of receipt.lines)
        if (line.kind === 'settlement') this.#keepBill(block.chain, line);
    }
  }

  #keepBill(chain: Chain, { account, fields }: NamedLine): void {
    const period = fields.period as PeriodIndex;
    const name = `${fields.market}/${period}`;
    const market = marketOf(chain, fields.market as string, period);
    ensure(
      market !== undefined,
      'billing',
      () => `${name} is billed outside the life of its market`,
    );
    const bills = this.#bills.get(keyText(account)) ?? new Map<string, Bill>();
    this.#bills.set(keyText(account), bills);
    const version = (bills.get(name)?.version ?? 0) + 1;
    const isExact = findPeriodVersion(chain, market, period) >= EXACT_FROM_VERSION;
    ensure(
      fields.version === version || !isExact,
      'billed twice',
      () => `${name} is settled anew for ${toHex(account)}`,
    );
    const [startMs, endMs] = [period * market.periodMs, (period + 1n) * market.periodMs];
    const [importWh, exportWh] = [fields.importWh as bigint, fields.exportWh as bigint];
    bills.set(name, { name, startMs, endMs, version, isExact, importWh, exportWh });
  }

  checkEnd({ chain }: Observed): void {
    const { bindings } = this.#registers;
    for (const binding of bindings) {
      const all = this.#bills.get(keyText(binding.home))?.values() ?? [];
      const bills = [...all].sort((a, b) => Number(a.startMs - b.startMs));
      const own = bindings.filter(({ home }) => keyText(home) === keyText(binding.home));
      if (own[0] === binding)
        checkTimes(
          own,
          bills.filter(({ isExact }) => isExact),
        );
      this.#checkSums(chain, binding, bills);
    }
  }

  #checkSums(chain: Chain, binding: Binding, bills: readonly Bill[]): void {
    const markets = chain.markets.filter(({ id }) => binding.markets.has(id));
    // A reading inside the time of a bill cannot split it: the interval runs on to the next one.
    const readings = [...binding.readings.values()]
      .filter(({ endMs }) => !bills.some((bill) => bill.startMs < endMs && endMs < bill.endMs))
      .filter(
        ({ endMs }) => !binding.handovers.some((one) => one.startMs < endMs && endMs <= one.endMs),
      )
      .sort((a, b) => Number(a.endMs - b.endMs));
    for (const [i, to] of readings.entries()) {
      const from = readings[i - 1];
      if (from === undefined) continue;
      const exception = findException(chain, markets, [from, to]);
      this.intervals[exception ?? 'checked']++;
      if (exception !== undefined) continue;
      const between = bills.filter(
        ({ startMs, endMs }) => from.endMs <= startMs && endMs <= to.endMs,
      );
      const [billed, counted] = [between.reduce(addEnergy, NO_ENERGY), subtractEnergy(to, from)];
      ensure(
        billed.importWh === counted.importWh && billed.exportWh === counted.exportWh,
        'billing',
        () =>
          `${toHex(binding.home)} counted ${printEnergy(counted)} ` +
          `from ${from.endMs} to ${to.endMs} ms, and was billed ${printEnergy(billed)}. ` +
          `Bills: ${printBills(between)}`,
      );
    }
  }
}

function findException(
  chain: Chain,
  markets: readonly MarketConfig[],
  [from, to]: readonly [Reading, Reading],
) {
  const isOlder = markets.some(
    (market) =>
      findPeriodVersion(chain, market, (from.endMs / market.periodMs) as PeriodIndex) <
      EXACT_FROM_VERSION,
  );
  if (isOlder) return 'olderVersion';
  const ageMs = largest(from.acceptedMs, to.acceptedMs) - from.endMs;
  const keptMs = markets.map((market) => keepMs(market) - market.periodMs).reduce(least, ageMs);
  return ageMs > keptMs ? 'tooLate' : undefined;
}

/** `bills` are those of one home, in order of time. */
function checkTimes(bindings: readonly Binding[], bills: readonly Bill[]): void {
  for (const [i, bill] of bills.entries()) {
    const home = toHex(bindings[0]?.home ?? new Uint8Array());
    const before = bills[i - 1] ?? { ...bill, endMs: bill.startMs };
    ensure(
      before.endMs <= bill.startMs,
      'billed twice',
      () => `bills of ${home} overlap: ${printBills([before, bill])}`,
    );
    const isBound = bindings.some(
      ({ fromMs, untilMs }) =>
        fromMs !== undefined && fromMs <= bill.startMs && bill.endMs <= (untilMs ?? bill.endMs),
    );
    ensure(
      isBound,
      'billed without a meter',
      () => `${home} had no meter in a market for ${printBills([bill])}`,
    );
  }
}

// Compares the running totals by tie, in events and in the state, with the households' contracts
// (settlement 9.8).
import { toHex } from '../../../core/src/bytes.js';
import type { NamedLine } from '../../../core/src/line.js';
import { sumTieAmounts, TIE_TOTAL_NAMES, type TieAmounts } from '../../../core/src/tieTotals.js';
import { TIE_NOTED, TIE_TOTALS } from '../../src/totals/tables.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';

/** One household on one tie. */
interface Trader {
  /** Of all its firm contracts. */
  contracted: TieAmounts;
  /** Its newest `tieTotal` event. */
  reported?: NamedLine['fields'];
}

const check = (holds: boolean, what: string): void => ensure(holds, 'ties', () => what);

const nameHome = (market: unknown, account: Uint8Array): string => `${market}/${toHex(account)}`;

const isSame = (a: Partial<Record<string, unknown>> | undefined, b: TieAmounts): boolean =>
  TIE_TOTAL_NAMES.every((name) => (a?.[name] ?? 0n) === b[name]);

export class TieTotalsCheck implements Check {
  /** By market and household, then by tie. */
  readonly #homes = new Map<string, Map<string, Trader>>();

  checkBlock({ receipts, world }: Observed): void {
    for (const { lines } of receipts) {
      for (const line of lines) if (line.kind === 'tie') this.#addContract(line);
      if (this.#homes.size === 0) continue;
      const parts = lines.filter(({ kind }) => kind === 'tieTotal');
      let expected = 0;
      for (const line of lines) if (line.kind === 'total') expected += this.#follow(line, parts);
      check(parts.length === expected, 'a `tieTotal` event has no `total` event');
    }
    for (const { key, value } of world.entries(TIE_TOTALS))
      for (const { tie, amounts } of value.ties) {
        const trader = this.#homes.get(nameHome(key.market, key.account))?.get(tie);
        const isRight = trader !== undefined && isSame(trader.reported, amounts);
        check(isRight, 'the totals by tie differ from their newest event');
      }
  }

  #addContract({ account, fields }: NamedLine): void {
    if (fields.event !== 'sold' && fields.event !== 'bought') return;
    const { energyWh, amount, fee } = fields as { energyWh: bigint; amount: bigint; fee: bigint };
    const name = nameHome(fields.market, account);
    const ties = this.#homes.get(name) ?? new Map<string, Trader>();
    const old = ties.get(`${fields.tie}`);
    const contracted = sumTieAmounts([
      old?.contracted ?? {},
      fields.event === 'sold'
        ? { soldWh: energyWh, soldMoney: amount }
        : { boughtWh: energyWh, boughtMoney: amount, fees: fee },
    ]);
    this.#homes.set(name, ties.set(`${fields.tie}`, { ...old, contracted }));
  }

  /** Checks the `tieTotal` events of a `total` event, and returns how many it must have. */
  #follow({ account, fields: total }: NamedLine, parts: readonly NamedLine[]): number {
    const home = nameHome(total.market, account);
    const ties = this.#homes.get(home) ?? new Map<string, Trader>();
    for (const [tie, trader] of ties) {
      const fields = parts.find(
        ({ account: of, fields: { market, tie: name, number } }) =>
          name === tie && number === total.number && nameHome(market, of) === home,
      )?.fields;
      ensure(fields !== undefined, 'ties', () => `a total of ${home} omits the tie ${tie}`);
      check(fields.since === (trader.reported?.since ?? total.number), '`since` is not the first');
      for (const name of TIE_TOTAL_NAMES) {
        const [before, now] = [(trader.reported?.[name] ?? 0n) as bigint, fields[name] as bigint];
        check(before <= now && now <= trader.contracted[name], `${name} of a tie is out of range`);
      }
      trader.reported = fields;
    }
    const sum = sumTieAmounts([...ties.values()].map(({ reported }) => reported as TieAmounts));
    for (const name of TIE_TOTAL_NAMES)
      check(sum[name] <= (total[name] as bigint), `${name} over ties exceeds the running total`);
    return ties.size;
  }

  checkEnd({ world }: Observed): void {
    for (const [home, ties] of this.#homes)
      for (const { reported, contracted } of ties.values())
        check(isSame(reported, contracted), `the totals of ${home} miss a contract`);
    check(world.entries(TIE_NOTED).length === 0, 'amounts of a tie stay noted for ever');
  }
}

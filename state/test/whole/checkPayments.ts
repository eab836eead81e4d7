// Billed energy is paid for. In each period under version 6, the grid is paid for as much energy as
// all homes together drew beyond what they fed in, plus their net sales over ties. The existing
// audits add that running totals and grant records agree with the money that moved.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { keyText } from '../../../core/src/bytes.js';
import type { NamedLine } from '../../../core/src/line.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { marketOf } from '../../src/chain.js';
import { findPeriodVersion } from '../../src/versions/versions.js';
import type { AuditedChain } from '../harness.js';
import { GrantAudit } from '../auditGrants.js';
import { TotalsAudit } from '../auditTotals.js';
import { EXACT_FROM_VERSION } from './checkBilling.js';
import { ensure } from './history.js';
import { addTo, type Check, type Observed } from './observed.js';

export class PaymentCheck implements Check {
  /** By market and period, then by home: the newest settlement. */
  readonly #periods = new Map<string, Map<string, NamedLine['fields']>>();
  /** The market of each period when it was settled: the chain forgets terms that have expired. */
  readonly #markets = new Map<string, MarketConfig | undefined>();
  /** By market and period: net sales over ties that its bills contain. */
  readonly #tiedWh = new Map<string, bigint>();
  readonly #audits: readonly (GrantAudit | TotalsAudit)[];

  constructor(chain: AuditedChain) {
    this.#audits = [new GrantAudit(chain), new TotalsAudit(chain)];
  }

  checkBlock({ receipts, chain }: Observed): void {
    // The audit would take a transfer that names a market for the sale of a right.
    const lines = receipts.flatMap(({ tx, lines }) =>
      tx?.kind === 'transfer' ? lines.filter(({ fields }) => fields.type !== 'transfer') : lines,
    );
    if (lines.length === 0) return;
    for (const audit of this.#audits) audit.check(lines);
    for (const receipt of receipts) this.#followTies(receipt.lines);
    for (const { kind, account, fields } of lines) {
      if (kind !== 'settlement') continue;
      const name = `${fields.market}/${fields.period}`;
      this.#markets.set(name, marketOf(chain, fields.market as string, fields.period as bigint));
      this.#periods.set(name, (this.#periods.get(name) ?? new Map()).set(keyText(account), fields));
    }
  }

  #followTies(lines: readonly NamedLine[]): void {
    const has = (wanted: string): boolean => lines.some(({ kind }) => kind === wanted);
    for (const { kind, fields } of lines) {
      // A commit after `correctionDays` changes the totals, and no bill (ties 7.3).
      if (kind !== 'tie' || (has('total') && !has('settlement'))) continue;
      const sign = fields.event === 'sold' ? 1n : fields.event === 'bought' ? -1n : 0n;
      addTo(this.#tiedWh, `${fields.market}/${fields.period}`, sign * (fields.energyWh as bigint));
    }
  }

  checkEnd({ chain }: Observed): void {
    for (const [name, settlements] of this.#periods) {
      const [, index = ''] = name.split('/');
      const period = BigInt(index) as PeriodIndex;
      const market = this.#markets.get(name);
      if (market === undefined || findPeriodVersion(chain, market, period) < EXACT_FROM_VERSION)
        continue;
      const sum = (field: string): bigint =>
        [...settlements.values()].reduce((total, fields) => total + (fields[field] as bigint), 0n);
      const { retail, feedIn } = market.params;
      // Money says nothing about energy that is free. And with payment by contract, a buyer pays
      // for energy that it does not use, which the grid then gets for nothing (market-call 15).
      const isForfeited = market.params.payment === 'contract' && !market.params.residualSharing;
      if (feedIn === 0n || isForfeited) continue;
      const paidWh = sum('gridCharge') / retail - sum('gridCredit') / feedIn;
      const netWh = sum('importWh') - sum('exportWh') + (this.#tiedWh.get(name) ?? 0n);
      ensure(
        paidWh === netWh,
        'payment',
        () => `in ${name} the grid supplied ${netWh} Wh and billed ${paidWh} Wh`,
      );
    }
  }
}

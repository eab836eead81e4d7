// The running totals and their excess give the energy that the grid billed, also for a household
// without a `sharedTotal` event (settlement 12.8).
import { MAX_AMOUNT, type PeriodIndex } from '../../../core/src/amount.js';
import { keyText } from '../../../core/src/bytes.js';
import {
  computeGridEnergy,
  type Excess,
  hasExcess,
  mapExcessFields,
} from '../../../core/src/excess.js';
import type { NamedLine } from '../../../core/src/line.js';
import { hasParam, type MarketConfig } from '../../../core/src/markets.js';
import { amountsBy, between, type Totals } from '../../../core/src/totals.js';
import { marketOf } from '../../src/chain.js';
import { findPeriodVersion } from '../../src/versions/versions.js';
import type { Coverage } from './coverage.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';

const FROM_VERSION = 7;

interface Newest {
  readonly total?: NamedLine['fields'];
  readonly sharedTotal?: NamedLine['fields'];
}

const printHome = ({ account, fields }: NamedLine): string =>
  `${fields.market}/${keyText(account)}`;

export class ExcessCheck implements Check {
  readonly #coverage: Coverage;
  readonly #newest = new Map<string, Newest>();
  /** By market and period, because the chain forgets old parameters. Undefined: no excess. */
  readonly #markets = new Map<string, MarketConfig | undefined>();

  constructor(coverage: Coverage) {
    this.#coverage = coverage;
  }

  checkBlock(block: Observed): void {
    for (const { lines } of block.receipts) {
      const before = new Map<string, Newest>();
      const periods = new Map<string, Set<MarketConfig | undefined>>();
      for (const line of lines) {
        const home = printHome(line);
        if (line.kind === 'settlement' || line.kind === 'tie')
          periods.set(home, (periods.get(home) ?? new Set()).add(this.#findMarket(block, line)));
        if (line.kind !== 'total' && line.kind !== 'sharedTotal') continue;
        const old = this.#newest.get(home) ?? {};
        if (!before.has(home)) before.set(home, old);
        this.#newest.set(home, { ...old, [line.kind]: line.fields });
      }
      for (const [home, old] of before) {
        // A gap correction is billed at mean prices; longGaps.long.test.ts checks its excess.
        if (lines.some((one) => one.kind === 'gapCorrection' && printHome(one) === home)) continue;
        const [market, ...others] = periods.get(home) ?? [];
        if (others.length === 0) this.#compare(market, old, this.#newest.get(home) ?? {});
      }
    }
  }

  #findMarket({ chain }: Observed, { kind, fields }: NamedLine): MarketConfig | undefined {
    const name = `${fields.market}/${fields.period}`;
    if (this.#markets.has(name) || kind === 'tie') return this.#markets.get(name);
    const period = fields.period as PeriodIndex;
    const market = marketOf(chain, String(fields.market), period);
    const isRecorded =
      market !== undefined &&
      hasParam(market.mechanism, 'residualSharing') &&
      findPeriodVersion(chain, market, period) >= FROM_VERSION;
    this.#markets.set(name, isRecorded ? market : undefined);
    return this.#markets.get(name);
  }

  #compare(market: MarketConfig | undefined, old: Newest, next: Newest): void {
    if (Object.values(next.total ?? {}).includes(MAX_AMOUNT)) return;
    const read = ({ total }: Newest) =>
      total === undefined ? amountsBy(() => 0n) : between(total as unknown as Totals);
    const sum = amountsBy((name) => read(next)[name] - read(old)[name]);
    const excess: Excess = mapExcessFields(
      (name) =>
        ((next.sharedTotal?.[name] ?? 0n) as bigint) - ((old.sharedTotal?.[name] ?? 0n) as bigint),
    );
    if (market === undefined) {
      ensure(!hasExcess(excess), 'residual', () => 'an excess where the rules record none');
      return;
    }
    if (hasExcess(excess)) this.#coverage.count('excess over the meter');
    const { retail, feedIn, payment, residualSharing } = market.params;
    const grid = computeGridEnergy({ ...sum, ...excess });
    ensure(
      grid.importWh * retail === sum.gridCharge && grid.exportWh * feedIn === sum.gridCredit,
      'residual',
      () => `the totals of ${market.id} give other energy than the grid billed`,
    );
    // Only energy that a buyer forfeits (market-call 15) is bought and neither used nor sold.
    ensure(
      excess.excessBoughtWh === excess.excessSoldWh || (payment === 'contract' && !residualSharing),
      'residual',
      () => `purchases and sales in ${market.id} exceed the meter by different amounts`,
    );
  }
}

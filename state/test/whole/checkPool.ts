// The pool as a counterparty (settlement 14): no share and no payment for one has two households,
// the shares of a period balance, and the pool neither keeps nor loses money.
import { sumOf } from '../../../core/src/amount.js';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import type { NamedLine } from '../../../core/src/line.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { marketOf } from '../../src/chain.js';
import { SHARES } from '../../src/markets/metered/tables.js';
import { UNWOUND } from '../../src/parking/tables.js';
import { ARREARS, BALANCES, type PeriodKey, periodGroup, SETTLING } from '../../src/schema.js';
import type { Coverage } from './coverage.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';

export class PoolCheck implements Check {
  readonly #coverage: Coverage;

  constructor(coverage: Coverage) {
    this.#coverage = coverage;
  }

  checkBlock(block: Observed): void {
    for (const { lines } of block.receipts) {
      for (const line of lines) if (line.kind === 'entry') checkEntry(block, line);
      const settled = lines.find(({ kind }) => kind === 'settlement');
      if (settled !== undefined) this.#checkShares(block, settled);
    }
    if (block.world.entries(SETTLING).length === 0) this.#checkBalance(block);
  }

  #checkShares({ world, chain }: Observed, { fields }: NamedLine): void {
    const key = { market: fields.market, period: fields.period } as PeriodKey;
    const market = marketOf(chain, key.market, key.period);
    const shares = world.entries(SHARES, periodGroup(key)).map(({ value }) => value);
    if (!market?.params.poolCounterparty || shares.length === 0) return;
    this.#coverage.count(
      `pool in ${market.params.residualSharing ? 'residual sharing' : 'metered'}`,
    );
    if (world.get(UNWOUND, key) !== undefined) this.#coverage.count('pool, unwound');
    const sales = shares.filter(({ buyer }) => equalBytes(buyer, chain.system.pool));
    const purchases = shares.filter(({ seller }) => equalBytes(seller, chain.system.pool));
    const parties = new Set(shares.map(({ seller, buyer }) => keyText(seller) + keyText(buyer)));
    ensure(
      sales.length + purchases.length === shares.length && parties.size === shares.length,
      'pool',
      () => `${periodGroup(key)} has other shares than one for each household and side`,
    );
    for (const field of ['energyWh', 'cleanWh'] as const) {
      const [soldWh, boughtWh] = [sales, purchases].map((side) =>
        sumOf(side.map((share) => share[field] ?? 0n)),
      );
      ensure(soldWh === boughtWh, 'pool', () => `${field} of ${periodGroup(key)} does not balance`);
    }
  }

  #checkBalance({ world, chain }: Observed): void {
    const { pool } = chain.system;
    const { available = 0n, arrears = 0n } = world.get(BALANCES, pool) ?? {};
    const claims = world.entries(ARREARS).filter(({ value }) => equalBytes(value.creditor, pool));
    const claimed = sumOf(claims.map(({ value }) => value.amount));
    if (arrears > 0n) this.#coverage.count('pool in arrears');
    ensure(
      available + claimed === arrears,
      'pool',
      () => `the pool has ${available} and claims ${claimed}, but owes ${arrears}`,
    );
  }

  checkEnd(): void {}
}

function checkEntry({ chain }: Observed, { account, fields }: NamedLine): void {
  const market = marketOf(chain, fields.market as string, fields.period as bigint);
  if (!market?.params.poolCounterparty) return;
  const type = hasTrait(market.mechanism, 'sharesByMeter') ? 'energy' : 'shared-energy';
  const parties = [account, fields.counterparty as Uint8Array];
  ensure(
    fields.type !== type || parties.some((one) => equalBytes(one, chain.system.pool)),
    'pool',
    () => `two households paid each other in ${fields.market}/${fields.period}`,
  );
}

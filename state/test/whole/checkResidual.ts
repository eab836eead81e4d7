// Residual sharing (settlement 12) and credit windows (market-bilateral G11, G12): the events of a
// period balance, no metered Wh is delivered twice, and the totals add up what was shared.
import { least, MAX_AMOUNT, sumOf } from '../../../core/src/amount.js';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { NamedLine } from '../../../core/src/line.js';
import { marketOf } from '../../src/chain.js';
import { SHARES } from '../../src/markets/metered/tables.js';
import { CONTRACTS } from '../../src/markets/reputation/tables.js';
import { UNWOUND } from '../../src/parking/tables.js';
import {
  ACCOUNTS,
  CREDITS,
  DELIVERIES,
  type PeriodKey,
  periodGroup,
  SETTLEMENTS,
  TRADES,
} from '../../src/schema.js';
import { TIE_POSITIONS } from '../../src/ties/tables.js';
import type { World } from '../../src/world.js';
import type { Coverage } from './coverage.js';
import { ensure } from './history.js';
import { addTo, type Check, type Observed } from './observed.js';

type Party = 'seller' | 'buyer';

function sumDelivered(world: World, key: PeriodKey, account: AccountId, party: Party): bigint {
  const group = periodGroup(key);
  const contracts = [
    ...world.entries(TRADES, group).map((one) => [one.key.index, one.value[party]] as const),
    ...world.entries(CONTRACTS, group).map(({ value }) => [value.number, value[party]] as const),
  ];
  return sumOf(
    contracts
      .filter(([, id]) => equalBytes(id, account))
      .map(([index]) => world.get(DELIVERIES, { ...key, index })?.deliveredWh ?? 0n),
  );
}

export class ResidualCheck implements Check {
  readonly #coverage: Coverage;
  /** By market, household and field: the sum of its `shared` events. */
  readonly #sums = new Map<string, bigint>();
  /** By market, period, household and side: energy delivered by contract at the last settlement. */
  readonly #delivered = new Map<string, bigint>();

  constructor(coverage: Coverage) {
    this.#coverage = coverage;
  }

  checkBlock(block: Observed): void {
    const lines = block.receipts.flatMap((receipt) => receipt.lines);
    const totals = new Map<string, NamedLine>();
    for (const line of lines) {
      if (line.kind === 'shared') this.#followShared(block, line);
      if (line.kind === 'sharedTotal')
        totals.set(`${line.fields.market}/${keyText(line.account)}`, line);
    }
    for (const [name, { fields }] of totals)
      for (const field of ['soldWh', 'boughtWh', 'soldMoney', 'boughtMoney', 'fees'])
        ensure(
          fields[field] === least(this.#sums.get(`${name}/${field}`) ?? 0n, MAX_AMOUNT),
          'residual',
          () => `the total ${field} of ${fields.market} is not the sum of the shared events`,
        );
  }

  #followShared(block: Observed, { account, fields }: NamedLine): void {
    const { world, chain } = block;
    const key = { market: fields.market, period: fields.period } as PeriodKey;
    const { soldWh, boughtWh, price, wheeling } = fields as Record<
      'soldWh' | 'boughtWh' | 'price' | 'wheeling',
      bigint
    >;
    const market = marketOf(chain, key.market, key.period);
    const isUnwound = world.get(UNWOUND, key) !== undefined;
    const isTied = world.get(TIE_POSITIONS, { ...key, account }) !== undefined;
    this.#coverage.count(
      fields.version === 1 ? `shared in ${market?.mechanism}` : 'shared, corrected',
    );
    if (isUnwound) this.#coverage.count('shared, unwound');
    if (isTied) this.#coverage.count('shared, tied');
    if (fields.version === 1) {
      const [soldMoney, boughtMoney, fees] = [
        soldWh * price,
        boughtWh * price,
        boughtWh * wheeling,
      ];
      for (const [field, more] of Object.entries({
        soldWh,
        boughtWh,
        soldMoney,
        boughtMoney,
        fees,
      }))
        addTo(this.#sums, `${key.market}/${keyText(account)}/${field}`, more);
    }
    const line = world.get(SETTLEMENTS, { ...key, account });
    if (line === undefined) return;
    const pairs = world.entries(SHARES, periodGroup(key)).map(({ value }) => value);
    for (const [party, sharedWh, meteredWh] of [
      ['seller', soldWh, line.exportWh],
      ['buyer', boughtWh, line.importWh],
    ] as const) {
      const own = pairs.filter((pair) => equalBytes(pair[party], account));
      ensure(
        sumOf(own.map(({ energyWh }) => energyWh)) === sharedWh,
        'residual',
        () => `a ${party} in ${periodGroup(key)} has shared other energy than its pairs`,
      );
      if (isTied || isUnwound || market?.params.payment !== 'delivered') continue;
      const name = `${periodGroup(key)}/${keyText(account)}/${party}`;
      const deliveredWh = sumDelivered(world, key, account, party);
      // Only the household's own correction can leave it with more than its meter recorded.
      const hasRisen =
        line.version === 1 || deliveredWh > (this.#delivered.get(name) ?? deliveredWh);
      ensure(
        !hasRisen || deliveredWh + sharedWh <= meteredWh,
        'residual',
        () => `a ${party} in ${periodGroup(key)} has energy both in a contract and shared`,
      );
      this.#delivered.set(name, deliveredWh);
    }
  }

  checkEnd({ world }: Observed): void {
    for (const { key, value } of world.entries(CREDITS)) {
      ensure(
        value.readmitMs === 0n || world.get(ACCOUNTS, key)?.status === 'suspended',
        'residual',
        () => 'an active household has a time of readmission',
      );
      const { open, failed = [] } = value.windows ?? {};
      if (failed.length > 0) this.#coverage.count('failed credit window');
      failed.forEach(({ fromMs, toMs, biasWh }, i) => {
        const nextMs = failed[i + 1]?.fromMs ?? open?.fromMs ?? 0n;
        ensure(
          fromMs < toMs && toMs <= nextMs && biasWh > 0n,
          'residual',
          () => 'credit windows overlap, or one failed without a bias',
        );
      });
    }
  }
}

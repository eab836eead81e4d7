// Under version 6, each grant that is due is paid, unless the pool is empty. What is due is counted
// here from blocks, admissions, verifications and delivered clean energy. A period that was
// unwound earns no grants.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { equalBytes, keyText, toHex } from '../../../core/src/bytes.js';
import { type AccountId, accountIdOf } from '../../../core/src/ids.js';
import type { NamedLine } from '../../../core/src/line.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { TxOf } from '../../../core/src/tx.js';
import { judgeDelivery, sealVerdict } from '../../../core/src/verification.js';
import { type Chain, marketOf } from '../../src/chain.js';
import { SHARES } from '../../src/markets/metered/tables.js';
import { PARKED, UNWOUND } from '../../src/parking/tables.js';
import type { GrantCause } from '../../src/points/tables.js';
import { isGreenSource } from '../../../core/src/sources.js';
import { SOURCES } from '../../src/sources/tables.js';
import {
  ACCOUNTS,
  BALANCES,
  DELIVERIES,
  OLD_SETTLEMENTS,
  type PeriodKey,
  periodGroup,
  SETTLEMENTS,
  TRADES,
} from '../../src/schema.js';
import { TIE_POSITIONS } from '../../src/ties/tables.js';
import { VERIFIER_DUTIES } from '../../src/verification/dutyTables.js';
import { VERIFYING } from '../../src/verification/tables.js';
import { findPeriodVersion } from '../../src/versions/versions.js';
import type { World } from '../../src/world.js';
import { EXACT_FROM_VERSION } from './checkBilling.js';
import { ensure } from './history.js';
import { addTo, type Check, type Observed, type ObservedReceipt } from './observed.js';

const PARAMS = {
  registration: 'grantRegistration',
  cleanKwh: 'grantCleanKwh',
  verification: 'grantVerification',
  block: 'grantBlock',
} as const satisfies Record<GrantCause, string>;

interface Delivery {
  readonly market: string;
  readonly seller: AccountId;
  readonly buyer: AccountId;
  readonly wh: bigint;
}

function isAlwaysGreen(world: World, account: AccountId): boolean {
  const history = world.get(SOURCES, account);
  if (history === undefined) return world.get(ACCOUNTS, account)?.green === true;
  return [history.before, ...history.changes.map(({ value }) => value)].every(isGreenSource);
}

const findAmount = (market: MarketConfig | undefined, cause: GrantCause): bigint =>
  market?.params.points ? market.params[PARAMS[cause]] : 0n;

/** Grants for blocks and admissions are those of the first open market with the module `points`. */
const findFirstMarket = (chain: Chain, timeMs: bigint): MarketConfig | undefined =>
  chain.markets
    .filter(({ params }) => params.points)
    .flatMap(({ id, periodMs }) => marketOf(chain, id, timeMs / periodMs) ?? [])[0];

const isUnwound = (world: World, key: PeriodKey): boolean =>
  world.get(UNWOUND, key) !== undefined || world.get(PARKED, key)?.unwinding !== undefined;

const nameGrant = (cause: GrantCause, account: Uint8Array): string =>
  `${cause} for ${toHex(account)}`;

export class GrantCheck implements Check {
  /** Causes of which at least one grant was required. */
  readonly causes = new Set<GrantCause>();
  /** Numbers of grants by cause and account. */
  readonly #due = new Map<string, bigint>();
  readonly #granted = new Map<string, bigint>();
  /** Proposers of the blocks whose grants wait for a settlement. */
  #waiting: { readonly proposer: AccountId; readonly timeMs: bigint }[] = [];
  /** By contract: the energy that was delivered, after corrections. */
  readonly #deliveries = new Map<string, Delivery>();
  /** Markets that settled a period without a grant for clean energy: their sums tell nothing. */
  readonly #withoutCleanGrant = new Set<string>();
  #verified: { readonly key: PeriodKey; readonly account: AccountId }[] = [];
  #pool: bigint;

  constructor(genesis: World, chain: Chain) {
    this.#pool = genesis.get(BALANCES, chain.system.grants)?.available ?? 0n;
  }

  #require(cause: GrantCause, account: AccountId, count = 1n): void {
    if (count > 0n) this.causes.add(cause);
    addTo(this.#due, nameGrant(cause, account), count);
  }

  checkBlock(block: Observed): void {
    const { chain, built, timeMs } = block;
    const pool = keyText(chain.system.grants);
    const isExact = chain.version >= EXACT_FROM_VERSION;
    for (const receipt of block.receipts) {
      for (const line of receipt.lines) {
        if (line.kind === 'entry' && keyText(line.account) === pool)
          this.#pool = line.after.available;
        if (line.kind === 'grant' && isExact) this.#checkPayment(chain, line);
      }
      if (isExact) this.#countTransaction(block, receipt);
      this.#countSettlement(block, receipt);
    }
    // The state forgets that a period was unwound when the period expires.
    this.#verified = this.#verified.filter(({ key }) => !isUnwound(block.world, key));
    if (isExact && findAmount(findFirstMarket(chain, timeMs), 'block') > 0n)
      this.#waiting.push({
        proposer: accountIdOf(chain.chainId, built.block.head.proposer),
        timeMs,
      });
  }

  #checkPayment(chain: Chain, { account, fields }: NamedLine): void {
    const cause = fields.cause as GrantCause;
    const [due, paid] = [fields.due as bigint, fields.paid as bigint];
    const name = nameGrant(cause, account);
    const market = marketOf(chain, fields.market as string, fields.period as bigint);
    const each = cause === 'registration' ? due : findAmount(market, cause);
    ensure(each > 0n, 'grants', () => `${name} is paid although its market has no such grant`);
    ensure(
      paid === due || this.#pool < each,
      'grants',
      () => `${name}: ${paid} of ${due} paid from a pool of ${this.#pool}`,
    );
    // A sum beyond the range of money is capped, and then stands for any number of grants.
    addTo(this.#granted, name, due % each === 0n ? due / each : due);
  }

  #countTransaction({ chain, world, timeMs }: Observed, { tx }: ObservedReceipt): void {
    if (tx?.kind === 'admit' && findAmount(findFirstMarket(chain, timeMs), 'registration') > 0n)
      this.#require('registration', accountIdOf(chain.chainId, tx.body.publicKey));
    if (tx?.kind === 'attest') this.#countBallots(chain, world, tx);
    if (tx?.kind !== 'verify') return;
    const ballots = world.get(VERIFYING, tx.body)?.ballots ?? [];
    const isRight = ballots.some(
      ({ validator, right }) => right && keyText(validator) === keyText(tx.sender),
    );
    if (isRight && findAmount(marketOf(chain, tx.body.market, tx.body.period), 'verification') > 0n)
      this.#verified.push({ key: tx.body, account: tx.sender });
  }

  #countBallots(chain: Chain, world: World, { body, sender: account }: TxOf<'attest'>): void {
    const { market, period, seals } = body;
    const duty = world.get(VERIFIER_DUTIES, { market, period, account });
    if (duty === undefined || findAmount(marketOf(chain, market, period), 'verification') === 0n)
      return;
    const voter = { chainId: chain.chainId, market, period, account, salt: duty.salt };
    const right = duty.checks.map((check) => sealVerdict(voter, check, judgeDelivery(check)));
    if (right.map(toHex).join() === seals.map(toHex).join())
      this.#verified.push(...seals.map(() => ({ key: body, account })));
  }

  #countSettlement({ chain, world }: Observed, { lines }: ObservedReceipt): void {
    for (const { kind, account, fields } of lines) {
      if (kind !== 'deal' || fields.side !== 'sell' || fields.state !== 'SETTLED') continue;
      const parties = { seller: account, buyer: fields.counterparty as AccountId };
      const delivery = {
        market: fields.market as string,
        ...parties,
        wh: fields.deliveredWh as bigint,
      };
      this.#deliveries.set(toHex(fields.contract as Uint8Array), delivery);
    }
    const fields = lines.find(({ kind }) => kind === 'settlement')?.fields;
    const market = fields && marketOf(chain, fields.market as string, fields.period as bigint);
    if (fields === undefined || market === undefined) return;
    const key = { market: market.id, period: fields.period as PeriodIndex };
    const isExact =
      findPeriodVersion(chain, market, key.period) >= EXACT_FROM_VERSION && !isUnwound(world, key);
    if (!isExact || findAmount(market, 'cleanKwh') === 0n) this.#withoutCleanGrant.add(market.id);
    const group = periodGroup(key);
    for (const { key: at, value } of world.entries(SHARES, group)) {
      // Energy that a party only passes on earns nothing. A correction does not change that.
      const name = `${group}/${at.index}`;
      const [seller, buyer] = [value.seller, value.buyer].map(
        (account) =>
          world.get(OLD_SETTLEMENTS, { ...key, account, version: 1n }) ??
          world.get(SETTLEMENTS, { ...key, account }),
      );
      const isResold =
        world.get(TIE_POSITIONS, { ...key, account: value.seller })?.side === 'buy' ||
        world.get(TIE_POSITIONS, { ...key, account: value.buyer })?.side === 'sell' ||
        (seller?.shared !== undefined && seller.shared.soldWh > seller.exportWh) ||
        (buyer?.shared !== undefined && buyer.shared.boughtWh > buyer.importWh);
      this.#deliveries.set(name, {
        market: market.id,
        ...value,
        wh: value.cleanWh ?? (isResold ? 0n : value.energyWh),
      });
    }
    for (const { key: at, value } of market.mechanism === 'reputation'
      ? []
      : world.entries(TRADES, group)) {
      const wh = world.get(DELIVERIES, at)?.deliveredWh ?? 0n;
      this.#deliveries.set(`${group}/${at.index}`, { market: market.id, ...value, wh });
    }
    const startMs = key.period * market.periodMs;
    const paysBlocks =
      findFirstMarket(chain, startMs)?.id === market.id && findAmount(market, 'block') > 0n;
    if (!isExact || !paysBlocks || fields.version !== 1) return;
    // A settlement pays at least for the blocks that were final when its period ended.
    const endMs = startMs + market.periodMs;
    for (const { proposer, timeMs } of this.#waiting)
      if (timeMs < endMs) this.#require('block', proposer);
    this.#waiting = this.#waiting.filter(({ timeMs }) => timeMs >= endMs);
  }

  /** Seller and buyer each get a grant for every whole clean kWh between two homes. */
  #countCleanEnergy(world: World, pool: AccountId): void {
    const pairs = new Map<string, Delivery>();
    for (const delivery of this.#deliveries.values()) {
      const name = `${delivery.market}/${keyText(delivery.seller)}${keyText(delivery.buyer)}`;
      pairs.set(name, { ...delivery, wh: delivery.wh + (pairs.get(name)?.wh ?? 0n) });
    }
    for (const { market, seller, buyer, wh } of pairs.values())
      if (
        (equalBytes(seller, pool) || isAlwaysGreen(world, seller)) &&
        !equalBytes(seller, buyer) &&
        !this.#withoutCleanGrant.has(market)
      )
        for (const party of [seller, buyer].filter((one) => !equalBytes(one, pool)))
          this.#require('cleanKwh', party, wh / 1000n);
  }

  checkEnd({ world, chain }: Observed): void {
    this.#countCleanEnergy(world, chain.system.pool);
    for (const { account } of this.#verified) this.#require('verification', account);
    for (const [name, due] of this.#due) {
      const granted = this.#granted.get(name) ?? 0n;
      ensure(granted >= due, 'grants', () => `${name}: ${due} were due, ${granted} were granted`);
    }
  }
}

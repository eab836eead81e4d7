// Clean energy of a settled period (settlement 5.8, market-reputation 1.11, 1.12): what a clean
// seller delivered to a buyer adds up per pair; each whole kWh moves a label and earns both the
// grant. Which markets do so, their modules say.
import type { PeriodIndex, WattHour } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import { wholeKwh } from '../../../market/src/settle/labels.js';
import type { Chain } from '../chain.js';
import { findGrantingMarket, grant, grantAmount, grantPair } from '../points/grants.js';
import { PACKED } from '../points/tables.js';
import { makesGreen } from '../sources/lookUp.js';
import { findPeriodVersion } from '../versions/versions.js';
import type { World } from '../world.js';
import type { CertifyAt } from './certify.js';
import { makeLabels, type Metered, moveLabels } from './labels.js';
import { CLEAN_PAIRS } from './tables.js';

export interface CleanAt extends CertifyAt {
  readonly chain: Chain;
  readonly market: MarketConfig;
}

export const countsCleanEnergy = (market: MarketConfig): boolean =>
  market.params.certificates || grantAmount(market, 'cleanKwh') > 0n;

function packs(chain: Chain, market: MarketConfig, period: PeriodIndex): boolean {
  if (grantAmount(market, 'block') === 0n) return false;
  const version = findPeriodVersion(chain, market, period);
  const granting = findGrantingMarket(chain, { version, timeMs: period * market.periodMs });
  // Older versions compare objects, so a period with a tariff band or earlier parameters pays none.
  if (!supports(version, 'grantsByTermsInForce')) return granting === market;
  return granting?.id === market.id;
}

/** Whether settlement has anything to do here. */
export const hasCleanStep = (chain: Chain, market: MarketConfig, period: PeriodIndex): boolean =>
  countsCleanEnergy(market) || packs(chain, market, period);

/** Labels of what a home fed in, or of the difference that a correction makes. */
export function produce(at: CleanAt, metered: Omit<Metered, 'market'>): void {
  const { world, market } = at;
  const { account, period } = metered;
  if (!market.params.certificates || !makesGreen({ world, market, period }, account)) return;
  makeLabels(at, { ...metered, market: at.market.id });
}

export interface Delivered {
  readonly seller: AccountId;
  readonly buyer: AccountId;
  readonly period: bigint;
  /** Negative: a correction downwards, which moves nothing back. */
  readonly wh: bigint;
}

/** Adds to the clean energy between two accounts, and returns the kWh that have become whole. */
function moveWholeKwh(at: CleanAt, { seller, buyer, wh }: Delivered): bigint {
  const { world, market } = at;
  const key = { market: market.id, seller, buyer };
  const before = world.get(CLEAN_PAIRS, key)?.openWh ?? 0n;
  const { kwh: count, openWh } = wholeKwh(before as WattHour, wh as WattHour);
  if (openWh !== 0n) world.set(CLEAN_PAIRS, key, { openWh });
  else if (before !== 0n) world.delete(CLEAN_PAIRS, key);
  if (count > 0n && market.params.certificates) moveLabels(at, { seller, buyer, count });
  return count;
}

/** Clean energy delivered by one contract. */
export function deliverClean(at: CleanAt, delivered: Delivered): void {
  const { world, market } = at;
  const { seller, buyer, period, wh } = delivered;
  if (wh === 0n || !countsCleanEnergy(market) || !makesGreen({ world, market, period }, seller))
    return;
  const count = moveWholeKwh(at, delivered);
  if (count > 0n) grantPair(at, { seller, buyer, market, period, count });
}

/** The clean part of a household's sale to the pool, or of its purchase (settlement 14.4). */
export function deliverCleanShare(at: CleanAt, delivered: Delivered): void {
  const { seller, buyer, period, wh } = delivered;
  if (wh === 0n) return;
  const account = equalBytes(seller, at.chain.system.pool) ? buyer : seller;
  const count = moveWholeKwh(at, delivered);
  grant(at, { account, cause: 'cleanKwh', market: at.market, period, count });
}

/** Grants of the blocks packed since the last settlement of the granting market. */
export function grantBlocks(at: CleanAt, period: PeriodIndex): void {
  const { world, chain, market } = at;
  if (!packs(chain, market, period)) return;
  for (const { key, value } of world.entries(PACKED)) {
    world.delete(PACKED, key);
    grant(at, { account: key, cause: 'block', market, period, count: value.blocks });
  }
}

/** The block before was packed by `proposer`: it is final, and counts once. */
export function countPacked(
  world: World,
  chain: Chain,
  { proposer, timeMs }: { readonly proposer: AccountId; readonly timeMs: bigint },
): void {
  const market = findGrantingMarket(chain, { version: chain.version, timeMs });
  if (market === undefined || grantAmount(market, 'block') === 0n) return;
  const blocks = world.get(PACKED, proposer)?.blocks ?? 0n;
  world.set(PACKED, proposer, { blocks: blocks + 1n });
}

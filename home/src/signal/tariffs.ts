// A member's prices in one slot of the signal, in a prepaid market and in `sharing`. No I/O.
import { PPM, sumOf } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type MarketTerms, marketAt } from '../../../core/src/marketTerms.js';
import { type MarketConfig, middlePrice, pricedAt, wheelingOf } from '../../../core/src/markets.js';
import { hasPool, hasTrait } from '../../../core/src/mechanismTraits.js';
import {
  SHARING_PRICE_DECIMALS,
  type SharingFee,
  type SharingPrice,
  type SharingTariff,
  type TariffGroup,
} from '../../../core/src/sharingTariff.js';
import { DAY_MS } from '../../../core/src/time.js';
import { findTariff } from '../../../market/src/sharing/invoice.js';
import type { LocalDay } from '../../../market/src/sharing/model.js';
import { computeCost, type IndexPart } from '../../../market/src/sharing/prices.js';
import { createLocalDay, findLocalDay } from '../../../bills/src/sharing/calendar.js';
import { SLOT_MS, type SlotTariff } from './signal.js';

export interface PrepaidTerms {
  readonly market: MarketConfig;
  readonly terms: readonly MarketTerms[];
  readonly priceDecimals: number;
}

/** Where only bids make the price, neighbours are expected to meet half way. */
export function findPrepaidTariff(of: PrepaidTerms, startMs: number): SlotTariff {
  const open = marketAt(of.terms, of.market, BigInt(startMs));
  const market = open ?? pricedAt(of.market, BigInt(startMs));
  const { params, mechanism } = market;
  const convert = (price: bigint): number => Number(price) / 10 ** of.priceDecimals;
  const [gridBuy, gridSell] = [convert(params.retail), convert(params.feedIn)];
  if (open === undefined) return { gridBuy, gridSell, sharedBuy: gridBuy, sharedSell: gridSell };
  const price = hasPool(market) ? params.price : middlePrice(params);
  const wheeling = wheelingOf(market);
  // In a pool only the buyer pays the network fee.
  const sellerFee = hasTrait(mechanism, 'negotiatesContracts') && !hasPool(market) ? wheeling : 0n;
  const [buy, sell] = [convert(price + wheeling), convert(price - sellerFee)];
  // Nobody shares at a price that is worse for one side than the grid's.
  const isShared = buy <= gridBuy && sell >= gridSell;
  const [sharedBuy, sharedSell] = isShared ? [buy, sell] : [gridBuy, gridSell];
  return { gridBuy, gridSell, sharedBuy, sharedSell };
}

/** What the chain does not know of a member of a `sharing` community. */
export interface SharingMember {
  /** The name of the tariff group; absent or empty: the first. */
  readonly group?: string | undefined;
  /** The prices of the member's own supplier, with VAT. */
  readonly supplier?:
    | { readonly buy?: SharingPrice | undefined; readonly sell?: SharingPrice | undefined }
    | undefined;
  readonly isVatLiable?: boolean | undefined;
}

export interface SharingTerms extends SharingMember {
  readonly zone: string;
  readonly tariffs: readonly SharingTariff[];
  /** Of two parts that cover a time, the first counts. */
  readonly indexes: readonly IndexPart[];
}

/** A supplier whose prices are not known is taken to be worse than the community by this part. */
export const ASSUMED_MARGIN = 0.25;
/** An index without a price for a slot repeats that of the same time, up to so many days ago. */
export const INDEX_DAYS = 62;

function findGroup({ groups }: SharingTariff, name: string | undefined): TariffGroup {
  const group =
    groups.find((one) => !name || one.name === name) ??
    groups.find((one) => one.name.toLowerCase() === name?.toLowerCase());
  if (group !== undefined) return group;
  const names = groups.map((one) => one.name).join(', ');
  throw new ProtocolError('NOT_FOUND', `the tariff has no group "${name}"; choose one of ${names}`);
}

/** The newest price of the index at this time of day, as a part that covers the slot. */
function repeatIndex(indexes: readonly IndexPart[], name: string, startMs: number): IndexPart[] {
  for (let ms = startMs; ms >= startMs - INDEX_DAYS * DAY_MS; ms -= DAY_MS)
    for (const part of indexes) {
      const price = part.prices[Math.floor((ms - part.startMs) / part.intervalMs)];
      if (part.name === name && price !== undefined)
        return [{ name, startMs, intervalMs: SLOT_MS, prices: [price] }];
    }
  return [];
}

const convertPrice = (price: bigint): number => Number(price) / 10 ** SHARING_PRICE_DECIMALS;

function findPrice(bands: SharingPrice, calendar: LocalDay, all: readonly IndexPart[]): number {
  const names = new Set(bands.flatMap(({ index }) => index ?? []));
  const indexes = [...names].flatMap((name) => repeatIndex(all, name, calendar.startMs));
  return convertPrice(computeCost(bands, { calendar, indexes }, [1n]));
}

const sumFees = ({ fees }: TariffGroup, unit: SharingFee['per']): number =>
  convertPrice(sumOf(fees.map(({ per, amount }) => (per === unit ? amount : 0n))));

/** The function throws NOT_FOUND where a tariff, the group or an index is missing. */
export function createSharingTariff(of: SharingTerms): (startMs: number) => SlotTariff {
  let local: LocalDay | undefined;
  return (startMs) => {
    const findMinute = (): number | undefined =>
      local?.clockMinutes[(startMs - local.startMs) / SLOT_MS];
    if (local === undefined || findMinute() === undefined)
      local = createLocalDay(of.zone, findLocalDay(of.zone, startMs), SLOT_MS);
    const slot = { ...local, startMs, clockMinutes: [findMinute() ?? 0] };
    const tariff = findTariff(of.tariffs, local.day);
    const group = findGroup(tariff, of.group);
    const price = (bands: SharingPrice): number => findPrice(bands, slot, of.indexes);
    const charged = 1 + Number(tariff.chargeVatPpm) / Number(PPM);
    const credited = 1 + (of.isVatLiable ? Number(tariff.creditVatPpm) / Number(PPM) : 0);
    const sharedBuy = (price(group.buy) + sumFees(group, 'kWh-bought')) * charged;
    const sharedSell = price(group.sell) * credited - sumFees(group, 'kWh-sold') * charged;
    const { buy, sell } = of.supplier ?? {};
    const supplierBuy = (): number =>
      buy ? price(buy) : sharedBuy + ASSUMED_MARGIN * Math.abs(sharedBuy);
    const supplierSell = (): number =>
      sell ? price(sell) : sharedSell - ASSUMED_MARGIN * Math.abs(sharedSell);
    return {
      gridBuy: group.restBuy ? price(group.restBuy) * charged : supplierBuy(),
      gridSell: group.restSell ? price(group.restSell) * credited : supplierSell(),
      sharedBuy,
      sharedSell,
    };
  };
}

/** Whether the price of a kWh that is not shared rests on `ASSUMED_MARGIN` today. */
export function isSupplierAssumed(of: SharingTerms, nowMs: number): boolean {
  const group = findGroup(findTariff(of.tariffs, findLocalDay(of.zone, nowMs)), of.group);
  return group.restBuy === undefined && of.supplier?.buy === undefined;
}

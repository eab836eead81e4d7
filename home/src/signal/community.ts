// One community's price signal for any of its members. The home and the personal page each keep one
// of these, which asks the node at most once an hour however many requests there are.
import { ProtocolError } from '../../../core/src/errors.js';
import { listIndexNames, SHARING_PRICE_DECIMALS } from '../../../core/src/sharingTariff.js';
import { HOUR_MS } from '../../../core/src/time.js';
import type { IndexPart } from '../../../market/src/sharing/prices.js';
import { findMean, type Outside } from '../../../client/src/agent/series.js';
import type { CommunityPast } from './forecast.js';
import {
  type Caller,
  fetchPrepaidPast,
  fetchRecentIndex,
  fetchSharingBooks,
  type SharingBooks,
} from './published.js';
import { computeSignal, type SignalInput, type SignalSlot, type SlotTariff } from './signal.js';
import {
  createSharingTariff,
  findPrepaidTariff,
  INDEX_DAYS,
  isSupplierAssumed,
  type PrepaidTerms,
  type SharingMember,
} from './tariffs.js';

export interface SignalRequest extends SharingMember {
  /** Chain ms, like the times of `outside` and of the result. */
  readonly nowMs: number;
  /** Any text that differs between members and stays the same, such as the account. */
  readonly member: string;
  readonly market: PrepaidTerms | { readonly sharing: string; readonly zone: string };
  readonly outside?: Outside | undefined;
}

export interface Signal {
  readonly slots: readonly SignalSlot[];
  /** The hours of published sums behind the forecast; with none, the prices are the grid's. */
  readonly pastHours: number;
  /** The member's supplier's price is not known, so the level of the prices is a guess. */
  readonly isSupplierAssumed: boolean;
  /** The supplier's price that the member gave is probably in cents. */
  readonly isSupplierImplausible: boolean;
}

/** Cents are a hundred times too much, and no supplier's price is this far from the community's. */
const MAX_SUPPLIER_RATIO = 15;

function exceedsCommunityPrices(tariffs: readonly SlotTariff[]): boolean {
  const sharedMax = Math.max(...tariffs.map((one) => Math.max(one.sharedBuy, one.sharedSell)));
  const gridMax = Math.max(...tariffs.map((one) => Math.max(one.gridBuy, one.gridSell)));
  return sharedMax > 0 && gridMax > MAX_SUPPLIER_RATIO * sharedMax;
}

type Basis = Pick<SignalInput, 'past' | 'findTariff'> & Pick<Signal, 'isSupplierAssumed'>;

function listOutsideParts({ prices }: Outside = {}): IndexPart[] {
  if (prices === undefined) return [];
  return prices.series.map(({ startMs, endMs, value }) => ({
    name: prices.index,
    startMs,
    intervalMs: endMs - startMs,
    prices: [BigInt(Math.round(value * 10 ** SHARING_PRICE_DECIMALS))],
  }));
}

interface Fetched {
  readonly hour: number;
  readonly value: Promise<unknown>;
}

export class CommunitySignal {
  readonly #node: Caller;
  readonly #fetched = new Map<string, Fetched>();

  constructor(node: Caller) {
    this.#node = node;
  }

  /** Throws NOT_FOUND where a price is missing, and the node's error if it has never answered. */
  async compute(request: SignalRequest): Promise<Signal> {
    const { nowMs, member, outside } = request;
    const { past, findTariff, isSupplierAssumed } = await this.#fetchBasis(request);
    const findSun = (startMs: number): number | undefined =>
      outside?.irradiance && findMean(outside.irradiance, startMs, startMs + HOUR_MS);
    const slots = computeSignal({ nowMs, member, past, findTariff, findSun });
    const hasSupplier = 'sharing' in request.market && request.supplier !== undefined;
    const isSupplierImplausible =
      hasSupplier && exceedsCommunityPrices(slots.map(({ startMs }) => findTariff(startMs)));
    return { slots, pastHours: past.hours.length, isSupplierAssumed, isSupplierImplausible };
  }

  async #fetchBasis(request: SignalRequest): Promise<Basis> {
    const { nowMs, market: of, group, supplier, isVatLiable } = request;
    const node = this.#node;
    if (!('sharing' in of)) {
      const past = await this.#remember('totals', nowMs, (last?: CommunityPast) =>
        fetchPrepaidPast(node, nowMs, last),
      );
      return { past, findTariff: (ms) => findPrepaidTariff(of, ms), isSupplierAssumed: false };
    }
    const market = of.sharing;
    const { zone, tariffs, past } = await this.#remember(
      `books/${market}`,
      nowMs,
      (last?: SharingBooks) => fetchSharingBooks(node, { market, zone: of.zone }, last),
    );
    const own = [...(supplier?.buy ?? []), ...(supplier?.sell ?? [])];
    const names = [...tariffs.flatMap(listIndexNames), ...own.flatMap(({ index }) => index ?? [])];
    const indexes: IndexPart[] = [];
    for (const name of new Set(names)) {
      const fetchParts = () => fetchRecentIndex(node, { market, name, nowMs, days: INDEX_DAYS });
      indexes.push(...(await this.#remember(`index/${market}/${name}`, nowMs, fetchParts)));
    }
    indexes.push(...listOutsideParts(request.outside));
    const terms = { zone, tariffs, indexes, group, supplier, isVatLiable };
    const findTariff = createSharingTariff(terms);
    return { past, findTariff, isSupplierAssumed: isSupplierAssumed(terms, nowMs) };
  }

  /** While the node does not answer, its last answer stands. */
  #remember<T>(key: string, nowMs: number, fetchValue: (last?: T) => Promise<T>): Promise<T> {
    const hour = Math.floor(nowMs / HOUR_MS);
    const known = this.#fetched.get(key);
    if (known?.hour === hour) return known.value as Promise<T>;
    const renew = async (): Promise<T> => {
      const last = (await known?.value) as T | undefined;
      return fetchValue(last).catch((error: unknown) => {
        if (last !== undefined && error instanceof ProtocolError) return last;
        throw error;
      });
    };
    const value = renew();
    value.catch(() => this.#fetched.delete(key));
    this.#fetched.set(key, { hour, value });
    return value;
  }
}

// What a member's personal page gets, in one form for `sharing` and for prepaid markets
// (docs/households/personal-page.md).
import type { PriceBand, SharingFee } from '../../../core/src/sharingTariff.js';
import type { Direction } from '../../../market/src/sharing/model.js';

/** The shared energy is part of the whole, and is absent where it is not known or not shown. */
export interface Energy {
  readonly importWh: number;
  readonly exportWh: number;
  readonly shared?: { readonly importWh: number; readonly exportWh: number } | undefined;
}

export interface Bucket extends Energy {
  readonly startMs: number;
  /** Some of its values are missing or can still change. */
  readonly isProvisional: boolean;
}

export interface SpanEnergy {
  readonly buckets: readonly Bucket[];
  /** The length of the buckets of a single day. */
  readonly periodMs: number;
  /** Undefined if there are no values. */
  readonly total: Energy | undefined;
  /** It has days that are not billed yet, whose shares are rounded. */
  readonly isOpen: boolean;
  /** Some shares are still to be computed: ask again. */
  readonly isPending: boolean;
}

export interface Meter {
  readonly number: string;
  /** What the member calls it. */
  readonly name?: string;
  readonly direction?: Direction;
  /** The last day with a value; undefined if it never reported. */
  readonly lastDay: string | undefined;
  /** Its first day, until that day is over; no value can be expected before. */
  readonly startsOn?: string;
}

/** A member's meters, and the time for which they have values. */
export interface Coverage {
  readonly meters: readonly Meter[];
  readonly range: { readonly firstMs: number; readonly lastMs: number } | undefined;
}

/** Prices are in 10^-decimals of the currency. */
export interface PriceList {
  /** Its first day; undefined for the prices in force. */
  readonly from: string | undefined;
  readonly decimals: number;
  /** Added to what the member pays. */
  readonly vatPpm: bigint;
  readonly prices: readonly {
    /** `sharedBuy` and `sharedSell` hold only for what contracts leave (settlement 12). */
    readonly kind: 'buy' | 'sell' | 'sharedBuy' | 'sharedSell' | 'restBuy' | 'restSell';
    readonly bands: readonly PriceBand[];
    /** For a price that varies with the time of day between `bands[0].base` and this. */
    readonly highest?: bigint | undefined;
  }[];
  readonly fees: readonly SharingFee[];
}

/** The shares of the sum are those of the buckets that have any. */
export function sumEnergy(parts: readonly Energy[]): Energy | undefined {
  if (parts.length === 0) return undefined;
  const add = (list: readonly Energy[]): Energy => ({
    importWh: list.reduce((sum, { importWh }) => sum + importWh, 0),
    exportWh: list.reduce((sum, { exportWh }) => sum + exportWh, 0),
  });
  const shares = parts.flatMap(({ shared }) => shared ?? []);
  return { ...add(parts), shared: shares.length === 0 ? undefined : add(shares) };
}

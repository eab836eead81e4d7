// Interval data as every reader yields it, whatever the format of the file.
import type { Direction } from '../../../market/src/sharing/model.js';
import type { Reading } from '../portal/reading.js';
import type { Series, TableHome } from '../portal/series.js';
import type { Explanation } from '../../../messages/src/explanation.js';

/** `substitute` is an estimate that the DSO has made final; `provisional` may still be replaced. */
export type Quality = 'measured' | 'substitute' | 'provisional';

/**
 * `metered` is all energy at the point. `shared` is the part that the DSO booked for the community,
 * and `surplus` the part of a generation that the community did not take.
 */
export type Quantity = 'metered' | 'shared' | 'surplus';

export interface IntervalValue {
  /** Milliseconds since 1970, UTC. */
  readonly startMs: number;
  readonly durationMs: number;
  /** In 10^-6 kWh; never negative. */
  readonly microKwh: bigint;
  readonly quality: Quality;
}

export interface IntervalSeries {
  /** The metering point as the file prints it, or the household's name where it has no number. */
  readonly point: string;
  readonly direction: Direction;
  readonly quantity: Quantity;
  /** When the file says that it was made, in ms since 1970; a later version replaces an earlier. */
  readonly versionMs: number | undefined;
  /** No value starts later or has another length. This spares listing the values. */
  readonly bounds?: { readonly lastStartMs: number; readonly lengthsMs: ReadonlySet<number> };
  /** Sorted by start, without overlaps; gaps are allowed. Each access lists them anew. */
  readonly values: readonly IntervalValue[];
}

export interface IntervalFile {
  /** The path; for a member of a ZIP file, the path of the archive and the name inside it. */
  readonly name: string;
  /** The format that was recognised, by the English name that the register stores. */
  readonly format: string;
  readonly bytes: Uint8Array;
  readonly series: readonly IntervalSeries[];
  /** What was left out or assumed, one sentence each. */
  readonly notes: readonly Explanation[];
  /** The IANA zone of the market that the format belongs to, where it has one. */
  readonly timeZone?: string | undefined;
  /** Only for a table in no DSO format. */
  readonly reading?: Reading | undefined;
  /** Only for a table that `readTableSeries` read: its homes, with empty cells and all decimals. */
  readonly table?: Series<TableHome> | undefined;
}

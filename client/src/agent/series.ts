// Values over time that come from outside the community: irradiance and day-ahead prices
// (docs/households/weather-and-prices.md). They feed forecasts only, so they are floating point.

export interface SeriesValue {
  readonly startMs: number;
  readonly endMs: number;
  /** The mean over the interval. */
  readonly value: number;
}

/** In order of time and without overlaps; there may be gaps. */
export type Series = readonly SeriesValue[];

/** What the sources have delivered. A part is absent without its source. */
export interface Outside {
  /** In W/m². */
  readonly irradiance?: Series | undefined;
  /** In the community's currency per kWh. `index` is the name that tariffs have for them. */
  readonly prices?: { readonly index: string; readonly series: Series } | undefined;
}

/** The mean over time; undefined unless the series covers the whole span. */
export function findMean(series: Series, fromMs: number, toMs: number): number | undefined {
  let [place, after] = [0, series.length];
  while (place < after) {
    const middle = (place + after) >>> 1;
    if ((series[middle] as SeriesValue).endMs <= fromMs) place = middle + 1;
    else after = middle;
  }
  let mean = 0;
  for (let atMs = fromMs; atMs < toMs; place++) {
    const next = series[place];
    if (next === undefined || next.startMs > atMs) return undefined;
    const untilMs = Math.min(toMs, next.endMs);
    mean += next.value * ((untilMs - atMs) / (toMs - fromMs));
    atMs = untilMs;
  }
  return mean;
}

// What a home expects of a period. A forecast is one function; an owner's file may replace it. It
// gets what the meter counted and gives three figures, so that a strategy can be bold or careful.
// Guesses may use floating point: no money or energy of the chain is computed from them. How good
// they are: docs/research/forecasts.md, measured by tools/bench/forecasts.ts.
import { type Counted, type ForecastQuery, netOf } from './past.js';
import { findIrradiance, fitSunshine } from './sunshine.js';
import { differencesOf, lastingOf, type Sample, weightedMean, weightedQuantile } from './usual.js';

/** Wh fed in less Wh taken: above 0 the home has something over, below 0 it needs some. */
export interface Guess {
  /** It will be less one time in ten. */
  readonly low: number;
  /** On average. */
  readonly likely: number;
  /** As often less as more: far from the average where a home now and then needs much. */
  readonly middle?: number | undefined;
  /** It will be more one time in ten. */
  readonly high: number;
}

export const middleOf = ({ middle, likely }: Guess): number => middle ?? likely;

/** undefined: nobody can tell. */
export type Forecast = (asked: ForecastQuery) => Guess | undefined;

/** In its first days a home sees this many periods ahead at most. */
const FIRST_AHEAD = 4;

/**
 * A home whose meter has recorded no export is not expected to export, however fast its load falls.
 * What a battery or generator will add is applied to this forecast afterwards (devices/steward.ts).
 */
export const ownForecast: Forecast = (asked) => {
  const guess = forecastWithWeather(asked);
  if (guess === undefined || Math.max(guess.likely, middleOf(guess)) <= 0) return guess;
  if (asked.past.some(({ exportWh }) => exportWh > 0)) return guess;
  return {
    low: Math.min(0, guess.low),
    likely: Math.min(0, guess.likely),
    middle: Math.min(0, middleOf(guess)),
    high: 0,
  };
};

/**
 * With a weather source, the sun's part is taken out of the past, the rest is forecast from the
 * meter, and the part of the expected sun is added again.
 */
function forecastWithWeather(asked: ForecastQuery): Guess | undefined {
  const { startMs, periodMs, irradiance = [] } = asked;
  const { whPerWm2 = 0, expectedWm2 = 0 } = fitSunshine(asked) ?? {};
  if (whPerWm2 === 0) return forecastFromMeter(asked);
  const past: Counted[] = [];
  for (const { startMs: atMs, importWh, exportWh } of asked.past) {
    const wm2 = findIrradiance(irradiance, atMs, periodMs);
    if (wm2 === undefined) continue;
    past.push({ startMs: atMs, importWh: importWh + whPerWm2 * wm2, exportWh });
  }
  const rest = forecastFromMeter({ startMs, periodMs, past });
  if (rest === undefined) return forecastFromMeter(asked);
  const sunWh = whPerWm2 * expectedWm2;
  return {
    low: rest.low + sunWh,
    likely: rest.likely + sunWh,
    middle: middleOf(rest) + sunWh,
    high: rest.high + sunWh,
  };
}

/**
 * What is usual at that time of day, and of today's difference from it the part that has lasted so
 * long on other days: a cloudy morning stays cloudy for a while, an oven is not off at once.
 */
function forecastFromMeter(asked: ForecastQuery): Guess | undefined {
  const { startMs, periodMs, past } = asked;
  const newest = past.at(-1);
  if (newest === undefined || newest.startMs >= startMs) return undefined;
  const ahead = Math.round((startMs - newest.startMs) / periodMs);
  const days = differencesOf(asked, ahead);
  if (days === undefined) return firstGuess(past, ahead);
  const { part, rest } = lastingOf(days, ahead);
  if (rest.length === 0) return firstGuess(past, ahead);
  const now = days.lately[0]?.[days.place - ahead] ?? Number.NaN;
  const likely = days.usual + (Number.isNaN(now) ? 0 : part * now);
  // What is usual is itself less certain, the fewer days it comes from.
  // Of this very period there may be none, where the meter was silent then.
  return guessAround(likely, rest, 1 + 1 / Math.max(1, days.count));
}

/** Before there is a day to compare with: what flows now, and how much that has changed so far. */
function firstGuess(past: readonly Counted[], ahead: number): Guess | undefined {
  if (ahead > FIRST_AHEAD) return undefined;
  const net = past.map(netOf);
  const newest = net.at(-1) as number;
  const changes = net.slice(ahead).map((wh, i) => ({ wh: wh - (net[i] as number), weight: 1 }));
  // In its first periods a home has seen no change.
  if (changes.length === 0) return { low: newest, likely: newest, high: newest };
  return guessAround(newest, changes, 1);
}

/** `errors`: of the same guess at other times; `wider`: how much further out the next may be. */
function guessAround(wh: number, errors: readonly Sample[], wider: number): Guess {
  const sorted = [...errors].sort((a, b) => a.wh - b.wh);
  const likely = wh + weightedMean(errors);
  const below = (part: number): number => wh + wider * weightedQuantile(sorted, part);
  return {
    low: Math.min(likely, below(0.1)),
    likely,
    middle: below(0.5),
    high: Math.max(likely, below(0.9)),
  };
}

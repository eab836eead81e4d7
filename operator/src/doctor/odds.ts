// How likely the draw of a committee (consensus 4.4) gives so many of its places to bad validators,
// as a fraction in whole numbers. Validators of one weight are alike, so it is enough to count how
// many of each kind were drawn. Where there are too many kinds, the fraction is an upper bound.

export interface Fraction {
  readonly part: bigint;
  readonly whole: bigint;
}

export interface Odds extends Fraction {
  /** Else they are at most that. */
  readonly isExact: boolean;
}

export interface Drawn {
  /** In the draw; above 0. */
  readonly weight: bigint;
  readonly isBad: boolean;
}

function fraction(part: bigint, whole: bigint): Fraction {
  let [a, b] = [part, whole];
  while (b !== 0n) [a, b] = [b, a % b];
  return { part: part / a, whole: whole / a };
}

const sum = (a: Fraction, b: Fraction): Fraction =>
  fraction(a.part * b.whole + b.part * a.whole, a.whole * b.whole);

interface Kind extends Drawn {
  readonly count: number;
}

function kindsOf(set: readonly Drawn[]): readonly Kind[] {
  const kinds = new Map<string, Kind>();
  for (const { weight, isBad } of set) {
    const name = `${weight} ${isBad}`;
    kinds.set(name, { weight, isBad, count: (kinds.get(name)?.count ?? 0) + 1 });
  }
  return [...kinds.values()];
}

/** n over k. */
function choose(n: number, k: number): bigint {
  let ways = 1n;
  for (let i = 1; i <= k; i++) ways = (ways * BigInt(n - k + i)) / BigInt(i);
  return k > n ? 0n : ways;
}

interface Wanted {
  readonly places: number;
  /** So many of them bad, or more. */
  readonly least: number;
}

/** All weigh the same: hypergeometric. */
function oddsOfAlike(set: readonly Drawn[], { places, least }: Wanted): Fraction {
  const bad = set.filter(({ isBad }) => isBad).length;
  let part = 0n;
  for (let n = least; n <= Math.min(places, bad); n++)
    part += choose(bad, n) * choose(set.length - bad, places - n);
  return fraction(part, choose(set.length, places));
}

/** Ways to draw up to so many places, by how many of each kind they take. */
function waysOf(kinds: readonly Kind[], places: number): number {
  let ways = [1, ...Array.from({ length: places }, () => 0)];
  for (const { count } of kinds)
    ways = ways.map((_, sum) =>
      ways.slice(Math.max(0, sum - count), sum + 1).reduce((a, b) => a + b, 0),
    );
  return ways.reduce((a, b) => a + b, 0);
}

/** Steps between ways, times the square of places since the fractions grow with them: 2 s. */
const MOST_WORK = 3_000_000;

/** How many of each kind were drawn, and how likely that is. */
type Ways = Map<string, { readonly drawn: readonly number[]; readonly odds: Fraction }>;

function drawOneMore(ways: Ways, kinds: readonly Kind[]): Ways {
  const next: Ways = new Map();
  for (const { drawn, odds } of ways.values()) {
    const left = kinds.map(({ weight, count }, i) => weight * BigInt(count - (drawn[i] ?? 0)));
    const total = left.reduce((a, b) => a + b, 0n);
    left.forEach((weight, i) => {
      if (weight === 0n) return;
      const after = drawn.map((n, j) => (i === j ? n + 1 : n));
      const name = after.join();
      const here = fraction(odds.part * weight, odds.whole * total);
      const known = next.get(name);
      next.set(name, { drawn: after, odds: known ? sum(known.odds, here) : here });
    });
  }
  return next;
}

/** undefined: there are too many ways. */
function oddsByWeight(set: readonly Drawn[], { places, least }: Wanted): Fraction | undefined {
  const kinds = kindsOf(set);
  if (waysOf(kinds, places) * kinds.length * places ** 2 > MOST_WORK) return undefined;
  const none = kinds.map(() => 0);
  let ways: Ways = new Map([[none.join(), { drawn: none, odds: { part: 1n, whole: 1n } }]]);
  for (let place = 0; place < places; place++) ways = drawOneMore(ways, kinds);
  let odds: Fraction = { part: 0n, whole: 1n };
  for (const way of ways.values()) {
    const bad = kinds.reduce((n, { isBad }, i) => n + (isBad ? (way.drawn[i] ?? 0) : 0), 0);
    if (bad >= least) odds = sum(odds, way.odds);
  }
  return odds;
}

/** Bad ones all weigh as the heaviest of them, the others as the lightest: never better odds. */
function bounded(set: readonly Drawn[]): readonly Drawn[] {
  const weights = (isBad: boolean): readonly bigint[] =>
    set.filter((one) => one.isBad === isBad).map(({ weight }) => weight);
  const most = weights(true).reduce((a, b) => (a > b ? a : b), 0n);
  const least = weights(false).reduce((a, b) => (a < b ? a : b), most);
  return set.map(({ isBad }) => ({ isBad, weight: isBad ? most : least }));
}

/** undefined: there are fewer to draw than places, or hundreds of places. */
export function oddsOfBad(set: readonly Drawn[], wanted: Wanted): Odds | undefined {
  if (set.length < wanted.places) return undefined;
  if (new Set(set.map(({ weight }) => weight)).size === 1)
    return { ...oddsOfAlike(set, wanted), isExact: true };
  const odds = oddsByWeight(set, wanted);
  if (odds !== undefined) return { ...odds, isExact: true };
  const most = oddsByWeight(bounded(set), wanted);
  return most && { ...most, isExact: false };
}

/** One in how many, rounded down: 13 of 969 are 1 in 74. */
export const oneIn = ({ part, whole }: Fraction): bigint => whole / part;

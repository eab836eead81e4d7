// What the meters of homes count has to add up to what the feeder's own meter does, but for the
// losses of the lines. Where it does not, this finds each single mistake that would explain it: a
// meter that is connected the wrong way round, or read in the wrong unit. No clock, no node.
import { PPM } from '../../../core/src/amount.js';

/** Of one period. */
export interface Counted {
  readonly importWh: bigint;
  readonly exportWh: bigint;
  /** The step of its registers. */
  readonly stepWh: bigint;
}

export interface FeederPeriod {
  readonly feeder: Counted;
  /** By meter; the same ones in all periods. */
  readonly homes: ReadonlyMap<string, Counted>;
}

const THOUSAND = 1000n;

/** What a meter would have counted without the mistake. */
const MISTAKES = {
  reversed: (one: Counted): Counted => ({ ...one, importWh: one.exportWh, exportWh: one.importWh }),
  'too high': ({ importWh, exportWh }: Counted): Counted => ({
    ...{ importWh: importWh / THOUSAND, exportWh: exportWh / THOUSAND },
    stepWh: 1n,
  }),
  // Read as Wh what were kWh: whatever the meter's own step, it seems to count in whole kWh.
  'too low': ({ importWh, exportWh }: Counted): Counted => ({
    ...{ importWh: importWh * THOUSAND, exportWh: exportWh * THOUSAND },
    stepWh: THOUSAND,
  }),
} as const;
export type Mistake = keyof typeof MISTAKES;

export interface Suspect {
  /** null: that of the feeder. */
  readonly meter: string | null;
  readonly mistake: Mistake;
}

/** Drawn less fed in; all that flowed; what the steps of registers may hide. */
interface Flow {
  readonly netWh: bigint;
  readonly grossWh: bigint;
  readonly stepWh: bigint;
}

const flowOf = ({ importWh, exportWh, stepWh }: Counted): Flow => ({
  netWh: importWh - exportWh,
  grossWh: importWh + exportWh,
  stepWh,
});

const plus = (a: Flow, b: Flow, sign = 1n): Flow => ({
  netWh: a.netWh + sign * b.netWh,
  grossWh: a.grossWh + sign * b.grossWh,
  stepWh: a.stepWh + sign * b.stepWh,
});

const NONE: Flow = { netWh: 0n, grossWh: 0n, stepWh: 0n };
const flowOfHomes = ({ homes }: FeederPeriod): Flow =>
  [...homes.values()].reduce((sum, one) => plus(sum, flowOf(one)), NONE);

/** What the feeder has drawn more than its homes, or fed in less. */
export const unaccountedWh = (period: FeederPeriod): bigint =>
  flowOf(period.feeder).netWh - flowOfHomes(period).netWh;

interface Sides {
  readonly feeder: Flow;
  readonly homes: Flow;
}

function fit({ feeder, homes }: Sides, ppm: bigint): boolean {
  const apart = feeder.netWh - homes.netWh;
  // Each of two registers may be a step behind.
  const allowed = (homes.grossWh * ppm) / PPM + 2n * (feeder.stepWh + homes.stepWh);
  return -allowed <= apart && apart <= allowed;
}

/** Each period, and all together: steps hide no more in a long time than in a short one. */
function allFit(periods: readonly Sides[], ppm: bigint): boolean {
  const over = (side: keyof Sides): Flow => ({
    ...periods.reduce((sum, one) => plus(sum, one[side]), NONE),
    stepWh: periods[0]?.[side].stepWh ?? 0n,
  });
  const together = { feeder: over('feeder'), homes: over('homes') };
  return [...periods, together].every((sides) => fit(sides, ppm));
}

/**
 * Of periods that follow each other. undefined: the meters fit. Empty: no single mistake explains
 * it. `ppm`: of all that flowed, what the lines may lose.
 */
export function suspectsIn(
  periods: readonly FeederPeriod[],
  ppm: bigint,
): readonly Suspect[] | undefined {
  const sides = periods.map((one) => ({ feeder: flowOf(one.feeder), homes: flowOfHomes(one) }));
  if (allFit(sides, ppm)) return undefined;
  const explains = ({ meter, mistake }: Suspect): boolean => {
    const mended = periods.map((period, i): Sides => {
      const { feeder, homes } = sides[i] as Sides;
      const wrong = meter === null ? period.feeder : (period.homes.get(meter) as Counted);
      const right = flowOf(MISTAKES[mistake](wrong));
      if (meter === null) return { feeder: right, homes };
      return { feeder, homes: plus(plus(homes, flowOf(wrong), -1n), right) };
    });
    return allFit(mended, ppm);
  };
  const all = [null, ...(periods[0]?.homes.keys() ?? [])].flatMap((meter) =>
    (Object.keys(MISTAKES) as Mistake[]).map((mistake) => ({ meter, mistake })),
  );
  return all.filter(explains);
}

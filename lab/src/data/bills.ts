// What the homes of a file would have paid over all its days: with the grid alone, sharing by
// coefficients, and in a metered market with the usual price and terms.
import { middlePrice } from '../../../core/src/markets.js';
import { sumGridOnlyIncome } from '../../../core/src/gridOnly.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { shareDay, shareMetered, type Tariffs } from '../demo/sharing.js';
import type { Profiles } from '../demo/profiles.js';
import { findDayStart, findLocalDay } from '../../../bills/src/calendar.js';
import { profilesOfDay } from './day.js';
import type { Data } from '../../../formats/src/intervals/folder.js';
import { spanOf } from '../../../formats/src/portal/gaps.js';
import type { Fill } from '../../../formats/src/portal/options.js';

export const WAYS = ['gridOnly', 'static', 'dynamic', 'metered'] as const;
/** Base units of money, below 0 what the home gets. */
export type Bills = { readonly [W in (typeof WAYS)[number]]: bigint };

export interface ComparedBills {
  readonly days: number;
  /** Days that some home has no values for. */
  readonly leftOut: number;
  readonly homes: readonly (Bills & { readonly name: string })[];
  readonly all: Bills;
  /** What neighbours would have shared in a metered market, Wh. */
  readonly sharedWh: bigint;
  /** Per kWh between neighbours there. */
  readonly price: bigint;
}

const NONE: Bills = { gridOnly: 0n, static: 0n, dynamic: 0n, metered: 0n };
const plus = (a: Bills, b: Bills): Bills => ({
  gridOnly: a.gridOnly + b.gridOnly,
  static: a.static + b.static,
  dynamic: a.dynamic + b.dynamic,
  metered: a.metered + b.metered,
});

/** Periods of a quarter of an hour. */
const PERIOD_MS = 900_000;

/** Throws FILE_FORMAT where no day is whole. */
export function compareBills(data: Data, tariffs: Tariffs, fill?: Fill): ComparedBills {
  const wheeling = { wheelingOn: false, wheelingC1: 0n, wheelingC2: 0n, wheelingC3: 0n };
  const price = middlePrice({ ...tariffs, ...wheeling, tick: 1n });
  const sums = new Map<string, Bills>();
  let [days, leftOut, sharedWh] = [0, 0, 0n];
  for (let day = 1; day <= daysOf(data); day++) {
    const profiles = wholeDay(data, day, fill);
    if (profiles === undefined) {
      leftOut++;
      continue;
    }
    days++;
    const bills = billsOf(profiles, { ...tariffs, price });
    sharedWh += bills.sharedWh;
    for (const [i, { name }] of profiles.homes.entries())
      sums.set(name, plus(sums.get(name) ?? NONE, bills.homes[i] ?? NONE));
  }
  if (days === 0)
    throw new ProtocolError(
      'FILE_FORMAT',
      `${data.source}: no day without gaps; fill them with --fill zero or --fill last`,
    );
  const homes = [...sums].map(([name, bills]) => ({ name, ...bills }));
  return { days, leftOut, homes, all: [...sums.values()].reduce(plus, NONE), sharedWh, price };
}

function daysOf(data: Data): number {
  const { fromMs, toMs } = spanOf(data);
  const first = findLocalDay(data.calendar, fromMs);
  let days = 0;
  while (findDayStart(data.calendar, first + days) < toMs) days++;
  return days;
}

function wholeDay(data: Data, day: number, fill: Fill | undefined): Profiles | undefined {
  try {
    return profilesOfDay(data, { day, periodMs: PERIOD_MS, fill });
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}

function billsOf(profiles: Profiles, tariffs: Tariffs & { readonly price: bigint }) {
  const coefficients = shareDay(profiles, tariffs);
  const metered = shareMetered(profiles, tariffs);
  const homes = profiles.homes.map((home, i): Bills => {
    return {
      gridOnly: -sumGridOnlyIncome(home, () => tariffs),
      ...(coefficients.bills[i] ?? { static: 0n, dynamic: 0n }),
      metered: metered.bills[i] ?? 0n,
    };
  });
  return { homes, sharedWh: metered.usedWh };
}

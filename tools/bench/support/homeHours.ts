// Some chain hours of a market with the homes of a demo, as `busbar sim market` runs them.
import { largest, sumOf } from '../../../core/src/amount.js';
import type { Homes } from '../../../lab/src/demo/homes.js';
import type { Profiles } from '../../../lab/src/demo/profiles.js';
import { outcomeOf } from '../../../lab/src/experiments/outcome.js';
import { trade } from '../../../lab/src/experiments/trade.js';
import type { Forecast } from '../../../client/src/agent/forecast.js';

export interface Hours {
  readonly market: string;
  readonly profiles: Profiles;
  readonly seed: number;
  /** Of a home that knows its profile: how far it is off. */
  readonly error: number;
  /** Absent: homes know their profiles. */
  readonly forecast: Forecast | undefined;
  /** Of the market, as a genesis file has them, where they are not those of a demo. */
  readonly params?: object;
}

/** Energies are Wh. */
export interface Came {
  readonly tradedWh: bigint;
  /** What both meters bore out of it. */
  readonly deliveredWh: bigint;
  /** What neighbours could have shared. */
  readonly boundWh: bigint;
  /** What all homes paid the grid and the market, less what they got; base units. */
  readonly bill: bigint;
  readonly suspended: number;
  readonly homes: Homes;
  /** Each period of a home: what it got, below 0 paid, and what its meter lacked of its trades. */
  readonly settledOf: (home: string) => readonly { money: bigint; missedWh: bigint }[];
  /** By what the homes told, and what became of their transactions. */
  readonly events: Readonly<Record<string, unknown>>;
}

export async function tradeHours(hours: Hours): Promise<Came> {
  const { market: mechanism, params, profiles, seed, error, forecast } = hours;
  const market = { mechanism, params, retail: '0.30', feedIn: '0.08' };
  const traded = await trade({ market, profiles, forecast, taste: { seed, error } });
  const { periods, homes, suspended, counts } = outcomeOf(traded);
  return {
    tradedWh: sumOf(periods.map(({ tradedWh }) => tradedWh)),
    deliveredWh: sumOf(periods.map(({ deliveredWh }) => deliveredWh)),
    boundWh: sumOf(periods.map(({ possibleWh }) => possibleWh)),
    bill: sumOf(homes.map(({ bill }) => bill)),
    ...{ suspended, homes: traded.homes },
    settledOf(home) {
      const place = homes.findIndex(({ name }) => name === home);
      return traded.periods
        .flatMap(({ bills }) => bills[place] ?? [])
        .map(({ money, soldWh, boughtWh, importWh = 0n, exportWh = 0n }) => ({
          money,
          missedWh: largest(0n, soldWh - exportWh) + largest(0n, boughtWh - importWh),
        }));
    },
    events: { refused: counts.refused, lostKinds: counts.lostKinds, ...traded.events },
  };
}

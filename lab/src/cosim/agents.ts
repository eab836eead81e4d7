// The market side with the homes' own program: any market of a chain, in this process or on a
// network of processes. Homes change what they draw with their devices, and under the internal
// price by using less.
import { join } from 'node:path';
import { present } from '../../../core/src/assert.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { HOUR_MS } from '../../../core/src/time.js';
import { describeForesight } from '../demo/foresight.js';
import type { Homes } from '../demo/homes.js';
import type { Profiles } from '../demo/profiles.js';
import type { MarketSetting } from '../experiments/founding.js';
import { outcomeOf } from '../experiments/outcome.js';
import { trade } from '../experiments/trade.js';
import { periodMsOf } from '../network/genesis.js';
import { Working } from '../results/working.js';
import { type Day, STEP_HOURS } from './day.js';
import { type DeviceCounts, listDevices, planAlone } from './devices.js';
import { type Tariffs, USE_LESS } from './internalPrice.js';
import { type Drawn, INTERNAL_PRICE, type MarketSide } from './marketSide.js';
import { tradeOnNetwork } from './network.js';
import { drawnBy, type Living, profilesOf, rotateDay } from './profiles.js';

export interface AgentOptions extends Tariffs, DeviceCounts {
  /** INTERNAL_PRICE, or a mechanism. */
  readonly market: string;
  readonly seed: number;
  readonly chain?: boolean | undefined;
  readonly rate?: number | undefined;
  /** The network has its folder below it. */
  readonly out: string;
}

/** What the homes' trading came to, wherever their chain ran. */
export interface Lived {
  readonly homes: Homes;
  readonly priceDecimals: number;
  readonly periods: readonly { readonly tradedWh: bigint; readonly price: bigint | undefined }[];
  readonly notes: readonly string[];
}

/** The 1 kW of the paper's game as the energy of a step. */
const E1 = printMinimal(BigInt(Math.round(1000 * STEP_HOURS)), 3);

function settingOf({ market, retail, feedIn }: AgentOptions): MarketSetting {
  if (market !== INTERNAL_PRICE) return { mechanism: market, retail, feedIn };
  return { mechanism: 'neighbourhood', retail, feedIn, params: { pricing: 'internal', e1: E1 } };
}

async function tradeHere(profiles: Profiles, market: MarketSetting, seed: number): Promise<Lived> {
  const working = new Working();
  const traded = await trade({
    ...{ profiles, market, taste: { seed, error: 0 } },
    onSettled: (done) => working.show('trading, periods', done, profiles.periods),
  }).finally(() => working.end());
  const notes = [
    "Each home ran its own home program, against the chain's rules in a single process.",
  ];
  return { ...outcomeOf(traded), homes: traded.homes, notes };
}

export function agentSide(options: AgentOptions) {
  const { seed, chain, rate, out } = options;
  const market = settingOf(options);
  const periodMs = periodMsOf(market.mechanism);
  const living: Living = { ...options, periodMs, isFlexible: options.market === INTERNAL_PRICE };
  const side: MarketSide = async (day) => {
    const { rotated, restore, restoreHome } = rotateDay(day, options);
    const profiles = profilesOf(rotated, living);
    const { homes, periods, priceDecimals, notes } =
      chain === true
        ? await tradeOnNetwork(profiles, { market, seed, rate, dir: join(out, 'chain') })
        : await tradeHere(profiles, market, seed);
    const steps = restore(
      periods.flatMap((one) => Array<typeof one>(day.steps / periods.length).fill(one)),
    );
    return {
      homes: rotated.homes.map((home, i) => {
        const { profile, devices, givenUpWh } = present(homes.all[i], 'a home');
        devices?.countersAt(profiles.periods);
        const changes = { devices: profile.devices, taken: devices?.periods, givenUpWh };
        return restoreHome(drawnBy(home, changes, periodMs));
      }),
      tradedKw: steps.map(({ tradedWh }) => (Number(tradedWh) / 1000) * (HOUR_MS / periodMs)),
      price: steps.map(({ price }) =>
        price === undefined ? null : Number(price) / 10 ** priceDecimals,
      ),
      notes: [wordsOf(options), ...notes],
    };
  };
  const alone = (day: Day): readonly Drawn[] => {
    const { rotated, restoreHome } = rotateDay(day, options);
    const { startMs, homes } = profilesOf(rotated, living);
    return rotated.homes.map((home, i) => {
      const profile = present(homes[i], 'a home');
      const taken = planAlone(profile, { ...options, startMs, periodMs });
      return restoreHome(drawnBy(home, { devices: profile.devices, taken }, periodMs));
    });
  };
  return { side, alone };
}

function wordsOf(options: AgentOptions): string {
  const { market, retail, feedIn } = options;
  const devices = listDevices(options);
  const parts = [
    `Market: ${market}, with prices between feed-in ${feedIn} and retail ${retail}.`,
    describeForesight(0),
    market === INTERNAL_PRICE && USE_LESS,
    devices.length > 0 &&
      `Homes plan their devices (${devices.join('; ')}) in both scenarios: without trading ` +
        "against the grid's tariffs, and with trading also by what they buy and sell.",
    market !== INTERNAL_PRICE &&
      devices.length === 0 &&
      'No home in this run can shift its demand in response to prices: try --generators, ' +
        '--heat-pumps or --batteries.',
  ];
  return parts.filter((part) => part !== false).join(' ');
}

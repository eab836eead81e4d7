// The market side with the homes' own program: any market of a chain, in this process or on a
// network of processes. Homes change what they draw with batteries, and under the internal price by
// using less.
import { join } from 'node:path';
import { present } from '../../../core/src/assert.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { HOUR_MS } from '../../../core/src/time.js';
import type { Homes } from '../demo/homes.js';
import type { Profiles } from '../demo/profiles.js';
import type { MarketSetting } from '../experiments/founding.js';
import { outcomeOf } from '../experiments/outcome.js';
import { trade } from '../experiments/trade.js';
import { periodMsOf } from '../network/genesis.js';
import { Working } from '../results/working.js';
import { STEP_HOURS } from './day.js';
import { type Tariffs, USE_LESS } from './internalPrice.js';
import { INTERNAL_PRICE, type MarketSide } from './marketSide.js';
import { tradeOnNetwork } from './network.js';
import { byThemselves, drawnBy, type Living, profilesOf } from './profiles.js';

export interface AgentOptions extends Tariffs {
  /** INTERNAL_PRICE, or a mechanism. */
  readonly market: string;
  readonly batteries: number;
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
  const { batteries, seed, chain, rate, out } = options;
  const market = settingOf(options);
  const periodMs = periodMsOf(market.mechanism);
  const living: Living = { periodMs, batteries, isFlexible: options.market === INTERNAL_PRICE };
  const side: MarketSide = async (day) => {
    const profiles = profilesOf(day, living);
    const { homes, periods, priceDecimals, notes } =
      chain === true
        ? await tradeOnNetwork(profiles, { market, seed, rate, dir: join(out, 'chain') })
        : await tradeHere(profiles, market, seed);
    const steps = periods.flatMap((one) => Array<typeof one>(day.steps / periods.length).fill(one));
    return {
      homes: day.homes.map((home, i) => drawnBy(home, present(homes.all[i], 'a home'), periodMs)),
      tradedKw: steps.map(({ tradedWh }) => (Number(tradedWh) / 1000) * (HOUR_MS / periodMs)),
      price: steps.map(({ price }) =>
        price === undefined ? null : Number(price) / 10 ** priceDecimals,
      ),
      notes: [wordsOf(options), ...notes],
    };
  };
  return { side, alone: (day: Parameters<MarketSide>[0]) => byThemselves(day, living) };
}

function wordsOf({ market, retail, feedIn, batteries }: AgentOptions): string {
  const parts = [
    `Market: ${market}, with prices between feed-in ${feedIn} and retail ${retail}; homes have ` +
      'perfect forecasts.',
    market === INTERNAL_PRICE && USE_LESS,
    batteries > 0 &&
      `Batteries of 10 kWh: ${batteries}. Without trading, each battery keeps its home's net ` +
        "power at 0; with trading, it follows the home's plan. All start at their reserve level.",
    market !== INTERNAL_PRICE &&
      batteries === 0 &&
      'No home in this run can shift its demand in response to prices: try --batteries.',
  ];
  return parts.filter((part) => part !== false).join(' ');
}

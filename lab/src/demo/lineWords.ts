// What happens on the lines, in sentences: each once, when the chain first shows it.
import { magnitude } from '../../../core/src/amount.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { PeriodEvent } from '../../../operator/src/grid/events.js';
import type { PeriodLines } from './lineHistory.js';
import { createMoneyFormat, kWh } from './show.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { formatCount } from '../../../core/src/plural.js';

export interface LineWordsOptions {
  readonly market: MarketConfig;
  readonly priceDecimals: number;
  readonly currency: string;
  /** Of a period, from its start in chain ms. */
  readonly tell: (text: string, startMs: number) => void;
}

/** Flagged lines of a bidding round that are named. */
const MOST_LINES = 3;

export class LineWords {
  readonly #options: LineWordsOptions;
  /** By period, of the newest ones. */
  readonly #told = new Map<bigint, Set<string>>();

  constructor(options: LineWordsOptions) {
    this.#options = options;
  }

  onLines(of: PeriodLines): void {
    const period = BigInt(of.period);
    const newest = [...this.#told.keys()].at(-1) ?? period;
    if (period < newest - 1n) return;
    const told = this.#told.get(period) ?? new Set<string>();
    this.#told.set(period, told).delete(period - 2n);
    for (const [name, text] of this.#sentences(of)) {
      if (!told.has(name)) this.#tell(period, text);
      told.add(name);
    }
  }

  onEvent(event: PeriodEvent): void {
    if (event.what !== 'curtailing') return;
    const { period, line, energyWh } = event;
    const [real, published] = [event.measuredWh, event.publishedWh].map(magnitude);
    const cause =
      real === published
        ? "the contracts exceed the line's capacity"
        : `solar plants that do not trade put ${kWh(real ?? 0n)} kWh on the line, but the ` +
          `market expected ${kWh(published ?? 0n)}`;
    this.#tell(period, `the grid operator curtails ${kWh(energyWh)} kWh on ${line}: ${cause}`);
  }

  #tell(period: bigint, text: string): void {
    const startMs = Number(period * this.#options.market.periodMs);
    this.#options.tell(`Delivery ${timeOfDay(startMs)}: ${text}`, startMs);
  }

  /** Each with a name that it keeps. */
  *#sentences(of: PeriodLines): Iterable<readonly [string, string]> {
    const { market } = this.#options;
    const last = hasTrait(market.mechanism, 'hasBiddingRounds') ? market.params.biddingRounds : 1;
    for (let n = 1; n <= last; n++) {
      const flags = this.#flagsIn(of, String(n));
      const isNew = flags !== '' && flags !== this.#flagsIn(of, String(n - 1));
      if (isNew) yield [`flags ${n}`, `round ${n}, ${flags}`];
      const round = of.rounds.find(({ biddingRound }) => biddingRound === String(n));
      if (round === undefined || round.limited === '0') continue;
      const made = `${formatCount(round.contracts, 'pair')} (${kWh(BigInt(round.contractWh))} kWh)`;
      const passed = round.contracts === '0' ? 'no pair' : made;
      const lost = `(${kWh(BigInt(round.limitedWh))} kWh, LINE_LIMIT)`;
      const mayEnd = market.params.adaptiveRounds && n > 1;
      const onward = mayEnd ? 'stay open for any further round' : `go into round ${n + 1}`;
      const then = n < last ? onward : 'go to the grid';
      yield [
        `check ${n}`,
        hasTrait(market.mechanism, 'hasBiddingRounds')
          ? `round ${n}, the capacity check accepts ${passed} and cancels ${round.limited} ` +
            `${lost}: their bids ${then}`
          : `the lines carry ${passed}; a full line limited ` +
            `${formatCount(round.limited, 'bid')}, and the unmatched energy goes to the grid ` +
            `${lost}`,
      ];
    }
    const { contracts, curtailedWh, refund } = of.cuts;
    const back = createMoneyFormat(this.#options).amount(BigInt(refund));
    if (contracts !== '0')
      yield [
        `cut ${curtailedWh}`,
        `${formatCount(contracts, 'signed contract')} cut by ${kWh(BigInt(curtailedWh))} kWh; ` +
          `${back} is refunded to the buyers`,
      ];
  }

  #flagsIn({ lines }: PeriodLines, round: string): string {
    const { price } = createMoneyFormat(this.#options);
    const all = lines.flatMap(({ id, capacityWh, flags }) =>
      flags
        .filter(({ biddingRound }) => biddingRound === round)
        .map(
          ({ forecastWh, fee }) =>
            `${id} is congested: ${kWh(magnitude(BigInt(forecastWh)))} kWh requested, capacity ` +
            `${kWh(BigInt(capacityWh))}` +
            (fee === '0' ? '' : `; congestion fee ${price(BigInt(fee))}`),
        ),
    );
    const more = all.length > MOST_LINES ? [`${all.length - MOST_LINES} more`] : [];
    return [...all.slice(0, MOST_LINES), ...more].join('; ');
  }
}

// The run of one published design (docs/spec/papers.md): its rules, its cast, what owners do by
// hand, and how its story is read from the chain.
import type { PeriodNews } from '../../../../client/src/agent/news.js';
import type { Mechanism } from '../../../../core/src/markets.js';
import type { Layout } from '../../network/layout.js';
import type { Network } from '../../network/network.js';
import type { Figure } from '../../results/figure.js';
import type { Community } from '../community.js';
import type { Cast } from '../homes.js';
import type { Profiles } from '../profiles.js';
import type { Summary } from '../summary.js';
import type { Fields, Receipts } from './receipts.js';
import type { Scene } from './story.js';

export interface Stage {
  readonly network: Network;
  readonly community: Community;
}

export interface Evidence extends Stage {
  readonly summary: Summary;
  readonly receipts: Receipts;
  /** The sellers' events of all trades, in the order of matching. */
  readonly sales: readonly Fields[];
  /** Every state of a period that the homes' agents saw, in order. */
  readonly seen: readonly PeriodNews[];
}

export interface Telling {
  readonly scenes: readonly Scene[];
  readonly charts: readonly Figure[];
  /** An event of the trade that the explorer's link opens; by default, the first trade. */
  readonly followed?: Fields | undefined;
}

export interface Paper {
  readonly id: string;
  readonly subject: string;
  /** They replace the options of `busbar demo`. */
  readonly options: {
    readonly market: Mechanism;
    readonly retail: string;
    readonly feedIn: string;
    readonly validators?: number;
    /** How far meters may deviate from the declared energy; absent: the homes forecast. */
    readonly forecastError?: number;
  };
  /** As a genesis file has them. All others keep their defaults, which are the paper's. */
  readonly modules?: object | undefined;
  readonly params?: object;
  /** What the meters count. */
  readonly profiles: Profiles;
  /** The homes that are registered as green. */
  readonly green: readonly string[];
  readonly layout?: Layout;
  readonly cast?: Cast;
  /** Further homes, whose meters are in a second market. */
  readonly guests?: { readonly profiles: Profiles; readonly market: { readonly id: string } };
  readonly departures: readonly string[];
  /** Returns what happens after each turn of the homes' agents. */
  readonly begin?: (stage: Stage) => () => Promise<void> | void;
  readonly tell: (evidence: Evidence) => Telling | Promise<Telling>;
}

// What a transaction generator sees: the state before a block, the time of that block, and what
// the participants remember. Generators aim at valid transactions; the chain decides.
import { largest, least, type PeriodIndex } from '../../../core/src/amount.js';
import { keyText } from '../../../core/src/bytes.js';
import type { AccountId, PublicKey } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { Version } from '../../../core/src/rules.js';
import type { BodyOf, Role, Side, TxKind } from '../../../core/src/tx.js';
import type { PhaseName } from '../../src/boundary/schedule.js';
import { type Chain, marketOf } from '../../src/chain.js';
import { ACCOUNTS, type Account, BALANCES, METERS, type Meter, NETWORK } from '../../src/schema.js';
import { TIES } from '../../src/ties/tables.js';
import type { StateAt } from '../../src/transition.js';
import { limitOf } from '../../src/tx/locks.js';
import { World } from '../../src/world.js';
import { person } from '../harness.js';
import type { Setup } from './genesis.js';
import type { DrawnMarket } from './markets.js';
import type { Random } from './random.js';
import { scheduleOf } from '../../src/schedules.js';

/** A type without the brands of its amounts and ids. */
type Unbranded<T> = T extends bigint
  ? bigint
  : T extends Uint8Array
    ? Uint8Array
    : T extends object
      ? { readonly [K in keyof T]: Unbranded<T[K]> }
      : T;

export type Body<K extends TxKind> = Unbranded<BodyOf<K>>;
export type Draft<K extends TxKind> = readonly [sender: AccountId, body: Body<K>];

export interface Generator<K extends TxKind> {
  /** Probability that it is called for a block. Each seed scales the rates below 0.5. */
  readonly rate: number;
  /** It also runs in the last blocks of a history, in which nothing new is started. */
  readonly finishes?: boolean;
  readonly draw: (scene: Scene) => readonly Draft<K>[];
}

export type Generators<K extends TxKind> = { readonly [Kind in K]: Generator<Kind> };

export interface Home {
  readonly id: AccountId;
  readonly account: Account;
  readonly meter: (Meter & { readonly id: AccountId }) | undefined;
  /** The side on which it usually trades. */
  readonly side: Side;
}

/** A phase of a delivery period that is open now. */
export interface Slot {
  /** With the parameters of that period. */
  readonly config: MarketConfig;
  readonly key: { readonly market: string; readonly period: PeriodIndex };
  readonly biddingRound: number;
}

/** What the participants of one seed know beyond the state. */
export interface Memory {
  readonly setup: Setup;
  readonly highestVersion: Version;
  /** The last proposed file of each market. */
  readonly markets: Map<string, DrawnMarket>;
  /** Sealed bids that have not been revealed. */
  readonly bids: Map<string, Draft<'revealBid'>>;
  /** By meter: chain ms until which it sends nothing. */
  readonly silentUntil: Map<string, bigint>;
  /** Probability that a meter falls silent instead of sending a reading. */
  readonly silenceRate: number;
  /** Probability that a block proposes the layout `sheets`. */
  readonly switchRate?: number;
  /** Whether the validators propose ties. */
  readonly hasTies?: boolean;
  /** Counts the keys, meter numbers and names that were handed out. */
  serial: number;
  /** Makes each transaction id unique. */
  salt: bigint;
}

export class Scene {
  readonly random: Random;
  readonly memory: Memory;
  readonly world: World;
  readonly chain: Chain;
  readonly timeMs: bigint;
  readonly height: bigint;
  readonly homes: readonly Home[];
  /** Markets that have a home, or are being left by one. */
  readonly markets: readonly MarketConfig[];
  #slots: readonly (Slot & { readonly name: PhaseName })[] | undefined;

  constructor(at: StateAt, memory: Memory, timeMs: bigint) {
    this.random = memory.setup.style.random;
    this.memory = memory;
    this.world = new World(at.base);
    this.chain = at.chain;
    this.timeMs = timeMs;
    this.height = at.parent.height + 1n;
    const counts = new Map<string | undefined, number>();
    this.homes = this.world
      .entries(ACCOUNTS)
      .filter(({ value }) => value.role === 'prosumer')
      .map(({ key: id, value: account }) => {
        const meter = account.partner && this.world.get(METERS, account.partner);
        const count = counts.get(meter?.market) ?? 0;
        counts.set(meter?.market, count + 1);
        const bound = meter && account.partner && { id: account.partner, ...meter };
        return { id, account, meter: bound, side: count % 2 === 0 ? 'sell' : 'buy' };
      });
    this.markets = at.chain.markets.filter(({ id }) => counts.has(id));
  }

  listRole(role: Role): readonly AccountId[] {
    return this.world
      .entries(ACCOUNTS)
      .flatMap(({ key, value }) => (value.role === role ? [key] : []));
  }

  get validators(): readonly AccountId[] {
    return this.world.get(NETWORK, '')?.validators.map(({ id }) => id) ?? [];
  }

  listHomes(market: string): readonly Home[] {
    return this.homes.filter(
      ({ meter }) =>
        meter?.market === market || (meter?.previousMarket === market && this.random.chance(0.3)),
    );
  }

  /** Open phases of that name, for the next few delivery periods of markets with homes. */
  listSlots(name: PhaseName): readonly Slot[] {
    this.#slots ??= this.markets.flatMap(({ id, periodMs, mechanism }) => {
      const ahead = mechanism === 'bilateral' ? 5 : mechanism === 'continuous' ? 2 : 1;
      return Array.from({ length: ahead }, (_, i) => {
        const period = (this.timeMs / periodMs + BigInt(i + 1)) as PeriodIndex;
        const config = marketOf(this.chain, id, period);
        if (config === undefined) return [];
        return scheduleOf(config, period)
          .windows.filter(({ startMs, endMs }) => startMs <= this.timeMs && this.timeMs < endMs)
          .map(({ name, biddingRound }) => ({
            name,
            biddingRound,
            config,
            key: { market: id, period },
          }));
      }).flat();
    });
    return this.#slots.filter((slot) => slot.name === name);
  }

  pickCentre(): AccountId {
    return this.random.pick(this.listRole('centre'));
  }

  pickHome(): Home {
    return this.random.pick(this.homes);
  }

  /** Mostly a home, sometimes any account, a pool or a tie. */
  pickAccount(): AccountId {
    if (this.random.chance(0.7)) return this.pickHome().id;
    const ties = this.world.entries(TIES).map(({ key }) => key);
    const { pool, ...older } = this.chain.system;
    const own = [...Object.values(older), ...(this.world.get(BALANCES, pool) ? [pool] : [])];
    if (this.random.chance(0.5)) return this.random.pick([...own, ...ties, ...ties]);
    return this.random.pick(this.world.entries(ACCOUNTS)).key;
  }

  /** Mostly a busy market or a newly opened one. */
  pickMarket(): string {
    const { busy, markets } = this.memory.setup;
    const ids = this.chain.markets.map(({ id }) => id);
    return this.random.pick(
      this.random.chance(0.8) ? [...busy, ...ids.slice(markets.length)] : ids,
    );
  }

  pickSide({ side }: Home): Side {
    return this.random.chance(0.9) ? side : this.random.pick<Side>(['sell', 'buy']);
  }

  drawEnergy({ account }: Home, config: MarketConfig, side: Side): bigint {
    const [least, most] = [config.params.minOrderWh, limitOf(account, config, side)];
    if (this.random.chance(0.1)) return this.random.pick([least, most]);
    return this.random.amount(least, most / 2n);
  }

  /** Sellers tend to ask less than buyers bid. Without bounds, prices also exceed retail. */
  drawPrice({ mechanism, params, periodMs }: MarketConfig, side?: Side): bigint {
    const { random } = this;
    const { feedIn, retail, tick, bounds } = params;
    const [low, high] = bounds ? [feedIn, retail] : [0n, retail * random.pick([1n, 3n, 10n])];
    const [a, b] = [random.amount(low, high), random.amount(low, high)];
    const usual = a < b === (side === 'sell') || side === undefined ? a : b;
    // In every other period, all quote close to one price, as homes do that watch the market.
    const period = this.timeMs / periodMs;
    const going = low + ((bounds ? retail - low : retail * 3n) * (1n + (period % 5n))) / 6n;
    const spread = random.amount(0n, retail / 8n);
    // Asks just above bids meet only in round 2, at more than retail and than the buyer has bid.
    const isApart = mechanism === 'two-round' && !bounds;
    const apart = 2n * retail + (side === 'sell' ? spread : -spread);
    const near = isApart ? apart : going + spread - retail / 16n;
    const drawn = period % 2n === 0n ? usual : largest(low, bounds ? least(near, high) : near);
    const limit = side === 'buy' ? high : low;
    const price = random.chance(0.25) ? random.pick([feedIn, retail, limit, limit]) : drawn;
    const onTick = (price / tick) * tick;
    return onTick < low ? onTick + tick : onTick;
  }

  drawMoney(): bigint {
    return this.random.magnitude(1n, this.memory.setup.hourlyCost * 10n);
  }

  /** A time within the next few periods. */
  drawDeadline(): bigint {
    return this.timeMs + this.random.amount(1n, 1_800_000n);
  }

  takeKey(): PublicKey {
    return person(`key ${this.memory.serial++}`).key;
  }

  takeMeterNumber(): string {
    return `9${String(this.memory.serial++).padStart(11, '0')}`;
  }

  isSilent(home: AccountId): boolean {
    const meter = this.world.get(ACCOUNTS, home)?.partner;
    return meter !== undefined && this.timeMs < (this.memory.silentUntil.get(keyText(meter)) ?? 0n);
  }
}

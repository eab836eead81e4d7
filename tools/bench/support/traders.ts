// What the homes of a benchmark send in each period, and when. Every second home sells and the
// others buy, at prices that always cross; each meter then counts nearly what its home bid.
import type { ChainMs, PeriodIndex, Price, WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { compareBytes } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import { type AccountId, accountIdOf, type PublicKey } from '../../../core/src/ids.js';
import { MAX_READINGS_PER_TX } from '../../../core/src/limits.js';
import { CHAIN_MECHANISMS, type MarketConfig } from '../../../core/src/markets.js';
import { hasTrait, takesMeters } from '../../../core/src/mechanismTraits.js';
import { sealBody } from '../../../core/src/seal.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import { type BodyOf, buildTx, type Side, type TxKind } from '../../../core/src/tx.js';
import type { Executor } from '../../../node/src/engine/executor.js';
import { periodTimes, windowOf } from '../../../state/src/boundary/timing.js';
import { COUNTERSIGNING } from '../../../state/src/confirmation/tables.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { scheduleOf } from '../../../state/src/schedules.js';
import { type Activity, type Draft, Negotiations, planMatchedContracts } from './contracts.js';
import type { Filler } from './filler.js';

export const DRIVEN_MECHANISMS = CHAIN_MECHANISMS.filter((mechanism) => takesMeters({ mechanism }));

/** Signs with the key of home `index`, or with that of its meter. */
export type SignAs = (index: number, isMeter: boolean, bytes: Uint8Array) => Uint8Array;

type Reader = Pick<Executor, 'world'>;

interface Home {
  readonly index: number;
  readonly account: AccountId;
  readonly meter: AccountId;
  readonly side: Side;
  registerWh: number;
}

/** The bids of all homes for one period, in columns: the benchmark's own memory must stay small. */
interface Bids {
  readonly energiesWh: Uint16Array;
  readonly prices: Uint16Array;
  readonly nonces: Uint8Array;
}

const NONCE_BYTES = 16;
const VALID_MS = 3_600_000n;

export interface TraderOptions {
  /** Signs bids and readings; absent: signatures are filler. */
  readonly sign?: SignAs;
  /** The first home's meter carries the readings of all. */
  readonly gateway?: boolean | undefined;
  /**
   * All buyers send before the first seller, so that half of all orders rest in `continuous`, and
   * meters miss the bids by up to 40 %, so that many contracts have a penalty. For short runs only.
   */
  readonly isDemanding?: boolean | undefined;
}

export class Traders {
  readonly firstPeriod: bigint;
  readonly #chainId: Hash;
  readonly #market: MarketConfig;
  readonly #homes: readonly Home[];
  /** The homes in the order in which they send. */
  readonly #senders: readonly Home[];
  readonly #offPercent: number;
  readonly #filler: Filler;
  readonly #sign: SignAs | undefined;
  readonly #gatewayKey: PublicKey | undefined;
  readonly #bids = new Map<bigint, Bids>();
  readonly #negotiations: Negotiations;
  readonly #checkpointMs: bigint;

  constructor(genesis: Genesis, filler: Filler, options: TraderOptions = {}) {
    const { sign, gateway, isDemanding } = options;
    this.#chainId = genesis.chainId;
    this.#market = present(genesis.markets[0], 'a market');
    this.#filler = filler;
    this.#checkpointMs = BigInt(genesis.consensus.checkpointMinutes * MINUTE_MS);
    this.#sign = sign;
    this.#gatewayKey = gateway ? genesis.accounts[0]?.meter?.publicKey : undefined;
    this.firstPeriod = genesis.time / this.#market.periodMs;
    this.#homes = genesis.accounts.map(({ publicKey, meter }, index) => ({
      index,
      account: accountIdOf(genesis.chainId, publicKey),
      meter: accountIdOf(genesis.chainId, present(meter, 'a meter').publicKey),
      side: index % 2 === 0 ? 'sell' : 'buy',
      registerWh: 0,
    }));
    const listSide = (side: Side): Home[] => this.#homes.filter((home) => home.side === side);
    this.#senders = isDemanding ? [...listSide('buy'), ...listSide('sell')] : this.#homes;
    // Where deviations cost credit, they stay within the tolerance, or homes would be suspended.
    this.#offPercent = isDemanding ? 40 : this.#market.params.credit ? 4 : 10;
    this.#negotiations = new Negotiations(this.#market, filler, (draft) => this.#build(draft));
  }

  /** In order of time. Call `createTxs` once for each, in that order. */
  listActivities(now: PeriodIndex): readonly Activity[] {
    const { periodMs } = this.#market;
    const [ended, next] = [(now - 1n) as PeriodIndex, (now + 1n) as PeriodIndex];
    const { markReading, settle } = periodTimes(this.#market, ended);
    const steps = [
      ...scheduleOf(this.#market, next).steps,
      { step: 'markReading', timeMs: markReading },
      { step: 'settle', timeMs: settle },
    ];
    // Steps that are due together share their blocks; the transactions of that time follow them.
    const byTime = new Map<bigint, Activity>();
    for (const { step, timeMs: dueMs } of steps) {
      const timeMs = now * periodMs + (dueMs % periodMs);
      const other = byTime.get(timeMs);
      byTime.set(timeMs, { name: other ? `${other.name}+${step}` : step, timeMs });
    }
    return [
      ...byTime.values(),
      ...this.#planReading(ended),
      ...this.#planTrading(now),
      ...this.#planSigning(now),
    ].sort((a, b) => Number(a.timeMs - b.timeMs));
  }

  /** One transaction from each home, or from its meter. */
  #planForAll<K extends TxKind>(
    kind: K,
    timeMs: bigint,
    toBody: (home: Home, node?: Reader) => BodyOf<K>,
  ): Activity {
    const isMeter = kind === 'reading' || kind === 'appointGateway';
    const create = (home: Home, node?: Reader): Uint8Array => {
      const sender = isMeter ? home.meter : home.account;
      const sign = this.#sign?.bind(undefined, home.index, isMeter);
      return this.#build({ kind, sender, timeMs, body: toBody(home, node) }, sign).bytes;
    };
    return {
      name: kind,
      timeMs,
      createTxs: (node) => this.#senders.map((home) => create(home, node)),
    };
  }

  /** All homes volunteer in the first period, and sign in the period after each checkpoint. */
  #planSigning(now: PeriodIndex): readonly Activity[] {
    const { periodMs } = this.#market;
    const [market, timeMs] = ['', (now + 1n) * periodMs - periodMs / 30n];
    if (this.#checkpointMs === 0n) return [];
    if (now === this.firstPeriod)
      return [this.#planForAll('volunteer', timeMs, () => ({ market, isWilling: true }))];
    if ((now * periodMs) % this.#checkpointMs !== 0n) return [];
    const sign = (_: Home, node?: Reader): BodyOf<'countersign'> => {
      const { checkpoint } = node?.world().get(COUNTERSIGNING, '') ?? {};
      const { height, hash, tallies } = present(checkpoint, 'a checkpoint');
      return { market, height, hash, since: 0n, until: tallies };
    };
    return [this.#planForAll('countersign', timeMs, sign)];
  }

  #planReading(period: PeriodIndex): readonly Activity[] {
    const endMs = ((period + 1n) * this.#market.periodMs) as ChainMs;
    const gatewayKey = this.#gatewayKey;
    if (period < this.firstPeriod)
      return gatewayKey === undefined
        ? []
        : [this.#planForAll('appointGateway', endMs, () => ({ market: '', gatewayKey }))];
    const [market, sequence] = ['', period + 1n - this.firstPeriod];
    if (gatewayKey === undefined)
      return [
        this.#planForAll('reading', endMs, (home) => {
          const { importWh, exportWh } = this.#advanceMeter(home, period);
          return { market, endMs, importWh, exportWh, sequence };
        }),
      ];
    const sender = present(this.#homes[0], 'a home').meter;
    const carry = (_: unknown, batch: number): Uint8Array => {
      const homes = this.#homes
        .slice(batch * MAX_READINGS_PER_TX, (batch + 1) * MAX_READINGS_PER_TX)
        .sort((a, b) => compareBytes(a.meter, b.meter));
      const registers = homes.map((home) => this.#advanceMeter(home, period));
      const body = {
        market,
        endMs,
        sequence,
        meters: homes.map(({ meter }) => meter),
        importWh: registers.map(({ importWh }) => importWh),
        exportWh: registers.map(({ exportWh }) => exportWh),
      };
      return this.#build({ kind: 'readings', sender, timeMs: endMs, body }).bytes;
    };
    const length = Math.ceil(this.#homes.length / MAX_READINGS_PER_TX);
    return [{ name: 'readings', timeMs: endMs, createTxs: () => Array.from({ length }, carry) }];
  }

  #planTrading(now: PeriodIndex): readonly Activity[] {
    const { mechanism, id: market, periodMs } = this.#market;
    if (hasTrait(mechanism, 'sharesByMeter')) return [];
    if (hasTrait(mechanism, 'negotiatesContracts'))
      return this.#negotiations.plan(now, (period) =>
        this.#homes.map((home) => this.#findBid(home, period)),
      );
    const [period, openMs] = [(now + 1n) as PeriodIndex, now * periodMs];
    const findBid = (home: Home) => this.#findBid(home, period);
    if (!hasTrait(mechanism, 'sealsBids'))
      return [
        this.#planForAll('order', openMs, (home) => {
          const { side, energyWh, price } = findBid(home);
          const plain = { type: '', reserve: undefined, right: undefined };
          return { market, period, side, energyWh, price, ...plain };
        }),
      ];
    const revealMs = present(windowOf(this.#market, period, 'reveal'), 'a reveal phase').startMs;
    const activate = hasTrait(mechanism, 'hasAuctioneers');
    return [
      this.#planForAll('sealBid', openMs, (home) => sealBody(mechanism, findBid(home))),
      this.#planForAll('revealBid', revealMs, (home) => {
        const { biddingRound, side, energyWh, price, nonce } = findBid(home);
        return { market, period, biddingRound, side, energyWh, price, nonce, activate };
      }),
      ...(hasTrait(mechanism, 'signsContracts')
        ? planMatchedContracts(this.#market, now, (draft) => this.#build(draft))
        : []),
    ];
  }

  #findBid({ index, account, side }: Home, period: PeriodIndex) {
    const { energiesWh, prices, nonces } = this.#bids.get(period) ?? this.#drawBids(period);
    return {
      chainId: this.#chainId,
      market: this.#market.id,
      period,
      biddingRound: 1,
      account,
      side,
      energyWh: BigInt(energiesWh[index] ?? 0) as WattHour,
      price: BigInt(prices[index] ?? 0) as Price,
      nonce: nonces.subarray(index * NONCE_BYTES, (index + 1) * NONCE_BYTES),
    };
  }

  #drawBids(period: bigint): Bids {
    const { length } = this.#homes;
    const [energiesWh, prices] = [new Uint16Array(length), new Uint16Array(length)];
    const bids = { energiesWh, prices, nonces: new Uint8Array(length * NONCE_BYTES) };
    const isNegotiated = hasTrait(this.#market.mechanism, 'negotiatesContracts');
    for (const { index, side } of this.#homes) {
      const agreedWh = isNegotiated && side === 'buy' ? energiesWh[index - 1] : undefined;
      energiesWh[index] = agreedWh ?? 100 + this.#filler.drawBelow(900);
      prices[index] = (side === 'sell' ? 100 : 180) + this.#filler.drawBelow(50);
      bids.nonces.set(this.#filler.drawBytes(NONCE_BYTES), index * NONCE_BYTES);
    }
    // A period is read at most five periods after its bids.
    this.#bids.delete(period - 6n);
    this.#bids.set(period, bids);
    return bids;
  }

  #advanceMeter(home: Home, period: PeriodIndex): Record<'importWh' | 'exportWh', WattHour> {
    const offPercent = this.#offPercent;
    const percent = 100 - offPercent + this.#filler.drawBelow(2 * offPercent + 1);
    home.registerWh += Math.floor((Number(this.#findBid(home, period).energyWh) * percent) / 100);
    return {
      importWh: BigInt(home.side === 'buy' ? home.registerWh : 0) as WattHour,
      exportWh: BigInt(home.side === 'sell' ? home.registerWh : 0) as WattHour,
    };
  }

  #build<K extends TxKind>(
    { kind, sender, timeMs, body }: Draft<K>,
    sign: (bytes: Uint8Array) => Uint8Array = () => this.#filler.drawBytes(64),
  ) {
    const [validFrom, validUntil] = [timeMs as ChainMs, (timeMs + VALID_MS) as ChainMs];
    const salt = this.#filler.drawBytes(8);
    return buildTx(this.#chainId, { kind, sender, validFrom, validUntil, salt, body }, sign);
  }
}

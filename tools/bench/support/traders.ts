// What the homes of a benchmark send in each period, and when. Every second home sells and the
// others buy, at prices that always cross; each meter then counts nearly what its home bid.
import type { ChainMs, PeriodIndex, Price, WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { compareBytes } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import { type AccountId, accountIdOf, type PublicKey } from '../../../core/src/ids.js';
import type { MarketConfig, Mechanism } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { countReadingsThatFit } from '../../../core/src/meters.js';
import { sealBody } from '../../../core/src/seal.js';
import { type BodyOf, buildTx, type Side, type TxKind } from '../../../core/src/tx.js';
import { periodTimes, windowOf } from '../../../state/src/boundary/timing.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { scheduleOf } from '../../../state/src/schedules.js';
import type { Filler } from './filler.js';

export const DRIVEN_MECHANISMS: readonly Mechanism[] = [
  'call',
  'metered',
  'uniform',
  'continuous',
  'two-round',
  'neighbourhood',
];

/** Transactions that all homes send at a time, or a boundary step that is due then. */
export interface Activity {
  readonly name: string;
  readonly timeMs: bigint;
  readonly createTxs?: () => readonly Uint8Array[];
}

/** Signs with the key of home `index`, or with that of its meter. */
export type SignAs = (index: number, isMeter: boolean, bytes: Uint8Array) => Uint8Array;

interface Home {
  readonly index: number;
  readonly account: AccountId;
  readonly meter: AccountId;
  readonly side: Side;
  registerWh: number;
}

interface Gateway {
  readonly signer: Home;
  readonly key: PublicKey;
  readonly homes: readonly Home[];
}

/** The bids of all homes for one period, in columns: the benchmark's own memory must stay small. */
interface Bids {
  readonly energiesWh: Uint16Array;
  readonly prices: Uint16Array;
  readonly nonces: Uint8Array;
}

const NONCE_BYTES = 16;
const VALID_MS = 3_600_000n;

export class Traders {
  readonly firstPeriod: bigint;
  readonly #chainId: Hash;
  readonly #market: MarketConfig;
  readonly #homes: readonly Home[];
  readonly #filler: Filler;
  readonly #sign: SignAs;
  readonly #gateways: Gateway[] = [];
  readonly #bids = new Map<bigint, Bids>();

  /** Without `sign`, signatures are filler. */
  constructor(genesis: Genesis, filler: Filler, sign: SignAs = () => filler.drawBytes(64)) {
    this.#chainId = genesis.chainId;
    this.#market = present(genesis.markets[0], 'a market');
    this.#filler = filler;
    this.#sign = sign;
    this.firstPeriod = genesis.time / this.#market.periodMs;
    this.#homes = genesis.accounts.map(({ publicKey, meter }, index) => ({
      index,
      account: accountIdOf(genesis.chainId, publicKey),
      meter: accountIdOf(genesis.chainId, present(meter, 'a meter').publicKey),
      side: index % 2 === 0 ? 'sell' : 'buy',
      registerWh: 0,
    }));
  }

  /** From now on gateways send the readings, each for as many meters as one transaction holds. */
  useGateways(genesis: Genesis): void {
    const size = countReadingsThatFit(genesis.consensus.maxTxBytes);
    for (let first = 0; first < this.#homes.length; first += size) {
      const homes = this.#homes.slice(first, first + size);
      const key = present(genesis.accounts[first]?.meter, 'a meter').publicKey;
      const signer = present(homes[0], 'a home');
      homes.sort((a, b) => compareBytes(a.meter, b.meter));
      this.#gateways.push({ signer, key, homes });
    }
  }

  #planAppointments(timeMs: bigint): Activity {
    const appoint = ({ key: gatewayKey, homes }: Gateway) =>
      homes.map((home) =>
        this.#createTx(home, { kind: 'appointGateway', timeMs, body: { market: '', gatewayKey } }),
      );
    return { name: 'appoint', timeMs, createTxs: () => this.#gateways.flatMap(appoint) };
  }

  #planReadings(period: PeriodIndex, timeMs: bigint): Activity {
    if (this.#gateways.length === 0)
      return this.#planForAll('read', timeMs, (home) =>
        this.#createTx(home, { kind: 'reading', timeMs, body: this.#drawReading(home, period) }),
      );
    const carry = ({ signer, homes }: Gateway): Uint8Array => {
      const rows = homes.map((home) => this.#drawReading(home, period));
      const body = {
        ...present(rows[0], 'a reading'),
        meters: homes.map(({ meter }) => meter),
        importWh: rows.map(({ importWh }) => importWh),
        exportWh: rows.map(({ exportWh }) => exportWh),
      };
      return this.#createTx(signer, { kind: 'readings', timeMs, body });
    };
    return { name: 'read', timeMs, createTxs: () => this.#gateways.map(carry) };
  }

  /** In order of time. Call `createTxs` once for each, in that order. */
  listActivities(now: PeriodIndex): readonly Activity[] {
    const [ended, next] = [(now - 1n) as PeriodIndex, (now + 1n) as PeriodIndex];
    const { deliveryEnd, markReading, settle } = periodTimes(this.#market, ended);
    const steps = scheduleOf(this.#market, next).steps;
    const activities = [
      ...(now > this.firstPeriod ? [this.#planReadings(ended, deliveryEnd)] : []),
      ...(now === this.firstPeriod && this.#gateways.length > 0
        ? [this.#planAppointments(deliveryEnd)]
        : []),
      ...this.#planBidding(next),
      ...steps.map(({ step, timeMs }) => ({ name: step, timeMs })),
      { name: 'markReading', timeMs: markReading },
      { name: 'settle', timeMs: settle },
    ];
    // Steps that are due together share their blocks; the transactions of that time follow them.
    const byTime = new Map<bigint, Activity>();
    for (const { name, timeMs } of activities.filter((one) => !('createTxs' in one))) {
      const other = byTime.get(timeMs);
      byTime.set(timeMs, { name: other ? `${other.name}+${name}` : name, timeMs });
    }
    return [...byTime.values(), ...activities.filter((one) => 'createTxs' in one)].sort((a, b) =>
      Number(a.timeMs - b.timeMs),
    );
  }

  #planForAll(name: string, timeMs: bigint, create: (home: Home) => Uint8Array): Activity {
    return { name, timeMs, createTxs: () => this.#homes.map(create) };
  }

  #planBidding(period: PeriodIndex): readonly Activity[] {
    const { mechanism, id: market, periodMs } = this.#market;
    if (hasTrait(mechanism, 'sharesByMeter')) return [];
    const openMs = (period - 1n) * periodMs;
    const send = <K extends TxKind>(kind: K, timeMs: bigint, toBody: (home: Home) => BodyOf<K>) =>
      this.#planForAll(kind, timeMs, (home) =>
        this.#createTx(home, { kind, timeMs, body: toBody(home) }),
      );
    const findBid = (home: Home) => this.#findBid(home, period);
    if (!hasTrait(mechanism, 'sealsBids'))
      return [
        send('order', openMs, (home) => {
          const { side, energyWh, price } = findBid(home);
          const plain = { type: '', reserve: undefined, right: undefined };
          return { market, period, side, energyWh, price, ...plain };
        }),
      ];
    const revealMs = present(windowOf(this.#market, period, 'reveal'), 'a reveal phase').startMs;
    const activate = hasTrait(mechanism, 'hasAuctioneers');
    return [
      send('sealBid', openMs, (home) => sealBody(mechanism, findBid(home))),
      send('revealBid', revealMs, (home) => {
        const { biddingRound, side, energyWh, price, nonce } = findBid(home);
        return { market, period, biddingRound, side, energyWh, price, nonce, activate };
      }),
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
    for (const { index, side } of this.#homes) {
      energiesWh[index] = 100 + this.#filler.drawBelow(900);
      prices[index] = (side === 'sell' ? 100 : 180) + this.#filler.drawBelow(50);
      bids.nonces.set(this.#filler.drawBytes(NONCE_BYTES), index * NONCE_BYTES);
    }
    // A period is read two periods after its bids.
    this.#bids.delete(period - 4n);
    this.#bids.set(period, bids);
    return bids;
  }

  #drawReading(home: Home, period: PeriodIndex): BodyOf<'reading'> {
    // Where deviations cost credit, they stay within the tolerance, or homes would be suspended.
    const offPercent = this.#market.params.credit ? 4 : 10;
    const percent = 100 - offPercent + this.#filler.drawBelow(2 * offPercent + 1);
    home.registerWh += Math.floor((Number(this.#findBid(home, period).energyWh) * percent) / 100);
    const endMs = ((period + 1n) * this.#market.periodMs) as ChainMs;
    return {
      market: '',
      endMs,
      importWh: BigInt(home.side === 'buy' ? home.registerWh : 0) as WattHour,
      exportWh: BigInt(home.side === 'sell' ? home.registerWh : 0) as WattHour,
      sequence: period + 1n - this.firstPeriod,
    };
  }

  #createTx<K extends TxKind>(
    home: Home,
    { kind, timeMs, body }: { kind: K; timeMs: bigint; body: BodyOf<K> },
  ): Uint8Array {
    const isMeter = kind === 'reading' || kind === 'readings' || kind === 'appointGateway';
    const draft = {
      kind,
      sender: isMeter ? home.meter : home.account,
      validFrom: timeMs as ChainMs,
      validUntil: (timeMs + VALID_MS) as ChainMs,
      salt: this.#filler.drawBytes(8),
      body,
    };
    return buildTx(this.#chainId, draft, (bytes) => this.#sign(home.index, isMeter, bytes)).bytes;
  }
}

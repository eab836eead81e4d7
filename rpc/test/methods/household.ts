// A household with a roof, period by period through the state machine, and all that meters do: a
// late first reading, gaps, spikes, a rollover, an exchange that is told late, readings that the
// centre corrects. What it really used is kept beside the chain, to be compared with its bills.
import assert from 'node:assert/strict';
import type { ChainMs, PeriodIndex, Price, WattHour } from '../../../core/src/amount.js';
import { concatBytes, u32be, utf8ToBytes } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import { sha256 } from '../../../core/src/hash.js';
import type { Side, Tx } from '../../../core/src/tx.js';
import { nodeBackend } from '../../../platform/src/crypto/backend.js';
import type { KeyPair } from '../../../core/src/ids.js';
import { FakeView } from '../../../node/test/fakeView.js';
import {
  PERIOD,
  type Person,
  person,
  type Signing,
  testGenesis,
} from '../../../state/test/harness.js';
import { readingOf } from '../../../state/test/trade.js';

export interface Life {
  readonly seed: number;
  /** Start of its first period, UTC ms. */
  readonly fromMs: number;
  readonly periods: number;
  /** Moments that a gap lies across, UTC ms. */
  readonly silentAt: readonly number[];
}

interface Counts {
  readonly imp: bigint;
  readonly exp: bigint;
}

/** As DL/T 645 counts. */
const MAKE = { resolutionWh: 10n as WattHour, wrapWh: 1_000_000_000n as WattHour };
/** What the meter shows at first: its import rolls over on the second day. */
const FIRST: Counts = { imp: MAKE.wrapWh - 6000n, exp: 123_450n };
const OF_NEW_METER: Counts = { imp: 200n, exp: 0n };
const PER_DAY = 96;
/** Periods until the first reading, and until the centre hears of the exchange. */
const LATE = 5;
/** One block a period: after the readings, and before orders close. */
const BLOCK_AT = 300_000n;

const plus = (a: Counts, b: Counts): Counts => ({ imp: a.imp + b.imp, exp: a.exp + b.exp });
const minus = (a: Counts, b: Counts): Counts => ({ imp: a.imp - b.imp, exp: a.exp - b.exp });

/** Real signatures, by the library that nodes use. */
function signing(): Signing {
  const backend = nodeBackend();
  const pairs = new Map<Person, KeyPair>();
  return {
    sign(who, bytes) {
      const pair = pairs.get(who) ?? backend.keyPair(who.seed);
      pairs.set(who, pair);
      return pair.sign(bytes);
    },
    verify: (key, tx) => backend.verify(key, tx.signedBytes, tx.signature),
  };
}

function genesisOf({ fromMs: time }: Life): object {
  const modules = { credit: true, penalty: true, reward: true };
  const params = { feedIn: '0.08', retail: '0.30', suspendBelow: 0 };
  const genesis = testGenesis(['ann', 'ben'], {
    ...{ time, clock: { wallStartMs: time, chainStartMs: time, rate: 1 } },
    markets: [{ id: 'spot', mechanism: 'uniform', params, modules }],
  }) as { readonly accounts: readonly { readonly meter: object }[] };
  const shows = { import: `${Number(FIRST.imp) / 1000}`, export: `${Number(FIRST.exp) / 1000}` };
  const accounts = genesis.accounts.map((one, i) => ({
    ...{ ...one, balance: '10000' },
    meter: { ...one.meter, ...(i === 0 && shows) },
  }));
  return { ...genesis, accounts };
}

export class Household {
  readonly view: FakeView;
  /** What happened, by name. */
  readonly met = {
    gaps: 0,
    silentPeriods: 0,
    spikes: 0,
    corrections: 0,
    exchanges: 0,
    rollovers: 0,
  };
  /** Since the beginning, at the end of each period; the first is the beginning. */
  readonly used: Counts[] = [{ imp: 0n, exp: 0n }];
  readonly #life: Life;
  /** The period in whose middle the meter is exchanged. */
  readonly #exchange: number;
  #neighbour: Counts = { imp: 0n, exp: 0n };
  #silentUntil = LATE;
  /** Ends whose readings were wrong, by the period in which the centre puts them right. */
  readonly #misread = new Map<number, number[]>();
  #wasMisread = false;

  constructor(life: Life) {
    this.#life = life;
    this.#exchange = Math.floor(life.periods * 0.7);
    this.view = new FakeView(genesisOf(life), { signing: signing(), statesKept: 4 });
    const body = { market: '', participant: this.#id('ann'), keyHolder: 'home', ...MAKE } as const;
    this.#block(0, [this.view.test.tx(person('centre'), 'describeMeter', body)]);
  }

  #id(name: string) {
    return this.view.test.id(person(name));
  }

  /** Chain ms at the end of the period of that number; they count from 1. */
  #endOf(count: number): bigint {
    return BigInt(this.#life.fromMs) + BigInt(count) * PERIOD;
  }

  /** Below `limit`, the same for the same seed. */
  #draw(what: string, count: number, limit: number): number {
    const hash = sha256(concatBytes(u32be(this.#life.seed), u32be(count), utf8ToBytes(what)));
    return new DataView(hash.buffer, hash.byteOffset).getUint32(0) % limit;
  }

  /** Fed in less drawn, in steps of the meter; `what` tells forecast from truth. */
  #netOf(count: number, what: string): bigint {
    const sun = Math.max(0, 60 - 3 * Math.abs((count % PER_DAY) - PER_DAY / 2));
    return BigInt(sun - 14 - this.#draw('load', count, 10) + this.#draw(what, count, 5)) * 10n;
  }

  /** What the meter that is there at an end shows. */
  #shown(count: number): Counts {
    const used = this.used[count] ?? assert.fail(`period ${count} has not ended`);
    const all =
      count < this.#exchange
        ? plus(FIRST, used)
        : plus(OF_NEW_METER, minus(used, this.#atExchange));
    return { imp: all.imp % MAKE.wrapWh, exp: all.exp };
  }

  /** Used until then: all of that period is counted by the new meter. */
  get #atExchange(): Counts {
    return this.used[this.#exchange - 1] ?? assert.fail('not exchanged yet');
  }

  #block(count: number, txs: readonly Tx[], refusals: readonly ErrorCode[] = []): void {
    let timeMs = this.#endOf(count) + BLOCK_AT;
    let built = this.view.block(timeMs, txs);
    // The corrections of a long gap fill blocks; in a node what is sent waits for the next one.
    while (built.txs.length + built.refused.length < txs.length)
      built = this.view.block(++timeMs, txs);
    const { refused } = built;
    const told = `seed ${this.#life.seed}, period ${count}`;
    assert.deepEqual([told, ...refused.map(({ code }) => code)], [told, ...refusals]);
  }

  /** All of its periods, and blocks until the last one is settled. */
  live(onDay?: (day: number) => void): void {
    const { periods } = this.#life;
    for (let count = 1; count <= periods; count++) {
      this.#period(count);
      if (count % PER_DAY === 0) onDay?.(count / PER_DAY);
    }
    for (let more = 1n; more <= 3n; more++)
      this.view.block(this.#endOf(periods) + BLOCK_AT * 2n + more);
  }

  #period(count: number): void {
    const chain = this.view.test;
    const net = this.#netOf(count, 'truth');
    const flow = { imp: net < 0n ? -net : 0n, exp: net > 0n ? net : 0n };
    this.used.push(plus(this.used[count - 1] as Counts, flow));
    // The neighbour takes what is fed in, and has what is drawn.
    this.#neighbour = plus(this.#neighbour, { imp: flow.exp, exp: flow.imp });
    if (count !== this.#exchange && this.#shown(count).imp < this.#shown(count - 1).imp)
      this.met.rollovers += 1;
    const { txs, refusals } = this.#readings(count);
    const ben = readingOf(chain, 'ben', { end: this.#endOf(count), ...this.#neighbour });
    const corrections = (this.#misread.get(count) ?? []).map((end) => this.#correction(end));
    this.#block(count, [ben, ...txs, ...corrections, ...this.#orders(count + 2)], refusals);
  }

  #orders(count: number): readonly Tx[] {
    const net = this.#netOf(count, 'forecast');
    if (net === 0n || count > this.#life.periods) return [];
    const order = (who: string, side: Side): Tx =>
      this.view.test.tx(person(who), 'order', {
        ...{ market: 'spot', period: (this.#endOf(count) / PERIOD - 1n) as PeriodIndex, side },
        ...{ energyWh: (net < 0n ? -net : net) as WattHour, price: 200n as Price },
        ...{ type: '', reserve: undefined, right: undefined },
      });
    return [order('ann', net > 0n ? 'sell' : 'buy'), order('ben', net > 0n ? 'buy' : 'sell')];
  }

  #reading(count: number, shown = this.#shown(count)): Tx {
    return readingOf(this.view.test, 'ann', { end: this.#endOf(count), ...shown });
  }

  /** What is sent for the meter at an end, and what the chain has to refuse of it. */
  #readings(count: number): { txs: readonly Tx[]; refusals?: readonly ErrorCode[] } {
    const since = count - this.#exchange;
    if (since >= 0 && since < LATE)
      return { txs: [this.#reading(count)], refusals: ['READING_FALLING'] };
    if (since === LATE) return { txs: this.#replacement(count) };
    const isPlain = this.#wasMisread || count === this.#life.periods || Math.abs(since) <= LATE;
    this.#wasMisread = false;
    if (isPlain) return { txs: [this.#reading(count)] };
    if (this.#isSilent(count)) return { txs: [] };
    const shown = this.#shown(count);
    if (this.#draw('spike', count, 200) === 0 || count === 3 * LATE) {
      this.met.spikes += 1;
      const spike = this.#reading(count, { ...shown, exp: shown.exp + 10_000_000n });
      return { txs: [spike], refusals: ['READING_IMPLAUSIBLE'] };
    }
    if (this.#draw('misread', count, 100) !== 0 && count !== 4 * LATE)
      return { txs: [this.#reading(count)] };
    // A meter that hangs shows what it showed before.
    const later = Math.min(this.#life.periods, count + 2 + this.#draw('told', count, PER_DAY));
    const before = this.#shown(count - 1);
    const isWrong = before.imp !== shown.imp || before.exp !== shown.exp;
    if (isWrong) this.#misread.set(later, [...(this.#misread.get(later) ?? []), count]);
    this.#wasMisread = true;
    return { txs: [this.#reading(count, before)] };
  }

  #isSilent(count: number): boolean {
    const { silentAt, periods } = this.#life;
    const isPlanned = silentAt.some((ms) => BigInt(ms) === this.#endOf(count + 2));
    const length =
      count === Math.floor(periods / 2)
        ? Math.min(3 * PER_DAY, Math.floor(periods / 20))
        : isPlanned
          ? 8
          : this.#draw('gap', count, 200) === 0
            ? 1 + this.#draw('length', count, 12)
            : 0;
    if (length > 0 && count >= this.#silentUntil) this.met.gaps += 1;
    this.#silentUntil = Math.max(this.#silentUntil, count + length);
    if (count < this.#silentUntil) this.met.silentPeriods += 1;
    return count < this.#silentUntil;
  }

  /** With the readings of the new meter that have waited for it. */
  #replacement(count: number): readonly Tx[] {
    this.met.exchanges += 1;
    const final = this.#shown(this.#exchange - 1);
    const replace = this.view.test.tx(person('centre'), 'replaceMeter', {
      ...{ market: '', participant: this.#id('ann'), number: '000000000077', ...MAKE },
      atMs: (this.#endOf(this.#exchange) - PERIOD / 2n) as ChainMs,
      ...{ finalImportWh: final.imp as WattHour, finalExportWh: final.exp as WattHour },
      firstImportWh: OF_NEW_METER.imp as WattHour,
      firstExportWh: OF_NEW_METER.exp as WattHour,
    });
    const waited = Array.from({ length: LATE + 1 }, (_, i) => this.#reading(count - LATE + i));
    return [replace, ...waited];
  }

  #correction(count: number): Tx {
    this.met.corrections += 1;
    const { imp, exp } = plus(FIRST, this.used[count] as Counts);
    return this.view.test.tx(person('centre'), 'correct', {
      ...{ market: 'spot', meter: this.#id('ann meter'), reason: 'the meter hung' },
      ...{ endMs: this.#endOf(count) as ChainMs, importWh: imp as WattHour },
      exportWh: exp as WattHour,
    });
  }
}

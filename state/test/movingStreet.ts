// A chain with several markets on which `ann` moves between them. Times are minutes from genesis.
import assert from 'node:assert/strict';
import type { ChainMs, PeriodIndex, WattHour } from '../../core/src/amount.js';
import { equalBytes } from '../../core/src/bytes.js';
import type { ErrorCode } from '../../core/src/errors.js';
import { NEWEST_VERSION, type Version } from '../../core/src/rules.js';
import type { Tx } from '../../core/src/tx.js';
import { marketOf } from '../src/chain.js';
import { readGenesis } from '../src/genesis/genesis.js';
import { SETTLEMENTS } from '../src/schema.js';
import { person, QUICK, TestChain, testGenesis } from './harness.js';
import { readingOf } from './trade.js';

export const MINUTE = 60_000n;
export const toMs = (minutes: number): ChainMs => BigInt(Math.round(minutes * 60_000)) as ChainMs;
const [ann, centre] = [person('ann'), person('centre')];

/** A market with periods of so many minutes, whose readings are due a minute after their end. */
export function createMarket(id: string, minutes: number, more: object = {}): object {
  const params = { feedIn: '0.08', retail: '0.30', readingDeadlineMs: 60_000, correctionDays: 1 };
  return { id, mechanism: 'metered', periodMs: minutes * 60_000, params, ...more };
}

export interface Bill {
  readonly market: string;
  readonly startMs: bigint;
  readonly endMs: bigint;
  readonly importWh: bigint;
  readonly exportWh: bigint;
  readonly quality: string;
}

/** Builds a transaction when its block is made. */
export type Draft = () => Tx;

export class MovingStreet {
  readonly chain: TestChain;
  #sequence = 0n;

  /** `ann` and `bob` begin in the market `spot`. */
  constructor(markets: readonly object[], format: Version = NEWEST_VERSION) {
    this.chain = new TestChain(testGenesis(['ann', 'bob'], { markets, format }), QUICK);
  }

  /** Runs the steps that are due, then offers the transactions. Returns the codes of refusals. */
  offer(minute: number, ...drafts: readonly Draft[]): readonly ErrorCode[] {
    const { chain } = this;
    const next = (): bigint =>
      toMs(minute) > chain.at.parent.timeMs ? toMs(minute) : chain.at.parent.timeMs + 1n;
    while (chain.block(next()).block.systemTxs.length > 0);
    if (drafts.length === 0) return [];
    const txs = drafts.map((draft) => draft());
    return chain.block(next(), txs).refused.map(({ code }) => code);
  }

  send(minute: number, ...drafts: readonly Draft[]): void {
    assert.deepEqual(this.offer(minute, ...drafts), [], `at minute ${minute}`);
  }

  /** Makes a block every half minute, so that no deadline moves. */
  runUntil(minute: number): void {
    const now = Number(this.chain.at.parent.timeMs / 30_000n);
    for (let half = now + 1; half <= minute * 2; half++) this.chain.block(toMs(half / 2));
  }

  read(minute: number, imp: bigint, more: { exp?: bigint; sequence?: bigint; home?: string } = {}) {
    const { exp = 0n, sequence = ++this.#sequence, home = 'ann' } = more;
    return (): Tx => readingOf(this.chain, home, { end: toMs(minute), imp, exp, sequence });
  }

  enrol(market: string, home = 'ann'): Draft {
    return () => this.chain.tx(person(home), 'enrol', { market, node: '' });
  }

  unbind(importWh: bigint): Draft {
    const participant = this.chain.id(ann);
    return () =>
      this.chain.tx(centre, 'unbindMeter', { market: '', participant, ...toRegisters(importWh) });
  }

  bind(market: string, importWh: bigint, key = 'ann meter'): Draft {
    const number = String(++this.#sequence + 100n).padStart(12, '0');
    const body = { market, participant: this.chain.id(ann), number, meterKey: person(key).key };
    return () => this.chain.tx(centre, 'bindMeter', { ...body, ...toRegisters(importWh) });
  }

  /** Exchanges the meter for one that shows 0. */
  replace(minute: number, finalWh: bigint): Draft {
    const zero = 0n as WattHour;
    return () =>
      this.chain.tx(centre, 'replaceMeter', {
        market: '',
        participant: this.chain.id(ann),
        number: '000000000077',
        atMs: toMs(minute),
        finalImportWh: finalWh as WattHour,
        finalExportWh: zero,
        firstImportWh: zero,
        firstExportWh: zero,
        resolutionWh: zero,
        wrapWh: zero,
      });
  }

  correct(market: string, minute: number, importWh: bigint): Draft {
    const meter = this.chain.id(person('ann meter'));
    const body = { market, meter, endMs: toMs(minute), reason: 'misread' };
    return () => this.chain.tx(centre, 'correct', { ...body, ...toRegisters(importWh) });
  }

  /** The only validator opens a market from one of its periods on. */
  open(market: object, period: bigint): Draft {
    const [config] = readGenesis(testGenesis([], { markets: [market] })).markets;
    assert.ok(config);
    const body = { market: config.id, period: period as PeriodIndex, config };
    return () => this.chain.tx(person('v1'), 'terms', body);
  }

  /** The bills of `ann` in all markets, oldest first. */
  listBills(): readonly Bill[] {
    const { chain } = this;
    return chain
      .world()
      .entries(SETTLEMENTS)
      .filter(({ key }) => equalBytes(key.account, chain.id(ann)))
      .map(({ key: { market, period }, value: { importWh, exportWh, quality } }) => {
        const periodMs = marketOf(chain.at.chain, market)?.periodMs ?? 0n;
        const startMs = period * periodMs;
        return { market, startMs, endMs: startMs + periodMs, importWh, exportWh, quality };
      })
      .sort((a, b) => Number(a.startMs - b.startMs));
  }

  /** Each bill as "market, minute of its end: Wh", with a star for a substitute. */
  printBills(): readonly string[] {
    return this.listBills().map(
      ({ market, endMs, importWh, quality }) =>
        `${market} ${endMs / MINUTE}: ${importWh}${quality === 'substitute' ? '*' : ''}`,
    );
  }
}

const toRegisters = (importWh: bigint): { importWh: WattHour; exportWh: WattHour } => ({
  importWh: importWh as WattHour,
  exportWh: 0n as WattHour,
});

// A metered street whose households have volunteered, for tests of tallies and countersignatures.
import assert from 'node:assert/strict';
import type { Tx } from '../../core/src/tx.js';
import { COUNTERSIGNING, TALLIES } from '../src/confirmation/tables.js';
import type { Built } from '../src/transition.js';
import { PERIOD, person, type TestChain, testGenesis } from './harness.js';

export const nameHomes = (count: number): string[] =>
  Array.from({ length: count }, (_, i) => `home ${i}`);

export function describeStreet(homes: readonly string[], periodMs = PERIOD, more = {}): object {
  const params = { feedIn: '0.08', retail: '0.30' };
  return testGenesis(homes, {
    layout: 'sheets',
    consensus: { checkpointMinutes: 360 },
    markets: [{ id: 'spot', mechanism: 'metered', periodMs: Number(periodMs), params }],
    ...more,
  });
}

type Blocks = { block(timeMs: bigint, txs?: readonly Tx[]): Built };

export class SigningStreet {
  readonly test: TestChain;
  readonly homes: readonly string[];
  readonly #blocks: Blocks;
  readonly #registers = new Map<string, { importWh: bigint; exportWh: bigint }>();

  constructor(test: TestChain, homes: readonly string[], blocks: Blocks = test) {
    this.test = test;
    this.homes = homes;
    this.#blocks = blocks;
    const body = { market: '', isWilling: true };
    this.send(homes.map((name) => test.tx(person(name), 'volunteer', body)));
    this.send([]);
  }

  get checkpoint() {
    return this.test.world().get(COUNTERSIGNING, '')?.checkpoint ?? assert.fail('no checkpoint');
  }

  /** Of the settled periods, oldest first. */
  get tallies() {
    const all = this.test.world().entries(TALLIES);
    return all.flatMap(({ key, value }) => (value.number === undefined ? [] : { key, ...value }));
  }

  /** Returns the codes of the transactions, which get a block of their own. */
  send(txs: readonly Tx[]): string[] {
    const built = this.#blocks.block(this.test.at.parent.timeMs + 1n, txs);
    return txs.map((tx) =>
      built.txs.includes(tx) ? 'OK' : (built.refused.find((one) => one.tx === tx)?.code ?? 'none'),
    );
  }

  createSignature(name: string, change: object = {}): Tx {
    const { height, hash, tallies: until } = this.checkpoint;
    const body = { market: '', height, hash, since: 0n, until, ...change };
    return this.test.tx(person(name), 'countersign', body);
  }

  /** Skips tally numbers, as if so many periods had been settled and had expired since. */
  skipTallies(count: bigint): void {
    const world = this.test.world();
    const state = world.get(COUNTERSIGNING, '') ?? assert.fail('no checkpoint');
    const tallies = state.tallies + count;
    world.set(COUNTERSIGNING, '', {
      ...state,
      tallies,
      checkpoint: { ...this.checkpoint, tallies },
    });
    world.takeOver();
  }

  /** Every third home has a roof. No two homes or periods have the same energy. */
  static findEnergy(home: number, period: bigint) {
    const wh = 100n + ((BigInt(home) * 7919n + period * 104_729n) % 701n);
    return home % 3 === 0 ? { importWh: 0n, exportWh: wh } : { importWh: wh, exportWh: 0n };
  }

  /** Lets one period end, sends its readings, and settles it. */
  passPeriod(): Tx[] {
    const { test } = this;
    const periodMs = test.at.chain.markets[0]?.periodMs ?? PERIOD;
    const period = test.at.parent.timeMs / periodMs;
    const endMs = (period + 1n) * periodMs;
    const readings = this.homes.map((name, i) => {
      const [old, more] = [this.#registers.get(name), SigningStreet.findEnergy(i, period)];
      const registers = {
        importWh: (old?.importWh ?? 0n) + more.importWh,
        exportWh: (old?.exportWh ?? 0n) + more.exportWh,
      };
      this.#registers.set(name, registers);
      const body = { market: '', endMs, sequence: period + 1n, ...registers };
      const window = { from: endMs, until: endMs + 60_000n };
      return test.tx(person(`${name} meter`), 'reading', body as never, window);
    });
    this.#blocks.block(endMs + 1n, readings);
    this.#blocks.block(endMs + 2n);
    return readings;
  }
}

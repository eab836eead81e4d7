// The workloads of the comparison, and what each reports.
import { availableParallelism } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { assert } from '../../../core/src/assert.js';
import { cpuUsOf, type LoadedNetwork, type LoadFigures, mean, offerFor } from '../load/offer.js';
import type { CometOptions } from './cometbft.js';

export type Figures = Readonly<Record<string, number>>;
export type Turn = (seconds: number) => Promise<Figures>;

export interface Case {
  readonly title: string;
  readonly accounts: number;
  readonly yardsticks: Readonly<Record<string, CometOptions>>;
  readonly warmupTurns: number;
  /** A light load that all systems get at the same time, before the first turn. */
  warmUp?(network: LoadedNetwork): Promise<void>;
  prepare(network: LoadedNetwork): Turn;
}

const FIRST_RATE = 2000 * availableParallelism();
/** Enough to keep a system saturated, without the backlog that would slow it down. */
const OVERLOAD = 1.2;

async function offerWithoutLoss(...args: Parameters<typeof offerFor>): Promise<LoadFigures> {
  const figures = await offerFor(...args);
  assert(figures.lost === 0, `${figures.lost} transactions did not become final`);
  return figures;
}

function preparePeak(network: LoadedNetwork): Turn {
  let best = 0;
  return async (seconds) => {
    const rate = Math.round(OVERLOAD * best) || FIRST_RATE;
    const { perSecond, cpuUs, txsPerBlock } = await offerWithoutLoss(network, rate, seconds);
    best = Math.max(best, perSecond);
    return {
      'offered, tx/s': rate,
      'final, tx/s': perSecond,
      'CPU a transaction and node, us': cpuUs,
      'transactions a block': txsPerBlock,
    };
  };
}

const prepareSteady =
  (network: LoadedNetwork): Turn =>
  async (seconds) => {
    const { p50Ms, p99Ms, cpuUs, memoryMib } = await offerWithoutLoss(network, 1000, seconds);
    return {
      'time until final, median, ms': p50Ms,
      'the same, 99th percentile, ms': p99Ms,
      'CPU a transaction and node, us': cpuUs,
      'memory of a node, MiB': memoryMib,
    };
  };

async function measureIdleMs({ pids }: LoadedNetwork, seconds: number): Promise<number> {
  const beforeUs = mean(pids.map(cpuUsOf));
  await sleep(1000 * seconds);
  return (mean(pids.map(cpuUsOf)) - beforeUs) / 1000 / seconds;
}

function prepareSmall(network: LoadedNetwork): Turn {
  network.subscribeAccounts();
  return async (seconds) => {
    const eventsBefore = network.countEvents();
    const { cpuUs, txsPerBlock, memoryMib } = await offerWithoutLoss(network, 5, seconds);
    return {
      'CPU of five transactions a node, ms': (5 * cpuUs) / 1000,
      'transactions a block': txsPerBlock,
      'events a transaction': (network.countEvents() - eventsBefore) / (5 * seconds),
      'CPU an idle second and node, ms': await measureIdleMs(network, seconds / 2),
      'memory of a node, MiB': memoryMib,
    };
  };
}

/** V8 keeps compiling for hundreds of small blocks. A node pays for that once after each start. */
async function warmUpSmall(network: LoadedNetwork): Promise<void> {
  for (let minute = 0; minute < 7; minute++) await offerWithoutLoss(network, 5, 60);
}

const MINIMAL = { minimal: { app: 'minimal', settings: 'tuned' } } as const;
const TUNED = { IAVL: { app: 'iavl', settings: 'tuned' } } as const;
const DEFAULTS = { 'IAVL, defaults': { app: 'iavl', settings: 'defaults' } } as const;

export const CASES: Readonly<Record<string, Case>> = {
  peak: {
    title: 'More transactions than each system can take',
    accounts: 1000,
    yardsticks: { ...MINIMAL, ...TUNED },
    warmupTurns: 3,
    prepare: preparePeak,
  },
  steady: {
    title: '1,000 transactions a second',
    accounts: 1000,
    yardsticks: { ...TUNED, ...DEFAULTS },
    warmupTurns: 2,
    prepare: prepareSteady,
  },
  small: {
    title: 'Five transactions a second, with 20 subscribers',
    accounts: 20,
    yardsticks: DEFAULTS,
    warmupTurns: 1,
    warmUp: warmUpSmall,
    prepare: prepareSmall,
  },
};

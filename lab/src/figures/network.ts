// Papers/003 figures 5 to 7, which sizing/figures.ts makes: here they get their parameters.
import { MINING_BOUNDS } from '../sizing/model/proofOfWork.js';
import { SETTING_BOUNDS } from '../sizing/model/setting.js';
import type { Result } from '../results/result.js';
import type { Working } from '../results/working.js';
import {
  confirmationFigure,
  forksFigure,
  LATENCY_FIGURE_DEFAULTS as BY_LATENCY,
  SIZING_FIGURE_DEFAULTS as SIZING,
  sizingFigure,
} from '../sizing/figures.js';
import { WISH_BOUNDS } from '../sizing/wanted.js';
import { figure, number, numbers } from './figure.js';

const BOUNDS = { ...MINING_BOUNDS, ...SETTING_BOUNDS, ...WISH_BOUNDS };

const ofBoth = (usual: typeof BY_LATENCY | typeof SIZING) => ({
  nodes: number('number of proof-of-work nodes', usual.nodes, BOUNDS.nodes),
  miners: number('number of miners among those nodes', usual.miners, BOUNDS.miners),
  intervalMs: number('mean time between proof-of-work blocks', usual.intervalMs, BOUNDS.intervalMs),
  blocks: number('number of blocks to mine', usual.blocks, BOUNDS.blocks),
  validators: number('number of Busbar validators', usual.validators, BOUNDS.validators),
  heights: number('number of blocks that the validators make final', usual.heights, BOUNDS.heights),
  txPerSecond: number('transactions offered per second', usual.txPerSecond, BOUNDS.txPerSecond),
  uplinkMbps: number('uplink bandwidth of each node', usual.uplinkMbps, BOUNDS.uplinkMbps),
  seed: number('random seed of both networks', usual.seed, BOUNDS.seed),
});

const byLatency = {
  latenciesMs: numbers(
    'link latencies to compare',
    BY_LATENCY.latenciesMs.join(),
    BOUNDS.latencyMs,
  ),
  ...ofBoth(BY_LATENCY),
};

const shown =
  <V>(make: (options: V & { readonly progress: Working['show'] }) => Result) =>
  (values: V, working: Working): Result =>
    make({ ...values, progress: (...at) => working.show(...at) });

export const forks = figure(
  { id: '003-5', title: 'forks against latency', parameters: byLatency },
  shown(forksFigure),
);

export const confirmation = figure(
  { id: '003-6', title: 'confirmation time against latency', parameters: byLatency },
  shown(confirmationFigure),
);

export const sizing = figure(
  {
    id: '003-7',
    title: 'iterative sizing of a network',
    parameters: {
      latencyMs: number('initial link latency', SIZING.latencyMs, BOUNDS.latencyMs),
      wantedMs: number(
        'target time until a transaction is final',
        SIZING.wantedMs,
        BOUNDS.wantedMs,
      ),
      maxForkPercent: number(
        'highest acceptable fork rate of proof of work',
        SIZING.maxForkPercent,
        {
          min: 0,
          max: 100,
        },
      ),
      mostValidators: number(
        'largest number of validators to try',
        SIZING.mostValidators,
        BOUNDS.mostValidators,
      ),
      ...ofBoth(SIZING),
    },
  },
  shown(sizingFigure),
);

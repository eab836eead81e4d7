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
  nodes: number('of proof of work', usual.nodes, BOUNDS.nodes),
  miners: number('among them', usual.miners, BOUNDS.miners),
  intervalMs: number('between their blocks, on average', usual.intervalMs, BOUNDS.intervalMs),
  blocks: number('that they mine', usual.blocks, BOUNDS.blocks),
  validators: number('of Busbar', usual.validators, BOUNDS.validators),
  heights: number('that they make final', usual.heights, BOUNDS.heights),
  txPerSecond: number('offered to them', usual.txPerSecond, BOUNDS.txPerSecond),
  uplinkMbps: number('of each', usual.uplinkMbps, BOUNDS.uplinkMbps),
  seed: number('of both networks', usual.seed, BOUNDS.seed),
});

const byLatency = {
  latenciesMs: numbers('of a link', BY_LATENCY.latenciesMs.join(), BOUNDS.latencyMs),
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
    title: 'the loop that sizes a network',
    parameters: {
      latencyMs: number('of a link, to begin with', SIZING.latencyMs, BOUNDS.latencyMs),
      wantedMs: number('until a transaction is final', SIZING.wantedMs, BOUNDS.wantedMs),
      maxForkPercent: number('that proof of work may have', SIZING.maxForkPercent, {
        min: 0,
        max: 100,
      }),
      mostValidators: number('to grow to', SIZING.mostValidators, BOUNDS.mostValidators),
      ...ofBoth(SIZING),
    },
  },
  shown(sizingFigure),
);

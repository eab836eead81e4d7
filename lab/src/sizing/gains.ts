// What the markets of an experiment gain, to be set against a network's running cost (papers/003,
// 2.4; meters-and-grid "Network sizing").
import { sumOf } from '../../../core/src/amount.js';
import { MONEY_MORE } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { NamedOutcome } from '../experiments/comparison.js';
import { readExperiment } from '../experiments/experiment.js';
import { tradeRuns } from '../experiments/runs.js';
import type { Working } from '../results/working.js';
import type { Gains, RunGain } from './money.js';

function summariseRun(run: NamedOutcome): RunGain {
  const { name, homes, periods, periodMs, priceDecimals } = run;
  const expenses = sumOf(homes.map(({ wear, fuel }) => wear + fuel));
  return {
    name,
    homes: homes.length,
    durationMs: periods.length * periodMs,
    gain: Number(run.gain.saved - expenses) / 10 ** (priceDecimals + MONEY_MORE),
    transactions: run.counts.final,
  };
}

/** Throws USAGE for a run whose homes know their future, and what the experiment throws. */
export async function measureGains(file: string, working: Working): Promise<Gains> {
  const experiment = await readExperiment(file);
  const unreal = experiment.runs.find(({ forecast }) => forecast === undefined);
  if (unreal !== undefined)
    throw new ProtocolError(
      'USAGE',
      `${file}: the homes of run ${unreal.name} know their future, so real homes would not get ` +
        'its gain: add preset = "setup" to the run',
    );
  const { outcomes, notes } = await tradeRuns(experiment, working);
  return { runs: outcomes.map(summariseRun), notes };
}

/** The transactions per second of the busiest run, to three decimals and at least 0.001. */
export function computeLoad({ runs }: Gains): number {
  const loads = runs.map(({ transactions, durationMs }) => (1000 * transactions) / durationMs);
  return Math.max(1, Math.ceil(1000 * Math.max(...loads))) / 1000;
}

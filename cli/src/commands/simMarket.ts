// `busbar sim market FILE`: markets and strategies over the same homes, in this process alone.
import type { Command } from 'commander';
import { prepareFolder, type ResultOptions, showResult } from '../../../lab/src/results/show.js';
import { Working } from '../../../lab/src/results/working.js';
import { addResultOptions } from '../options/results.js';

const HELP = `
The experiment is a TOML file with a seed, the data, and a [[run]] table for each market or
strategy. The same file always gives the same results. It can name JavaScript files, which are
executed, so read other people's files before you run them.

  seed = 1
  [data]
  path = "homes.csv"        # default: simulated homes
  [[run]]
  market = "uniform"
  preset = "setup"          # a real community; without it, homes know their future
  strategy = "mine.mjs"     # default: the built-in strategy

Examples:
  $ busbar sim market examples/experiments/shading.toml`;

export function registerMarket(sim: Command): void {
  const command = sim
    .command('market')
    .description('run markets and bidding strategies on your data, without starting any nodes')
    .argument('<file>', 'the experiment (TOML)');
  addResultOptions(command, 'sim-market').addHelpText('after', HELP).action(market);
}

async function market(file: string, options: ResultOptions): Promise<void> {
  const { readExperiment } = await import('../../../lab/src/experiments/experiment.js');
  const { runExperiment } = await import('../../../lab/src/experiments/runs.js');
  const experiment = await readExperiment(file);
  prepareFolder(options);
  const working = new Working();
  const result = await runExperiment(experiment, working).finally(() => working.end());
  await showResult(result, options);
}

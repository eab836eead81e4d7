// `busbar sim network`: how many validators, on which lines, make a block final how soon. It reads
// its options; the simulator is loaded only when it runs.
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  type Bounds,
  checkBounds,
  SETTING_BOUNDS,
  type Setting,
} from '../../../lab/src/sizing/model/setting.js';
import type { Result } from '../../../lab/src/results/result.js';
import { prepareFolder, type ResultOptions, showResult } from '../../../lab/src/results/show.js';
import { Working } from '../../../lab/src/results/working.js';
import type { Progress } from '../../../lab/src/sizing/columns.js';
import type { Prices } from '../../../lab/src/sizing/money.js';
import type { Lists } from '../../../lab/src/sizing/sweep.js';
import { WISH_BOUNDS } from '../../../lab/src/sizing/wanted.js';
import { addResultOptions } from '../options/results.js';

/** Each takes a list. */
const INPUTS: { readonly [Name in keyof Setting]: readonly [flags: string, help: string] } = {
  validators: ['--validators <n>', 'number of validators, in addition to a centre and its standby'],
  latencyMs: ['--latency <ms>', 'mean one-way latency of a link'],
  lossPercent: ['--loss <percent>', 'percentage of messages that are lost'],
  committeePercent: ['--committee <percent>', 'percentage of validators that verify a block first'],
  uplinkMbps: ['--bandwidth <mbit>', 'uplink of each node, Mbit/s'],
  txPerSecond: ['--load <tx>', 'transactions submitted per second'],
  heights: ['--heights <n>', 'number of blocks to simulate'],
  seed: ['--seed <n>', 'random seed for keys, links and losses'],
  minBlockMs: ['--min-block <ms>', 'minBlockMs of the genesis file'],
  maxIdleMs: ['--max-idle <ms>', 'maxIdleMs of the genesis file'],
  proposeTimeoutMs: ['--propose-timeout <ms>', 'proposeTimeoutMs of the genesis file'],
  voteTimeoutMs: ['--vote-timeout <ms>', 'voteTimeoutMs of the genesis file'],
};
/** Where neither is given. */
const DEFAULT_SWEEP = { validators: [4, 16, 64, 128], latencyMs: [10, 100, 300] };

interface Options extends ResultOptions {
  readonly fitTimeouts?: boolean;
  readonly advise?: boolean;
  readonly wanted?: string;
  readonly mostValidators?: string;
  readonly nodePrice?: string;
  readonly trafficPrice?: string;
  readonly homes?: string;
  readonly experiment?: string;
}

const HELP = `
Each of the options from --validators to --vote-timeout takes a list, and every combination is
simulated. Without --validators and --latency it is:
  --validators ${DEFAULT_SWEEP.validators} --latency ${DEFAULT_SWEEP.latencyMs}

Example:
  $ busbar sim network
  $ busbar sim network --validators 4,16,64 --latency 10,100,1000,3000 --fit-timeouts
  $ busbar sim network --validators 16 --loss 0,5,20
  $ busbar sim network --validators 4,16 --node-price 8 --traffic-price 0.01 --homes 200
  $ busbar sim network --node-price 8 --experiment examples/experiments/payback.toml
  $ busbar sim network --advise --validators 25 --latency 40 --bandwidth 10 --load 50`;

const longOf = (flags: string): string => flags.split(' ')[0] as string;

/** Throws USAGE, PARAM_RANGE. */
function numberIn(option: string, text: string, bounds: Bounds): number {
  if (!/^\d{1,10}(\.\d{1,6})?$/.test(text))
    throw new ProtocolError('USAGE', `${option}: expected a number such as 4 or 0.5`);
  checkBounds(option, Number(text), bounds);
  return Number(text);
}

function listsIn(command: Command): Lists {
  const entries = Object.entries(INPUTS).flatMap(([name, [flags]]) => {
    const option = command.options.find((one) => one.flags === flags);
    const text: string | undefined = command.getOptionValue(option?.attributeName() ?? '');
    const bounds = SETTING_BOUNDS[name as keyof Setting];
    const list = text?.split(',').map((one) => numberIn(longOf(flags), one.trim(), bounds));
    return list === undefined ? [] : [[name, [...new Set(list)]]];
  });
  return Object.fromEntries(entries);
}

function wishIn({ wanted, mostValidators: most }: Options) {
  const { wantedMs, mostValidators } = WISH_BOUNDS;
  return {
    wantedMs: numberIn('--wanted', wanted ?? `${wantedMs.default}`, wantedMs),
    mostValidators: numberIn(
      '--most-validators',
      most ?? `${mostValidators.default}`,
      mostValidators,
    ),
  };
}

function parsePrices({ nodePrice, trafficPrice, homes, experiment }: Options): Prices | undefined {
  if ((nodePrice ?? trafficPrice) === undefined) {
    if (experiment !== undefined)
      throw new ProtocolError(
        'USAGE',
        '--experiment needs a cost: add --node-price or --traffic-price',
      );
    if (homes === undefined) return undefined;
    throw new ProtocolError('USAGE', '--homes shares a cost: add --node-price or --traffic-price');
  }
  const bounds = { default: 0, min: 0, max: 1e9 };
  return {
    nodePrice: numberIn('--node-price', nodePrice ?? '0', bounds),
    trafficPrice: numberIn('--traffic-price', trafficPrice ?? '0', bounds),
    homes:
      homes === undefined
        ? undefined
        : numberIn('--homes', homes, { ...bounds, min: 1, isWhole: true }),
  };
}

/** Refuses what is wrong, and gives the work. Throws USAGE, PARAM_RANGE. */
async function workFor(
  options: Options,
  lists: Lists,
  prices: Prices | undefined,
): Promise<(progress: Progress) => Result> {
  const wish = wishIn(options);
  const { adviceResult, settingsOf, sweepResult } = await import(
    '../../../lab/src/sizing/experiments.js'
  );
  const fits = options.fitTimeouts === true;
  if (options.advise !== true) {
    if (options.wanted !== undefined || options.mostValidators !== undefined)
      throw new ProtocolError(
        'USAGE',
        '--wanted and --most-validators can only be used with --advise',
      );
    const isChosen = (lists.validators ?? lists.latencyMs ?? options.experiment) !== undefined;
    const settings = settingsOf(isChosen ? lists : { ...DEFAULT_SWEEP, ...lists }, fits);
    return (progress) => sweepResult(settings, progress, prices);
  }
  const [setting, ...more] = settingsOf(lists, fits);
  if (setting === undefined || more.length > 0)
    throw new ProtocolError(
      'USAGE',
      '--advise starts from a single setting: give one value for each option, not a list',
    );
  return (progress) => adviceResult(setting, { ...wish, progress, prices });
}

async function run(options: Options, command: Command): Promise<void> {
  const [lists, prices] = [listsIn(command), parsePrices(options)];
  let work = await workFor(options, lists, prices);
  prepareFolder(options);
  const working = new Working();
  // The experiment may take minutes, so it runs only after every option has been checked.
  if (options.experiment !== undefined && prices !== undefined) {
    const { computeLoad, measureGains } = await import('../../../lab/src/sizing/gains.js');
    const gains = await measureGains(options.experiment, working).finally(() => working.end());
    const loaded = { txPerSecond: [computeLoad(gains)], ...lists };
    work = await workFor(options, loaded, { gains, ...prices });
  }
  const result = work((what, done, of) => working.show(what, done, of));
  working.end();
  await showResult(result, options);
}

export function registerNetwork(sim: Command): void {
  const command = sim
    .command('network')
    .description('simulate consensus: time to finality and traffic by size, latency and load');
  for (const [name, [flags, help]] of Object.entries(INPUTS)) {
    const { min, max, default: usual } = SETTING_BOUNDS[name as keyof Setting];
    command.option(flags, `${help}; ${min} to ${max} (default: ${usual})`);
  }
  const { wantedMs, mostValidators } = WISH_BOUNDS;
  command
    .option('--node-price <money>', 'monthly price of one node; adds a table of running costs')
    .option('--traffic-price <money>', 'price of each GB that a node sends; adds the same table')
    .option('--homes <n>', 'with a price: number of households that share the running costs')
    .option(
      '--experiment <file>',
      'with a price: run this experiment of `sim market`, and set its gain against the running ' +
        'cost; its transactions give the default of --load',
    )
    .option('--fit-timeouts', 'raise both timeouts to four times the latency, up to 10 s')
    .option(
      '--advise',
      'advise whether to keep, grow or shrink the network, or what else to change',
    )
    .option(
      '--wanted <ms>',
      'with --advise: time within which 99 % of transactions should be final (default: ' +
        `${wantedMs.default})`,
    )
    .option(
      '--most-validators <n>',
      'with --advise: largest number of validators to consider (default: ' +
        `${mostValidators.default})`,
    );
  addResultOptions(command, 'sim-network').addHelpText('after', HELP).action(run);
}

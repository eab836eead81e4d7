// `busbar sim grid`: a day on a feeder without and with trading; `busbar sim opendss install`: its
// second engine. Options only: the work is in cosim/ (meters-and-grid "Co-simulation").
import { resolve } from 'node:path';
import { type Command, Option } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { TRADING_MECHANISMS } from '../../../core/src/markets.js';
import { install, PACKAGE, usualEnvironment } from '../../../lab/src/powerFlow/opendss/python.js';
import type { AgentOptions } from '../../../lab/src/cosim/agents.js';
import { STEPS_PER_DAY } from '../../../lab/src/cosim/day.js';
import { addDefaultDevices, listDevices } from '../../../lab/src/cosim/devices.js';
import {
  GRID_DEFAULTS,
  type GridOptions,
  gridResult,
  MAX_STREET_HOMES,
} from '../../../lab/src/cosim/grid.js';
import { INTERNAL_PRICE } from '../../../lab/src/cosim/marketSide.js';
import { STREET_KINDS } from '../../../lab/src/cosim/street.js';
import {
  type JsonOption,
  printDiagnostic,
  printJson,
  printLine,
} from '../../../platform/src/print.js';
import { prepareFolder, type ResultOptions } from '../../../lab/src/results/show.js';
import { showResult } from '../../../lab/src/results/show.js';
import { addResultOptions } from '../options/results.js';
import { wholeOption } from '../../../operator/src/arguments.js';

const DEVICES_HELP = `
With a mechanism as --market, the street "paper" has one heat pump, appliance, generator and
flexible car unless you give other numbers; otherwise there are none. The paper's auction is
--market neighbourhood. A whole day then takes minutes: --from and --periods select a part.`;

const whole = (name: string, words: string, [min, max]: readonly [number, number]): Option =>
  new Option(`${name} <n>`, words).argParser(wholeOption(name, { min, max }));

function parsePowerFactor(text: string): number {
  if (/^(1(\.0+)?|0\.[89]\d*)$/.test(text)) return Number(text);
  throw new ProtocolError('USAGE', '--pv-power-factor: expected a number from 0.8 to 1');
}

const createDeviceOptions = (some: readonly [number, number]): readonly Option[] => [
  whole('--batteries', 'number of homes with a battery of 10 kWh', some).default(0),
  whole('--heat-pumps', 'number of homes with a heat pump (6 kWh a day)', some),
  whole('--appliances', 'number of homes with a shiftable appliance (1.5 kWh a day)', some),
  whole('--generators', 'number of homes with a controllable generator of 3 kW', some),
  whole('--flexible-cars', 'number of EVs whose charging the home program plans', some),
];

function gridOptions(): readonly Option[] {
  const usual = GRID_DEFAULTS;
  const some = [0, 999_999] as const;
  return [
    new Option('--feeder <file>', 'master file of an OpenDSS feeder (default: an invented street)'),
    whole('--homes', 'number of homes in the invented street', [2, MAX_STREET_HOMES])
      .default(usual.homes)
      .conflicts('feeder'),
    new Option('--street <kind>', "tuned to the paper's figures, or with the demo's larger loads")
      .choices(STREET_KINDS)
      .default(usual.street)
      .conflicts('feeder'),
    new Option(
      '--pv-power-factor <n>',
      'below 1, PV supplies reactive power (default: 0.99 in the street "paper", otherwise 1)',
    ).argParser(parsePowerFactor),
    whole('--seed', 'random seed for the street, PV and EVs', [0, 999_999_999]).default(usual.seed),
    whole('--pv', 'number of homes with PV of 1.6 to 4 kW (default: all)', some).conflicts('day'),
    whole(
      '--cars',
      'number of homes with an EV that charges at 3 kW (default: all)',
      some,
    ).conflicts('day'),
    new Option(
      '--day <file>',
      'JSON file that defines PV and EVs: pv_rating_kw, ev_kwh, ev_first_step',
    ),
    whole('--from', 'first 5-minute period; period 1 begins at 00:00', [1, STEPS_PER_DAY]).default(
      1,
    ),
    whole('--periods', 'number of periods (default: the rest of the day)', [1, STEPS_PER_DAY]),
    new Option('--retail <price>', 'price per kWh that the grid charges').default(usual.retail),
    new Option('--feed-in <price>', 'price per kWh that the grid pays').default(usual.feedIn),
    new Option(
      '--market <market>',
      "the research paper's internal-price game, or a mechanism in which home programs trade",
    )
      .choices([INTERNAL_PRICE, ...TRADING_MECHANISMS])
      .default(INTERNAL_PRICE),
    ...createDeviceOptions(some),
    new Option('--chain', 'trade on a real network of node processes; one day takes many minutes'),
    whole('--rate', 'with --chain: a fixed speed of chain time', [1, 100_000]),
    new Option(
      '--branches <names...>',
      'write the active and reactive power of these branches in each step, such as Line.L1, or all',
    ),
    whole('--under', 'under-voltage limit, in percent below the rated voltage', [0, 50]).default(
      usual.under,
    ),
    whole('--over', 'over-voltage limit, in percent above the rated voltage', [0, 50]).default(
      usual.over,
    ),
    new Option(
      '--band <band>',
      'voltage band in which loads draw constant power: 0.8 to 1.2 pu, or as the feeder file ' +
        'defines',
    )
      .choices(['wide', 'stock'])
      .default(usual.band),
    new Option('--engine <engine>', 'power flow solver: the embedded one, or OpenDSS')
      .choices(['sweep', 'opendss'])
      .default(usual.engine),
    new Option(
      '--python <path>',
      'Python interpreter with opendssdirect.py installed (default: BUSBAR_PYTHON)',
    ),
  ];
}

async function runGrid(given: GridOptions & AgentOptions & ResultOptions): Promise<void> {
  const options = addDefaultDevices(given);
  if (options.python !== undefined && options.engine !== 'opendss')
    throw new ProtocolError('USAGE', '--python can only be used with --engine opendss');
  const { market, chain, rate } = options;
  if (rate !== undefined && chain !== true)
    throw new ProtocolError('USAGE', '--rate can only be used with --chain');
  // The game alone needs no chain, and is played in watts where a chain has whole Wh.
  const isGame = market === INTERNAL_PRICE && listDevices(options).length === 0 && chain !== true;
  const agents = isGame
    ? undefined
    : (await import('../../../lab/src/cosim/agents.js')).agentSide(options);
  prepareFolder(options);
  await showResult(await gridResult(options, agents?.side, agents?.alone), options);
}

function runInstall({ venv, python, json }: { venv?: string; python?: string } & JsonOption): void {
  const environment = resolve(venv ?? usualEnvironment());
  printDiagnostic(`Installing ${PACKAGE} with pip, about 190 MB`);
  const installed = install(environment, python);
  const named = environment === usualEnvironment() ? '' : ` --python ${installed}`;
  if (json === true) printJson({ package: PACKAGE, environment, python: installed });
  else
    printLine(
      `OpenDSS is installed in ${environment}. Try: busbar sim grid --engine opendss${named}`,
    );
}

export function registerGrid(sim: Command): void {
  const grid = sim
    .command('grid')
    .description(
      'simulate power, voltage and losses on a feeder for one day, with and without trading',
    );
  for (const option of gridOptions()) grid.addOption(option);
  addResultOptions(grid, 'sim-grid').addHelpText('after', DEVICES_HELP).action(runGrid);

  sim
    .command('opendss')
    .description('set up OpenDSS as the power flow solver of `sim grid`')
    .command('install')
    .description('create a Python virtual environment and install OpenDSS in it')
    .option(
      '--venv <dir>',
      'directory of the environment (default: busbar/opendss in XDG_DATA_HOME or ~/.local/share)',
    )
    .option('--python <path>', 'Python interpreter to create it with (default: python3)')
    .option('--json', 'one JSON document on stdout')
    .action(runInstall);
}

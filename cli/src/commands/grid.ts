// `busbar grid`: the DSO's program, its feeder, and by hand: base flows, fees and subsidy from
// the next period on, and cuts of what a line cannot carry (market-reputation 1.9).
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Command } from 'commander';
import type { Money, Price } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_FEEDER_LINES } from '../../../core/src/limits.js';
import { flowIn, moneyIn, priceIn } from '../../../operator/src/arguments.js';
import { type Published, publishedBy } from '../../../operator/src/grid/feeder.js';
import { marketOf } from '../../../operator/src/participant/marketNow.js';
import { attachTerminal } from '../printing/service.js';
import { submitAndPrint } from '../printing/submit.js';
import { sends } from '../sends.js';
import { openActor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { proposeFeeder } from '../governance/feeder.js';
import type { GridRunOptions } from '../../../operator/src/grid/run.js';
import type { JsonOption } from '../../../platform/src/print.js';
import { withNode } from '../options/node.js';
import { withKey, withSubmit } from '../options/signing.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { findNodeKey } from '../../../operator/src/connection/ownNode.js';

interface DataOptions extends SubmitOptions, Partial<Readonly<Record<PriceOption, string>>> {
  readonly market: string;
  readonly base?: string;
  readonly budget?: string;
}
const PRICES = ['c1', 'c2', 'c3', 'up', 'down', 'subsidy'] as const;
type PriceOption = (typeof PRICES)[number];

const DATA_HELP = `
Values that you do not give stay as last published; "busbar rpc market_grid" shows them.

Examples:
  $ busbar grid data --market street --base 5,-2.5 --c1 0.01 --key grid.json --dir ./net
  $ busbar grid data --market street --base L2=-3 --key grid.json --dir ./net`;

const RUN_HELP = `
The flows file is read again whenever it changes. Feeding in is positive:
  { "forecast": [{ "from": "2026-06-01T12:00+02:00", "kW": { "farm": 4.5 } }], "measured": [] }

Example:
  $ busbar grid run --flows flows.json --budget 0.50 --key grid.json --dir ./net`;

export function register(program: Command): void {
  const grid = program.command('grid');
  withKey(withNode(grid.command('run')))
    .description('sign contracts, publish base flows and subsidies, and curtail, until Ctrl-C')
    .option('--market <id>', 'act in this market only (default: all that need the DSO)')
    .option('--flows <file>', 'JSON file with the power of plants and loads that do not trade')
    .option(
      '--budget <money>',
      'choose a subsidy for clean energy that costs at most this a period',
    )
    .option('--json', 'one JSON document per event on stdout')
    .addHelpText('after', RUN_HELP)
    .action(run);
  withSubmit(grid.command('feeder'))
    .description('propose the feeder to the validators; it is final once a market uses it')
    .argument('<file>', 'JSON file with the branches and their capacities in kW')
    .addHelpText('after', '\nExample:\n  $ busbar grid feeder feeder.json --dir ./net')
    .action(proposeFeeder);
  withSubmit(grid.command('data'))
    .description('publish base flows, fees and redispatch prices, valid from the next period')
    .requiredOption(
      '--market <id>',
      'a reputation market, or another market that checks branch limits',
    )
    .option(
      '--base <kWh,...>',
      'base flow of each branch in feeder order, or BRANCH=kWh for single branches',
    )
    .option('--c1 <price>', 'fee for grid operation, currency per kWh')
    .option('--c2 <price>', 'fee for market and congestion management')
    .option('--c3 <price>', 'fee for ancillary services')
    .option('--up <price>', 'price of upward redispatch')
    .option('--down <price>', 'price of downward redispatch')
    .option('--subsidy <price>', 'subsidy per clean kWh')
    .option('--budget <money>', 'budget for the subsidy in one period')
    .addHelpText('after', DATA_HELP)
    .action(data);
  withSubmit(grid.command('curtail'))
    .description('curtail fully signed contracts that overload a branch, until delivery ends')
    .requiredOption('--market <id>', 'a reputation market')
    .requiredOption('--period <n>', 'delivery period')
    .requiredOption('--line <id>', 'id of the overloaded branch')
    .requiredOption('--energy <kWh>', "energy by which the branch's capacity is exceeded")
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar grid curtail --market street --period 7 --line L1 --energy 3 \\\n' +
        '      --key grid.json --dir ./net',
    )
    .action(sends('curtail', { open: openGrid }));
}

/** `busbar setup` puts the DSO's key beside that of the node. */
function addGridKey<Options extends SubmitOptions>(options: Options): Options {
  const nodeKey = options.key === undefined ? findNodeKey(options) : undefined;
  const key = nodeKey && join(dirname(nodeKey), 'grid.json');
  return key !== undefined && existsSync(key) ? { ...options, key } : options;
}

const openGrid: typeof openActor = (options) => openActor(addGridKey(options));

async function run(flags: Omit<GridRunOptions, 'signal' | 'report'> & JsonOption): Promise<void> {
  const { runGrid } = await import('../../../operator/src/grid/run.js');
  await runGrid({ ...addGridKey(flags), ...attachTerminal(flags) });
}

/** Of every line, or of those that are named; the others keep theirs. Throws USAGE, NOT_FOUND. */
function flowsOf(text: string | undefined, lines: Published['lines']): readonly bigint[] {
  const flows = lines.map(({ baseWh }) => BigInt(baseWh));
  if (text === undefined) return flows;
  const given = text === '' ? [] : text.split(',');
  if (given.length > MAX_FEEDER_LINES)
    throw new ProtocolError('USAGE', `--base: at most ${MAX_FEEDER_LINES} branches allowed`);
  if (!text.includes('=')) return given.map((one) => flowIn(one, 'base'));
  const places = new Map(lines.map(({ id }, place) => [id, place]));
  for (const one of given) {
    const end = one.lastIndexOf('=');
    const place = places.get(one.slice(0, Math.max(end, 0)));
    if (place === undefined) throw new ProtocolError('NOT_FOUND', `--base: unknown branch ${one}`);
    flows[place] = flowIn(one.slice(end + 1), 'base');
  }
  return flows;
}

const NOTHING = { c1: '0', c2: '0', c3: '0', cUp: '0', cDown: '0', subsidy: '0', budget: '0' };

async function data(options: DataOptions): Promise<void> {
  const { base, budget } = options;
  if ([base, budget, ...PRICES.map((name) => options[name])].every((one) => one === undefined))
    throw new ProtocolError('USAGE', 'nothing to publish: give at least one value that changes');
  const actor = await openGrid(options);
  const market = marketOf(actor, options.market);
  const found = await publishedBy(actor, market.id);
  // Only reputation takes prices from here: elsewhere genesis has them.
  const old = hasTrait(market.mechanism, 'takesDsoPrices') ? found : NOTHING;
  const price = (name: PriceOption, standing: string): Price => {
    const text = options[name];
    return text === undefined ? (BigInt(standing) as Price) : priceIn(text, actor.scale, name);
  };
  const body = {
    market: market.id,
    baseWh: flowsOf(base, found.lines),
    c1: price('c1', old.c1),
    c2: price('c2', old.c2),
    c3: price('c3', old.c3),
    cUp: price('up', old.cUp),
    cDown: price('down', old.cDown),
    subsidy: price('subsidy', old.subsidy),
    budget:
      budget === undefined ? (BigInt(old.budget) as Money) : moneyIn(budget, actor.scale, 'budget'),
  };
  await submitAndPrint(actor, { kind: 'gridData', body }, options).catch((error: unknown) => {
    if (!(error instanceof ProtocolError) || error.code !== 'NOTICE_TOO_SHORT') throw error;
    throw new ProtocolError(
      error.code,
      "these fees exceed the market's parameters, and higher ones need notice: first have them " +
        `approved, as with busbar market propose ${market.id} --param wheeling.c1=PRICE`,
    );
  });
}

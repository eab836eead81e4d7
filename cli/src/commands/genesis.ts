// `busbar genesis new|check|hash`: begins and checks the file whose hash is the chain id
// (parameters 1). What is added to it: genesisParts.ts.
import type { Command } from 'commander';
import { isOwnBeaconKey } from '../../../core/src/beaconKey.js';
import { toHex } from '../../../core/src/bytes.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { hasParam } from '../../../core/src/markets.js';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { toleranceOf } from '../../../operator/src/doctor/community.js';
import { reportGenesisSettings } from '../../../operator/src/doctor/settings.js';
import {
  listMissingSettings,
  readChainSettings,
} from '../../../operator/src/governance/missingSettings.js';
import {
  type GenesisJson,
  publicKeyHex,
  readGenesisJson,
} from '../../../operator/src/genesis/genesisFile.js';
import {
  consensusJson,
  integerIn,
  setting,
  type Settings,
} from '../../../operator/src/genesis/genesisMarket.js';
import {
  createMarketJson,
  type NewMarketOptions,
  placeMarket,
} from '../../../operator/src/genesis/newMarket.js';
import {
  createChainSettings,
  findSetupPriceDecimals,
} from '../../../operator/src/genesis/setupMarket.js';
import { feederJson, readFeederFile } from '../../../operator/src/grid/feederFile.js';
import { type JsonOption, printJson, printLine } from '../../../platform/src/print.js';
import { writeSound } from '../../../operator/src/genesis/soundGenesis.js';
import { say } from '../printing/genesis.js';
import { addPeer, registerParts } from './genesisParts.js';
import { withFile, withMarket } from '../options/genesis.js';

interface NewOptions extends JsonOption, NewMarketOptions {
  readonly name: string;
  readonly feeder?: string;
  readonly demo?: boolean;
  readonly rate: string;
  readonly wallStart: string;
  readonly chainStart: string;
  readonly time: string;
  readonly centre: string;
  readonly centreAddress?: string;
  readonly standby?: string;
  readonly standbyAddress?: string;
  readonly grid: string;
  readonly regulator?: string;
  readonly currency: string;
  readonly priceDecimals?: string;
  readonly gridCreditLimit?: string;
  readonly market: string;
  readonly reward: string;
  readonly grants: string;
  readonly consensus?: Settings;
}

const HELP = `
Give a public key as 64 hex digits, or as a key file, from which only the public key is read. All
values are checked as a node checks them. A new chain and its markets get the settings of "busbar
setup", unless an option replaces them. docs/reference/parameters.md lists all parameters.

Example: a spot market, a bilateral market beside it, one feeder line, and a home with a validator:
  $ busbar genesis new g.json --name lindenhof --currency EUR --mechanism uniform \\
      --feed-in 0.08 --retail 0.30 --param minOrder=0.05 --offset clear=480000 \\
      --consensus maxIdleMs=10000 --grid grid.json --standby standby.json \\
      --centre centre.json --centre-address /dns4/centre.example/tcp/9000
  $ busbar genesis add-market g.json --id pairs --mechanism bilateral --feed-in 0.08 \\
      --retail 0.30 --param beside=spot --module fees=off
  $ busbar genesis add-line g.json --id to-east --from grid --to east --capacity 100
  $ busbar genesis add-account g.json --public-key home.json --max-import 17 --max-export 10 \\
      --grid-node east --meter-key meter.json --meter-number 000000000001
  $ busbar genesis add-validator g.json --name v1 --organisation coop --public-key v1.json \\
      --credit-of home.json --address /dns4/v1.example/tcp/9000
  $ busbar genesis check g.json`;

export function register(program: Command): void {
  const genesis = program.command('genesis').addHelpText('after', HELP);
  registerNew(genesis);
  registerParts(genesis);
  withFile(genesis.command('check'))
    .description('check the file as a node does, and print a summary')
    .action(check);
  withFile(genesis.command('hash')).description('print the chain id').action(hash);
  for (const command of genesis.commands)
    command.addHelpText('after', '\nFor a complete example run: busbar genesis --help');
}

function registerNew(genesis: Command): void {
  withFile(withMarket(genesis.command('new')))
    .description('create a genesis file with one market')
    .requiredOption('--name <name>', 'name of the chain')
    .requiredOption('--currency <code>', 'currency of the points, such as EUR')
    .requiredOption('--centre <hex>', 'public key of the trading centre')
    .requiredOption('--grid <hex>', 'public key of the DSO')
    .option('--centre-address <multiaddr>', 'address where the centre listens')
    .option(
      '--standby <hex>',
      'public key of the standby node, which can take over from the centre',
    )
    .option('--standby-address <multiaddr>', 'address where the standby node listens')
    .option('--regulator <hex>', 'public key of the regulator')
    .option('--feeder <file>', 'JSON file with the branches; reputation and neighbourhood need it')
    .option(
      '--demo',
      'make a demo chain, which allows a --rate above 1 and one person to hold all keys',
    )
    .option('--rate <n>', 'speed of chain time, as a multiple of real time', '1')
    .option('--wall-start <ms>', 'real time that corresponds to --chain-start, ms since 1970', '0')
    .option('--chain-start <ms>', 'chain time that corresponds to --wall-start', '0')
    .option(
      '--time <ms>',
      'chain time of the first block; must be the start of a period in every market',
      '0',
    )
    .option(
      '--price-decimals <n>',
      'decimals of a price, 0 to 6 (default: 4, or as many as a given price has)',
    )
    .option(
      '--grid-credit-limit <units>',
      "how far the DSO's account may be overdrawn, in base units",
    )
    .option('--market <id>', 'id of the market', 'spot')
    .option('--reward <amount>', 'initial balance of the reward pool', '0')
    .option('--grants <amount>', 'initial balance of the grants pool', '0')
    .option(
      '--consensus <name=value>',
      'consensus parameter; can be repeated',
      setting('--consensus'),
    )
    .action(create);
}

function createSettings(o: NewOptions): GenesisJson {
  const priceDecimals =
    o.priceDecimals === undefined
      ? findSetupPriceDecimals(o)
      : integerIn('--price-decimals', o.priceDecimals);
  const feeder = o.feeder === undefined ? [] : readFeederFile(o.feeder);
  const given = createMarketJson(o.market, o, { version: NEWEST_VERSION, priceDecimals });
  const market = placeMarket(given, feeder, 'give --feeder FILE');
  const currency = o.currency.trim();
  if (currency === '') throw new ProtocolError('USAGE', '--currency: expected a name, such as EUR');
  const consensus = consensusJson(o.consensus);
  const settings = createChainSettings({ currency, priceDecimals, market, consensus });
  return {
    ...settings,
    money: { ...settings.money, gridCreditLimit: o.gridCreditLimit },
    ...(feeder.length > 0 && { feeder: feederJson(feeder) }),
  };
}

function create(file: string, o: NewOptions): void {
  const centre = publicKeyHex(o.centre, '--centre');
  const standby = o.standby && publicKeyHex(o.standby, '--standby');
  if (standby === undefined && o.standbyAddress !== undefined)
    throw new ProtocolError('USAGE', '--standby-address also needs --standby HEX');
  const json: GenesisJson = {
    name: o.name,
    demo: o.demo === true,
    time: integerIn('--time', o.time),
    clock: {
      wallStartMs: integerIn('--wall-start', o.wallStart),
      chainStartMs: integerIn('--chain-start', o.chainStart),
      rate: integerIn('--rate', o.rate),
    },
    ...createSettings(o),
    centres: [
      { name: 'centre', publicKey: centre },
      ...(standby === undefined ? [] : [{ name: 'standby', publicKey: standby }]),
    ],
    validators: [],
    grid: { publicKey: publicKeyHex(o.grid, '--grid') },
    ...(o.regulator !== undefined && {
      regulator: { publicKey: publicKeyHex(o.regulator, '--regulator') },
    }),
    peers: [],
    accounts: [],
    pools: { reward: o.reward, grants: o.grants },
  };
  addPeer(json, centre, o.centreAddress);
  if (standby !== undefined) addPeer(json, standby, o.standbyAddress);
  writeSound(file, json, true);
  say(file, o);
}

function check(file: string, { json }: JsonOption): void {
  const g = readGenesis(readGenesisJson(file), { ownsBeaconKey: isOwnBeaconKey });
  const { validators: n, quorum, faulty, organisation } = toleranceOf(g.validators);
  const largest = organisation.validators;
  const { findings, notes } = reportGenesisSettings(g);
  const report = {
    chainId: toHex(g.chainId),
    validators: n,
    quorum,
    faulty,
    largestOrganisation: largest,
    accounts: g.accounts.length,
    markets: g.markets.map(({ id, mechanism }) => ({ id, mechanism })),
    format: g.format,
    layout: g.layout ?? 'tree',
    withoutEffect: g.idle,
    missingSettings: listMissingSettings(readChainSettings(g)).map(({ name, market }) => ({
      name,
      market,
    })),
  };
  if (json === true) return printJson(report);
  printLine(`chain      ${report.chainId}`);
  printLine(
    `validators ${n}: a block needs ${report.quorum} of them, so ${report.faulty} may fail`,
  );
  if (largest > report.faulty)
    printLine(`           the largest organisation runs ${largest} of them`);
  printLine(`format     ${g.format}`);
  printLine(`layout     ${report.layout}`);
  printLine(`accounts   ${report.accounts}`);
  for (const { id, mechanism, params } of g.markets) {
    const prices =
      `, feed-in ${printMinimal(params.feedIn, g.priceDecimals)}, retail ` +
      `${printMinimal(params.retail, g.priceDecimals)} ${g.currency}/kWh`;
    printLine(`market     ${id} (${mechanism})${hasParam(mechanism, 'retail') ? prices : ''}`);
  }
  for (const name of g.idle) printLine(`note       ${name} has no effect yet`);
  for (const { what } of findings) printLine(`warning    ${what}`);
  if (findings[0]) printLine(`           ${findings[0].next}`);
  for (const note of notes) printLine(`note       ${note}`);
}

function hash(file: string, { json }: JsonOption): void {
  const chainId = toHex(readGenesis(readGenesisJson(file)).chainId);
  if (json === true) printJson({ chainId });
  else printLine(chainId);
}

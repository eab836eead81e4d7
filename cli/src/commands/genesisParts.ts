// `busbar genesis add-...`: adds one centre, validator, peer, line, market or home to a genesis
// file that was begun. The file is written only where the whole of it is sound.
import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { supports } from '../../../core/src/rules.js';
import { beaconJsonIn, type BeaconJson } from '../../../operator/src/keys/beaconClaim.js';
import {
  addressWord,
  type GenesisJson,
  listOf,
  publicKeyHex,
  readGenesisJson,
} from '../../../operator/src/genesis/genesisFile.js';
import {
  createMarketJson,
  type NewMarketOptions,
  placeMarket,
} from '../../../operator/src/genesis/newMarket.js';
import { readKeyInfo } from '../../../operator/src/keys/keyInfo.js';
import type { JsonOption } from '../../../platform/src/print.js';
import { readBegun, writeSound } from '../../../operator/src/genesis/soundGenesis.js';
import { withFile, withMarket } from '../options/genesis.js';
import { say } from '../printing/genesis.js';

interface NodeOfChain extends JsonOption {
  readonly name: string;
  readonly publicKey: string;
  readonly address?: string;
}

interface ValidatorOptions extends NodeOfChain {
  readonly organisation: string;
  readonly creditOf?: string;
}

interface LineOptions extends JsonOption {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly capacity: string;
}

interface AccountOptions extends JsonOption {
  readonly publicKey: string;
  readonly balance: string;
  readonly maxImport: string;
  readonly maxExport: string;
  readonly green?: boolean;
  readonly gridNode: string;
  readonly meterKey?: string;
  readonly meterNumber?: string;
  readonly market?: string;
  readonly import?: string;
  readonly export?: string;
}

const ADDRESS =
  'address of the node: /dns4/NAME/tcp/9000, or /ip4/... if its IP address never changes';

export function registerParts(genesis: Command): void {
  withFile(genesis.command('add-centre'))
    .description(
      'add a standby node that can take over from the centre, after the existing standbys',
    )
    .requiredOption('--name <name>', 'name of the node')
    .requiredOption('--public-key <hex>', 'public key of the node')
    .option('--address <multiaddr>', ADDRESS)
    .action(addCentre);
  withFile(genesis.command('add-validator'))
    .description('add a validator')
    .requiredOption('--name <name>', 'name of the validator')
    .requiredOption('--organisation <name>', 'organisation that runs the validator')
    .requiredOption('--public-key <hex>', 'public key of the validator')
    .option('--address <multiaddr>', ADDRESS)
    .option(
      '--credit-of <hex>',
      "public key of the account whose credit the validator uses; default: the validator's own",
    )
    .action(addValidator);
  withFile(genesis.command('add-peer'))
    .description('set the address of another node')
    .requiredOption('--public-key <hex>', 'public key of the node')
    .requiredOption('--address <multiaddr>', ADDRESS)
    .action((file: string, o: NodeOfChain) =>
      change(file, o, (json) => addPeer(json, keyOf(o), o.address)),
    );
  withFile(withMarket(genesis.command('add-market')))
    .description('add another market')
    .requiredOption('--id <id>', 'market id: a-z, 0-9, -')
    .action(addMarket);
  withFile(genesis.command('add-line'))
    .description('add a branch to the feeder; add branches from the transformer outwards')
    .requiredOption('--id <id>', 'id of the branch')
    .requiredOption('--from <node>', 'bus at the end nearer to the transformer')
    .requiredOption('--to <node>', 'bus at the other end')
    .requiredOption('--capacity <kW>', 'capacity of the branch')
    .action(addLine);
  registerAccount(genesis);
}

function registerAccount(genesis: Command): void {
  withFile(genesis.command('add-account'))
    .description('add a household with its meter')
    .requiredOption('--public-key <hex>', 'public key of the household')
    .requiredOption('--max-import <kW>', 'connection')
    .requiredOption('--max-export <kW>', 'connection')
    .option('--balance <amount>', 'initial balance in points', '0')
    .option('--green', 'the household generates green energy')
    .option('--grid-node <id>', 'bus of the feeder to which the household is connected', '')
    .option('--meter-key <hex>', "public key of the household's meter")
    .option('--meter-number <digits>', 'meter number, 12 digits')
    .option('--market <id>', 'market in which to enrol the meter; default: the first')
    .option('--import <kWh>', 'current import register of the meter')
    .option('--export <kWh>', 'current export register of the meter')
    .action(addAccount);
}

const keyOf = ({ publicKey }: { readonly publicKey: string }): string =>
  publicKeyHex(publicKey, '--public-key');

/** Reads the file, lets a part be added, and writes it where all of it is sound. */
function change(file: string, options: JsonOption, by: (json: GenesisJson) => void): void {
  const json = readGenesisJson(file);
  by(json);
  writeSound(file, json, false);
  say(file, options);
}

function add(json: GenesisJson, name: string, item: unknown): void {
  json[name] = [...listOf(json, name), item];
}

export function addPeer(json: GenesisJson, publicKey: string, address: string | undefined): void {
  if (address === undefined) return;
  // A centre that is a validator, too, stands there once.
  const isOther = (peer: unknown): boolean =>
    (peer as { readonly publicKey?: unknown } | null)?.publicKey !== publicKey;
  const others = listOf(json, 'peers').filter(isOther);
  json.peers = [...others, { publicKey, address: addressWord(address, '--address') }];
}

const addCentre = (file: string, o: NodeOfChain): void =>
  change(file, o, (json) => {
    add(json, 'centres', { name: o.name, publicKey: keyOf(o) });
    addPeer(json, keyOf(o), o.address);
  });

/** Of an encrypted file nothing: then the node registers its beacon key itself. */
const beaconOf = (file: string): BeaconJson | undefined => {
  const { beacon, plain } = readKeyInfo(file);
  return plain ? beaconJsonIn(file, { allowPlain: true }) : beacon;
};

const addValidator = (file: string, o: ValidatorOptions): void =>
  change(file, o, (json) => {
    const creditOf = o.creditOf && publicKeyHex(o.creditOf, '--credit-of');
    add(json, 'validators', {
      name: o.name,
      organisation: o.organisation,
      publicKey: keyOf(o),
      ...(supports(Number(json.format), 'hasHeralds') &&
        existsSync(o.publicKey) &&
        beaconOf(o.publicKey)),
      ...(creditOf !== undefined && { creditOf }),
    });
    addPeer(json, keyOf(o), o.address);
  });

const addMarket = (file: string, o: NewMarketOptions & JsonOption & { id: string }): void =>
  change(file, o, (json) => {
    const { format: version, priceDecimals, feeder } = readBegun(json);
    const market = createMarketJson(o.id, o, { version, priceDecimals });
    add(json, 'markets', placeMarket(market, feeder, 'first add its branches with add-line'));
  });

/** The nodes of the feeder are the ends of its lines, so nobody has to name them. */
const addLine = (file: string, { id, from, to, capacity, ...o }: LineOptions): void =>
  change(file, o, (json) => {
    const feeder = (json.feeder ?? {}) as GenesisJson;
    const nodes = new Set([...listOf(feeder, 'nodes'), from, to]);
    const lines = [...listOf(feeder, 'lines'), { id, from, to, capacity }];
    json.feeder = { ...feeder, nodes: [...nodes], lines };
  });

function meterOf(o: AccountOptions, json: GenesisJson) {
  const { meterKey, meterNumber, market } = o;
  const registers = { import: o.import, export: o.export };
  const isNamed = [market, ...Object.values(registers)].some((value) => value !== undefined);
  if (meterKey === undefined && meterNumber === undefined && !isNamed) return undefined;
  if (meterKey === undefined || meterNumber === undefined)
    throw new ProtocolError('USAGE', 'a meter needs --meter-key and --meter-number');
  const first = (listOf(json, 'markets') as { id?: unknown; mechanism?: string }[]).find(
    takesMeters,
  );
  return {
    number: meterNumber,
    publicKey: publicKeyHex(meterKey, '--meter-key'),
    market: market ?? first?.id ?? '',
    ...registers,
  };
}

const addAccount = (file: string, o: AccountOptions): void =>
  change(file, o, (json) => {
    const meter = meterOf(o, json);
    add(json, 'accounts', {
      publicKey: keyOf(o),
      balance: o.balance,
      pMaxImport: o.maxImport,
      pMaxExport: o.maxExport,
      green: o.green === true,
      node: o.gridNode,
      ...(meter && { meter }),
    });
  });

// Writes the folder of a community that runs on one machine, whose centre is its only validator.
import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { stringify } from 'smol-toml';
import { z } from 'zod';
import { defineMeta } from '../../../community/src/register/database.js';
import { toHex } from '../../../core/src/bytes.js';
import { parseDecimal } from '../../../core/src/decimal.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Mechanism } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { ALWAYS, SHARING_PRICE_DECIMALS } from '../../../core/src/sharingTariff.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { checkOptions } from '../../../node/src/config.js';
import { replaceFile } from '../../../platform/src/directory.js';
import { createTokensText } from '../../../node/src/query/tokens.js';
import { writeKeyFile } from '../../../platform/src/keyfile.js';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import type { FeederLine } from '../../../state/src/markets/reputation/tables.js';
import type { Office } from '../../../community/src/register/office.js';
import { makeFolder, writeText } from '../../../formats/src/files/write.js';
import { type GenesisJson, writeGenesisJson } from '../../../operator/src/genesis/genesisFile.js';
import { placeMarket, usesFeeder } from '../../../operator/src/genesis/newMarket.js';
import { createSetupGenesis } from '../../../operator/src/genesis/setupMarket.js';
import { feederJson, readFeederFile } from '../../../operator/src/grid/feederFile.js';
import {
  ALL_HOSTS,
  findOwnHost,
  formatAddress,
  formatListen,
  formatMultiaddr,
} from '../../../community/src/neighbours/hosts.js';
import { requestFirstCode } from '../../../community/src/recovery/code.js';
import { readCommunity, writeCommunity } from '../../../community/src/register/community.js';
import { useRegister } from '../../../community/src/office/openRegister.js';
import { findSettings } from '../../../community/src/register/settings.js';
import { publishTariff } from '../../../community/src/sharing/publishPrices.js';
import { setUpSharing } from '../../../community/src/sharing/setUp.js';
import * as answers from './answers.js';
import type { Ports } from './ports.js';

/** Texts are as the user gave them; prices are per kWh, with a decimal point or comma. */
export interface NewCommunity {
  readonly dir: string;
  readonly name: string;
  readonly country: string;
  readonly zone: string;
  readonly market: string;
  /** Needed by `sharing`, optional in `metered`, and refused by auctions. */
  readonly price?: string | undefined;
  /** The grid's prices, which every market but `sharing` needs. */
  readonly feedIn?: string | undefined;
  readonly retail?: string | undefined;
  /** The path of a feeder file, which `reputation` and `neighbourhood` need. */
  readonly feeder?: string | undefined;
  /** These three follow from the country by default. */
  readonly currency?: string | undefined;
  readonly language?: string | undefined;
  readonly intervalMinutes?: number | undefined;
  /** The first day of the first tariff; by default 1 January of the previous year. */
  readonly from?: string | undefined;
  /** Where members reach their pages. */
  readonly url?: string | undefined;
  /** See `findFreePorts`. */
  readonly ports: Ports;
  /** The address on which neighbours' nodes and home programs are awaited; by default all. */
  readonly host?: string | undefined;
  /** The name or IP address that invitations give to homes; see `findOwnHost` for the default. */
  readonly homesHost?: string | undefined;
  /** Replaces consensus parameters of the genesis file. */
  readonly consensus?: Readonly<Record<string, number>> | undefined;
}

export interface CreatedCommunity {
  readonly dir: string;
  readonly config: string;
  /** In hex. */
  readonly chainId: string;
}

/** The password is 192 random bits, so a costly scrypt would add nothing but 256 MB of memory. */
export const SCRYPT_N = 2 ** 12;
const PASSWORD_BYTES = 24;
/** Marks a folder whose content is left from an interrupted setup. */
const UNFINISHED = 'setup.part';
const PRIVATE = { flag: 'wx', mode: 0o600, flush: true } as const;

const firstTariffSchema = z.object({
  fromDay: z.number(),
  price: z.string(),
});
const FIRST_TARIFF_META = defineMeta('firstTariff', firstTariffSchema);

const toUnits = (price: string): bigint =>
  parseDecimal(price, { field: 'price', decimals: SHARING_PRICE_DECIMALS });

const readCurrency = ({ currency, country }: NewCommunity): string =>
  answers.parseCurrency(currency ?? answers.findCurrency(answers.parseCountry(country)));

function readPrices(given: NewCommunity, mechanism: Mechanism) {
  const [price, feedIn, retail] = (
    [
      ['--price', given.price],
      ['--feed-in', given.feedIn],
      ['--retail', given.retail],
    ] as const
  ).map(([flag, text]) =>
    text === undefined ? undefined : answers.parsePrice(flag, text, readCurrency(given)),
  );
  const refuse = (why: string): never => {
    throw new ProtocolError('USAGE', why);
  };
  if (hasTrait(mechanism, 'publishesBooks')) {
    if ((feedIn ?? retail) !== undefined)
      refuse('--feed-in and --retail do not apply to sharing: members keep their own supplier');
    return { price: price ?? refuse('give the price of a shared kWh with --price') };
  }
  if (given.from !== undefined) refuse('--from applies only to sharing');
  if (feedIn === undefined || retail === undefined)
    return refuse("give the grid's prices with --feed-in and --retail");
  if (toUnits(feedIn) >= toUnits(retail))
    throw new ExplainedError('USAGE', explain('errors.setup.feedInAbove'));
  if (price && (toUnits(price) < toUnits(feedIn) || toUnits(price) > toUnits(retail)))
    throw new ExplainedError('USAGE', explain('errors.setup.priceOutside'));
  return { price, feedIn, retail };
}

function readFeeder({ feeder }: NewCommunity, mechanism: Mechanism): readonly FeederLine[] {
  if (!usesFeeder(mechanism))
    throw new ProtocolError('USAGE', '--feeder applies only to reputation and neighbourhood');
  if (feeder !== undefined) return readFeederFile(feeder);
  throw new ProtocolError('USAGE', `a ${mechanism} market needs the feeder: give --feeder FILE`);
}

function createKey() {
  const secret = new Uint8Array(randomBytes(32));
  return { kind: 'ed25519', secret, publicKey: publicKeyOf(secret) } as const;
}

function createGenesis(given: NewCommunity, keys: { centre: string; grid: string }): GenesisJson {
  const mechanism = answers.parseMarket(given.market);
  const country = answers.parseCountry(given.country);
  const { price, feedIn, retail } = readPrices(given, mechanism);
  const isSharing = hasTrait(mechanism, 'publishesBooks');
  const minutes =
    given.intervalMinutes ?? (isSharing ? answers.findIntervalMinutes(country) : undefined);
  const market = { mechanism, feedIn, retail, price, minutes };
  const [name, currency] = [answers.parseName(given.name), readCurrency(given)];
  const json = createSetupGenesis({ name, currency, market, consensus: given.consensus, ...keys });
  if (!usesFeeder(mechanism) && given.feeder === undefined) return json;
  const lines = readFeeder(given, mechanism);
  const markets = json.markets.map((one) => placeMarket(one, lines, ''));
  return { ...json, markets, feeder: feederJson(lines) };
}

function createOptions({ ports, ...given }: NewCommunity) {
  const host = answers.parseHost(given.host);
  const url = given.url === undefined ? undefined : answers.parseUrl(given.url);
  const needsDso = hasTrait(answers.parseMarket(given.market), 'takesDsoPrices');
  return {
    name: 'centre',
    role: 'centre',
    dataDir: 'data',
    genesis: 'genesis.json',
    listen: formatListen(host, ports.peers),
    ...(host === ALL_HOSTS && { ipv6: true }),
    // A community of this size has too few signatures to be worth the threads' memory.
    verifyWorkers: 0,
    keys: { file: 'keys/node.json', ...(needsDso && { grid: 'keys/grid.json' }) },
    rpc: { host: '127.0.0.1', port: ports.rpc, tokens: 'tokens.json' },
    homes: {
      listen: formatListen(host, ports.homes),
      address:
        given.homesHost === undefined
          ? formatMultiaddr({ host: findOwnHost(url, host), port: ports.homes })
          : formatAddress({ host: given.homesHost, port: ports.homes }),
    },
    console: {
      port: ports.console,
      ...(url !== undefined && { url }),
    },
  };
}

/** Throws CONFLICT unless the folder is absent, empty, or left from an interrupted setup. */
export function checkUnused(dir: string): void {
  if (!existsSync(dir)) return;
  const names = statSync(dir).isDirectory() ? readdirSync(dir) : ['a file'];
  if (names.length === 0 || (names.includes(UNFINISHED) && !names.includes('node.toml'))) return;
  throw new ProtocolError('CONFLICT', `${dir} is not empty: name a new folder with --dir`);
}

export function prepareFolder(dir: string): void {
  checkUnused(dir);
  makeFolder(dir);
  writeText(join(dir, UNFINISHED), '', { flush: true });
  for (const name of ['keys', 'password', 'genesis.json', 'tokens.json', 'register'])
    rmSync(join(dir, name), { recursive: true, force: true });
  for (const name of ['keys', 'data']) makeFolder(join(dir, name));
}

export const markFinished = (dir: string): void => rmSync(join(dir, UNFINISHED), { force: true });

/** Nothing is written unless all answers are sound. Throws USAGE, CONFLICT, PARAM_RANGE, CONFIG. */
export async function createCommunity(given: NewCommunity): Promise<CreatedCommunity> {
  const dir = resolve(given.dir);
  const [centre, grid] = [createKey(), createKey()];
  const json = createGenesis(given, {
    centre: toHex(centre.publicKey),
    grid: toHex(grid.publicKey),
  });
  const { chainId, name } = readGenesis(json);
  const options = createOptions(given);
  checkOptions(options);
  const country = answers.parseCountry(given.country);
  const zone = answers.parseZone(given.zone);
  const language = answers.parseLanguage(given.language ?? answers.findLanguage(country));
  // The tests' clock replaces `Date.now`, which `new Date()` does not call.
  const fromDay = parseDay(given.from ?? `${new Date(Date.now()).getUTCFullYear() - 1}-01-01`);
  const { price, retail } = readPrices(given, answers.parseMarket(given.market));

  prepareFolder(dir);
  const password = randomBytes(PASSWORD_BYTES).toString('base64url');
  writeText(join(dir, 'password'), `${password}\n`, PRIVATE);
  writeKeyFile(join(dir, options.keys.file), centre, { password, n: SCRYPT_N });
  writeKeyFile(join(dir, 'keys', 'grid.json'), grid, { password, n: SCRYPT_N });
  writeGenesisJson(join(dir, options.genesis), json, true);
  writeText(join(dir, options.rpc.tokens), createTokensText(), PRIVATE);
  await useRegister(
    dir,
    (register) =>
      register.transact(() => {
        writeCommunity(register, { name, zone, country, language });
        requestFirstCode(register);
        if (retail === undefined) register.writeMeta(FIRST_TARIFF_META, { fromDay, price });
      }),
    { create: true },
  );
  // The folder is a community from the moment that this file exists.
  const config = join(dir, 'node.toml');
  replaceFile(config, stringify(options));
  markFinished(dir);
  return { dir, config, chainId: toHex(chainId) };
}

/** Does what needs the running node. It can be repeated, and then changes nothing. */
export async function finishSetUp(office: Office): Promise<void> {
  const { register, client, config } = office;
  markFinished(dirname(config));
  const first = register.readMeta(FIRST_TARIFF_META);
  if (!first) return;
  const { name, zone } = readCommunity(register);
  if (findSettings(register) === undefined) await setUpSharing(register, client, { name, zone });
  const unindexed = { index: undefined, factorPpm: 0n, floor: undefined, cap: undefined };
  const price = [{ ...ALWAYS, ...unindexed, base: toUnits(first.price) }];
  const prices = { buy: price, sell: price, restBuy: undefined, restSell: undefined };
  await publishTariff(register, await office.openCentre(), {
    fromDay: first.fromDay,
    chargeVatPpm: 0n,
    creditVatPpm: 0n,
    groups: [{ number: 1, name: 'Standard', ...prices, fees: [] }],
  });
  register.transact(() => register.writeMeta(FIRST_TARIFF_META, null));
}

// The genesis file (parameters 1): read strictly, checked, and hashed into chainId by
// its canonical bytes, so that spelling and order of the JSON do not matter.
import { MAX_AMOUNT } from '../../../core/src/amount.js';
import { BEACON_KEY_BYTES, BEACON_SIGNATURE_BYTES } from '../../../core/src/beaconBytes.js';
import type { isOwnBeaconKey } from '../../../core/src/beaconKey.js';
import { toHex, utf8ToBytes } from '../../../core/src/bytes.js';
import {
  bin,
  bool,
  encode,
  list,
  optional,
  record,
  str,
  u32,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { label } from '../../../core/src/codec/text.js';
import { market, publicKey } from '../../../core/src/fields.js';
import { checkKey } from '../../../core/src/ed25519.js';
import { type Hash, sha256Of } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import {
  MAX_ACCOUNTS_AT_GENESIS,
  MAX_FEEDER_LINES,
  MAX_MARKETS,
  MAX_PEERS,
} from '../../../core/src/limits.js';
import {
  checkConsensusParams,
  CONSENSUS_RANGES,
  type ConsensusParams,
  DEFAULT_CONSENSUS,
  paramsBytes,
  type Range,
  isIdleIn,
} from '../../../core/src/params.js';
import {
  ADDRESS_LOOKS_LIKE,
  isPeerAddress,
  MAX_ADDRESS_CHARS,
} from '../../../core/src/peerAddress.js';
import { isVersion, RULES, supports, type Version, VERSIONS } from '../../../core/src/rules.js';
import { type Layout, LAYOUTS } from '../../../core/src/sheets.js';
import type { Annulment } from '../../../core/src/annulment.js';
import { checkBeside, checkMarket } from '../../../core/src/checkMarket.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { priceRulesHold } from '../../../market/src/settle/penalty.js';
import { MAX_REGISTER_WH } from '../meters/registers.js';
import { feederLineField } from '../../../core/src/changes.js';
import { connectionFits } from '../tx/locks.js';
import { readAnnulled } from './annulled.js';
import { checkLinesWork } from './edges.js';
import { checkBaseFlows, checkNodes, readFeeder } from './feeder.js';
import { Fields } from './fields.js';
import { FormatRules } from './formatRules.js';
import { readMarket } from './markets.js';
import { isRetentionValid, RETENTION_RULE } from '../../../core/src/retention.js';

const accountField = record('genesis account', {
  publicKey,
  balance: u64,
  pMaxImportW: u64,
  pMaxExportW: u64,
  green: bool,
  node: str(64),
  meter: optional(
    record('genesis meter', {
      number: str(12),
      publicKey,
      market,
      importWh: u64,
      exportWh: u64,
    }),
  ),
});
const validatorField = record('genesis validator', {
  name: label(64),
  organisation: label(64),
  publicKey,
  beaconKey: bin({ maxLength: 48 }),
  beaconProof: bin({ maxLength: 96 }),
  /** Public key of the account whose credit counts; none: its own. */
  creditOf: optional(publicKey),
});
export const genesisField = record('genesis', {
  format: u32,
  name: label(64),
  demo: bool,
  time: u64,
  wallStartMs: u64,
  chainStartMs: u64,
  rate: u32,
  currency: str(64),
  priceDecimals: u32,
  gridCreditLimit: u64,
  params: bin({ maxLength: 1 << 20 }),
  centres: list(record('genesis centre', { name: label(64), publicKey }), 64),
  validators: list(validatorField, 1000),
  grid: publicKey,
  regulator: optional(publicKey),
  peers: list(record('genesis peer', { publicKey, address: str(MAX_ADDRESS_CHARS) }), 256),
  accounts: list(accountField, MAX_ACCOUNTS_AT_GENESIS),
  poolReward: u64,
  poolGrants: u64,
  feeder: list(feederLineField, MAX_FEEDER_LINES),
});

export interface Genesis extends Omit<ValueOf<typeof genesisField>, 'params' | 'format'> {
  /** Version of the rules that the chain begins with. */
  readonly format: Version;
  /** Parameters of the file that nothing reads, by their paths; of format 1 only. */
  readonly idle: readonly string[];
  readonly consensus: ConsensusParams;
  readonly markets: readonly MarketConfig[];
  /** Absent: `tree`. */
  readonly layout?: Layout;
  /** Absent: none. */
  readonly annulled?: readonly Annulment[];
  readonly chainId: Hash;
}

export interface GenesisAccount extends ValueOf<typeof accountField> {}

const TOP = [
  'format',
  'name',
  'demo',
  'time',
  'clock',
  'money',
  'consensus',
  'centres',
  'validators',
  'grid',
  'regulator',
  'peers',
  'accounts',
  'pools',
  'markets',
  'feeder',
  'layout',
  'annulled',
] as const;

export interface GenesisOptions {
  /**
   * A chain id whose keys were checked before (by this program, on this machine): a genesis of that
   * id is not checked for torsion again, which takes about a millisecond a key.
   */
  readonly checkedBefore?: string;
  /** Checks the proofs of beacon keys: 20 ms each. Who does not run a node need not. */
  readonly ownsBeaconKey?: typeof isOwnBeaconKey;
}

/** Reads and checks the parsed JSON; throws GENESIS, UNKNOWN_FIELD, AMOUNT_GRAMMAR, PARAM_RANGE. */
export function readGenesis(json: unknown, options: GenesisOptions = {}): Genesis {
  const top = new Fields(json, '', TOP);
  const version = top.integer('format');
  if (!isVersion(version)) return top.refuse('format', `expected ${VERSIONS.join(' or ')}`);
  const rules = new FormatRules(version);
  const head = readHead(top, version);
  const decimals = { price: head.priceDecimals, money: head.priceDecimals + 3 };
  const consensus = readConsensus(top, rules);
  const layout = readLayout(top, version);
  const reading = { rules, priceDecimals: decimals.price, layout };
  const markets = top
    .list('markets', MAX_MARKETS)
    .map(({ value, path }) => readMarket(value, path, reading));
  const people = readPeople(top, decimals.money, version);
  const pools = top.object_('pools', ['reward', 'grants']);
  const rest = {
    ...people,
    poolReward: pools.decimal('reward', decimals.money, '0'),
    poolGrants: pools.decimal('grants', decimals.money, '0'),
    feeder: readFeeder(top),
  };
  const parts = { format: version, ...head, ...rest, consensus, markets, idle: rules.idle };
  // Before the encoding: it asserts what these refuse by name.
  checkGenesis(top, parts);
  const params = paramsBytes({ version, consensus, markets });
  const bytes = encode(genesisField, { format: version, ...head, ...rest, params });
  const chainId = sha256Of(bytes, utf8ToBytes(layout === 'tree' ? '' : layout));
  const annulled = top.has('annulled') && { annulled: readAnnulled(top) };
  const genesis: Genesis = { ...parts, ...(layout !== 'tree' && { layout }), ...annulled, chainId };
  if (toHex(chainId) === options.checkedBefore) return genesis;
  checkKeys(top, genesis);
  checkBeaconKeys(top, genesis, options);
  return genesis;
}

function readLayout(top: Fields, version: Version): Layout {
  const given = top.text('layout', 'tree');
  const layout = LAYOUTS.find((name) => name === given);
  if (layout === undefined) return top.refuse('layout', `expected ${LAYOUTS.join(' or ')}`);
  if (layout === 'sheets' && !supports(version, 'hasSheets'))
    top.refuse('layout', `requires format 6, not ${version}`);
  return layout;
}

function readHead(top: Fields, version: Version) {
  const clock = top.object_('clock', ['wallStartMs', 'chainStartMs', 'rate']);
  const money = top.object_('money', ['currency', 'priceDecimals', 'gridCreditLimit']);
  const demo = top.flag('demo', false);
  const rate = clock.integer('rate', 1);
  if (rate < 1 || rate > 100_000) clock.refuse('rate', '1..100000');
  if (rate > 1 && !demo) clock.refuse('rate', 'must be 1 unless demo is true');
  const priceDecimals = money.integer('priceDecimals', 3);
  if (priceDecimals > 6) money.refuse('priceDecimals', '0..6');
  return {
    name: top.label('name', RULES[version].letters),
    demo,
    time: BigInt(top.integer('time')),
    wallStartMs: BigInt(clock.integer('wallStartMs', 0)),
    chainStartMs: BigInt(clock.integer('chainStartMs', 0)),
    rate,
    currency: money.text('currency', 'CNY'),
    priceDecimals,
    // Base units: the default, 2^62, is more than currency with decimals could hold.
    gridCreditLimit: money.decimal('gridCreditLimit', 0, (1n << 62n).toString()),
  };
}

function readConsensus(top: Fields, rules: FormatRules): ConsensusParams {
  const names = [...Object.keys(CONSENSUS_RANGES), 'fallbackProposers'];
  const given = top.object_('consensus', names);
  const params = { ...DEFAULT_CONSENSUS } as Record<string, number | boolean>;
  for (const [name, range] of Object.entries<Range>(CONSENSUS_RANGES)) {
    if (!given.has(name)) continue;
    if (range.broughtBy > rules.version)
      given.refuse(name, `requires format ${range.broughtBy}, not ${rules.version}`);
    if (isIdleIn(rules.version, range)) rules.takeIdle(given, name);
    params[name] = given.integer(name);
  }
  params.fallbackProposers = given.flag('fallbackProposers', true);
  const checked = params as unknown as ConsensusParams;
  checkConsensusParams(checked);
  return checked;
}

function readPeople(top: Fields, moneyDecimals: number, version: Version) {
  const { letters } = RULES[version];
  const grid = top.object_('grid', ['publicKey']);
  const regulator = top.object_('regulator', ['publicKey']);
  return {
    centres: top.list('centres', 64).map(({ value, path }) => {
      const f = new Fields(value, path, ['name', 'publicKey']);
      return { name: f.label('name', letters, ''), publicKey: f.hex<PublicKey>('publicKey', 32) };
    }),
    validators: top
      .list('validators', 1000)
      .map(({ value, path }) => readValidator(value, path, version)),
    grid: grid.hex<PublicKey>('publicKey', 32),
    regulator: regulator.has('publicKey') ? regulator.hex<PublicKey>('publicKey', 32) : undefined,
    peers: top.list('peers', MAX_PEERS).map(({ value, path }) => {
      const f = new Fields(value, path, ['publicKey', 'address']);
      const address = f.text('address', undefined, MAX_ADDRESS_CHARS);
      if (supports(version, 'checksAddresses') && !isPeerAddress(address))
        f.refuse('address', ADDRESS_LOOKS_LIKE);
      return { publicKey: f.hex<PublicKey>('publicKey', 32), address };
    }),
    accounts: top
      .list('accounts', MAX_ACCOUNTS_AT_GENESIS)
      .map(({ value, path }) => readAccount(value, path, moneyDecimals)),
  };
}

const NOTHING = new Uint8Array(0);

function readValidator(
  value: unknown,
  path: string,
  version: Version,
): ValueOf<typeof validatorField> {
  const { letters } = RULES[version];
  const hasHeralds = supports(version, 'hasHeralds');
  const f = new Fields(value, path, Object.keys(validatorField.parts ?? {}));
  const isEmpty = ['beaconKey', 'beaconProof'].every((name) => f.text(name, '', 192) === '');
  if (!isEmpty && !hasHeralds)
    f.refuse(
      'beaconKey',
      'a list of beacon contributors is not supported in this version: leave it empty',
    );
  return {
    name: f.label('name', letters, ''),
    organisation: f.label('organisation', letters, ''),
    publicKey: f.hex<PublicKey>('publicKey', 32),
    beaconKey: isEmpty ? NOTHING : f.hex('beaconKey', BEACON_KEY_BYTES),
    beaconProof: isEmpty ? NOTHING : f.hex('beaconProof', BEACON_SIGNATURE_BYTES),
    creditOf: f.has('creditOf') ? f.hex<PublicKey>('creditOf', 32) : undefined,
  };
}

const ACCOUNT_NAMES = [
  'publicKey',
  'role',
  'balance',
  'pMaxImport',
  'pMaxExport',
  'green',
  'node',
  'meter',
] as const;

function readAccount(value: unknown, path: string, moneyDecimals: number): GenesisAccount {
  const f = new Fields(value, path, ACCOUNT_NAMES);
  if (f.text('role', 'prosumer') !== 'prosumer')
    f.refuse('role', 'must be prosumer; other roles have their own lists in this file');
  const m = f.object_('meter', ['number', 'publicKey', 'market', 'import', 'export']);
  const meter = {
    number: m.text('number', ''),
    publicKey: f.has('meter') ? m.hex<PublicKey>('publicKey', 32) : (undefined as never),
    market: m.text('market', ''),
    importWh: m.decimal('import', 3, '0'),
    exportWh: m.decimal('export', 3, '0'),
  };
  if (f.has('meter') && !/^[0-9]{12}$/.test(meter.number)) m.refuse('number', 'expected 12 digits');
  if (meter.importWh > MAX_REGISTER_WH)
    m.refuse('import', 'exceeds the largest possible register value');
  if (meter.exportWh > MAX_REGISTER_WH)
    m.refuse('export', 'exceeds the largest possible register value');
  return {
    publicKey: f.hex<PublicKey>('publicKey', 32),
    balance: f.decimal('balance', moneyDecimals, '0'),
    pMaxImportW: f.decimal('pMaxImport', 3),
    pMaxExportW: f.decimal('pMaxExport', 3),
    green: f.flag('green', false),
    node: f.text('node', '', 32),
    meter: f.has('meter') ? meter : undefined,
  };
}

type Parts = Omit<Genesis, 'chainId'>;

/** Relations between parts: markets exist, money fits, somebody can propose and vote. */
function checkGenesis(top: Fields, g: Parts): void {
  if (g.centres.length === 0) top.refuse('centres', 'at least one is required');
  if (g.validators.length === 0) top.refuse('validators', 'at least one is required');
  if (g.validators.length > g.consensus.maxValidators)
    top.refuse('validators', `more than consensus.maxValidators (${g.consensus.maxValidators})`);
  g.markets.forEach((market, i) => {
    checkMarket(market);
    if (
      market.params.penalty &&
      supports(g.format, 'refusesIdle') &&
      !priceRulesHold(market.params)
    )
      top.refuse(
        `markets[${i}].params.k2`,
        'k2 x (k1 + g) must not exceed 99, or many defaults would cost no penalty',
      );
  });
  checkBeside(g.markets);
  const { centreRetentionDays: centreDays, nodeRetentionDays: nodeDays } = g.consensus;
  if (!isRetentionValid({ centreDays, nodeDays }, g.markets))
    top.refuse('consensus.nodeRetentionDays', RETENTION_RULE);
  if (new Set(g.markets.map((m) => m.id)).size !== g.markets.length)
    top.refuse('markets', 'duplicate market id');
  for (const market of g.markets)
    if (g.time % market.periodMs !== 0n)
      top.refuse('time', `must be the start of a period of market ${market.id}`);
  if (g.consensus.greenWeightPpm > 0 && !g.markets.some(({ params }) => params.certificates))
    top.refuse('consensus.greenWeightPpm', 'needs a market with the module certificates');
  checkMoney(top, g);
  checkAccounts(top, g);
  checkNodes(top, g.feeder, g.accounts);
  checkBaseFlows(top, g);
  checkLinesWork(top, g.markets, g.feeder);
  checkCreditOf(top, g);
}

/** Most of what is issued, and most that the grid company may owe: together an amount. */
const MAX_ISSUED = MAX_AMOUNT / 2n;

function checkMoney(top: Fields, g: Parts): void {
  const balances = g.accounts.reduce((sum, { balance }) => sum + balance, 0n);
  if (balances + g.poolReward + g.poolGrants > MAX_ISSUED)
    top.refuse('accounts', 'balances and pools add up to more than a chain can hold');
  if (g.gridCreditLimit > MAX_ISSUED + 1n) top.refuse('money.gridCreditLimit', 'too large');
}

function checkAccounts(top: Fields, g: Parts): void {
  g.accounts.forEach(({ pMaxImportW, pMaxExportW }, i) => {
    for (const [name, watts] of Object.entries({
      pMaxImport: pMaxImportW,
      pMaxExport: pMaxExportW,
    }))
      if (!connectionFits(g.markets, watts)) top.refuse(`accounts[${i}].${name}`, 'too large');
  });
  for (const { meter } of g.accounts)
    if (meter && meter.market !== '' && !g.markets.some((m) => m.id === meter.market))
      top.refuse('accounts', `meter ${meter.number}: unknown market ${meter.market}`);
  for (const { id, mechanism } of g.markets)
    if (hasTrait(mechanism, 'publishesBooks') && g.accounts.some((a) => a.meter?.market === id))
      top.refuse('accounts', `market ${id} (sharing) takes no meters`);
  const numbers = g.accounts.flatMap((a) => (a.meter ? [a.meter.number] : []));
  if (new Set(numbers).size !== numbers.length) top.refuse('accounts', 'duplicate meter number');
}

/** The credit of a validator is that of an account here, of no other validator (consensus 1.1a). */
function checkCreditOf(top: Fields, g: Parts): void {
  const known = new Set([...g.validators, ...g.accounts].map((a) => toHex(a.publicKey)));
  const seen = new Set<string>();
  g.validators.forEach((v, i) => {
    const of = toHex(v.creditOf ?? v.publicKey);
    const at = `validators[${i}].creditOf`;
    if (!known.has(of)) top.refuse(at, 'unknown key: no validator or account in this file has it');
    if (seen.has(of)) top.refuse(at, "another validator already uses this account's credit score");
    seen.add(of);
  });
}

/** Every key is good and stands once; a centre may be a validator, too. */
function checkKeys(top: Fields, g: Parts): void {
  const keys: readonly (readonly [string, PublicKey])[] = [
    ...g.centres.map((c, i) => [`centres[${i}]`, c.publicKey] as const),
    ...g.validators.map((v, i) => [`validators[${i}]`, v.publicKey] as const),
    ['grid', g.grid],
    ...(g.regulator ? [['regulator', g.regulator] as const] : []),
    ...g.accounts.flatMap(({ publicKey, meter }, i) => [
      [`accounts[${i}]`, publicKey] as const,
      ...(meter ? [[`accounts[${i}].meter`, meter.publicKey] as const] : []),
    ]),
  ];
  const seen = new Map<string, string>();
  for (const [place, publicKey] of keys) {
    const before = seen.get(toHex(publicKey));
    const at = `${place}.publicKey`;
    const isBoth = before?.startsWith('centres') === true && place.startsWith('validators');
    if (before !== undefined && !(isBoth && supports(g.format, 'centresMayValidate')))
      top.refuse(at, `duplicate key, already used by ${before}`);
    seen.set(toHex(publicKey), place);
    if (!checkKey(publicKey)) top.refuse(at, 'invalid public key (not canonical, or with torsion)');
  }
}

/** Beacon keys stand once, and each is proven by who has it (consensus 4.5f). */
function checkBeaconKeys(top: Fields, g: Parts, { ownsBeaconKey }: GenesisOptions): void {
  const seen = new Set<string>();
  g.validators.forEach((v, i) => {
    if (v.beaconKey.length === 0) return;
    const name = toHex(v.beaconKey);
    if (seen.has(name)) top.refuse(`validators[${i}].beaconKey`, 'another validator has this key');
    seen.add(name);
    if (ownsBeaconKey?.(v.publicKey, v) === false)
      top.refuse(
        `validators[${i}].beaconProof`,
        'does not prove that this validator holds the key',
      );
  });
}

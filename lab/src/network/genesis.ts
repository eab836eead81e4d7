// The genesis file of a local network (interfaces.md "A network to script against", parameters.md
// sections 1, 2 and 4 "Demo"). Makes JSON only; readGenesis of state decides whether it is good.
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { PublicKey } from '../../../core/src/ids.js';
import {
  CHAIN_MECHANISMS,
  DEFAULT_PERIOD_MS,
  hasParam,
  type Mechanism,
  OFFSETS,
} from '../../../core/src/markets.js';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import type { BeaconJson } from '../../../operator/src/keys/beaconClaim.js';
import type { MarketJson } from '../../../operator/src/genesis/genesisMarket.js';
import type { PaperMarket } from '../../../operator/src/genesis/papers.js';
import {
  addSetupValues,
  createChainSettings,
  findSetupPriceDecimals,
} from '../../../operator/src/genesis/setupMarket.js';
import { feederJson } from '../../../operator/src/grid/feederFile.js';
import { listDevConsensus, listEvenPhases } from './differences.js';
import type { Layout } from './layout.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

/** So many validators run in processes of their own, on any machine. */
const MAX_ALONE = 7;
/** More nodes share one: a small machine would be busy with processes and links alone. */
export const isCrowd = (validators: number): boolean => validators > MAX_ALONE;

/** The third default in a row costs the duty of a validator: its credit is 96 then. */
const VALIDATOR_MIN_CREDIT = 97;

/** Who covers its use with green energy checks up to half as often again (consensus 4.3a). */
const GREEN_WEIGHTS = { greenWeightPpm: 500_000, greenFromKwh: 1 } as const;

/** Currency: for one verified delivery, and in the pool, which lasts 20 homes about two months. */
const VERIFICATION_GRANT = '0.002';
const GRANT_POOL = '100';

export const MARKET_ID = 'spot';

/** kW, both ways, where a home needs no more. */
export const CONNECTION_KW = 17;
/** Wh that a connection carries in a period. */
export const connectionWh = (periodMs: number, kW = CONNECTION_KW): bigint =>
  (BigInt(kW) * BigInt(periodMs)) / 3600n;
/** Whole kW of a connection that carries the most of some energies per period. */
export const connectionKw = (periodMs: number, wh: readonly bigint[]): number => {
  const most = wh.reduce((a, b) => (a > b ? a : b), 0n);
  return Math.max(CONNECTION_KW, Math.ceil((Number(most) * 3600) / periodMs));
};
/** What a home begins with, currency: a day's energy of its connection, more or less. */
const balanceFor = (kW: number): number => Math.ceil((100 * kW) / CONNECTION_KW);

/** Length of a period in the market of a local network, chain ms. */
export const periodMsOf = (market: string | undefined): number =>
  DEFAULT_PERIOD_MS[mechanismOf(market)];

/** Before the first delivery trading begins so long, chain ms: contracts are listed, reviewed. */
export const leadMsOf = (market: string | undefined): number =>
  periodMsOf(market) * (hasTrait(mechanismOf(market), 'negotiatesContracts') ? BILATERAL_LEAD : 1);

/** Periods from the first listing of a delivery to its beginning. */
export const BILATERAL_LEAD = 2 + present(OFFSETS.bilateral[0], 'the length of a review').demo;

export interface GenesisHome {
  readonly publicKey: PublicKey;
  readonly green: boolean;
  readonly connectionKw: number;
  readonly meterNumber: string;
  readonly meterPublicKey: PublicKey;
}

export interface GenesisPeer {
  readonly name: string;
  readonly publicKey: PublicKey;
  /** Empty: the genesis file names no address. */
  readonly address: string;
}

export interface GenesisValidator extends GenesisPeer {
  /** None: its node registers one. */
  readonly beacon?: BeaconJson;
  /** The home whose credit counts; its own where there is none. */
  readonly creditOf?: PublicKey | undefined;
}

export interface GenesisOptions {
  readonly name: string;
  readonly mechanism: string;
  /** The market gets these bare rules, and no founding settings. */
  readonly paper?: Pick<PaperMarket, 'modules'> | undefined;
  /** A demo, unlike a network to develop on, shows rewards and the weights of validators. */
  readonly isShow?: boolean | undefined;
  readonly rate: number;
  readonly isStepped?: boolean | undefined;
  /** UTC ms at which chain time is `chainStartMs`. */
  readonly wallStartMs: number;
  /** Start of a period, chain ms. */
  readonly chainStartMs: number;
  /** Decimal currency per kWh. */
  readonly retail: string;
  readonly feedIn: string;
  /** kWh; undefined: the default of the market. */
  readonly minOrder?: string | undefined;
  /** Of the market, as a genesis file has them; they take the place of those of a demo. */
  readonly params?: object | undefined;
  /** By name, chain ms; they take the place of those of a demo. */
  readonly offsets?: Readonly<Record<string, number>> | undefined;
  readonly currency: string;
  /** The first is the primary. */
  readonly centres: readonly GenesisPeer[];
  readonly validators: readonly GenesisValidator[];
  readonly grid: PublicKey;
  readonly homes: readonly GenesisHome[];
  /** Where they are; absent: on lines that carry anything, or nowhere. */
  readonly layout?: Layout | undefined;
  /** Households get a grant for each delivery that they verify. */
  readonly paysVerifiers?: boolean | undefined;
  /** Households countersign a checkpoint in every period, instead of four times a day. */
  readonly countersigns?: boolean | undefined;
}

export type LocalGenesis = ReturnType<typeof makeGenesis>;

/** The file as a JSON value. */
export function makeGenesis(options: GenesisOptions) {
  const { name, rate, wallStartMs, chainStartMs, centres, validators, homes, grid } = options;
  const { currency, isStepped = false, isShow } = options;
  const priceDecimals = findSetupPriceDecimals(options);
  const market = marketOf(options, priceDecimals);
  const consensus = {
    ...listDevConsensus({ isCrowd: isCrowd(validators.length), isStepped }),
    ...(isShow && listShowConsensus(options)),
  };
  return {
    name,
    demo: true,
    time: chainStartMs,
    clock: { wallStartMs, chainStartMs, rate },
    ...createChainSettings({ currency, priceDecimals, market, consensus }),
    centres: centres.map((c) => ({ name: c.name, publicKey: toHex(c.publicKey) })),
    validators: validators.map((v) => ({
      name: v.name,
      organisation: v.name,
      publicKey: toHex(v.publicKey),
      ...v.beacon,
      ...(v.creditOf && { creditOf: toHex(v.creditOf) }),
    })),
    grid: { publicKey: toHex(grid) },
    peers: peersOf([...centres, ...validators].filter(({ address }) => address !== '')),
    ...(hasTrait(options.mechanism, 'needsFeeder') && { feeder: feederOf(homes) }),
    ...(options.layout?.lines && { feeder: feederJson(options.layout.lines) }),
    accounts: homes.map((home, i) => accountOf(home, options, i)),
    pools: {
      ...(isShow && { reward: '100' }),
      ...(options.paysVerifiers && { grants: GRANT_POOL }),
    },
  };
}

/** A centre that validates stands in both lists. */
function peersOf(nodes: readonly GenesisPeer[]): readonly object[] {
  const byKey = new Map(nodes.map(({ publicKey, address }) => [toHex(publicKey), address]));
  return [...byKey].map(([publicKey, address]) => ({ publicKey, address }));
}

const STREETS = ['east', 'west'] as const;

/** A line to each street, of which each carries whatever all homes together can. */
export const feederOf = (homes: readonly GenesisHome[]): object => ({
  nodes: ['grid', ...STREETS],
  lines: STREETS.map((street) => ({
    id: `to-${street}`,
    from: 'grid',
    to: street,
    capacity: String(homes.reduce((sum, home) => sum + home.connectionKw, 0)),
  })),
});

export const accountOf = (
  home: GenesisHome,
  { mechanism, layout }: Pick<GenesisOptions, 'mechanism' | 'layout'>,
  index: number,
) => ({
  publicKey: toHex(home.publicKey),
  role: 'prosumer',
  balance: String(balanceFor(home.connectionKw)),
  pMaxImport: String(home.connectionKw),
  pMaxExport: String(home.connectionKw),
  green: home.green,
  ...(hasTrait(mechanism, 'needsFeeder') && { node: STREETS[index % STREETS.length] }),
  ...(layout && { node: layout.places[index] }),
  meter: {
    number: home.meterNumber,
    publicKey: toHex(home.meterPublicKey),
    ...(!hasTrait(mechanism, 'publishesBooks') && { market: MARKET_ID }),
    import: '0',
    export: '0',
  },
});

/** The word after --market. Throws USAGE for one that is no market of a chain. */
export function mechanismOf(name = 'call'): Mechanism {
  const known = CHAIN_MECHANISMS.find((mechanism) => mechanism === name);
  if (known !== undefined) return known;
  const words = CHAIN_MECHANISMS.join(', ');
  throw new ProtocolError('USAGE', `--market: expected one of ${words}`, { market: name });
}

/** Homes that may join a neighbourhood whose lines are checked: each order makes that dearer. */
const GUESTS = 30;

/** What a market has to know of the places of its homes. */
function placeParams({ mechanism, layout, homes, feedIn }: GenesisOptions): object {
  if (layout === undefined) return {};
  const { edges, lines } = layout;
  // To relieve a line the grid company switches a roof off, and pays what that would have earned.
  if (hasTrait(mechanism, 'needsFeeder')) return { cUp: feedIn };
  return { edges, ...(lines && { maxOrders: homes.length + GUESTS }) };
}

/** What the demo's report tells about validators and confirmations has to happen within a day. */
const listShowConsensus = ({ mechanism, countersigns }: GenesisOptions): object => ({
  validatorMinCredit: VALIDATOR_MIN_CREDIT,
  ...(countersigns && { checkpointMinutes: periodMsOf(mechanism) / MINUTE_MS }),
  ...(hasTrait(mechanism, 'ranksByReputation') && GREEN_WEIGHTS),
});

function marketOf(options: GenesisOptions, priceDecimals: number): MarketJson {
  const { retail, feedIn, minOrder, params, layout, paysVerifiers, paper } = options;
  const mechanism = mechanismOf(options.mechanism);
  const given = {
    id: MARKET_ID,
    mechanism,
    periodMs: periodMsOf(mechanism),
    offsets: { ...listEvenPhases(mechanism), ...options.offsets },
    modules: {
      ...paper?.modules,
      ...(layout?.lines && { security: true }),
      ...(paysVerifiers && { points: true }),
    },
    params: {
      ...(hasParam(mechanism, 'retail') && { retail, feedIn }),
      ...(hasParam(mechanism, 'minOrderWh') && minOrder !== undefined && { minOrder }),
      ...placeParams(options),
      ...(paysVerifiers && { grants: { verification: VERIFICATION_GRANT } }),
      ...params,
    },
  };
  return paper ? given : addSetupValues(given, { version: NEWEST_VERSION, priceDecimals });
}

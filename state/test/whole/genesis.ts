// A random genesis file: every mechanism of its version, with the homes concentrated in a few
// markets so that they find each other to trade with.
import { toHex } from '../../../core/src/bytes.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { hasParam, TRADING_MECHANISMS } from '../../../core/src/markets.js';
import { supports, type Version } from '../../../core/src/rules.js';
import { person, readOnce } from '../harness.js';
import { SHARING_MARKET } from '../sharingBooks.js';
import { looksAtLines } from '../../src/markets/reputation/network.js';
import { drawBranches } from './drawFeeder.js';
import { drawMarket, type DrawnMarket, type MarketStyle, NODES, varyMarket } from './markets.js';
import type { Random } from './random.js';

export interface Setup {
  readonly genesis: object;
  readonly style: MarketStyle;
  /** The markets of the file, for proposals that change them. */
  readonly markets: readonly DrawnMarket[];
  /** Ids of the markets in which most homes are. */
  readonly busy: readonly string[];
  /** Money that pays for about one hour of a full connection. */
  readonly hourlyCost: bigint;
  /** Homes and the grid start with next to no money, so most bills become debts. */
  readonly isPoor: boolean;
}

const MINUTE = 60_000;
/** Three days before a change to summer time; every period length below divides it. */
const RECENT_MS = 1_774_483_200_000;

const keyOf = (name: string): string => toHex(person(name).key);

function drawStyle(random: Random, version: Version): MarketStyle {
  const lengths = [1, 2, 5, 7, 10, 15, 30, 60].map((minutes) => minutes * MINUTE);
  const priceDecimals = random.pick([3, 3, 3, 3, 0, 6]);
  const same = [random.pick([...lengths, 1440 * MINUTE])];
  return {
    random,
    version,
    priceDecimals,
    retail: priceDecimals === 6 ? 300_000n : random.pick([300n, 300n, 30n]),
    watts: random.pick([17_000n, 17_000n, 17_000n, 200_000n, 30_000_000n, 1_000_000_000n]),
    variety: random.pick([0, 0.05, 0.15, 0.15, 0.3, 0.8]),
    extremes: random.pick([0, 0, 0.1, 0.4]),
    periodsMs: random.pick([[], [], same, same, lengths.slice(2, 6), lengths]),
  };
}

function drawMarkets(style: MarketStyle): readonly DrawnMarket[] {
  const { random, version } = style;
  const mechanisms = TRADING_MECHANISMS.filter((mechanism) => supports(version, mechanism));
  const markets = random.shuffle(mechanisms).map((one) => drawMarket(style, one, one));
  return markets.map((market) => {
    const { file, config } = market;
    if (config.mechanism !== 'bilateral' || !random.chance(2 * style.variety)) return market;
    const beside = markets
      .filter((other) => ['two-round', 'uniform', 'continuous'].includes(other.config.mechanism))
      .filter((other) => other.config.periodMs === config.periodMs)
      .map((other) => other.config.id);
    return {
      version,
      file: { ...file, params: { ...(file.params as object), beside } },
      config: { ...config, params: { ...config.params, beside } },
    };
  });
}

function drawHome(setup: Omit<Setup, 'genesis'>, index: number, isLarge: boolean): object {
  const { random, watts, priceDecimals } = setup.style;
  const { busy, hourlyCost } = setup;
  const drawKw = (): string =>
    printMinimal(random.chance(0.93) ? watts : random.pick([0n, 1n, watts / 4n]), 3);
  const drawRegister = (): string =>
    printMinimal(random.pick([0n, 0n, 995_000n, random.magnitude(0n, 10n ** 12n)]), 3);
  const usual = busy[isLarge && index < 540 ? 0 : index % busy.length];
  const isElsewhere = !isLarge && random.chance(0.04);
  const balance = random.chance(0.85) ? hourlyCost * 200n : random.magnitude(0n, hourlyCost);
  return {
    publicKey: keyOf(`home ${index}`),
    balance: printMinimal(setup.isPoor ? 0n : isLarge ? balance / 20n : balance, priceDecimals + 3),
    pMaxImport: drawKw(),
    pMaxExport: drawKw(),
    green: random.chance(0.6),
    node: random.pick(NODES),
    meter: {
      number: String(index).padStart(12, '0'),
      publicKey: keyOf(`meter ${index}`),
      market: isElsewhere ? random.pick(['', random.pick(setup.markets).config.id]) : usual,
      import: drawRegister(),
      export: drawRegister(),
    },
  };
}

function drawConsensus({ random, variety, version }: MarketStyle): object {
  const choices = {
    maxBoundarySteps: [1, 3, 8, 1024],
    maxBoundaryWork: [1000, 1_000_000],
    maxBlockBytes: [100_000, 4_000_000],
    readmitAfterPeriods: [1, 100_000],
    validatorMinCredit: [60, 100],
    ...(version >= 5 && { beaconDelay: [1, 10], greenWeightPpm: [1, 1_000_000] }),
    ...(version >= 6 && { electionHours: [1, 2], electionMinKwh: [1] }),
  };
  const varied = random.some(Object.entries(choices), Math.min(variety, 0.15));
  return Object.fromEntries(varied.map(([name, values]) => [name, random.pick(values)]));
}

function drawFeeder(style: MarketStyle): object {
  const lines = drawBranches(style).map(({ capacityW, ...line }) => {
    return { ...line, capacity: printMinimal(capacityW, 3) };
  });
  return { nodes: NODES, lines };
}

/** Which kind of community a seed draws. */
export interface Profile extends Pick<MarketStyle, 'omitted'> {
  readonly isLarge: boolean;
  /** Sets the parameters that are legal only together with another, which chance rarely draws. */
  readonly hasDependentParams: boolean;
  /** Long periods and one day for corrections, so that periods expire within the history. */
  readonly expiresEarly?: boolean;
}

/** `bounds` off needs `penalty` off, and `cDown` must not exceed `cUp`. */
function varyDependentParams(style: MarketStyle, market: DrawnMarket): DrawnMarket {
  const { mechanism, params } = market.config;
  const switches = (['penalty', 'bounds'] as const).filter((name) => params[name]);
  const names = [...switches, 'cUp', 'cDown'] as const;
  return varyMarket(
    style,
    market,
    names.filter((name) => hasParam(mechanism, name)),
  );
}

const shortenRetention = ({ version, file, config }: DrawnMarket): DrawnMarket => ({
  version,
  file: { ...file, params: { ...(file.params as object), correctionDays: 1 } },
  config: { ...config, params: { ...config.params, correctionDays: 1 } },
});

function drawCandidate(style: MarketStyle, profile: Profile): Setup {
  const { isLarge, hasDependentParams, expiresEarly } = profile;
  const { random, priceDecimals, version } = style;
  // Only a chain on which no market uses the feeder can vote on one.
  const awaitsFeeder = supports(version, 'feeder') && !hasDependentParams && random.chance(0.25);
  const markets = drawMarkets(style)
    .filter(({ config }) => !awaitsFeeder || !looksAtLines(config))
    .map((one) => (hasDependentParams ? varyDependentParams(style, one) : one))
    .map((one) => (expiresEarly ? shortenRetention(one) : one));
  const ids = markets.map(({ config }) => config.id);
  // The first market with points pays the grants for blocks, so it is often a busy one.
  const usual = (random.chance(0.5) ? ids : random.shuffle(ids)).slice(0, random.between(2, 3));
  // Prices can move after the lock is taken only where there is more than one round.
  const busy = hasDependentParams
    ? ['two-round', random.pick(['reputation', 'continuous'])]
    : usual;
  const hourlyCost = style.watts * style.retail;
  // Under older rules, debts that form a cycle can take a million receipt lines to pay.
  const isPoor = random.chance(0.08) && supports(version, 'setsOffDebts') && !isLarge;
  const setup = { style, markets, busy, hourlyCost, isPoor };
  const homes = isLarge ? random.between(545, 600) : busy.length * random.between(3, 6);
  const drawPool = (): string =>
    printMinimal(random.pick([0n, hourlyCost / 100n, hourlyCost * 1000n]), priceDecimals + 3);
  const hasLimit = isPoor || random.chance(0.15);
  const genesis = {
    format: version,
    name: 'random',
    demo: true,
    time: random.pick([0, RECENT_MS]),
    money: {
      currency: 'EUR',
      priceDecimals,
      ...(hasLimit && { gridCreditLimit: `${random.magnitude(0n, hourlyCost)}` }),
    },
    consensus: drawConsensus(style),
    centres: ['c1', 'c2'].map((name) => ({ name, publicKey: keyOf(name) })),
    validators: Array.from({ length: random.pick([1, 2, 4, 4, 5]) }, (_, i) => ({
      name: `v${i}`,
      organisation: `o${i}`,
      publicKey: keyOf(`v${i}`),
      ...(random.chance(0.3) && { creditOf: keyOf(`home ${i}`) }),
    })),
    grid: { publicKey: keyOf('grid') },
    ...(random.chance(0.7) && { regulator: { publicKey: keyOf('regulator') } }),
    accounts: Array.from({ length: homes }, (_, i) => drawHome(setup, i, isLarge)),
    pools: { reward: drawPool(), grants: drawPool() },
    markets: [
      ...markets.map(({ file }) => file),
      ...(supports(version, 'sharing') ? [SHARING_MARKET] : []),
    ],
    ...(random.chance(0.6) && { feeder: drawFeeder(style) }),
  };
  return { ...setup, genesis };
}

/** Most draws with a short retention are refused, because their disputes would outlast it. */
const MAX_SETUP_ATTEMPTS = 1000;

/** Draws until the genesis reader accepts the file. */
export function drawSetup(random: Random, version: Version, profile: Profile): Setup {
  for (let attempt = 1; ; attempt++) {
    const style = drawStyle(random, version);
    const periodsMs = profile.expiresEarly ? [720 * MINUTE] : style.periodsMs;
    const setup = drawCandidate({ ...style, periodsMs, omitted: profile.omitted }, profile);
    try {
      readOnce(setup.genesis);
      return setup;
    } catch (error) {
      if (!(error instanceof ProtocolError) || attempt === MAX_SETUP_ATTEMPTS) throw error;
    }
  }
}

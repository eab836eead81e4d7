// What a market of the genesis file must be to run (parameters 3, 4): ranges, and what parameters
// have to do with each other. Each refusal names the parameter as files do.
import { ProtocolError } from './errors.js';
import { MAX_PRICE_STEPS } from './limits.js';
import {
  everyPrice,
  type MarketConfig,
  MARKET_PARAMS,
  MIN_RECEIPT_MS,
  OFFSETS,
  type Param,
  PARAM_NAMES,
  wheelingOf,
} from './markets.js';
import { outside } from './params.js';
import { ENERGY_SOURCES, isEnergySource } from './sources.js';
import { faultOf } from './tariffs.js';
import { CHAIN_DAY_MS, CHAIN_HOUR_MS } from './time.js';
import { hasPool, hasTrait } from './mechanismTraits.js';

/** What a bilateral market may name in `beside` (settlement 1.5). */
export function checkBeside(markets: readonly MarketConfig[]): void {
  for (const { id, periodMs, params } of markets) {
    for (const name of params.beside) {
      const other = markets.find((market) => market.id === name && name !== id);
      if (other === undefined) return outside('beside', `unknown market ${name}`);
      if (other.params.payment !== 'delivered')
        outside('beside', `market ${name} has payment "contract"; only "delivered" is supported`);
      if (hasTrait(other.mechanism, 'negotiatesContracts'))
        outside('beside', `market ${name} is bilateral too`);
      if (hasTrait(other.mechanism, 'sharesByMeter'))
        outside('beside', `market ${name} (metered) shares all energy and takes no contracts`);
      if (hasTrait(other.mechanism, 'publishesBooks'))
        outside('beside', `market ${name} (sharing) takes no contracts`);
      // Their settlement counts contracts from 0, and would take the place of a negotiated one.
      if (hasTrait(other.mechanism, 'ownsContracts'))
        outside('beside', `market ${name} (${other.mechanism}) manages its own contracts`);
      if (other.periodMs !== periodMs)
        outside('beside', `periodMs differs from that of market ${name}`);
    }
  }
}

/** Checks a market; throws PARAM_RANGE with the name that files use. */
export function checkMarket(market: MarketConfig): void {
  const fault = faultOf(market.params);
  if (fault !== undefined) throw new ProtocolError('PARAM_RANGE', fault, { name: 'tariffs' });
  checkPriced(market);
  // Each band has to do for the market as its only prices would.
  for (const priced of everyPrice(market)) if (priced !== market) checkPriced(priced);
}

function checkPriced(market: MarketConfig): void {
  const { id, params, periodMs } = market;
  if (!/^[a-z][a-z0-9-]{0,31}$/.test(id))
    outside('id', 'expected 1 to 32 characters a-z, 0-9 and -, starting with a letter');
  if (periodMs < 60_000n || periodMs > CHAIN_DAY_MS)
    outside('periodMs', 'must be between one minute and one day');
  const isInterval = periodMs >= 300_000n && CHAIN_HOUR_MS % periodMs === 0n;
  if (hasTrait(market.mechanism, 'publishesBooks') && (!isInterval || periodMs % 60_000n !== 0n))
    outside('periodMs', 'must be 5 to 60 whole minutes and divide an hour in a sharing market');
  checkOffsets(market);
  for (const name of PARAM_NAMES) {
    const { file, min, max, words } = MARKET_PARAMS[name] as Param;
    const value = params[name];
    if (typeof value === 'string' && words?.includes(value) === false)
      outside(file, `expected one of ${words.join(', ')}`);
    if (typeof value !== 'bigint' && typeof value !== 'number') continue;
    if ((min !== undefined && value < min) || (max !== undefined && value > max))
      outside(file, `must be ${min ?? ''}..${max ?? ''}`);
  }
  if (!params.sources.every(isEnergySource) || new Set(params.sources).size < params.sources.length)
    outside('sources', `expected some of ${ENERGY_SOURCES.join(', ')}, each at most once`);
  if (params.feedIn > params.retail) outside('feedIn', 'must not exceed retail');
  if (!/^10*$/.test(params.tick.toString())) outside('tick', 'must be a power of ten');
  if (params.readingDeadlineMs > periodMs)
    outside('readingDeadlineMs', 'must not exceed the length of a period');
  checkModules(market);
  if (hasTrait(market.mechanism, 'signsContracts')) checkDisputes(market);
  if (hasTrait(market.mechanism, 'sharesByMeter') && periodMs > CHAIN_HOUR_MS)
    outside('periodMs', 'must not exceed one hour in a metered market');
  if (hasPool(market)) checkPoolPrice(market);
}

/** Both sides must gain by what they share (market-metered 5). */
function checkPoolPrice(market: MarketConfig): void {
  const { feedIn, retail, price, tick } = market.params;
  const fees = wheelingOf(market);
  if (feedIn + fees > retail)
    outside('wheeling', 'leaves no room for a price for neighbours between feedIn and retail');
  if (price % tick !== 0n) outside('price', 'must be a multiple of the tick');
  if (price < feedIn) outside('price', 'must not be below feedIn; a finer tick may help');
  if (price + fees > retail) outside('price', 'plus wheeling must not exceed retail');
}

function checkOffsets(market: MarketConfig): void {
  const { mechanism, offsets, periodMs } = market;
  if (offsets.length !== OFFSETS[mechanism].length)
    outside('offsets', 'expected one offset for each phase');
  if (offsets.length === 0) return;
  if (hasTrait(mechanism, 'hasBiddingRounds')) return checkBiddingRounds(market);
  const names = OFFSETS[mechanism].map(({ name }) => name);
  for (const [i, at] of offsets.entries())
    if (i > 0 && at <= (offsets[i - 1] as bigint))
      outside(`offsets.${names[i]}`, `must be later than ${names[i - 1]} (${offsets[i - 1]} ms)`);
  const [first, last] = [offsets[0] as bigint, offsets.at(-1) as bigint];
  if (hasTrait(mechanism, 'negotiatesContracts')) {
    if (first < 1n || first > 96n)
      outside('offsets.review', 'must be 1 to 96 periods before delivery');
    if (last > CHAIN_DAY_MS)
      outside('offsets.ballots', 'must be within one day after the reading deadline');
    return;
  }
  if (hasTrait(mechanism, 'tradesAtOnce')) {
    if (first < -30n * CHAIN_DAY_MS || last > 0n)
      outside(
        `offsets.${last > 0n ? names.at(-1) : names[0]}`,
        'must be before the start of delivery, by at most 30 days',
      );
    return;
  }
  const stray = offsets.findIndex((at) => at <= 0n || at >= periodMs);
  if (stray >= 0)
    outside(`offsets.${names[stray]}`, `must lie inside the period of ${periodMs} ms`);
  const [close, clear] = offsets;
  const hasReveal = hasTrait(mechanism, 'sealsBids');
  if (hasReveal && (clear as bigint) - (close as bigint) < 4n)
    outside('offsets.clear', `must leave at least 4 ms after ${names[0]} to reveal bids`);
}

/** Phases of one bidding round in order, and all bidding rounds inside the period. */
function checkBiddingRounds({ offsets, params, periodMs }: MarketConfig): void {
  const [commit, reveal, choose, match, every] = offsets as readonly [
    bigint,
    bigint,
    bigint,
    bigint,
    bigint,
  ];
  // A quarter of the reveal and of the signing tells an outage (consensus 5a.6).
  for (const [name, at, least] of [
    ['commit', commit, 0n],
    ['reveal', reveal, 1n],
    ['choose', choose, reveal + 4n],
    ['match', match, choose + 1n],
    ['every', every, match + 4n],
  ] as const)
    if (at < least) outside(`offsets.${name}`, `must be at least ${least} ms`);
  if (commit + BigInt(params.biddingRounds) * every >= periodMs)
    outside('offsets.every', `all bidding rounds must fit into the period of ${periodMs} ms`);
  const [num = '', den = ''] = params.cepBeta.split('/');
  const isCount = (text: string): boolean => /^[1-9][0-9]{0,3}$/.test(text);
  if (!isCount(num) || !isCount(den))
    outside('cepBeta', 'expected a fraction of whole numbers, such as "10/9"');
  if (params.cDown > params.cUp) outside('cDown', 'must not exceed cUp');
  // A seller's lock is energy x retail: with bounds off a pair could be dearer.
  if (params.penalty && !params.bounds) outside('bounds', 'must be on when penalty is on');
}

/** Corrections wait for disputes, and what they read stays for correctionDays (settlement 3.5). */
function checkDisputes({ params }: MarketConfig): void {
  const settled = params.readingDeadlineMs + MIN_RECEIPT_MS;
  const receipt = params.receiptMs > settled ? params.receiptMs : settled;
  if (receipt + params.disputeMs > BigInt(params.correctionDays) * CHAIN_DAY_MS)
    outside('disputeMs', 'receipt and dispute times together must not exceed correctionDays');
}

function checkModules({ mechanism, params }: MarketConfig): void {
  // Without balancing nobody would pay the grid for what a home used.
  if (!params.balancing) outside('balancing', 'cannot be switched off');
  if (hasTrait(mechanism, 'paysByContract')) {
    if (params.payment !== 'contract')
      outside('payment', 'must be "contract" in a market with mechanism call');
    // A shortfall would be charged twice (settlement 4.3).
    for (const name of ['credit', 'penalty'] as const)
      if (params[name]) outside(name, 'cannot be used with payment "contract"');
    return;
  }
  if (params.payment !== 'delivered') outside('payment', 'must be "delivered" in this market');
  if (params.penalty && !params.credit) outside('penalty', 'requires the module credit');
  // A seller's lock covers a penalty at the highest price it can trade at (settlement 2.4).
  if (params.penalty && !params.bounds) outside('penalty', 'requires the module bounds');
  // Pairs of an auction are checked; the game has one price for all of them at once.
  if (params.pricing === 'internal' && params.security)
    outside('security', 'cannot be used with pricing "internal"');
  const steps = (params.retail - params.feedIn) / params.tick;
  if (params.pricing === 'internal' && steps > MAX_PRICE_STEPS)
    outside(
      'tick',
      `too small: more than ${MAX_PRICE_STEPS} price steps between feedIn and retail`,
    );
}

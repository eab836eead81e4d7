// What a statement says of its community, from a node or from the genesis file: both in one form,
// so that they can be compared.
import { toHex } from '../../../core/src/bytes.js';
import { MONEY_MORE, printMinimal } from '../../../core/src/decimal.js';
import { accountIdOf, printAccount } from '../../../core/src/ids.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import type { ClockOrigin } from '../../../core/src/time.js';
import { trustedGenesis } from '../../../light/src/start.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { KnownGenesis } from './check.js';
import type { Community, Tariff } from './form.js';

/** A chain that runs faster than life has days of its own. */
const aheadMs = ({ wallStartMs, chainStartMs, rate }: ClockOrigin): string =>
  rate === 1 ? String(wallStartMs - chainStartMs) : '0';

interface Grid {
  readonly id: string;
  readonly periodMs: bigint;
  readonly retail: bigint;
  readonly feedIn: bigint;
}

const tariffOf = ({ id, periodMs, retail, feedIn }: Grid, priceDecimals: number): Tariff => ({
  ...{ id, periodMs: String(periodMs) },
  ...{ retail: printMinimal(retail, priceDecimals), feedIn: printMinimal(feedIn, priceDecimals) },
});

type Told = Pick<KnownGenesis, 'community' | 'markets'>;

/** By the time of day: none of its prices is the price of a bill. */
const isVaried = ({ tariffs }: { readonly tariffs?: unknown }): boolean =>
  Array.isArray(tariffs) && tariffs.length > 0;

/** A `sharing` market has no grid prices, and its members get bills instead. */
const hasStatements = ({ mechanism }: { readonly mechanism: string }): boolean =>
  !hasTrait(mechanism, 'publishesBooks');

/** As a node tells it. */
export function toldBy(parameters: ResultOf<'chain_parameters'>): Told {
  const { name, chainId, money, clock } = parameters;
  const markets = parameters.markets.filter(hasStatements);
  const priceDecimals = Number(money.priceDecimals);
  const { wallStartMs, chainStartMs, rate } = clock;
  const times = { wallStartMs: BigInt(wallStartMs), chainStartMs: BigInt(chainStartMs) };
  const community: Community = {
    ...{ name, chainId, currency: money.currency },
    moneyDecimals: String(priceDecimals + MONEY_MORE),
    aheadMs: aheadMs({ ...times, rate: Number(rate) }),
  };
  const told = markets.map(({ since, params }) => since !== undefined || isVaried(params));
  const grids = markets.map(({ id, periodMs, params }) => ({
    ...{ id, periodMs: BigInt(periodMs) },
    retail: BigInt(params.retail as string),
    feedIn: BigInt(params.feedIn as string),
  }));
  const varied = { retail: '', feedIn: '' };
  return {
    community,
    markets: grids.map((grid, i) => ({
      ...tariffOf(grid, priceDecimals),
      ...(told[i] === true && varied),
    })),
  };
}

export const listCentres = ({ chainId, centres }: Genesis): readonly string[] =>
  centres.map(({ publicKey }) => printAccount(accountIdOf(chainId, publicKey)));

/** Of the genesis file that its reader has; `now`: chain ms. */
export function knownGenesis(genesis: Genesis, now: bigint): KnownGenesis {
  const { name, chainId, currency, priceDecimals, time, validators, consensus } = genesis;
  const community: Community = {
    ...{ name, chainId: toHex(chainId), currency, aheadMs: aheadMs(genesis) },
    moneyDecimals: String(priceDecimals + MONEY_MORE),
  };
  const keys = validators.map(({ publicKey }) => publicKey);
  return {
    ...{ chainId, now, community, trustingPeriodMs: consensus.trustingPeriodMs },
    paysByContract: new Map(
      genesis.markets.map(({ id, params }) => [id, params.payment === 'contract']),
    ),
    centres: listCentres(genesis),
    isWhole: supports(genesis.format, 'keepsTotals'),
    genesis: trustedGenesis({ chainId, time, validators: keys }),
    markets: genesis.markets
      .filter(hasStatements)
      .map(({ id, periodMs, params: { retail, feedIn } }) =>
        tariffOf({ id, periodMs, retail, feedIn }, priceDecimals),
      ),
  };
}

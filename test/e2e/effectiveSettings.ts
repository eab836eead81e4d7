// The settings that are in effect on a chain, as its node reports them: after all votes, and with
// every default filled in. Two chains with equal settings treat their households alike.
import { present } from '../../core/src/assert.js';
import { printMinimal } from '../../core/src/decimal.js';
import { decimalsOf, MARKET_PARAMS, PARAM_NAMES } from '../../core/src/markets.js';
import { configOf } from '../../client/src/marketConfig.js';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';

/** By names such as `layout`, `consensus.noticeDays` and `market.params.anonymous`. */
export type EffectiveSettings = Readonly<Record<string, string>>;

const printValue = (value: unknown): string =>
  typeof value === 'object'
    ? JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? `${part}` : part))
    : String(value);

const addPrefix = (prefix: string, values: object): [string, string][] =>
  Object.entries(values).map(([name, value]) => [`${prefix}${name}`, printValue(value)]);

/** The market, by default the first, counts with the newest parameters that were approved. */
export async function fetchEffectiveSettings(
  client: Pick<RpcClient, 'call'>,
  marketId?: string,
): Promise<EffectiveSettings> {
  const chain = await client.call('chain_parameters', {});
  const { markets, notice } = await client.call('market_list', {});
  const { centreDays, nodeDays } = await client.call('chain_retention', {});
  const { checkpointMinutes } = await client.call('chain_confirmation', {});
  const listed = present(
    markets.find(({ id }) => marketId === undefined || id === marketId),
    'the chain has that market',
  );
  const { mechanism, periodMs, offsets, params } = configOf({
    ...listed,
    params: listed.terms?.at(-1)?.params ?? listed.params,
  });
  // As decimal texts, prices compare equal between chains with different decimals.
  const printed = PARAM_NAMES.map((name) => {
    const decimals = decimalsOf(MARKET_PARAMS[name], Number(chain.money.priceDecimals));
    const value = params[name];
    return [name, decimals === undefined ? value : printMinimal(value as bigint, decimals)];
  });
  const { version, demo, layout = 'tree' } = chain;
  return Object.fromEntries([
    ...addPrefix('', { version, demo, layout }),
    ...addPrefix('clock.', chain.clock),
    ...addPrefix('money.', chain.money),
    ...addPrefix('consensus.', {
      ...chain.consensus,
      checkpointMinutes,
      centreRetentionDays: centreDays,
      nodeRetentionDays: nodeDays,
      noticeDays: notice?.days ?? 0,
    }),
    ...addPrefix('market.', { mechanism, periodMs, offsets }),
    ...addPrefix('market.params.', Object.fromEntries(printed)),
  ]);
}

export const listDifferingSettings = (one: EffectiveSettings, other: EffectiveSettings): string[] =>
  Object.keys({ ...one, ...other }).filter((name) => one[name] !== other[name]);

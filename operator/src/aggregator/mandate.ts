// `busbar aggregator grant|revoke|show`: a household's mandate, from and to the words of a command.
import type { ChainMs, WattHour } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount, type AccountId } from '../../../core/src/ids.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { BodyOf } from '../../../core/src/tx.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { energyIn, pointed, priceIn, wholeOf } from '../arguments.js';
import { ENERGY_DECIMALS } from '../connection/client.js';
import { type Actor, chainNow } from '../signing/submit.js';
import { addGivenName } from '../givenNames.js';

export interface GrantOptions {
  readonly energy: string;
  readonly sellFrom?: string;
  readonly buyUpTo?: string;
  readonly days: string;
}

const MAX_DAYS = 3660n;

export const REVOCATION: BodyOf<'mandate'> = {
  market: '',
  aggregator: undefined,
  sellFrom: undefined,
  buyUpTo: undefined,
  energyWh: 0n as WattHour,
  untilMs: 0n as ChainMs,
};

export const fetchMandate = ({ client, account }: Actor): Promise<ResultOf<'account_mandate'>> =>
  client.call('account_mandate', { account: printAccount(account) });

/** Throws USAGE, AMOUNT_GRAMMAR, WRONG_MECHANISM. */
export async function createMandate(
  actor: Actor,
  aggregator: AccountId,
  options: GrantOptions,
): Promise<BodyOf<'mandate'>> {
  const { sellFrom, buyUpTo } = options;
  if (sellFrom === undefined && buyUpTo === undefined)
    throw new ProtocolError(
      'USAGE',
      'give --sell-from, --buy-up-to or both: a side without a price is forbidden',
    );
  const days = wholeOf(options.days, 'days');
  if (days < 1n || days > MAX_DAYS)
    throw new ProtocolError('USAGE', `--days: expected 1 to ${MAX_DAYS}`);
  const readPrice = (text: string | undefined, name: string) =>
    text === undefined ? undefined : priceIn(pointed(text), actor.scale, name);
  const limits = {
    aggregator,
    energyWh: energyIn(pointed(options.energy)),
    sellFrom: readPrice(sellFrom, 'sell-from'),
    buyUpTo: readPrice(buyUpTo, 'buy-up-to'),
  };
  if (equalBytes(limits.aggregator, actor.account))
    throw new ProtocolError('USAGE', "this is your own account: name the aggregator's");
  const { market } = await fetchMandate(actor);
  if (market === null)
    throw new ProtocolError(
      'WRONG_MECHANISM',
      'a mandate needs rules version 6, and a meter in a call, two-round, uniform or ' +
        'continuous market',
    );
  return {
    ...limits,
    market,
    untilMs: ((await chainNow(actor)) + days * BigInt(DAY_MS)) as ChainMs,
  };
}

export function describeMandate(
  { scale }: Actor,
  { mandate }: ResultOf<'account_mandate'>,
): string {
  if (mandate === null) return 'No aggregator may bid for this household.';
  const { aggregator, market, energyWh, sellFrom, buyUpTo, untilMs } = mandate;
  const formatPrice = (text: string): string => printMinimal(BigInt(text), scale.price);
  const sides = [
    ...(sellFrom === null ? [] : [`sell from ${formatPrice(sellFrom)}`]),
    ...(buyUpTo === null ? [] : [`buy up to ${formatPrice(buyUpTo)}`]),
  ];
  const energy = printMinimal(BigInt(energyWh), ENERGY_DECIMALS);
  const until = new Date(Number(untilMs));
  const end = Number.isNaN(until.getTime()) ? 'revoked' : until.toISOString().slice(0, 10);
  const allowed = sides.join(' and ') || 'not trade';
  return (
    `${addGivenName(aggregator)} may ${allowed} in ${market}, ` +
    `at most ${energy} kWh a period, until ${end}.`
  );
}

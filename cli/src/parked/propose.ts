// `busbar parked retry|unwind`: picks the range of parked periods and proposes the vote
// (consensus 5b.6, 5b.7).
import { largest, least, type PeriodIndex } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { periodIn } from '../../../operator/src/arguments.js';
import { confirmProposal, openNode, printUnsent, propose } from '../governance/proposal.js';
import type { SubmitOptions } from '../../../operator/src/signing/submit.js';
import { fetchParked, type Parked } from './list.js';

export interface RemedyOptions extends SubmitOptions {
  readonly period?: string;
  readonly expire?: boolean;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

/** Throws NOT_PARKED, USAGE. */
function findOnlyMarket({ periods, markets }: Parked): string {
  const [first, second] = markets;
  if (first !== undefined && second === undefined) return first.market;
  if (periods.length === 0)
    throw new ProtocolError(
      'NOT_PARKED',
      'no period is parked, so there is nothing to retry or unwind',
    );
  if (first === undefined)
    throw new ProtocolError(
      'USAGE',
      'only the boundary step "expire" is parked: use busbar parked retry --expire',
    );
  const names = markets.map(({ market }) => market).join(', ');
  throw new ProtocolError('USAGE', `several markets have parked periods: name one of ${names}`);
}

export async function proposeRemedy(
  { kind }: { readonly kind: 'retry' | 'unwind' },
  named: string | undefined,
  options: RemedyOptions,
): Promise<void> {
  if (options.expire === true && named !== undefined)
    throw new ProtocolError('USAGE', 'give a market or --expire, not both');
  const only = options.period === undefined ? undefined : periodIn(options.period);
  const actor = await openNode(options);
  if (named !== undefined) {
    const ids = (await actor.client.call('market_list', {})).markets.map(({ id }) => id);
    if (!ids.includes(named))
      throw new ProtocolError(
        'UNKNOWN_MARKET',
        `there is no market ${named}; the chain has ${ids.join(', ')}`,
      );
  }
  const parked = await fetchParked(actor.client);
  const market = options.expire === true ? '' : (named ?? findOnlyMarket(parked));
  const periods = parked.periods
    .filter((one) => one.market === market)
    .map(({ period }) => BigInt(period) as PeriodIndex)
    .filter((period) => only === undefined || period === only);
  if (periods.length === 0) {
    const subject = market === '' ? 'the step expire' : `market ${market}`;
    const which = only === undefined ? 'no parked period' : `no parked period ${only}`;
    throw new ProtocolError('NOT_PARKED', `${subject} has ${which}; busbar parked lists them`);
  }
  const firstPeriod = periods.reduce((a, b) => least(a, b));
  const lastPeriod = periods.reduce((a, b) => largest(a, b));
  const about = { firstPeriod: `${firstPeriod}`, lastPeriod: `${lastPeriod}` };
  if (options.dryRun === true) return printUnsent({ kind, market, ...about }, options);
  if (kind === 'unwind' && !actor.parameters.demo)
    await confirmProposal(
      `The unpaid trades of the parked periods ${firstPeriod} to ${lastPeriod} of ${market} will ` +
        'be cancelled, and their energy billed at grid prices. This cannot be undone.',
      options,
    );
  await propose(actor, { kind, body: { market, firstPeriod, lastPeriod }, about }, options);
}

// What a refusal with WRONG_PHASE says to people: which phase the period is in, and when the one
// that the transaction needs opens. The times are those of the chain.
import type { TxKind } from '../../../core/src/tx.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';

export type PeriodView = ResultOf<'market_period'>;

/** Phase in which a kind of transaction is taken; the others have none of that kind. */
const PHASES: { readonly [kind in TxKind]?: string } = {
  sealBid: 'declare',
  revealBid: 'reveal',
  order: 'orders',
  reduce: 'orders',
  adjust: 'adjust',
  activate: 'activate',
  forecast: 'forecast',
  flex: 'flex',
  choose: 'choose',
  sign: 'sign',
  list: 'listing',
  listWithSource: 'listing',
  ballot: 'review',
  confirmListing: 'confirm',
};

export interface PhaseQuestion {
  readonly kind: TxKind;
  readonly body: {
    readonly market: string;
    readonly period?: bigint;
    readonly biddingRound?: number;
  };
}

export const timeOf = (chainMs: string): string => new Date(Number(chainMs)).toISOString();

export function phaseText(view: PeriodView, { kind, body }: PhaseQuestion): string {
  const wanted = PHASES[kind];
  const { market, period, phase: current, time } = view;
  const now = `period ${period} of ${market} is in phase ${current} at ${timeOf(time)}`;
  const { biddingRound = 1 } = body;
  const window = view.phases.find(
    (phase) => phase.name === wanted && Number(phase.biddingRound ?? 1) === biddingRound,
  );
  const rounds = view.phases.filter((phase) => phase.name === wanted).length;
  if (window === undefined)
    return rounds > 1 ? `${now}; it has only ${rounds} bidding rounds: use an earlier one` : now;
  const { name, start, end } = window;
  if (BigInt(time) < BigInt(start)) return `${now}; phase ${name} opens at ${timeOf(start)}`;
  if (BigInt(time) >= BigInt(end))
    return `${now}; phase ${name} closed at ${timeOf(end)}: use a later period`;
  return (
    `${now}; phase ${name} ends at ${timeOf(end)}, but the previous step has not finished yet: ` +
    'try again'
  );
}

/** undefined: the transaction names no period, or the node does not tell. */
export async function askPhase(client: RpcClient, tx: PhaseQuestion): Promise<string | undefined> {
  const { market, period } = tx.body;
  if (market === '' || period === undefined) return undefined;
  try {
    return phaseText(await client.call('market_period', { market, period: `${period}` }), tx);
  } catch {
    return undefined;
  }
}

// Open proposals as data for the console, and this node's vote on them (consensus 8.5).
import { z } from 'zod';
import { printAccount } from '../../../core/src/ids.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { type Difference, listDifferences } from '../../../state/src/changes/differences.js';
import { idOf } from '../../../operator/src/arguments.js';
import { configOf, type MarketView } from '../../../client/src/marketConfig.js';
import type { Office } from '../register/office.js';
import { MARKET_CHANGES } from './signingPolicy.js';
import { explainProposal } from './proposalDetails.js';
import { type Actor, type NewTx, submitTx } from '../../../operator/src/signing/submit.js';
import {
  type ChangeView,
  changesOf,
  changeThatIs,
} from '../../../operator/src/governance/changeList.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { fetchWallMs } from './retention.js';

export interface OpenVote {
  readonly id: string;
  readonly kind: string;
  /** What the kind, the market and the differences do not say. */
  readonly details: Explanation | undefined;
  readonly market: string;
  /** When new parameters or a closing take effect, chain ms. */
  readonly fromMs: number | undefined;
  /** Empty for a new market, and for other kinds than `terms`. */
  readonly differences: readonly Difference[];
  readonly proposer: string;
  readonly untilMs: number;
  readonly approvals: readonly string[];
  readonly objections: readonly string[];
  /** The approvals that it still needs. */
  readonly missing: number;
  readonly ownVote: 'for' | 'against' | undefined;
  /** Where the centre can vote: `nowhere` if it is no validator. */
  readonly place: 'console' | 'terminal' | 'nowhere';
}

export const VOTE = z.strictObject({ id: z.string().regex(/^[0-9a-f]{64}$/), isFor: z.boolean() });

type Markets = ResultOf<'market_list'>['markets'];

function describeEffect({ kind, body }: ChangeView, markets: Markets, priceDecimals: number) {
  const market = String(body.market ?? '');
  const listed = markets.find(({ id }) => id === market);
  const proposed = kind === 'terms' ? (body.config as unknown as MarketView) : undefined;
  const { periodMs } = proposed ?? listed ?? {};
  if (periodMs === undefined || body.period === undefined)
    return { market, fromMs: undefined, differences: [] };
  const fromMs = Number(body.period) * Number(periodMs);
  if (proposed === undefined || listed === undefined) return { market, fromMs, differences: [] };
  const { params } = listed.terms.findLast(({ from }) => Number(from) < fromMs) ?? listed;
  const before = configOf({ ...listed, params });
  return {
    market,
    fromMs,
    differences: listDifferences(before, configOf(proposed), priceDecimals),
  };
}

export async function listOpenVotes(
  office: Pick<Office, 'client' | 'openCentre'>,
): Promise<OpenVote[]> {
  const changes = await changesOf(office.client, { open: true });
  if (changes.length === 0) return [];
  const { account, scale, parameters } = await office.openCentre();
  const { markets } = await office.client.call('market_list', {});
  const { chainId, money } = parameters;
  const nowMs = await fetchWallMs(office.client);
  const chain = { chainId, nowMs, currency: money.currency, priceDecimals: scale.price };
  const isOwn = (voter: ChangeView['proposer']): boolean => voter.account === printAccount(account);
  const formatName = (who: ChangeView['proposer']): string => who.name ?? who.account;
  return changes.map((change) => {
    const { id, kind, votes } = change;
    const own = votes.find(isOwn);
    const place = MARKET_CHANGES.some((one) => one === kind) ? 'console' : 'terminal';
    return {
      id,
      kind,
      details: explainProposal(change, chain),
      ...describeEffect(change, markets, scale.price),
      proposer: formatName(change.proposer),
      untilMs: Number(change.until),
      approvals: votes.filter(({ yes }) => yes).map(formatName),
      objections: votes.filter(({ yes }) => !yes).map(formatName),
      missing: Number(change.missing),
      ownVote: own && (own.yes ? 'for' : 'against'),
      place: own !== undefined || change.silent.some(isOwn) ? place : 'nowhere',
    };
  });
}

/** `id` may be the first digits. Throws USAGE, UNKNOWN_CHANGE, NOT_ALLOWED. */
export async function createVote({ client, account }: Actor, id: string, isFor: boolean) {
  const change = changeThatIs(await changesOf(client, { open: true }), id);
  const { validators } = await client.call('chain_validators', {});
  if (!validators.some((validator) => validator.id === printAccount(account))) {
    const names = validators.map(({ name }) => name).join(', ');
    throw new ExplainedError('NOT_ALLOWED', explain('errors.votes.notValidator', { names }));
  }
  const tx: NewTx<'approve'> = {
    kind: 'approve',
    body: { market: '', change: idOf(change.id), yes: isFor },
    about: { vote: isFor ? 'for' : 'against', change: change.id, about: change.about },
  };
  return { change, tx };
}

/** Returns once the vote is final. The console's actor refuses other changes than of markets. */
export async function castVote(actor: Actor, id: string, isFor: boolean): Promise<void> {
  await submitTx(actor, (await createVote(actor, id, isFor)).tx, { wait: true });
}

// Open proposals as data for the console, and the centre's vote on them (consensus 8.5).
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { differencesOf } from '../../../state/src/changes/differences.js';
import { idOf } from '../../../operator/src/arguments.js';
import { configOf } from '../../../operator/src/participant/marketConfig.js';
import type { MarketView } from '../../../operator/src/participant/marketNow.js';
import type { Office } from '../register/office.js';
import { MARKET_CHANGES } from './signingPolicy.js';
import { type Actor, type NewTx, submitTx } from '../../../operator/src/signing/submit.js';
import {
  type ChangeView,
  changesOf,
  changeThatIs,
} from '../../../operator/src/governance/changeList.js';

export interface Difference {
  /** The parameter, as a genesis file names it. */
  readonly name: string;
  readonly before: string;
  readonly after: string;
}

export interface OpenVote {
  readonly id: string;
  readonly kind: string;
  /** The node's own description, in English. */
  readonly about: string;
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

export const listDifferences = (
  before: MarketConfig,
  after: MarketConfig,
  priceDecimals: number,
): Difference[] =>
  differencesOf(before, after, priceDecimals).map((text) => {
    const [, name = '', was = '', is = ''] = /^(\S+) (.*) -> (.*)$/s.exec(text) ?? [];
    return { name, before: was, after: is };
  });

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
  const { params } = listed.terms?.findLast(({ from }) => Number(from) < fromMs) ?? listed;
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
  const { account, scale } = await office.openCentre();
  const { markets } = await office.client.call('market_list', {});
  const isOwn = (voter: ChangeView['proposer']): boolean => voter.account === printAccount(account);
  const formatName = (who: ChangeView['proposer']): string => who.name ?? who.account;
  return changes.map((change) => {
    const { id, kind, about, votes } = change;
    const own = votes.find(isOwn);
    const place = MARKET_CHANGES.some((one) => one === kind) ? 'console' : 'terminal';
    return {
      id,
      kind,
      about,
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
    const why = `this key does not belong to a validator; the validators are ${names}`;
    throw new ProtocolError('NOT_ALLOWED', why);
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

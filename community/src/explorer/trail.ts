// The trail of a trade: what two households sent for one delivery period and what the chain made of
// it, from their bids to the payment. It is the same for every mechanism.
import { ignorePruned } from '../../../core/src/errors.js';
import { pagesOf } from '../../../operator/src/connection/allPages.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { createPartyFinder, type FindParty, type Party } from './parties.js';
import type { ChainSource } from './source.js';
import { describeTrades, type Event, isMatch } from './trades.js';
import { formatFields, summariseTransaction, type TransactionSummary } from './transactions.js';

type Sent = ResultOf<'market_transactions'>['transactions'][number];
type Placed = ResultOf<'account_period'>['entries'][number] & Event;

const SHOWN_KINDS = ['trade', 'deal', 'entry', 'settlement', 'shared', 'refused'];

export interface TrailParams {
  readonly market: string;
  readonly period: string;
  readonly account: string;
  /** By default, the counterparty of the account's largest trade. */
  readonly other?: string | undefined;
}

export interface TrailEvent {
  readonly kind: string;
  readonly party: Party;
  readonly fields: Readonly<Record<string, string>>;
}

/** One transaction or step of the chain. */
export interface TrailStep {
  readonly id: string;
  readonly height: bigint;
  readonly timeMs: number;
  /** Null unless one of the two sent it, or it was sent for them. */
  readonly transaction: TransactionSummary | null;
  readonly events: readonly TrailEvent[];
}

async function fetchRecords({ client }: ChainSource, { market, period, account }: TrailParams) {
  const asked = { market, period, account };
  const pages = await pagesOf((more) => client.call('account_period', { ...asked, ...more }));
  // A pruned node has kept the events, but not the transactions.
  const sent = await pagesOf((more) =>
    client.call('market_transactions', { ...asked, ...more }),
  ).catch(ignorePruned);
  const events = pages.flatMap(({ entries }) => entries).reverse();
  return {
    events: events
      .filter(({ kind }) => SHOWN_KINDS.includes(kind))
      .map((event): Placed => ({ ...event, account })),
    sent: sent?.flatMap(({ transactions }) => transactions),
  };
}

/** Matches that never became contracts come last. */
function findLargestPartner(events: readonly Event[]): string | undefined {
  const bySize = [...events].sort(
    (a, b) => Number(b.fields.energyWh ?? 0) - Number(a.fields.energyWh ?? 0),
  );
  const firm = bySize.find(({ kind, fields }) => kind === 'trade' || fields.state === 'ACTIVE');
  return (firm ?? bySize.find(isMatch))?.fields.counterparty?.toString();
}

/** Leaves out what belongs to their trades with third parties. */
function selectPair(pair: readonly string[], all: { events: Placed[]; sent: readonly Sent[] }) {
  const isInPair = (account: unknown): boolean => pair.includes(String(account));
  const isForeign = ({ kind, fields }: Event): boolean =>
    (kind === 'trade' || kind === 'deal' || fields.type === 'energy') &&
    !isInPair(fields.counterparty);
  const isForeignListing = ({ body }: Sent): boolean =>
    body.seller !== undefined && !(isInPair(body.seller) && isInPair(body.buyer));
  const foreignIds = new Set<unknown>([
    ...all.sent.filter(isForeignListing).map(({ id }) => id),
    ...all.events.filter(isForeign).flatMap(({ fields }) => fields.contract ?? []),
  ]);
  const isForeignTx = ({ id, body }: Sent): boolean => {
    const named = [body.listing ?? body.contract ?? body.contracts ?? id].flat();
    return named.every((one) => foreignIds.has(one));
  };
  const dropped = new Set(all.sent.filter(isForeignTx).map(({ id }) => id));
  return {
    sent: all.sent.filter(({ id }) => !dropped.has(id)),
    events: all.events.filter((event) => !isForeign(event) && !dropped.has(event.cause)),
  };
}

async function listSteps(
  lookUp: Pick<ChainSource, 'client'> & { readonly findParty: FindParty },
  { events, sent }: { readonly events: readonly Placed[]; readonly sent: readonly Sent[] },
): Promise<TrailStep[]> {
  const causes = new Map<string, { height: string; time: string; receipt: string; tx?: Sent }>();
  for (const { cause, height, time, place } of events)
    causes.set(cause, { height, time, receipt: place.split(':')[1] ?? '0' });
  for (const tx of sent) causes.set(tx.id, { ...tx, tx });
  const inOrder = [...causes].sort(
    ([, a], [, b]) => Number(a.height) - Number(b.height) || Number(a.receipt) - Number(b.receipt),
  );
  const steps: TrailStep[] = [];
  for (const [id, { height, time, tx }] of inOrder) {
    const own: TrailEvent[] = [];
    for (const { kind, account, fields } of events.filter(({ cause }) => cause === id))
      own.push({ kind, party: await lookUp.findParty(account), fields: formatFields(fields) });
    const transaction = tx ? await summariseTransaction(lookUp, tx, tx.code) : null;
    steps.push({ id, height: BigInt(height), timeMs: Number(time), transaction, events: own });
  }
  return steps;
}

/** What the households received from each other for energy. */
const sumPaid = (events: readonly Event[]): bigint =>
  events
    .filter(({ kind, fields }) => kind === 'entry' && fields.type === 'energy')
    .map(({ fields }) => BigInt(fields.available ?? 0) + BigInt(fields.locked ?? 0))
    .reduce((sum, change) => (change > 0n ? sum + change : sum), 0n);

/** Throws NOT_FOUND for an unknown market. */
export async function describeTrail(source: ChainSource, params: TrailParams) {
  const { client } = source;
  const findParty = createPartyFinder(source);
  const own = await fetchRecords(source, params);
  const other = params.other ?? findLargestPartner(own.events);
  const isPair = other !== undefined && other !== params.account;
  const both = isPair ? [own, await fetchRecords(source, { ...params, account: other })] : [own];
  const all = {
    events: both.flatMap(({ events }) => events),
    sent: both.flatMap(({ sent }) => sent ?? []),
  };
  const shown = isPair ? selectPair([params.account, other], all) : all;
  const matches = own.events.filter(isMatch);
  const isOfPair = ({ fields }: Event): boolean => fields.counterparty === other;
  const { markets } = await client.call('market_list', {});
  const periodMs = Number(markets.find(({ id }) => id === params.market)?.periodMs);
  return {
    startMs: Number(params.period) * periodMs,
    periodMs,
    party: await findParty(params.account),
    trades: (await describeTrades(findParty, matches.filter(isOfPair))).trades,
    /** The account's trades with other households in this period. */
    others: await describeTrades(
      findParty,
      matches.filter((one) => !isOfPair(one)),
    ),
    paid: sumPaid(shown.events),
    steps: await listSteps({ client, findParty }, shown),
    lacksBids: both.some(({ sent }) => sent === undefined),
  };
}

// The details of a proposal for a page. The node's own description, `about`, is only in English.
import { ACCOUNT_ID_BYTES, type AccountId, printAccount } from '../../../core/src/ids.js';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import type { ChangeKind } from '../../../core/src/changes.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { decodeHeader, headerHash } from '../../../core/src/header.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { ChangeView } from '../../../operator/src/governance/changeList.js';
import { explainRetention } from './retention.js';

interface ChainFacts {
  readonly chainId: string;
  readonly currency: string;
  readonly priceDecimals: number;
  readonly nowMs: number;
}

/** Parts of bodies as JSON carries them: bytes in hex, and large integers as text. */
type Branch = Readonly<Record<'id' | 'from' | 'to' | 'capacityW', string>>;
type Checkpoint = { readonly header: string; readonly nextSet: readonly unknown[] };

const readFields = <Name extends string>({ body }: ChangeView, ...names: Name[]) =>
  Object.fromEntries(names.map((name) => [name, String(body[name])])) as Record<Name, string>;

/** Every validator has voted or is silent; another account is shown by its id. */
function findName({ proposer, votes, silent }: ChangeView, id: unknown): string {
  // A proposal's body has accounts in hex.
  const bytes = fromHex(String(id), ACCOUNT_ID_BYTES);
  const account = bytes === undefined ? String(id) : printAccount(bytes as AccountId);
  return [proposer, ...votes, ...silent].find((one) => one.account === account)?.name ?? account;
}

function explainJoin(change: ChangeView): Explanation {
  const { creditOf } = change.body;
  const who = { ...readFields(change, 'name', 'organisation'), account: change.proposer.account };
  return creditOf
    ? explain('errors.proposal.joinWithCredit', { ...who, creditOf: String(creditOf) })
    : explain('errors.proposal.join', who);
}

function explainPromotion({ body }: ChangeView): Explanation {
  const { accounts, names } = body as unknown as Record<'accounts' | 'names', readonly string[]>;
  const nodes = accounts.map((account, i) => `${names[i]} (${account})`).join(', ');
  return explain('errors.proposal.promote', { nodes });
}

function explainFeeder({ body }: ChangeView): Explanation {
  const branches = (body.lines as unknown as readonly Branch[]).map(({ id, from, to, capacityW }) =>
    explain('errors.proposal.branch', { id, from, to, capacityW }),
  );
  return explain('errors.proposal.feeder', { branches });
}

/** Validators compare the trusted header with what the other community tells them. */
function explainPeer({ body }: ChangeView, chainId: string): Explanation {
  const chain = String(body.peerChain);
  if (chain === chainId) return explain('errors.proposal.peerIsLocal');
  const checkpoint = body.checkpoint as unknown as Checkpoint | null | undefined;
  if (!checkpoint) return explain('errors.proposal.peerKeepsHeader', { chain });
  const header = fromHex(checkpoint.header) ?? new Uint8Array();
  return explain('errors.proposal.peerWithHeader', {
    chain,
    height: String(decodeHeader(header)?.height),
    hash: toHex(headerHash(header)),
    count: checkpoint.nextSet.length,
  });
}

function explainTie(change: ChangeView, chain: ChainFacts): Explanation {
  const formatAmount = (name: string, decimals: number): string =>
    printMinimal(BigInt(String(change.body[name])), decimals);
  return explain('errors.proposal.tie', {
    ...readFields(change, 'market', 'tie', 'peerMarket'),
    exportKw: formatAmount('exportW', 3),
    importKw: formatAmount('importW', 3),
    fee: formatAmount('fee', chain.priceDecimals),
    limit: formatAmount('limit', chain.priceDecimals + 3),
    currency: chain.currency,
    peer: explainPeer(change, chain.chainId),
  });
}

function explainParked(change: ChangeView): Explanation {
  const { market, firstPeriod, lastPeriod } = readFields(
    change,
    'market',
    'firstPeriod',
    'lastPeriod',
  );
  if (market === '') return explain('errors.proposal.parkedExpiry');
  const periods = firstPeriod === lastPeriod ? firstPeriod : `${firstPeriod}–${lastPeriod}`;
  return explain('errors.proposal.parked', { market, periods });
}

type Explainer = (change: ChangeView, chain: ChainFacts) => Explanation;

/** Undefined where a page's title says everything. */
const EXPLAINERS: Readonly<Record<ChangeKind, Explainer | undefined>> = {
  upgrade: (change) => explain('errors.proposal.upgrade', readFields(change, 'version', 'height')),
  join: explainJoin,
  promote: explainPromotion,
  leave: (change) =>
    explain('errors.proposal.leave', {
      name: findName(change, change.body.validator),
      allowSmall: change.body.allowSmall === true,
      reason: String(change.body.reason),
    }),
  newKey: (change) =>
    explain('errors.proposal.newKey', { name: findName(change, change.proposer.account) }),
  replace: (change) =>
    explain('errors.proposal.replace', {
      ...readFields(change, 'name', 'account'),
      old: findName(change, change.body.validator),
    }),
  handOver: (change) =>
    explain('errors.proposal.handOver', {
      ...readFields(change, 'name', 'publicKey'),
      old: findName(change, change.body.from),
      takesSeat: change.body.takesSeat === true,
      hasGrid: Boolean(change.body.gridKey),
    }),
  reinstate: (change) =>
    explain('errors.proposal.reinstate', { name: findName(change, change.body.centre) }),
  appoint: (change) => explain('errors.proposal.appoint', readFields(change, 'role', 'publicKey')),
  election: (change) =>
    Number(change.body.hours) === 0
      ? explain('errors.proposal.electionEnds')
      : explain('errors.proposal.election', readFields(change, 'hours', 'minKwh')),
  countersigning: (change) =>
    Number(change.body.minutes) === 0
      ? explain('errors.proposal.countersigningEnds')
      : explain('errors.proposal.countersigning', readFields(change, 'minutes')),
  lendCredit: (change) =>
    explain('errors.proposal.lendCredit', {
      name: findName(change, change.body.machine),
      household: findName(change, change.body.household),
    }),
  feeder: explainFeeder,
  layout: undefined,
  retention: ({ body }, { nowMs }) =>
    explainRetention(
      { centreDays: Number(body.centreDays), nodeDays: Number(body.nodeDays) },
      nowMs,
    ),
  terms({ body }) {
    const { mechanism } = body.config as unknown as { readonly mechanism: string };
    return explain('errors.proposal.terms', { mechanism });
  },
  closeMarket: undefined,
  withdrawTerms: undefined,
  leastNotice: ({ body }) => explain('errors.proposal.leastNotice', { days: Number(body.days) }),
  retry: explainParked,
  unwind: explainParked,
  tie: explainTie,
  closeTie: (change) => explain('errors.proposal.closeTie', readFields(change, 'market', 'tie')),
  writeOffTie: (change) =>
    explain('errors.proposal.writeOffTie', readFields(change, 'market', 'tie')),
};

export const explainProposal = (change: ChangeView, chain: ChainFacts): Explanation | undefined =>
  EXPLAINERS[change.kind as ChangeKind]?.(change, chain);

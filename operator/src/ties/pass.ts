// One pass of the relay for one end of a tie: it reads both ends, and sends this end what is due
// (ties 3, 5). Nothing is remembered from one pass to the next.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { keyText } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { findDeadline, type HeaderUpdate, type PeerProof } from '../../../core/src/ties.js';
import { TIE_LOCKS, TIE_SALES } from '../../../state/src/ties/tables.js';
import { marketOf } from '../participant/marketNow.js';
import {
  type End,
  fetchContracts,
  fetchOffers,
  fetchRoom,
  nameRegion,
  type OpenContract,
} from './ends.js';
import type { Message, Outbox } from './outbox.js';
import { pairOffers, reserve, type Side } from './pairing.js';
import { fetchForkEvidence, fetchLeaves, fetchNextHeader, type Trusted } from './proofs.js';

const DAY_MS = 86_400_000n;

export interface Pass {
  /** The end that gets the transactions. */
  readonly own: End;
  readonly peer: End;
  readonly nowMs: bigint;
  /** The other chain's newest final block, and the rules version of its next one. */
  readonly peerTip: { readonly height: bigint; readonly timeMs: bigint; readonly version: number };
  readonly outbox: Outbox;
}

/** What each claim says of the other end. */
const CLAIMS = {
  tieAccept: { table: TIE_LOCKS, isPresent: true },
  tieCommit: { table: TIE_SALES, isPresent: true },
  tieRefund: { table: TIE_SALES, isPresent: false },
  tieReceipt: { table: TIE_LOCKS, isPresent: false },
} as const;

interface Claim extends OpenContract {
  readonly kind: keyof typeof CLAIMS;
}

type Contracts = Record<'locks' | 'sales' | 'peerLocks' | 'peerSales', readonly OpenContract[]>;

function listWithout(all: readonly OpenContract[], others: readonly OpenContract[]) {
  const ids = new Set(others.map(({ id }) => keyText(id)));
  return all.filter(({ id }) => !ids.has(keyText(id)));
}

/** Acceptances come first, because only they have a deadline. */
function listClaims({ own, peer, nowMs, peerTip }: Pass, open: Contracts): Claim[] {
  const provenMs = own.tie.trusted === null ? nowMs : peerTip.timeMs;
  const isLive = ({ contract }: OpenContract): boolean => nowMs < findDeadline(contract);
  const isOver = (one: OpenContract): boolean =>
    !isLive(one) && provenMs >= findDeadline(one.contract);
  const unaccepted = listWithout(open.locks, open.peerSales);
  // A frozen end could never commit what this one accepts.
  const canAccept = own.tie.status === 'open' && peer.tie.status !== 'frozen';
  const steps = [
    {
      kind: 'tieAccept',
      due: canAccept ? listWithout(open.peerLocks, open.sales).filter(isLive) : [],
    },
    { kind: 'tieCommit', due: listWithout(open.locks, unaccepted) },
    { kind: 'tieRefund', due: unaccepted.filter(isOver) },
    { kind: 'tieReceipt', due: listWithout(open.sales, open.peerLocks).filter(isOver) },
  ] as const;
  return steps.flatMap(({ kind, due }) => due.map((one) => ({ kind, ...one })));
}

function createMessage({ market }: End, claim: Claim, proof: PeerProof | undefined): Message {
  const { kind, id, contract } = claim;
  const { period, tie } = contract;
  return kind === 'tieAccept'
    ? { kind, body: { market, period, contract, proof }, untilMs: findDeadline(contract) }
    : { kind, body: { market, period, tie, contract: id, proof } };
}

async function sendHeader({ own, outbox }: Pass, update: HeaderUpdate): Promise<void> {
  const body = { market: own.market, tie: own.tie.tie, update };
  await outbox.submit([outbox.sign({ kind: 'tieHeader', body })]);
}

/** Whether the end needs a header even without a proof: to pause, or to keep its trust. */
function needsHeader({ own, peerTip }: Pass, trusted: Trusted): boolean {
  const { version, consensus } = own.parameters;
  if (peerTip.version > Math.max(Number(version), Number(trusted.version))) return true;
  const ageMs = peerTip.timeMs - BigInt(trusted.time);
  return ageMs >= DAY_MS || 3n * ageMs >= BigInt(consensus.trustingPeriodMs ?? 0);
}

/** Sends claims with proofs under the other chain's newest header, or first a header alone. */
async function sendProofs(pass: Pass, trusted: Trusted, claims: readonly Claim[]): Promise<void> {
  const { own, peer, peerTip, outbox } = pass;
  if (claims.length === 0 && !needsHeader(pass, trusted)) return;
  const { height } = peerTip;
  const next =
    height > BigInt(trusted.height) ? await fetchNextHeader(peer, trusted, height) : undefined;
  if (next !== undefined) {
    const { header, update } = next;
    const isKnown = header.version <= Number(own.parameters.version);
    if (!isKnown && header.version <= Number(trusted.version)) return;
    if (!isKnown || header.height < height || claims.length === 0) return sendHeader(pass, update);
  }
  const wanted = claims.map(({ kind, id }) => ({ table: CLAIMS[kind].table, id }));
  const leaves = await fetchLeaves(peer, wanted, height);
  // The lists may be newer than the header; the next pass takes what the leaves do not show yet.
  const txs = claims.flatMap((claim, index) => {
    const leaf = leaves[index];
    if (leaf === undefined || (leaf.value !== null) !== CLAIMS[claim.kind].isPresent) return [];
    const proof = { height, update: next?.update, proof: leaf.proof };
    return [outbox.sign(createMessage(own, claim, proof))];
  });
  const maxBytes = Number(own.parameters.consensus.maxTxBytes);
  if (next !== undefined && txs.some(({ bytes }) => bytes.length > maxBytes))
    return sendHeader(pass, next.update);
  await outbox.submit(txs);
}

/** Locks this region's purchases. A buyer whose lock is refused leaves its seller to the next. */
async function sendLocks({ own, peer, nowMs, outbox }: Pass, open: Contracts): Promise<void> {
  const period = (nowMs / BigInt(marketOf(own, own.market).periodMs) + 1n) as PeriodIndex;
  const bids = await fetchOffers(own, 'buy', period);
  if (bids.length === 0) return;
  // These are read after the acceptances, so a new acceptance counts twice rather than not at all.
  const asks = await fetchOffers(peer, 'sell', period);
  if (asks.length === 0) return;
  const [ownRoom, peerRoom] = await Promise.all([
    fetchRoom(own, 'buy', period),
    fetchRoom(peer, 'sell', period),
  ]);
  const underWay = listWithout(open.locks, open.peerSales)
    .map(({ contract }) => contract)
    .filter((contract) => findDeadline(contract) > nowMs);
  let sellers = reserve({ offers: asks, ...peerRoom }, underWay, 'sell');
  let buyers: Side = { offers: bids, ...ownRoom };
  const { consensus, clock } = peer.parameters;
  const acceptedMs = nowMs + BigInt(consensus.minBlockMs ?? 0) * BigInt(clock.rate);
  const at = { market: own.market, period, tie: own.tie.tie };
  for (;;) {
    const pairs = pairOffers(sellers, buyers, acceptedMs).slice(0, outbox.room);
    if (pairs.length === 0) return;
    const txs = pairs.map(({ buy, sell, energyWh, signature }) => {
      const body = { ...at, energyWh, buyerKey: buy.key, sell, signature };
      return outbox.sign({ kind: 'tieLock', body, untilMs: findDeadline({ sell, buy }) });
    });
    const isTaken = await outbox.submit(txs);
    const taken = pairs.filter((_, index) => isTaken[index]);
    const refused = new Set(pairs.filter((_, index) => !isTaken[index]).map(({ buy }) => buy));
    const offers = buyers.offers.filter(({ quote }) => !refused.has(quote));
    sellers = reserve(sellers, taken, 'sell');
    buyers = reserve({ ...buyers, offers }, taken, 'buy');
  }
}

export async function runPass(pass: Pass): Promise<void> {
  const { own, peer, peerTip, outbox } = pass;
  const { trusted, status } = own.tie;
  if (status === 'frozen') return;
  if (trusted !== null) {
    if (peerTip.height < BigInt(trusted.height))
      throw new ProtocolError(
        'NOT_READY',
        `the node of ${nameRegion(peer)} is behind block ${trusted.height}, which the tie trusts`,
      );
    const evidence = await fetchForkEvidence(peer, trusted);
    if (evidence !== undefined) return sendHeader(pass, evidence);
  }
  const [locks, sales, peerLocks, peerSales] = await Promise.all([
    fetchContracts(own, 'buy'),
    fetchContracts(own, 'sell'),
    fetchContracts(peer, 'buy'),
    fetchContracts(peer, 'sell'),
  ]);
  const open = { locks, sales, peerLocks, peerSales };
  const claims = listClaims(pass, open).slice(0, outbox.room);
  if (trusted !== null) await sendProofs(pass, trusted, claims);
  else await outbox.submit(claims.map((one) => outbox.sign(createMessage(own, one, undefined))));
  // An end that refuses headers or proofs cannot finish a contract, so nothing is locked for it.
  const hasLostTrust = [own, peer].some((end) => isTrustExpired(end, pass.nowMs));
  if (status === 'open' && peer.tie.status === 'open' && !hasLostTrust) await sendLocks(pass, open);
}

const isTrustExpired = ({ tie, parameters }: End, nowMs: bigint): boolean =>
  tie.trusted !== null &&
  nowMs - BigInt(tie.trusted.time) >= BigInt(parameters.consensus.trustingPeriodMs ?? 0);

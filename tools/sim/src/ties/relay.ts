// The messages of a relay: what an honest one owes an end, and what a careless one sends instead.
import { least } from '../../../../core/src/amount.js';
import type { Hash } from '../../../../core/src/hash.js';
import type { HeaderUpdate, PeerProof } from '../../../../core/src/ties.js';
import { proveValue } from '../../../../state/src/sheets/prove.js';
import { TIE_LOCKS, TIE_SALES } from '../../../../state/src/ties/tables.js';
import type { Sealed } from './chain.js';
import { drawQuote, findNextPeriod, signQuote } from './households.js';
import { isLocked, isSold, sumTiedWh } from './judge.js';
import {
  createMessage,
  type Deal,
  drawAmount,
  type End,
  isLocal,
  type Message,
  nameEnd,
  type Offer,
  readClient,
  type Scene,
} from './scene.js';

export type Step = 'tieAccept' | 'tieCommit' | 'tieRefund' | 'tieReceipt';

export const isBuyersStep = (step: Step): boolean => step === 'tieCommit' || step === 'tieRefund';

export const findTrustedHeight = (end: End): bigint =>
  readClient(end)?.headers.at(-1)?.height ?? 1n;

/** A header of the other chain, for this end. */
export const createUpdate = (end: End, sealed: Sealed): HeaderUpdate =>
  end.peer.region.site.chain.createUpdate(sealed, findTrustedHeight(end));

export const createHeaderMessage = (end: End, update: HeaderUpdate): Message =>
  createMessage(end.region.site.relay, 'tieHeader', { ...nameEnd(end), update });

/** The leaf of the other end that a step proves. */
export function locateLeaf(end: End, step: Step, contract: Hash) {
  const table = isBuyersStep(step) ? TIE_SALES : TIE_LOCKS;
  return { kind: table.kind, key: table.keyBytes({ tie: end.peer.account, contract }) };
}

export function prove(
  end: End,
  { kind, key }: ReturnType<typeof locateLeaf>,
  sealed = end.peer.region.site.chain.tip,
): PeerProof | undefined {
  if (isLocal(end)) return undefined;
  const { height } = sealed.head;
  const update = height > findTrustedHeight(end) ? createUpdate(end, sealed) : undefined;
  return { height, update, proof: proveValue(sealed, kind, key) };
}

export interface Task {
  readonly step: Step;
  readonly deal: Pick<Deal, 'id' | 'contract'>;
}

export function createStepMessage(
  end: End,
  { step, deal }: Task,
  proof = prove(end, locateLeaf(end, step, deal.id)),
): Message {
  const { contract, id } = deal;
  const { relay } = end.region.site;
  const common = { market: end.region.at.market, period: contract.period, proof };
  return step === 'tieAccept'
    ? createMessage(relay, step, { ...common, contract })
    : createMessage(relay, step, { ...common, tie: end.tie, contract: id });
}

/** The steps that are due at an end. */
export function listTasks({ nowMs }: Scene, end: End): Task[] {
  const peerMs = isLocal(end) ? nowMs : end.peer.region.site.chain.tip.head.time;
  const tasks: Task[] = [];
  for (const deal of end.purchases.filter(isLocked))
    if (deal.sale === 'accepted') tasks.push({ step: 'tieCommit', deal });
    else if (peerMs >= deal.deadlineMs) tasks.push({ step: 'tieRefund', deal });
  for (const deal of end.peer.purchases)
    if (isLocked(deal)) {
      if (!isSold(deal) && nowMs <= deal.deadlineMs) tasks.push({ step: 'tieAccept', deal });
    } else if (deal.sale === 'accepted' && peerMs >= deal.deadlineMs)
      tasks.push({ step: 'tieReceipt', deal });
  return tasks;
}

const computeRestWh = ({ home, side, period, quote }: Offer): bigint =>
  quote.energyWh - sumTiedWh(home, side, period);

/** Pairs two offers without regard to price, capacity or limit; the rules have to mind those. */
export function drawLock(scene: Scene, end: End): Message | undefined {
  const { random } = scene;
  const period = findNextPeriod(scene);
  const isCareless = random.chance(0.15);
  const [buy, sell] = (['buy', 'sell'] as const).map((side) =>
    random
      .shuffle((side === 'buy' ? end : end.peer).offers)
      .filter((one) => one.period === period && one.quote.deadlineMs >= scene.nowMs)
      .find((one) => isCareless || (one.side === side && computeRestWh(one) > 0n)),
  );
  if (buy === undefined || sell === undefined) return undefined;
  const restWh = isCareless ? buy.quote.energyWh : least(computeRestWh(buy), computeRestWh(sell));
  const energyWh = random.chance(0.3) ? restWh : drawAmount(scene, 0, Number(restWh / 2n));
  // A relay can invent a seller, and a seller can sign a quote that it never offered.
  const other = random.pick([drawQuote(scene, 'sell'), { ...sell.quote, price: 79n }]);
  const quote = random.chance(0.1) ? other : sell.quote;
  const isSigned = quote !== sell.quote ? random.chance(0.7) : isCareless;
  const signature = isSigned
    ? signQuote(end.peer, { period, side: 'sell' }, quote)
    : sell.signature;
  const sender = random.chance(0.03) ? buy.home.key : end.region.site.relay;
  return createMessage(sender, 'tieLock', {
    ...nameEnd(end),
    period,
    energyWh,
    buyerKey: buy.quote.key,
    sell: quote,
    signature,
  });
}

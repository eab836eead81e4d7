// What a hostile relay makes up, and what a chain signs that keeps a second history.
import { encode } from '../../../../core/src/codec/codec.js';
import { type Hash, sha256 } from '../../../../core/src/hash.js';
import { encodeHeader, type Header, headerHash } from '../../../../core/src/header.js';
import { listRoot } from '../../../../core/src/merkle.js';
import { contractField, type HeaderUpdate, type TieContract } from '../../../../core/src/ties.js';
import {
  beaconListRoot,
  quorumOf,
  setListRoot,
  setRootOf,
} from '../../../../core/src/validators.js';
import { computeStateRoot } from '../../../../state/src/sheets/prove.js';
import { updateOf, updateTree } from '../../../../state/src/tree/tree.js';
import type { Plain, Sealed, SimChain, Validators } from './chain.js';
import { drawKey, drawQuote, findNextPeriod } from './households.js';
import { createDeal, isLocked, nameParties } from './judge.js';
import {
  createHeaderMessage,
  createStepMessage,
  createUpdate,
  findTrustedHeight,
  isBuyersStep,
  locateLeaf,
  prove,
  type Task,
} from './relay.js';
import { drawAmount, type End, type Message, PERIOD_MS, type Scene, UNITS } from './scene.js';

const computeSetRoot = (set: Validators): Hash => setRootOf(setListRoot(set), beaconListRoot(set));

/** A header that could follow the newest one, and that no block has. */
export function inventHeader(
  chain: SimChain,
  { tree = chain.tip.tree, set = chain.tip.nextSet }: Partial<Sealed>,
  change: Partial<Plain<Header>> = {},
): Sealed {
  const { tip } = chain;
  const head = {
    ...tip.head,
    height: tip.head.height + 1n,
    time: tip.head.time + 1n,
    parentHash: tip.hash,
    round: 7,
    stateRoot: computeStateRoot(tree),
    historyRoot: listRoot(chain.history.map(({ hash }) => hash)),
    setRoot: computeSetRoot(set),
    nextSetRoot: computeSetRoot(set),
    ...change,
  } as Header;
  const header = encodeHeader(head);
  return { header, head, hash: headerHash(header), tree, set, nextSet: set };
}

/** An update that no end may accept. */
export function forgeHeader(scene: Scene, end: End): Message {
  const { random } = scene;
  const { chain } = end.peer.region.site;
  const strangers = chain.tip.nextSet.map((one) => ({ ...one, publicKey: drawKey(scene) }));
  const invented = inventHeader(chain, {}, random.chance(0.3) ? { version: 7 } : {});
  const real = () => createUpdate(end, chain.tip);
  const signBy = (sealed: Sealed, signers?: number): HeaderUpdate => ({
    ...createUpdate(end, invented),
    certificate: chain.certify(sealed, signers),
  });
  const forgeries: Record<string, () => HeaderUpdate> = {
    'too few signatures': () => signBy(invented, quorumOf(invented.set.length) - 1),
    'signatures of strangers': () => signBy({ ...invented, set: strangers }),
    'certificate of another header': () => signBy(chain.tip),
    'set of strangers': () => createUpdate(end, inventHeader(chain, { set: strangers })),
    'wrong set': () => createUpdate(end, { ...invented, set: strangers }),
    'wrong next set': () => ({ ...real(), nextSet: strangers }),
    'wrong history path': () => ({ ...real(), path: [...real().path, chain.id] }),
    'wrong ancestor': () => ({ ...real(), ancestor: sha256(chain.id) }),
    'header of another chain': () => {
      const other = end.region.site.chain;
      const sealed = inventHeader(chain, {}, { chainId: other.id });
      return { ...createUpdate(end, sealed), certificate: other.certify(sealed) };
    },
    'header from the future': () =>
      createUpdate(end, inventHeader(chain, {}, { time: scene.nowMs + PERIOD_MS })),
  };
  const [forgery, forge] = random.pick(Object.entries(forgeries));
  return { ...createHeaderMessage(end, forge()), forgery };
}

function alterContract(scene: Scene, contract: TieContract): TieContract {
  const { sell, buy } = contract;
  return scene.random.pick<Plain<TieContract>>([
    { ...contract, energyWh: contract.energyWh + 1n },
    { ...contract, sequence: contract.sequence + 1000n },
    { ...contract, buy: { ...buy, price: sell.price - 1n } },
    { ...contract, sell: { ...sell, price: sell.price - 1n } },
    { ...contract, units: { ...UNITS, currency: 'CNY' } },
    { ...contract, sellerChain: sha256(contract.sellerChain) },
    { ...contract, buyerChain: sha256(contract.buyerChain) },
    { ...contract, sellerMarket: 'elsewhere' },
    { ...contract, buyerMarket: 'elsewhere' },
  ]) as TieContract;
}

/** The state of the other chain, changed so that it proves each of the steps. */
function inventState(end: End, tasks: readonly Task[]): Sealed['tree'] {
  const writes = tasks.map(({ step, deal }) => {
    const isPresent = step === 'tieAccept' || step === 'tieCommit';
    const value = isPresent ? encode(contractField, deal.contract) : undefined;
    return updateOf({ ...locateLeaf(end, step, deal.id), value });
  });
  return updateTree(end.peer.region.site.chain.tip.tree, writes);
}

/** Any step for any contract, due or not, with a proof that is true, stale, foreign or invented. */
export function forgeStep(scene: Scene, end: End): Message | undefined {
  const { random, coverage } = scene;
  const step = random.pick(['tieAccept', 'tieCommit', 'tieRefund', 'tieReceipt'] as const);
  const deals = random.shuffle((isBuyersStep(step) ? end : end.peer).purchases);
  const deal =
    deals.find((one) => (step === 'tieReceipt' ? one.sale === 'accepted' : isLocked(one))) ??
    deals[0];
  if (deal === undefined) return undefined;
  const task = { step, deal };
  const { chain } = end.peer.region.site;
  const leaf = locateLeaf(end, step, deal.id);
  const send = (...how: [leaf: typeof leaf, sealed?: Sealed]) =>
    createStepMessage(end, task, prove(end, ...how));
  const invent = (change = {}) => inventHeader(chain, { tree: inventState(end, [task]) }, change);
  const forgeries: Record<string, () => Message> = {
    'step out of turn': () => send(leaf),
    'stale proof': () => send(leaf, chain.history[Number(findTrustedHeight(end)) - 1]),
    'old proof': () => send(leaf, random.pick(chain.history)),
    'proof of another contract': () => send(locateLeaf(end, step, sha256(deal.id))),
    "proof of another end's leaf": () => send(locateLeaf(end.peer, step, deal.id)),
    'proof under unknown rules': () => send(leaf, invent({ version: 7 })),
    'proof under an uncertified header': () => {
      const sealed = invent();
      const proof = prove(end, leaf, sealed);
      const update = { ...createUpdate(end, sealed), certificate: chain.certify(sealed, 1) };
      return createStepMessage(end, task, proof && { ...proof, update });
    },
    'altered contract': () => {
      const altered = { id: deal.id, contract: alterContract(scene, deal.contract) };
      return createStepMessage(end, { step, deal: altered });
    },
    'wrong period': () => {
      const message = send(leaf);
      return { ...message, body: { ...message.body, period: deal.contract.period + 1n } };
    },
  };
  const [name, forge] = random.pick(Object.entries(forgeries));
  coverage.count(`forged: ${name}`);
  return forge();
}

/** Locks that nobody paid for, on this end's offers to sell; some have impossible terms. */
function inventLocks(scene: Scene, end: End): Task[] {
  const period = findNextPeriod(scene);
  const offers = end.offers.filter((one) => one.period === period && one.side === 'sell');
  return [...offers, ...offers].map(({ quote: sell }, index) => {
    const sound = {
      ...nameParties(end.peer),
      sequence: BigInt(index),
      period,
      sell,
      energyWh: drawAmount(scene, 1, Number(sell.energyWh)),
      buy: drawQuote(scene, 'buy'),
    } as TieContract;
    const deal = createDeal(scene.random.chance(0.6) ? alterContract(scene, sound) : sound);
    end.peer.purchases.push(deal);
    return { step: 'tieAccept', deal };
  });
}

/** The other chain signs a header whose state says whatever profits it, and proves that here. */
export function signSecondHistory(scene: Scene, end: End): Message[] {
  const { site } = end.peer.region;
  const tasks: Task[] = [
    ...inventLocks(scene, end),
    ...end.purchases
      .filter(isLocked)
      .map((deal): Task => ({ step: deal.sale === 'none' ? 'tieCommit' : 'tieRefund', deal })),
  ];
  const fork = inventHeader(site.chain, { tree: inventState(end, tasks) });
  site.fork = fork;
  scene.coverage.count('second history');
  return tasks.map((task) =>
    createStepMessage(end, task, prove(end, locateLeaf(end, task.step, task.deal.id), fork)),
  );
}

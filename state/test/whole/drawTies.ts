// Generators for ties: between two markets of the chain, and to the chain of peerChain.ts. The
// relay holds some locks back until their period is settled or has expired.
import { type ChainMs, least, type PeriodIndex } from '../../../core/src/amount.js';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import {
  computeContractId,
  findDeadline,
  type TIE_BODIES,
  type TieContract,
  type TieQuote,
  type TieSide,
} from '../../../core/src/ties.js';
import { marketOf } from '../../src/chain.js';
import { CLOSED, PERIODS } from '../../src/schema.js';
import { type End, findEnd, findStatus, isLocal, listUnits } from '../../src/ties/ends.js';
import { computeRestWh } from '../../src/ties/offers.js';
import {
  TIE_KEYS,
  TIE_LOCKS,
  TIE_OFFERS,
  TIE_POSITIONS,
  TIE_SALES,
  TIES,
} from '../../src/ties/tables.js';
import { listOpenProposals, pickProposer } from './drawGovernance.js';
import { createProver, drawCheckpoint, drawUpdate, PEER_CHAIN, type Prove } from './peerChain.js';
import type { Body, Draft, Generator, Generators, Scene } from './scene.js';

const SIGNATURE = new Uint8Array(64);
/** Keeps a history with hundreds of homes as fast as one without ties. */
const MAX_OFFERS_PER_BLOCK = 6;

const listEnds = (scene: Scene): readonly End[] =>
  scene.world.entries(TIES).flatMap(({ value }) => findEnd(scene, value) ?? []);

const nameEnd = ({ tie: { market, tie } }: End) => ({ market, tie });

const findOtherEnd = (scene: Scene, { tie }: End): End | undefined =>
  findEnd(scene, { market: tie.peerMarket, tie: tie.tie });

const listContracts = ({ world }: Scene, table: typeof TIE_LOCKS, end: End | undefined) =>
  (end ? world.entries(table, keyText(end.id)) : []).map(({ key, value }) => ({
    id: key.contract,
    contract: value,
  }));

/** The next delivery period of an end; undefined once its market has closed. */
function findDelivery({ chain, timeMs }: Scene, { tie }: End) {
  const periodMs = marketOf(chain, tie.market)?.periodMs ?? 1n;
  const period = (timeMs / periodMs + 1n) as PeriodIndex;
  const config = marketOf(chain, tie.market, period);
  return config && { config, period, startMs: (period * periodMs) as ChainMs };
}

type Delivery = NonNullable<ReturnType<typeof findDelivery>>;

/** Ends that take contracts, and now and then one that has to refuse them. */
const listDeliveries = (scene: Scene): readonly (readonly [End, Delivery])[] =>
  listEnds(scene).flatMap((end) => {
    const isWanted = findStatus(scene, end) === 'open' || scene.random.chance(0.05);
    const delivery = isWanted ? findDelivery(scene, end) : undefined;
    return delivery ? [[end, delivery] as const] : [];
  });

/** Offers of one side with energy left. */
function listOffers(scene: Scene, end: End, side: TieSide) {
  const { world } = scene;
  const delivery = findDelivery(scene, end);
  if (delivery === undefined) return [];
  return world.entries(TIE_OFFERS, `${delivery.startMs}`).flatMap(({ key, value }) => {
    if (!equalBytes(key.tie, end.id) || value.side !== side) return [];
    const party = { market: end.tie.market, period: delivery.period, account: value.account };
    const restWh = computeRestWh(value, world.get(TIE_POSITIONS, party));
    return restWh > 0n ? [{ quote: value.quote, restWh }] : [];
  });
}

const drawShare = ({ random }: Scene, restWh: bigint): bigint =>
  random.chance(0.6) ? restWh : random.amount(1n, restWh);

/** A quote of the other chain that matches one of this chain. */
function drawCounterQuote(scene: Scene, own: TieQuote, side: TieSide): TieQuote {
  const { random } = scene;
  const price =
    side === 'sell'
      ? random.amount(0n, own.price)
      : own.price + random.magnitude(0n, random.chance(0.03) ? 10n ** 15n : own.price * 3n);
  return { ...own, key: random.bytes(32), price } as TieQuote;
}

/** The other chain's decision follows from the id, so that it never changes. */
const isAcceptedByPeer = (id: Hash): boolean => (id[0] ?? 0) % 5 !== 0;

function drawPeerLocks(scene: Scene, end: End): readonly TieContract[] {
  const delivery = findDelivery(scene, end);
  if (delivery === undefined) return [];
  const { own, peer } = end;
  return scene.random.some(listOffers(scene, end, 'sell'), 0.4).map(
    ({ quote, restWh }) =>
      ({
        tie: end.tie.tie,
        sellerChain: own.chainId,
        sellerMarket: own.market,
        buyerChain: peer.chainId,
        buyerMarket: peer.market,
        sequence: BigInt(scene.memory.serial++),
        period: delivery.period,
        units: listUnits(scene.chain, delivery.config),
        energyWh: drawShare(scene, restWh),
        sell: quote,
        buy: drawCounterQuote(scene, quote, 'buy'),
      }) as TieContract,
  );
}

/** What the relay sees of the other end. */
interface OtherEnd {
  readonly locks: readonly TieContract[];
  readonly isAccepted: (id: Hash) => boolean;
  readonly prove: Prove;
}

function createOtherEnd(scene: Scene, end: End): OtherEnd {
  if (isLocal(end)) {
    const other = findOtherEnd(scene, end);
    return {
      locks: listContracts(scene, TIE_LOCKS, other).map(({ contract }) => contract),
      isAccepted: (contract) =>
        !!other && !!scene.world.get(TIE_SALES, { tie: other.id, contract }),
      prove: () => undefined,
    };
  }
  const locks = drawPeerLocks(scene, end);
  let prove: Prove | undefined;
  const listSales = () =>
    listContracts(scene, TIE_LOCKS, end).flatMap((one) =>
      isAcceptedByPeer(one.id) ? [one.contract] : [],
    );
  return {
    locks,
    isAccepted: isAcceptedByPeer,
    prove(table, id) {
      prove ??= createProver(scene, end, { locks, sales: listSales() });
      return prove(table, id);
    },
  };
}

/** All proofs of one block and end stand under one header. */
const OTHER_ENDS = new WeakMap<Scene, Map<string, OtherEnd>>();

function viewOtherEnd(scene: Scene, end: End): OtherEnd {
  const known = OTHER_ENDS.get(scene) ?? new Map<string, OtherEnd>();
  const other = known.get(keyText(end.id)) ?? createOtherEnd(scene, end);
  OTHER_ENDS.set(scene, known.set(keyText(end.id), other));
  return other;
}

type Peer = Pick<Body<'tie'>, 'tie' | 'peerChain' | 'peerMarket'>;

function drawProposal(scene: Scene, config: MarketConfig, peer: Peer): Draft<'tie'> {
  const { random, chain } = scene;
  const { hourlyCost, style } = scene.memory.setup;
  const drawWatts = (): bigint => random.pick([style.watts / 3n, style.watts, style.watts]);
  const body = {
    market: config.id,
    tie: peer.tie,
    peerChain: peer.peerChain,
    peerMarket: peer.peerMarket,
    units: listUnits(chain, config),
    exportW: drawWatts(),
    importW: drawWatts(),
    fee: random.pick([0n, 1n, style.retail / 10n]),
    limit: random.chance(0.75) ? hourlyCost * 500n : scene.drawMoney(),
    checkpoint: equalBytes(peer.peerChain, PEER_CHAIN) ? drawCheckpoint(scene) : undefined,
  };
  return [pickProposer(scene), body];
}

function drawNewTie(scene: Scene): readonly Draft<'tie'>[] {
  const { random, chain } = scene;
  return random.one(scene.markets).flatMap((own) => {
    const [other] = random.one(
      scene.markets.filter(({ id, periodMs }) => id !== own.id && periodMs === own.periodMs),
    );
    if (other === undefined || random.chance(0.5)) {
      const tie = random.pick(['east', 'west']);
      return [drawProposal(scene, own, { tie, peerChain: PEER_CHAIN, peerMarket: 'far' })];
    }
    const both = { tie: [own.id, other.id].sort().join('-'), peerChain: chain.chainId };
    return [
      drawProposal(scene, own, { ...both, peerMarket: other.id }),
      drawProposal(scene, other, { ...both, peerMarket: own.id }),
    ];
  });
}

const tie: Generator<'tie'> = {
  // Below 0.5, some seeds would never send it; `hasTies` decides instead.
  rate: 0.5,
  draw(scene) {
    const { random, memory } = scene;
    const isVoting = listOpenProposals(scene)
      .slice(-2)
      .some(({ value }) => value.kind === 'tie');
    if (!memory.hasTies || (isVoting && random.chance(0.9))) return [];
    const ends = listEnds(scene);
    if (random.chance(ends.length < 3 ? 0.5 : 0.01)) return drawNewTie(scene);
    return random.one(ends).flatMap((end) => {
      const config = marketOf(scene.chain, end.tie.market);
      const isChanged = random.chance(findStatus(scene, end) === 'open' ? 0.02 : 0.2);
      return config && isChanged ? [drawProposal(scene, config, end.tie)] : [];
    });
  },
};

const tieOffer: Generator<'tieOffer'> = {
  rate: 0.5,
  draw: (scene) =>
    listDeliveries(scene).flatMap(([end, { config, period, startMs }]) => {
      const { random, world, timeMs } = scene;
      const homes = scene.listHomes(config.id).filter(({ id: account }) => {
        const hasOffer = world.get(TIE_KEYS, { startMs, tie: end.id, account }) !== undefined;
        return random.chance(hasOffer ? 0.02 : 0.15);
      });
      return homes.slice(0, MAX_OFFERS_PER_BLOCK).map((home) => {
        const side = scene.pickSide(home);
        const fee = side === 'buy' ? end.tie.fee : 0n;
        const quote = {
          key: random.bytes(32),
          energyWh: scene.drawEnergy(home, config, side),
          price: least(scene.drawPrice(config, side), config.params.retail - fee),
          deadlineMs: random.chance(0.85) ? startMs : random.amount(timeMs, startMs),
        };
        return [home.id, { ...nameEnd(end), period, side, quote, signature: SIGNATURE }] as const;
      });
    }),
};

const tieLock: Generator<'tieLock'> = {
  rate: 0.6,
  draw: (scene) =>
    listDeliveries(scene).flatMap(([end, { period }]) =>
      scene.random.some(listOffers(scene, end, 'buy'), 0.6).flatMap((buy) => {
        const other = isLocal(end) ? findOtherEnd(scene, end) : undefined;
        const sellers = other
          ? listOffers(scene, other, 'sell').filter(({ quote }) => quote.price <= buy.quote.price)
          : [{ ...buy, quote: drawCounterQuote(scene, buy.quote, 'sell') }];
        return scene.random.one(sellers).map(({ quote: sell, restWh }) => {
          const energyWh = drawShare(scene, least(buy.restWh, restWh));
          const terms = { period, energyWh, buyerKey: buy.quote.key, sell, signature: SIGNATURE };
          return [scene.pickCentre(), { ...nameEnd(end), ...terms }] as const;
        });
      }),
    ),
};

const tieAccept: Generator<'tieAccept'> = {
  rate: 0.8,
  draw: (scene) =>
    listDeliveries(scene).flatMap(([end]) => {
      const { locks, prove } = viewOtherEnd(scene, end);
      return locks.flatMap((contract) => {
        const id = computeContractId(contract);
        const isKnown = scene.world.get(TIE_SALES, { tie: end.id, contract: id }) !== undefined;
        if ((isKnown || findDeadline(contract) <= scene.timeMs) && scene.random.chance(0.98))
          return [];
        const body = { market: end.tie.market, period: contract.period, contract };
        return [[scene.pickCentre(), { ...body, proof: prove(TIE_LOCKS, id) }] as const];
      });
    }),
};

/** The relay keeps a third of the decisions until settlement, and some of those until expiry. */
function isHeldBack({ world, random }: Scene, id: Hash, contract: TieContract): boolean {
  const key = { market: contract.buyerMarket, period: contract.period };
  const isOpen = world.get(PERIODS, key) !== undefined;
  const lot = (id[1] ?? 0) % 6;
  const waits = (lot <= 1 && isOpen) || (lot === 0 && world.get(CLOSED, key) !== undefined);
  return waits && random.chance(0.99);
}

const createDecider = (isCommit: boolean): Generator<'tieCommit' | 'tieRefund'> => ({
  rate: 0.5,
  finishes: true,
  draw: (scene) =>
    listEnds(scene).flatMap((end) =>
      listContracts(scene, TIE_LOCKS, end).flatMap(({ id, contract }) => {
        if (isHeldBack(scene, id, contract)) return [];
        const { isAccepted, prove } = viewOtherEnd(scene, end);
        const isDue = isCommit || findDeadline(contract) <= scene.timeMs;
        const isTrue = isDue && isAccepted(id) === isCommit && findStatus(scene, end) !== 'frozen';
        if (!isTrue && scene.random.chance(0.97)) return [];
        const body = { ...nameEnd(end), period: contract.period, contract: id };
        return [[scene.pickCentre(), { ...body, proof: prove(TIE_SALES, id) }] as const];
      }),
    ),
});

const tieReceipt: Generator<'tieReceipt'> = {
  rate: 0.2,
  draw: (scene) =>
    listEnds(scene).flatMap((end) =>
      scene.random.some(listContracts(scene, TIE_SALES, end), 0.5).map(({ id, contract }) => {
        const proof = viewOtherEnd(scene, end).prove(TIE_LOCKS, id);
        const body = { ...nameEnd(end), period: contract.period, contract: id, proof };
        return [scene.pickCentre(), body] as const;
      }),
    ),
};

export const TIE_GENERATORS: Generators<keyof typeof TIE_BODIES> = {
  tie,
  tieOffer,
  tieLock,
  tieAccept,
  tieReceipt,
  tieCommit: createDecider(true),
  tieRefund: createDecider(false),
  closeTie: {
    rate: 0.01,
    draw: (scene) =>
      scene.random.one(listEnds(scene)).map((end) => [pickProposer(scene), nameEnd(end)]),
  },
  writeOffTie: {
    rate: 0.05,
    draw: (scene) =>
      scene.random
        .one(listEnds(scene).filter((end) => findStatus(scene, end) !== 'open'))
        .map((end) => [pickProposer(scene), nameEnd(end)]),
  },
  tieHeader: {
    rate: 0.04,
    draw: (scene) =>
      scene.random.one(listEnds(scene).filter((end) => !isLocal(end))).map((end) => {
        const { random, chain } = scene;
        const version = chain.version + (random.chance(0.1) ? 1 : 0);
        const { update } = drawUpdate(scene, end, { version, isFork: random.chance(0.1) });
        return [scene.pickCentre(), { ...nameEnd(end), update }];
      }),
  },
};

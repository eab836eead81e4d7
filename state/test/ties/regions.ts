// Regions in one process for tests of ties: chains whose headers their validator signs, and the
// transactions that households and a relay send.
import assert from 'node:assert/strict';
import type { ChainMs, Money, PeriodIndex, Price, WattHour } from '../../../core/src/amount.js';
import type { Block, Receipt } from '../../../core/src/block.js';
import { keyText } from '../../../core/src/bytes.js';
import { type Hash, ZERO_HASH } from '../../../core/src/hash.js';
import { inclusionPath } from '../../../core/src/merkle.js';
import {
  computeTieAccount,
  encodeQuote,
  type HeaderUpdate,
  type PeerProof,
  type TieSide,
} from '../../../core/src/ties.js';
import type { BodyOf, Tx } from '../../../core/src/tx.js';
import { beaconListRoot } from '../../../core/src/validators.js';
import {
  encodeCertificate,
  PRECOMMIT,
  packCertificate,
  voteBytes,
} from '../../../core/src/vote.js';
import { validatorsOf } from '../../src/draw.js';
import { proveValue } from '../../src/sheets/prove.js';
import { TIE_CLIENTS, TIE_LOCKS, TIE_SALES, TIES } from '../../src/ties/tables.js';
import { PERIOD, person, QUICK, TestChain, testGenesis } from '../harness.js';

export const TIE = 'valley';
export const HOMES = ['anna', 'ben'];

export const createChain = (name: string, change: object = {}, signing = QUICK): TestChain =>
  new TestChain(testGenesis(HOMES, { name, ...change }), signing);

const admitRelay = (chain: TestChain): Tx =>
  chain.tx(person('centre'), 'admit', {
    market: '',
    publicKey: person('relay').key,
    role: 'full',
    organisation: 'relay',
    pMaxImportW: 0n,
    pMaxExportW: 0n,
    green: false,
    node: '',
    expiresMs: 0n as ChainMs,
    commitment: undefined,
  });

export class Region {
  readonly chain: TestChain;
  readonly market: string;
  readonly blocks: Block[];
  readonly receipts: Receipt[] = [];
  peer: Region = this;
  #offers = 0;

  constructor(chain: TestChain, market = 'spot', sharesChainWith?: Region) {
    this.chain = chain;
    this.market = market;
    this.blocks = sharesChainWith?.blocks ?? [];
  }

  get end() {
    return { chainId: this.chain.at.chain.chainId, market: this.market };
  }

  get account() {
    return computeTieAccount(this.end, TIE);
  }

  get tie() {
    return this.chain.world().get(TIES, this.account);
  }

  get isLocal() {
    return this.chain === this.peer.chain;
  }

  /** Makes a block, and returns the codes of the refused transactions. */
  try(timeMs: bigint, ...txs: Tx[]): string[] {
    const { parent } = this.chain.at;
    const built = this.chain.block(timeMs > parent.timeMs ? timeMs : parent.timeMs + 1n, txs);
    this.blocks.push(built.block);
    this.receipts.push(...built.receipts);
    return built.refused.map(({ code }) => code);
  }

  send(timeMs: bigint, ...txs: Tx[]): void {
    assert.deepEqual(this.try(timeMs, ...txs), []);
  }

  /** Makes blocks until the steps up to a time are done. */
  pass(timeMs: bigint): void {
    do this.send(timeMs);
    while ((this.blocks.at(-1)?.systemTxs.length ?? 0) > 0);
  }

  #listValidators() {
    const { chain, parent } = this.chain.at;
    const set = validatorsOf(this.chain.world(), chain, parent.timeMs);
    return { set: set.map(({ id, publicKey }) => ({ id, publicKey })), root: beaconListRoot(set) };
  }

  checkpoint() {
    const { set, root } = this.#listValidators();
    return { header: (this.blocks.at(-1) as Block).header, nextSet: set, nextBeaconListRoot: root };
  }

  /** A header of this region, signed by its validator, for a client that trusts `height`. */
  update(height: bigint, block = this.blocks.at(-1) as Block): HeaderUpdate {
    const subject = { step: PRECOMMIT, height: block.head.height, round: 0, blockHash: block.hash };
    const vote = voteBytes(this.end.chainId, subject as never);
    const signature = this.chain.signBytes(person('v1'), vote);
    const hashes = this.blocks.slice(0, Number(block.head.height) - 1).map(({ hash }) => hash);
    const ancestor = hashes[Number(height) - 1];
    const { root } = this.#listValidators();
    return {
      header: block.header,
      certificate: encodeCertificate(
        packCertificate(subject as never, 1, [{ index: 0, signature }]),
      ),
      set: undefined,
      nextSet: undefined,
      beaconListRoot: root,
      nextBeaconListRoot: root,
      ancestor: ancestor ?? ZERO_HASH,
      path: ancestor === undefined ? [] : inclusionPath(hashes, Number(height) - 1),
    };
  }

  get trustedHeight(): bigint {
    return this.chain.world().get(TIE_CLIENTS, this.account)?.headers.at(-1)?.height ?? 0n;
  }

  /** Proves a contract's leaf, or its absence, to the other region. */
  prove(table: typeof TIE_LOCKS, contract: Hash): PeerProof | undefined {
    if (this.isLocal) return undefined;
    const { tree, parent } = this.chain.at;
    const key = table.keyBytes({ tie: this.account, contract });
    const proof = proveValue({ tree }, table.kind, key);
    return { height: parent.height, update: this.update(this.peer.trustedHeight), proof };
  }

  propose(change: Partial<BodyOf<'tie'>> = {}): Tx {
    const { peer } = this;
    return this.chain.tx(person('v1'), 'tie', {
      market: this.market,
      tie: TIE,
      peerChain: peer.end.chainId,
      peerMarket: peer.market,
      units: { currency: 'CNY', priceDecimals: 3, periodMs: PERIOD },
      exportW: 20_000n,
      importW: 20_000n,
      fee: 10n as Price,
      limit: 5_000_000n as Money,
      checkpoint: this.isLocal ? undefined : peer.checkpoint(),
      ...change,
    });
  }

  offer(home: string, side: TieSide, of: { period: bigint; energyWh: bigint; price: bigint }) {
    const oneTime = person(`one-time ${side} ${this.#offers++}`);
    const period = of.period as PeriodIndex;
    const quote = {
      key: oneTime.key,
      energyWh: of.energyWh as WattHour,
      price: of.price as Price,
      deadlineMs: (period * PERIOD) as ChainMs,
    };
    const at = { tie: TIE, own: this.end, peer: this.peer.end, period, side };
    const signature = this.chain.signBytes(oneTime, encodeQuote(at, quote));
    const body = { market: this.market, period, tie: TIE, side, quote, signature };
    return { ...body, tx: this.chain.tx(person(home), 'tieOffer', body) };
  }

  lock(buy: Offer, sell: Offer, energyWh: bigint, sender = 'relay'): Tx {
    return this.chain.tx(person(sender), 'tieLock', {
      market: this.market,
      period: buy.period,
      tie: TIE,
      energyWh: energyWh as WattHour,
      buyerKey: buy.quote.key,
      sell: sell.quote,
      signature: sell.signature,
    });
  }

  list(table: typeof TIE_LOCKS) {
    const entries = this.chain.world().entries(table, keyText(this.account));
    return entries.map(({ key, value }) => ({ id: key.contract, contract: value }));
  }

  accept({ id, contract }: Listed, proof = this.peer.prove(TIE_LOCKS, id)): Tx {
    const body = { market: this.market, period: contract.period, contract, proof };
    return this.chain.tx(person('relay'), 'tieAccept', body);
  }

  decide(kind: 'tieCommit' | 'tieRefund' | 'tieReceipt', { id, contract }: Listed): Tx {
    const proof = this.peer.prove(kind === 'tieReceipt' ? TIE_LOCKS : TIE_SALES, id);
    const body = { market: this.market, period: contract.period, tie: TIE, contract: id, proof };
    return this.chain.tx(person('relay'), kind, body);
  }
}

export type Offer = ReturnType<Region['offer']>;
export type Listed = ReturnType<Region['list']>[number];

/** Opens the tie at both ends. */
export function connect(a: Region, b: Region, change: Partial<BodyOf<'tie'>> = {}): void {
  [a.peer, b.peer] = [b, a];
  for (const region of a.isLocal ? [a] : [a, b]) region.send(1n, admitRelay(region.chain));
  for (const region of [a, b]) region.send(2n, region.propose(change));
}

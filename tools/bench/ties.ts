// npm run bench -- ties [--contracts 50] [--periods 32]: what a tie costs each of its two chains in
// bytes and CPU time. Each chain has four validators, and all signatures are verified by libsodium.
import { parseArgs } from 'node:util';
import type { PeriodIndex } from '../../core/src/amount.js';
import { assert, present } from '../../core/src/assert.js';
import { keyText, toHex, utf8ToBytes } from '../../core/src/bytes.js';
import { type Hash, sha256 } from '../../core/src/hash.js';
import type { PublicKey } from '../../core/src/ids.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { computeTieAccount, encodeQuote, type TieQuote } from '../../core/src/ties.js';
import { type BodyOf, decodeTx, type Tx, type TxKind } from '../../core/src/tx.js';
import { nodeBackend, sodiumBackend } from '../../platform/src/crypto/backend.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { proveValue } from '../../state/src/sheets/prove.js';
import { TIE_CLIENTS, TIE_LOCKS, TIE_SALES } from '../../state/src/ties/tables.js';
import { type Plain, SimChain, type Signing } from '../sim/src/ties/chain.js';
import { cpuMs, signatureUs } from './support/community.js';
import { parseCount } from './support/options.js';

const { values } = parseArgs({
  options: {
    contracts: { type: 'string', default: '50' },
    periods: { type: 'string', default: '32' },
  },
});
const contracts = parseCount('contracts', values.contracts, [1, 1000]);
const periods = parseCount('periods', values.periods, [1, 96]);

const PERIOD_MS = 900_000n;
/** V8 compiles the rules during these contracts, which are not counted. */
const WARMUP_CONTRACTS = 1000;
const AT = { market: 'spot', tie: 'valley' };

const backend = sodiumBackend() ?? nodeBackend();
const signers = new Map<string, (message: Uint8Array) => Uint8Array>();
const signing: Signing = {
  sign: (key, message) => present(signers.get(keyText(key)), 'a key of this run')(message),
  verify: (key, message, signature) => backend.verify(key, message, signature),
};

function createKey(): PublicKey {
  const { publicKey, sign } = backend.keyPair(sha256(utf8ToBytes(`key ${signers.size}`)));
  signers.set(keyText(publicKey), sign);
  return publicKey as PublicKey;
}

function createRegion(name: string) {
  const homes = Array.from({ length: contracts }, createKey);
  const named = (name: string) => ({ name, publicKey: toHex(createKey()) });
  const genesis = readGenesis({
    format: NEWEST_VERSION,
    layout: 'sheets',
    name,
    demo: true,
    time: 0,
    money: { currency: 'EUR', priceDecimals: 3 },
    centres: [named('centre')],
    validators: ['v1', 'v2', 'v3', 'v4'].map((one) => ({ ...named(one), organisation: one })),
    grid: { publicKey: toHex(createKey()) },
    accounts: homes.map((key, index) => ({
      publicKey: toHex(key),
      balance: '1000',
      pMaxImport: '17',
      pMaxExport: '17',
      meter: {
        number: `${index}`.padStart(12, '0'),
        publicKey: toHex(createKey()),
        market: 'spot',
      },
    })),
    markets: [{ id: 'spot', mechanism: 'call', params: { feedIn: '0.08', retail: '0.30' } }],
  });
  const chain = new SimChain(genesis, signing);
  const end = { chainId: chain.id, market: AT.market };
  return { name, chain, homes, end, account: computeTieAccount(end, AT.tie) };
}
type Region = ReturnType<typeof createRegion>;

const [seller, buyer] = [createRegion('seller'), createRegion('buyer')];
const findPeer = (region: Region): Region => (region === seller ? buyer : seller);
const costs = new Map<string, { count: number; bytes: number; events: number; cpuMs: number }>();
let nowMs = 0n;

const sign = <K extends TxKind>(
  { chain }: Region,
  kind: K,
  body: Plain<BodyOf<K>>,
  key = chain.centre,
): Tx => chain.sign({ key, timeMs: nowMs }, kind, body);

/** Decodes and executes a block of transactions of one kind, and counts its cost. */
function execute({ chain, name }: Region, txs: readonly Tx[]): void {
  const startMs = cpuMs();
  const decoded = txs.map(({ bytes }) => present(decodeTx(chain.id, bytes), 'a transaction'));
  const built = chain.build(++nowMs, decoded);
  chain.append(built);
  const spentMs = cpuMs() - startMs;
  assert(built.txs.length === txs.length, `no refusal, but ${built.refused[0]?.code}`);
  if (txs[0] === undefined) return;
  const row = `${name} ${txs[0].kind}`;
  const cost = costs.get(row) ?? { count: 0, bytes: 0, events: 0, cpuMs: 0 };
  costs.set(row, cost);
  cost.count += txs.length;
  cost.cpuMs += spentMs;
  for (const { bytes } of txs) cost.bytes += bytes.length;
  for (const line of built.receipts.flatMap(({ lines }) => lines)) cost.events += line.length;
}

function openEnd(region: Region): void {
  const proposal = sign(region, 'tie', {
    ...AT,
    peerChain: findPeer(region).chain.id,
    peerMarket: AT.market,
    units: { currency: 'EUR', priceDecimals: 3, periodMs: PERIOD_MS },
    exportW: 10_000_000n,
    importW: 10_000_000n,
    fee: 10n,
    limit: 10n ** 12n,
    checkpoint: findPeer(region).chain.createCheckpoint(),
  });
  execute(region, [proposal, ...region.chain.approve(proposal)]);
}

function sendOffers(region: Region, period: PeriodIndex) {
  const side = region === seller ? 'sell' : 'buy';
  const at = { tie: AT.tie, own: region.end, peer: findPeer(region).end, period, side } as const;
  const offers = region.homes.map(() => {
    const terms = { energyWh: 500n, price: 150n, deadlineMs: period * PERIOD_MS };
    const quote = { key: createKey(), ...terms } as TieQuote;
    const signature = signing.sign(quote.key, encodeQuote(at, quote));
    return { ...AT, period, side, quote, signature } as const;
  });
  execute(
    region,
    offers.map((offer, home) => sign(region, 'tieOffer', offer, region.homes[home])),
  );
  return offers;
}

/** Gives a region the other's newest header; returns what proves a leaf under it. */
function sendHeader(region: Region, table: typeof TIE_LOCKS) {
  const { chain, account: tie } = findPeer(region);
  const trusted = region.chain.world.get(TIE_CLIENTS, region.account)?.headers.at(-1);
  const update = chain.createUpdate(chain.tip, present(trusted, 'a checkpoint').height);
  execute(region, [sign(region, 'tieHeader', { ...AT, update })]);
  return (contract: Hash) => ({
    height: chain.tip.head.height,
    update: undefined,
    proof: proveValue(chain.tip, table.kind, table.keyBytes({ tie, contract })),
  });
}

/** Runs the steps that are due up to a period's start; they are the market's cost. */
function advanceTo(period: bigint): void {
  nowMs = period * PERIOD_MS;
  for (const region of [seller, buyer]) execute(region, []);
}

function trade(period: PeriodIndex): void {
  const [asks, bids] = [sendOffers(seller, period), sendOffers(buyer, period)];
  const lockTxs = asks.map(({ quote: sell, signature }, home) => {
    const buyerKey = present(bids[home], 'a bid for each ask').quote.key;
    return sign(buyer, 'tieLock', { ...AT, period, energyWh: 500n, buyerKey, sell, signature });
  });
  execute(buyer, lockTxs);
  const locks = buyer.chain.world.entries(TIE_LOCKS, keyText(buyer.account));
  const proveLock = sendHeader(seller, TIE_LOCKS);
  const accept = ({ key, value: contract }: (typeof locks)[number]): Tx =>
    sign(seller, 'tieAccept', {
      market: AT.market,
      period,
      contract,
      proof: proveLock(key.contract),
    });
  execute(seller, locks.map(accept));
  const decide = (region: Region, kind: 'tieCommit' | 'tieReceipt', table: typeof TIE_LOCKS) => {
    const prove = sendHeader(region, table);
    const bodies = locks.map(({ key: { contract } }) => ({ contract, proof: prove(contract) }));
    execute(
      region,
      bodies.map((body) => sign(region, kind, { ...AT, period, ...body })),
    );
  };
  decide(buyer, 'tieCommit', TIE_SALES);
  advanceTo(period);
  decide(seller, 'tieReceipt', TIE_LOCKS);
}

advanceTo(0n);
for (const region of [seller, buyer]) openEnd(region);
const warmup = Math.min(Math.ceil(WARMUP_CONTRACTS / contracts), 96);
const unitsUs: number[] = [];
for (let period = 1; period <= warmup + periods; period++) {
  if (period === warmup + 1) costs.clear();
  trade(BigInt(period) as PeriodIndex);
  if (period > warmup && (period - warmup - 1) % 8 === 0) unitsUs.push(signatureUs());
  if (period % 8 === 0) console.error(`period ${period} of ${warmup + periods}`);
}

const unitUs = unitsUs.reduce((sum, us) => sum + us) / unitsUs.length;
console.log(`${contracts} contracts in each of ${periods} periods; signature time ${unitUs} µs`);
for (const { name } of [seller, buyer]) {
  const rows = [...costs].filter(([row]) => row.startsWith(name));
  for (const [row, { count, bytes, events, cpuMs }] of rows)
    console.log(
      `${row.padEnd(18)} ${count} times, each ${Math.round(bytes / count)} bytes, ` +
        `${Math.round(events / count)} bytes of events, ` +
        `${((1000 * cpuMs) / unitUs / count).toFixed(1)} signature times`,
    );
  const sum = (field: 'bytes' | 'events' | 'cpuMs'): number =>
    rows.reduce((all, [, cost]) => all + cost[field], 0);
  console.log(
    `${name}, in all: ${(sum('bytes') / 1e6).toFixed(2)} MB, ` +
      `${(sum('events') / 1e6).toFixed(2)} MB of events, ` +
      `${Math.round((1000 * sum('cpuMs')) / unitUs)} signature times`,
  );
}

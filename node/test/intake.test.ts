// The way into the mempool beside blocks that become final meanwhile.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs, Money } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { verifyStrict } from '../../core/src/ed25519.js';
import type { Tx } from '../../core/src/tx.js';
import { weighTx } from '../../state/src/txWeight.js';
import { leftOutOf } from '../../state/src/inclusion.js';
import { TIE_LOCKS } from '../../state/src/ties/tables.js';
import { Pairs } from '../../state/test/bilateral.js';
import { PERIOD, person, REAL, TestChain, testGenesis } from '../../state/test/harness.js';
import { connect, createChain, Region, TIE } from '../../state/test/ties/regions.js';
import { readingOf } from '../../state/test/trade.js';
import type { Executor } from '../src/engine/executor.js';
import type { VerifyItem } from '../src/crypto/verifier.js';
import { Intake, type IntakeNeeds } from '../src/mempool/intake.js';
import { Mempool } from '../src/mempool/mempool.js';
import { quietLog, uncounted } from './cluster.js';
import { FaultLog } from '../src/faults/faultLog.js';

interface Needs {
  readonly mempool: Mempool;
  readonly onVerify?: () => unknown;
  readonly verify?: (item: VerifyItem) => boolean;
  readonly onAdded?: () => void;
  readonly journalTxs?: () => Promise<void>;
  readonly publish?: () => Promise<number>;
}

const intakeOf = (
  chain: TestChain,
  {
    mempool,
    onVerify,
    verify = () => true,
    onAdded,
    journalTxs = async () => undefined,
    publish = async () => 0,
  }: Needs,
): Intake =>
  new Intake({
    executor: {
      get at() {
        return chain.at;
      },
      world: () => chain.world(),
    } as unknown as Executor,
    mempool,
    verifier: {
      async verifyBatch(items: readonly VerifyItem[]) {
        await onVerify?.();
        return items.map(verify);
      },
    },
    store: { journalTxs },
    clock: { chainNowMs: () => 1000n, monotonicMs: () => 0 },
    counters: uncounted,
    faults: new FaultLog({ log: quietLog, clock: { monotonicMs: () => 0 } }),
    driftMs: 0n,
    onAdded: () => onAdded?.(),
    isAlone: () => true,
    links: { publish },
  } as unknown as IntakeNeeds);

test('what a block made final while its signature was verified does not wait', async () => {
  const chain = new TestChain(testGenesis(['ann', 'bob']));
  const [first, second] = [1n, 2n].map((amount) =>
    chain.tx(person('ann'), 'transfer', {
      market: '',
      to: chain.id(person('bob')),
      amount: amount as Money,
      memo: new Uint8Array(0),
    }),
  ) as [ReturnType<typeof chain.tx>, ReturnType<typeof chain.tx>];
  const mempool = new Mempool(10, chain.at.chain.chainId);
  let added = 0;
  const intake = intakeOf(chain, {
    mempool,
    onVerify: () => chain.block(1000n, [first]),
    onAdded() {
      added += 1;
    },
  });
  const answers = await Promise.all([first, second].map(({ bytes }) => intake.submit(bytes)));
  assert.deepEqual(
    answers.map(({ status }) => status),
    ['accepted', 'accepted'],
  );
  assert.deepEqual(
    [...mempool.candidates()].map(({ id }) => id),
    [second.id],
  );
  assert.equal(added, 1);
});

test('what was verified by a key that a block replaced meanwhile does not wait', async () => {
  const chain = new TestChain(testGenesis(['ann', 'bob']));
  const meter = person('ann meter');
  const body = { market: '', account: chain.id(meter), publicKey: person('new').key };
  const replace = chain.tx(person('centre'), 'replaceKey', body);
  chain.block(PERIOD + 1n, []);
  const [old, other] = ['ann', 'bob'].map((name) =>
    readingOf(chain, name, { end: PERIOD, imp: 5n, exp: 0n }),
  ) as [Tx, Tx];
  const mempool = new Mempool(10, chain.at.chain.chainId);
  const intake = intakeOf(chain, { mempool, onVerify: () => chain.block(PERIOD + 2n, [replace]) });
  const [answer] = await Promise.all([old, other].map(({ bytes }) => intake.submit(bytes)));
  assert.deepEqual(answer, { id: old.id, status: 'rejected', code: 'BAD_SIGNATURE' });
  assert.deepEqual(
    [...mempool.candidates()].map(({ id }) => id),
    [other.id],
  );
});

test('a listing that the other party has not signed goes no further', async () => {
  const pairs = new Pairs({ homes: ['a', 'b'], signing: REAL });
  const mempool = new Mempool(10, pairs.chain.at.chain.chainId);
  const verify = ({ publicKey, message, signature }: VerifyItem): boolean =>
    verifyStrict(publicKey, message, signature);
  const intake = intakeOf(pairs.chain, { mempool, verify });
  const signed = pairs.list({ seller: 'a', buyer: 'b', kwh: 10, price: 640, period: 6n });
  const changed = { ...(signed.body as object), energyWh: 11_000n } as never;
  const forged = pairs.chain.tx(person('a'), 'list', changed);
  assert.equal((await intake.submit(signed.bytes)).status, 'accepted');
  const refused = { id: forged.id, status: 'rejected', code: 'BAD_SIGNATURE' };
  assert.deepEqual(await intake.submit(forged.bytes), refused);
});

test('not offered any more: refused to a client, taken of a peer and in a block', async () => {
  const chain = new TestChain(testGenesis(['ann']));
  const admit = chain.tx(person('centre'), 'admit', {
    ...{ market: '', publicKey: person('v9').key, role: 'validator', organisation: '' },
    ...{ pMaxImportW: 0n, pMaxExportW: 0n, green: false, node: '', expiresMs: 0n as ChainMs },
    commitment: undefined,
  });
  const mempool = new Mempool(10, chain.at.chain.chainId);
  const intake = intakeOf(chain, { mempool });
  const answer = await intake.submit(admit.bytes);
  assert.deepEqual(answer, { id: admit.id, status: 'rejected', code: 'VALIDATORS_FIXED' });
  assert.equal([...mempool.candidates()].length, 0);
  intake.offer([admit.bytes]);
  await new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
  assert.deepEqual(
    [...mempool.candidates()].map(({ id }) => id),
    [admit.id],
  );
  const pay = chain.tx(person('ann'), 'transfer', {
    ...{ market: '', to: chain.id(person('ann meter')), amount: 1n as Money },
    memo: new Uint8Array(0),
  });
  const paid = await intake.submit(pay.bytes);
  assert.deepEqual(paid, { id: pay.id, status: 'rejected', code: 'METER_ACCOUNT' });
  assert.deepEqual(chain.block(1000n, [admit, pay]).refused, []);
});

test('a correction is taken for the markets of its meter alone', async () => {
  const params = { feedIn: '0.08', retail: '0.30' };
  const markets = ['spot', 'other'].map((id) => ({ id, mechanism: 'metered', params }));
  const chain = new TestChain(testGenesis(['ann'], { markets, format: 4 }));
  const body = { meter: chain.id(person('ann meter')), endMs: 900_000n, reason: 'misread' };
  chain.block(900_001n, [readingOf(chain, 'ann', { end: 900_000n, imp: 5n, exp: 0n })]);
  const codeIn = async (market: string, importWh = 1n) => {
    const tx = chain.tx(person('centre'), 'correct', {
      market,
      ...body,
      importWh,
      exportWh: 0n,
    } as never);
    const result = await intakeOf(chain, {
      mempool: new Mempool(10, chain.at.chain.chainId),
    }).submit(tx.bytes);
    return result.status === 'rejected' && result.code;
  };
  assert.deepEqual([await codeIn('other'), await codeIn('spot')], ['NOT_ENROLLED', false]);
  // After a long silence a register has no neighbour, so version 4 would accept any value.
  body.endMs = 40n * 86_400_000n;
  while (chain.block(body.endMs + chain.at.parent.height).block.systemTxs.length > 0);
  const last = readingOf(chain, 'ann', { end: body.endMs, imp: 9n, exp: 0n });
  chain.block(chain.at.parent.timeMs + 1n, [last]);
  assert.equal(await codeIn('spot', 2n ** 62n), 'AMOUNT_RANGE');
});

test('a stop waits for what is being verified, and the rest is told to ask later', async () => {
  const chain = new TestChain(testGenesis(['ann', 'bob']));
  const transfer = (amount: number) =>
    chain.tx(person('ann'), 'transfer', {
      market: '',
      to: chain.id(person('bob')),
      amount: BigInt(amount) as Money,
      memo: new Uint8Array(0),
    }).bytes;
  let verified: () => void = () => undefined;
  const verifying = new Promise<void>((resolve) => {
    verified = resolve;
  });
  let isBegun = false;
  const intake = intakeOf(chain, {
    mempool: new Mempool(1000, chain.at.chain.chainId),
    onVerify() {
      isBegun = true;
      return verifying;
    },
  });
  // More than one turn takes.
  const answers = Promise.all(
    Array.from({ length: 200 }, (_, i) => intake.submit(transfer(i + 1))),
  );
  while (!isBegun) await new Promise((resolve) => setImmediate(resolve));
  let isStopped = false;
  const stopped = intake.stop().then(() => {
    isStopped = true;
  });
  await new Promise((resolve) => setImmediate(resolve));
  assert.ok(!isStopped, 'the threads that verify are still needed');
  verified();
  await stopped;
  const late = await intake.submit(transfer(500));
  assert.deepEqual(late, { id: undefined, status: 'rejected', code: 'NOT_READY' });
  const counts = new Map<string, number>();
  for (const answer of await answers) {
    const name = answer.status === 'rejected' ? answer.code : answer.status;
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  assert.deepEqual(
    [...counts],
    [
      ['accepted', 128],
      ['NOT_READY', 72],
    ],
  );
});

test('a slow disk holds back the answer and a stop, not peers or the next slice', async () => {
  const chain = new TestChain(testGenesis(['ann', 'bob']));
  const writes: (() => void)[] = [];
  const happened: string[] = [];
  const intake = intakeOf(chain, {
    mempool: new Mempool(10, chain.at.chain.chainId),
    journalTxs: () => new Promise((done) => writes.push(done)),
    publish: async () => happened.push('spread'),
  });
  const turns = () => new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
  const txs = ([1n, 2n, 3n] as Money[]).map((amount) => {
    const body = { market: '', to: chain.id(person('bob')), amount, memo: new Uint8Array(0) };
    return chain.tx(person('ann'), 'transfer', body);
  });
  for (const { bytes } of [...txs, ...txs.slice(0, 1)]) {
    void intake.submit(bytes).then(({ status }) => happened.push(status));
    await turns();
  }
  const stopped = intake.stop().then(() => happened.push('stopped'));
  await turns();
  assert.deepEqual(happened.splice(0), ['spread', 'spread', 'spread']);
  assert.equal(writes.length, 1, 'a block would wait for one write');
  writes[0]?.();
  await turns();
  assert.deepEqual(happened.splice(0), ['accepted', 'accepted'], 'the first, and its second copy');
  writes[1]?.();
  await stopped;
  assert.deepEqual([happened, writes.length], [['accepted', 'accepted', 'stopped'], 2]);
});

/** Two tied chains with real signatures, a lock in the town, and the village's offer. */
function createTiedRegions() {
  const create = (name: string) => new Region(createChain(name, {}, REAL));
  const [village, town] = [create('village'), create('town')];
  connect(village, town);
  const quote = { period: 1n, energyWh: 2000n };
  const sell = village.offer('anna', 'sell', { ...quote, price: 100n });
  const buy = town.offer('ben', 'buy', { ...quote, price: 200n });
  village.send(10n, sell.tx);
  town.send(10n, buy.tx, town.lock(buy, sell, 1000n));
  return { village, town, sell, buy, lock: present(town.list(TIE_LOCKS)[0], 'a lock') };
}

const flipLastByte = (bytes: Uint8Array): Uint8Array => bytes.with(-1, (bytes.at(-1) ?? 0) ^ 1);

test('ties 3, 4: a forged quote or certificate stays out of the mempool', async () => {
  const { village, town, sell, buy, lock } = createTiedRegions();
  const { tx: offered, ...offer } = village.offer('ben', 'sell', { ...sell.quote, period: 1n });
  const proof = present(town.prove(TIE_LOCKS, lock.id), 'a proof');
  const update = present(proof.update, 'a header');
  const badUpdate = { ...update, certificate: flipLastByte(update.certificate) };
  const badOffer = { ...offer, signature: flipLastByte(offer.signature) };
  const badSell = { ...sell, signature: flipLastByte(sell.signature) };
  const sendHeader = (sent: typeof update) =>
    village.chain.tx(person('relay'), 'tieHeader', { market: 'spot', tie: TIE, update: sent });
  for (const [{ chain }, good, forged] of [
    [village, offered, village.chain.tx(person('ben'), 'tieOffer', badOffer)],
    [town, town.lock(buy, sell, 1n), town.lock(buy, badSell, 1n)],
    [village, sendHeader(update), sendHeader(badUpdate)],
    [village, village.accept(lock), village.accept(lock, { ...proof, update: badUpdate })],
  ] as const) {
    const mempool = new Mempool(10, chain.at.chain.chainId);
    let verified = 0;
    const verify = ({ publicKey, message, signature }: VerifyItem): boolean => {
      verified += 1;
      return verifyStrict(publicKey, message, signature);
    };
    const intake = intakeOf(chain, { mempool, verify });
    const refused = { id: forged.id, status: 'rejected', code: 'BAD_SIGNATURE' };
    assert.equal((await intake.submit(flipLastByte(forged.bytes))).status, 'rejected');
    assert.equal(verified, 1, "nothing else is verified without the sender's signature");
    assert.deepEqual(await intake.submit(forged.bytes), refused);
    // As after a tried block that failed at the carried signature.
    mempool.addGuest(forged, person(forged.kind === 'tieOffer' ? 'ben' : 'relay').key);
    assert.deepEqual(await intake.submit(forged.bytes), refused);
    assert.equal((await intake.submit(good.bytes)).status, 'accepted');
    assert.equal(mempool.size, 1);
  }
});

test("consensus 6.3a: a relay's stale transaction is not omitted, and votes add weight", () => {
  const { village, lock } = createTiedRegions();
  const [waiting, other] = [village.accept(lock), village.accept(lock)];
  const countOmitted = (timeMs: bigint, txs: Tx[]): number => {
    const { at } = village.chain;
    const executed = village.chain.block(timeMs, txs);
    const judged = { at, executed, heldMs: () => 0, nowMs: timeMs, ageMs: 0, rate: 1 };
    return leftOutOf(judged, [{ tx: waiting, heldMs: 600_000 }]).length;
  };
  assert.deepEqual(
    [countOmitted(20n, []), countOmitted(21n, [other]), countOmitted(22n, [])],
    [1, 0, 0],
  );
  assert.equal(weighTx(village.chain.at, waiting), 2);
});

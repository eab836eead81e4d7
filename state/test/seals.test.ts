// Seals of documents and signed audits (settlement 13).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex, utf8ToBytes } from '../../core/src/bytes.js';
import { type FeeRate, MAX_FEE_RATES, MAX_KEPT_FEE_RATES } from '../../core/src/feeList.js';
import { sha256 } from '../../core/src/hash.js';
import { MAX_AUDITORS, MAX_SEALED_DOCUMENTS } from '../../core/src/limits.js';
import type { BodyOf, TxKind } from '../../core/src/tx.js';
import { AUDITS, FEE_LIST, SEALS } from '../src/seals/tables.js';
import { person, QUICK, TestChain, testGenesis } from './harness.js';

const HOMES = Array.from({ length: MAX_AUDITORS + 1 }, (_, i) => `home${i}`);
const SEAL = { market: '', root: sha256(utf8ToBytes('documents')), count: 3 };
const AUDIT = { market: '', runs: 0, seals: 1, faults: 0, unchecked: 0 };

class Chain extends TestChain {
  constructor(homes = ['home'], more: object = {}) {
    super(testGenesis(homes, more), QUICK);
  }

  send<K extends TxKind>(sender: string, kind: K, body: BodyOf<K>): string {
    const built = this.block(this.at.parent.timeMs + 10n, [this.tx(person(sender), kind, body)]);
    return built.refused[0]?.code ?? 'OK';
  }

  listAudits(): [auditor: string, faults: number][] {
    const audits = this.world().get(AUDITS, '')?.audits ?? [];
    return audits.map(({ auditor, faults }) => [toHex(auditor), faults]);
  }
}

test('settlement 13.1: only a centre seals, and each root once', () => {
  const chain = new Chain();
  assert.equal(chain.send('home', 'sealDocuments', SEAL), 'NOT_ALLOWED');
  for (const count of [0, MAX_SEALED_DOCUMENTS + 1])
    assert.equal(chain.send('centre', 'sealDocuments', { ...SEAL, count }), 'PARAM_RANGE');
  assert.equal(chain.send('centre', 'sealDocuments', SEAL), 'OK');
  assert.equal(chain.send('centre', 'sealDocuments', SEAL), 'ALREADY_PUBLISHED');
  const root = sha256(SEAL.root);
  assert.equal(chain.send('centre', 'sealDocuments', { ...SEAL, root }), 'OK');
  assert.equal(chain.world().get(SEALS, { root })?.number, 2);
});

test('settlement 13: a chain of rules version 6 takes neither', () => {
  const chain = new Chain(['home'], { format: 6 });
  assert.equal(chain.send('centre', 'sealDocuments', SEAL), 'NOT_SUPPORTED');
  assert.equal(chain.send('home', 'signAudit', AUDIT), 'NOT_SUPPORTED');
});

test('settlement 13.2: a second person signs what exists, even while suspended', () => {
  const chain = new Chain();
  assert.equal(chain.send('home', 'signAudit', AUDIT), 'NOT_FOUND');
  chain.send('centre', 'sealDocuments', SEAL);
  assert.equal(chain.send('centre', 'signAudit', AUDIT), 'NOT_ALLOWED');
  assert.equal(chain.send('home', 'signAudit', { ...AUDIT, runs: 1 }), 'NOT_FOUND');
  assert.equal(chain.send('home', 'signAudit', { ...AUDIT, seals: 0 }), 'PARAM_RANGE');
  assert.equal(chain.send('home', 'signAudit', AUDIT), 'OK');
  const account = chain.id(person('home'));
  assert.equal(chain.send('centre', 'suspend', { market: '', account, reason: 'audit' }), 'OK');
  assert.equal(chain.send('home', 'signAudit', { ...AUDIT, faults: 2 }), 'OK');
  assert.deepEqual(chain.listAudits(), [[toHex(account), 2]]);
});

test('settlement 13.3: audits without faults do not push out one with faults', () => {
  const chain = new Chain(HOMES);
  chain.send('centre', 'sealDocuments', SEAL);
  for (const [i, home] of HOMES.entries())
    assert.equal(chain.send(home, 'signAudit', { ...AUDIT, faults: Number(i === 0) }), 'OK');
  const kept = HOMES.filter((_, i) => i !== 1).map((home) => toHex(chain.id(person(home))));
  assert.deepEqual(
    chain.listAudits().map(([auditor]) => auditor),
    kept,
  );
});

const RATE: FeeRate = {
  fee: 1,
  per: 'month',
  isPerPoint: false,
  firstDay: 20_000,
  lastDay: 2_932_896,
  cents: 200n,
  vatPpm: 0n,
};

const publish = (chain: Chain, rates: readonly FeeRate[], sender = 'centre'): string =>
  chain.send(sender, 'feeList', { market: '', rates });

test('settlement 13.4: only a centre publishes fees, and only from rules version 9', () => {
  const chain = new Chain();
  assert.equal(publish(chain, [RATE], 'home'), 'NOT_ALLOWED');
  assert.equal(publish(chain, [RATE, RATE]), 'PARAM_RANGE');
  assert.equal(publish(chain, [{ ...RATE, vatPpm: 1_000_001n }]), 'PARAM_RANGE');
  const older = new Chain(['home'], { format: 8 });
  assert.equal(publish(older, [RATE]), 'NOT_SUPPORTED');
  assert.equal(older.send('centre', 'sealDocuments', SEAL), 'OK');
  assert.equal(older.world().get(FEE_LIST, ''), undefined);
});

test('settlement 13.5: a rate keeps its times, and is initial before the first seal', () => {
  const chain = new Chain();
  const dearer = { ...RATE, cents: 300n };
  const publishAt = (rates: readonly FeeRate[]): bigint => {
    assert.equal(publish(chain, rates), 'OK');
    return chain.at.parent.timeMs;
  };
  const first = publishAt([RATE]);
  chain.send('centre', 'sealDocuments', SEAL);
  const [second, third, fourth] = [[dearer, RATE], [dearer], [RATE, dearer]].map(publishAt);
  assert.deepEqual(chain.world().get(FEE_LIST, '')?.rates, [
    { rate: RATE, publishedMs: first, withdrawnMs: third, isInitial: true },
    { rate: dearer, publishedMs: second, withdrawnMs: undefined, isInitial: false },
    { rate: RATE, publishedMs: fourth, withdrawnMs: undefined, isInitial: false },
  ]);
});

test('settlement 13.5: the longest list fits, and pushes out the oldest withdrawn rates', () => {
  const chain = new Chain();
  for (const cents of [9_000_001n, 9_000_002n, 9_000_003n]) {
    const dear = { ...RATE, cents, vatPpm: 200_000n };
    const rates = Array.from({ length: MAX_FEE_RATES - 1 }, (_, i) => ({ ...dear, fee: 300 + i }));
    assert.equal(publish(chain, [RATE, ...rates]), 'OK');
  }
  const kept =
    chain
      .world()
      .get(FEE_LIST, '')
      ?.rates.map(({ rate }) => rate.cents) ?? [];
  assert.equal(kept.length, MAX_KEPT_FEE_RATES);
  assert.deepEqual(kept.slice(0, 3), [200n, 9_000_001n, 9_000_002n]);
});

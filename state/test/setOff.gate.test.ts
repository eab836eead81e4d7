// Cycles of debts are set off, and paying arrears takes work in proportion to the number of debts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { MAX_AMOUNT, type Money, sumOf } from '../../core/src/amount.js';
import { compareBytes, toHex } from '../../core/src/bytes.js';
import { sha256 } from '../../core/src/hash.js';
import type { AccountId } from '../../core/src/ids.js';
import { MAX_RECEIPT_LINES } from '../../core/src/limits.js';
import type { Version } from '../../core/src/rules.js';
import { assertProperty } from '../../test/property.js';
import { payArrears, payOrOwe } from '../src/ledger/arrears.js';
import { available, Ledger } from '../src/ledger/ledger.js';
import { countRoundLines } from '../src/ledger/rounds.js';
import { ARREARS } from '../src/schema.js';
import { PERIOD, person, QUICK, TestChain, testGenesis } from './harness.js';
import { ann, MeterStreet } from './meterStreet.js';
import { readingOf, readLine, redeemFrom, transferOf } from './trade.js';

type Debt = readonly [debtor: number, creditor: number, amount: bigint];
type Gain = readonly [account: number, amount: bigint];

const money = { currency: 'EUR', priceDecimals: 3, gridCreditLimit: '100000' };
const base = new TestChain(testGenesis([], { money }), QUICK);
const LIMIT = base.at.chain.gridCreditLimit;

/** Account 0 is the grid. */
const findAccount = (index: number): AccountId =>
  index === 0
    ? base.at.chain.system.grid
    : (sha256(Uint8Array.of(index >> 8, index & 255)).slice(0, 20) as AccountId);

/** Records the debts with the grid at its limit, and books the gains. */
function prepare(version: Version, debts: readonly Debt[], gains: readonly Gain[]): Ledger {
  const cause = { market: '', period: 0n, id: new Uint8Array(32) };
  const ledger = new Ledger(base.world(), { ...base.at.chain, version }, cause);
  ledger.post({ type: 'redeem', from: available(findAccount(0)), to: undefined, amount: LIMIT });
  for (const [debtor, creditor, amount] of debts) {
    const [from, to] = [findAccount(debtor), findAccount(creditor)];
    payOrOwe(ledger, { type: 'correction', from, to, amount: amount as Money });
  }
  for (const [account, amount] of gains) {
    const to = available(findAccount(account));
    ledger.post({ type: 'issue', from: undefined, to, amount: amount as Money });
  }
  ledger.lines.length = 0;
  return ledger;
}

function pay(version: Version, debts: readonly Debt[], gains: readonly Gain[]): Ledger {
  const ledger = prepare(version, debts, gains);
  payArrears(ledger);
  return ledger;
}

const listDebts = ({ world }: Ledger) => world.entries(ARREARS).map(({ value }) => value);

test('settlement 3.2a: a home and the grid at its limit set off what they owe each other', () => {
  const street = new MeterStreet('metered', {}, { money });
  const { chain } = street;
  const settle = (periodCount: bigint, importWh: bigint): void => {
    street.take([street.reads(periodCount, importWh, 4000n)], periodCount * PERIOD + 1n);
    for (const afterMs of [300_000n, 600_000n]) street.take([], periodCount * PERIOD + afterMs);
  };
  settle(1n, 0n);
  street.take([redeemFrom(chain, chain.id(ann), chain.balance(ann).available)]);
  const { grid } = chain.at.chain.system;
  assert.equal(chain.balance(grid).arrears, 220_000n);
  settle(2n, 100n);
  assert.equal(chain.balance(grid).arrears, 190_000n);
  assert.equal(chain.balance(ann).arrears, 0n, 'she may trade again without paying in');
  const transfer = transferOf(chain, { from: person('ben'), to: chain.id(ann), amount: 1n });
  const { receipts } = chain.build(chain.at.parent.timeMs + 1n, [transfer]);
  assert.equal(receipts.at(-1)?.lines.length, 2);
});

test('settlement 3.2a: a long cycle takes two lines a debt, whatever the amounts', () => {
  const size = 2000;
  for (const amount of [3n, MAX_AMOUNT - 5n]) {
    const ring = Array.from({ length: size }, (_, i): Debt => {
      return [i, (i + 1) % size, i === 7 ? amount + 5n : amount];
    });
    const ledger = pay(6, ring, [[1, 9n]]);
    assert.equal(ledger.lines.length, 2 * size);
    assert.deepEqual(
      listDebts(ledger).map(({ debtor, amount: rest }) => [debtor, rest]),
      [[findAccount(7), 5n]],
    );
    assert.equal(ledger.balance(findAccount(1)).available, 9n);
  }
});

test('settlement 3.2: gains along a chain of debtors pay each debt in one entry', () => {
  const size = 300;
  const chain = Array.from({ length: size }, (_, i): Debt => [i, i + 1, 1000n]);
  const ledger = pay(
    6,
    chain,
    chain.map(([debtor]): Gain => [debtor, 1n]),
  );
  assert.equal(ledger.lines.length, 2 * size);
  assert.equal(ledger.balance(findAccount(size)).available, BigInt(size));
});

test('version 5 sends a gain round the cycle as long as the receipt can be stored', () => {
  const countLines = (linesAfter: number): number => {
    const cycle: Debt[] = [
      [0, 1, 70n],
      [1, 0, 50n],
    ];
    const ledger = prepare(5, cycle, [[1, 1n]]);
    payArrears(ledger, linesAfter);
    assert.equal(ledger.balance(findAccount(0)).arrears, 20n);
    return ledger.lines.length;
  };
  assert.equal(countLines(MAX_RECEIPT_LINES - 200), 200);
  assert.equal(countLines(MAX_RECEIPT_LINES - 199), 4);
});

for (const format of [1, 5])
  test(`version ${format}: a settlement sets off debts that would go round without end`, () => {
    const street = new MeterStreet(
      'uniform',
      {},
      { money: { ...money, gridCreditLimit: '1' }, format },
    );
    const { chain } = street;
    const settle = (periodCount: bigint, importWh: bigint, neighbourWh: bigint): void => {
      const end = periodCount * PERIOD;
      const neighbour = readingOf(chain, 'ben', { end, imp: neighbourWh, exp: 0n });
      street.take([street.reads(periodCount, importWh, 4000n), neighbour], end + 1n);
      for (const afterMs of [300_000n, 600_000n]) street.take([], end + afterMs);
    };
    settle(1n, 0n, 0n);
    const drain = (account: AccountId, rest: bigint) =>
      redeemFrom(chain, account, chain.balance(account).available - rest);
    street.take([drain(chain.id(ann), 0n), drain(chain.id(person('ben')), 1n)]);
    settle(2n, 4000n, 1n);
    // The unit that `ben` pays to the grid would go to `ann` and back 319,999 times.
    assert.equal(chain.balance(chain.at.chain.system.grid).arrears, 0n);
    assert.equal(chain.balance(ann).arrears, 1_200_000n - 319_999n);
  });

const ACCOUNTS = [0, 1, 2, 3, 4, 5, 6];
const anyAccount = fc.constantFrom(...ACCOUNTS);
const anyAmount = fc.bigInt(1n, 40n);
const anyDebts = fc
  .array(fc.tuple(anyAccount, anyAccount, anyAmount), { maxLength: 30, size: 'max' })
  .map((debts) => debts.filter(([debtor, creditor]) => debtor !== creditor));
const anyGains = fc.array(fc.tuple(anyAccount, anyAmount), { maxLength: 4 });

function assertNoCycle(ledger: Ledger): void {
  let debts = listDebts(ledger);
  while (debts.length > 0) {
    const debtors = new Set(debts.map(({ debtor }) => toHex(debtor)));
    const rest = debts.filter(({ creditor }) => debtors.has(toHex(creditor)));
    assert.ok(rest.length < debts.length, 'a cycle of debts is left');
    debts = rest;
  }
}

test('settlement 3.2a: set-off leaves no cycle and changes no net position', async () => {
  await assertProperty(
    fc.property(anyDebts, anyGains, (debts, gains) => {
      const ledger = pay(6, debts, gains);
      assertNoCycle(ledger);
      assert.ok(ledger.lines.length <= 4 * debts.length);
      for (const index of ACCOUNTS) {
        const account = findAccount(index);
        const sumLeft = (role: 'debtor' | 'creditor'): bigint =>
          sumOf(
            listDebts(ledger).map((debt) =>
              toHex(debt[role]) === toHex(account) ? debt.amount : 0n,
            ),
          );
        const gained = sumOf(gains.map(([to, amount]) => (to === index ? amount : 0n)));
        const claimed = debts.map(([debtor, creditor, amount]) =>
          debtor === index ? -amount : creditor === index ? amount : 0n,
        );
        const cash = ledger.spendable(account);
        assert.equal(cash + sumLeft('creditor') - sumLeft('debtor'), gained + sumOf(claimed));
        assert.equal(ledger.balance(account).arrears, sumLeft('debtor'));
        assert.ok(cash === 0n || sumLeft('debtor') === 0n, 'owes, and keeps money');
        const lines = ledger.lines.filter((line) => toHex(line.account) === toHex(account));
        const moved = lines.map(({ bytes }) => readLine(bytes).fields.available as bigint);
        assert.equal(gained + sumOf(moved), cash, 'the journal leads to the balance');
      }
    }),
  );
});

test('settlement 3.2: without a cycle, version 6 pays what version 5 pays', async () => {
  await assertProperty(
    fc.property(anyDebts, anyGains, (all, gains) => {
      const debts = all.filter(([debtor, creditor]) => debtor < creditor);
      const [old, now] = [pay(5, debts, gains), pay(6, debts, gains)];
      assert.deepEqual(listDebts(now), listDebts(old));
      for (const account of ACCOUNTS.map(findAccount))
        assert.deepEqual(now.balance(account), old.balance(account));
    }),
  );
});

test('the count of lines is what version 5 writes', async () => {
  await assertProperty(
    fc.property(anyDebts, anyGains, (debts, gains) => {
      const gainers = [...new Set(gains.map(([account]) => account))].map(findAccount);
      const counted = countRoundLines(prepare(5, debts, gains), gainers.sort(compareBytes), 1e6);
      assert.equal(counted, pay(5, debts, gains).lines.length);
    }),
  );
});

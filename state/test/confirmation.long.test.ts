// Rosters, tallies and countersignatures on the chain. The homes' checks have their own tests.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { equalBytes, toHex } from '../../core/src/bytes.js';
import { decode } from '../../core/src/codec/codec.js';
import { drawTickets, isConfirmed } from '../../core/src/countersigning.js';
import { sha256 } from '../../core/src/hash.js';
import { TAG_BYTES } from '../../core/src/tally.js';
import type { Tx } from '../../core/src/tx.js';
import { pieceField, tallyOrderField } from '../../market/src/tally/items.js';
import { CHANGES } from '../src/changes/tables.js';
import { ROSTERS, TALLY_ROWS } from '../src/confirmation/tables.js';
import { networkOf } from '../src/draw.js';
import { leftOutOf } from '../src/inclusion.js';
import { ACCOUNTS } from '../src/schema.js';
import { weighTx } from '../src/txWeight.js';
import { VERIFIERS } from '../src/verification/dutyTables.js';
import { HOUR, PERIOD, person, QUICK, TestChain } from './harness.js';
import { describeStreet, nameHomes, SigningStreet } from './signingStreet.js';

function openStreet(count: number, periodMs = PERIOD, more = {}): SigningStreet {
  const homes = nameHomes(count);
  return new SigningStreet(new TestChain(describeStreet(homes, periodMs, more), QUICK), homes);
}

/** The homes sign each new checkpoint. */
function passPeriods(street: SigningStreet, count: number, signers: readonly string[]): void {
  for (let i = 0; i < count; i++) {
    const before = street.checkpoint.height;
    street.passPeriod();
    if (street.checkpoint.height === before) continue;
    const codes = street.send(signers.map((name) => street.createSignature(name)));
    assert.deepEqual(new Set([...codes, 'OK']), new Set(['OK']));
  }
}

function approve(street: SigningStreet, proposal: Tx): void {
  assert.deepEqual(street.send([proposal]), ['OK']);
  const open = street.test.world().entries(CHANGES);
  const votes = open
    .filter(({ value }) => value.status === 'open')
    .map(({ key }) =>
      street.test.tx(person('v1'), 'approve', { market: '', change: key.id, yes: true }),
    );
  street.send(votes);
}

test('confirmation 3: the draw follows the weights, and one changed entry moves one seat', () => {
  const candidates = Array.from({ length: 20 }, (_, i) => ({
    account: sha256(Uint8Array.of(i)).slice(0, 20) as never,
    weight: i < 10 ? 1_000_000 : 500_000,
  }));
  let heavy = 0;
  for (let i = 0; i < 1000; i++) {
    const seed = sha256(Uint8Array.of(i >> 8, i, 0));
    const drawn = drawTickets(candidates, seed, 4);
    heavy += drawn.filter((index) => index < 10).length;
    const changed = candidates.map((one, at) => (at === i % 20 ? { ...one, weight: 1 } : one));
    assert.ok(drawTickets(changed, seed, 4).filter((one) => !drawn.includes(one)).length <= 1);
  }
  assert.ok(heavy > 2520 && heavy < 2800, `${heavy} of 4000 seats`);
});

test('confirmation 5: only a volunteer signs, once, and only the newest checkpoint', () => {
  const street = openStreet(4);
  street.passPeriod();
  const [first = '', second = ''] = street.homes;
  const txs = [
    street.createSignature('centre'),
    street.createSignature(first, { height: street.checkpoint.height + 1n }),
    street.createSignature(first, { hash: new Uint8Array(32) }),
    street.createSignature(first, { until: 9n }),
    street.createSignature(first, { since: 9n }),
    street.createSignature(second),
    street.createSignature(second),
  ];
  assert.deepEqual(street.send(txs), [
    ...['NOT_ALLOWED', 'WRONG_PHASE', 'CONFLICT', 'CONFLICT', 'BAD_ENCODING'],
    ...['OK', 'DUPLICATE_TX'],
  ]);
});

test('consensus 6.3a: from version 9, a countersignature weighs by the tallies it adds', () => {
  const street = openStreet(4, PERIOD, { format: 8 });
  const chain = street.test;
  const [punctual = '', ...late] = street.homes;
  street.skipTallies(420n);
  assert.deepEqual(street.send([street.createSignature(punctual)]), ['OK']);
  const catchUps = late.map((name) => street.createSignature(name));
  const timeMs = chain.at.parent.timeMs + 1n;
  const countTaken = (maxTxs: number): number =>
    chain.build(timeMs, catchUps, { maxTxs }).txs.length;
  const countOmitted = (): number => {
    const executed = chain.build(timeMs, catchUps.slice(0, 1));
    const judged = { at: chain.at, executed, heldMs: () => 0, nowMs: timeMs, ageMs: 0, rate: 1 };
    const waiting = catchUps.map((tx) => ({ tx, heldMs: 9000 }));
    return leftOutOf(judged, waiting).length;
  };
  assert.deepEqual([countTaken(3), countOmitted()], [3, 2]);
  chain.upgrade(9);
  assert.deepEqual([1, 100, 101].map(countTaken), [1, 1, 2], 'one fits under any limit');
  assert.equal(countOmitted(), 0);
  const weigh = (name: string, range: object): number =>
    weighTx(chain.at, street.createSignature(name, range));
  assert.equal(weigh(punctual, {}), 1, 'what it has signed before is not read again');
  const ranges = [{ until: 27n }, { until: 28n }, { since: 1n, until: 28n }, { since: 999n }];
  assert.deepEqual(
    [...ranges, { until: 1n << 63n }].map((range) => weigh('home 1', range)),
    [1, 2, 1, 1, 2043],
  );
});

test('confirmation 5, 7: with 2 of 20 homes dead, 95 % of the periods are confirmed', (t) => {
  const street = openStreet(20);
  passPeriods(street, 4 * 96 + 1, street.homes.slice(2));
  const until = street.checkpoint.tallies;
  const tallies = street.tallies.filter(({ number = 0n }) => number < until);
  const confirmed = tallies.filter(isConfirmed).length;
  t.diagnostic(`${confirmed} of ${tallies.length} periods are confirmed`);
  assert.ok(tallies.length > 370 && confirmed >= 0.95 * tallies.length);
  const world = street.test.world();
  const read = (i: number) => world.get(VERIFIERS, street.test.id(person(`home ${i}`)));
  assert.deepEqual([read(0)?.missed, read(0)?.isWilling], [3, false]);
  assert.deepEqual([read(2)?.missed, read(2)?.right], [0, 5]);
  const weights = world.get(ROSTERS, 2n)?.candidates.map(({ weight }) => weight) ?? [];
  assert.equal(weights.filter((weight) => weight < Math.max(...weights) / 2).length, 2);
});

test('confirmation 5: with all homes off for a week, every period is billed as with them', () => {
  const [off, on] = [openStreet(4, HOUR), openStreet(4, HOUR)];
  passPeriods(off, 7 * 24, []);
  passPeriods(on, 7 * 24, on.homes);
  const listBills = ({ test, homes }: SigningStreet) =>
    homes.map((name) => test.balance(person(name)));
  assert.ok(
    off.tallies.length >= 166 &&
      listBills(off).every(({ available }) => available !== 100_000_000n),
  );
  assert.deepEqual(listBills(off), listBills(on));
  assert.deepEqual([off.tallies.some(isConfirmed), on.tallies.some(isConfirmed)], [false, true]);
});

test('confirmation 4.2: no piece links an energy to an account or to another period', () => {
  const street = openStreet(20);
  passPeriods(street, 24, []);
  const world = street.test.world();
  const ids = world.entries(ACCOUNTS).flatMap(({ key, value }) => [key, value.publicKey]);
  const rows = world.entries(TALLY_ROWS);
  const seen = new Set<string>();
  let [pieces, whole] = [0, 0];
  for (const { key, value } of rows) {
    const tags = value.items.map((item) => toHex(item.subarray(0, TAG_BYTES)));
    assert.deepEqual(tags, [...tags].sort(), 'the order says nothing');
    const energies = street.homes.flatMap((_, i) =>
      Object.values(SigningStreet.findEnergy(i, key.period)),
    );
    for (const item of value.items) {
      const text = toHex(item);
      assert.ok(!ids.some((id) => text.includes(toHex(id).slice(0, 12))));
      // No four bytes of a tag come again, in this period or another.
      for (let at = 0; at < 2 * TAG_BYTES; at += 8) {
        assert.ok(!seen.has(`${at}/${text.slice(at, at + 8)}`));
        seen.add(`${at}/${text.slice(at, at + 8)}`);
      }
      const piece = decode(pieceField, item.subarray(TAG_BYTES), { maxBytes: 64 });
      assert.deepEqual(Object.keys(piece), ['side', 'energyWh']);
      pieces++;
      if (energies.includes(piece.energyWh)) whole++;
    }
  }
  assert.ok(pieces > 1000 && whole < pieces / 10, `${whole} of ${pieces} equal a meter's energy`);
});

/** Each period gets the same four orders, which trade in full, from the homes listed for it. */
function tradeBooks(mechanism: string, owners: readonly (readonly number[])[]) {
  const params = { feedIn: '0.08', retail: '0.30', readingDeadlineMs: Number(PERIOD) };
  const street = openStreet(4, PERIOD, { markets: [{ id: 'spot', mechanism, params }] });
  for (const homes of owners) {
    street.passPeriod();
    const period = street.test.at.parent.timeMs / PERIOD + 1n;
    const orders = homes.map((home, i) => {
      const [side, price] = i < 2 ? ['sell', 100 + 10 * i] : ['buy', 200 + 10 * i];
      const body = { market: 'spot', period, side, energyWh: 300n, price: BigInt(price), type: '' };
      return street.test.tx(person(`home ${home}`), 'order', body as never);
    });
    assert.deepEqual(new Set(street.send(orders)), new Set(['OK']));
    street.test.block(period * PERIOD - 1n);
  }
  passPeriods(street, 8, []);
  const rows = street.test.world().entries(TALLY_ROWS);
  return rows.map(({ value }) => value.items);
}

for (const mechanism of ['uniform', 'two-round', 'continuous'])
  test(`confirmation 4.1: the book of ${mechanism} has every order, without its owner`, () => {
    const books = tradeBooks(mechanism, [
      [0, 1, 2, 3],
      [0, 1, 2, 3],
      // An order shows whether its energy is green, which that of homes 0 and 2 is.
      [2, 3, 1, 0],
    ]);
    const [first, ...others] = books.map((items) =>
      items.map((item) => decode(tallyOrderField, item.subarray(TAG_BYTES), { maxBytes: 256 })),
    );
    assert.deepEqual(
      first?.map(({ tradedWh }) => tradedWh),
      [300n, 300n, 300n, 300n],
    );
    assert.deepEqual(others, [first, first]);
    assert.equal(new Set(books.flat().map((item) => toHex(item.subarray(0, 4)))).size, 12);
  });

test('confirmation 1, 4.4: a chain without sheets votes, and confirms empty tallies', () => {
  const street = openStreet(5, HOUR, { layout: 'tree', consensus: {} });
  const vote = (minutes: number) =>
    approve(street, street.test.tx(person('v1'), 'countersigning', { market: '', minutes }));
  street.passPeriod();
  assert.deepEqual(street.tallies, []);
  vote(60);
  street.passPeriod();
  passPeriods(street, 3, street.homes);
  assert.ok(street.tallies.some(isConfirmed));
  assert.deepEqual(street.test.world().entries(TALLY_ROWS), []);
  const late = street.createSignature('home 0');
  vote(0);
  assert.deepEqual(street.send([late]), ['NOT_SUPPORTED']);
});

/** A street with the full nodes a, b and c. */
function openLenders(more = {}) {
  const street = openStreet(3, PERIOD, more);
  const { test: chain } = street;
  const names = ['a', 'b', 'c'];
  const findId = (name: string) => chain.id(person(name));
  const admit = (name: string): Tx =>
    chain.tx(person('centre'), 'admit', {
      market: '',
      publicKey: person(name).key,
      role: 'full',
      organisation: '',
      node: '',
      pMaxImportW: 0n,
      pMaxExportW: 0n,
      green: false,
      expiresMs: 0n as never,
      commitment: undefined,
    });
  const lend = (sender: string, machine: string, household: string): Tx =>
    chain.tx(person(sender), 'lendCredit', {
      market: '',
      machine: findId(machine),
      household: findId(household),
    });
  const promote = (): void => {
    const body = { market: '', accounts: names.map(findId), names };
    approve(street, chain.tx(person('v1'), 'promote', body));
  };
  /** Whose credit v1, a, b and c use, once the changes have taken effect. */
  const listLenders = (): (string | undefined)[] => {
    for (let i = 0; i < 3; i++) street.send([]);
    const { validators } = networkOf(chain.world());
    return ['v1', ...names].map((name) => {
      const seat = validators.find(({ id }) => equalBytes(id, findId(name)));
      return seat && [name, ...street.homes].find((one) => equalBytes(findId(one), seat.creditOf));
    });
  };
  street.send(names.map(admit));
  return { street, chain, findId, lend, promote, listLenders };
}

test("consensus 8.5p: a machine uses its household's credit, from its promotion or later", () => {
  const { street, lend, promote, listLenders } = openLenders();
  approve(street, lend('home 0', 'a', 'home 0'));
  approve(street, lend('home 1', 'v1', 'home 1'));
  const refused = [
    lend('home 1', 'b', 'home 1'),
    lend('home 0', 'home 2', 'home 0'),
    lend('c', 'b', 'c'),
  ];
  assert.deepEqual(street.send(refused), ['CREDIT_TAKEN', 'NOT_ALLOWED', 'NOT_ALLOWED']);
  promote();
  assert.deepEqual(listLenders(), ['home 1', 'home 0', 'b', 'c']);
});

test('consensus 8.5p: only a household lends its credit, and it ends the loan alone', () => {
  const { street, chain, findId, lend, promote, listLenders } = openLenders();
  const unasked = ['v1', 'centre', 'home 1'].map((sender) => lend(sender, 'v1', 'home 0'));
  assert.deepEqual(street.send(unasked), ['NOT_ALLOWED', 'NOT_ALLOWED', 'NOT_ALLOWED']);
  approve(street, lend('home 0', 'v1', 'home 0'));
  approve(street, lend('home 1', 'a', 'home 1'));
  const ends = [lend('home 1', 'v1', 'v1'), lend('home 1', 'a', 'a'), lend('b', 'v1', 'v1')];
  assert.deepEqual(street.send(ends), ['NOT_FOUND', 'OK', 'NOT_ALLOWED']);
  promote();
  assert.deepEqual(listLenders(), ['home 0', 'a', 'b', 'c']);

  assert.deepEqual(street.send([lend('home 2', 'b', 'home 2')]), ['OK']);
  assert.deepEqual(listLenders(), ['home 0', 'a', 'b', 'c'], 'a loan still needs the votes');
  const suspension = { market: '', account: findId('home 0'), reason: 'keep its credit' };
  assert.deepEqual(street.send([chain.tx(person('centre'), 'suspend', suspension)]), ['OK']);
  const suspended = [lend('home 0', 'v1', 'v1'), lend('home 0', 'c', 'home 0')];
  assert.deepEqual(street.send(suspended), ['OK', 'SUSPENDED']);
  assert.deepEqual(listLenders(), ['v1', 'a', 'b', 'c']);
});

test('consensus 8.5p: version 8 lends unasked, and the upgrade lets the household end that', () => {
  const { street, chain, lend, listLenders } = openLenders({ format: 8 });
  approve(street, lend('v1', 'v1', 'home 0'));
  const own = [lend('home 0', 'v1', 'v1'), lend('home 1', 'a', 'home 1')];
  assert.deepEqual(street.send(own), ['NOT_ALLOWED', 'NOT_ALLOWED']);
  const open = lend('centre', 'v1', 'home 1');
  assert.deepEqual([street.send([open]), listLenders()[0]], [['OK'], 'home 0']);
  chain.upgrade();
  const vote = chain.tx(person('v1'), 'approve', { market: '', change: open.id, yes: true });
  assert.deepEqual(street.send([vote, lend('home 0', 'v1', 'v1')]), ['NOT_ALLOWED', 'OK']);
  assert.equal(listLenders()[0], 'v1');
});

// listing_sign and listing_signed: a genuine signature waits for the other party, anything else is
// refused, and what waits is bounded.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sign } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { ZERO_HASH } from '../../../core/src/hash.js';
import { MAX_OPEN_OF_ACCOUNT } from '../../../core/src/limits.js';
import { listingBytes, type ListingTerms } from '../../../core/src/listing.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { person, testGenesis } from '../../../state/test/harness.js';
import { signatureMethods } from '../../src/methods/signatures.js';

const caller = undefined as never;
const { listing_sign: leave, listing_signed: read } = signatureMethods;

function setting() {
  const view = new FakeView(testGenesis(['sun', 'flat', 'mill']));
  view.block(1000n);
  const [seller, buyer, other] = ['sun', 'flat', 'mill'].map((name) => view.test.id(person(name)));
  const signed = (period: bigint, who = 'flat') => {
    const terms = { market: 'spot', period, seller, buyer, energyWh: 500n, price: 150n };
    const listing = { ...terms, count: 1, replaces: undefined, noteHash: ZERO_HASH };
    const message = listingBytes(view.chain.chainId, listing as ListingTerms);
    return { ...terms, signature: sign(person(who).seed, message) } as never;
  };
  const waiting = async (account: unknown) =>
    (await read.run(view, { market: 'spot', period: 5n, account } as never, caller)).signatures;
  return { view, seller, buyer, other, signed, waiting };
}

const refusedWith = (code: string) => (error: unknown) =>
  error instanceof ProtocolError && error.code === code;

test('the signature of one party waits for the other, and for nobody else', async () => {
  const { view, seller, buyer, other, signed, waiting } = setting();
  await leave.run(view, signed(5n), caller);
  await leave.run(view, signed(5n), caller);
  assert.deepEqual(
    (await waiting(seller)).map(({ energyWh, price }) => [energyWh, price]),
    [[500n, 150n]],
  );
  assert.deepEqual(await waiting(buyer), []);
  assert.deepEqual(await waiting(other), []);
});

test('what neither has signed, what is too late and too much are refused', () => {
  const { view, signed } = setting();
  const leaving = (one: never) => () => void leave.run(view, one, caller);
  assert.throws(leaving(signed(5n, 'mill')), refusedWith('BAD_SIGNATURE'));
  for (const period of [0n, 10n ** 9n])
    assert.throws(leaving(signed(period)), refusedWith('WRONG_PERIOD'));
  for (let i = 1; i <= MAX_OPEN_OF_ACCOUNT; i++) leaving(signed(BigInt(i)))();
  assert.throws(leaving(signed(100n)), refusedWith('OPEN_LIMIT'));
  // They go when their periods begin.
  view.block(900_000n);
  leaving(signed(100n))();
});

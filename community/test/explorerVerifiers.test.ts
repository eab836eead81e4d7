// The explorer's counts of committee seats, on a chain with more validators than a committee has.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { FakeView } from '../../node/test/fakeView.js';
import { clientOf } from '../../rpc/test/methods/statements.js';
import { HOUR, person } from '../../state/test/harness.js';
import { describeStreet, nameHomes, SigningStreet } from '../../state/test/signingStreet.js';
import { describeVerifiers } from '../src/explorer/verifiers.js';

test('confirmation 7: validators whose households countersign are drawn more often', async () => {
  const homes = nameHomes(8);
  const validators = homes.map((home, i) => ({
    name: `v${i + 1}`,
    organisation: home,
    publicKey: toHex(person(`v${i + 1}`).key),
    creditOf: toHex(person(home).key),
  }));
  const view = new FakeView(describeStreet(homes, HOUR, { validators }));
  const street = new SigningStreet(view.test, homes, view);
  const reliable = homes.slice(4);
  for (let hour = 0; hour < 25; hour++) {
    street.passPeriod();
    street.send(reliable.map((name) => street.createSignature(name)));
  }
  for (let block = 0; block < 100; block++) street.send([]);

  const shown = await describeVerifiers({ client: clientOf(view) } as never);
  const names = shown.validators.map(({ party }) => party.name);
  const seats = shown.validators.map(({ drawn }) => drawn);
  assert.equal(shown.blocks, 100);
  assert.deepEqual(names.slice(0, 4).sort(), reliable);
  assert.ok(Math.min(...seats.slice(0, 4)) > Math.max(...seats.slice(4)), seats.join());
});

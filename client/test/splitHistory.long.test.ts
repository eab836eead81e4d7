// A sole validator shows two halves of a street different chains (confirmation 9).
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { mock, test } from 'node:test';
import { buildStatement } from '../../bills/src/statement/build.js';
import { checkStatement } from '../../bills/src/statement/check.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { readSignatures, requireKnownSigners } from '../../cli/src/verify/countersigned.js';
import { isConfirmed } from '../../core/src/countersigning.js';
import { Notebook } from '../../home/src/folder/notebook.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { FakeView } from '../../node/test/fakeView.js';
import { clientOf } from '../../rpc/test/methods/statements.js';
import { HOUR } from '../../state/test/harness.js';
import { describeStreet, nameHomes, SigningStreet } from '../../state/test/signingStreet.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { openSigningHome } from './signingHome.js';

const NAMES = nameHomes(6);

function openHome(name: string, view: FakeView) {
  const home = openSigningHome(name, view);
  const { wallet, keep, shown } = home;
  /** What `busbar verify --countersigned` does with the statement of a day. */
  const verifyDay = async (day: string) => {
    const dir = createTempFolder('split');
    const { kept, settings } = homePaths(dir);
    mkdirSync(dirname(kept), { recursive: true });
    writeFileSync(settings, '');
    const notebook = new Notebook(kept);
    for (const [key, value] of keep.entries()) notebook.put(key, value);
    const span = { from: day, to: day, zone: 'UTC' };
    const wish = { account: wallet.account, span, withNeighbours: false };
    const statement = await buildStatement(clientOf(shown.view), wish);
    const known = knownGenesis(shown.view.genesis, shown.view.chainNowMs());
    const signatures = readSignatures(checkStatement(statement, known), dir);
    requireKnownSigners(signatures);
    return signatures.known;
  };
  return { verifyDay, ...home };
}

test('confirmation 9: two halves miss each other, and confirm no period twice', async () => {
  const genesis = describeStreet(NAMES, HOUR);
  const [first, second] = [0, 1].map(() => {
    const view = new FakeView(genesis);
    return { view, street: new SigningStreet(view.test, NAMES, view) };
  });
  assert.ok(first && second);
  const homes = NAMES.map((name) => openHome(name, first.view));
  // The validator offers every signature to both chains.
  const passDays = async (days: number): Promise<void> => {
    for (let day = 0; day < days; day++) {
      // The chain is quiet but for one period a day, and settles the others without readings.
      for (const { view, street } of [first, second]) {
        view.block(view.tip().timeMs + 23n * HOUR);
        street.passPeriod();
      }
      const txs = (await Promise.all(homes.map(({ look }) => look()))).flat();
      for (const { street } of [first, second]) street.send(txs);
    }
  };
  await passDays(9);
  assert.deepEqual(
    homes.map(({ signer }) => [signer.missing, signer.neighbours.knownKeys.length]),
    NAMES.map(() => [undefined, 5]),
  );
  assert.ok(second.street.tallies.slice(1, -2).every(isConfirmed));
  const [moved] = homes;
  assert.ok(moved);
  assert.deepEqual(await moved.verifyDay('1970-01-07'), { neighbours: 5, signers: 5 });

  const splitAt = first.street.tallies.length;
  second.street.send([]);
  for (const { shown } of homes.slice(3)) shown.view = second.view;
  await passDays(4);
  for (const [i, { signer, alarms }] of homes.entries()) {
    const others = i < 3 ? homes.slice(3) : homes.slice(0, 3);
    const { known, missing } = typeof signer.missing === 'object' ? signer.missing : assert.fail();
    assert.deepEqual(
      [known, missing.map(({ account }) => account).sort(), alarms],
      [5, others.map(({ wallet }) => wallet.account).sort(), []],
    );
  }
  const [these, those] = [first, second].map(({ street }) =>
    street.tallies.slice(splitAt).map(isConfirmed),
  );
  assert.ok(these?.every((isOne, i) => !(isOne && those?.[i])));
  await assert.rejects(moved.verifyDay('1970-01-11'), { code: 'CHECK_FAILED' });

  // A home that is then shown the other chain has signed a block that this chain lacks.
  moved.shown.view = second.view;
  second.street.passPeriod();
  assert.deepEqual([await moved.look(), moved.alarms], [[], ['checkpoint']]);
});

test('a home that was off skips expired tallies in few steps, and checks the rest', async () => {
  const genesis = describeStreet(NAMES, HOUR) as { markets: { params: object }[] };
  for (const { params } of genesis.markets) Object.assign(params, { correctionDays: 1 });
  const view = new FakeView(genesis);
  const street = new SigningStreet(view.test, NAMES, view);
  const { signer, look, alarms } = openHome(NAMES[0] ?? assert.fail(), view);
  street.passPeriod();
  await look();
  for (let hour = 0; hour < 100; hour++) street.passPeriod();
  const commit = mock.method(signer, 'commit');
  await look();
  // One turn of 32 steps has checked all but the two tallies that are about to expire.
  assert.deepEqual([commit.mock.callCount(), alarms], [street.tallies.length - 2, []]);
});

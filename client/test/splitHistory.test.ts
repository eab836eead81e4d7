// A sole validator shows two halves of a street different chains (confirmation 9).
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { mock, test } from 'node:test';
import { buildStatement } from '../../bills/src/statement/build.js';
import { checkStatement } from '../../bills/src/statement/check.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { readSignatures, requireKnownSigners } from '../../cli/src/verify/countersigned.js';
import { fromHex } from '../../core/src/bytes.js';
import { isConfirmed } from '../../core/src/countersigning.js';
import { verifyStrict } from '../../core/src/ed25519.js';
import { decodeHeader } from '../../core/src/header.js';
import { decodeTx, type Tx } from '../../core/src/tx.js';
import { Notebook } from '../../home/src/folder/notebook.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { FakeView } from '../../node/test/fakeView.js';
import { openCrypto } from '../../platform/src/crypto/backend.js';
import { clientOf } from '../../rpc/test/methods/statements.js';
import { HOUR, person } from '../../state/test/harness.js';
import { describeStreet, nameHomes, SigningStreet } from '../../state/test/signingStreet.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { MemoryKeep } from '../src/agent/keep.js';
import { walletOf } from '../src/agent/wallet.js';
import { Auditor } from '../src/audit/auditor.js';
import { Countersigner } from '../src/confirm/countersigner.js';
import { takeVerifierTurn } from '../src/confirm/turn.js';
import { linkTo } from './audit/replay.js';

const NAMES = nameHomes(6);

function openHome(name: string, view: FakeView) {
  const { chain } = view;
  const keys = { publicKey: person(name).key, seed: person(name).seed };
  const backend = openCrypto(assert.fail);
  const wallet = walletOf({ name, owner: keys, meter: keys }, { chainId: chain.chainId, backend });
  const shown = { view };
  const nodes = {
    ask: <T>(question: (link: ReturnType<typeof linkTo>) => T) =>
      question(linkTo(shown.view, wallet.id)),
    askAnother: async () => undefined,
  };
  const parts = { home: { chain }, nodes, keep: new MemoryKeep() };
  const auditor = new Auditor({ account: wallet.id, ...parts });
  const signer = new Countersigner({ wallet, auditor, verify: verifyStrict, ...parts });
  const alarms: string[] = [];
  /** Returns what the home signs. */
  const look = async (): Promise<Tx[]> => {
    const trusted = shown.view.test.at.parent;
    const header = decodeHeader(shown.view.headerBytes(trusted.height) ?? assert.fail());
    const txs: Tx[] = [];
    await takeVerifierTurn(signer, {
      block: { header: header ?? assert.fail(), trusted },
      markets: chain.markets,
      billsHeight: trusted.height,
      hasAlarm: () => alarms.length > 0,
      report: async ({ report }) =>
        void alarms.push(...report.differences.map((one) => one.subject)),
      send: ({ bytes }) =>
        txs.push(decodeTx(chain.chainId, fromHex(bytes) ?? assert.fail()) ?? assert.fail()),
    });
    return txs;
  };
  /** What `busbar verify --countersigned` does with the statement of a day. */
  const verifyDay = async (day: string) => {
    const dir = createTempFolder('split');
    const { kept, settings } = homePaths(dir);
    mkdirSync(dirname(kept), { recursive: true });
    writeFileSync(settings, '');
    const notebook = new Notebook(kept);
    for (const [key, value] of parts.keep.entries()) notebook.put(key, value);
    const span = { from: day, to: day, zone: 'UTC' };
    const wish = { account: wallet.account, span, withNeighbours: false };
    const statement = await buildStatement(clientOf(shown.view), wish);
    const known = knownGenesis(shown.view.genesis, shown.view.chainNowMs());
    const signatures = readSignatures(checkStatement(statement, known), dir);
    requireKnownSigners(signatures);
    return signatures.known;
  };
  return { shown, signer, alarms, look, verifyDay };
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
  for (const { signer, alarms } of homes)
    assert.deepEqual([signer.missing, alarms], [{ known: 5, missing: 3 }, []]);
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

// What a home tells its owner about the roster, the confirmed periods and neighbours who leave.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MemoryKeep } from '../../client/src/agent/keep.js';
import { describeConfirmation } from '../../client/src/confirm/confirmation.js';
import { computeLeastWeight } from '../../client/src/confirm/weights.js';
import { HomeEvents } from '../../client/src/events.js';
import type { Notice } from '../../client/src/notices/notices.js';
import { buildLying, type Lie } from '../../client/test/audit/lies.js';
import { openSigningHome } from '../../client/test/signingHome.js';
import { equalBytes } from '../../core/src/bytes.js';
import { findRosterIndex, type RosterEntry } from '../../core/src/countersigning.js';
import { MAX_COUNTED_ROSTER } from '../../core/src/countersigningLimits.js';
import { weightOf } from '../../core/src/draw.js';
import type { Tx } from '../../core/src/tx.js';
import { FakeView } from '../../node/test/fakeView.js';
import { countConfirmed } from '../../state/src/confirmation/report.js';
import {
  CONFIRMED_DAYS,
  COUNTERSIGNATURES,
  COUNTERSIGNING,
  ROSTERS,
  TALLIES,
} from '../../state/src/confirmation/tables.js';
import { recordVote } from '../../state/src/markets/bilateral/record.js';
import { ACCOUNTS, METERS } from '../../state/src/schema.js';
import { HOUR, person } from '../../state/test/harness.js';
import { describeStreet, nameHomes, SigningStreet } from '../../state/test/signingStreet.js';
import { Confirming, type ConfirmingOptions, forgetNeighbour } from '../src/run/confirming.js';

const PERIOD = 6n * HOUR;
const DAY = 24n * HOUR;

function openHome(name: string, view: FakeView, keep?: MemoryKeep) {
  const home = openSigningHome(name, view, keep);
  const [events, notices, warnings] = [new HomeEvents(), [] as Notice[], [] as string[]];
  events.listen((event) => {
    if (event.kind === 'condition' && event.isOn) warnings.push(event.text);
  });
  const options = {
    home: { chain: view.chain },
    events,
    signer: home.signer,
    notices: { add: (added: readonly Notice[]) => notices.push(...added) },
    trading: { known: { isCountersigned: true }, send: home.send },
  } as unknown as ConfirmingOptions;
  const confirming = new Confirming(options);
  const takeTurn = async (): Promise<Tx[]> => {
    const txs = await home.look((turn) => confirming.takeTurn(turn));
    confirming.warn();
    return txs;
  };
  const readStatus = () => confirming.confirmation ?? assert.fail();
  return { name, options, events, notices, warnings, takeTurn, readStatus, ...home };
}
type Home = ReturnType<typeof openHome>;

function openStreet(count: number, more = {}) {
  const names = nameHomes(count);
  const params = { feedIn: '0.08', retail: '0.30' };
  const markets = [{ id: 'spot', mechanism: 'call', periodMs: Number(PERIOD), params }];
  const view = new FakeView(describeStreet(names, PERIOD, { markets, ...more }));
  const centre = { lie: undefined as Lie | undefined };
  const block: FakeView['block'] = (...given) =>
    buildLying(centre.lie ?? (() => undefined), undefined as never, () => view.block(...given))
      .built;
  const street = new SigningStreet(view.test, names, { block });
  const homes = names.slice(0, 4).map((name) => openHome(name, view));
  /** The homes look after each period, and again once their signatures are in. */
  const pass = async (periods: number, running: readonly Home[] = homes): Promise<void> => {
    for (let i = 0; i < periods; i++) {
      street.passPeriod();
      street.send((await Promise.all(running.map((one) => one.takeTurn()))).flat());
    }
    for (const home of running) await home.takeTurn();
  };
  const isListed = ({ wallet }: Home): boolean => {
    const { number } = view.world().get(COUNTERSIGNING, '')?.roster ?? assert.fail();
    return findRosterIndex(view.world().get(ROSTERS, number) ?? assert.fail(), wallet.id) >= 0;
  };
  const endMeter = ({ wallet }: Home): void => {
    const meter = view.world().get(ACCOUNTS, wallet.id)?.partner ?? assert.fail();
    const { importWh, exportWh } = view.world().get(METERS, meter) ?? assert.fail();
    const body = { market: '', participant: wallet.id, importWh, exportWh };
    assert.deepEqual(street.send([view.test.tx(person('centre'), 'unbindMeter', body)]), ['OK']);
  };
  const readChainCount = () => {
    const today = view.tip().timeMs / DAY;
    return countConfirmed(view.world(), today - 1n, today);
  };
  const [ann, bob, cat] = homes as [Home, Home, Home];
  return { view, centre, street, homes, ann, bob, cat, pass, isListed, endMeter, readChainCount };
}

/** The hash of a roster is taken from the same object, so the lie changes it in place. */
const changeRoster =
  (change: (candidates: RosterEntry[]) => RosterEntry[]): Lie =>
  ({ table, value }) =>
    table === ROSTERS ? Object.assign(value, { candidates: change(value.candidates) }) : undefined;

const changeWeight = ({ wallet }: Home, change: (weight: number) => number): Lie =>
  changeRoster((all) =>
    all.map((one) =>
      equalBytes(one.account, wallet.id) ? { ...one, weight: change(one.weight) } : one,
    ),
  );

test('confirmation 9.1: a home warns of a weight that the rules do not give', async () => {
  const { centre, homes, ann, bob, pass } = openStreet(4);
  await pass(9);
  assert.deepEqual(
    homes.flatMap(({ warnings }) => warnings),
    [],
  );
  centre.lie = changeWeight(ann, () => 700_000);
  await pass(6);
  assert.match(`${ann.warnings}`, /this home the weight 70\.0000 %, .* at least 75\.0000 %/);
  assert.deepEqual(bob.warnings, []);
  assert.ok(ann.readStatus().confirmed < bob.readStatus().confirmed);

  centre.lie = changeWeight(ann, () => 4_000_000_000);
  await pass(4);
  assert.match(`${bob.warnings}`, /another household the weight 400000\.0000 %/);
  centre.lie = undefined;
  await pass(4);
  assert.deepEqual([...ann.events.standing, ...bob.events.standing], []);
});

test('confirmation 9.1: no honest weight is below the bound, whatever the home has missed', () => {
  const { view, ann } = openStreet(3);
  const [world, { id }] = [view.world(), ann.wallet];
  const account = world.get(ACCOUNTS, id) ?? assert.fail();
  for (let correct = 0; correct < 64; correct++)
    for (let wrong = 0; correct + wrong < 64; wrong++) {
      const listed = { ...account, credit: 90, correct, wrong };
      world.set(ACCOUNTS, id, listed);
      // A second program has signed since, and two settlements have lowered and raised the credit.
      recordVote(world, id, true);
      const after = { ...(world.get(ACCOUNTS, id) ?? assert.fail()), credit: 100, tallies: 2n };
      for (const before of [undefined, { ...listed, credit: 100, tallies: 0n }])
        assert.ok(computeLeastWeight({ before, after, minCredit: 90 }) <= weightOf(listed));
    }
});

test('confirmation 9.2: a home counts only periods whose signatures it has verified', async () => {
  const { view, centre, ann, bob, pass, readChainCount } = openStreet(4);
  await pass(10);
  const { settled, confirmed } = readChainCount();
  assert.ok(confirmed > 3);
  assert.equal(
    describeConfirmation(ann.readStatus()),
    '3 of 3 neighbours signed the same history; by signatures that this home verified, ' +
      `${confirmed} of ${settled} periods since yesterday are confirmed`,
  );
  const restarted = openHome(ann.name, view, ann.keep);
  await restarted.takeTurn();
  assert.deepEqual(restarted.readStatus(), ann.readStatus());

  // Only Ann signs any more. The centre marks every period, and copies her signature to the others.
  centre.lie = ({ world, table, key, value }) => {
    if (table === CONFIRMED_DAYS) return { ...value, confirmed: value.settled };
    if (table === COUNTERSIGNATURES && equalBytes(key, ann.wallet.id))
      world.set(COUNTERSIGNATURES, bob.wallet.id, value);
    return table === TALLIES ? { ...value, signed: value.verifiers } : undefined;
  };
  await pass(9, [ann]);
  const today = view.tip().timeMs / DAY;
  const own = view
    .world()
    .entries(TALLIES)
    .filter(({ key, value: { roster, verifiers, number = 0n } }) => {
      const listed = view.world().get(ROSTERS, roster?.number ?? 0n) ?? assert.fail();
      const signed = view.world().get(COUNTERSIGNATURES, ann.wallet.id)?.checkpoint.tallies ?? 0n;
      const isHers = verifiers.includes(findRosterIndex(listed, ann.wallet.id));
      return isHers && number < signed && (key.period * PERIOD) / DAY >= today - 1n;
    });
  assert.ok(own.length < readChainCount().confirmed);
  assert.deepEqual(
    [ann.readStatus().confirmed, ann.readStatus().settled],
    [own.length, readChainCount().settled],
  );
});

test("confirmation 9.2: the count of a large roster is labelled as the operator's", async () => {
  const { ann, pass, readChainCount } = openStreet(MAX_COUNTED_ROSTER + 1);
  await pass(3, [ann]);
  const { settled, confirmed } = readChainCount();
  const told = `by the operator's count, ${confirmed} of ${settled} periods`;
  assert.match(describeConfirmation(ann.readStatus()), RegExp(told));
});

const KNOWN_AFTER_PERIODS = 33;

function bindNextResident(street: SigningStreet): void {
  const { test: chain } = street;
  const [market, centre, next] = ['spot', person('centre'), person('next')];
  const limits = { pMaxImportW: 17_000n, pMaxExportW: 0n, expiresMs: 0n, commitment: undefined };
  const place = { role: 'prosumer', organisation: '', node: '', green: false };
  const admission = { market: '', publicKey: next.key, ...place, ...limits };
  const meter = { number: '000000000099', meterKey: person('next meter').key };
  const binding = { market, participant: chain.id(next), importWh: 0n, exportWh: 0n, ...meter };
  const txs = [
    chain.tx(centre, 'admit', admission as never),
    chain.tx(centre, 'bindMeter', binding as never),
  ];
  assert.deepEqual(street.send(txs), ['OK', 'OK']);
}

for (const format of [8, 9])
  test(`confirmation 9.3: under version ${format}, a move-out causes no warning`, async () => {
    const { street, ann, bob, cat, pass, isListed, endMeter } = openStreet(3, { format });
    await pass(KNOWN_AFTER_PERIODS);
    assert.equal(ann.signer.neighbours.knownKeys.length, 2);
    endMeter(cat);
    // Under version 9 the leaver's home stays on, and does not complain of the rosters.
    const running = format === 9 ? [ann, bob, cat] : [ann, bob];
    // From version 9, the meter of the next resident does not hide the one that has left.
    if (format === 9) bindNextResident(street);
    await pass(4, running);
    assert.equal(isListed(cat), format === 8);
    await pass(16, running);
    assert.deepEqual(
      running.flatMap(({ warnings, notices }) => [...warnings, ...notices]),
      [],
    );
    assert.deepEqual([ann.signer.neighbours.knownKeys.length, ann.readStatus().missing], [1, []]);

    // The one meter has explained one neighbour, and no more.
    await pass(12, [ann]);
    assert.match(`${ann.warnings}`, RegExp(`^1 of 1 known .*${bob.wallet.account.slice(0, 12)}`));
  });

test('confirmation 9.3: a dropped neighbour is announced, and a silent one is named', async () => {
  const { view, centre, street, ann, bob, cat, pass } = openStreet(3);
  const setName = ({ name }: Home, nickname: string): Tx =>
    view.test.tx(person(name), 'nickname', { market: '', name: nickname });
  street.send([setName(bob, 'Bob'), setName(cat, 'Cat')]);
  await pass(KNOWN_AFTER_PERIODS);
  centre.lie = changeRoster((all) => all.filter((one) => !equalBytes(one.account, cat.wallet.id)));
  await pass(4);
  assert.deepEqual(
    ann.notices.map(({ kind, values }) => [kind, values?.name?.value]),
    [['neighbourLeft', `Cat (${cat.wallet.account.slice(0, 12)}...)`]],
  );

  await pass(12, [ann]);
  const { account } = bob.wallet;
  assert.match(`${ann.warnings}`, RegExp(`^1 of 1 known .*: Bob \\(${account.slice(0, 12)}`));
  assert.deepEqual(ann.readStatus().missing, [{ account, nickname: 'Bob' }]);
  const forgotten = [cat, bob].map(({ wallet }) => forgetNeighbour(ann.options, wallet.id));
  assert.deepEqual([forgotten, [...ann.events.standing]], [[false, true], []]);
  const restarted = openHome(ann.name, view, ann.keep);
  await pass(4, [restarted]);
  assert.deepEqual([restarted.warnings, restarted.notices, ann.notices.length], [[], [], 1]);
});

test('confirmation 9.3: where no market counts meters, a leaver is announced once', async () => {
  const { accounts } = describeStreet(nameHomes(3)) as { accounts: { meter: object }[] };
  for (const { meter } of accounts) Object.assign(meter, { market: undefined });
  const markets = [{ id: 'share', mechanism: 'sharing' }];
  const more = JSON.parse(JSON.stringify({ accounts, markets }));
  const { view, street, ann, bob, cat, endMeter } = openStreet(3, more);
  const passDays = async (days: number, running: readonly Home[]): Promise<void> => {
    for (let day = 0; day < days; day++) {
      view.block(view.tip().timeMs + DAY);
      street.send([]);
      street.send((await Promise.all(running.map((one) => one.takeTurn()))).flat());
    }
  };
  await passDays(9, [ann, bob, cat]);
  endMeter(cat);
  await passDays(5, [ann, bob]);
  const told = ann.notices.map(({ kind, subject }) => [kind, subject]);
  assert.deepEqual([told, ann.warnings], [[['neighbourLeft', cat.wallet.account]], []]);
});

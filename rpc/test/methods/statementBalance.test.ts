// The balance of a statement (light-clients 4.7), compared with what the accounts really held.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MAX_MOVEMENTS } from '../../../bills/src/statement/addBalance.js';
import { buildStatement, type Caller } from '../../../bills/src/statement/build.js';
import { checkStatement } from '../../../bills/src/statement/check.js';
import type { Statement } from '../../../bills/src/statement/form.js';
import { knownGenesis } from '../../../bills/src/statement/known.js';
import { digitsOf } from '../../../bills/src/statement/numbers.js';
import { sealOf, statementPage } from '../../../bills/src/statement/page.js';
import { pageFaults } from '../../../bills/src/statement/pageFaults.js';
import type { Money } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { CleanRun, type CleanOptions, cleanGenesis } from '../../../state/test/clean.js';
import { PERIOD, person } from '../../../state/test/harness.js';
import { clientOf, faultsIn } from './statements.js';

const UNIT = 1_000_000n;
/** Its first midnight comes two hours after the genesis. */
const ZONE = 'Etc/GMT+2';
const MIDNIGHT = 7_200_000n / PERIOD;
const DAYS = ['1969-12-31', '1970-01-01'] as const;

function openChain(options: CleanOptions = {}) {
  const view = new FakeView(cleanGenesis({ homes: ['sun', 'shade'], ...options }));
  const run = new CleanRun({ homes: ['sun', 'shade'], ...options }, view);
  const book = (kind: 'issue' | 'redeem', amount: bigint) =>
    run.chain.tx(person('centre'), kind, {
      market: '',
      account: run.id('shade'),
      amount: amount as Money,
      reference: new Uint8Array(0),
    });
  const transfer = (from: string, to: string, amount: bigint) =>
    run.chain.tx(person(from), 'transfer', {
      market: '',
      to: run.id(to),
      amount: amount as Money,
      memo: new Uint8Array(0),
    });
  const settle = (period: bigint): void => {
    if (options.mechanism !== 'metered')
      run.trade(period, [{ seller: 'sun', buyer: 'shade', wh: 1000n }]);
    run.deliver(period, { sun: [0n, 900n], shade: [1500n, 0n] });
  };
  const build = (day: string, who = 'shade', node = clientOf(view)): Promise<Statement> => {
    const span = { from: day, to: day, zone: ZONE };
    const account = printAccount(run.id(who));
    return buildStatement(node, { account, span, withNeighbours: false, withBalance: true });
  };
  const getKnown = () => knownGenesis(view.genesis, view.chainNowMs());
  return { view, run, book, transfer, settle, build, getKnown };
}

const getBalance = ({ balance }: Statement) => balance ?? assert.fail('it has no balance');
const listMovements = (statement: Statement): string[] =>
  getBalance(statement).movements.map(({ kind, amount }) => `${kind} ${Number(amount)}`);

/** Two days. The second has a top-up and a payout that cancel, and a payout after its last bill. */
function runTwoDays(options?: CleanOptions) {
  const chain = openChain(options);
  const { run, book, transfer, settle } = chain;
  run.now(book('issue', 50n * UNIT));
  settle(1n);
  run.now(book('redeem', 40n * UNIT), transfer('shade', 'centre', 5n * UNIT));
  run.now(transfer('shade', 'sun', 3n * UNIT), transfer('sun', 'shade', UNIT));
  run.block(5n * PERIOD);
  settle(MIDNIGHT - 1n);
  const atMidnight = run.available('shade');
  run.now(book('issue', 7n * UNIT), book('redeem', 7n * UNIT));
  settle(MIDNIGHT + 2n);
  run.now(transfer('shade', 'centre', 9n * UNIT));
  run.now();
  return { ...chain, atMidnight };
}

for (const mechanism of ['metered', 'uniform'])
  test(`in ${mechanism}, each cent is in exactly one statement`, async () => {
    const { run, build, getKnown, atMidnight } = runTwoDays({ mechanism });
    const [first, second] = [await build(DAYS[0]), await build(DAYS[1])];
    assert.deepEqual(listMovements(first), [
      ...['topUp 50', 'payout -40', 'payout -5'],
      ...['transfer -3', 'transfer 1'],
    ]);
    assert.deepEqual(listMovements(second), ['topUp 7', 'payout -7', 'payout -9']);
    const [one, two] = [getBalance(first), getBalance(second)];
    assert.deepEqual([one.topUps, one.payouts, one.transfers].map(Number), [50, -45, -2]);
    assert.deepEqual([one.opening, one.closing, two.opening, two.closing].map(digitsOf), [
      1_000_000n * UNIT,
      atMidnight,
      atMidnight,
      run.available('shade'),
    ]);
    const ofSeller = [await build(DAYS[0], 'sun'), await build(DAYS[1], 'sun')];
    for (const statement of [first, second, ...ofSeller]) {
      assert.equal(faultsIn(statement, getKnown()), '');
      assert.notEqual(Number(getBalance(statement).bills), 0);
      assert.equal(Number(getBalance(statement).other), 0);
    }
  });

const days = runTwoDays({ mechanism: 'metered' });

test('an altered figure, kind or time of the balance is named', async () => {
  const statement = await days.build(DAYS[0]);
  const { movements, ...sums } = getBalance(statement);
  const check = (change: object): string =>
    faultsIn({ ...statement, balance: { movements, ...sums, ...change } }, days.getKnown());
  for (const field of Object.keys(sums)) assert.equal(check({ [field]: '1' }), ` balance.${field}`);
  for (const field of ['time', 'kind', 'counterparty', 'amount']) {
    const altered = movements.map((one, i) => (i === 3 ? { ...one, [field]: 'payout' } : one));
    assert.equal(check({ movements: altered }), ` balance.movements.3.${field}`);
  }
  assert.match(check({ movements: [...movements, movements[0]] }), /^BAD_PROOF .*one for each/);
  const { hash } = checkStatement(statement, days.getKnown());
  assert.equal(faultsIn(statement, { header: hash }), '');
});

test('an entry counts only once, for its own account and in its own statement', async () => {
  const [statement, next, other] = [
    await days.build(DAYS[0]),
    await days.build(DAYS[1]),
    await days.build(DAYS[0], 'sun'),
  ];
  const [own = [], later = [], foreign = []] = [statement, next, other].map(
    ({ proof }) => proof.entries,
  );
  const check = (entries: readonly string[] | undefined, of = statement): string =>
    faultsIn({ ...of, proof: { ...of.proof, entries } }, days.getKnown());
  const [topUp = ''] = own;
  assert.match(check([topUp, ...own]), /entry 1 is repeated/);
  assert.match(check([...own, ...later]), /belongs to another statement/);
  assert.match(check([topUp, ...later], next), /entry 0 belongs to another statement/);
  assert.match(check(foreign), /entry 0 is no journal entry of this account/);
  assert.match(check([topUp.replace(/.$/, (digit) => (digit === '0' ? '1' : '0'))]), /signed/);
  assert.match(check(undefined), /together with the balance/);
});

test('a payout that a node leaves out stands on the page as another change', async () => {
  const honest = clientOf(days.view).call as (name: string, params: unknown) => Promise<object>;
  const call = async (name: string, params: unknown): Promise<object> => {
    const found: { entries?: { type: string }[] } = await honest(name, params);
    return { ...found, entries: found.entries?.filter(({ type }) => type !== 'redeem') };
  };
  const statement = await days.build(DAYS[0], 'shade', { call } as unknown as Caller);
  const checked = checkStatement(statement, days.getKnown());
  assert.deepEqual([checked.faults, Number(getBalance(statement).other)], [[], -40]);
  const page = statementPage(statement, 'en', sealOf(checked));
  const text = page.replace(/<script.*/s, '').replace(/(<[^>]*>)+/g, '|');
  assert.match(text, /Payout that you requested\|31 December 1969, 22:40\|−5.00\|/);
  assert.match(text, /Other changes\|−40.00\|Closing balance/);
  const hidden = page.replace(/<tr class=""><td>Other changes.*?<\/tr>/, '');
  assert.deepEqual(
    pageFaults(hidden, statement, sealOf(checked)).map(({ field }) => field),
    ['balance.other'],
  );
});

test('without the journal, the marks still prove both balances', async () => {
  const honest = clientOf(days.view).call as (name: string, params: unknown) => Promise<object>;
  const call = (name: string, params: unknown): Promise<object> =>
    name === 'account_journal'
      ? Promise.reject(new ProtocolError('HISTORY_PRUNED', 'the events were dropped'))
      : honest(name, params);
  const statement = await days.build(DAYS[1], 'shade', { call } as unknown as Caller);
  assert.equal(faultsIn(statement, days.getKnown()), '');
  assert.equal(digitsOf(getBalance(statement).opening), days.atMidnight);
  assert.equal(digitsOf(getBalance(statement).closing), days.run.available('shade') + 9n * UNIT);
});

test('a flood of tiny transfers hides no payout, and their rest is shown', async () => {
  const { run, book, transfer, settle, build, getKnown } = openChain({ mechanism: 'metered' });
  run.now(book('issue', UNIT), book('redeem', 40n * UNIT));
  for (let sent = 0; sent < MAX_MOVEMENTS; sent += 50)
    run.now(...Array.from({ length: 50 }, () => transfer('sun', 'shade', 1n)));
  settle(1n);
  run.now();
  const statement = await build(DAYS[0]);
  const { movements, payouts, other } = getBalance(statement);
  assert.deepEqual([movements.length, Number(payouts), digitsOf(other)], [MAX_MOVEMENTS, -40, 2n]);
  assert.equal(faultsIn(statement, getKnown()), '');
  assert.match(statementPage(statement, 'de'), /"balance.other">0,000002</);
});

// Open votes as the console lists them, and the households that only the chain knows.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as tie from '../../cli/src/commands/tie.js';
import { TestNode } from '../../cli/test/testNode.js';
import type { Money } from '../../core/src/amount.js';
import { PAYOUT_MEMO } from '../../home/src/money/payout.js';
import { createHandover } from '../../operator/src/governance/handOver.js';
import { findRequests } from '../src/bank/payoutRequests.js';
import { checkNotMoved } from '../src/neighbours/centreRole.js';
import { toHex } from '../../core/src/bytes.js';
import type { ChangeKind } from '../../core/src/changes.js';
import { HOUR_MS } from '../../core/src/time.js';
import { messages } from '../../messages/generated/de/errors.js';
import { formatExplanation } from '../../messages/src/explanation.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { checkConsoleTx } from '../src/console/signingPolicy.js';
import { changesOf } from '../../operator/src/governance/changeList.js';
import { createTerms } from '../../operator/src/governance/terms.js';
import { castVote, listOpenVotes } from '../src/console/votes.js';
import { listRoster } from '../src/console/roster.js';
import { useRegister } from '../src/office/openRegister.js';
import { type Actor, type NewTx, openActor, submitTx } from '../../operator/src/signing/submit.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { startTestConsole } from './console.js';

const validators = ['centre', 'v2', 'v3', 'v4'].map((name) => ({
  name,
  organisation: name,
  publicKey: toHex(person(name).key),
}));

test('the console votes on prices, and sends an upgrade to the terminal', async (t) => {
  const genesis = testGenesis([], { validators });
  const node = await TestNode.start({ genesis, modules: [], keys: ['centre', 'v2'] });
  t.after(() => node.stop());
  node.view.block(1000n);
  const open = (name: string) => openActor({ dir: node.dir, key: node.file(`${name}.json`) });
  const other = await open('v2');
  const { client } = other;
  const centre: Actor = { ...(await open('centre')), checkTx: (tx) => checkConsoleTx(client, tx) };
  const office = { client, openCentre: async () => centre };
  const from = '1970-02-01T00:00Z';
  await submitTx(other, (await createTerms(other, 'spot', { retail: '0.99', from })).tx, {});
  const body = { market: '', version: NEWEST_VERSION + 1, height: 100n };
  await submitTx(other, { kind: 'upgrade', body }, {});

  const [upgrade = assert.fail(), terms = assert.fail()] = await listOpenVotes(office);
  assert.deepEqual(
    [upgrade.place, terms.place, terms.fromMs],
    ['terminal', 'console', Date.parse(from)],
  );
  assert.deepEqual(
    terms.differences.map(({ name, after }) => [name, after]),
    [['retail', '0.99']],
  );
  await assert.rejects(castVote(centre, upgrade.id, true), { code: 'NOT_ALLOWED' });
  await castVote(centre, terms.id, true);
  assert.deepEqual(
    (await listOpenVotes(office)).map(({ ownVote, missing }) => [ownVote, missing]),
    [
      [undefined, 2],
      ['for', 1],
    ],
  );
});

test('a proposal for maxOrders says what stands against it', async (t) => {
  const propose = async (change: object, maxOrders: number) => {
    const genesis = testGenesis([], { validators, layout: 'tree', ...change });
    const node = await TestNode.start({ genesis, modules: [], keys: ['v2'] });
    t.after(() => node.stop());
    node.view.block(1000n);
    const actor = await openActor({ dir: node.dir, key: node.file('v2.json') });
    const { tx } = await createTerms(actor, 'spot', { param: [['maxOrders', `${maxOrders}`]] });
    await submitTx(actor, tx, {});
    const [vote] = await listOpenVotes({ client: actor.client, openCentre: async () => actor });
    return vote?.differences;
  };
  assert.deepEqual(await propose({}, 50_000), [
    { name: 'maxOrders', before: '10000', after: '50000' },
  ]);
  await assert.rejects(propose({ format: 6 }, 50_000), /requires rules version 7/);
  const lines = [{ id: 'main', from: 'grid', to: 'street', capacity: '100' }];
  const params = { feedIn: '0.08', retail: '0.30', maxOrders: 100 };
  const checked = {
    feeder: { nodes: ['grid', 'street'], lines },
    markets: [{ id: 'spot', mechanism: 'neighbourhood', params, modules: { security: true } }],
  };
  await assert.rejects(propose(checked, 1415), /can take 1 to 1414 orders/);
  assert.equal((await propose(checked, 1414))?.[0]?.after, '1414');
});

test('the details of open votes can be worded in the language of the page', async (t) => {
  const genesis = testGenesis([], { validators });
  const node = await TestNode.start({ genesis, modules: [], keys: ['centre', 'v2'] });
  t.after(() => node.stop());
  node.view.block(1000n);
  const actor = await openActor({ dir: node.dir, key: node.file('v2.json') });
  const validator = node.view.test.id(person('v3'));
  const lines = [{ id: 'main', from: 'grid', to: 'north', capacityW: 50_000n }];
  const proposals: NewTx<ChangeKind>[] = [
    { kind: 'upgrade', body: { market: '', version: NEWEST_VERSION + 1, height: 100n } },
    { kind: 'leave', body: { market: '', validator, reason: 'Umzug', allowSmall: true } },
    { kind: 'feeder', body: { market: '', lines } },
  ];
  for (const tx of proposals) await submitTx(actor, tx, {});
  const votes = await listOpenVotes({ client: actor.client, openCentre: async () => actor });
  assert.deepEqual(
    votes.map(({ details }) => details && formatExplanation(details, messages, 'page')),
    [
      'Der Netzstrang hat diese Leitungen: main (grid bis north, 50000 W).',
      'v3 wird als Validator entfernt, auch wenn weniger als vier bleiben. Grund: Umzug',
      `Ab Block 100 gelten die Regeln der Version ${NEWEST_VERSION + 1}.`,
    ],
  );
});

test('the details of a tie have its terms and the header that the node names', async (t) => {
  const start = async (name: string): Promise<TestNode> => {
    const genesis = testGenesis([], { name, validators });
    const node = await TestNode.start({ genesis, modules: [tie], keys: ['v2'] });
    t.after(() => node.stop());
    node.view.block(1000n);
    return node;
  };
  const [village, town] = [await start('village'), await start('town')];
  const key = village.file('v2.json');
  const terms = ['--export', '20', '--import', '10', '--fee', '0.01', '--limit', '50'];
  await village.json('tie', 'propose', 'valley', ...terms, '--peer-dir', town.dir, '--key', key);
  const actor = await openActor({ dir: village.dir, key });
  const [vote] = await listOpenVotes({ client: actor.client, openCentre: async () => actor });
  const [{ about, body } = assert.fail()] = await changesOf(actor.client, { open: true });
  const header = /header at height 1 with the hash \w{64} and 4 validators/.exec(about)?.[0];
  assert.equal(
    formatEnglish(vote?.details ?? assert.fail()),
    'The market spot trades over the tie valley with the market spot. It exports up to 20 kW and ' +
      'imports up to 10 kW, with a fee of 0.01 CNY/kWh and a limit of 50 CNY. The other market ' +
      `is on the chain ${body.peerChain}. The tie trusts its ${header}.`,
  );
});

test('the prices of a proposal are refused in the terms of the form', async (t) => {
  const site = await startTestConsole({ market: 'metered' });
  t.after(() => site.stop());
  const market = (await site.call('tariffs_list', {})).markets[0]?.id ?? '';
  for (const [prices, code, message] of [
    [{ retail: 'abc' }, 'AMOUNT_GRAMMAR', /"abc" is not a valid price/],
    [{ feedIn: '0.5' }, 'PARAM_RANGE', /to the grid must not exceed the price from the grid/],
    [{ price: '0.5' }, 'PARAM_RANGE', /the price between neighbours must be/],
  ] as const)
    await assert.rejects(site.call('tariffs_previewProposal', { market, prices }), {
      code,
      message,
    });
});

test('a household of the genesis file is listed although the register lacks it', async (t) => {
  const node = await TestNode.start({
    genesis: testGenesis(['home']),
    modules: [],
    keys: ['centre'],
  });
  t.after(() => node.stop());
  node.view.block(BigInt(HOUR_MS));
  const { client } = await openActor({ dir: node.dir, key: node.file('centre.json') });
  const roster = await useRegister(node.dir, (register) => listRoster({ register, client }), {
    create: true,
  });
  assert.deepEqual(
    roster.map(({ id, account, state }) => [id, account, state]),
    [[undefined, node.idOf('home'), 'neverReported']],
  );
});

test('consensus 8.5o: a new centre redeems the payouts sent to the old one', async (t) => {
  const keys = ['centre', 'v2', 'v3', 'v4', 'ann'];
  const node = await TestNode.start({
    genesis: testGenesis(['ann'], { validators }),
    modules: [],
    keys,
  });
  t.after(() => node.stop());
  node.view.block(1000n);
  const open = (name: string) => openActor({ dir: node.dir, key: node.file(`${name}.json`) });
  const [old, heir, home] = [await open('centre'), await open('v2'), await open('ann')];
  const body = { market: '', to: old.account, amount: 5n as Money, memo: PAYOUT_MEMO };
  await submitTx(home, { kind: 'transfer', body }, { wait: true });
  const handover = await createHandover(heir, { publicKey: heir.signer.publicKey });
  const { id } = await submitTx(heir, handover, { wait: true });
  for (const name of ['v3', 'v4']) await castVote(await open(name), id, true);
  await submitTx(
    home,
    { kind: 'transfer', body: { ...body, amount: 7n as Money } },
    { wait: true },
  );

  const requests = await findRequests(heir.client, 0n);
  assert.deepEqual(
    requests.map(({ change }) => [change.account, change.amount]),
    [5n, 7n].map((amount) => [node.idOf('centre'), amount]),
  );
  const redemption = {
    market: '',
    account: old.account,
    amount: 12n as Money,
    reference: PAYOUT_MEMO,
  };
  const tx = { kind: 'redeem', body: redemption } as const;
  await assert.rejects(submitTx(old, tx, { wait: true }), { code: 'CENTRE_MOVED' });
  await assert.rejects(checkNotMoved(old.client, old.signer.publicKey), { code: 'CENTRE_MOVED' });
  assert.equal((await submitTx(heir, tx, { wait: true })).status, 'final');
});

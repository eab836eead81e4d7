// A light client and a node: from genesis or a checkpoint to the newest state, and what single
// leaves tell of it, believed by proofs alone.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { sha256 } from '../../../core/src/hash.js';
import { decodeHeader } from '../../../core/src/header.js';
import { verifyInclusion } from '../../../core/src/merkle.js';
import { verifyEventProof } from '../../../light/src/event.js';
import { follow } from '../../../light/src/follow.js';
import { trustedCheckpoint, trustedGenesis } from '../../../light/src/start.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { chainOf as chainAtGenesis } from '../../../state/src/genesis/start.js';
import { chooseFormat, person, testGenesis } from '../../../state/test/harness.js';
import { transferOf } from '../../../state/test/trade.js';
import { leafQuestion, proven } from '../../../client/src/verify/proven.js';
import { showLine } from '../../src/methods/show.js';
import { asksOf } from './asks.js';

function chainOf(blocks: number): FakeView {
  const view = new FakeView(testGenesis(['ann', 'bob']));
  for (let i = 1; i <= blocks; i++) view.block(1000n * BigInt(i));
  return view;
}

const optionsOf = ({ chain }: FakeView) => ({
  chainId: chain.chainId,
  trustingPeriodMs: BigInt(chain.consensus.trustingPeriodMs),
});

test('from the genesis file to the newest header, and to an account under it', async () => {
  const view = chainOf(5);
  const { chain } = view;
  const setOf = view.validators.bind(view);
  view.validators = (height) => {
    assert.equal(height, 6n, 'an old node knows no more than the set of today');
    return setOf(height);
  };
  const asks = asksOf(view);
  const validators = [person('v1').key];
  const genesis = trustedGenesis({ chainId: chain.chainId, time: 0n, validators });
  const { hops } = await asks.light_path({ fromHeight: 0n, fromHash: chain.chainId });
  const way = follow(genesis, hops as never, view.chainNowMs(), optionsOf(view));
  assert.ok(way.code === 'ok', way.code);
  assert.equal(way.trusted.height, 5n);

  const { header } = present(way.believed.at(-1), 'the newest header');
  const ann = view.test.id(person('ann'));
  const { at: _, ...told } = asks.account_get({ account: ann });
  const question = leafQuestion(chain, 'account_get', { account: ann });
  let calls = 0;
  const found = await proven(
    present(question, 'leaves'),
    { chain, header },
    async (keys, height) => {
      calls++;
      return asks.light_leaves({ leaves: [...keys], height }).leaves;
    },
  );
  assert.deepEqual(found, told);
  assert.ok(calls <= 3, `${calls} questions for one account`);
});

test('consensus 8.6: leaves are read by the rules of their header', async () => {
  const view = new FakeView({ ...testGenesis(['ann']), ...chooseFormat(1) });
  const chain = chainAtGenesis(view.genesis);
  const ann = view.test.id(person('ann'));
  const named = async (): Promise<unknown> => {
    const { head: header } = view.block(view.tip().timeMs + 1000n).block;
    const asks = asksOf(view);
    const found = await proven(
      present(leafQuestion(chain, 'account_get', { account: ann }), 'leaves'),
      { chain, header },
      async (keys, height) => asks.light_leaves({ leaves: [...keys], height }).leaves,
    );
    return (found as { readonly nickname: string }).nickname;
  };
  assert.equal(await named(), '');
  view.test.upgrade();
  view.block(view.tip().timeMs + 1000n, [
    view.test.tx(person('ann'), 'nickname', { market: '', name: 'Ann' }),
  ]);
  assert.equal(await named(), 'Ann');
});

test('a line of a receipt is proven under any newer header', async () => {
  const view = chainOf(3);
  const ann = view.test.id(person('ann'));
  const to = view.test.id(person('bob'));
  const tx = transferOf(view.test, { from: person('ann'), to, amount: 70n });
  view.block(4000n, [tx]);
  for (let i = 5; i <= 12; i++) view.block(1000n * BigInt(i));
  const asks = asksOf(view);
  const { entries } = asks.account_journal({ account: ann });
  const asked = { id: tx.id, kind: 'entry' as const, account: ann };
  for (const under of [5n, 8n, 12n]) {
    const found = await asks.event_proof({ ...asked, under });
    assert.equal(found.place, entries[0]?.place);
    const header = decodeHeader(found.headerBytes);
    const event = header && verifyEventProof(header, found.proof);
    assert.ok(event?.code === 'ok');
    assert.equal(event.header.height, 4n);
    assert.equal(showLine(event.line).fields.available, -70n);
    assert.deepEqual(await asks.event_proof({ place: found.place, under }), found);
  }
  const early = async () => asks.event_proof({ ...asked, under: 4n });
  await assert.rejects(early, /header newer than/);
});

test('light-clients 1.4: a path proves an older header under the target header', async () => {
  const view = chainOf(7);
  const asks = asksOf(view);
  const from = { fromHeight: 0n, fromHash: view.chain.chainId, toHeight: 6n };
  const { historyRoot } = asks.chain_header({ height: 6n });
  for (const ancestorHeight of [1n, 3n, 5n]) {
    const { ancestor = assert.fail() } = await asks.light_path({ ...from, ancestorHeight });
    const place = { index: Number(ancestorHeight) - 1, count: 5 };
    const hash = sha256(ancestor.header);
    assert.ok(verifyInclusion(historyRoot as never, hash, place, ancestor.path as never));
  }
  for (const ancestorHeight of [0n, 6n, 7n])
    await assert.rejects(async () => asks.light_path({ ...from, ancestorHeight }), {
      code: 'NOT_FOUND',
    });
});

test('a checkpoint is its height and hash; another hash is a conflict', async () => {
  const view = chainOf(6);
  const { chainId } = view.chain;
  const asks = asksOf(view);
  const { hash } = asks.chain_header({ height: 2n });
  const path = await asks.light_path({ fromHeight: 2n, fromHash: hash, start: true });
  const checkpoint = { chainId, height: 2n, hash: hash as never };
  const { header, next } = path.start!;
  const trusted = trustedCheckpoint(checkpoint, header, next as never);
  assert.ok(!('code' in trusted));
  const way = follow(trusted, path.hops as never, view.chainNowMs(), optionsOf(view));
  assert.ok(way.code === 'ok' && way.trusted.height === 6n, way.code);
  const other = async () => asks.light_path({ fromHeight: 2n, fromHash: sha256(hash) });
  await assert.rejects(
    other,
    (error) => error instanceof ProtocolError && error.code === 'CONFLICT',
  );
  assert.notEqual(toHex(hash), toHex(chainId));
});

test('a node without the first blocks leads on who trusts one of them', async () => {
  const view = chainOf(6);
  const { chainId } = view.chain;
  const { hash } = asksOf(view).chain_header({ height: 2n });
  view.prunedBelow = 4n;
  const asks = asksOf(view);
  const validators = [person('v1').key];
  const genesis = trustedGenesis({ chainId, time: 0n, validators });
  const older = { ...genesis, height: 2n, hash: hash as never, time: 2000n };
  for (const from of [genesis, older]) {
    const asked = { fromHeight: from.height, fromHash: from.hash };
    const { hops } = await asks.light_path(asked);
    const way = follow(from, hops as never, view.chainNowMs(), optionsOf(view));
    assert.ok(way.code === 'ok' && way.trusted.height === 6n, way.code);
  }
  const start = async () => asks.light_path({ fromHeight: 2n, fromHash: hash, start: true });
  await assert.rejects(start, (error: ProtocolError) => error.code === 'HISTORY_PRUNED');
});

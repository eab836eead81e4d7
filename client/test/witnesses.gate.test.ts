// Witnesses against the proofs of single leaves, on random chains of both layouts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fromHex, toHex } from '../../core/src/bytes.js';
import { decode, encode } from '../../core/src/codec/codec.js';
import { printAccount } from '../../core/src/ids.js';
import { verifyTreeProof } from '../../light/src/leaf.js';
import { FakeView } from '../../node/test/fakeView.js';
import { type Asked, askLeaves } from '../../rpc/src/client/given.js';
import { errorOf } from '../../rpc/src/client/http.js';
import { served } from '../../rpc/src/methods/serve.js';
import { type Update, updateField } from '../../rpc/src/methods/witnessForm.js';
import { createDispatch } from '../../rpc/src/server/dispatch.js';
import { freeBudget } from '../../rpc/test/server/fixture.js';
import { ACCOUNTS, BALANCES, REPLAY, TABLES } from '../../state/src/schema.js';
import { findLayout } from '../../state/src/sheets/layout.js';
import type { Table } from '../../state/src/table.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { transferOf } from '../../state/test/trade.js';
import { createRandom } from '../../state/test/whole/random.js';
import { SEEDS } from '../../test/seed.js';
import { Witnesses } from '../src/verify/witnesses.js';

const NAMES = Array.from({ length: 12 }, (_, i) => `home ${i}`);

/** `account`: the household that asks; the operator unless given. */
function connect(layout: string, account?: string) {
  const view = new FakeView(testGenesis(NAMES, { layout }), { statesKept: 4 });
  view.block(1000n);
  const idOf = (name: string) => view.test.id(person(name));
  const session = {
    scopes: new Set(account ? ['read'] : ['read', 'operate']),
    accounts: new Set(account ? [printAccount(idOf(account))] : []),
    reads: freeBudget(),
    vital: freeBudget(),
  };
  const dispatch = createDispatch(served(view));
  const wire = { calls: [] as string[], bytes: 0, alter: (update: Update) => update };
  const call = async (method: string, params: object) => {
    const request = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
    const text = String(await dispatch(request, { session } as never));
    const { result, error } = JSON.parse(text);
    wire.calls.push(method);
    wire.bytes += text.length;
    if (error) throw errorOf(error);
    if (method !== 'light_update') return result;
    const update = decode(updateField, fromHex(result.bytes) as Uint8Array, { maxBytes: 1e6 });
    return { ...result, bytes: toHex(encode(updateField, wire.alter(update))) };
  };
  const plain = { name: 'v1', call } as Asked;
  const node = { ...plain, witnesses: new Witnesses() };
  let trusted = { height: 0n, hash: view.chain.chainId };
  const follow = async () => {
    const { hops } = await node.witnesses.fetchHops(node, trusted);
    trusted = view.tip();
    return hops;
  };
  const pay = (from: string, to: string) =>
    transferOf(view.test, { from: person(from), to: idOf(to), amount: 1n });
  const addBlock = (txs: Parameters<FakeView['block']>[1] = []) =>
    view.block(view.tip().timeMs + 1000n, txs);
  const keyOf = (table: { kind: number }, name: string) => ({ kind: table.kind, key: idOf(name) });
  return { view, plain, node, wire, follow, pay, addBlock, keyOf };
}

for (const seed of SEEDS)
  for (const layout of ['tree', 'sheets'])
    test(`light-clients 4.8: the proofs of light_leaves (${layout}, seed ${seed})`, async () => {
      const { view, plain, node, follow, pay, addBlock, keyOf } = connect(layout);
      const random = createRandom(seed);
      const switching = { market: '', layout: 'sheets' } as const;
      const seen = NAMES.map((name) => keyOf(BALANCES, name)) as {
        kind: number;
        key: Uint8Array;
      }[];
      for (let round = 0; round < 40; round++) {
        if (round === 20 && layout === 'tree')
          addBlock(['centre', 'v1'].map((by) => view.test.tx(person(by), 'layout', switching)));
        // More than four blocks outlast the state that the witness builds on.
        for (let blocks = random.pick([0, 1, 1, 1, 2, 6]); blocks > 0; blocks--)
          addBlock(random.some(NAMES.slice(1), 0.2).map((name) => pay(name, 'home 0')));
        const hops = await follow();
        assert.ok(hops.every(({ set }) => set.length === 1));
        const { height } = view.tip();
        const table = random.pick(TABLES as readonly Table<unknown, unknown>[]);
        for (const { keyBytes } of random.some(view.world().entries(table), 0.3))
          seen.push({ kind: table.kind, key: keyBytes });
        seen.push({ kind: random.pick([1, 2, 10, 17]), key: random.bytes(20) });
        seen.push({ kind: REPLAY.kind, key: REPLAY.keyBytes({ height: height + 1n } as never) });
        for (const at of [height, height, height - 1n]) {
          if (view.stateOf(at) === undefined) continue;
          const keys = [random.pick(seen), ...random.some(seen, 0.2)].slice(0, 64);
          assert.deepEqual(await askLeaves(node, at, keys), await askLeaves(plain, at, keys));
        }
      }
      assert.equal(findLayout(view.world()), 'sheets');
    });

test('light-clients 4.8: keys come with the next header, cheaply if unchanged', async () => {
  const { view, plain, node, wire, follow, pay, addBlock, keyOf } = connect('sheets');
  const keys = NAMES.flatMap((name) => [keyOf(BALANCES, name), keyOf(ACCOUNTS, name)]);
  await follow();
  await askLeaves(node, 1n, keys);
  addBlock([pay('home 1', 'home 2')]);
  Object.assign(wire, { calls: [], bytes: 0 });
  await follow();
  await askLeaves(node, 2n, keys);
  assert.ok(node.witnesses.findHistory(1n, view.tip()));
  const { calls, bytes } = wire;
  assert.deepEqual(calls, ['light_update']);
  await askLeaves(plain, 2n, keys);
  assert.ok(bytes < 0.15 * wire.bytes, `${bytes} of ${wire.bytes} bytes`);
});

for (const layout of ['tree', 'sheets'])
  test(`light-clients 4.8: a block during the call changes no witness (${layout})`, async (t) => {
    const { view, plain, node, follow, pay, addBlock, keyOf } = connect(layout);
    const keys = [keyOf(BALANCES, 'home 1')];
    await follow();
    await askLeaves(node, 1n, keys);
    addBlock([pay('home 1', 'home 2')]);
    const readPath = view.historyPath.bind(view);
    t.mock.method(view, 'historyPath', (...args: Parameters<typeof readPath>) => {
      addBlock([pay('home 1', 'home 3')]);
      return readPath(...args);
    });
    await follow();
    assert.equal(view.tip().height, 3n);
    assert.deepEqual(await askLeaves(node, 2n, keys), await askLeaves(plain, 2n, keys));
  });

const [SAME, NEW_VALUE] = [5, 7];

/** Each way to leave one part of a witness out, and all of it. */
function listOmissions({ witness = assert.fail() }: Update) {
  const { tags, values, rows } = witness;
  const unchanged = { bytes: undefined, changed: 0, siblings: [] };
  const taking = [...tags.keys()].filter((i) => tags[i] === 3 || tags[i] === NEW_VALUE);
  return [
    { ...witness, tags: Uint8Array.of(SAME) },
    { ...witness, tags: tags.slice(0, -1) },
    ...taking.flatMap((at, i) =>
      tags[at] === NEW_VALUE
        ? { ...witness, tags: tags.with(at, SAME), values: values.toSpliced(i, 1) }
        : [],
    ),
    ...rows.flatMap((row, i) => [
      { ...witness, rows: rows.toSpliced(i, 1) },
      ...(row.bytes ? [{ ...witness, rows: rows.with(i, { ...row, ...unchanged }) }] : []),
    ]),
  ];
}

for (const layout of ['tree', 'sheets'])
  test(`light-clients 4.8: an omitted change is caught (${layout})`, async () => {
    for (let [index, count] = [0, 1]; index < count; index++) {
      const { view, node, wire, follow, pay, addBlock, keyOf } = connect(layout, 'home 1');
      const own = keyOf(BALANCES, 'home 1');
      await follow();
      await askLeaves(node, 1n, [own]);
      addBlock([pay('home 1', 'home 2')]);
      wire.alter = (update) => {
        count = listOmissions(update).length;
        return { ...update, witness: listOmissions(update)[index] };
      };
      const check = async () => {
        await follow();
        const [{ value, proof } = assert.fail()] = await askLeaves(node, 2n, [own]);
        const claim = { ...own, root: view.tip().stateRoot, value: value ?? undefined };
        return verifyTreeProof(claim, proof) ? 'accepted' : 'BAD_PROOF';
      };
      assert.equal(await check().catch(({ code }) => code), 'BAD_PROOF', `omission ${index}`);
      assert.ok(count >= 3);
    }
  });

test("light-clients 4.8: a household gets no witness of a neighbour's balance", async () => {
  const { view, node, wire, follow, addBlock, keyOf } = connect('sheets', 'home 1');
  wire.alter = (update) => ({ ...update, witness: undefined });
  await follow();
  const other = keyOf(BALANCES, 'home 2');
  await assert.rejects(askLeaves(node, 1n, [other]), { code: 'RPC_TOKEN' });
  addBlock();
  wire.alter = (update) => {
    assert.deepEqual(update.witness?.values, [], "the layout's leaf is the operator's");
    return update;
  };
  await follow();
  const [own] = await askLeaves(node, view.tip().height, [keyOf(BALANCES, 'home 1')]);
  assert.ok(own?.value);
});

// The gateway's readings go out together, against the real rules and RPC server.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { printAccount } from '../../core/src/ids.js';
import { walletOf } from '../../client/src/agent/wallet.js';
import { nodeBackend } from '../../platform/src/crypto/backend.js';
import { FakeView } from '../../node/test/fakeView.js';
import { createClient } from '../../rpc/src/client/typedClient.js';
import { served } from '../../rpc/src/methods/serve.js';
import { createRpcServer } from '../../rpc/src/server/server.js';
import { METERS } from '../../state/src/schema.js';
import { PERIOD, person, testGenesis } from '../../state/test/harness.js';
import { Batcher, type Member, type Offer } from '../src/meters/batcher.js';

const NAMES = ['ann', 'ben', 'cem'];

test('meters appoint the first key, which signs for all; neighbours stay unseen', async (t) => {
  const view = new FakeView(testGenesis(NAMES));
  const accounts = [printAccount(view.test.id(person('ann')))];
  const tokens = [{ token: 'T', scopes: ['read', 'trade'] as const, accounts }];
  const server = await createRpcServer({ ...served(view), tokens });
  const client = createClient({ url: await server.listen(), token: 'T' });
  t.after(() => server.close());
  const members = NAMES.map((name, place): Member => {
    const { seed, key: publicKey } = person(`${name} meter`);
    const keys = { name, owner: { seed, publicKey }, meter: { seed, publicKey } };
    const wallet = walletOf(keys, { chainId: view.chain.chainId, backend: nodeBackend() });
    return { place, publicKey, keyHolder: 'unknown', wallet };
  });
  const batcher = new Batcher(client);
  for (const member of members) batcher.join(member);
  const carry = (member: Member, from: bigint, importWh: bigint) =>
    batcher.carry({
      member,
      maxTxBytes: 16_384,
      waitMs: 600_000,
      turnMs: 1,
      registers: { endMs: Number(PERIOD), importWh, exportWh: 0n },
      window: { from, until: from + PERIOD },
    });
  view.block(PERIOD + 1n);
  for (const member of members.slice(1)) assert.equal(await carry(member, PERIOD, 1n), false);
  view.block(PERIOD + 2n);

  const imports = [10n, 10n ** 9n, 30n];
  const carried = Promise.all(members.map((one, i) => carry(one, PERIOD + 1n, imports[i] ?? 0n)));
  while (view.pending.size === 0) await new Promise((resolve) => setTimeout(resolve, 1));
  const [batch, ...others] = view.pending.values();
  assert.ok(batch?.kind === 'readings' && others.length === 0);
  view.block(PERIOD + 3n);
  assert.deepEqual(await carried, [true, true, true]);
  const shown = members.map(({ wallet }) => view.world().get(METERS, wallet.id)?.importWh);
  assert.deepEqual(shown, [10n, 0n, 30n]);

  const { receipt } = await client.call('tx_get', { id: toHex(batch.id) });
  assert.deepEqual(
    receipt?.lines.map(({ account }) => account),
    accounts,
  );
  const block = await client.call('chain_block', { height: `${view.tip().height}` });
  const seen = block.transactions.find(({ kind }) => kind === 'readings');
  assert.deepEqual(Object.keys(seen?.body ?? {}), ['validFrom', 'validUntil', 'market']);
});

test('a reading takes no work for the other meters, and the signer follows the group', async () => {
  let looks = 0;
  const signers: number[] = [];
  const batcher = new Batcher({ call: async () => ({}) } as never);
  const sign = ({ body }: { body: { gatewayKey: number } }) => signers.push(body.gatewayKey);
  const createMember = (place: number, keyHolder = 'operator') =>
    ({
      place,
      publicKey: place,
      wallet: { sign },
      get keyHolder() {
        looks += 1;
        return keyHolder;
      },
    }) as unknown as Member;
  for (let place = 99; place >= 0; place--) batcher.join(createMember(place));
  const offer = { member: createMember(50) } as Offer;
  looks = 0;
  await batcher.carry(offer);
  assert.ok(looks < 10, `${looks} looks at meters`);
  batcher.join(createMember(0, 'home'));
  await batcher.carry(offer);
  assert.deepEqual(signers, [0, 1]);
});

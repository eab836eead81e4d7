// The centre of a live community issues what homes have spent: on a real state, by its own answers.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { served } from '../../rpc/src/methods/serve.js';
import { walletOf } from '../../client/src/agent/wallet.js';
import { nodeBackend } from '../../platform/src/crypto/backend.js';
import { FakeView } from '../../node/test/fakeView.js';
import { toJson } from '../../rpc/src/protocol/encode.js';
import { person } from '../../state/test/harness.js';
import { topUp } from '../src/demo/live.js';
import { makeGenesis } from '../src/network/genesis.js';
import { newHomes, secretOf } from '../src/network/keys.js';

const START_MS = Date.UTC(2026, 11, 22, 6);

test('a home has again in the morning what it had at the beginning', async () => {
  const homes = newHomes(['home-1', 'home-2']);
  const peer = (name: string) => ({ name, publicKey: person(name).key, address: '' });
  const json = makeGenesis({
    ...{ name: 'live', mechanism: 'uniform', rate: 1, wallStartMs: 0, chainStartMs: START_MS },
    ...{ retail: '0.30', feedIn: '0.08', currency: 'EUR' },
    ...{ centres: [peer('centre')], validators: [peer('v1')], grid: person('grid').key },
    homes: homes.map((home) => ({
      ...{ publicKey: home.owner.publicKey, green: false, connectionKw: 17 },
      ...{ meterNumber: home.meterNumber, meterPublicKey: home.meter.publicKey },
    })),
  });
  const view = new FakeView({ ...json, peers: [] });
  const { methods } = served(view);
  const caller = { session: { scopes: new Set(['operate']) } } as never;
  const call = async (name: string, asked: object) => {
    const method = methods[name];
    assert.ok(method !== undefined);
    return toJson(await method.call(caller, method.params.parse(asked) as never));
  };
  const pool = {
    reader: () => ({ call }),
    submit: (all: readonly string[]) =>
      Promise.all(all.map((bytes) => call('tx_submit', { bytes }))),
  };
  const options = { chainId: view.genesis.chainId, backend: nodeBackend() };
  const wallets = homes.map((home) => walletOf(home, options));
  const [first, second] = wallets;
  assert.ok(first !== undefined && second !== undefined);
  const window = { from: BigInt(START_MS), until: BigInt(START_MS + 60_000) };
  const body = { market: '', to: second.id, amount: 5_000_000n as never, memo: new Uint8Array(0) };
  await pool.submit([first.sign({ kind: 'transfer', body, name: 'gift' }, window).bytes]);
  view.block(BigInt(START_MS + 1000));
  const balance = async ({ account }: { readonly account: string }) =>
    BigInt(((await call('account_get', { account })) as { available: string }).available);
  const begun = view.genesis.accounts[0]?.balance ?? 0n;
  assert.equal(await balance(first), begun - 5_000_000n);
  const owner = secretOf(person('centre').seed);
  const centre = walletOf({ name: 'centre', owner, meter: owner }, options);
  const clock = { now: () => START_MS + 2000.5 };
  await topUp({ pool, wallets, clock } as never, { network: view, centre, say: assert.fail });
  view.block(BigInt(START_MS + 3000));
  assert.equal(await balance(first), begun);
  assert.equal(await balance(second), begun + 5_000_000n, 'whoever has more keeps it');
});

// `why` names the cause as soon as it is there, and nobody who has nothing to do with it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { fromHex, toHex } from '../../core/src/bytes.js';
import { sign } from '../../core/src/ed25519.js';
import type { Hash } from '../../core/src/hash.js';
import { packCertificate, PRECOMMIT, voteBytes } from '../../core/src/vote.js';
import { person } from '../../state/test/harness.js';
import { viewOf } from '../src/query/nodeView.js';
import { served } from '../../rpc/src/methods/serve.js';
import { asksOf } from '../../rpc/test/methods/asks.js';
import type { NodeParts } from '../src/parts.js';
import type { Log } from '../src/ports.js';
import { Standing } from '../src/health/standing.js';
import type { NodeView } from '../../rpc/src/methods/view.js';
import { Cluster, type ClusterOptions, quietLog } from './cluster.js';

async function withCluster(options: ClusterOptions, run: (cluster: Cluster) => Promise<void>) {
  const cluster = new Cluster(options);
  try {
    await run(cluster);
  } finally {
    await cluster.close();
  }
}

function viewFor(parts: NodeParts | undefined, meantFor: 'validator' | 'full' = 'full'): NodeView {
  assert.ok(parts);
  const options = { name: '', roles: ['full'], meantFor, version: '0', addressOf: () => '' };
  return viewOf(parts, options);
}

const detailOf = (view: NodeView, code: string): string =>
  view.why().causes.find((cause) => cause.code === code)?.detail ?? '';

test('without a quorum the chain stands still: why says so at once, the log once', async () => {
  await withCluster({ validators: 4, rate: 1, maxIdleMs: 600_000 }, async (cluster) => {
    await cluster.startAll();
    const parts = cluster.nodes.get('centre');
    const view = viewFor(parts);
    assert.ok(parts);
    const warnings: string[] = [];
    const log: Log = { ...quietLog, warn: (_, message) => void warnings.push(message) };
    let look = (): void => undefined;
    const timers = { after: (_: number, action: () => void) => ((look = action), () => undefined) };
    const standing = new Standing({ ...parts, ...parts.options, timers, log });
    standing.start();
    const lookOften = (): void => {
      for (let i = 0; i < 20; i++) look();
    };
    assert.ok(await cluster.until(() => view.trouble() === undefined));
    // In a height under way, a validator whose vote has not arrived yet would be missing too.
    assert.ok(await cluster.reach(2n), 'the validators register their beacon keys');
    const isIdle = ({ machine, mempool }: NodeParts): boolean =>
      machine.snapshot().step === 'idle' && mempool.size === 0;
    assert.ok(await cluster.until(isIdle));
    assert.equal(view.why().blocked, false);
    assert.equal(detailOf(view, 'missing'), '', 'a chain that idles waits for nobody');
    const read = () => view.why().diagnosis;
    assert.deepEqual([read().state, read().cause, read().tolerated], ['healthy', null, 1n]);
    const seenMs = () => read().validators.find(({ name }) => name === 'v2')?.since;
    await setTimeout(2600);
    await cluster.stop('v2');
    assert.ok(await cluster.until(() => read().state === 'degraded'));
    assert.match(read().summary, /one more failure would halt/);
    assert.match(read().cause?.detail ?? '', /^v2 \(since .*Z\): not connected.* 3 can vote$/);
    assert.ok((seenMs() ?? -1n) >= 0n && (seenMs() ?? 0n) <= view.chainNowMs());
    await cluster.stop('v3');
    assert.ok(await cluster.until(() => view.why().blocked, 1000), 'long before a block is due');
    assert.equal(view.trouble(), 'halted');
    assert.match(detailOf(view, 'missing'), /3 of 4 validators; missing: v[23], v[23]$/);
    assert.deepEqual(
      [read().state, read().cause?.code, read().others, read().tolerated],
      ['halted', 'missing', [], -1n],
    );
    look();
    assert.equal(warnings.length, 0, 'a moment is no trouble');
    lookOften();
    await cluster.start('v2');
    assert.ok(await cluster.until(() => view.trouble() === undefined));
    lookOften();
    assert.deepEqual(
      warnings.map((text) => text.split(':')[0]),
      ['the chain has halted', 'blocks are arriving again'],
    );
    standing.stop();
  });
});

test('a chain that is silent for longer than an idle one is says for how long', async () => {
  await withCluster({ validators: 1 }, async (cluster) => {
    await cluster.startAll();
    assert.ok(await cluster.reach(1n));
    const view = viewFor(cluster.nodes.get('centre'));
    await cluster.stop('v1');
    cluster.skip(5000n);
    assert.match(detailOf(view, 'still'), /^no block for \d+ s$/);
  });
});

test('a clock that is off is named, on its own machine and on the others', async () => {
  await withCluster({ validators: 4, ahead: { v4: 300_000 } }, async (cluster) => {
    await cluster.startAll();
    const [wrong, right] = ['v4', 'v1'].map((name) => viewFor(cluster.nodes.get(name)));
    assert.ok(wrong && right);
    assert.ok(await cluster.until(() => wrong.degraded().includes('CLOCK_OFF')));
    const named = /is (299|300)\.\d s ahead of those of .*v1/;
    assert.ok(await cluster.until(() => named.test(detailOf(wrong, 'CLOCK_OFF'))));
    assert.equal(detailOf(wrong, 'still'), '', 'its own clock tells how long nothing came');
    assert.ok(await cluster.until(() => /clock of v4 is (299|300)/.test(detailOf(right, 'clock'))));
    assert.ok(await cluster.until(() => right.degraded().length === 0));
    const listCodes = (view: NodeView): string => {
      const { cause, others } = view.why().diagnosis;
      return [cause, ...others].map((one) => one?.code).join();
    };
    assert.ok(await cluster.until(() => listCodes(wrong) === 'CLOCK_OFF'));
    assert.ok(await cluster.until(() => listCodes(right) === 'missing'), 'one fault, one cause');
  });
});

for (const late of [false, true])
  test(`another genesis file is WRONG_CHAIN${late ? ', also after blocks' : ''}`, async () => {
    const strays = late ? ['v4'] : ['v3', 'v4'];
    await withCluster({ validators: 4, strays }, async (cluster) => {
      for (const name of cluster.names) if (!strays.includes(name)) await cluster.start(name);
      if (late) assert.ok(await cluster.reach(2n));
      for (const name of strays) await cluster.start(name);
      const [good, stray] = ['v1', 'v4'].map((name) => viewFor(cluster.nodes.get(name)));
      assert.ok(good && stray);
      const own = toHex(cluster.genesis.chainId).slice(0, 16);
      const both = new RegExp(`^(?=.*on chain ${own}).*v1.*, this node on [0-9a-f]{16}`);
      assert.ok(await cluster.until(() => both.test(detailOf(stray, 'WRONG_CHAIN'))));
      assert.ok(await cluster.until(() => /v4/.test(detailOf(good, 'WRONG_CHAIN'))));
      assert.equal(detailOf(stray, 'SIGN_STATE'), '', 'a way out that does harm here');
      assert.ok(await cluster.until(() => stray.why().blocked && good.why().blocked === !late));
      assert.ok(await cluster.until(() => !stray.syncing()), 'nothing to catch up with');
    });
  });

test('a key that the chain does not know, and a role that the key does not have', async () => {
  await withCluster({ validators: 1 }, async (cluster) => {
    await cluster.startAll();
    const view = viewFor(await cluster.start('stranger'), 'validator');
    const own = toHex(person('stranger').key);
    assert.match(detailOf(view, 'NOT_ADMITTED'), new RegExp(`admit --public-key ${own}`));
    assert.match(detailOf(view, 'CONFIG'), /role = "validator".* role full/);
    const { port } = served(view);
    assert.equal(detailOf(view, 'missing'), '', 'it is this node that is away');
    assert.deepEqual(
      [port.unready(), asksOf(view).node_status({}).trouble],
      ['cut off', 'cut off'],
    );
    assert.equal(detailOf(viewFor(cluster.nodes.get('v1')), 'NOT_ADMITTED'), '');
  });
});

test('two certified blocks of a height: why says what happened and what to do', async () => {
  await withCluster({ validators: 4, maxIdleMs: 600_000 }, async (cluster) => {
    await cluster.startAll();
    const parts = cluster.nodes.get('v1');
    assert.ok(parts);
    const view = viewFor(parts);
    await cluster.until(() => view.trouble() === undefined);
    const { set, height } = parts.loop.context;
    const seeds = new Map(
      cluster.names.map((name) => [toHex(person(name).key), person(name).seed]),
    );
    for (const digits of ['aa', 'bb']) {
      const blockHash = fromHex(digits.repeat(32), 32) as Hash;
      const subject = { step: PRECOMMIT, height, round: 0, blockHash } as const;
      const bytes = voteBytes(cluster.genesis.chainId, subject);
      const signed = set.map(({ publicKey }, index) => {
        const seed = seeds.get(toHex(publicKey));
        assert.ok(seed);
        return { index, signature: sign(seed, bytes) };
      });
      const certificate = packCertificate(subject, set.length, signed);
      parts.loop.push({ kind: 'certificate', certificateKind: 'commit', certificate });
    }
    assert.ok(await cluster.until(() => view.degraded().includes('SAFETY_ALARM')));
    assert.match(
      detailOf(view, 'SAFETY_ALARM'),
      /two different blocks at height \d+: .* Delete nothing/,
    );
    assert.equal(view.trouble(), 'halted');
  });
});

// When a home reports an outage, which cause it names, and when it moves to another node instead.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ProtocolError } from '../../core/src/errors.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { testGenesis } from '../../state/test/harness.js';
import { homeChainOf } from '../src/agent/homeChain.js';
import { HomeEvents } from '../src/events.js';
import { type Link, Nodes } from '../src/nodes.js';
import { OutageWatch } from '../src/trading/outage.js';

const CHAIN = homeChainOf(readGenesis(testGenesis([], { consensus: { maxIdleMs: 120_000 } })));
const BLOCK = { height: 7n, timeMs: 0n, stepMs: undefined };

interface Scene {
  /** The height that each node reports; undefined: it is off. */
  readonly heights: Readonly<Record<string, number | undefined>>;
  readonly nowMs: number;
  readonly nodeClockMs?: number;
  readonly rate?: number;
  readonly trouble?: string;
}

function openWatch({ heights, nowMs, nodeClockMs = nowMs, rate = 1, trouble }: Scene) {
  const links = Object.entries(heights).map(([name, height]) => {
    const callAny = async (): Promise<object> => {
      if (height === undefined) throw new ProtocolError('RPC_UNREACHABLE', `${name} is off`);
      return { height: { final: `${height}` }, time: '0', trouble };
    };
    return { name, callAny } as unknown as Link;
  });
  const [events, now] = [new HomeEvents(), (): number => 0];
  const nodes = new Nodes({ links, now, events });
  const home = { ...CHAIN, clock: { rate, now: () => nowMs, wallAt: (ms: number) => ms } };
  const readNodeClock = async (): Promise<number> => nodeClockMs;
  return { nodes, events, watch: new OutageWatch({ home, nodes, events, now, readNodeClock }) };
}

test('light-clients 3.6a: a block is overdue after the idle time or a certain step', async () => {
  const findCause = async (scene: Omit<Scene, 'heights'>, stepMs?: number) => {
    const { watch } = openWatch({ ...scene, heights: { v1: 7, v2: undefined } });
    await watch.noteBlock({ ...BLOCK, stepMs }, scene.nowMs);
    return watch.outage?.cause;
  };
  assert.equal(await findCause({ nowMs: 140_000 }), undefined);
  assert.equal(await findCause({ nowMs: 141_000 }), 'noBlocks');
  assert.equal(await findCause({ nowMs: 41_000 }, 20_000), 'noBlocks');
  assert.equal(await findCause({ nowMs: 1_100_000, rate: 60 }, 20_000), undefined);
  assert.equal(await findCause({ nowMs: 200_000, nodeClockMs: 100_000 }), undefined);
});

test('light-clients 3.6a: a home leaves a cut-off node; a claim hides no halt', async () => {
  const heights = { cutOff: 7, off: undefined, ahead: 9 };
  const { watch, nodes, events } = openWatch({ heights, nowMs: 200_000 });
  assert.equal(await watch.noteBlock(BLOCK, 200_000), true);
  assert.deepEqual([nodes.asked?.name, events.standing.size], ['ahead', 0]);
  assert.equal(await watch.noteBlock(BLOCK, 200_000), false);
  assert.deepEqual(watch.outage, { cause: 'noBlocks', sinceMs: 0 });
});

test('a bond is at risk behind a node that is cut off, but not in a halt', async () => {
  for (const trouble of ['halted', 'cut off']) {
    const { watch } = openWatch({ heights: { v1: 7 }, nowMs: 200_000, trouble });
    await watch.noteBlock(BLOCK, 200_000);
    assert.deepEqual(
      [watch.outage?.cause, watch.mayMissBlocks],
      ['noBlocks', trouble !== 'halted'],
    );
  }
});

test('the cause of a failure does not depend on which node was asked last', async () => {
  const describe = async (scene: Scene): Promise<string> => {
    const { watch, nodes, events } = openWatch(scene);
    const refuse = async (link: Link): Promise<never> => {
      await link.call('node_status', {});
      throw new ProtocolError('NOT_READY', `${link.name} is stale`);
    };
    await nodes.ask(refuse).catch((error: ProtocolError) => watch.noteFailure(error));
    return `${watch.outage?.cause}: ${events.standing.get('noNode')}`;
  };
  const [heights, nowMs] = [{ v1: 7, v2: undefined }, 400_000];
  assert.match(await describe({ heights, nowMs }), /^noBlocks: .* a node responds/);
  assert.match(await describe({ heights, nowMs, nodeClockMs: 0 }), /^clock: .*v1 is stale/);
  const silent = await describe({ heights: { ...heights, v1: undefined }, nowMs });
  assert.match(silent, /^noNode: .* no node responds \(v1, v2\)/);
});

// One setting, simulated until every node has its last height, or a bound ends it: the figures that
// it comes to. The same setting gives the same figures. Spec: meters-and-grid "Network sizing".
import { present } from '../../../../core/src/assert.js';
import { encode } from '../../../../core/src/codec/codec.js';
import { installSha256 } from '../../../../core/src/hash.js';
import { SIZING_MAX_FRAMES, SIZING_PATIENCE_MS } from '../../../../core/src/limits.js';
import { createMachine } from '../../../../consensus/src/machine.js';
import type { ConsensusMachine } from '../../../../consensus/src/port.js';
import { nativeSha256 } from '../../../../platform/src/crypto/sha256.js';
import { pulseMessage } from '../../../../node/src/net/wire.js';
import { createPrng } from '../../discreteEvents/prng.js';
import { createQueue } from '../../discreteEvents/queue.js';
import { CENTRES, Chain } from './chain.js';
import { type Frame, WALL_CLOCK_MS } from './frames.js';
import { Host } from './host.js';
import { Lines, type Traffic, wireBytesOf } from './lines.js';
import { Load } from './load.js';
import { RunRecord } from './record.js';
import type { Setting } from './setting.js';
import { type Run, Station } from './station.js';
import type { Quantiles } from './times.js';

/**
 * done: every node has all heights. stalled: for SIZING_PATIENCE_MS no further height reached all
 * nodes. flooded: a height took more frames than are simulated. choked: passing transactions on
 * fills the uplinks alone.
 */
export type Ending = 'done' | 'stalled' | 'flooded' | 'choked';

/** A block's share of all that was sent. */
export interface BlockCost {
  readonly all: Traffic;
  /** Of the node that sent most, each figure by itself. */
  readonly busiest: Traffic;
}

/** Of a run that is done. The heights that another one got through would flatter it. */
export interface Figures {
  /** From the sending of a transaction; undefined where there was none. */
  readonly txConfirmed: Quantiles | undefined;
  readonly txFinal: Quantiles | undefined;
  /** From the first proposal of a height. */
  readonly blockConfirmed: Quantiles | undefined;
  readonly blockFinal: Quantiles | undefined;
  readonly rounds: { readonly mean: number; readonly most: number };
  readonly perBlock: BlockCost;
  /** What was offered, less the share that still waited when the last block was made. */
  readonly txPerSecond: number;
  /** What the busiest node sends in a day at this pace, with the heads of packets. */
  readonly bytesPerDay: number;
}

export interface Outcome extends Partial<Figures> {
  readonly setting: Setting;
  readonly ending: Ending;
  /** Final at one node at least. */
  readonly heights: number;
  readonly forks: number;
  readonly simulatedMs: number;
}

export interface RunOptions {
  /** Called often, with the heights that all nodes have. */
  readonly onProgress?: (heights: number) => void;
  /** Of one height; SIZING_MAX_FRAMES unless given. */
  readonly mostFrames?: number;
  /** Plants a bug in the machine of a node (mutants.ts). */
  readonly wrap?: (machine: ConsensusMachine, node: number) => ConsensusMachine;
}

const DAY_MS = 86_400_000;
/** As in node/src/sync/pulse.ts. */
const PULSE_MS = 5000;
const PULSE_BYTES = encode(pulseMessage, { tipHeight: 1n, clockMs: WALL_CLOCK_MS }).length;

export function simulate(setting: Setting, options: RunOptions = {}): Outcome {
  installSha256(nativeSha256());
  const nodes = setting.validators + CENTRES;
  const load = new Load(setting, nodes);
  const queue = createQueue();
  const hosts: Host[] = [];
  const catchUpOf = (node: number) => (hosts[node] as Host).catchUp;
  const bytesPerMs = setting.uplinkMbps * 125 - steadyOf(load, nodes).wireBytes;
  const lines = new Lines<Frame>({
    ...{ queue, nodes, bytesPerMs, prng: createPrng(setting.seed) },
    ...{ latencyMs: setting.latencyMs, loss: setting.lossPercent / 100 },
    deliver: (to, frame) => (hosts[to] as Host).take(frame, catchUpOf),
    onLarge(to, frame, during) {
      if (frame.kind === 'block') (hosts[to] as Host).expectBlock(during);
    },
  });
  const record = new RunRecord(load, nodes);
  const run = { setting, nodes, queue, lines, load, record, chain: new Chain(setting) };
  if (bytesPerMs <= 0) return outcomeOf(run, 'choked');
  const { wrap = (machine: ConsensusMachine) => machine } = options;
  for (let node = 0; node < nodes; node++)
    hosts.push(new Host(new Station(run, node), wrap(createMachine(), node)));
  for (const host of hosts) host.start();
  return outcomeOf(run, untilEnd(run, options));
}

function untilEnd(run: Run, { onProgress, mostFrames = SIZING_MAX_FRAMES }: RunOptions): Ending {
  const { setting, queue, lines, record, chain } = run;
  const patienceMs = SIZING_PATIENCE_MS + Math.max(setting.maxIdleMs, setting.minBlockMs);
  while (record.everywhere < setting.heights) {
    const had = record.everywhere;
    const [untilMs, untilFrames] = [queue.now() + patienceMs, lines.frames + mostFrames];
    while (record.everywhere === had) {
      if (!queue.step(untilMs)) return 'stalled';
      if (lines.frames > untilFrames) return 'flooded';
      onProgress?.(had);
    }
    if (had > 0) chain.forget(BigInt(had));
  }
  return 'done';
}

/** What each node sends in a millisecond whatever consensus does: transactions and pulses. */
function steadyOf({ traffic }: Load, nodes: number): Traffic {
  const pulses = (nodes - 1) / PULSE_MS;
  return {
    frames: traffic.frames + pulses,
    bytes: traffic.bytes + pulses * PULSE_BYTES,
    wireBytes: traffic.wireBytes + pulses * wireBytesOf(PULSE_BYTES),
  };
}

function costOf({ lines, load, nodes, queue, record }: Run): BlockCost {
  const steady = steadyOf(load, nodes);
  const joined = (join: (a: number, b: number) => number): Traffic => {
    const of = (name: keyof Traffic): number =>
      lines.traffic
        .map((sent) => sent[name] + steady[name] * queue.now())
        .reduce((a, b) => join(a, b)) / record.chain.length;
    return { frames: of('frames'), bytes: of('bytes'), wireBytes: of('wireBytes') };
  };
  return { all: joined((a, b) => a + b), busiest: joined(Math.max) };
}

function figuresOf(run: Run): Figures {
  const { setting, record, load, queue } = run;
  const rounds = record.chain.map(({ certificate }) => certificate.round + 1);
  const { header, endTx } = present(record.chain.at(-1), 'a run has heights').block;
  const perBlock = costOf(run);
  const known = load.knownBy(Number(header.timeMs));
  return {
    ...{ txConfirmed: record.txConfirmed.quantiles, txFinal: record.txFinal.quantiles },
    ...{ blockConfirmed: record.blockConfirmed.quantiles, blockFinal: record.blockFinal.quantiles },
    rounds: { mean: rounds.reduce((a, b) => a + b) / rounds.length, most: Math.max(...rounds) },
    perBlock,
    bytesPerDay: (perBlock.busiest.wireBytes * rounds.length * DAY_MS) / queue.now(),
    txPerSecond: (known > endTx ? endTx / known : 1) * setting.txPerSecond,
  };
}

/** Frames count when they are handed to the uplink: a short run ends before its queue is felt. */
export const isBeyondUplink = ({ bytesPerDay = 0, setting }: Outcome): boolean =>
  bytesPerDay > (setting.uplinkMbps * 1000 * DAY_MS) / 8;

function outcomeOf(run: Run, ending: Ending): Outcome {
  const { setting, record, queue } = run;
  const { chain, forks } = record;
  const figures = ending === 'done' ? figuresOf(run) : {};
  return { setting, ending, heights: chain.length, forks, simulatedMs: queue.now(), ...figures };
}

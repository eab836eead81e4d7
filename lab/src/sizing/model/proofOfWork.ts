// The baseline of papers/003 section 2.4: miners on a random graph, each of which builds on the
// longest chain that has reached it. Every node passes a block on at once, so it comes by the
// shortest path; blocks have no size. Spec: meters-and-grid "Network sizing".
import { present } from '../../../../core/src/assert.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import { createPrng, type Prng } from '../../discreteEvents/prng.js';
import { createQueue } from '../../discreteEvents/queue.js';
import { drawLatency } from './lines.js';
import { type Bounds, filledIn, SETTING_BOUNDS } from './setting.js';
import { type Quantiles, Times } from './times.js';

export const MINING_BOUNDS = {
  nodes: { default: 200, min: 2, max: 1000, isWhole: true },
  miners: { default: 40, min: 2, max: 200, isWhole: true },
  /** Of one link, the mean of all. */
  latencyMs: SETTING_BOUNDS.latencyMs,
  /** Mean time between two blocks of all miners together. */
  intervalMs: { default: 15_000, min: 100, max: 3_600_000 },
  blocks: { default: 2000, min: 10, max: 20_000, isWhole: true },
  seed: SETTING_BOUNDS.seed,
} as const satisfies Record<string, Bounds>;

export type Mining = { readonly [Name in keyof typeof MINING_BOUNDS]: number };

export interface MiningOutcome {
  readonly mining: Mining;
  /** Blocks that are not on the longest chain in the end. */
  readonly forks: number;
  readonly forkRate: number;
  /** D: the mean time that a block takes from one miner to another. */
  readonly propagationMs: number;
  /** 1 - exp(-D/T): that another block is found while one is on its way. */
  readonly expectedForkRate: number;
  /** From the sending of a transaction until its node has the block of that chain that holds it. */
  readonly confirmed: Quantiles & { readonly meanMs: number };
}

/** Links that each node makes; with those of the others it has twice as many. */
const DIALS = 4;
/** Transactions whose confirmation is timed. */
const SAMPLES = 20_000;

interface Mined {
  readonly parent: Mined | undefined;
  readonly height: number;
  readonly miner: number;
  readonly atMs: number;
}

type Links = readonly (readonly (readonly [to: number, ms: number])[])[];
/** By miner, then by node. Miners are the first nodes. */
type Delays = readonly Float64Array[];

/** Throws PARAM_RANGE. */
export function miningOf(given: Partial<Mining>): Mining {
  const mining = filledIn(MINING_BOUNDS, given);
  if (mining.miners <= mining.nodes) return mining;
  throw new ProtocolError('PARAM_RANGE', 'miners: must not exceed nodes', { name: 'miners' });
}

/** The first link of each node is one of a ring in random order, so that all are connected. */
function linksOf({ nodes, latencyMs }: Mining, prng: Prng): Links {
  const links = Array.from({ length: nodes }, (): [number, number][] => []);
  const ring = prng.shuffle(links.map((_, node) => node));
  ring.forEach((node, place) => {
    for (let dial = 0; dial < DIALS; dial++) {
      const other = ring[(place + (dial === 0 ? 1 : prng.between(1, nodes - 1))) % nodes] as number;
      const ms = drawLatency(prng, latencyMs);
      links[node]?.push([other, ms]);
      links[other]?.push([node, ms]);
    }
  });
  return links;
}

/** Floods the graph from one node: when each has it. */
function delaysFrom(origin: number, links: Links): Float64Array {
  const delays = new Float64Array(links.length).fill(Number.POSITIVE_INFINITY);
  const queue = createQueue();
  const reach = (node: number): void => {
    if (delays[node] !== Number.POSITIVE_INFINITY) return;
    delays[node] = queue.now();
    for (const [to, ms] of links[node] ?? []) queue.after(ms, () => reach(to));
  };
  reach(origin);
  while (queue.size() > 0) queue.step(Number.POSITIVE_INFINITY);
  return delays;
}

const uniform = (prng: Prng): number => (prng.next() + 0.5) / 2 ** 32;

/** The longest chain in the end, oldest block first. Of two as long a miner keeps the first. */
function longestChain({ miners, blocks, intervalMs }: Mining, delays: Delays, prng: Prng): Mined[] {
  const queue = createQueue();
  const tips = new Array<Mined | undefined>(miners).fill(undefined);
  let best: Mined | undefined;
  const find = (left: number): void =>
    queue.after(-intervalMs * Math.log(uniform(prng)), () => {
      const miner = prng.below(miners);
      const parent = tips[miner];
      const block = { parent, height: (parent?.height ?? 0) + 1, miner, atMs: queue.now() };
      if (block.height > (best?.height ?? 0)) best = block;
      for (let other = 0; other < miners; other++)
        queue.after(delays[miner]?.[other] as number, () => {
          if (block.height > (tips[other]?.height ?? 0)) tips[other] = block;
        });
      if (left > 1) find(left - 1);
    });
  find(blocks);
  while (queue.size() > 0) queue.step(Number.POSITIVE_INFINITY);
  const chain: Mined[] = [];
  for (let block = best; block !== undefined; block = block.parent) chain.push(block);
  return chain.reverse();
}

/** A transaction is in the first block of the chain whose miner had it. */
function confirmation(chain: readonly Mined[], delays: Delays, prng: Prng) {
  const times = new Times();
  const spanMs = present(chain.at(-1), 'a block was found').atMs;
  const nodes = present(delays[0], 'a miner').length;
  let [next, sumMs, count] = [0, 0, 0];
  for (let i = 0; i < SAMPLES; i++) {
    const sentMs = (spanMs * i) / SAMPLES;
    const node = prng.below(nodes);
    const wayMs = ({ miner }: Mined): number => delays[miner]?.[node] as number;
    while ((chain[next] as Mined).atMs < sentMs) next += 1;
    for (let at = next; at < chain.length; at++) {
      const block = chain[at] as Mined;
      if (block.atMs < sentMs + wayMs(block)) continue;
      const ms = block.atMs + wayMs(block) - sentMs;
      times.add(ms, 1);
      sumMs += ms;
      count += 1;
      break;
    }
  }
  const { p50Ms, p99Ms } = times.quantiles ?? { p50Ms: spanMs, p99Ms: spanMs };
  return { p50Ms, p99Ms, meanMs: count === 0 ? spanMs : sumMs / count };
}

/** One seed gives the same graph and the same finds at every latency: curves have little noise. */
export function mine(mining: Mining): MiningOutcome {
  const { miners, blocks, intervalMs } = mining;
  const prng = createPrng(mining.seed);
  const links = linksOf(mining, prng);
  const delays = Array.from({ length: miners }, (_, miner) => delaysFrom(miner, links));
  const between = delays.flatMap((from) => [...from.subarray(0, miners)]);
  const propagationMs = between.reduce((a, b) => a + b) / (miners * (miners - 1));
  const chain = longestChain(mining, delays, prng);
  const forks = blocks - chain.length;
  return {
    ...{ mining, forks, forkRate: forks / blocks, propagationMs },
    expectedForkRate: 1 - Math.exp(-propagationMs / intervalMs),
    confirmed: confirmation(chain, delays, prng),
  };
}

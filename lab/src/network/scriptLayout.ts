// An OpenDSS script as the feeder of a local network: its branches as lines that carry their rated
// current at their rated voltage, and the buses of its loads as places for homes.
import { readNetwork } from '../powerFlow/dss/circuit.js';
import type { Network } from '../powerFlow/network.js';
import { type Fed, real, Tree } from '../powerFlow/sweep/tree.js';

export interface ScriptLine {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly capacityW: number;
}

/** Throws what `readNetwork` does. */
export function scriptFeeder(path: string): { lines: ScriptLine[]; buses: string[] } {
  const network = readNetwork({ path });
  const all = linesOf(network);
  const supplied = new Set([network.source.bus, ...all.map(({ to }) => to)]);
  const buses = network.loads.map(({ bus }) => bus).filter((bus) => supplied.has(bus));
  return { lines: shortened(all, new Set(buses)), buses };
}

type Phasor = readonly [re: number, im: number];

/** Each after the one that feeds it. Branches on different phases between two buses are one. */
function linesOf(network: Network): readonly ScriptLine[] {
  const { source } = network;
  const tree = new Tree(network);
  const volts = new Map<number, Phasor>();
  for (const [i, node] of real(tree.nodesOf(source)).entries()) {
    const angle = (-2 * Math.PI * i) / 3;
    volts.set(node, [source.volts * Math.cos(angle), source.volts * Math.sin(angle)]);
  }
  const lines = new Map<string, ScriptLine>();
  for (const fed of tree.fed) {
    const { link, near, far } = fed;
    for (const [row, node] of real(far).entries()) volts.set(node, unloaded(fed, row, volts));
    if (link.ends.some(({ isOpen }) => isOpen)) continue;
    const rated = real(fed.from === 0 ? near : far).map((node) => volts.get(node) ?? [0, 0]);
    const powerW = rated.reduce((sum, one) => sum + link.ratedAmps * Math.hypot(...one), 0);
    const [from, to] = [link.ends[fed.from].bus, link.ends[fed.from === 0 ? 1 : 0].bus];
    const known = lines.get(to) ?? { id: link.name.replace(/^line\./, ''), from, to, capacityW: 0 };
    lines.set(to, { ...known, capacityW: known.capacityW + Math.round(powerW) });
  }
  return [...lines.values()];
}

/** Of one conductor at the far end, while nothing flows. */
function unloaded({ near, series }: Fed, row: number, volts: ReadonlyMap<number, Phasor>): Phasor {
  const part = (of: 0 | 1): number =>
    near.reduce((sum, node, column) => {
      const ratio = series.ratio?.[3 * row + column] ?? Number(row === column);
      return sum + ratio * (volts.get(node)?.[of] ?? 0);
    }, 0);
  return [part(0), part(1)];
}

/**
 * Without lines that lead to no load, and with the thinnest for each row of lines that carry the
 * same: the IEEE European feeder keeps 109 of its 906, and every limit that a trade can meet.
 */
function shortened(lines: readonly ScriptLine[], loaded: ReadonlySet<string>): ScriptLine[] {
  const leaving = new Map<string, ScriptLine[]>();
  for (const line of lines.toReversed()) {
    const [next, ...others] = leaving.get(line.to) ?? [];
    if (next === undefined && !loaded.has(line.to)) continue;
    const isPassed = next !== undefined && others.length === 0 && !loaded.has(line.to);
    const thinnest = isPassed && next.capacityW < line.capacityW ? next : line;
    const kept = isPassed ? { ...thinnest, from: line.from, to: next.to } : line;
    if (isPassed) leaving.delete(line.to);
    leaving.set(line.from, [...(leaving.get(line.from) ?? []), kept]);
  }
  return [...leaving.values()].flat().reverse();
}

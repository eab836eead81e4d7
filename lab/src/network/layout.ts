// Where the homes of a local network are: on a feeder from a file, or in streets whose corners are
// the auctioneers of a neighbourhood. Whether a file is a tree is decided as for genesis.
import { ProtocolError } from '../../../core/src/errors.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { MAX_FEEDER_FILE_BYTES } from '../../../core/src/limits.js';
import { feederJson, listBuses, parseFeederFile } from '../../../operator/src/grid/feederFile.js';
import type { Fields } from '../../../state/src/genesis/fields.js';
import type { FeederLine } from '../../../state/src/markets/reputation/tables.js';
import { readText } from '../../../formats/src/files/read.js';
import { scriptFeeder } from './scriptLayout.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

export interface Layout {
  /** Of a tree; the node nearer to its root first. */
  readonly edges: readonly (readonly [string, string])[];
  /** The node of each home. */
  readonly places: readonly string[];
  /** Where the edges are lines of the grid, which trades are checked against. */
  readonly lines?: readonly FeederLine[];
  /** By node: solar plants that do not trade, W in the sunniest period. */
  readonly plantsW?: Readonly<Record<string, number>>;
}

const POWER_DECIMALS = 3;
const MAX_PLANT_W = 10n ** 9n;
const HOMES_AT_A_NODE = 3;

export const edgesOf = (lines: readonly FeederLine[]): Layout['edges'] =>
  lines.map(({ from, to }) => [from, to]);

/** Neighbours in the list are neighbours in the street. */
export const spread = (homes: number, nodes: readonly string[]): readonly string[] =>
  Array.from({ length: homes }, (_, i) => nodes[Math.floor((i * nodes.length) / homes)] ?? '');

/** A square, streets from it, and lanes from those; undefined: too few homes for two nodes. */
export function streetsOf(homes: number): Layout | undefined {
  const others = Math.round(homes / HOMES_AT_A_NODE) - 1;
  if (others < 1) return undefined;
  const count = Math.round(Math.sqrt(others));
  const streets = Array.from({ length: count }, (_, i) => `street-${i + 1}`);
  const lanes = spread(others - count, streets).map((from, i) => [from, `lane-${i + 1}`] as const);
  const edges = [...streets.map((street) => ['square', street] as const), ...lanes];
  return { edges, places: spread(homes, [...lanes.map(([, lane]) => lane), ...streets, 'square']) };
}

/** Where nobody gives one. */
export const usualLayout = (market: string, homes: number): Layout | undefined =>
  hasTrait(market, 'hasAuctioneers') ? streetsOf(homes) : undefined;

/** JSON, or an OpenDSS script. Throws NOT_FOUND, TOO_LARGE, FILE_FORMAT, FEEDER_UNSUPPORTED. */
export function readLayout(path: string, names: readonly string[]): Layout {
  const given = /\.dss$/i.test(path)
    ? scriptJson(path, names)
    : parseJson(readText(path, MAX_FEEDER_FILE_BYTES), path);
  return parseFeederFile(path, given, (lines, file) => layoutIn(lines, file, names));
}

/** As a file would say it; the homes are spread over the loads. */
function scriptJson(path: string, names: readonly string[]): object {
  const { lines, buses } = scriptFeeder(path);
  if (lines.length === 0)
    throw new ProtocolError(
      'FILE_FORMAT',
      `${path}: no line leads to a Load: the OpenDSS feeder model needs a Load element (a ` +
        'customer) connected by a Line element (a cable)',
      { path },
    );
  const places = spread(names.length, buses);
  return {
    ...feederJson(lines.map((line) => ({ ...line, capacityW: BigInt(line.capacityW) }))),
    homes: Object.fromEntries(
      places.map((bus) => [bus, names.filter((_, i) => places[i] === bus)]),
    ),
  };
}

function layoutIn(lines: readonly FeederLine[], file: Fields, names: readonly string[]): Layout {
  const nodes = listBuses(lines) as string[];
  const named = homesIn(atNodes(file, 'homes', nodes), { nodes, names });
  // Nobody lives in the substation.
  const below = lines.map(({ to }) => to);
  const rest = [...spread(names.length - named.size, below)];
  const plants = atNodes(file, 'plants', nodes);
  const plantsW = nodes
    .filter((node) => plants.has(node))
    .map((node) => {
      const powerW = plants.decimal(node, POWER_DECIMALS);
      return [node, Number(powerW > MAX_PLANT_W ? plants.refuse(node, 'too large') : powerW)];
    });
  return {
    ...{ lines, edges: edgesOf(lines), plantsW: Object.fromEntries(plantsW) },
    places: names.map((_, i) => named.get(i) ?? rest.shift() ?? ''),
  };
}

/** A field that says something of some nodes. */
function atNodes(file: Fields, name: string, nodes: readonly string[]): Fields {
  const given = file.raw(name);
  const keys = typeof given === 'object' && !Array.isArray(given) ? Object.keys(given ?? {}) : [];
  const unknown = keys.find((key) => !nodes.includes(key));
  if (unknown !== undefined) file.refuse(`${name}.${unknown}`, 'no line leads to this bus');
  return file.object_(name, nodes);
}

/** The node by the index of a home, which is given by its name or by its number from 1. */
function homesIn(
  homes: Fields,
  { nodes, names }: { readonly nodes: readonly string[]; readonly names: readonly string[] },
): ReadonlyMap<number, string> {
  const places = new Map<number, string>();
  for (const node of nodes)
    for (const { value } of homes.list(node, Number.MAX_SAFE_INTEGER)) {
      const index = typeof value === 'number' ? value - 1 : names.indexOf(value as string);
      const known = `${names[0]} to ${names.at(-1)}, or 1 to ${names.length}`;
      if (names[index] === undefined)
        homes.refuse(node, `there is no home ${JSON.stringify(value)}, only ${known}`);
      if (places.has(index)) homes.refuse(node, `${names[index]} is also at ${places.get(index)}`);
      places.set(index, node);
    }
  return places;
}

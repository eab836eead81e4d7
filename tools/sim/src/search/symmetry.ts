// States that differ in names alone are one: honest nodes with the same duties, and the two good
// blocks of a faulty proposer. Of each family the least in the order of its bytes stands for all.
import {
  blockOf,
  DECIDED,
  FAULTY,
  GOOD,
  HONEST,
  LOCK,
  MAX_ROUNDS,
  NODE_BYTES,
  OTHER,
  PREVOTE,
  PROPOSED,
  type State,
  STATE_BYTES,
  VALID,
  voteAt,
} from './height.js';
import type { Move, Scenario } from './rules.js';

/** New names of nodes and values. */
export interface Renaming {
  readonly nodes: readonly number[];
  readonly values: readonly number[];
}

interface Symmetry extends Renaming {
  /** By place in the renamed state: where its byte comes from. */
  readonly from: Uint8Array;
}

export interface Symmetries {
  /** The state that stands for this one, and the names that lead there. */
  canonical(s: State): { readonly state: State; readonly renaming: Renaming };
}

const ORDERS = [
  [0, 1, 2],
  [0, 2, 1],
  [1, 0, 2],
  [1, 2, 0],
  [2, 0, 1],
  [2, 1, 0],
] as const;
const SAME_VALUES = Array.from({ length: blockOf(MAX_ROUNDS, GOOD) }, (_, value) => value);

const holdsValue = (place: number): boolean => {
  const field = place % NODE_BYTES;
  const isVote = field >= voteAt(0, PREVOTE);
  return place < 3 * NODE_BYTES && (isVote || [DECIDED, LOCK, VALID, PROPOSED].includes(field));
};
const IS_VALUE = Array.from({ length: STATE_BYTES }, (_, place) => holdsValue(place));

const dutiesOf = (c: Scenario, node: number): string =>
  `${c.committee.includes(node)} ${c.proposers.slice(0, c.rounds).indexOf(node)}`;

/** Renamings of values: those of each faulty proposer's round, alone and together. */
function valueNames(c: Scenario): readonly (readonly number[])[] {
  let names: readonly (readonly number[])[] = [SAME_VALUES];
  c.proposers.slice(0, c.rounds).forEach((proposer, round) => {
    if (proposer !== FAULTY) return;
    const [one, two] = [blockOf(round, GOOD), blockOf(round, OTHER)];
    const swap = (value: number): number => (value === one ? two : value === two ? one : value);
    names = [...names, ...names.map((values) => values.map(swap))];
  });
  return names;
}

function symmetryOf({ nodes, values }: Renaming): Symmetry {
  const from = Uint8Array.from({ length: STATE_BYTES }, (_, place) => place);
  for (const node of HONEST)
    for (let field = 0; field < NODE_BYTES; field++)
      from[(nodes[node] as number) * NODE_BYTES + field] = node * NODE_BYTES + field;
  return { nodes, values, from };
}

const byteOf = (s: State, { from, values }: Symmetry, place: number): number => {
  const byte = s[from[place] as number] as number;
  return IS_VALUE[place] ? (values[byte] as number) : byte;
};

/** True where the renamed state comes before `best` in the order of bytes. */
function isLess(s: State, symmetry: Symmetry, best: State): boolean {
  for (let place = 0; place < STATE_BYTES; place++) {
    const difference = byteOf(s, symmetry, place) - (best[place] as number);
    if (difference !== 0) return difference < 0;
  }
  return false;
}

export function createSymmetries(c: Scenario): Symmetries {
  const same = { nodes: [0, 1, 2], values: SAME_VALUES };
  const others = ORDERS.filter((nodes) =>
    HONEST.every((node) => dutiesOf(c, node) === dutiesOf(c, nodes[node] as number)),
  )
    .flatMap((nodes) => valueNames(c).map((values) => symmetryOf({ nodes, values })))
    .slice(1);
  return {
    canonical(s) {
      let [state, renaming]: [State, Renaming] = [s, same];
      for (const symmetry of others) {
        if (!isLess(s, symmetry, state)) continue;
        state = Uint8Array.from(s, (_, place) => byteOf(s, symmetry, place));
        renaming = symmetry;
      }
      return { state, renaming };
    },
  };
}

/** A move under the names that stood before `renaming`. */
export function before({ nodes, values }: Renaming, move: Move): Move {
  return { ...move, node: nodes.indexOf(move.node), value: values.indexOf(move.value) };
}

/** One renaming after the other. */
export const after = (first: Renaming, then: Renaming): Renaming => ({
  nodes: first.nodes.map((node) => then.nodes[node] as number),
  values: first.values.map((value) => then.values[value] as number),
});

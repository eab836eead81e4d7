// Looks into every state that the model can come to, nearest first, so that the way to a broken
// promise is a short one. What a limit leaves out is counted.
import { brokenBy, laterVotes, type State, STATE_BYTES } from './height.js';
import { apply } from './apply.js';
import { type Move, MOVES, movesOf, type Scenario } from './rules.js';
import { after, before, createSymmetries, type Renaming } from './symmetry.js';
import { createVisited } from './visited.js';

export interface Limits {
  /** Votes of honest nodes in rounds after the first one. */
  readonly votes: number;
  /** For the tables of states. */
  readonly bytes: number;
  /** True once the time is over. */
  readonly isOver: () => boolean;
}

export interface Found {
  readonly states: number;
  /** Moves into a round that is not looked into, or with more votes than the limit. */
  readonly beyond: number;
  /** States that were seen and not looked into when time or memory ended. */
  readonly left: number;
  readonly bytes: number;
  readonly broken?: { readonly promise: string; readonly trace: readonly Move[] };
  /** The way to a state by its number, in the order in which they were found. */
  readonly traceTo: (state: number) => readonly Move[];
}

/** Numbers in one array that grows. */
function createList<T extends Uint8Array | Uint32Array>(make: (length: number) => T) {
  let items = make(2 ** 12);
  return {
    reach(length: number): T {
      if (length <= items.length) return items;
      const larger = make(Math.max(length, 2 * items.length));
      larger.set(items);
      items = larger;
      return items;
    },
    items: () => items,
  };
}

const packMove = ({ kind, node, value, round, proof }: Move): number =>
  MOVES.indexOf(kind) | (node << 3) | (value << 5) | (round << 9) | (proof << 12);

const unpackMove = (packed: number): Move => ({
  kind: MOVES[packed & 7] as Move['kind'],
  node: (packed >> 3) & 3,
  value: (packed >> 5) & 15,
  round: (packed >> 9) & 7,
  proof: (packed >> 12) & 7,
});

/** States in the order in which they were found, each with the way there. */
function createRecord(c: Scenario) {
  const { canonical } = createSymmetries(c);
  const visited = createVisited();
  const states = createList((length) => new Uint8Array(length));
  const parents = createList((length) => new Uint32Array(length));
  const moves = createList((length) => new Uint32Array(length));
  const add = (raw: State, from: { readonly parent: number; readonly move: number }): boolean => {
    const { state } = canonical(raw);
    if (!visited.add(state)) return false;
    const at = visited.size() - 1;
    states.reach((at + 1) * STATE_BYTES).set(state, at * STATE_BYTES);
    parents.reach(at + 1)[at] = from.parent;
    moves.reach(at + 1)[at] = from.move;
    return true;
  };
  const packedTo = (state: number): readonly number[] => {
    const packed: number[] = [];
    for (let at = state; at > 0; at = parents.items()[at] as number)
      packed.unshift(moves.items()[at] as number);
    return packed;
  };
  return {
    add,
    size: visited.size,
    at: (state: number): State =>
      states.items().slice(state * STATE_BYTES, (state + 1) * STATE_BYTES),
    bytes: (): number =>
      [states, parents, moves].reduce((sum, list) => sum + list.items().byteLength, 0) +
      visited.bytes(),
    /** States stand under other names than their parents: the way is told in those of the first. */
    traceTo(state: number): readonly Move[] {
      let s: State = new Uint8Array(STATE_BYTES);
      let names: Renaming = canonical(s).renaming;
      return packedTo(state).map((packed) => {
        const move = unpackMove(packed);
        const told = before(names, move);
        const next = canonical(apply(c, s, move));
        s = next.state;
        names = after(names, next.renaming);
        return told;
      });
    },
  };
}

export function search(c: Scenario, limits: Limits): Found {
  const record = createRecord(c);
  record.add(new Uint8Array(STATE_BYTES), { parent: 0, move: 0 });
  let [next, beyond] = [0, 0];
  let broken: Found['broken'];
  for (; next < record.size() && broken === undefined; next++) {
    if (next % 4096 === 0 && (limits.isOver() || record.bytes() > limits.bytes / 2)) break;
    const state = record.at(next);
    for (const move of movesOf(c, state)) {
      const reached = move.round < c.rounds ? apply(c, state, move) : undefined;
      if (reached === undefined || laterVotes(reached) > limits.votes) {
        beyond += 1;
        continue;
      }
      if (!record.add(reached, { parent: next, move: packMove(move) })) continue;
      const promise = brokenBy(reached);
      if (promise === undefined) continue;
      broken = { promise, trace: record.traceTo(record.size() - 1) };
      break;
    }
  }
  return {
    states: record.size(),
    beyond,
    left: record.size() - next,
    bytes: record.bytes(),
    traceTo: record.traceTo,
    ...(broken === undefined ? {} : { broken }),
  };
}

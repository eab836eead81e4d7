// Who is in a simulated network.

export interface Layout {
  /** Nodes that may have a vote at some height. */
  readonly validators: number;
  /** Those that have one at genesis. */
  readonly members: readonly number[];
  /** Too little credit to be drawn before the others. */
  readonly weak: readonly number[];
  /** Those are suspended besides: they propose nothing. */
  readonly suspends: boolean;
  /** Centres that do not vote; 0: validator 0 is the centre. */
  readonly centres: number;
  readonly committeeFloor: number;
  /** Nodes of which a second process runs with the same key, and a sign-state of its own. */
  readonly twins: readonly number[];
}

/** Nodes that are centres, in their order. */
export const centresIn = ({ validators, centres }: Layout): readonly number[] =>
  centres === 0 ? [0] : Array.from({ length: centres }, (_, i) => validators + i);

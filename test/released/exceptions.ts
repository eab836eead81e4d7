// What the last release promised and this build does not keep, each with its reason. Whoever adds a
// line also writes it into the notes for those who upgrade.

export interface Broken {
  /** As releasedInterface.gate.test.ts names it, without the final ": gone", ": new" or "became". */
  readonly name: string;
  readonly reason: string;
}

export const BROKEN: readonly Broken[] = [
  ...['dev', 'genesis new'].map((command) => ({
    name: `busbar ${command} --rules`,
    reason: 'in every release, a new chain uses the newest rules version',
  })),
];

// Where several commands do similar work, the help of each leads to the one that most people need.

export interface Overlap {
  /** The command line that most people need. */
  readonly lead: string;
  /** What the lead is for; it completes "To ...". */
  readonly purpose: string;
  /** The other commands, each with the case that needs it. */
  readonly others: Readonly<Record<string, string>>;
}

export const OVERLAPS: readonly Overlap[] = [
  {
    lead: 'statement',
    purpose: "see or prove a household's bill",
    others: { 'home bill': 'a quick look at the periods of one day' },
  },
  {
    lead: 'console',
    purpose: 'close a month and issue its invoices',
    others: {
      'sharing bills': "the proofs and the bookkeeping table of a sharing community's run",
    },
  },
  {
    lead: 'run',
    purpose: 'found or join a community in the browser',
    others: {
      setup: 'a community that is set up in the terminal',
      'home join': 'a household that joins in the terminal',
    },
  },
  {
    lead: 'run',
    purpose: 'restore a community from its backup',
    others: {
      restore: 'a node that "busbar init" created',
      recover: "a lost centre without a backup, on a neighbour's machine",
    },
  },
  {
    lead: 'doctor',
    purpose: 'find out whether anything is wrong, and what to do',
    others: {
      status: 'the height and peers of any node, also of a remote one',
      why: 'the causes of a halt alone, also from a remote node',
    },
  },
];

/** Returns the note for the help of the command at `path`, such as "home bill". */
export function describeOverlap(path: string): string | undefined {
  const overlap = OVERLAPS.find(({ others }) => Object.hasOwn(others, path));
  if (overlap === undefined) return undefined;
  const { lead, purpose, others } = overlap;
  return `To ${purpose}, use "busbar ${lead}". This command is for ${others[path]}.`;
}

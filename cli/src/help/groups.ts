// Assigns every top-level command to an audience. A test fails if a command is in no group.

export interface CommandGroup {
  readonly heading: string;
  /** Command names, in the order in which the help lists them. */
  readonly commands: readonly string[];
}

/** A group that `busbar --help` only points to; `busbar help NAME` lists its commands. */
export interface HelpTopic extends CommandGroup {
  readonly name: string;
  readonly summary: string;
}

/** The groups that `busbar --help` lists. It must fit 40 lines of 80 columns. */
export const MAIN_GROUPS: readonly CommandGroup[] = [
  { heading: 'Get started:', commands: ['run', 'demo', 'dev'] },
  { heading: 'Your home:', commands: ['home', 'statement', 'verify'] },
  {
    heading: 'Your community:',
    commands: ['setup', 'console', 'invite', 'members', 'meter', 'import', 'sharing', 'market'],
  },
  { heading: 'Your node:', commands: ['doctor', 'start', 'backup'] },
  { heading: 'Programs:', commands: ['rpc', 'completion'] },
];

export const TOPICS: readonly HelpTopic[] = [
  {
    name: 'governance',
    summary: 'admit and suspend members, vote on proposals, upgrade',
    heading: 'Members and governance:',
    commands: [
      ...['account', 'points', 'books', 'verifier'],
      ...['admit', 'suspend', 'readmit', 'correct', 'changes', 'approve', 'withdraw'],
      ...['reinstate', 'appoint', 'validator', 'upgrade', 'audit', 'regulator', 'tie'],
    ],
  },
  {
    name: 'trading',
    summary: 'trade by hand: orders, offers and contracts',
    heading: 'Trading by hand:',
    commands: [
      ...['order', 'limits', 'offer', 'contract', 'right', 'choose', 'flex', 'forecast'],
      ...['certificate', 'auction', 'grid', 'aggregator'],
    ],
  },
  {
    name: 'maintenance',
    summary: 'diagnose, restore and prune a node; keys, genesis',
    heading: 'Node maintenance:',
    commands: [
      'status',
      'why',
      'watch',
      'clock',
      'page',
      'init',
      'keys',
      'genesis',
      'restore',
      'recover',
      'recovery-code',
      'snapshot',
      'retention',
      'prune',
      'parked',
      'committee',
    ],
  },
  {
    name: 'research',
    summary: 'simulate markets and feeders, analyse your own data',
    heading: 'Research:',
    commands: ['data', 'export', 'sim', 'figures', 'conformance'],
  },
];

export const ALL_GROUPS: readonly CommandGroup[] = [...MAIN_GROUPS, ...TOPICS];

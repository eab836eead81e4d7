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
  { heading: 'Your home:', commands: ['home', 'balance', 'send', 'statement', 'verify'] },
  {
    heading: 'Your community:',
    commands: ['console', 'invite', 'members', 'points', 'market', 'validator'],
  },
  { heading: 'Your node:', commands: ['doctor', 'block', 'backup'] },
  { heading: 'Programs:', commands: ['rpc'] },
];

export const TOPICS: readonly HelpTopic[] = [
  {
    name: 'billing',
    summary: 'accounts, transactions, meters, imports and invoices',
    heading: 'Accounts, meters and billing:',
    commands: ['account', 'tx', 'meter', 'import', 'sharing', 'books', 'verifier'],
  },
  {
    name: 'governance',
    summary: 'admit and suspend members, vote on proposals, upgrade',
    heading: 'Members and governance:',
    commands: [
      ...['admit', 'suspend', 'readmit', 'correct', 'changes', 'approve', 'withdraw'],
      ...['reinstate', 'appoint', 'upgrade', 'audit', 'regulator', 'tie'],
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
    summary: 'set up, diagnose and restore a node in the terminal',
    heading: 'Node maintenance:',
    commands: [
      'version',
      'setup',
      'start',
      'status',
      'why',
      'token',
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
      'parked',
      'committee',
      'completion',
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

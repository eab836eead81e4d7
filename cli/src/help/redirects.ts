// Words that people try as commands, and the commands that do what they are looking for. A word
// that is the name of a subcommand is found without an entry here (unknownWord.ts).

/** Without a purpose, the command's own description is shown. */
export type Suggestion = readonly [commandLine: string, purpose?: string];

const CONSOLE_INVOICES: Suggestion = ['console', 'close a month and issue its invoices'];
const CREDIT: Suggestion = ['points issue', "credit a member's account (operator)"];

/** Each key lists words of one meaning. */
const SYNONYMS: Readonly<Record<string, readonly Suggestion[]>> = {
  join: [
    ['run', "join in the browser, as a household or with a neighbour's machine"],
    ['home join', 'join a community as a household, in the terminal'],
    ['validator apply', 'apply to become a validator'],
  ],
  bill: [['statement', "see or prove a household's bill"], CONSOLE_INVOICES],
  'invoice invoices': [
    CONSOLE_INVOICES,
    ['rpc billing_close', 'do that in the terminal, with month=2026-04'],
    ['rpc billing_zip', 'save the invoices, with run=1 --out invoices.zip'],
  ],
  health: [['doctor', 'find out whether anything is wrong']],
  'tariff price prices': [
    ['market prices'],
    ['market propose', 'propose new retail and feed-in prices'],
    ['home terms', "show or set your home's price limits"],
  ],
  'bid sell buy trade': [
    ['order submit'],
    ['home terms', 'set the prices at which your home trades'],
  ],
  'pay transfer': [['send']],
  'topup top-up deposit': [['home topup'], CREDIT, ['points topups']],
  'payout pay-out': [['home payout'], ['points payouts']],
  'credit mint': [CREDIT],
  'wallet money accounts': [['balance']],
  'transaction receipt': [['tx'], ['account journal']],
  history: [['account journal']],
  explorer: [
    ['console', 'browse the chain in the console'],
    ['page', "or on a node's page, under Operate"],
    ['block'],
    ['tx'],
  ],
  peers: [['rpc node_peers', 'list the nodes that this node is connected to'], ['status']],
  prune: [['retention', 'let old blocks expire once they are invoiced']],
  validators: [['validator list']],
  'log logs': [['home log']],
  'login signin': [['console'], ['home page']],
};

export const REDIRECTS: ReadonlyMap<string, readonly Suggestion[]> = new Map(
  Object.entries(SYNONYMS).flatMap(([words, suggestions]) =>
    words.split(' ').map((word) => [word, suggestions] as const),
  ),
);

export const STOP_ADVICE = `To stop Busbar:
  in a terminal   press Ctrl-C where it runs
  Debian package  sudo systemctl stop busbar
  container       docker stop NAME
  Home Assistant  Stop, on Busbar's page in the settings`;

const RESTART_ADVICE = `To restart Busbar:
  in a terminal   press Ctrl-C where it runs, then: busbar run
  Debian package  sudo systemctl restart busbar
  container       docker restart NAME
  Home Assistant  Restart, on Busbar's page in the settings`;

const LOG_ADVICE = `"busbar run" writes its log to the terminal. For a package:
  Debian package  sudo journalctl -u busbar
  container       docker logs NAME
  Home Assistant  Log, on Busbar's page in the settings`;

/** Words for tasks that the system does, and no command of Busbar. */
export const ADVICE: ReadonlyMap<string, string> = new Map([
  ...['stop', 'quit', 'exit', 'kill', 'shutdown'].map((word) => [word, STOP_ADVICE] as const),
  ['restart', RESTART_ADVICE],
  ['log', LOG_ADVICE],
  ['logs', LOG_ADVICE],
]);

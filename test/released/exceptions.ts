// What the last release promised and this build does not keep. The changelog has the gain and the
// upgrade step of each.

/** As releasedInterface.gate.test.ts begins its findings. A command includes its options. */
export const BROKEN: readonly string[] = [
  'busbar books invoices',
  'busbar prune',
  'busbar import --questions',
  ...['admit', 'meter bind'].flatMap((command) => [
    `busbar ${command} --import: default`,
    `busbar ${command} --export: default`,
  ]),
  ...['dev', 'genesis new'].flatMap((command) => [
    `busbar ${command} --rules`,
    `busbar ${command} --layout`,
  ]),
  'busbar genesis new --currency: default',
  'busbar genesis new --price-decimals: default',
  'busbar points payouts --only',
  'busbar points topups --only',
  'busbar sharing init --closed-days',
  'busbar sharing init --on-difference',
  'busbar sharing init --round-from',
  'node_network: result isOutdated',
  'option listen',
  'option keys.beaconFile',
  'option console.continuousBackups',
  'option pruneAfterDays',
  'option retentionDays.events',
  'option retentionDays.bills',
  ...[
    ...['finality', 'block_interval', 'execute', 'build', 'clock_offset'],
    ...['verify', 'disk_write', 'sign_state', 'loop_lag', 'rpc'],
  ].map((name) => `metric busbar_${name}_ms`),
];

/** As releasedTypes.gate.test.ts reports them. */
export const BROKEN_TYPES: readonly string[] = [
  'home my_recovery_file.parameters.1.passphrase is required',
  'node node_network.result.awaited.machines.item.isOutdated is gone',
];

// Metrics of a node: one table, from which the registry and docs/reference/metrics.md are made.
// Names carry their unit. A new metric is a new row here, and something that feeds it:
// node/test/metrics.long.test.ts has a network in which each of them moves.
import { Counter, Gauge, Histogram, Registry } from 'prom-client';
import { present } from '../../../core/src/assert.js';

export type MetricType = 'counter' | 'gauge' | 'histogram';

export interface MetricRow {
  readonly type: MetricType;
  readonly help: string;
  readonly labels?: readonly string[];
  /** Upper bounds, in the unit of the name. */
  readonly buckets?: readonly number[];
}

/** Upper bounds of times, in seconds. */
const TIMES = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10];
const LONG_TIMES = [...TIMES, 20, 60];
type RowOf<T extends MetricType> = MetricRow & { readonly type: T };
const counter = (help: string, ...labels: string[]): RowOf<'counter'> => ({
  type: 'counter',
  help,
  labels,
});
const gauge = (help: string, ...labels: string[]): RowOf<'gauge'> => ({
  type: 'gauge',
  help,
  labels,
});
const histogram = (help: string, buckets: readonly number[] = TIMES): RowOf<'histogram'> => ({
  type: 'histogram',
  help,
  buckets,
});

export const METRICS = {
  // Chain
  busbar_height: gauge('Height of the last final block.'),
  busbar_round: gauge('Current consensus round.'),
  busbar_rounds_total: counter('Consensus rounds started after the first round of a height.'),
  busbar_finality_seconds: histogram(
    "Time from a block's proposal (or its arrival) until it is final.",
  ),
  busbar_block_interval_seconds: histogram('Time between two final blocks.', LONG_TIMES),
  busbar_block_txs: histogram('Transactions per block.', [0, 1, 10, 100, 500, 1000, 5000, 20_000]),
  busbar_block_bytes: histogram('Bytes per block.', [1e3, 1e4, 1e5, 5e5, 1e6, 2e6, 4e6]),
  busbar_txs_total: counter('Transactions in final blocks.'),
  busbar_execute_seconds: histogram('Time to execute a block.'),
  busbar_build_seconds: histogram('Time the proposer takes to build a block.'),
  busbar_votes_total: counter('Votes received.', 'step'),
  busbar_nil_votes_total: counter('Votes of this node for no block (nil), by reason.', 'code'),
  busbar_evidence_total: counter('Cases of validator misbehaviour detected.'),
  busbar_centres_away: gauge('Trading centres that have lost their turn to propose blocks.'),
  busbar_sync_blocks_total: counter('Blocks received by sync.'),
  busbar_syncing: gauge('1 while the node is behind the other nodes.'),
  busbar_clock_offset_seconds: gauge("This machine's clock minus the median clock of its peers."),
  busbar_diagnosis: gauge(
    "1 for the node's one state and its cause, as in `busbar why`; the cause of healthy is none.",
    ...['state', 'cause'],
  ),
  busbar_finding: gauge('1 for that cause, and for each further fault.', 'cause'),
  busbar_validator_missing: gauge('1 while a validator cannot vote, else 0.', 'validator'),
  busbar_failures_tolerated: gauge(
    'Further validators that may fail. Negative: so many must return; NaN: this node is cut off.',
  ),
  busbar_trouble: gauge(
    '1 while this node receives no blocks, by kind: cut off, behind, halted.',
    'kind',
  ),
  busbar_degraded: gauge('1 while this node has a fault, by error code (see node_status).', 'code'),
  busbar_admission_ends: gauge(
    '1 while the admission of this node or of a validator expires within `days` days: 30, 7 or 1.',
    'days',
  ),
  busbar_votes_wanted: gauge("Governance proposals that await this validator's vote."),
  busbar_parked_periods: gauge(
    'Delivery periods that are parked after a bug, by market; "(expire)" for the step expire.',
    'market',
  ),
  busbar_market_paused: gauge('1 while parked periods keep a market from taking orders.', 'market'),
  busbar_faults_total: counter(
    'Bugs that this node hit without stopping, by site: transaction, step, block, duty.',
    'site',
  ),

  // Confirmation by households
  busbar_periods_settled: gauge(
    'Periods of yesterday and today (UTC) that households can confirm.',
  ),
  busbar_periods_confirmed: gauge(
    "Those of them that most of their verifiers have countersigned, by the operator's count.",
  ),
  busbar_verifier_weight: gauge(
    "A household's weight, from 0 to 1, while it is a verifier of the newest period; else 0.",
    'account',
  ),

  // Ties
  busbar_tie_status: gauge(
    '1 for the status of a tie: open, closed, paused or frozen.',
    ...['market', 'tie', 'status'],
  ),
  busbar_tie_balance: gauge(
    'Balance of a tie, in the currency of the chain; positive: this region owes the other.',
    ...['market', 'tie'],
  ),
  busbar_tie_limit: gauge(
    "Bound of a tie's balance in either sign, in the currency of the chain.",
    ...['market', 'tie'],
  ),
  busbar_tie_overdue_locks: gauge(
    'Locks of a tie that are undecided ten minutes after their deadline.',
    ...['market', 'tie'],
  ),

  // Transactions
  busbar_mempool_txs: gauge('Pending transactions.'),
  busbar_mempool_bytes: gauge('Size of the pending transactions.'),
  busbar_tx_accepted_total: counter('Transactions accepted.', 'source'),
  busbar_tx_refused_total: counter('Transactions rejected, by code.', 'code'),
  busbar_verify_seconds: histogram('Time to verify a batch of signatures.'),

  // Network
  busbar_peers: gauge('Peers with a direct stream.'),
  busbar_net_frames_total: counter('Frames on direct streams.', 'direction'),
  busbar_net_bytes_total: counter('Bytes on direct streams.', 'direction'),
  busbar_net_dropped_total: counter('Frames dropped because a peer was too slow.'),
  busbar_net_faults_total: counter('Links closed and failed dials, by reason.', 'reason'),
  busbar_net_gossip_total: counter('Gossip messages received, by verdict.', 'verdict'),
  busbar_net_requests_total: counter('Requests from peers, by result.', 'result'),
  busbar_homes: gauge('Open connections from home programs (homes.listen).'),
  busbar_homes_refused_total: counter(
    'Refused connections from home programs, by error code.',
    'code',
  ),

  // Process
  busbar_disk_write_seconds: histogram("Time to write one block's data and flush it to disk."),
  busbar_sign_state_seconds: histogram(
    'Time to write the sign-state or the consensus lock and flush it to disk.',
  ),
  busbar_store_bytes: gauge('Size of the store on disk.'),
  busbar_disk_free_bytes: gauge('Free space on the disk of the store.'),
  busbar_disk_size_bytes: gauge('Total size of the disk of the store.'),
  busbar_loop_lag_seconds: histogram('Delay of timers in the event loop.'),
  busbar_rss_bytes: gauge('Resident memory of the process.'),
  busbar_rpc_requests_total: counter('JSON-RPC calls, by method and code.', 'method', 'result'),
  busbar_rpc_seconds: histogram('Event loop time used by a JSON-RPC request.'),
} as const satisfies Record<string, MetricRow>;

export type MetricName = keyof typeof METRICS;
type NamesOf<T extends MetricType> = {
  [K in MetricName]: (typeof METRICS)[K]['type'] extends T ? K : never;
}[MetricName];
/** Histograms of times. */
export type TimeName = Extract<NamesOf<'histogram'>, `${string}_seconds`>;
type CountedName = Exclude<NamesOf<'histogram'>, TimeName>;
export type Labels = Readonly<Record<string, string>>;

export interface Metrics {
  count(name: NamesOf<'counter'>, by?: number, labels?: Labels): void;
  set(name: NamesOf<'gauge'>, value: number, labels?: Labels): void;
  /** Removes all series of a gauge whose labels come and go. */
  clear(name: NamesOf<'gauge'>): void;
  observe(name: CountedName, value: number): void;
  took(name: TimeName, ms: number): void;
  /** Called before each scrape, for gauges that are read and not kept. */
  beforeScrape(update: () => void): () => void;
  /** The text of /metrics. */
  expose(): Promise<string>;
}

/** Every metric of the table is there from the start, at zero where it has no labels. */
export function createMetrics(node: string | (() => string)): Metrics {
  const registry = new Registry();
  const made = new Map<string, Counter | Gauge | Histogram>();
  for (const [name, row] of Object.entries(METRICS) as [string, MetricRow][])
    made.set(name, createOne(registry, name, row));
  const updates: (() => void)[] = [];
  const get = (name: MetricName) => present(made.get(name), 'a name of the table');
  return {
    count: (name, by = 1, labels = {}) => (get(name) as Counter).inc(labels, by),
    set: (name, value, labels = {}) => (get(name) as Gauge).set(labels, value),
    clear: (name) => get(name).reset(),
    observe: (name, value) => (get(name) as Histogram).observe(value),
    took: (name, ms) => (get(name) as Histogram).observe(ms / 1000),
    beforeScrape(update) {
      updates.push(update);
      return () => void updates.splice(updates.indexOf(update), 1);
    },
    expose() {
      for (const update of updates) update();
      registry.setDefaultLabels({ node: typeof node === 'string' ? node : node() });
      return registry.metrics();
    },
  };
}

function createOne(registry: Registry, name: string, row: MetricRow): Counter | Gauge | Histogram {
  const { help, labels = [], buckets = [] } = row;
  const common = { name, help, labelNames: [...labels], registers: [registry] };
  if (row.type === 'counter') return new Counter(common);
  if (row.type === 'gauge') return new Gauge(common);
  return new Histogram({ ...common, buckets: [...buckets] });
}

/** Watches the event loop: how late a timer of `everyMs` fires. Returns what stops it. */
export function watchLoopLag(observe: (lagMs: number) => void, everyMs = 500): () => void {
  let due = performance.now() + everyMs;
  const timer = setInterval(() => {
    const now = performance.now();
    observe(Math.max(0, now - due));
    due = now + everyMs;
  }, everyMs);
  timer.unref();
  return () => clearInterval(timer);
}

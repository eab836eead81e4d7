// Binds what the parts count to the table of metrics, and the parts' log to the logger.
import type { Diagnosis } from '../../../rpc/src/methods/diagnosisForm.js';
import { networkOf } from '../../../state/src/draw.js';
import { centresOf } from '../../../state/src/centres/turns.js';
import { isPaused } from '../../../state/src/parking/hold.js';
import { PARKED } from '../../../state/src/parking/tables.js';
import { setConfirmationGauges } from './confirmationGauges.js';
import { degradedOf } from './degraded.js';
import { measureDisk } from './disk.js';
import { whyView } from './whyView.js';
import type { Role } from '../config.js';
import { rolesIn } from '../roles.js';
import { endingSoon, NOTICE_DAYS } from './expiry.js';
import { FAULT_SITES } from '../faults/faultLog.js';
import type { LogFields, Logger } from './log.js';
import { type Labels, type Metrics, type TimeName, watchLoopLag } from './metrics.js';
import type { NetCounter } from '../net/transport.js';
import { ownUnvoted } from '../engine/ownVote.js';
import type { NodeParts } from '../parts.js';
import type { Counters, Log, Span } from '../ports.js';
import { TROUBLES } from './standing.js';
import { setTieGauges } from './tieGauges.js';

export const portLog = (logger: Logger): Log => ({
  debug: (data, message) => logger.debug(message, data as LogFields),
  info: (data, message) => logger.info(message, data as LogFields),
  warn: (data, message) => logger.warn(message, data as LogFields),
  error: (data, message) => logger.error(message, data as LogFields),
});

const SPANS: { readonly [span in Span]: TimeName } = {
  finality: 'busbar_finality_seconds',
  execute: 'busbar_execute_seconds',
  build: 'busbar_build_seconds',
  verify: 'busbar_verify_seconds',
  signState: 'busbar_sign_state_seconds',
};

type NetMetric = Parameters<Metrics['count']>[0] & `busbar_net_${string}`;

const NET: { readonly [counter in NetCounter]: readonly [name: NetMetric, labels: Labels] } = {
  framesIn: ['busbar_net_frames_total', { direction: 'in' }],
  framesOut: ['busbar_net_frames_total', { direction: 'out' }],
  bytesIn: ['busbar_net_bytes_total', { direction: 'in' }],
  bytesOut: ['busbar_net_bytes_total', { direction: 'out' }],
  framesDropped: ['busbar_net_dropped_total', {}],
  linksOverflowed: ['busbar_net_faults_total', { reason: 'does not keep up' }],
  linksDead: ['busbar_net_faults_total', { reason: 'silent' }],
  wireFaults: ['busbar_net_faults_total', { reason: 'wrong form' }],
  dialFailures: ['busbar_net_faults_total', { reason: 'dial failed' }],
  gossipAccepted: ['busbar_net_gossip_total', { verdict: 'accept' }],
  gossipIgnored: ['busbar_net_gossip_total', { verdict: 'ignore' }],
  gossipRejected: ['busbar_net_gossip_total', { verdict: 'reject' }],
  requestsAnswered: ['busbar_net_requests_total', { result: 'answered' }],
  requestsRefused: ['busbar_net_requests_total', { result: 'refused' }],
};

export function countersOf(metrics: Metrics): Counters {
  let lastFinalMs: number | undefined;
  return {
    finalBlock({ txs, round, bytes }) {
      const now = performance.now();
      if (lastFinalMs !== undefined)
        metrics.took('busbar_block_interval_seconds', now - lastFinalMs);
      lastFinalMs = now;
      metrics.observe('busbar_block_txs', txs);
      metrics.observe('busbar_block_bytes', bytes);
      metrics.count('busbar_txs_total', txs);
      metrics.count('busbar_rounds_total', round);
    },
    diskWrite: (ms) => metrics.took('busbar_disk_write_seconds', ms),
    took: (span, ms) => metrics.took(SPANS[span], ms),
    accepted: (source) => metrics.count('busbar_tx_accepted_total', 1, { source }),
    vote: (step) => metrics.count('busbar_votes_total', 1, { step }),
    misbehaviour: () => metrics.count('busbar_evidence_total'),
    synced: () => metrics.count('busbar_sync_blocks_total'),
    net: (counter, by) => metrics.count(NET[counter][0], by, NET[counter][1]),
    refused: (code) => metrics.count('busbar_tx_refused_total', 1, { code }),
    nilVote: (code) => metrics.count('busbar_nil_votes_total', 1, { code }),
    rpcCall: (method, result) => metrics.count('busbar_rpc_requests_total', 1, { method, result }),
    rpcRequest: (ms) => metrics.took('busbar_rpc_seconds', ms),
    homes: (connected) => metrics.set('busbar_homes', connected),
    homeRefused: (code) => metrics.count('busbar_homes_refused_total', 1, { code }),
  };
}

/** Gauges that are read at each scrape; gives what stops the watch on the event loop. */
export function watchGauges(metrics: Metrics, parts: NodeParts, meantFor?: Role): () => void {
  const roles = rolesIn(networkOf(parts.executor.world()), parts.signer.publicKey);
  const codes = new Set<string>();
  const verifiers = new Set<string>();
  // Prometheus sees the first increase of a counter only if it has seen the 0 before.
  for (const site of FAULT_SITES) metrics.count('busbar_faults_total', 0, { site });
  parts.faults.onReport((site) => metrics.count('busbar_faults_total', 1, { site }));
  const stopUpdating = metrics.beforeScrape(() => {
    const why = whyView(parts, {
      degraded: degradedOf(parts),
      roles,
      ...(meantFor && { meantFor }),
    });
    setDiagnosis(metrics, why.diagnosis);
    setHealth(metrics, parts, codes);
    setParking(metrics, parts);
    const { chain, parent } = parts.executor.at;
    const tip = { world: parts.executor.world(), chain, timeMs: parent.timeMs };
    setTieGauges(metrics, tip);
    setConfirmationGauges(metrics, tip, verifiers);
    const leastDays = Math.min(...endingSoon(parts).map(({ days }) => days));
    for (const days of NOTICE_DAYS)
      metrics.set('busbar_admission_ends', leastDays < days ? 1 : 0, { days: String(days) });
    metrics.set('busbar_votes_wanted', ownUnvoted(parts).length);
    metrics.set('busbar_height', Number(parts.executor.at.parent.height));
    metrics.set('busbar_round', parts.machine.snapshot().round);
    metrics.set('busbar_centres_away', centresOf(parts.executor.world()).away.length);
    metrics.set('busbar_mempool_txs', parts.mempool.size);
    metrics.set('busbar_mempool_bytes', parts.mempool.bytes);
    metrics.set('busbar_peers', parts.links.connected().length);
    metrics.set('busbar_store_bytes', parts.store.rawSize());
    metrics.set('busbar_rss_bytes', process.memoryUsage.rss());
  });
  const stopWatching = watchLoopLag((lagMs) => metrics.took('busbar_loop_lag_seconds', lagMs));
  return () => {
    stopUpdating();
    stopWatching();
  };
}

function setParking(metrics: Metrics, { executor }: NodeParts): void {
  const world = executor.world();
  const count = (id: string) => world.entries(PARKED).filter(({ key }) => key.market === id).length;
  metrics.set('busbar_parked_periods', count(''), { market: '(expire)' });
  for (const { id: market } of executor.at.chain.markets) {
    metrics.set('busbar_parked_periods', count(market), { market });
    metrics.set('busbar_market_paused', isPaused(world, market) ? 1 : 0, { market });
  }
}

function setDiagnosis(metrics: Metrics, diagnosis: Diagnosis): void {
  const { state, cause, others, validators, tolerated } = diagnosis;
  metrics.clear('busbar_diagnosis');
  metrics.set('busbar_diagnosis', 1, { state, cause: cause?.code ?? 'none' });
  metrics.clear('busbar_finding');
  for (const { code } of cause === null ? others : [cause, ...others])
    metrics.set('busbar_finding', 1, { cause: code });
  metrics.clear('busbar_validator_missing');
  for (const { name: validator, reason } of validators)
    if (reason !== 'unknown')
      metrics.set('busbar_validator_missing', reason === null ? 0 : 1, { validator });
  metrics.set('busbar_failures_tolerated', Number(tolerated ?? Number.NaN));
  for (const kind of TROUBLES) metrics.set('busbar_trouble', kind === state ? 1 : 0, { kind });
  metrics.set('busbar_syncing', state === 'behind' ? 1 : 0);
}

/** `codes`: those that were told before; what is over goes back to 0. */
function setHealth(metrics: Metrics, parts: NodeParts, codes: Set<string>): void {
  const { standing, peerClocks, options } = parts;
  const degraded = new Set<string>(degradedOf(parts));
  for (const code of degraded) codes.add(code);
  for (const code of codes) metrics.set('busbar_degraded', degraded.has(code) ? 1 : 0, { code });
  const offsetMs = Number(peerClocks.offsetMs(standing.peers(), options.genesis.rate) ?? 0n);
  metrics.set('busbar_clock_offset_seconds', offsetMs / 1000);
  const { freeBytes, sizeBytes } = measureDisk(options.dataDir);
  metrics.set('busbar_disk_free_bytes', freeBytes);
  metrics.set('busbar_disk_size_bytes', sizeBytes);
}

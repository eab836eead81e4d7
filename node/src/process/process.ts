// A node as an operating-system process: files in, service up, clean stop on a signal, and an exit
// status that says why it ended (lastResort.ts).
import { accessSync, constants } from 'node:fs';
import { join } from 'node:path';
import { isOwnBeaconKey } from '../../../core/src/beaconKey.js';
import { toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import type { LiveSink } from '../../../rpc/src/methods/view.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { LAYOUT } from '../../../state/src/sheets/tables.js';
import { doubtsOf } from '../../../rpc/src/server/access.js';
import { orElse } from '../query/answering.js';
import { findMaxJumpDays } from '../clockGuard/trustedTime.js';
import { checkedBefore, noteChecked } from './checkedGenesis.js';
import { readGenesisFile } from './genesisFile.js';
import { createNodeClock } from '../clock.js';
import { keyFileOf, type NodeOptions } from '../config.js';
import { makeDirectory } from '../../../platform/src/directory.js';
import { governHeap } from './heap.js';
import { watchCommunitySize } from './largeCommunity.js';
import { catchTheRest, exitStatusOf } from './lastResort.js';
import { createLogger, type LogOptions } from '../health/log.js';
import { createMetrics } from '../health/metrics.js';
import type { Mates } from '../net/mates.js';
import { MemoryNetwork } from '../net/memory.js';
import { resolveName } from '../health/peerNames.js';
import { countersOf, portLog, watchGauges } from '../health/observe.js';
import { openFor } from './opening.js';
import type { RunningParts } from '../parts.js';
import type { Log } from '../ports.js';
import { startRestartable } from './restart.js';
import type { Service } from './service.js';
import type { ServiceOptions } from './serviceOptions.js';
import { readKeyFile } from '../../../platform/src/keyfile.js';
import { createSteppedClock, serveParent } from '../stepping/parentChannel.js';
import type { SteppedClock } from '../stepping/steppedClock.js';
import { createSteppedNodes } from '../stepping/steppedNodes.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { listOwnTokens, type OwnTokens } from '../query/ownTokens.js';
import { readTokens } from '../query/tokens.js';

/** A stop that takes longer is cut short, ms. */
const STOP_LIMIT_MS = 8000;

/**
 * The chain's genesis. That its keys are good is checked at the first start in a data directory and
 * noted there. Throws GENESIS, STORE_WRITE.
 */
export function openGenesis(path: string, dataDir: string): Genesis {
  const before = checkedBefore(dataDir);
  const genesis = readGenesisFile(path, {
    checkedBefore: before,
    ownsBeaconKey: isOwnBeaconKey,
  });
  if (toHex(genesis.chainId) !== before) noteChecked(dataDir, genesis.chainId);
  return genesis;
}

export { readGenesisFile };

export interface ProcessOptions {
  readonly options: NodeOptions;
  readonly version: string;
  readonly password: string | undefined;
  /** Stores live readings in the register beside the node. */
  readonly liveSink?: LiveSink | undefined;
  /** Of the console or voting page beside the node. */
  readonly ownTokens?: OwnTokens | undefined;
  /** By default stdout. */
  readonly logTo?: LogOptions['destination'];
  /** Starts what runs beside the node with its key, once the node answers. */
  readonly onStarted?: ((seed: Uint8Array, log: Log) => void) | undefined;
}

/** Key of the node: in the clear only where the chain is a demo or the options say so. */
function readSeed({ options, password }: ProcessOptions, genesis: Genesis): Uint8Array {
  const allowPlain = options.keys.allowPlain && genesis.demo;
  return readKeyFile(keyFileOf(options), {
    allowPlain,
    ...(password === undefined ? {} : { password }),
  }).secret;
}

/**
 * Runs a node until a signal or a fatal error; resolves with the exit status. Several nodes share
 * the process: what ends one of them ends all.
 */
export async function runProcess(runs: readonly ProcessOptions[]): Promise<number> {
  const ending = new ProcessEnd();
  const name = runs.map(({ options }) => options.name).join(', ');
  const level = runs[0]?.options.logLevel ?? 'info';
  catchTheRest(portLog(createLogger({ name, level, destination: runs[0]?.logTo })));
  const opened: Opened[] = [];
  for (const run of runs) opened.push(await openFiles(run));
  const running: Running[] = [];
  const sizeChecks = opened.map(({ run, genesis }, index) =>
    watchCommunitySize(run.options.dataDir, () =>
      Math.max(genesis.accounts.length, running[index]?.countHomes() ?? 0),
    ),
  );
  const stopGoverning = governHeap(() => sizeChecks.some((isLarge) => isLarge()));
  const close = async (): Promise<void> => {
    stopGoverning();
    await Promise.all(running.map((one) => one.close()));
  };
  const matesOf = joinMates(opened);
  const steppedClock = createSteppedClock();
  for (const one of opened) {
    if (ending.status !== undefined) break;
    running.push(await orElse(start(one, { mates: matesOf(one), ending, steppedClock }), close));
    // Before that a signal ends the process at once: a start can take long.
    if (running.length === 1) ending.onSignal(opened);
  }
  const listNodes = (): readonly RunningParts[] => running.map((one) => one.getParts());
  if (steppedClock !== undefined)
    serveParent(createSteppedNodes(steppedClock, listNodes), () => ending.with(0));
  const status = await ending.reached;
  await close();
  return status;
}

/** Why and when the process ends; the first reason counts. */
class ProcessEnd {
  status: number | undefined;
  #reach: (status: number) => void = () => undefined;
  readonly reached = new Promise<number>((resolve) => {
    this.#reach = resolve;
  });

  with(status: number): void {
    this.status ??= status;
    this.#reach(this.status);
  }

  onSignal(nodes: readonly { readonly log: Log }[]): void {
    for (const signal of ['SIGINT', 'SIGTERM'] as const)
      process.once(signal, () => {
        for (const { log } of nodes) log.info({ signal }, 'stopping');
        this.with(0);
      });
  }
}

/** What a node begins with. */
interface Opened {
  readonly run: ProcessOptions;
  readonly genesisFile: string;
  readonly genesis: Genesis;
  readonly seed: Uint8Array;
  readonly log: Log;
  /** For the log and the metrics. The chain's name replaces a placeholder once it is known. */
  readonly own: { name: string };
}

async function openFiles(run: ProcessOptions): Promise<Opened> {
  const { name, dataDir, logLevel, ...options } = run.options;
  await openFor('dataDir', () => {
    makeDirectory(dataDir);
    accessSync(dataDir, constants.W_OK);
  });
  const genesisFile = options.genesis ?? join(dataDir, 'genesis.json');
  const genesis = openGenesis(genesisFile, dataDir);
  const own = { name };
  const log = portLog(
    createLogger({ name: () => own.name, level: logLevel, destination: run.logTo }),
  );
  for (const parameter of genesis.idle)
    log.warn({ parameter }, 'a genesis parameter has no effect');
  return { run, genesisFile, genesis, seed: readSeed(run, genesis), log, own };
}

/** Nodes of one chain find each other in this process. */
function joinMates(opened: readonly Opened[]): (one: Opened) => Mates | undefined {
  const byChain = new Map<string, { network: MemoryNetwork; keys: Set<string> }>();
  const chainOf = ({ genesis }: Opened): string => toHex(genesis.chainId);
  for (const one of opened) {
    const mates = byChain.get(chainOf(one)) ?? { network: new MemoryNetwork(), keys: new Set() };
    mates.keys.add(toHex(publicKeyOf(one.seed)));
    byChain.set(chainOf(one), mates);
  }
  return (one) => {
    const mates = byChain.get(chainOf(one));
    return mates !== undefined && mates.keys.size > 1 ? mates : undefined;
  };
}

interface Running {
  /** The layout `tree` keeps no count, and gives 0. */
  countHomes(): number;
  getParts(): RunningParts;
  /** Never fails, and never takes long. */
  close(): Promise<void>;
}

interface InProcess {
  readonly mates: Mates | undefined;
  readonly ending: ProcessEnd;
  readonly steppedClock: SteppedClock | undefined;
}

async function start(
  { run, genesisFile, genesis, seed, log, own }: Opened,
  { mates, ending, steppedClock }: InProcess,
): Promise<Running> {
  const { options, version } = run;
  const { name, dataDir, listen, peers = [] } = options;
  const metrics = createMetrics(() => own.name);
  const { host, port, exposed = false, hosts = [], others = [], origins = [] } = options.rpc;
  const tokens = readTokens(options.rpc.tokens).concat(
    run.ownTokens ? listOwnTokens(run.ownTokens) : [],
  );
  for (const doubt of doubtsOf(tokens)) log.warn({ option: 'rpc.tokens' }, doubt);
  const given: ServiceOptions = {
    name,
    role: options.role,
    version,
    dataDir,
    genesis,
    seed,
    listen,
    ipv6: options.ipv6,
    address: options.address,
    mates,
    gossip: options.gossip,
    peers: peers.map(({ publicKey, address }) => ({ key: publicKey, address })),
    rpc: { host, port, exposed, hosts: [host, ...hosts], others, origins, tokens },
    homes: options.homes,
    liveSink: run.liveSink,
    hasRegister: options.console !== undefined,
    keepRegisterCopy: options.keepRegisterCopy,
    genesisText: () => readTextFile(genesisFile),
    verifyWorkers: options.verifyWorkers,
    review: options.review,
    approve: options.approve,
    snapshotSync: options.snapshotSync,
    clock: createNodeClock(genesis, steppedClock),
    maxClockJumpDays: findMaxJumpDays(options, genesis),
    log,
    counters: countersOf(metrics),
    metrics: options.metrics ? () => metrics.expose() : undefined,
    onFatal: (error) => {
      log.error({ code: error.code, error: error.message }, 'the node is stopping after an error');
      ending.with(exitStatusOf(error));
    },
  };
  let current: RunningParts;
  const service = await startRestartable(given, ({ parts }) => {
    current = parts;
    followOwnName(parts, own);
    return watchGauges(metrics, parts, options.role);
  });
  run.onStarted?.(seed, log);
  return {
    countHomes: () => current.executor.world().get(LAYOUT, '')?.home ?? 0,
    getParts: () => current,
    close: () => stopWithin(service, STOP_LIMIT_MS),
  };
}

function followOwnName(parts: RunningParts, own: Opened['own']): void {
  const update = (): void => {
    own.name = resolveName(parts.executor.world(), parts.signer.publicKey, own.name);
  };
  update();
  parts.committer.onFinal(update);
}

async function stopWithin(service: Pick<Service, 'close'>, limitMs: number): Promise<void> {
  const limit = new Promise<void>((resolve) => setTimeout(resolve, limitMs).unref());
  await Promise.race([service.close().catch(() => undefined), limit]);
}

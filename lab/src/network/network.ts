// A local network from its directory: made once, opened again any number of times, run as processes
// until told to stop. DIR/endpoints.json says where the processes answer.
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { ProtocolError } from '../../../core/src/errors.js';
import { noteChecked } from '../../../node/src/process/checkedGenesis.js';
import { PROGRAM } from '../../../operator/src/installation.js';
import { makeFolder } from '../../../formats/src/files/write.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';
import { clientOf, type NodeEndpoint } from './client.js';
import {
  type EndpointFile,
  nodePaths,
  removeFile,
  removeTree,
  writeJson,
  writeKeys,
  writeNodeFiles,
} from './files.js';
import { endFormerRun, removeRun, writeRun } from './former.js';
import type { Secret } from '../../../client/src/agent/wallet.js';
import { type HomeKeys, loadHomes, newSecret, newToken, storeHomes } from './keys.js';
import { type NetworkPlan, type PlannedNode, processesOf, rpcUrl, withFreePorts } from './plan.js';
import { openStepper } from './steppedTime.js';
import { type Program, Supervisor } from './supervisor.js';
import type { Stepper } from '../stepping/stepper.js';
import { networkPaths, readJson } from '../../../operator/src/connection/networkPaths.js';

export interface Network {
  /** Absolute. */
  readonly dir: string;
  readonly plan: NetworkPlan;
  readonly genesis: Genesis;
  readonly homes: readonly HomeKeys[];
}

export interface NodeKey {
  readonly node: PlannedNode;
  readonly secret: Secret;
}

export interface NewNetwork {
  readonly plan: NetworkPlan;
  readonly homes: readonly HomeKeys[];
  /** Of the nodes and the DSO; absent: random keys. */
  readonly drawSecret?: (() => Secret) | undefined;
  /** The genesis file for these keys. */
  readonly genesisOf: (nodes: readonly NodeKey[], grid: Secret) => object;
}

/** Draws the keys of a network and builds its genesis. Throws GENESIS. */
export function withKeys({ plan, genesisOf, drawSecret = newSecret }: NewNetwork) {
  const nodes = plan.nodes.map((node) => ({ node, secret: drawSecret() }));
  const grid = drawSecret();
  const json = genesisOf(nodes, grid);
  return { nodes, grid, json, genesis: readGenesis(json) };
}

/** Makes the files of a network; the directory holds none yet. The plan comes last. */
export function createNetwork(dir: string, wanted: NewNetwork): Network {
  const { plan, homes } = wanted;
  const { nodes, grid, json, genesis } = withKeys(wanted);
  makeFolder(dir);
  writeKeys(
    dir,
    nodes.map(({ node, secret }) => ({ name: node.name, secret })),
    grid,
  );
  const paths = networkPaths(dir);
  writeJson(paths.genesis, json);
  writeJson(paths.homes, storeHomes(homes));
  writeJson(paths.plan, plan);
  // All keys are made here: no node needs to look at them again.
  for (const { name } of plan.nodes) {
    makeFolder(nodePaths(dir, name).data);
    noteChecked(nodePaths(dir, name).data, genesis.chainId);
  }
  return { dir, plan, genesis, homes };
}

/** The network that a directory holds, or undefined. Throws FILE_FORMAT, GENESIS. */
export function openNetwork(dir: string): Network | undefined {
  const paths = networkPaths(dir);
  const plan = readJson(paths.plan) as NetworkPlan | undefined;
  if (plan === undefined) return undefined;
  if (plan.format !== 1 || !Array.isArray(plan.nodes))
    throw new ProtocolError(
      'FILE_FORMAT',
      `${paths.plan}: not the plan of a local network; restore the file, or create a new ` +
        'network in another directory',
    );
  const genesis = readGenesis(readJson(paths.genesis));
  return { dir, plan, genesis, homes: loadHomes(readJson(paths.homes)) };
}

/** Removes the files that createNetwork and a run made; what else lies in the directory stays. */
export function removeNetwork({ dir, plan }: Network): void {
  const { plan: planFile, genesis, homes, endpoints, clock } = networkPaths(dir);
  for (const { name } of plan.nodes) removeTree(nodePaths(dir, name).dir);
  for (const path of [planFile, genesis, homes, endpoints, clock]) removeFile(path);
}

export interface RunOptions {
  readonly restart: boolean;
  readonly logLevel: string;
  /** What happens to processes, for people. */
  readonly note: (text: string) => void;
  /** Wall ms until all must answer. */
  readonly readyMs: number;
  /** The centre serves the console there. */
  readonly consolePort?: number;
  /** More variables for the nodes' environment. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** That of another network, whose stepped clock this one shares. */
  readonly stepper?: Stepper | undefined;
}

export interface RunningNetwork {
  readonly network: Network;
  readonly endpoints: readonly NodeEndpoint[];
  /** Moves the clock, if that is stepped. */
  readonly stepper: Stepper | undefined;
  /** Resolves with the endpoints file once every process has answered. Throws NOT_READY. */
  readonly ready: Promise<readonly EndpointFile[]>;
  /** Ends every process, runs `work`, and starts them again on the same ports. */
  restart(work: () => void): Promise<void>;
  /** Ends every process; resolves when none runs. */
  stop(): Promise<void>;
}

const CALL_MS = 2000;
const POLL_MS = 100;
/** Where there are many nodes, it is told whenever so many more are up. */
const TOLD_EVERY = 10;

/** Starts all processes; call `stop` in the end, also when `ready` rejects. */
export async function runNetwork(opened: Network, options: RunOptions): Promise<RunningNetwork> {
  const { dir } = opened;
  for (const name of await endFormerRun(dir, options.note))
    options.note(`${name} was still running from an earlier run: stopped`);
  const plan = { pageToken: newToken(), ...(await withFreePorts(opened.plan)) };
  const network = { ...opened, plan };
  writeJson(networkPaths(dir).plan, plan);
  writeNodeFiles(dir, plan, options.logLevel, options.consolePort);
  const state = { isReady: false, stopped: false };
  const processes = processesOf(plan);
  const stepper = plan.isStepped ? openStepper(network, options.stepper) : undefined;
  const supervisor: Supervisor = new Supervisor({
    stepper,
    programs: processes.map((nodes) => programOf(dir, nodes)),
    restart: options.restart,
    env: options.env,
    onStart: () => writePids(running, state.isReady),
    onExit: (name, how) => options.note(`${name} stopped unexpectedly (${how})`),
  });
  const running = { dir, processes, supervisor };
  writeRun(dir, false);
  supervisor.start();
  const waiting = AbortSignal.timeout(options.readyMs);
  const answered = async (): Promise<readonly EndpointFile[]> => {
    // One after the other: to ask many at once would keep them from starting.
    let up = 0;
    for (const nodes of processes)
      for (const node of nodes) {
        if (!(await untilAnswers(node, waiting, state))) throw notReady(node, logOf(dir, nodes));
        if (++up % TOLD_EVERY === 0) options.note(`${up} of ${plan.nodes.length} nodes are up`);
      }
    state.isReady = !state.stopped;
    return writePids(running, state.isReady);
  };
  const ready = answered();
  // Whoever stops early does not wait for it.
  ready.catch(() => undefined);
  return {
    network,
    endpoints: plan.nodes.map(endpointOf),
    stepper,
    ready,
    async restart(work) {
      await supervisor.stop();
      try {
        work();
      } finally {
        if (!state.stopped) supervisor.start();
      }
    },
    async stop() {
      state.stopped = true;
      state.isReady = false;
      const stopped = supervisor.stop();
      // Who starts the network again meanwhile waits for this one.
      if (existsSync(dir)) writeRun(dir, true);
      await Promise.all([stepper?.stop(), stopped]);
      removeFile(networkPaths(dir).endpoints);
      removeRun(dir);
    },
  };
}

type Nodes = readonly PlannedNode[];

/** One node, or the first and the last of those that share a process. */
const nameOf = (nodes: Nodes): string =>
  [...new Set([nodes[0], nodes.at(-1)])].map((node) => node?.name).join(' to ');

const logOf = (dir: string, nodes: Nodes): string => nodePaths(dir, nodes[0]?.name ?? '').log;

/** Those that share a process share a log; every line names its node. */
const programOf = (dir: string, nodes: Nodes): Program => ({
  name: nameOf(nodes),
  args: [PROGRAM, 'start', ...nodes.flatMap((n) => ['--config', nodePaths(dir, n.name).config])],
  logFile: logOf(dir, nodes),
});

const endpointOf = (node: PlannedNode): NodeEndpoint => ({
  name: node.name,
  url: rpcUrl(node),
  token: node.token,
});

interface Processes {
  readonly dir: string;
  /** The nodes of each. */
  readonly processes: readonly Nodes[];
  readonly supervisor: Supervisor;
}

/** Where the processes are; in endpoints.json only once every one has answered. */
function writePids(
  { dir, processes, supervisor }: Processes,
  isReady: boolean,
): readonly EndpointFile[] {
  const files = processes.flatMap((nodes) =>
    nodes.map((node) => ({
      name: node.name,
      role: node.role,
      pid: supervisor.pidOf(nameOf(nodes)) ?? 0,
      rpc: rpcUrl(node),
      token: node.token,
      dataDir: nodePaths(dir, node.name).data,
    })),
  );
  if (isReady) writeJson(networkPaths(dir).endpoints, files);
  return files;
}

/** False where it has not answered in time. */
async function untilAnswers(
  node: PlannedNode,
  limit: AbortSignal,
  state: { readonly stopped: boolean },
): Promise<boolean> {
  const client = clientOf(endpointOf(node), CALL_MS);
  while (!limit.aborted && !state.stopped) {
    try {
      await client.call('node_status', {});
      return true;
    } catch {
      await sleep(POLL_MS);
    }
  }
  return state.stopped;
}

const notReady = ({ name }: PlannedNode, log: string): ProtocolError =>
  new ProtocolError('NOT_READY', `${name} does not respond; see ${log}`, { node: name });

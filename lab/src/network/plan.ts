// What a local network consists of: names, roles, ports, tokens. Kept in DIR/network.json, so that
// the same network goes on when its directory is used again. Keys and genesis: their own files.
import type { Mechanism } from '../../../core/src/markets.js';
import { isCrowd, mechanismOf } from './genesis.js';
import { isPortFree, reservePorts } from '../../../operator/src/connection/tcpPorts.js';

export type NodeRole = 'centre' | 'standby' | 'validator';

export interface PlannedNode {
  readonly name: string;
  readonly role: NodeRole;
  /** A centre that is a validator, too. */
  readonly validates?: boolean;
  readonly p2pPort: number;
  readonly rpcPort: number;
  /** For homes; networks of earlier releases get one at their next start. */
  readonly homePort?: number;
  /** Bearer token with every scope, for whoever may read the directory. */
  readonly token: string;
}

export const isValidator = ({ role, validates }: Pick<PlannedNode, 'role' | 'validates'>) =>
  role === 'validator' || validates === true;

/** `demo` has scripted participants, `dev` none. */
export type NetworkKind = 'demo' | 'dev';

export interface NetworkPlan {
  readonly format: 1;
  readonly kind: NetworkKind;
  readonly rate: number;
  /** The clock is stepped, and `rate` is 1. */
  readonly isStepped?: boolean;
  readonly market: string;
  /** The number of the paper whose bare rules the market has. */
  readonly paper?: string;
  readonly homes: number;
  /** Every node takes it, so that a page can ask another one; made at the next start if missing. */
  readonly pageToken?: string;
  /** All nodes share a process, as they do when there are many validators. */
  readonly isCrowd?: boolean;
  /** There where it was made with --feeder. By node: solar plants that do not trade, W. */
  readonly plantsW?: Readonly<Record<string, number>>;
  readonly nodes: readonly PlannedNode[];
}

/** The nodes of each process. */
export const processesOf = ({
  nodes,
  isCrowd: isShared = false,
}: Pick<NetworkPlan, 'nodes' | 'isCrowd'>): readonly (readonly PlannedNode[])[] =>
  isShared ? [nodes] : nodes.map((node) => [node]);

/** Default of --rate: a phase must be longer than seeing a block final and being in the next. */
const DEFAULT_RATES: Readonly<Record<Mechanism, number>> = {
  call: 360,
  uniform: 360,
  continuous: 360,
  metered: 360,
  // Nothing happens at the end of a period, and tariffs are dated by the chain's clock.
  sharing: 1,
  'two-round': 120,
  bilateral: 120,
  reputation: 120,
  neighbourhood: 30,
};

/** Throws USAGE for a word that is no market. */
export const defaultRateOf = (market: string | undefined): number =>
  DEFAULT_RATES[mechanismOf(market)];

export interface Wanted {
  readonly kind: NetworkKind;
  readonly rate: number;
  readonly isStepped?: boolean | undefined;
  readonly isOneProcess?: boolean | undefined;
  readonly market: string;
  readonly validators: number;
  /** The centres are the first of them, and take no machines of their own. */
  readonly centresValidate: boolean;
  readonly homes: number;
  /** A fresh token at each call. */
  readonly newToken: () => string;
}

type Named = Pick<PlannedNode, 'name' | 'role' | 'validates'>;

/** A centre, a standby, and validators. */
function namesOf({ validators, centresValidate }: Wanted): readonly Named[] {
  const centres = (['centre', 'standby'] as const).map((role, i) => ({
    ...{ name: role, role },
    ...(centresValidate && i < validators && { validates: true }),
  }));
  const others = validators - centres.filter(isValidator).length;
  const rest = Array.from({ length: others }, (_, i) => ({
    name: `validator-${i + 1}`,
    role: 'validator' as const,
  }));
  return [...centres, ...rest];
}

/** A new network, each node with free ports of its own. */
export async function newPlan(wanted: Wanted): Promise<NetworkPlan> {
  const { kind, rate, market, homes } = wanted;
  const names = namesOf(wanted);
  const ports = await reservePorts(names.length * 3);
  const nodes = names.map((named, i) => ({
    ...named,
    p2pPort: ports[3 * i] as number,
    rpcPort: ports[3 * i + 1] as number,
    homePort: ports[3 * i + 2] as number,
    token: wanted.newToken(),
  }));
  const crowd = (isCrowd(wanted.validators) || wanted.isOneProcess) && { isCrowd: true };
  const stepped = wanted.isStepped && { isStepped: true };
  return { format: 1, kind, rate, ...stepped, market, homes, ...crowd, nodes };
}

/** The same network, with new ports in place of those that another program holds now. */
export async function withFreePorts(plan: NetworkPlan): Promise<NetworkPlan> {
  const held = new Set<number>();
  for (const { p2pPort, rpcPort, homePort = 0 } of plan.nodes)
    for (const port of [p2pPort, rpcPort, homePort]) if (!(await isPortFree(port))) held.add(port);
  const missing = plan.nodes.filter(({ homePort }) => homePort === undefined);
  const spare = await reservePorts(held.size + missing.length);
  const swap = (port = 0): number =>
    port === 0 || held.has(port) ? (spare.pop() as number) : port;
  const nodes = plan.nodes.map((node) => ({
    ...node,
    p2pPort: swap(node.p2pPort),
    rpcPort: swap(node.rpcPort),
    homePort: swap(node.homePort),
  }));
  return { ...plan, nodes };
}

export const listenAddress = (node: PlannedNode): string => `/ip4/127.0.0.1/tcp/${node.p2pPort}`;
export const homesAddress = ({ homePort = 0 }: PlannedNode): string =>
  `/ip4/127.0.0.1/tcp/${homePort}`;
export const rpcUrl = (node: PlannedNode): string => `http://127.0.0.1:${node.rpcPort}`;

// Four validator processes on this machine, with the market and consensus parameters of
// `busbar setup` and any number of homes. Two of the validators are also centre and standby.
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { DEFAULT_PERIOD_MS } from '../../../core/src/markets.js';
import { CONNECTION_KW, MARKET_ID } from '../../../lab/src/network/genesis.js';
import { newToken } from '../../../lab/src/network/keys.js';
import { createNetwork, type Network, type NodeKey } from '../../../lab/src/network/network.js';
import { listenAddress, newPlan } from '../../../lab/src/network/plan.js';
import type { KeyPair } from '../../../core/src/ids.js';
import { PROGRAM } from '../../../operator/src/installation.js';
import { beaconJsonOf } from '../../../operator/src/keys/beaconClaim.js';
import { sodium } from './offer.js';

export interface HomeKeyPairs {
  readonly owner: KeyPair;
  readonly meter: KeyPair;
}

export interface HomesNetworkOptions {
  readonly dir: string;
  readonly homes: readonly HomeKeyPairs[];
  readonly layout: string;
  /** Chain time as a multiple of real time. */
  readonly speed: number;
  /** Real time at which the first period begins. */
  readonly startMs: number;
}

const BALANCE = 1000;

export const createHomeKeys = (): HomeKeyPairs => ({
  owner: sodium.keyPair(randomBytes(32)),
  meter: sodium.keyPair(randomBytes(32)),
});

const toAccountJson = ({ owner, meter }: HomeKeyPairs, index: number): object => ({
  publicKey: toHex(owner.publicKey),
  balance: `${BALANCE}`,
  pMaxImport: `${CONNECTION_KW}`,
  pMaxExport: `${CONNECTION_KW}`,
  green: index % 2 === 0,
  meter: {
    number: `${index}`.padStart(12, '0'),
    publicKey: toHex(meter.publicKey),
    market: MARKET_ID,
  },
});

/** `--demo` only permits key files without a password, and a faster clock. */
function createGenesisJson(
  { dir, homes, layout, speed, startMs }: HomesNetworkOptions,
  nodes: readonly NodeKey[],
  gridKey: Uint8Array,
): object {
  const file = join(dir, 'default-genesis.json');
  const keyAt = (index: number): string => toHex(present(nodes[index], 'a node').secret.publicKey);
  const timeMs = startMs - (startMs % DEFAULT_PERIOD_MS.call);
  const options = {
    name: 'bench',
    currency: 'EUR',
    centre: keyAt(0),
    standby: keyAt(1),
    grid: toHex(gridKey),
    'feed-in': '0.08',
    retail: '0.30',
    'price-decimals': 3,
    reward: homes.length,
    time: timeMs,
    'chain-start': timeMs,
    'wall-start': startMs,
    rate: speed,
  };
  const args = Object.entries(options).flatMap(([name, value]) => [`--${name}`, `${value}`]);
  execFileSync(process.execPath, [PROGRAM, 'genesis', 'new', file, '--demo', ...args]);
  return {
    ...JSON.parse(readFileSync(file, 'utf8')),
    layout,
    validators: nodes.map(({ node: { name }, secret }, index) => ({
      name,
      organisation: name,
      publicKey: keyAt(index),
      ...beaconJsonOf(secret.seed),
    })),
    peers: nodes.map(({ node }, i) => ({ publicKey: keyAt(i), address: listenAddress(node) })),
    accounts: homes.map(toAccountJson),
  };
}

export async function createHomesNetwork(options: HomesNetworkOptions): Promise<Network> {
  const plan = await newPlan({
    kind: 'dev',
    market: 'call',
    rate: options.speed,
    homes: options.homes.length,
    validators: 4,
    centresValidate: true,
    newToken,
  });
  return createNetwork(options.dir, {
    plan,
    homes: [],
    genesisOf: (nodes, grid) => createGenesisJson(options, nodes, grid.publicKey),
  });
}

// Chains that were founded with `busbar init` and `busbar genesis`, whose nodes `busbar start` runs
// (docs/operators/several-machines.md). keepHandBuilt.ts records them. A `Community` provides the
// folder, the program and the clock.
import assert from 'node:assert/strict';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { editNodeFile } from '../../community/src/office/nodeFile.js';
import type { Money } from '../../core/src/amount.js';
import { toHex } from '../../core/src/bytes.js';
import { secretOf } from '../../lab/src/network/keys.js';
import { loadOptions } from '../../node/src/config.js';
import { openClient } from '../../operator/src/connection/client.js';
import { readKeyFile } from '../../platform/src/keyfile.js';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';
import { chainIdOf, moneyOf, settle } from '../e2e/desk.js';
import { Signer, windowFrom } from '../e2e/hand.js';
import { type Look, until } from '../support/until.js';
import { type Community, moveToFreePorts } from './community.js';

export const HAND_BUILT_KINDS = ['consortium', 'sharing', 'pruned'] as const;
export type HandBuiltKind = (typeof HAND_BUILT_KINDS)[number];

/** The folders of the consortium's nodes, which all validate. The other chains have `community`. */
export const MACHINES = ['centre', 'standby', 'v1', 'v2'] as const;
/** Of every key. Each node has it in the file `password`. */
export const KEY_PASSWORD = 'a long test password';
/** The key files of the households in the genesis file. */
export const HOUSEHOLDS = ['ann.json', 'ben.json'] as const;
/** A recovery file names the centre's port for homes, so that port is fixed and never reserved. */
export const HOMES_PORT = 9217;
/** As `busbar home join` writes it, and as the web UI saves it with the settings. */
export const RECOVERY_FILES = { absent: 'recovery-keys.txt', restored: 'recovery-settings.txt' };

/** The content of `recorded.json` beside the consortium and the pruned node. */
export interface RecordedChain {
  readonly stoppedMs: number;
  /** A block that every node had. */
  readonly tip: { readonly height: string; readonly hash: string };
  /** By account. That of the recovery files comes last. */
  readonly balances: Readonly<Record<string, string>>;
}

export class Nodes {
  readonly #running = new Map<string, ChildProcess>();
  readonly #parent: string;
  log = '';

  constructor(parent: string) {
    this.#parent = parent;
  }

  /** Starts the node in the folder `name` with the program of `community`. */
  async start(community: Community, name: string): Promise<void> {
    const node = community.launch('start', '--dir', name);
    this.#running.set(name, node);
    for (const stream of [node.stdout, node.stderr])
      stream.on('data', (text) => {
        this.log += `${name}: ${text}`;
      });
    await this.waitFor(`the start of ${name}`, () => {
      assert.equal(node.exitCode, null, this.log.slice(-4000));
      return this.openClient(name).call('node_status', {});
    });
  }

  async stop(names: readonly string[] = [...this.#running.keys()]): Promise<void> {
    const nodes = names.flatMap((name) => this.#running.get(name) ?? []);
    await Promise.all(nodes.map((node) => node.kill() && once(node, 'exit')));
  }

  openClient(name: string): RpcClient {
    return openClient({ dir: join(this.#parent, name) });
  }

  waitFor<T>(what: string, look: Look<T>): Promise<T> {
    return until(() => `${what}\n${this.log.slice(-4000)}`, look);
  }

  /** Waits until the node has the block at `height`, and returns its hash. */
  async readHash(name: string, height: string): Promise<string> {
    const client = this.openClient(name);
    await this.waitFor(
      `block ${height} at ${name}`,
      async () => Number((await client.call('node_status', {})).height.final) >= Number(height),
    );
    return (await client.call('chain_header', { height })).hash;
  }
}

/** The genesis file keeps the ports of the recording, so `peers` overrides them. */
export async function moveMachines(parent: string): Promise<void> {
  const peers: { publicKey: string; address: string }[] = [];
  const { validators } = JSON.parse(readFileSync(join(parent, 'genesis.json'), 'utf8')) as {
    readonly validators: readonly { readonly name: string; readonly publicKey: string }[];
  };
  for (const name of MACHINES) {
    const dir = join(parent, name);
    await moveToFreePorts({ dir });
    const { publicKey } = validators.find((one) => one.name === name) ?? assert.fail();
    peers.push({ publicKey, address: loadOptions(join(dir, 'node.toml')).listen });
  }
  for (const [i, name] of MACHINES.entries())
    editNodeFile(join(parent, name, 'node.toml'), (file) => {
      Object.assign(file, { peers: peers.toSpliced(i, 1) });
    });
}

/** The first household pays the second. */
export class Payer {
  readonly #community: Community;
  readonly #signers: readonly Signer[];

  private constructor(community: Community, signers: readonly Signer[]) {
    [this.#community, this.#signers] = [community, signers];
  }

  static async open(community: Community, client: RpcClient): Promise<Payer> {
    const chainId = await chainIdOf(client);
    const options = { password: KEY_PASSWORD, allowPlain: false };
    const signers = HOUSEHOLDS.map((name) => {
      const { secret } = readKeyFile(join(community.parent, name), options);
      return new Signer(secretOf(secret), chainId);
    });
    return new Payer(community, signers);
  }

  get accounts(): readonly string[] {
    return this.#signers.map(({ account }) => account);
  }

  /** Pays one base unit, and returns the height of its block. */
  async pay(client: RpcClient): Promise<string> {
    const [from = assert.fail(), to = assert.fail()] = this.#signers;
    const body = { market: '', to: to.id, amount: 1n as Money, memo: new Uint8Array(0) };
    const tx = from.tx('transfer', body, windowFrom(BigInt(this.#community.nowMs - 60_000)));
    assert.equal(await settle(client, tx), 'final');
    return (await client.call('tx_get', { id: toHex(tx.id) })).height ?? assert.fail();
  }
}

export async function readBalances(
  client: RpcClient,
  accounts: readonly string[],
): Promise<RecordedChain['balances']> {
  const read = async (account: string) => [
    account,
    `${(await moneyOf(client, account)).available}`,
  ];
  return Object.fromEntries(await Promise.all(accounts.map(read)));
}

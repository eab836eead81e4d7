// Starts a network of `busbar dev`: a centre, its standby and four validators, with quick blocks.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { present } from '../../../core/src/assert.js';
import { fromHex } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import { loadHomes } from '../../../lab/src/network/keys.js';
import { PROGRAM } from '../../../operator/src/installation.js';
import { createClient } from '../../../rpc/src/client/typedClient.js';
import { BusbarUnderLoad } from './busbar.js';
import { startCommand } from './command.js';
import { type LoadedNetwork, sodium } from './offer.js';

interface DevOptions {
  readonly dir: string;
  readonly accounts: number;
  /** Four: centre and standby are two of the four validators. */
  readonly processes: 4 | 6;
  /** bin/busbar.js of another build. */
  readonly program?: string | undefined;
}

interface DevNode {
  readonly pid: number;
  readonly rpc: string;
  readonly token: string;
}

const VALIDATORS = 4;

export async function startDevNetwork(options: DevOptions): Promise<LoadedNetwork> {
  const { dir, accounts, processes, program = PROGRAM } = options;
  const args = ['dev', '--dir', dir, '--rate', '1', '--homes', `${accounts}`];
  // A release to compare with may still have another layout by default.
  if (execFileSync(process.execPath, [program, 'dev', '--help']).includes('--layout'))
    args.push('--layout', 'sheets');
  if (processes === VALIDATORS) args.push('--centres-validate');
  const { output, stop } = await startCommand([program, ...args, '--json']);
  const nodes: readonly DevNode[] = JSON.parse(output);
  const validators = nodes.slice(-VALIDATORS).map(({ rpc, token }) => ({ url: rpc, token }));
  const { chainId } = await createClient(present(validators[0], 'a node')).call('node_status', {});
  const read = (name: string) => JSON.parse(readFileSync(join(dir, name), 'utf8'));
  const { wallStartMs, chainStartMs } = read('genesis.json').clock;
  // The nodes need this time to connect.
  await sleep(4000);
  return new BusbarUnderLoad({
    chainId: fromHex(chainId) as Hash,
    pids: nodes.map(({ pid }) => pid),
    validators,
    keys: loadHomes(read('homes.json')).map(({ owner }) => sodium.keyPair(owner.seed)),
    clockOffsetMs: chainStartMs - wallStartMs,
    stop,
  });
}

// Runs a node folder of a signed chain (signedChain.ts) as a real process of any built checkout.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { stringify } from 'smol-toml';
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';

export interface ChainNodeOptions {
  readonly checkout: string;
  /** Added to the process's clock, so that a chain that was made earlier ends at its present. */
  readonly clockShiftMs?: number;
  /** The URL of a module that runs in the process before the node. */
  readonly preload?: string;
  readonly onLog?: (line: Readonly<Record<string, unknown>>) => void;
}

export interface ChainNode {
  readonly pid: number;
  /** Resolves once the node answers JSON-RPC. */
  readonly addresses: Promise<{ readonly rpc: string; readonly p2p: string }>;
  call<T>(method: string, params?: object): Promise<T>;
  stop(): Promise<void>;
}

export function startChainNode(dir: string, options: ChainNodeOptions): ChainNode {
  const { checkout, clockShiftMs = 0, onLog } = options;
  const shiftClock = `const now = Date.now; Date.now = () => now() + ${clockShiftMs};`;
  const args = [
    ...['--import', `data:text/javascript,${encodeURIComponent(shiftClock)}`],
    ...(options.preload === undefined ? [] : ['--import', options.preload]),
    ...[join(checkout, 'bin', 'busbar.js'), 'start', '--config', join(dir, 'node.toml')],
    ...['--password-file', join(dir, 'password')],
  ];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const kill = (): void => void child.kill('SIGKILL');
  process.once('exit', kill);
  const exited = once(child, 'exit').finally(() => process.off('exit', kill));
  const addresses = new Promise<{ rpc: string; p2p: string }>((resolve, reject) => {
    createInterface({ input: child.stdout }).on('line', (text) => {
      const line = text.startsWith('{') ? JSON.parse(text) : { msg: text };
      if (line.msg === 'node is up') resolve({ rpc: line.rpc, p2p: line.p2p });
      onLog?.(line);
    });
    void exited.then(([status]) =>
      reject(new ProtocolError('NOT_READY', `${dir}: the node ended with ${status}`)),
    );
  });
  const [{ token }] = JSON.parse(readFileSync(join(dir, 'tokens.json'), 'utf8'));
  return {
    pid: present(child.pid, 'a started process'),
    addresses,
    async call<T>(method: string, params = {}): Promise<T> {
      const response = await fetch((await addresses).rpc, {
        method: 'POST',
        headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
        body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }),
      });
      const { result, error } = (await response.json()) as { result: T; error?: object };
      if (error !== undefined)
        throw new ProtocolError('NOT_READY', `${method}: ${JSON.stringify(error)}`);
      return result;
    },
    async stop(): Promise<void> {
      child.kill('SIGTERM');
      await exited;
    },
  };
}

/** Lets the node of a folder dial the centre; `publicKey` is in hex. */
export const nameCentre = (dir: string, publicKey: string, address: string): void =>
  appendFileSync(join(dir, 'node.toml'), stringify({ peers: [{ publicKey, address }] }));

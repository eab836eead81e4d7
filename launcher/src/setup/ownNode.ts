// A recovery reaches the other machines through this machine's node, and starts it if it is off.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { ProtocolError } from '../../../core/src/errors.js';
import { REDIAL_MAX_MS } from '../../../node/src/net/limits.js';
import { accountsOf } from '../../../operator/src/connection/allPages.js';
import { openClient } from '../../../operator/src/connection/client.js';
import { PROGRAM } from '../../../operator/src/installation.js';
import { pause } from '../../../operator/src/signing/submit.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { Reporter } from './restoreEvents.js';

export const POLL_MS = 250;
/** A node that has just started finds the peers that are running within this time. */
const PEERS_MS = 30_000;
/** A node without any link dials at least twice in this time. */
const UNKNOWN_PEERS_MS = 3 * REDIAL_MAX_MS;
const MAX_LOG_CHARS = 2000;
/** If the command is killed, its node must not stay behind where nobody can stop it. */
export const END_WITH_PARENT =
  'data:text/javascript,process.once("disconnect",()=>process.kill(process.pid))';

export const isNodeUp = (client: RpcClient): Promise<boolean> =>
  client.call('node_status', {}).then(
    () => true,
    () => false,
  );

/**
 * Waits until a restored node has taken no block for a while. A neighbour that its backup does not
 * know dials in by itself, and one of its blocks admits it.
 */
export async function awaitUnknownPeers(client: RpcClient): Promise<void> {
  let last = '';
  for (let endMs = Infinity; performance.now() < endMs; await pause(POLL_MS)) {
    const { height } = await client.call('node_status', {});
    // Blocks of linked peers prolong nothing, because other validators never stop making them.
    if (last !== '' && (await client.call('node_peers', {})).peers.length > 0) continue;
    if (height.final !== last) [last, endMs] = [height.final, performance.now() + UNKNOWN_PEERS_MS];
  }
}

/** A machine that is not the centre does not wait for the centre. */
export async function waitForPeers(client: RpcClient, { report }: Reporter): Promise<void> {
  const { roles } = await client.call('node_status', {});
  const machines = (await accountsOf(client)).filter(
    ({ role, status }) => ['full', 'validator'].includes(role) && status === 'active',
  );
  const expected = machines.length - (roles.includes('centre') ? 0 : 1);
  const countPeers = async (): Promise<number> =>
    (await client.call('node_peers', {})).peers.length;
  if ((await countPeers()) >= expected) return;
  report?.({ kind: 'waitingForPeers', seconds: PEERS_MS / 1000 });
  for (const endMs = performance.now() + PEERS_MS; performance.now() < endMs; await pause(POLL_MS))
    if ((await countPeers()) >= expected) return;
  report?.({ kind: 'peersMissing' });
}

/** A node that this function started is stopped afterwards. */
export async function useOwnNode<Result>(
  config: string,
  work: (client: RpcClient) => Promise<Result>,
  reporter: Reporter,
): Promise<Result> {
  const client = openClient({ config });
  const run = (): Promise<Result> => waitForPeers(client, reporter).then(() => work(client));
  if (await isNodeUp(client)) return run();
  reporter.report?.({ kind: 'startingNode' });
  const args = ['--import', END_WITH_PARENT, PROGRAM, 'start', '--config', config];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe', 'ipc'] });
  let log = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (text) => {
      log = (log + text).slice(-MAX_LOG_CHARS);
    });
  const ended = once(child, 'close');
  try {
    for (; !(await isNodeUp(client)); await pause(POLL_MS))
      if (child.exitCode !== null || child.signalCode !== null)
        throw new ProtocolError('NOT_READY', `this machine's node did not start:\n${log}`);
    return await run();
  } finally {
    child.kill();
    await ended;
  }
}

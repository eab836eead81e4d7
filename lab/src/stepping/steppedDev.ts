// Runs the network of `busbar dev --step`, whose clock moves when a program tells it to.
import { join } from 'node:path';
import { present } from '../../../core/src/assert.js';
import { networkPaths } from '../../../operator/src/connection/networkPaths.js';
import { untilConnected } from '../demo/measure.js';
import { READY_MS } from '../demo/prepare.js';
import { NodePool } from '../demo/pool.js';
import { nodePaths, removeFile, writeJson } from '../network/files.js';
import { newToken } from '../network/keys.js';
import type { RunningNetwork } from '../network/network.js';
import { ChainControl, type Saved, type SteppedChain } from './control.js';
import { createDevServer } from './devMethods.js';
import { Snapshots } from './snapshots.js';

export interface SteppedDevOptions {
  /** Attaches simulated homes to the clock. */
  readonly openHomes: (() => { stop(): void }) | undefined;
  readonly onListening: () => void;
  readonly stop: AbortSignal;
}

/** Resolves when it is told to stop. */
export async function runSteppedDev(
  running: RunningNetwork,
  { openHomes, onListening, stop }: SteppedDevOptions,
): Promise<void> {
  const { network, endpoints } = running;
  const { dir, plan } = network;
  const stepper = present(running.stepper, 'the network is stepped');
  stop.addEventListener('abort', () => void stepper.stop());
  const connect = (): Promise<boolean> => untilConnected(endpoints, Date.now() + READY_MS, stop);
  await connect();
  await stepper.makeBlock();
  let homes = openHomes?.();
  const pool = new NodePool(endpoints, { now: stepper.clock.monotonicMs, isStepped: true });
  const chain: SteppedChain<undefined> = {
    stepper,
    client: { call: (method, params) => pool.ask((node) => node.call(method, params)) },
    memory: undefined,
    async pause(work) {
      await stepper.hold(async () => {
        homes?.stop();
        await running.restart(work);
        await connect();
        homes = openHomes?.();
      });
      await stepper.makeBlock();
    },
  };
  const stores = plan.nodes.map(({ name }) => nodePaths(dir, name).data);
  const paths = [...stores, join(dir, 'homes.notes')];
  const snapshots = new Snapshots<Saved<undefined>>(paths);
  const token = plan.pageToken ?? newToken();
  const server = await createDevServer(new ChainControl(chain, snapshots), token);
  try {
    const rpc = await server.listen();
    writeJson(networkPaths(dir).control, { rpc, token });
    onListening();
    await stepper.run(stop);
  } finally {
    removeFile(networkPaths(dir).control);
    await Promise.all([stepper.stop(), server.close()]);
    homes?.stop();
    snapshots.close();
  }
}

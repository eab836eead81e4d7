// A node that has verified a snapshot stops, swaps its empty store for the new one, and starts
// again within its process (consensus 8.2j).
import { ProtocolError } from '../../../core/src/errors.js';
import { createOwnFault } from '../faults/faultLog.js';
import { dropStaged, installStaged } from '../snapshot/folder.js';
import type { Loaded } from '../snapshot/load.js';
import { type Service, startService } from './service.js';
import type { ServiceOptions } from './serviceOptions.js';

/** `watch` is called for each start, and returns what ends it. */
export async function startRestartable(
  options: ServiceOptions,
  watch: (service: Service) => () => void,
): Promise<Pick<Service, 'close'>> {
  const start = async (given: ServiceOptions) => {
    const service = await startService(given);
    const stopWatching = watch(service);
    const close = (): Promise<void> => {
      stopWatching();
      return service.close();
    };
    return { service, close };
  };
  const first = await start(options);
  const { parts, rpcUrl } = first.service;
  let current: Promise<Pick<Service, 'close'> | undefined> = Promise.resolve(first);
  let isClosed = false;
  const restart = async ({ height }: Loaded) => {
    const { dataDir, log } = options;
    await first.close();
    // Consensus may have brought the first block meanwhile.
    if (parts.store.tip() !== undefined) dropStaged(dataDir);
    else {
      installStaged(dataDir, height, { keepsBlankSignState: true });
      log.info({ height: `${height}` }, 'starting from a verified snapshot');
    }
    // Where the system chose the port, clients know it by now.
    const port = options.rpc.port || Number(new URL(rpcUrl).port);
    return start({ ...options, rpc: { ...options.rpc, port } });
  };
  void parts.snapshotStart?.staged.then((loaded) => {
    if (isClosed) return;
    current = restart(loaded).catch(
      (cause) =>
        void options.onFatal(cause instanceof ProtocolError ? cause : createOwnFault(cause)),
    );
  });
  return {
    async close() {
      isClosed = true;
      await (await current)?.close();
    },
  };
}

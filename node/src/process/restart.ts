// A node that has verified a snapshot stops, swaps its store for the new one, and starts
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
  let isClosed = false;
  const start = async (given: ServiceOptions): Promise<Pick<Service, 'close'>> => {
    const service = await startService(given);
    const stopWatching = watch(service);
    const close = (): Promise<void> => {
      stopWatching();
      return service.close();
    };
    void service.parts.snapshotStart.staged.then((loaded) => {
      if (isClosed) return;
      current = close()
        .then(() => restart(service, loaded))
        .catch(
          (cause) =>
            void options.onFatal(cause instanceof ProtocolError ? cause : createOwnFault(cause)),
        );
    });
    return { close };
  };
  const restart = ({ parts, rpcUrl }: Service, { height }: Loaded) => {
    const { dataDir, log } = options;
    // Consensus may have brought the next block meanwhile.
    if ((parts.store.tip()?.height ?? 0n) > parts.snapshotStart.fromHeight) dropStaged(dataDir);
    else {
      installStaged(dataDir, height, { keepsBlankSignState: true });
      log.info({ height: `${height}` }, 'starting from a verified snapshot');
    }
    // Where the system chose the port, clients know it by now.
    const port = options.rpc.port || Number(new URL(rpcUrl).port);
    return start({ ...options, rpc: { ...options.rpc, port } });
  };
  let current: Promise<Pick<Service, 'close'> | undefined> = start(options);
  await current;
  return {
    async close() {
      isClosed = true;
      await (await current)?.close();
    },
  };
}

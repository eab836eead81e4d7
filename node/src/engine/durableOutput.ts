// While a node catches up, its state is ahead of its disk (store/deferred.ts). Whatever leaves the
// node then waits until the blocks that it could show are durable (reliability D13).
import type { Served } from '../../../rpc/src/methods/serve.js';
import type { Method } from '../../../rpc/src/server/method.js';
import type { OpenLinks } from '../parts.js';
import type { BlockStore } from '../store/store.js';

type Store = Pick<BlockStore, 'hasDeferred' | 'flush' | 'findDurableHeight'>;

/** Delays a result, or an error, until the blocks that were stored by then are durable. */
export function answerWhenDurable<T>(store: Store, answer: () => T | Promise<T>): T | Promise<T> {
  const given = store.hasDeferred() ? (async () => answer())() : answer();
  return given instanceof Promise ? given.finally(() => store.flush()) : given;
}

/** Requests do not wait: they claim nothing, and sync makes them between two batches. */
export function holdFrames(links: OpenLinks, store: Store): OpenLinks {
  const hold = (send: () => void): true => {
    // A failed write has already told the store's owner to stop.
    store.flush().then(send, () => undefined);
    return true;
  };
  return {
    ...links,
    send: (...args) =>
      store.hasDeferred() ? hold(() => links.send(...args)) : links.send(...args),
    broadcast(...args) {
      if (!store.hasDeferred()) return links.broadcast(...args);
      hold(() => links.broadcast(...args));
      return links.connected().length;
    },
    publish: (bytes) =>
      store.hasDeferred()
        ? store.flush().then(
            () => links.publish(bytes),
            () => 0,
          )
        : links.publish(bytes),
  };
}

export function holdAnswers({ methods, port }: Served, store: Store): Served {
  const hold = (method: Method): Method => ({
    ...method,
    call: (context, params) => answerWhenDurable(store, () => method.call(context, params)),
  });
  return {
    methods: Object.fromEntries(Object.entries(methods).map(([name, one]) => [name, hold(one)])),
    port: {
      ...port,
      metrics: async () => answerWhenDurable(store, () => port.metrics()),
      finalHeight: () => (store.hasDeferred() ? store.findDurableHeight() : port.finalHeight()),
    },
  };
}

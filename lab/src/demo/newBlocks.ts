// Tells when a block has become final, so that no node is asked before it has news. Any node may
// tell; one that ends is left for the next.
import { setTimeout as sleep } from 'node:timers/promises';
import { present } from '../../../core/src/assert.js';
import { followEvents } from '../../../rpc/src/client/follow.js';
import type { NodeEndpoint } from '../network/client.js';
import { openSocket } from '../../../operator/src/connection/socket.js';

/** Wall ms between attempts to follow. */
const RETRY_MS = 200;

export class NewBlocks {
  readonly #stop: () => void;
  #hasCome = false;
  #wake = (): void => undefined;

  constructor(endpoints: readonly NodeEndpoint[]) {
    this.#stop = followEvents({
      connect: (attempt) => openSocket(present(endpoints[attempt % endpoints.length], 'a node')),
      topics: ['headers'],
      onEvent: () => {
        this.#hasCome = true;
        this.#wake();
      },
      retryMs: RETRY_MS,
    });
  }

  /** Whether one has come since this was asked last. */
  hasCome(): boolean {
    const hasCome = this.#hasCome;
    this.#hasCome = false;
    return hasCome;
  }

  /** Until one comes, at most so many wall ms. */
  async wait(ms: number): Promise<void> {
    if (this.#hasCome || ms <= 0) return;
    const comes = new Promise<void>((resolve) => {
      this.#wake = resolve;
    });
    const ended = new AbortController();
    const late = sleep(ms, undefined, { signal: ended.signal }).catch(() => undefined);
    await Promise.race([comes, late]);
    ended.abort();
    this.#wake = () => undefined;
  }

  stop(): void {
    this.#stop();
  }
}

// Keeps a running home's list of nodes up to date (joining 2.5), so that it knows the neighbours'
// machines before the day on which it needs them.
import { ProtocolError } from '../../../core/src/errors.js';
import type { HomeEvents } from '../../../client/src/events.js';
import { isSameNode, learnNodes, MAX_LEARNED_NODES, nameApart } from '../link/knownNodes.js';
import type { Links } from '../link/link.js';
import type { Nodes } from '../../../client/src/nodes.js';

export interface NodeListOptions {
  readonly dir: string;
  readonly links: Pick<Links, 'all' | 'add'>;
  readonly nodes: Pick<Nodes, 'asked' | 'add'>;
  readonly events: Pick<HomeEvents, 'tell'>;
  /** Monotonic ms. */
  readonly now: () => number;
}

/** Wall ms. */
const AGAIN_MS = 900_000;
const RETRY_MS = 30_000;

export class NodeList {
  readonly #options: NodeListOptions;
  #dueAt = Number.NEGATIVE_INFINITY;
  #added = 0;

  constructor(options: NodeListOptions) {
    this.#options = options;
  }

  async turn(): Promise<void> {
    const { dir, links, nodes, events, now } = this.#options;
    if (now() < this.#dueAt || nodes.asked === undefined) return;
    this.#dueAt = now() + AGAIN_MS;
    try {
      const answer: { readonly nodes?: unknown } | null = await nodes.asked.call('home_nodes', {});
      for (const told of learnNodes(dir, answer?.nodes)) {
        const known = links.all.map(({ node }) => node);
        if (this.#added >= MAX_LEARNED_NODES || known.some((one) => isSameNode(one, told)))
          continue;
        this.#added++;
        const link = links.add(nameApart(told, known));
        nodes.add(link);
        events.tell('detail', 'node', `the home can now also use node ${link.name}`);
      }
    } catch (error) {
      // Trading notices and reports a node that is gone, or a full disk.
      if (!(error instanceof ProtocolError)) throw error;
      this.#dueAt = now() + RETRY_MS;
    }
  }
}

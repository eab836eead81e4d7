// Who makes green energy, for an owner who buys no other. A node tells it, and is believed: where
// it is false, the home has bought other energy at the same price.
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { Nodes } from '../nodes.js';

/** Questions at once. */
const AT_ONCE = 8;
/** Homes that are remembered: more than a market has. */
const MOST = 10_000;

export class GreenHomes {
  readonly #nodes: Pick<Nodes, 'ask'>;
  readonly #known = new Map<string, boolean>();

  constructor(nodes: Pick<Nodes, 'ask'>) {
    this.#nodes = nodes;
  }

  has(account: string): boolean {
    return this.#known.get(account) === true;
  }

  /** Asks about those who are new here. Of whom nobody tells it, it asks again. */
  async learn(accounts: readonly string[]): Promise<void> {
    if (this.#known.size > MOST) this.#known.clear();
    const unknown = accounts.filter((account) => !this.#known.has(account));
    for (let i = 0; i < unknown.length; i += AT_ONCE) {
      const some = unknown.slice(i, i + AT_ONCE);
      const green = await this.#nodes.ask((node) =>
        Promise.all(some.map((account) => isGreen(node, account))),
      );
      for (const [at, account] of some.entries()) {
        const told = green[at];
        if (told !== undefined) this.#known.set(account, told);
      }
    }
  }
}

/** Sellers may be made up, too: that stops nobody. */
const isGreen = (node: Pick<RpcClient, 'call'>, account: string): Promise<boolean | undefined> =>
  node.call('account_get', { account }).then(
    ({ green }) => green === true,
    () => undefined,
  );

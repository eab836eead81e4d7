// What the explorer reads: a node, and the member register where there is one. The web UI runs this
// folder in the browser, so nothing in it may need Node.js or the register's database.
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';

export interface NamedMember {
  readonly id: number;
  readonly name: string;
  readonly number: string;
  /** Empty in `sharing`. */
  readonly account: string;
}

export interface ChainSource {
  /** Its token decides what the explorer can show. */
  readonly client: Pick<RpcClient, 'call'>;
  /** Only the centre's console has these. Elsewhere an account has the name on the chain. */
  readonly given?: {
    readonly members: readonly NamedMember[];
    /** The names of machines, by their labels on the chain. */
    readonly machines: ReadonlyMap<string, string>;
    readonly zone: string;
  };
}

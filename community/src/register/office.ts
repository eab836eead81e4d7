// The dependencies of all work on a community. office/open.ts provides them for a command, and the
// console's server for a request.
import type { Actor } from '../../../operator/src/signing/submit.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { Register } from './database.js';
import type { Member } from './members.js';

/** What work on a community needs, in the console and in commands alike. */
export interface Office {
  /** The path of the centre's node.toml. */
  readonly config: string;
  readonly register: Register;
  readonly client: RpcClient;
  /** Signs with the centre's key. In the console it refuses what would change the validators. */
  openCentre(): Promise<Actor>;
  /** Where members reach their pages, ending in a slash. */
  readonly publicUrl: string;
  readonly onProgress?: ((step: string, done: number, total: number) => void) | undefined;
}

export interface MemberContext extends Omit<Office, 'openCentre'> {
  /** The holder of the personal link. A route returns nothing about anybody else. */
  readonly member: Member;
}

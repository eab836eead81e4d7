// What the chain shows of the conduct of homes, all in one request: missing energy costs them
// credit, and the less of it they have, the more careful they bid.
import { ProtocolError } from '../../../core/src/errors.js';
import { extractSourcing } from '../../../client/src/agent/chain.js';
import type { RpcClient } from '../network/client.js';
import type { Standing } from './homes.js';

export class Standings {
  /** The accounts that any response showed as suspended. */
  readonly everSuspended = new Set<string>();
  readonly #accounts: readonly string[];
  readonly #known = new Map<string, Standing>();

  constructor(accounts: readonly string[]) {
    this.#accounts = accounts;
  }

  of(account: string): Standing | undefined {
    return this.#known.get(account);
  }

  /** Whether there was an answer. */
  async ask(client: RpcClient): Promise<boolean> {
    const asked = this.#accounts.map((account) => ({ account }));
    const answers = await client.batch('account_get', asked).catch((error: unknown) => {
      if (!(error instanceof ProtocolError)) throw error;
      return undefined;
    });
    if (answers === undefined) return false;
    for (const [i, answer] of answers.entries()) {
      const account = this.#accounts[i];
      if (!answer.ok || account === undefined) continue;
      const { credit, status } = answer.result;
      const barred = status === 'suspended' ? 'suspended' : undefined;
      if (barred !== undefined) this.everSuspended.add(account);
      this.#known.set(account, {
        credit: credit === null ? undefined : Number(credit.C),
        barred,
        sourcing: extractSourcing(answer.result),
      });
    }
    return true;
  }
}

// What the homes of a run traded over ties, as the chain has it (ties 7.2).
import type { RpcClient } from '../network/client.js';

/** One home's contracts of one settled period. */
export interface TiedLine {
  readonly account: string;
  readonly period: bigint;
  /** With the fees; a seller's is negative. */
  readonly paid: bigint;
  /** A seller's is negative. */
  readonly boughtWh: bigint;
}

interface Asked {
  readonly market: string;
  readonly periods: readonly bigint[];
  readonly accounts: readonly string[];
}

/** Returns undefined while a period with a contract is not settled. */
export async function fetchTiedLines(
  client: RpcClient,
  { market, periods, accounts }: Asked,
): Promise<readonly TiedLine[] | undefined> {
  const { ties } = await client.call('tie_list', {});
  if (ties.length === 0) return [];
  const lines: TiedLine[] = [];
  for (const period of periods) {
    const asked = accounts.map((account) => ({ market, period: String(period), account }));
    for (const answer of await client.batch('tie_position', asked)) {
      if (!answer.ok) throw answer.error;
      const { account, position } = answer.result;
      if (position === null) continue;
      const { side, energyWh, amount, fees, grid } = position;
      if (grid === null) return undefined;
      const paid = side === 'sell' ? -BigInt(amount) : BigInt(amount) + BigInt(fees);
      const boughtWh = side === 'sell' ? -BigInt(energyWh) : BigInt(energyWh);
      lines.push({ account, period, paid, boughtWh });
    }
  }
  return lines;
}

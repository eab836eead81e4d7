// What the homes of a run traded over ties, as the chain has it, and what that saved them
// (ties 7.2).
import { sumOf } from '../../../core/src/amount.js';
import type { RpcClient } from '../network/client.js';

/** One home's contracts of one settled period. */
export interface TiedLine {
  readonly account: string;
  readonly period: bigint;
  /** With the fees; a seller's is negative. */
  readonly paid: bigint;
  /** What its trades with neighbours left for the ties and the grid. */
  readonly drawnWh: bigint;
  readonly fedWh: bigint;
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
      const { side, amount, fees, grid } = position;
      if (grid === null) return undefined;
      const paid = side === 'sell' ? -BigInt(amount) : BigInt(amount) + BigInt(fees);
      lines.push({
        ...{ account, period, paid },
        ...{ drawnWh: BigInt(grid.drawnWh), fedWh: BigInt(grid.fedWh) },
      });
    }
  }
  return lines;
}

interface GridMoney {
  readonly account: string;
  readonly gridCharge: bigint;
  readonly gridCredit: bigint;
}

interface Books {
  readonly tied?: readonly TiedLine[];
  readonly settled: ReadonlyMap<bigint, readonly GridMoney[]>;
}

/** What a home paid over ties, and how much more the grid would have cost for the same energy. */
export function sumTiedMoney(
  { tied = [], settled }: Books,
  account: string,
  { retail, feedIn }: { readonly retail: bigint; readonly feedIn: bigint },
): { readonly paid: bigint; readonly saved: bigint } {
  const own = tied.filter((line) => line.account === account);
  const savings = own.map(({ period, paid, drawnWh, fedWh }) => {
    const billed = settled.get(period)?.find((line) => line.account === account);
    const { gridCharge = 0n, gridCredit = 0n } = billed ?? {};
    return drawnWh * retail - fedWh * feedIn - (gridCharge - gridCredit + paid);
  });
  return { paid: sumOf(own.map(({ paid }) => paid)), saved: sumOf(savings) };
}

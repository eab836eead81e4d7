// What one chain has booked at its end of the tie.
import { present } from '../../../../core/src/assert.js';
import type { RpcClient } from '../../network/client.js';
import { MARKET_ID } from '../../network/genesis.js';

export interface Flow {
  readonly exportWh: bigint;
  readonly importWh: bigint;
}

export interface EndFlows {
  /** The capacity of a period, which the demo makes the same in both directions. */
  readonly capacityWh: bigint;
  /** One for each period that was asked for. */
  readonly flows: readonly Flow[];
}

export interface EndBooks extends EndFlows {
  /** Positive: this region owes the other. */
  readonly balance: bigint;
  readonly fee: bigint;
}

interface Asked {
  readonly tie: string;
  readonly fromPeriod: bigint;
  readonly periods: number;
}

export async function fetchFlows(client: RpcClient, asked: Asked): Promise<EndFlows> {
  const { tie, fromPeriod, periods } = asked;
  const query = { market: MARKET_ID, tie, fromPeriod: String(fromPeriod), periods: `${periods}` };
  const answer = await client.call('tie_flows', query);
  const flows = Array.from({ length: periods }, (_, index) => {
    const flow = answer.flows.find(({ period }) => BigInt(period) === fromPeriod + BigInt(index));
    return { exportWh: BigInt(flow?.exportWh ?? 0), importWh: BigInt(flow?.importWh ?? 0) };
  });
  return { capacityWh: BigInt(answer.maxExportWh), flows };
}

export async function fetchBooks(client: RpcClient, asked: Asked): Promise<EndBooks> {
  const { ties } = await client.call('tie_list', {});
  const end = present(
    ties.find(({ tie }) => tie === asked.tie),
    'the tie was opened',
  );
  const flows = await fetchFlows(client, asked);
  return { ...flows, balance: BigInt(end.balance), fee: BigInt(end.fee) };
}

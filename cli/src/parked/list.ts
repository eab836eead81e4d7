// `busbar parked list`: the parked periods of a chain as a table, with the next action.
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { pagesOf } from '../../../operator/src/connection/allPages.js';
import { timeOf } from '../../../operator/src/chainTime.js';
import { SHOWN_DIGITS } from '../../../operator/src/governance/changeList.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { type JsonOption, printFound, printJson, printLine } from '../../../platform/src/print.js';

export type Parked = Pick<ResultOf<'market_parked'>, 'periods' | 'markets'>;

export async function fetchParked(client: Pick<RpcClient, 'call'>): Promise<Parked> {
  const pages = await pagesOf((more) => client.call('market_parked', more));
  return { periods: pages.flatMap(({ periods }) => periods), markets: pages.at(-1)?.markets ?? [] };
}

function describeStatus({ status, proposals }: Parked['periods'][number]): string {
  if (status !== 'parked') return `${status} approved`;
  const open = proposals.map(({ kind, id }) => `${kind} proposed: ${id.slice(0, SHOWN_DIGITS)}`);
  return open.join(', ') || 'waits for a proposal';
}

export async function listParked(options: NodeOptions & JsonOption): Promise<void> {
  const client = openClient(options);
  const { periods, markets } = await fetchParked(client);
  if (options.json === true) return printJson({ periods, markets });
  const chain = { parameters: await client.call('chain_parameters', {}) };
  printFound('parked periods', periods, [
    { title: 'market', of: ({ market }) => market || '-' },
    { title: 'period', of: ({ period }) => period, right: true },
    { title: 'start', of: ({ start }) => timeOf(chain, start) },
    { title: 'step', of: ({ step }) => step },
    { title: 'part', of: ({ part }) => part, right: true },
    { title: 'parked since', of: ({ since }) => timeOf(chain, since) },
    { title: 'status', of: describeStatus },
  ]);
  for (const { market } of markets.filter(({ paused }) => paused))
    printLine(`Market ${market} is paused: it accepts no new orders.`);
  if (periods.length > 0) printLine('No money is lost. Run busbar why to see what to do next.');
}

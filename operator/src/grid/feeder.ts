// The feeder as a node shows it: all its lines, and the nodes on which a home can sit.
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { looksAtLines } from '../../../state/src/markets/reputation/network.js';
import { configOf } from '../../../client/src/marketConfig.js';
import type { Actor } from '../signing/submit.js';

export type Published = Omit<ResultOf<'market_grid'>, 'cursor'>;

/** What was published last, with every line. */
export async function publishedBy(
  { client }: { readonly client: Pick<RpcClient, 'call'> },
  market: string,
): Promise<Published> {
  const { cursor: more, ...first } = await client.call('market_grid', { market });
  const lines = [...first.lines];
  for (let cursor = more; cursor !== undefined;) {
    const page = await client.call('market_grid', { market, cursor });
    lines.push(...page.lines);
    ({ cursor } = page);
  }
  return { ...first, lines };
}

/** Of the feeder and of the graphs of neighbourhood markets; empty: this chain knows none. */
async function gridNodes(actor: Actor): Promise<ReadonlySet<string>> {
  const markets = actor.parameters.markets.map(configOf);
  const edges = markets.flatMap(({ params }) => params.edges);
  const looking = markets.find(looksAtLines);
  const lines = looking === undefined ? [] : (await publishedBy(actor, looking.id)).lines;
  return new Set([...edges, ...lines].flatMap(({ from, to }) => [from, to]));
}

/** The chain accepts any name of a bus, so a missing or mistyped one can only earn a warning. */
export async function isUnknownBus(actor: Actor, node: string): Promise<boolean> {
  const nodes = await gridNodes(actor);
  return nodes.size > 0 && !nodes.has(node);
}

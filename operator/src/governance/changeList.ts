// Changes of the chain (consensus 8.5) as commands find and show them.
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';

type Answer = ResultOf<'chain_changes'>;
export type ChangeView = Answer['changes'][number];

/** All pages. */
export async function changesOf(
  client: Pick<RpcClient, 'call'>,
  { open }: { readonly open: boolean },
): Promise<readonly ChangeView[]> {
  const changes: ChangeView[] = [];
  let cursor: string | undefined;
  do {
    const more = cursor === undefined ? {} : { cursor };
    const page: Answer = await client.call('chain_changes', { open, ...more });
    changes.push(...page.changes);
    ({ cursor } = page);
  } while (cursor !== undefined);
  return changes;
}

const LEAST_DIGITS = 4;
/** Digits of an id that lists show; they are enough to name it. */
export const SHOWN_DIGITS = 12;

/** The open change whose id begins like this. Throws USAGE, UNKNOWN_CHANGE. */
export function changeThatIs(changes: readonly ChangeView[], id: string): ChangeView {
  if (!new RegExp(`^[0-9a-f]{${LEAST_DIGITS},64}$`).test(id))
    throw new ProtocolError('USAGE', 'expected the id of a proposal, as listed by busbar changes');
  const found = changes.filter((one) => one.id.startsWith(id));
  const [first] = found;
  if (first === undefined)
    throw new ExplainedError('UNKNOWN_CHANGE', explain('errors.votes.notOpen', { id }));
  if (found.length === 1) return first;
  throw new ProtocolError(
    'USAGE',
    `${found.length} proposals have an id that begins with ${id}: give more digits of the id`,
  );
}

/** Chain time, as all commands show it. */
export const timeText = (ms: string): string =>
  `${new Date(Number(ms)).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

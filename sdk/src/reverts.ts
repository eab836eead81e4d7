// Tells a watcher that its test chain was reverted to a snapshot (docs/decisions/0067).
import type { ResultOf } from '../../rpc/src/client/typedClient.js';
import type { Call } from './transport.js';
import type { WatchOptions } from './types.js';
import { retry } from './waiting.js';

type Revert = ResultOf<'chain_parameters'>['lastRevert'];

/**
 * Returns the newest revert once, if it came after the previous call. A watcher calls it after it
 * has read the chain and before it yields, because what it has read may be from before the revert.
 */
export type FindRevert = () => Promise<Revert>;

/** A chain whose clock is not stepped is never asked. */
export async function followReverts(
  { call, isStepped }: { readonly call: Call; readonly isStepped: boolean | undefined },
  options: WatchOptions,
): Promise<FindRevert> {
  if (isStepped !== true) return async () => undefined;
  const fetchLast = async (): Promise<Revert> => {
    const parameters = await retry(() => call('chain_parameters', {}, options), options);
    return (parameters as ResultOf<'chain_parameters'>).lastRevert;
  };
  let known = await fetchLast();
  return async () => {
    const before = known;
    known = await fetchLast();
    return known?.count === before?.count ? undefined : known;
  };
}

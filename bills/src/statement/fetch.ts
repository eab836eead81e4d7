// A statement for a reader: from the nodes, or else the one that the household's home has saved.
// The caller verifies either.
import { ProtocolError } from '../../../core/src/errors.js';
import { buildStatement, type Caller, type Wish } from './build.js';
import { DAY_MS } from '../../../core/src/time.js';
import { type Statement, readStatement } from './form.js';
import { localText } from './span.js';
import { toldBy } from './known.js';

/** The result of a home's `my_statement`. */
export interface SavedStatement {
  readonly json?: string | undefined;
  readonly firstTime?: string | undefined;
}

/** A node has no such method. After any failure, the caller reports its own error. */
function fetchSaved(node: Caller, { span }: Wish): Promise<SavedStatement> {
  const call = node.call as (method: string, params: object) => Promise<SavedStatement>;
  return call('my_statement', { month: span.from.slice(0, 7) }).catch(() => ({}));
}

/** Throws as `buildStatement`. HISTORY_PRUNED has the first day that works as `firstDay`. */
export async function fetchStatement(node: Caller, wish: Wish): Promise<Statement> {
  try {
    return await buildStatement(node, wish);
  } catch (error) {
    if (!(error instanceof ProtocolError) || error.code === 'NOT_FOUND') throw error;
    const { from, to, zone } = wish.span;
    const { json, firstTime } = await fetchSaved(node, wish);
    const saved = json === undefined ? undefined : readStatement(JSON.parse(json));
    if (saved?.account === wish.account && saved.span.from === from && saved.span.to === to)
      return saved;
    if (error.code !== 'HISTORY_PRUNED') throw error;
    const firstMs = firstTime ?? (await node.call('chain_retention', {})).firstTime;
    const { aheadMs } = toldBy(await node.call('chain_parameters', {})).community;
    const lastLost = localText(zone, Number(firstMs) + Number(aheadMs) - 1).slice(0, 10);
    const firstDay = localText('UTC', Date.parse(lastLost) + DAY_MS).slice(0, 10);
    if (from >= firstDay) throw error;
    throw new ProtocolError(
      'HISTORY_PRUNED',
      `the history within reach begins on ${firstDay}: choose that day or a later one. For ` +
        'earlier times, use an invoice, or a whole month that the home program has saved',
      { ...error.data, firstDay },
    );
  }
}

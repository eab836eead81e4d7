// Follows an account's journal over HTTP: browsers cannot send a token over a WebSocket.
import { printAccount } from '../../../core/src/ids.js';
import { hasHistory } from '../../../client/src/sending/outcome.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { ProtocolError } from '../errors.js';
import { refuse } from '../requests.js';
import { type FindRevert, followReverts } from '../reverts.js';
import type { Call } from '../transport.js';
import type { BalanceEvent, WatchOptions } from '../types.js';
import { endOnAbort, retry, sleep, startEarly } from '../waiting.js';
import type { Session } from './session.js';

const POLL_MS = 1000;
/** It stands for a place after all receipts of a block. */
const END = 999_999_999;

/** A cursor is "time:height:receipt:line", and is the same on every node. */
const splitCursor = (cursor: string): number[] => cursor.split(':').map(Number);

function isAfter(cursor: string, earlier: string): boolean {
  const others = splitCursor(earlier);
  const differences = splitCursor(cursor).map((part, i) => part - (others[i] ?? 0));
  return (differences.slice(1).find((difference) => difference !== 0) ?? 0) > 0;
}

async function fetchTip({ call }: Session, options: WatchOptions): Promise<string> {
  const { time, height } = await call('node_status', {}, options);
  return `${time}:${height.final}:${END}:0`;
}

/** Oldest first. */
async function listAfter(session: Session, after: string, options: WatchOptions) {
  const { format } = session.units.money;
  const params = { account: printAccount(session.account), from: String(splitCursor(after)[0]) };
  const events: BalanceEvent[] = [];
  let cursor: string | undefined;
  do {
    const asked = { ...params, ...(cursor !== undefined && { cursor }) };
    const page = await session.call('account_journal', asked, options);
    for (const { time, place, after: balance } of page.entries)
      events.push({
        type: 'balance',
        available: format(balance.available),
        locked: format(balance.locked),
        time: new Date(Number(time)),
        cursor: `${time}:${place}`,
      });
    cursor = page.cursor;
  } while (cursor !== undefined);
  return events.filter((event) => isAfter(event.cursor, after)).reverse();
}

async function* follow(
  session: Session,
  start: Promise<[FindRevert, string]>,
  options: WatchOptions,
) {
  const [findRevert, first] = await start;
  for (let cursor = first; ; await sleep(POLL_MS, options.signal)) {
    const tip = await retry(() => fetchTip(session, options), options);
    const isNew = isAfter(tip, cursor);
    const events = isNew ? await retry(() => listAfter(session, cursor, options), options) : [];
    const revert = await findRevert();
    if (revert !== undefined) {
      const restored = `${revert.time}:${revert.height}:${END}:0`;
      if (isAfter(cursor, restored)) cursor = restored;
    } else if (isNew) {
      yield* events.filter((event) => !isAfter(event.cursor, tip));
      cursor = tip;
    }
  }
}

async function findFirst(session: Session, options: WatchOptions): Promise<string> {
  const { cursor } = options;
  if (cursor === undefined) return retry(() => fetchTip(session, options), options);
  if (!/^[0-9]{1,15}(:[0-9]{1,15}){3}$/.test(cursor)) refuse('cursor', 'that of an event');
  const client = { call: session.call } as RpcClient;
  const fromMs = BigInt(splitCursor(cursor)[0] ?? 0);
  if (await retry(() => hasHistory(client, fromMs + 1n), options)) return cursor;
  throw new ProtocolError('HISTORY_PRUNED', 'this node no longer has the events after the cursor');
}

export function watchJournal(
  session: Session,
  options: WatchOptions,
): AsyncIterableIterator<BalanceEvent> {
  const source = { call: session.call as Call, isStepped: session.clock.isStepped };
  const start = Promise.all([followReverts(source, options), findFirst(session, options)]);
  return endOnAbort(follow(session, startEarly(start), options), options.signal);
}

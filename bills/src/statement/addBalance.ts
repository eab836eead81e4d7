// Adds the balance (balance.ts) to a statement. It reads the account's journal from a node, and
// fetches the proofs of the top-ups, payouts and transfers, and of the first and last entry.
import { largest, magnitude } from '../../../core/src/amount.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { isMovement } from '../../../core/src/movements.js';
import { fetchGenesisText } from '../../../rpc/src/client/genesisText.js';
import type { ParamsOf, ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { composeBalance, findJournalRange, type Position } from './balance.js';
import type { Statement } from './form.js';
import { listCentres } from './known.js';

/** Anybody can send a household tiny transfers, so a statement lists only so many: the largest. */
export const MAX_MOVEMENTS = 500;
/** Ends the list of a node that never does. A year of a thousand homes has some 10,000 pages. */
const MAX_JOURNAL_PAGES = 50_000;

type Node = Pick<RpcClient, 'call'>;
type Entry = ResultOf<'account_journal'>['entries'][number];

function parsePosition({ place, time }: Entry): Position {
  const [height = '', receipt, line] = place.split(':');
  const [receiptIndex, lineIndex] = [Number(receipt), Number(line)];
  return { height: BigInt(height), receiptIndex, lineIndex, timeMs: BigInt(time) };
}

const computeSize = ({ available, locked }: Entry): bigint =>
  magnitude(BigInt(available) + BigInt(locked));

const keepLargest = (entries: readonly Entry[]): Entry[] => {
  const bySize = [...entries].sort((a, b) => Number(computeSize(b) - computeSize(a)));
  const kept = new Set(bySize.slice(0, MAX_MOVEMENTS));
  return entries.filter((one) => kept.has(one));
};

const hasCode = (error: unknown, codes: readonly ErrorCode[]): boolean =>
  error instanceof ProtocolError && codes.includes(error.code);

/** What has expired, is hidden from the token or lies in an annulled block counts under `other`. */
function ignoreUnavailable(error: unknown): undefined {
  if (hasCode(error, ['HISTORY_PRUNED', 'RPC_TOKEN', 'NOT_FOUND'])) return undefined;
  throw error;
}

/** Newest first. */
async function* readPages(
  node: Node,
  query: ParamsOf<'account_journal'>,
): AsyncGenerator<readonly Entry[]> {
  let asked = query;
  for (let pages = 0; pages < MAX_JOURNAL_PAGES; pages++) {
    const page = await node.call('account_journal', asked).catch(ignoreUnavailable);
    yield page?.entries ?? [];
    if (page?.cursor === undefined) return;
    asked = { ...asked, cursor: page.cursor };
  }
}

/** Oldest first. Only entries below the height `under` have a proof. */
async function listEntries(node: Node, statement: Statement, under: bigint): Promise<Entry[]> {
  const { fromMs, toMs, hasFirstMark, hasLastMark, includes, marks } = findJournalRange(statement);
  // Beyond the marks, an entry of any type may be the one that shows the balance.
  const innerFromMs = hasFirstMark ? fromMs : (marks[0]?.timeMs ?? toMs - 1n) + 1n;
  const innerToMs = largest(innerFromMs, hasLastMark ? toMs : (marks.at(-1)?.timeMs ?? toMs));
  const parts = [
    { from: innerToMs, to: toMs },
    { from: innerFromMs, to: innerToMs, movements: true },
    { from: largest(fromMs, 0n), to: innerFromMs },
  ].filter(({ from, to }) => from < to);
  let movements: Entry[] = [];
  let [newest, oldest]: (Entry | undefined)[] = [];
  for (const { from, to, ...filter } of parts) {
    const query = { account: statement.account, from: String(from), to: String(to), ...filter };
    for await (const page of readPages(node, query)) {
      const entries = page.filter(
        (one) => BigInt(one.height) < under && includes(parsePosition(one)),
      );
      const found = entries.filter(({ type, period }) => isMovement(type, period));
      if (found.length > 0) movements = keepLargest([...movements, ...found]);
      newest ??= entries[0];
      oldest = entries.at(-1) ?? oldest;
    }
  }
  const ends = [hasLastMark ? undefined : newest, ...movements, hasFirstMark ? undefined : oldest];
  return [...new Set(ends)].filter((one) => one !== undefined).reverse();
}

/** `under` is the height of the statement's last header. */
export async function addBalance(
  node: Node,
  statement: Statement,
  under: bigint,
): Promise<Statement> {
  const listed = await listEntries(node, statement, under);
  const entries: string[] = [];
  for (const { place } of listed) {
    const asked = { place, under: String(under) };
    const found = await node.call('event_proof', asked).catch(ignoreUnavailable);
    if (found !== undefined) entries.push(found.proof);
  }
  const centres = listed.some(({ type }) => type === 'transfer')
    ? listCentres(readGenesis(JSON.parse(await fetchGenesisText(node))))
    : [];
  const { proof, ...told } = { ...statement, proof: { ...statement.proof, entries } };
  const balance = composeBalance({ ...told, proof }, (other) => centres.includes(other));
  return { ...told, balance, proof };
}

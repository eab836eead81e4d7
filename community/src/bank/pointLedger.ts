// Posts the chain's issues and redemptions to the ledger, each once, whoever sent them
// (docs/operators/prepaid.md). The money is posted apart from them, from a bank statement or as
// cash. Both meet on the member's account `pointsDue`, so it does not matter which comes first.
import { findLocalDay } from '../../../bills/src/calendar.js';
import { ProtocolError, ignorePruned } from '../../../core/src/errors.js';
import {
  findPayoutReference,
  formatPayoutReference,
} from '../../../formats/src/bank/payoutReference.js';
import { toldBy } from '../../../bills/src/statement/known.js';
import { pagesOf } from '../../../operator/src/connection/allPages.js';
import { type Parameters, scaleOf } from '../../../operator/src/connection/client.js';
import { bytesOf, accountAt } from '../../../operator/src/signing/submit.js';
import { isLocalTie } from '../../../operator/src/ties/ends.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { type Account, pointsDueAccount } from '../ledger/accounts.js';
import { postEntry } from '../ledger/post.js';
import { findToday, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { listMembers } from '../register/members.js';
import type { Office } from '../register/office.js';
import { parseAccount } from '../../../core/src/ids.js';

type Books = Pick<Office, 'register' | 'client'>;

/** An issue or a redemption, as `points_audit` lists it. */
export type ChainChange = ResultOf<'points_audit'>['entries'][number];

/** `own`: the points of the grid and the pools are no debt of the community. */
type Holding =
  | { readonly kind: 'own' | 'tie' }
  | { readonly kind: 'held'; readonly member: number; readonly payout?: string };

export const computeUnitsPerCent = (parameters: Parameters): bigint =>
  10n ** BigInt(scaleOf(parameters).money - 2);

export const formatChangeSource = (id: number): string => `points ${id}`;

/** Whose points an entry with that source moved; 0 for any other entry. */
export function findChangeMember(register: Register, source: string): number {
  const id = /^points (\d+)$/.exec(source)?.[1];
  const sql = 'SELECT member FROM point_changes WHERE id = ?';
  return id === undefined ? 0 : (register.get<{ member: number }>(sql, Number(id))?.member ?? 0);
}

/** Oldest first. */
export async function fetchChanges(client: RpcClient, fromMs: bigint): Promise<ChainChange[]> {
  const from = String(fromMs);
  const pages = await pagesOf((more) => client.call('points_audit', { from, ...more }));
  return pages.flatMap(({ entries }) => entries.filter(({ type }) => type !== 'grant')).reverse();
}

const TX_ID_DIGITS = 64;

/** A payout is redeemed from the centre's account, and names the household's transfer to it. */
async function findRequester(client: RpcClient, change: ChainChange): Promise<string | undefined> {
  if (change.type !== 'redeem' || change.reference.length !== TX_ID_DIGITS) return undefined;
  try {
    const { receipt } = await client.call('tx_get', { id: change.reference });
    return receipt?.lines.find(({ account }) => account !== change.account)?.account;
  } catch (error) {
    return ignorePruned(error);
  }
}

async function createClassifier({ register, client }: Books) {
  const members = new Map(listMembers(register).map(({ account, id }) => [account, id]));
  const { ties } = await client.call('tie_list', {});
  return async (change: ChainChange): Promise<Holding> => {
    const { account } = change;
    const tie = ties.find((one) => one.account === account);
    if (tie !== undefined) return { kind: isLocalTie(tie) ? 'own' : 'tie' };
    const member = members.get(account);
    if (member !== undefined) return { kind: 'held', member };
    // Only a household's account can have been forgotten.
    const found = await accountAt(client, parseAccount(account));
    if (found?.status === 'system' || found?.roles.includes('grid')) return { kind: 'own' };
    const requester = await findRequester(client, change);
    if (requester === undefined) return { kind: 'held', member: 0 };
    const payout = formatPayoutReference(bytesOf(change.reference));
    return { kind: 'held', member: members.get(requester) ?? 0, payout };
  };
}

/** The accounts that an issue debits and credits. A redemption has the opposite signs. */
function selectAccounts(holding: Holding, change: ChainChange): readonly [Account, Account] {
  if (holding.kind === 'held') return [pointsDueAccount(holding.member), 'points'];
  if (holding.kind === 'own') return ['points', 'points'];
  // Invoices have billed what went over the tie, so its squaring is the other half of that trade.
  return [pointsDueAccount(0), change.type === 'issue' ? 'sales' : 'purchases'];
}

const isPosted = (register: Register, { cause }: ChainChange): boolean =>
  register.get('SELECT 1 FROM point_changes WHERE tx = ?', cause) !== undefined;

/** Returns how many the ledger lacked. `isCash` says which were paid at the cash box. */
export async function postChanges(
  books: Books,
  changes: readonly ChainChange[],
  isCash: (change: ChainChange) => boolean = () => false,
): Promise<number> {
  const { register, client } = books;
  const unposted = changes.filter((change) => !isPosted(register, change));
  if (unposted.length === 0) return 0;
  const parameters = await client.call('chain_parameters', {});
  const classify = await createClassifier(books);
  const holdings = new Map<ChainChange, Holding>();
  for (const change of unposted) holdings.set(change, await classify(change));
  const aheadMs = Number(toldBy(parameters).community.aheadMs);
  const [{ zone }, today] = [readCommunity(register), findToday(register)];
  const post = (change: ChainChange, holding: Holding): void => {
    const units = BigInt(change.amount) * (change.type === 'issue' ? 1n : -1n);
    const { member = 0, payout = undefined } = holding.kind === 'held' ? holding : {};
    const { id } = register.run(
      'INSERT INTO point_changes (tx, timeMs, units, member, payout) VALUES (?, ?, ?, ?, ?)',
      ...[change.cause, BigInt(change.time), units, member, payout],
    );
    const cents = units / computeUnitsPerCent(parameters);
    const [debit, credit] = selectAccounts(holding, change);
    const cashKind = units > 0n ? 'topup' : 'payout';
    postEntry(register, {
      kind: isCash(change) ? cashKind : 'points',
      source: formatChangeSource(id),
      day: Math.min(today, findLocalDay(zone, Number(change.time) + aheadMs)),
      lines: [
        { account: isCash(change) ? 'cash' : debit, cents },
        { account: credit, cents: -cents },
      ],
    });
  };
  register.transact(() => {
    // Another process may have posted some meanwhile.
    for (const [change, holding] of holdings)
      if (!isPosted(register, change)) post(change, holding);
  });
  return unposted.length;
}

/**
 * Posts what the chain has done since `fromMs`, if there is a register. The points have moved by
 * then, so a busy register or node is no failure: the next reconciliation posts what is left.
 */
export async function postRecentChanges(
  client: RpcClient,
  register: Register | undefined,
  fromMs: bigint,
): Promise<void> {
  if (register === undefined) return;
  try {
    await postChanges({ register, client }, await fetchChanges(client, fromMs));
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
  }
}

/** The member, or 0, of the payout that `text` quotes, if `points payouts` has listed it. */
export const findListedPayout = (register: Register, text: string): number | undefined =>
  register.get<{ member: number }>(
    `SELECT member FROM point_changes
     WHERE payout = ? AND payout NOT IN (SELECT number FROM bank_payouts)`,
    findPayoutReference(text),
  )?.member;

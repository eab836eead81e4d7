// Tells the chain which blocks the books no longer need, so that nodes may delete them
// (docs/spec/retention.md).
import { z } from 'zod';
import { defineMeta } from '../register/database.js';
import { type ChainHistory, fetchFirstWholeDay, fetchHistory } from '../register/history.js';
import { MAX_SHIFT_DAYS } from '../bank/repeats.js';
import type { Office } from '../register/office.js';
import { chooseKind } from '../kinds/choose.js';
import { expireDays } from '../reports/tables.js';
import { findCentre } from '../bank/payees.js';
import { findChainMs } from '../memberData/prepaid.js';
import { findOpenRequests } from '../bank/prepaid.js';
import { largest, least } from '../../../core/src/amount.js';
import { listPrepaidRuns, storeProofs } from '../prepaid/proofs.js';
import { listRestorePoints } from '../invoices/restorePoints.js';
import { readCommunity } from '../register/community.js';
import { reconcilePoints } from '../bank/reconcilePoints.js';
import { scrubRegister } from '../office/erase.js';
import { submitTx } from '../../../operator/src/signing/submit.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import type { Parameters } from '../../../operator/src/connection/client.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';

type Keeper = Pick<Office, 'register' | 'client' | 'openCentre' | 'onProgress'>;

/** The bills of a `sharing` market are proved by the state and by headers, which never expire. */
const NO_BLOCK_NEEDED_MS = BigInt(Date.UTC(9999, 0));
const CHECKED_META = defineMeta('invoicedCheck', z.string());

/** The start of what the register has not finished: days, top-ups, payouts and squarings. */
async function findFirstNeededMs(office: Keeper, parameters: Parameters): Promise<bigint> {
  const { register, client } = office;
  const last = listPrepaidRuns(register).at(-1);
  if (last === undefined) return 0n;
  const waiting = register.all<{ day: number }>(
    `SELECT day - ${MAX_SHIFT_DAYS + 2} AS day FROM bank_entries WHERE state = 'due'
     UNION SELECT day FROM bank_payouts WHERE NOT isRedeemed`,
  );
  // The last billed day stays, because the next run begins with its totals.
  const firstDay = Math.min(last.lastDay, ...waiting.map(({ day }) => day));
  const { ties } = await client.call('tie_list', {});
  return ties
    .flatMap(({ account }) => findCentre(register, account)?.squaring ?? [])
    .map(({ fromMs }) => BigInt(fromMs))
    .reduce(least, findChainMs(parameters, last.zone, firstDay));
}

async function markInvoiced(office: Keeper, untilMs: bigint): Promise<void> {
  const body = { market: '', untilMs };
  await submitTx(await office.openCentre(), { kind: 'markInvoiced', body }, { wait: true });
}

interface Advance extends ChainHistory {
  readonly neededMs: bigint;
  readonly backUp: () => Promise<unknown>;
}

/** A request for a payout is only in its block, which therefore stays until it is accepted. */
async function advanceMark(office: Keeper, advance: Advance): Promise<void> {
  const { register, client } = office;
  const { invoicedMs, startMs, firstMs, neededMs } = advance;
  // The search is long, and only a redemption can change its result.
  const { redeemed } = await client.call('chain_supply', {});
  if (register.readMeta(CHECKED_META) === [invoicedMs, neededMs, redeemed].join()) return;
  const { all } = await findOpenRequests(office, invoicedMs < firstMs ? startMs : invoicedMs);
  const untilMs = all.map(({ timeMs }) => timeMs).reduce(least, neededMs);
  if (untilMs > invoicedMs) {
    await reconcilePoints(office);
    await advance.backUp();
    await markInvoiced(office, untilMs);
  }
  if (untilMs < neededMs)
    register.transact(() => register.writeMeta(CHECKED_META, [untilMs, neededMs, redeemed].join()));
}

/**
 * Does nothing on a chain without retention. `backUp` runs after the register has taken what it
 * needs of the blocks, and before they are given up.
 */
export async function releaseBlocks(office: Keeper, backUp: Advance['backUp']): Promise<void> {
  const { register, client } = office;
  const history = await fetchHistory(client);
  const { nodeDays, invoicedMs, expiredMs } = history;
  if (nodeDays === 0) return;
  const parameters = await client.call('chain_parameters', {});
  const hasRuns = listPrepaidRuns(register).length > 0;
  if (!hasRuns && !parameters.markets.some(takesMeters))
    return invoicedMs < NO_BLOCK_NEEDED_MS ? markInvoiced(office, NO_BLOCK_NEEDED_MS) : undefined;
  const neededMs = largest(await findFirstNeededMs(office, parameters), expiredMs);
  const { isSharing } = await chooseKind(office);
  // An operator who bills a prepaid market in another way sets the mark by hand.
  const isOwnMark =
    invoicedMs === NO_BLOCK_NEEDED_MS ||
    (!isSharing && (hasRuns || listRestorePoints(register).length > 0));
  if (isOwnMark && neededMs < invoicedMs) await markInvoiced(office, neededMs);
  await storeProofs(office);
  const firstDay = await fetchFirstWholeDay(client, readCommunity(register).zone);
  // A node that still fetches its history lacks days that have not expired.
  const dueDay = Number(history.dueMs / CHAIN_DAY_MS) + 2;
  if (!isSharing && expireDays(register, Math.min(firstDay, dueDay))) scrubRegister(register);
  if (neededMs > invoicedMs) await advanceMark(office, { ...history, neededMs, backUp });
}

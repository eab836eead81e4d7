// Finds the payouts that households have requested on the chain, for the console and the command.
import { toHex } from '../../../core/src/bytes.js';
import { DAY_MS } from '../../../core/src/time.js';
import { formatPayoutReference } from '../../../formats/src/bank/payoutReference.js';
import { PAYOUT_MEMO } from '../../../home/src/money/payout.js';
import { type Account, accountsOf, pagesOf } from '../../../operator/src/connection/allPages.js';
import { type Actor, bytesOf } from '../../../operator/src/signing/submit.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { createClock, formatKey, type PointChange, readAudit } from './submitChanges.js';
import { fetchHistory } from '../register/history.js';
import { largest, least } from '../../../core/src/amount.js';

interface PayoutRequest {
  readonly change: PointChange;
  readonly home: Account;
  /** Chain time. */
  readonly timeMs: bigint;
}

/** Transfers to a centre with the payout memo, oldest first. */
export async function findRequests(
  client: RpcClient,
  fromMs: bigint,
): Promise<readonly PayoutRequest[]> {
  const accounts = await accountsOf(client);
  const homes = new Map(accounts.map((home) => [home.account, home]));
  const found: PayoutRequest[] = [];
  // Homes pay to the centre of their genesis file, also after a handover (consensus 8.5o).
  const { formerCentres } = await client.call('chain_validators', {});
  const centres = [...accounts.filter(({ role }) => role === 'centre'), ...formerCentres];
  for (const { account: centre } of centres) {
    const pages = await pagesOf((more) =>
      client.call('account_journal', { account: centre, from: String(fromMs), ...more }),
    );
    for (const entry of pages.flatMap(({ entries }) => entries).reverse()) {
      const home = homes.get(entry.counterparty ?? '');
      const amount = BigInt(entry.available);
      if (entry.type !== 'transfer' || amount <= 0n || home === undefined) continue;
      if (!(await isPayout(client, entry))) continue;
      const reference = entry.cause;
      found.push({
        home,
        timeMs: BigInt(entry.time),
        change: { kind: 'redeem', account: centre, amount, reference },
      });
    }
  }
  return found;
}

type Entry = ResultOf<'account_journal'>['entries'][number];

async function isPayout(client: RpcClient, { height, cause }: Entry): Promise<boolean> {
  const pages = await pagesOf((more) => client.call('chain_block', { height, ...more }));
  const tx = pages.flatMap(({ transactions }) => transactions).find(({ id }) => id === cause);
  return (tx?.body as { readonly memo?: unknown } | undefined)?.memo === toHex(PAYOUT_MEMO);
}

/** How far back requests are looked for, unless the operator says otherwise. */
export const REQUEST_DAYS = 366;

export interface Payout extends PayoutRequest {
  /** What its transfer quotes. */
  readonly number: string;
  readonly isRedeemed: boolean;
}

/** Oldest first, with the audit trail that `submitChanges` needs to redeem them. */
export async function listPayouts(actor: Actor, days = REQUEST_DAYS) {
  const { invoicedMs, expiredMs } = await fetchHistory(actor.client);
  const sinceMs = (await createClock(actor))(Date.now() - days * DAY_MS);
  // A request that delays the expiry has to be listed, however old it is.
  const heldMs = days === REQUEST_DAYS && invoicedMs > 0n ? invoicedMs : sinceMs;
  return listPayoutsSince(actor, largest(least(sinceMs, heldMs), expiredMs));
}

export async function listPayoutsSince(actor: Actor, sinceMs: bigint) {
  const requests = await findRequests(actor.client, sinceMs);
  const audit = await readAudit(actor.client, sinceMs);
  const payouts = requests.map(
    ({ change, home, timeMs }): Payout => ({
      timeMs,
      change,
      home,
      number: formatPayoutReference(bytesOf(change.reference)),
      isRedeemed: audit.times.has(formatKey(change)),
    }),
  );
  return { audit, payouts };
}

// The one way in which a payment becomes points, for the console and for the commands.
import { DAY_MS } from '../../../core/src/time.js';
import { parseDay } from '../../../formats/src/bank/date.js';
import type { Actor } from '../../../operator/src/signing/submit.js';
import type { Register } from '../register/database.js';
import { type IdentifiedPayment, type IssueHistory, SEARCH_MARGIN_MS } from './identity.js';
import { fetchChanges, postChanges } from './pointLedger.js';
import {
  type Audit,
  createClock,
  formatChainKey,
  formatKey,
  type PointChange,
  readAudit,
  requireHistory,
  submitChanges,
  type Teller,
} from './submitChanges.js';
import { fetchHistory, skipExpired } from '../register/history.js';

/** The issues among which payments of these days can be. Throws HISTORY_PRUNED. */
export async function readIssueHistory(
  actor: Actor,
  days: readonly string[],
  { allowsExpired = false } = {},
): Promise<IssueHistory & Audit> {
  const toChainTime = await createClock(actor);
  const oldestMs = days.reduce((min, day) => Math.min(min, parseDay(day)), Date.now());
  const neededMs = toChainTime(oldestMs - DAY_MS);
  const { expiredMs } = await fetchHistory(actor.client);
  const isExcused = allowsExpired && expiredMs > 0n && neededMs <= expiredMs;
  if (days.length > 0 && !isExcused) await requireHistory(actor.client, neededMs);
  const fromMs = await skipExpired(actor.client, toChainTime(oldestMs - SEARCH_MARGIN_MS));
  return { ...(await readAudit(actor.client, fromMs)), toChainTime };
}

export interface TopupPlan<P> {
  readonly audit: IssueHistory & Audit;
  /** In the order of the payments. */
  readonly found: readonly IdentifiedPayment<P>[];
}

/** Issues the payments that have no issue yet. */
export async function issueTopups<P>(
  teller: Teller,
  { audit, found }: TopupPlan<P>,
  onIssued: (payment: P) => void,
): Promise<void> {
  const open = new Map(
    found.flatMap(({ change, payment, issuedAs }) =>
      issuedAs ? [] : [[change, payment] as const],
    ),
  );
  const onFinal = (change: PointChange): void => onIssued(open.get(change) as P);
  await submitChanges(teller, [...open.keys()], { audit, onFinal });
}

/** Repeating a change with the same reference within this time moves nothing more. */
const REPEAT_WITHIN_MS = 35 * DAY_MS;

export async function readRecentAudit(actor: Actor): Promise<Audit> {
  const fromMs = (await createClock(actor))(Date.now() - REPEAT_WITHIN_MS);
  return readAudit(actor.client, await skipExpired(actor.client, fromMs));
}

/** Issues or redeems points for cash. `isRepeated`: an earlier attempt had done it. */
export async function exchangeCash(
  { actor, register }: { readonly actor: Actor; readonly register: Register },
  change: PointChange,
): Promise<{ readonly isRepeated: boolean }> {
  const { client } = actor;
  const [audit, key] = [await readRecentAudit(actor), formatKey(change)];
  const earlierMs = audit.times.get(key);
  // Without the register, because the change is posted below as cash.
  if (earlierMs === undefined)
    await submitChanges({ actor, register: undefined }, [change], { audit });
  const changes = await fetchChanges(client, earlierMs ?? audit.untilMs);
  const own = changes.filter((one) => formatChainKey(one) === key);
  await postChanges({ register, client }, own, () => true);
  return { isRepeated: earlierMs !== undefined };
}

// An account as the explorer shows it, with a page of its journal.
import type { Office } from '../register/office.js';
import { createPartyFinder } from './parties.js';
import { fetchHistory } from '../register/history.js';

/** Throws NOT_FOUND. */
export async function describeAccount(office: Office, account: string, cursor?: string) {
  const { client } = office;
  const found = await client.call('account_get', { account });
  const { expiredMs } = await fetchHistory(client);
  const from = String(expiredMs);
  const journal = await client.call('account_journal', {
    account,
    from,
    ...(cursor && { cursor }),
  });
  const findParty = createPartyFinder(office);
  const entries = [];
  for (const { place, height, time, type, counterparty, available, locked } of journal.entries)
    entries.push({
      place,
      type,
      height: BigInt(height),
      timeMs: Number(time),
      available: BigInt(available),
      locked: BigInt(locked),
      party: counterparty === null ? null : await findParty(counterparty),
    });
  const { status, publicKey, meter, available = 0, locked = 0, arrears = 0 } = found;
  // A household links to its meter, and a meter to its household.
  const related = meter && (meter.id === account ? meter.participant : meter.id);
  return {
    party: await findParty(account),
    status,
    publicKey,
    entries,
    available: BigInt(available),
    locked: BigInt(locked),
    arrears: BigInt(arrears),
    related: related === null ? null : await findParty(related),
    older: journal.cursor ?? null,
    /** Where the journal begins, if earlier entries have expired. */
    firstMs: expiredMs > 0n ? Number(expiredMs) : undefined,
  };
}

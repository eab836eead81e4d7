// An account as the explorer shows it, with a page of its journal.
import { ignorePruned } from '../../../core/src/errors.js';
import type { ChainSource } from './source.js';
import type { Trade } from './trades.js';
import { createPartyFinder, type FindParty } from './parties.js';
import { fetchHistory } from '../register/history.js';

const SHOWN_TRADES = 10;

/** The newest trades with other households of this chain. */
async function listTrades(
  { client, findParty }: Pick<ChainSource, 'client'> & { readonly findParty: FindParty },
  query: { readonly account: string; readonly from: string },
): Promise<Trade[]> {
  const own = await findParty(query.account);
  // The journal is worth showing even if the chain has forgotten an old price of shared energy.
  const found = await client.call('account_trades', query).catch(ignorePruned);
  const trades: Trade[] = [];
  for (const { market, period, side, counterparty, energyWh, price, amount } of found?.trades ??
    []) {
    if (counterparty === null || trades.length === SHOWN_TRADES) continue;
    const other = await findParty(counterparty);
    trades.push({
      market,
      period,
      seller: side === 'sell' ? own : other,
      buyer: side === 'sell' ? other : own,
      energyWh: BigInt(energyWh),
      price: BigInt(price),
      amount: BigInt(amount),
      needsSignatures: false,
    });
  }
  return trades;
}

/** Throws NOT_FOUND. */
export async function describeAccount(
  source: ChainSource,
  { account, from: cursor }: { readonly account: string; readonly from?: string | undefined },
) {
  const { client } = source;
  const found = await client.call('account_get', { account });
  const { expiredMs } = await fetchHistory(client);
  const from = String(expiredMs);
  const journal = await client.call('account_journal', {
    account,
    from,
    ...(cursor && { cursor }),
  });
  const findParty = createPartyFinder(source);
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
  const hasTrades = cursor === undefined && found.roles.includes('prosumer');
  return {
    party: await findParty(account),
    status,
    publicKey,
    entries,
    trades: hasTrades ? await listTrades({ client, findParty }, { account, from }) : [],
    available: BigInt(available),
    locked: BigInt(locked),
    arrears: BigInt(arrears),
    related: related === null ? null : await findParty(related),
    older: journal.cursor ?? null,
    /** Where the journal begins, if earlier entries have expired. */
    firstMs: expiredMs > 0n ? Number(expiredMs) : undefined,
  };
}

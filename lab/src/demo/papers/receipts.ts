// The transactions and events of a whole chain, with its homes' names in place of their accounts.
import type { PeriodNews } from '../../../../client/src/agent/news.js';
import { sumOf } from '../../../../core/src/amount.js';
import { accountIdOf, printAccount } from '../../../../core/src/ids.js';
import type { LineKind } from '../../../../core/src/receipt.js';
import type { TxKind } from '../../../../core/src/tx.js';
import { pagesOf } from '../../../../operator/src/connection/allPages.js';
import type { RpcClient } from '../../network/client.js';
import type { Network } from '../../network/network.js';

/** An accepted transaction with its body, or an event with its fields. */
export interface Fields {
  /** The sender of the transaction, or the account of the event. */
  readonly home: string;
  readonly height: bigint;
  /** The id of the transaction or boundary step. */
  readonly source: string;
  /** Of an event: its account's credit afterwards. */
  readonly creditAfter?: number;
  getText(name: string): string;
  getAmount(name: string): bigint;
}

export interface Receipts {
  listTransactions(kind: TxKind): readonly Fields[];
  listEvents(kind: LineKind): readonly Fields[];
  /** Returns the name of a home, and any other account as it is. */
  findName(account: string): string;
}

export async function fetchReceipts(
  client: RpcClient,
  { genesis, homes }: Network,
  lastHeight: bigint,
): Promise<Receipts> {
  const names = new Map(
    homes.map(({ name, owner }) => [
      printAccount(accountIdOf(genesis.chainId, owner.publicKey)),
      name,
    ]),
  );
  const findName = (account: string): string => names.get(account) ?? account;
  const transactions: [kind: string, Fields][] = [];
  const events: [kind: string, Fields][] = [];
  for (let height = 1n; height <= lastHeight; height++) {
    const read = (account: string, source: string, values: Record<string, unknown>): Fields => ({
      home: findName(account),
      height,
      source,
      getText: (name) => findName(String(values[name])),
      getAmount: (name) => BigInt(String(values[name])),
    });
    const asked = { height: String(height) };
    for (const page of await pagesOf((more) => client.call('chain_block', { ...asked, ...more }))) {
      const accepted = new Set(page.receipts.flatMap(({ id, code }) => (code === 'OK' ? id : [])));
      for (const { id, kind, sender, body } of page.transactions)
        if (accepted.has(id)) transactions.push([kind, read(sender ?? '', id, body)]);
      for (const { id, lines } of page.receipts)
        for (const { kind, account, fields, creditAfter } of lines)
          events.push([kind, { ...read(account, id, fields), creditAfter: Number(creditAfter) }]);
    }
  }
  const select = (all: typeof events) => (wanted: string) =>
    all.filter(([kind]) => kind === wanted).map(([, fields]) => fields);
  return { listTransactions: select(transactions), listEvents: select(events), findName };
}

export const sumField = (all: readonly Fields[], name: string): bigint =>
  sumOf(all.map((one) => one.getAmount(name)));

/**
 * Each trade has an event for either party; this returns the seller's. A receipt sorts its events
 * by account, so the order of matching comes from the states of the periods.
 */
export function listSales(receipts: Receipts, seen: readonly PeriodNews[]): readonly Fields[] {
  const { findName } = receipts;
  const findIndex = (sale: Fields): number => {
    const { trades = [] } =
      seen.findLast(({ period }) => period === sale.getAmount('period')) ?? {};
    return trades.findIndex(
      ({ seller, buyer }) =>
        findName(seller) === sale.home && findName(buyer) === sale.getText('counterparty'),
    );
  };
  return receipts
    .listEvents('trade')
    .filter((one) => one.getText('side') === 'sell')
    .sort((a, b) => Number(a.height - b.height) || findIndex(a) - findIndex(b));
}

export const sumValue = (sales: readonly Fields[]): bigint =>
  sumOf(sales.map((sale) => sale.getAmount('energyWh') * sale.getAmount('price')));

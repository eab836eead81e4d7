// Every home's running totals at one moment (settlement 9), for community.ts. A home's figures are
// those of its first `total` event of the period, so a correction never changes a moment that could
// have been read before it: it counts with the next period.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { keyText, u32be } from '../../../core/src/bytes.js';
import { type Excess, mapExcessFields } from '../../../core/src/excess.js';
import { type NamedLine, readLine } from '../../../core/src/line.js';
import { isLineOf } from '../../../core/src/receipt.js';
import { between, type Totals } from '../../../core/src/totals.js';
import { firstPeriodFrom } from '../../../state/src/boundary/timing.js';
import type { TotalsKey } from '../../../state/src/totals/tables.js';
import { receiptsAt } from './eventProof.js';
import { readArchived } from './read.js';
import { ANY_ACCOUNT } from './totals.js';
import type { NodeView, TotalLineAt } from './view.js';
import { type Figures, FORGOTTEN_TOTALS } from '../../../state/src/forget/tables.js';
import { ACCOUNTS } from '../../../state/src/schema.js';
import { ACCOUNT_ID_BYTES, type AccountId } from '../../../core/src/ids.js';
import { ProtocolError, ignorePruned } from '../../../core/src/errors.js';
import { createFigures, mapFigures } from '../../../state/src/totals/figures.js';

/** By account. A home that moved has totals in two markets, which are added. */
export type HomeTotals = ReadonlyMap<string, Figures>;

/** So many homes are read from the state before other work gets its turn. */
const SLICE_HOMES = 1000;

const pause = (): Promise<unknown> => new Promise((done) => setTimeout(done));

const printTotalKey = ({ account, fields }: NamedLine): string =>
  `${fields.market}/${fields.number}/${keyText(account)}`;

/** From the `sharedTotal` events of a receipt, which sort after all its `total` events. */
function readExcesses(lines: readonly Uint8Array[]): ReadonlyMap<string, Excess> {
  const found = new Map<string, Excess>();
  for (let index = lines.length - 1; index >= 0; index--) {
    const bytes = lines[index] as Uint8Array;
    if (isLineOf(bytes, 'total', ANY_ACCOUNT)) break;
    if (!isLineOf(bytes, 'sharedTotal', ANY_ACCOUNT)) continue;
    const line = present(readLine(bytes), 'a stored line is known');
    found.set(
      printTotalKey(line),
      mapExcessFields((name) => line.fields[name] as bigint),
    );
  }
  return found;
}

type Visit = (total: NamedLine, figures: Figures) => void;

/** Calls `visit` with those `total` events of one receipt that `isWanted` picks. */
function visitLines(
  lines: readonly Uint8Array[],
  isWanted: (line: number) => boolean,
  visit: Visit,
): void {
  let excesses: ReadonlyMap<string, Excess> | undefined;
  for (const [line, bytes] of lines.entries()) {
    if (!isWanted(line) || !isLineOf(bytes, 'total', ANY_ACCOUNT)) continue;
    const total = present(readLine(bytes), 'a stored line is known');
    excesses ??= readExcesses(lines);
    const own = between(total.fields as unknown as Totals);
    visit(total, createFigures(own, excesses.get(printTotalKey(total))));
  }
}

/** Calls `visit` with the `total` events of a block, or with those that `isWanted` picks. */
async function visitTotals(
  view: NodeView,
  { height, isWanted }: { height: bigint; isWanted?: (receipt: number, line: number) => boolean },
  visit: Visit,
): Promise<void> {
  const receipts = await readArchived(view, () => receiptsAt(view, height));
  for (const [receipt, { lines }] of receipts.entries())
    visitLines(lines, (line) => isWanted?.(receipt, line) !== false, visit);
}

/** The newest totals of a home in one market. */
export interface Newest extends TotalsKey {
  readonly period: PeriodIndex;
  readonly figures: Figures;
}

/** In place of the account of a forgotten home of which the node has no event. */
const createStandIn = (serial: number): AccountId => u32be(serial) as AccountId;

/**
 * The state keeps the totals of forgotten homes without their accounts. While the node has such a
 * home's last `total` event, that tells which of the older events are its own.
 */
export async function listForgotten(view: NodeView): Promise<readonly Newest[]> {
  // The latest first, so that none is mistaken for a home that had the same totals and went on.
  const all = [...view.world().entries(FORGOTTEN_TOTALS)].sort((a, b) =>
    Number(b.value.period - a.value.period),
  );
  const [accounts, taken] = [new Map<number, AccountId>(), new Set<string>()];
  for (const { key, value } of all) {
    const match = ({ account, fields }: NamedLine, figures: Figures): void => {
      if (accounts.has(key.serial) || fields.market !== key.market) return;
      const differences = mapFigures((name) => figures[name] - value.figures[name]);
      if (Object.values(differences).some(Boolean) || taken.has(keyText(account))) return;
      if (view.world().get(ACCOUNTS, account as AccountId) !== undefined) return;
      accounts.set(key.serial, account as AccountId);
      taken.add(keyText(account));
    };
    for (const height of await view.totalHeights(key.market, value.period))
      await visitTotals(view, { height }, match).catch(ignorePruned);
  }
  return all.map(({ key: { serial, market }, value }) => ({
    market,
    account: accounts.get(serial) ?? createStandIn(serial),
    ...value,
  }));
}

/** `keys` are those of one market. */
async function readMarket(
  view: NodeView,
  { market, period }: { readonly market: string; readonly period: PeriodIndex },
  keys: readonly Newest[],
): Promise<HomeTotals> {
  const found = new Map<string, Figures>();
  const add = ({ account }: Pick<NamedLine, 'account'>, figures: Figures): void => {
    if (!found.has(keyText(account))) found.set(keyText(account), figures);
  };
  for (const height of await view.totalHeights(market, period))
    await visitTotals(view, { height }, (total, figures) => {
      if (total.fields.market === market && total.fields.period === period) add(total, figures);
    });
  // The others had left or not yet joined, or the chain's rules are older than version 6.
  const places = new Map<bigint, Set<string>>();
  for (const [i, key] of keys.filter(({ account }) => !found.has(keyText(account))).entries()) {
    if ((i + 1) % SLICE_HOMES === 0) await pause();
    const { account } = key;
    let place: TotalLineAt | undefined;
    if (key.period <= period) add(key, key.figures);
    else if (account.length === ACCOUNT_ID_BYTES)
      place = await view.totalLine({ market, account, period });
    else throw new ProtocolError('HISTORY_PRUNED', 'this node lacks that time: query a later one');
    if (place === undefined) continue;
    const { height, receipt, line } = place;
    // The last totals before a pause outlast their block.
    const isExpired = height < (view.findFirstEvents?.() ?? 1n);
    const kept = isExpired ? view.bills?.readBillLines(account, height) : undefined;
    const own = kept?.filter((one) => one.receipt === receipt && one.line >= line) ?? [];
    if (own[0]?.line === line) {
      visitLines(
        own.map(({ bytes }) => bytes),
        (index) => index === 0,
        add,
      );
      continue;
    }
    const ofBlock = places.get(place.height) ?? new Set<string>();
    places.set(place.height, ofBlock.add(`${place.receipt}:${place.line}`));
  }
  for (const [height, ofBlock] of places) {
    const isWanted = (receipt: number, line: number): boolean => ofBlock.has(`${receipt}:${line}`);
    await visitTotals(view, { height, isWanted }, add);
  }
  return found;
}

/** Over the periods that began before `ms`, of at least the homes `keys`. Throws HISTORY_PRUNED. */
export async function readHomeTotals(
  view: NodeView,
  ms: bigint,
  keys: readonly Newest[],
): Promise<HomeTotals> {
  const all = new Map<string, Figures>();
  for (const config of view.chain.markets) {
    const market = config.id;
    const period = (firstPeriodFrom(config, ms) - 1n) as PeriodIndex;
    const own = keys.filter((key) => key.market === market);
    if (period < 0n || own.length === 0) continue;
    for (const [account, figures] of await readMarket(view, { market, period }, own)) {
      const other = all.get(account);
      all.set(account, other ? mapFigures((name) => other[name] + figures[name]) : figures);
    }
  }
  // Other requests and the node's own work share this thread.
  if (all.size > SLICE_HOMES / 10) await pause();
  return all;
}

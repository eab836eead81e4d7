// Turns the layout `sheets` on, and gives households and meters their numbers (light-clients 2.3).
import { compareBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { SWITCH_ACCOUNTS_PER_BLOCK } from '../../../core/src/limits.js';
import { type Layout, SHEET_ROWS } from '../../../core/src/sheets.js';
import type { Role } from '../../../core/src/tx.js';
import type { Chain } from '../chain.js';
import { COUNTERSIGNATURES } from '../confirmation/tables.js';
import { CONDUCT } from '../markets/neighbourhood/tables.js';
import { STANDINGS } from '../markets/reputation/tables.js';
import { PEAKS } from '../meters/tables.js';
import { ACCOUNTS, BALANCES, CREDITS, METERS } from '../schema.js';
import type { Table } from '../table.js';
import { TOTALS } from '../totals/tables.js';
import type { World } from '../world.js';
import { LAYOUT, NUMBERS } from './tables.js';
import { beginSecret } from '../secret.js';

export const findLayout = (world: Pick<World, 'get'>): Layout =>
  world.get(LAYOUT, '') === undefined ? 'tree' : 'sheets';

/** Accounts that exist already get their numbers in the blocks that follow. */
export function beginSheets(world: World): void {
  const isMoving = world.entries(ACCOUNTS).length > 0;
  world.set(LAYOUT, '', { home: 0, meter: 0, isMoving, movedTo: undefined });
  beginSecret(world);
}

/** Other roles are few, and keep their leaves in the state tree. */
export function giveNumber(world: World, id: AccountId, role: Role): void {
  const layout = world.get(LAYOUT, '');
  const owner = role === 'prosumer' ? 'home' : role === 'meter' ? 'meter' : undefined;
  if (layout === undefined || owner === undefined || layout[owner] >= SHEET_ROWS) return;
  if (world.get(NUMBERS, id) !== undefined) return;
  world.set(NUMBERS, id, { owner, number: layout[owner] });
  world.set(LAYOUT, '', { ...layout, [owner]: layout[owner] + 1 });
}

/** Any write to a key with a number moves it from the tree to its row. */
function rewrite<K, V>(world: World, table: Table<K, V>, key: NoInfer<K>): void {
  const value = world.get(table, key);
  if (value !== undefined) world.set(table, key, value);
}

/** One block's part of a switch. Leaves of past periods stay in the tree until they expire. */
export function moveAccounts(world: World, chain: Chain): void {
  const { isMoving = false, movedTo } = world.get(LAYOUT, '') ?? {};
  if (!isMoving) return;
  const accounts = world.entries(ACCOUNTS);
  const from = accounts.findIndex(({ key }) => !movedTo || compareBytes(key, movedTo) > 0);
  const part = from < 0 ? [] : accounts.slice(from, from + SWITCH_ACCOUNTS_PER_BLOCK);
  for (const { key: account, value } of part) {
    giveNumber(world, account, value.role);
    rewrite(world, BALANCES, account);
    rewrite(world, CREDITS, account);
    rewrite(world, COUNTERSIGNATURES, account);
    rewrite(world, METERS, account);
    rewrite(world, PEAKS, account);
    for (const { id: market } of chain.markets) {
      rewrite(world, TOTALS, { market, account });
      rewrite(world, STANDINGS, { market, account });
      rewrite(world, CONDUCT, { market, account });
    }
  }
  const { home = 0, meter = 0 } = world.get(LAYOUT, '') ?? {};
  const isDone = part.at(-1) === undefined || part.at(-1) === accounts.at(-1);
  const progress = { isMoving: !isDone, movedTo: isDone ? undefined : part.at(-1)?.key };
  world.set(LAYOUT, '', { home, meter, ...progress });
}

/** How far a switch has come; undefined where none is under way. */
export function measureSwitch(world: World): { moved: number; accounts: number } | undefined {
  const { isMoving = false, movedTo } = world.get(LAYOUT, '') ?? {};
  if (!isMoving) return undefined;
  const accounts = world.entries(ACCOUNTS);
  const moved = accounts.filter(({ key }) => movedTo && compareBytes(key, movedTo) <= 0);
  return { moved: moved.length, accounts: accounts.length };
}

// The line of an account in a settled period: market_settlement without a node (light-clients 4.3).
import { printAccount } from '../../../../core/src/ids.js';
import { OLD_SETTLEMENTS, type OrderKey, SETTLEMENTS } from '../../../../state/src/schema.js';
import type { ReadLeaf } from '../../../../state/src/world.js';
import type { SettlementLine } from './schemas.js';

/** undefined: the period is not settled for it. */
export function lineOf(
  read: ReadLeaf,
  key: OrderKey,
  version?: bigint,
): SettlementLine | undefined {
  const newest = read(SETTLEMENTS, key);
  if (newest === undefined) return undefined;
  const isOld = version !== undefined && version < BigInt(newest.version);
  const found = (isOld ? read(OLD_SETTLEMENTS, { ...key, version }) : undefined) ?? newest;
  return { account: printAccount(key.account), ...found, side: found.side ?? null };
}

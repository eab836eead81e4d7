// Which markets are anonymous, and the alias under which a quote appears there (interfaces
// "Anonymous trade").
import { concatBytes, utf8ToBytes } from './bytes.js';
import { sha256 } from './hash.js';
import { ACCOUNT_ID_BYTES, type AccountId } from './ids.js';
import type { MarketConfig } from './markets.js';

/**
 * Whether the market, or without an id any market, is anonymous. The newest parameters count for
 * all periods: no vote can turn anonymity off.
 */
export const isAnonymous = (
  { markets }: { readonly markets: readonly MarketConfig[] },
  id?: string,
): boolean => markets.some((one) => one.params.anonymous && (id === undefined || one.id === id));

const ALIAS_TAG = utf8ToBytes('alias');

/** Stands for the sender of one transaction. Its next bid has another alias. */
export const computeAlias = (txId: Uint8Array): AccountId =>
  sha256(concatBytes(ALIAS_TAG, txId)).slice(0, ACCOUNT_ID_BYTES) as Uint8Array as AccountId;

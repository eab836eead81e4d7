// source and greenPreference: the centre vouches for what a household generates, and a household
// says whose energy it wants (energy-sources 1, 2).
import type { ChainMs } from '../../../core/src/amount.js';
import { MAX_SOURCE_CHANGES } from '../../../core/src/limits.js';
import { deriveSource, isGreenSource } from '../../../core/src/sources.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { ACCOUNTS } from '../schema.js';
import { accountOf, isCentre, type TxRule } from '../tx/context.js';
import { GREEN_CHOICES, SOURCES } from './tables.js';

interface Changes<T> {
  readonly before: T;
  readonly changes: readonly { readonly atMs: ChainMs; readonly value: T }[];
}

/** Returns undefined if the history is full of changes that unsettled periods may still need. */
function appendChange<T>(history: Changes<T>, value: T, atMs: ChainMs): Changes<T> | undefined {
  const [oldest, ...others] = history.changes;
  if (history.changes.at(-1)?.value === value) return history;
  if (oldest === undefined || history.changes.length < MAX_SOURCE_CHANGES)
    return { before: history.before, changes: [...history.changes, { atMs, value }] };
  // A period lasts at most a day, and its reading deadline is at most a period later.
  if (oldest.atMs + 2n * CHAIN_DAY_MS > atMs) return undefined;
  return { before: oldest.value, changes: [...others, { atMs, value }] };
}

export const source: TxRule<'source'> = (context, { body }) => {
  const { world, timeMs } = context;
  if (!isCentre(context)) return 'NOT_ALLOWED';
  const account = accountOf(context, body.account);
  if (account === undefined) return 'UNKNOWN_ACCOUNT';
  if (account.role !== 'prosumer') return 'NOT_ALLOWED';
  const admitted = { before: deriveSource(account.green), changes: [] };
  const history = appendChange(world.get(SOURCES, body.account) ?? admitted, body.source, timeMs);
  if (history === undefined) return 'SOURCE_LIMIT';
  return () => {
    world.set(SOURCES, body.account, history);
    world.set(ACCOUNTS, body.account, { ...account, green: isGreenSource(body.source) });
  };
};

export const greenPreference: TxRule<'greenPreference'> = (context, { body, sender }) => {
  const { world, timeMs } = context;
  if (context.sender.role !== 'prosumer') return 'NOT_ALLOWED';
  const before = world.get(GREEN_CHOICES, sender) ?? { before: undefined, changes: [] };
  const history = appendChange(before, body.preference, timeMs);
  if (history === undefined) return 'SOURCE_LIMIT';
  return () => world.set(GREEN_CHOICES, sender, history);
};

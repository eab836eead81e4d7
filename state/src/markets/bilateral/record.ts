// The record of a validator: how often it verified rightly, and wrongly (market-bilateral V5, S2).
// Ballots move it, and evidence that it signed twice (consensus 6.2).
import type { ChainMs } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { equalBytes } from '../../../../core/src/bytes.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { networkOf } from '../../draw.js';
import { ACCOUNTS, CREDITS } from '../../schema.js';
import type { World } from '../../world.js';

/** A record of verification fades: both counters halve when their sum reaches this (S2). */
const FADES_AT = 64;

export function recordVote(world: World, id: AccountId, right: boolean): void {
  const own = present(world.get(ACCOUNTS, id), 'a validator is an account');
  const [correct, wrong] = [own.correct + (right ? 1 : 0), own.wrong + (right ? 0 : 1)];
  const part = correct + wrong >= FADES_AT ? 2 : 1;
  world.set(ACCOUNTS, id, {
    ...own,
    correct: Math.floor(correct / part),
    wrong: Math.floor(wrong / part),
  });
  // n is of the account whose credit the validator weighs by (consensus 1.1a).
  const record = networkOf(world).validators.find((v) => equalBytes(v.id, id));
  const home = record?.creditOf ?? id;
  const counters = world.get(CREDITS, home) ?? { D: 0, i: 0, n: 0, readmitMs: 0n as ChainMs };
  const n = right ? counters.n + 1 : 0;
  if (counters.D + counters.i + n > 0 || 'windows' in counters)
    world.set(CREDITS, home, { ...counters, n });
  else if (world.get(CREDITS, home) !== undefined) world.delete(CREDITS, home);
}

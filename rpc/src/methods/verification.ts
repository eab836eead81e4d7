// Who verifies what was delivered in a period, and what they said so far (market-bilateral V4).
import { z } from 'zod';
import { equalBytes } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import type { PeriodKey } from '../../../state/src/schema.js';
import { VERIFYING } from '../../../state/src/verification/tables.js';
import type { World } from '../../../state/src/world.js';
import { accountText, integer, list } from './forms.js';

export const verification = z.object({
  until: integer('end of the verification, chain ms'),
  committee: list(
    z.object({
      account: accountText("the validator's account"),
      said: z.enum(['right', 'wrong', 'nothing']).describe("the validator's verdict so far"),
    }),
  ),
});

/** Nothing where nobody verifies, yet or any more. */
export function verificationOf(world: World, key: PeriodKey) {
  const open = world.get(VERIFYING, key);
  if (open === undefined) return {};
  const { endMs: until, ballots } = open;
  const saidBy = (id: AccountId): 'right' | 'wrong' | 'nothing' => {
    const ballot = ballots.find(({ validator }) => equalBytes(validator, id));
    if (ballot === undefined) return 'nothing';
    return ballot.right ? 'right' : 'wrong';
  };
  const committee = open.committee.map((id) => ({ account: printAccount(id), said: saidBy(id) }));
  return { verification: { until, committee } };
}

// lendCredit: a neighbour's machine validates with the credit and record of its household
// (consensus 8.5p). For a machine that is no validator yet, the vote holds from its promotion.
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { ACCOUNTS } from '../schema.js';
import type { World } from '../world.js';
import type { ChangeRule } from './rule.js';
import { newestValidators, replaceValidators, validatorIn } from './set.js';
import { LENT_CREDITS } from './setTables.js';

/** A household has one validator. */
const isTaken = (world: World, household: AccountId, machine: AccountId): boolean =>
  newestValidators(world).some(
    ({ id, creditOf }) =>
      !equalBytes(id, machine) && (equalBytes(id, household) || equalBytes(creditOf, household)),
  );

/** Returns the account whose credit a machine uses from now on, as it becomes a validator. */
export function takeLentCredit(world: World, machine: AccountId): AccountId {
  const household = world.get(LENT_CREDITS, machine)?.household;
  if (household === undefined) return machine;
  world.delete(LENT_CREDITS, machine);
  return isTaken(world, household, machine) ? machine : household;
}

/** To name the machine itself as the household ends a loan. */
export const lendCredit: ChangeRule<'lendCredit'> = {
  check({ world }, { market, machine, household }) {
    if (market !== '') return 'BAD_ENCODING';
    const [borrower, lender] = [world.get(ACCOUNTS, machine), world.get(ACCOUNTS, household)];
    if (borrower === undefined || lender === undefined) return 'UNKNOWN_ACCOUNT';
    if (!['full', 'validator', 'centre'].includes(borrower.role)) return 'NOT_ALLOWED';
    if (lender.role !== 'prosumer' && !equalBytes(machine, household)) return 'NOT_ALLOWED';
    return isTaken(world, household, machine) ? 'CREDIT_TAKEN' : undefined;
  },
  carryOut({ world }, { machine, household }) {
    const validators = newestValidators(world);
    const old = validatorIn(validators, machine);
    if (old === undefined) world.set(LENT_CREDITS, machine, { household });
    else
      replaceValidators(
        world,
        validators.map((one) => (one === old ? { ...one, creditOf: household } : one)),
      );
  },
};

// lendCredit: a neighbour's machine validates with the credit and record of its household
// (consensus 8.5p). For a machine that is no validator yet, the vote holds from its promotion.
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { supports } from '../../../core/src/rules.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { ACCOUNTS } from '../schema.js';
import type { CheckContext, TxRule } from '../tx/context.js';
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

const setCreditOf = (world: World, machine: AccountId, creditOf: AccountId): void =>
  replaceValidators(
    world,
    newestValidators(world).map((one) =>
      equalBytes(one.id, machine) ? { ...one, creditOf } : one,
    ),
  );

/** To name the machine itself as the household ends a loan. */
export const lendCredit: ChangeRule<'lendCredit'> = {
  mayPropose: ({ chain }, { machine, household }, sender) =>
    supports(chain.version, 'householdLendsCredit') &&
    equalBytes(household, sender) &&
    !equalBytes(household, machine),
  check({ world, chain }, { market, machine, household }, proposer) {
    if (market !== '') return 'BAD_ENCODING';
    // The signature of the proposal is the household's consent, so nobody can use it twice.
    const isAgreed = equalBytes(household, proposer) || equalBytes(household, machine);
    if (!isAgreed && supports(chain.version, 'householdLendsCredit')) return 'NOT_ALLOWED';
    const [borrower, lender] = [world.get(ACCOUNTS, machine), world.get(ACCOUNTS, household)];
    if (borrower === undefined || lender === undefined) return 'UNKNOWN_ACCOUNT';
    if (!['full', 'validator', 'centre'].includes(borrower.role)) return 'NOT_ALLOWED';
    if (lender.role !== 'prosumer' && !equalBytes(machine, household)) return 'NOT_ALLOWED';
    return isTaken(world, household, machine) ? 'CREDIT_TAKEN' : undefined;
  },
  carryOut({ world }, { machine, household }) {
    if (validatorIn(newestValidators(world), machine)) setCreditOf(world, machine, household);
    else world.set(LENT_CREDITS, machine, { household });
  },
};

/** Whether a household sends `lendCredit` to end a loan. That needs no vote. */
export function isEndOfLoan(
  { chain, sender }: Pick<CheckContext, 'chain' | 'sender'>,
  { machine, household }: BodyOf<'lendCredit'>,
): boolean {
  return (
    supports(chain.version, 'householdLendsCredit') &&
    sender.role === 'prosumer' &&
    equalBytes(machine, household)
  );
}

/** Ends the sender's loan, whether `lendCredit` or `join` began it. */
export const endLoan: TxRule<'lendCredit'> = ({ world }, { body: { market, machine }, sender }) => {
  if (market !== '') return 'BAD_ENCODING';
  const isSender = (id?: AccountId): boolean => id !== undefined && equalBytes(id, sender);
  const isUsed = isSender(validatorIn(newestValidators(world), machine)?.creditOf);
  const isPromised = isSender(world.get(LENT_CREDITS, machine)?.household);
  if (isSender(machine) || !(isUsed || isPromised)) return 'NOT_FOUND';
  return () => {
    if (isUsed) setCreditOf(world, machine, machine);
    if (isPromised) world.delete(LENT_CREDITS, machine);
  };
};

// replace: one validator leaves and an admitted machine joins, in the same block (consensus 8.5n).
import { equalBytes } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { AccountId } from '../../../core/src/ids.js';
import { NO_KEY } from '../beacon/keys.js';
import { ACCOUNTS } from '../schema.js';
import type { ApplyContext, CheckContext } from '../tx/context.js';
import { checkAccounts, checkCandidate } from './join.js';
import { takeLentCredit } from './lendCredit.js';
import { createApplication, isMachineName } from './promote.js';
import type { ChangeRule } from './rule.js';
import {
  countToday,
  newestValidators,
  refuseToday,
  replaceValidators,
  validatorIn,
} from './set.js';

interface Swap {
  readonly validator: AccountId;
  readonly account: AccountId;
  readonly name: string;
}

/** The roles of keys that run a node and do not trade. */
export const MACHINE_ROLES: ReadonlySet<string> = new Set(['full', 'validator', 'centre']);

/** Like `newKey`, a swap counts as one departure, because the size of the set stays the same. */
export function checkSeat(context: CheckContext, validator: AccountId): ErrorCode | undefined {
  if (validatorIn(newestValidators(context.world), validator) === undefined) return 'NO_VALIDATOR';
  return refuseToday(context, 'left');
}

export function checkSuccessor(
  context: CheckContext,
  { account, name }: Omit<Swap, 'validator'>,
): ErrorCode | undefined {
  const code = checkCandidate(context, createApplication(name), account);
  const refusal = code === 'SET_FULL' ? checkAccounts(context, [account]) : code;
  if (refusal !== undefined) return refusal;
  const role = context.world.get(ACCOUNTS, account)?.role ?? '';
  return MACHINE_ROLES.has(role) ? undefined : 'NOT_ALLOWED';
}

export function swapValidator(context: ApplyContext, { validator, account, name }: Swap): void {
  const { world } = context;
  const publicKey = world.get(ACCOUNTS, account)?.publicKey;
  if (publicKey === undefined) return;
  countToday(context, 'left');
  const creditOf = takeLentCredit(world, account);
  replaceValidators(world, [
    ...newestValidators(world).filter(({ id }) => !equalBytes(id, validator)),
    { id: account, publicKey, beaconKey: NO_KEY, name, organisation: name, creditOf },
  ]);
}

export const replace: ChangeRule<'replace'> = {
  checkProposal: ({ chain }, { body }) =>
    isMachineName(chain, body.name) ? undefined : 'BAD_TEXT',
  check: (context, body) => checkSuccessor(context, body) ?? checkSeat(context, body.validator),
  carryOut: swapValidator,
};

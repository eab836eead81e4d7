// join: an admitted account becomes a validator (consensus 8.5d).
import type { ErrorCode } from '../../../core/src/errors.js';
import { isTextOf } from '../../../core/src/codec/text.js';
import { RULES } from '../../../core/src/rules.js';
import type { Role, BodyOf } from '../../../core/src/tx.js';
import { type AccountId, accountIdOf } from '../../../core/src/ids.js';
import { ACCOUNTS, type ValidatorRecord } from '../schema.js';
import { networkOf } from '../draw.js';
import { type ApplyContext, type CheckContext, isSuspended } from '../tx/context.js';
import { isPlainName } from '../tx/nickname.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { NO_KEY, refuseGivenKey, registerGivenKey } from '../beacon/keys.js';
import { takeLentCredit } from './lendCredit.js';
import type { ChangeRule } from './rule.js';
import { isConsentGood } from './consent.js';
import {
  countToday,
  newestValidators,
  refuseToday,
  replaceValidators,
  validatorIn,
} from './set.js';

/** The grid company and the regulator judge others; a meter signs readings alone. */
const MAY_VALIDATE: ReadonlySet<Role> = new Set(['prosumer', 'full', 'validator', 'centre']);

const creditedBy = (body: BodyOf<'join'>, sender: AccountId): AccountId => body.creditOf ?? sender;

/** A household has one validator: by its own account or by one that it gives its credit to. */
const sharesAccount = (
  { id, creditOf }: Pick<ValidatorRecord, 'id' | 'creditOf'>,
  accounts: readonly AccountId[],
): boolean => accounts.some((one) => equalBytes(one, id) || equalBytes(one, creditOf));

/** People and rules for votes know centres and validators by name (consensus 8.5d). */
export function hasName({ world }: CheckContext, name: string, sender: AccountId): boolean {
  const own = world.get(ACCOUNTS, sender)?.publicKey;
  const centres = networkOf(world).centres.filter(
    ({ publicKey }) => own === undefined || !equalBytes(publicKey, own),
  );
  return [...centres, ...newestValidators(world)].some((one) => one.name === name);
}

/** Its key was replaced; the id of a validator is made of the key that it votes with. */
function hasLaterKey({ world, chain }: CheckContext, id: AccountId): boolean {
  const key = world.get(ACCOUNTS, id)?.publicKey;
  return key !== undefined && !equalBytes(accountIdOf(chain.chainId, key), id);
}

export function checkAccounts(
  { world, timeMs }: CheckContext,
  ids: readonly AccountId[],
): ErrorCode | undefined {
  for (const id of ids) {
    const account = world.get(ACCOUNTS, id);
    if (account === undefined) return 'UNKNOWN_ACCOUNT';
    if (!MAY_VALIDATE.has(account.role)) return 'NOT_ALLOWED';
    if (isSuspended(account, timeMs)) return 'SUSPENDED';
  }
  return undefined;
}

export const join: ChangeRule<'join'> = {
  mayPropose: () => true,
  checkProposal(context, tx) {
    const { body, sender } = tx;
    const { letters } = RULES[context.chain.version];
    const isGood = [body.name, body.organisation].every((text) => isTextOf(letters, text));
    if (!isGood || !isPlainName(body.name)) return 'BAD_TEXT';
    const isOwnCredit = equalBytes(creditedBy(body, sender), sender);
    if (!isOwnCredit && !isConsentGood(context, tx)) return 'BAD_SIGNATURE';
    return refuseGivenKey(context, context.sender.publicKey, body);
  },
  check: (context, body, sender) =>
    checkCandidate(context, body, sender) ?? refuseToday(context, 'joined'),
  carryOut: addValidator,
};

/** Why an account cannot become a validator, apart from the daily limit. */
export function checkCandidate(
  context: CheckContext,
  body: BodyOf<'join'>,
  id: AccountId,
): ErrorCode | undefined {
  const set = newestValidators(context.world);
  const creditOf = creditedBy(body, id);
  if (validatorIn(set, id) !== undefined) return 'ALREADY_VALIDATOR';
  if (hasLaterKey(context, id)) return 'KEY_FIXED';
  if (set.some((one) => sharesAccount(one, [id, creditOf]))) return 'CREDIT_TAKEN';
  if (hasName(context, body.name, id)) return 'NAME_TAKEN';
  if (set.length >= context.chain.consensus.maxValidators) return 'SET_FULL';
  return checkAccounts(context, [id, creditOf]);
}

export function addValidator(context: ApplyContext, body: BodyOf<'join'>, id: AccountId): void {
  const { world } = context;
  const { name, organisation } = body;
  const account = world.get(ACCOUNTS, id);
  if (account === undefined) return;
  const { publicKey } = account;
  const creditOf = body.creditOf ?? takeLentCredit(world, id);
  const one = { id, publicKey, beaconKey: NO_KEY, name, organisation, creditOf };
  countToday(context, 'joined');
  replaceValidators(world, [...newestValidators(world), one]);
  registerGivenKey(context, id, body);
}

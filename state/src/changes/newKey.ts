// newKey: another key takes the place of a validator's (consensus 8.5d). It has an account of its
// own. The credit of a household stays with it; what belongs to the duty goes along.
import { checkKey } from '../../../core/src/ed25519.js';
import { accountIdOf } from '../../../core/src/ids.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { passSeat } from '../centres/seats.js';
import { ACCOUNTS, type ValidatorRecord } from '../schema.js';
import { isKeyUsed, openAccount } from '../tx/admit.js';
import { NO_KEY, refuseGivenKey, registerGivenKey } from '../beacon/keys.js';
import type { ChangeRule } from './rule.js';
import { isConsentGood } from './consent.js';
import {
  countToday,
  newestValidators,
  refuseToday,
  replaceValidators,
  validatorIn,
} from './set.js';

export const newKey: ChangeRule<'newKey'> = {
  checkProposal(context, tx) {
    const { body } = tx;
    if (!checkKey(body.publicKey)) return 'BAD_KEY';
    if (!isConsentGood(context, tx)) return 'BAD_SIGNATURE';
    return refuseGivenKey(context, body.publicKey, body);
  },
  check(context, { publicKey }, sender) {
    const { world } = context;
    if (validatorIn(newestValidators(world), sender) === undefined) return 'NO_VALIDATOR';
    if (isKeyUsed(context, publicKey)) return 'ALREADY_ADMITTED';
    return refuseToday(context, 'left');
  },
  carryOut(context, body, sender) {
    const { publicKey } = body;
    const { world, chain } = context;
    const old = world.get(ACCOUNTS, sender);
    if (old === undefined) return;
    const id = accountIdOf(chain.chainId, publicKey);
    openAccount(world, id, {
      ...{ ...old, publicKey, role: 'full', partner: undefined, commitment: undefined },
      ...{ pMaxImportW: 0n, pMaxExportW: 0n, green: false, node: '' },
    });
    passSeat(world, { id: sender, publicKey: old.publicKey }, id);
    countToday(context, 'left');
    // Of a key that does not trade the credit goes along: it may be suspended, as it was stolen.
    const heirOf = (one: ValidatorRecord): ValidatorRecord => {
      const isOfKey = old.role !== 'prosumer' && equalBytes(one.creditOf, sender);
      const creditOf = isOfKey ? id : one.creditOf;
      return { ...one, id, publicKey, beaconKey: NO_KEY, creditOf };
    };
    const set = newestValidators(world).map((one) =>
      equalBytes(one.id, sender) ? heirOf(one) : one,
    );
    replaceValidators(world, set);
    registerGivenKey(context, id, body);
  },
};

// leave: somebody is no validator any more (consensus 8.5d), at their own wish, or because their
// node is silent or does what it should not.
import { isTextOf } from '../../../core/src/codec/text.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { RULES } from '../../../core/src/rules.js';
import { MIN_TOLERANT_SET } from '../../../core/src/validators.js';
import type { ChangeRule } from './rule.js';
import {
  countToday,
  newestValidators,
  refuseToday,
  replaceValidators,
  validatorIn,
} from './set.js';

export const leave: ChangeRule<'leave'> = {
  mayPropose: ({ world }, { validator }, sender) => {
    const found = validatorIn(newestValidators(world), validator);
    // Who lends their credit may end that.
    return found !== undefined && equalBytes(found.creditOf, sender);
  },
  checkProposal({ chain }, { body }) {
    return isTextOf(RULES[chain.version].letters, body.reason) ? undefined : 'BAD_TEXT';
  },
  check(context, { validator, allowSmall }) {
    const set = newestValidators(context.world);
    if (validatorIn(set, validator) === undefined) return 'NO_VALIDATOR';
    const stay = set.length - 1;
    if (stay === 0 || (stay < MIN_TOLERANT_SET && !allowSmall)) return 'SET_SMALL';
    return refuseToday(context, 'left');
  },
  carryOut(context, { validator }) {
    const { world } = context;
    countToday(context, 'left');
    const stay = newestValidators(world).filter((one) => !equalBytes(one.id, validator));
    replaceValidators(world, stay);
  },
};

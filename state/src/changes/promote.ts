// promote: several full nodes become validators in one block (consensus 8.5i).
import { keyText } from '../../../core/src/bytes.js';
import { isTextOf } from '../../../core/src/codec/text.js';
import { RULES } from '../../../core/src/rules.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { MIN_TOLERANT_SET } from '../../../core/src/validators.js';
import { NO_KEY } from '../beacon/keys.js';
import type { Chain } from '../chain.js';
import { ACCOUNTS } from '../schema.js';
import { isPlainName } from '../tx/nickname.js';
import { addValidator, checkCandidate } from './join.js';
import type { ChangeRule } from './rule.js';
import { countJoinsLeft, newestValidators } from './set.js';

/**
 * Each node's own credit counts unless a household's was lent to it, and it registers its beacon
 * key itself (consensus 4.5f).
 */
export const createApplication = (name: string): BodyOf<'join'> => ({
  market: '',
  name,
  organisation: name,
  beaconKey: NO_KEY,
  beaconProof: NO_KEY,
  creditOf: undefined,
  consent: undefined,
});

export const isMachineName = ({ version }: Pick<Chain, 'version'>, name: string): boolean =>
  name !== '' && isPlainName(name) && isTextOf(RULES[version].letters, name);

export const promote: ChangeRule<'promote'> = {
  checkProposal({ chain }, { body: { accounts, names } }) {
    if (accounts.length === 0 || names.length !== accounts.length) return 'BAD_TEXT';
    if (!names.every((name) => isMachineName(chain, name))) return 'BAD_TEXT';
    if (new Set(names).size < names.length) return 'NAME_TAKEN';
    return new Set(accounts.map(keyText)).size < accounts.length ? 'ALREADY_VALIDATOR' : undefined;
  },
  check(context, { accounts, names }) {
    for (const [index, id] of accounts.entries()) {
      const refusal = checkCandidate(context, createApplication(names[index] ?? ''), id);
      if (refusal !== undefined) return refusal;
      if (context.world.get(ACCOUNTS, id)?.role !== 'full') return 'NOT_ALLOWED';
    }
    const size = newestValidators(context.world).length + accounts.length;
    if (size > context.chain.consensus.maxValidators) return 'SET_FULL';
    if (size < MIN_TOLERANT_SET) return 'SET_SMALL';
    return accounts.length > countJoinsLeft(context) ? 'SET_LIMIT' : undefined;
  },
  carryOut(context, { accounts, names }) {
    for (const [index, id] of accounts.entries())
      addValidator(context, createApplication(names[index] ?? ''), id);
  },
};

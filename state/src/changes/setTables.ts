// Kinds 100 to 102 of the state: the validators of other heights than the next, and how many have
// changed on a day (consensus 8.5e, 8.5f).
import { list, record, u32, u64, type ValueOf } from '../../../core/src/codec/codec.js';
import { account } from '../../../core/src/fields.js';
import { MAX_VALIDATORS } from '../../../core/src/limits.js';
import { validatorField } from '../tables/chain.js';
import { keyIs, single, table } from '../table.js';

const setField = record('validators', { validators: list(validatorField, MAX_VALIDATORS) });
export const COMING = table({
  kind: 100,
  broughtBy: 5,
  visibility: 'public',
  name: 'coming validators',
  key: keyIs(u64),
  value: setField,
  about: 'key: height. The validator set from that height, while an approved change is pending.',
});

const todayField = record('changes of validators', {
  /** Days of chain time since 1970. */
  day: u64,
  /** Validators before the first change of the day. */
  validators: u32,
  joined: u32,
  /** Those with a new key, too. */
  left: u32,
});
export type Today = ValueOf<typeof todayField>;
export const TODAY = single(
  { kind: 101, broughtBy: 5, visibility: 'public' },
  'changes of validators',
  todayField,
  'The number of validators that joined and left on the last day on which the set changed.',
);

export const BEFORE = single(
  { kind: 102, broughtBy: 5, visibility: 'public' },
  'validators before',
  setField,
  'The validators that signed the last block, if the next block has a different set.',
);

export const SET_TABLES = [COMING, TODAY, BEFORE] as const;

export const LENT_CREDITS = table({
  kind: 154,
  broughtBy: 8,
  visibility: 'public',
  key: keyIs(account),
  value: record('lent credit', { household: account }),
  about: "key: a machine's account id. The household whose credit it will use as a validator.",
});

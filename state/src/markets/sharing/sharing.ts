// The mechanism `sharing` has no bids, no meters and so no period to settle (market-sharing 1).
import { assert } from '../../../../core/src/assert.js';
import type { ChainMechanism } from '../mechanism.js';

function failToSettle(): never {
  assert(false, 'a sharing market has no period to settle');
}

const refuse = () => 'WRONG_MECHANISM' as const;

export const sharing: ChainMechanism = {
  bids: { seal: refuse, reveal: refuse, terms: refuse },
  steps: {},
  settle: failToSettle,
  again: failToSettle,
};

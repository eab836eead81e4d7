// The chain that `busbar setup` creates, for the community of the benchmarks.
import type { Mechanism } from '../../../core/src/markets.js';
import { createSetupMarket, MAX_IDLE_MS } from '../../../operator/src/genesis/setupMarket.js';
import type { ChainChoices } from './community.js';

export const chooseSetupChain = (mechanism: Mechanism): ChainChoices => ({
  mechanism,
  layout: 'sheets',
  consensus: { maxIdleMs: MAX_IDLE_MS },
  market: createSetupMarket({ mechanism, feedIn: '0.08', retail: '0.30' }),
});

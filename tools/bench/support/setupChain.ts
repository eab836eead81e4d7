// The chain that `busbar setup` creates, for the community of the benchmarks.
import type { Mechanism } from '../../../core/src/markets.js';
import { createSetupGenesis } from '../../../operator/src/genesis/setupMarket.js';
import type { ChainChoices } from './community.js';

export function chooseSetupChain(mechanism: Mechanism): ChainChoices {
  const market = { mechanism, feedIn: '0.08', retail: '0.30' };
  const file = createSetupGenesis({ name: '', currency: 'EUR', market, centre: '', grid: '' });
  const { layout, consensus, markets } = file;
  return { mechanism, layout, consensus, market: (markets as object[])[0] } as ChainChoices;
}

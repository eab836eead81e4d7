// How green an account is, for the draw of committees (consensus 4.3a): the kWh whose labels it
// has, as labels or in certificates, held or retired, beside the energy that it has used.
import { largest, least, PPM } from '../../../core/src/amount.js';
import { keyText } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { LABELS_PER_CERTIFICATE } from '../../../core/src/limits.js';
import type { Chain } from '../chain.js';
import { TOTALS } from '../totals/tables.js';
import type { World } from '../world.js';
import { queueOf } from './queue.js';
import { HOLDINGS } from './tables.js';

const WH_PER_KWH = 1000n;

/** Labels stand for a kWh each. */
export function greenKwh(world: World, account: AccountId): bigint {
  const certificates = BigInt(world.entries(HOLDINGS, keyText(account)).length);
  const [made, held] = (['made', 'held'] as const).map(
    (queue) => queueOf(world, { account, queue }).count,
  ) as [bigint, bigint];
  return made + held + certificates * BigInt(LABELS_PER_CERTIFICATE);
}

function usedWh(world: World, { markets }: Chain, account: AccountId): bigint {
  return markets.reduce((sum, { id: market }) => {
    const totals = world.get(TOTALS, { market, account });
    return totals === undefined ? sum : sum + totals.added.importWh - totals.back.importWh;
  }, 0n);
}

/** By how much the weight of a validator with this credit rises, ppm. */
export function greenRaise(world: World, chain: Chain, account: AccountId): number {
  const { greenWeightPpm, greenFromKwh } = chain.consensus;
  if (greenWeightPpm === 0) return 0;
  // Who has hardly used anything yet has shown nothing.
  const used = largest(usedWh(world, chain, account), BigInt(greenFromKwh) * WH_PER_KWH);
  const share = least((greenKwh(world, account) * WH_PER_KWH * PPM) / used, PPM);
  return Number((share * BigInt(greenWeightPpm)) / PPM);
}

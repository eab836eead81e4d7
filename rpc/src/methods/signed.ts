// A contract of a market of reputation, where three sign: as contract_get, account_contracts and
// market_period show it.
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { marketOf } from '../../../state/src/chain.js';
import { contractsOf } from '../../../state/src/markets/reputation/contracts.js';
import type { PeriodKey } from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';
import { withoutOwn } from './hide.js';
import { signedContract, type SignedContract } from './leaves/schemas.js';
import { signedView } from './leaves/signed.js';
import type { Leaves } from './read.js';
import type { Sight } from './sight.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

/** Contracts of a period to which an account is a party, in the order of matching. */
export function signedOf(
  { world, leaves }: { readonly world: World; readonly leaves: Leaves },
  key: PeriodKey,
  account: AccountId,
): readonly SignedContract[] {
  if (!hasTrait(marketOf(leaves.chain, key.market)?.mechanism, 'signsContracts')) return [];
  return contractsOf(world, key)
    .filter(({ contract: { seller, buyer } }) =>
      [seller, buyer].some((party) => equalBytes(party, account)),
    )
    .map((one) => signedView(leaves, one.key.id, one.contract));
}

interface Parties {
  readonly seller: string;
  readonly buyer: string;
}

export const isParty = ({ seller, buyer }: Parties, sight: Sight): boolean =>
  sight.home(seller) || sight.home(buyer);

/** What was delivered is for its parties. */
export const signedFor = (contract: SignedContract, sight: Sight): SignedContract =>
  isParty(contract, sight) ? contract : withoutOwn(contract, signedContract);

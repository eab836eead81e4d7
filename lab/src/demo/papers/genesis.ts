// The genesis of a paper's run. Its market has the paper's own rules, and none of the founding
// settings that a demo otherwise takes from `busbar setup`, such as residual sharing.
import type { LocalGenesis } from '../../network/genesis.js';
import type { NewGenesis } from '../../network/local.js';
import { keepPublished } from '../../network/published.js';
import { genesisFor } from '../prepare.js';
import type { Paper } from './paper.js';

/** A connection carries more than its meter counts, so that a home can declare too much. */
const CONNECTION_FACTOR = 3;

function applyRules(genesis: LocalGenesis, paper: Paper): object {
  const { options, modules = {}, params, profiles, guests } = paper;
  const { retail, feedIn } = options;
  const own = { ...genesis.markets[0], modules, params: { retail, feedIn, ...params } };
  return {
    ...keepPublished(genesis, options),
    markets: guests === undefined ? [own] : [own, guests.market],
    accounts: genesis.accounts.map((account, i) =>
      i < profiles.homes.length
        ? account
        : { ...account, meter: { ...account.meter, market: guests?.market.id } },
    ),
  };
}

export function describePaperGenesis(
  paper: Paper,
  seed: number,
): Omit<NewGenesis, 'rate' | 'wallStartMs'> {
  const { id, options, profiles, guests, green } = paper;
  const homes = [...profiles.homes, ...(guests?.profiles.homes ?? [])];
  const usual = genesisFor(options, { ...profiles, homes });
  return {
    ...usual,
    connectionKw: (index) => CONNECTION_FACTOR * usual.connectionKw(index),
    // The keys follow from the name, so each seed has its own draws and tie-breaks.
    name: `paper-${id}-seed-${seed}`,
    currency: 'CNY',
    green: (index) => green.includes(homes[index]?.name ?? ''),
    amend: (genesis) => applyRules(genesis, paper),
  };
}

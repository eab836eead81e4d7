// A home knows its chain from the genesis file. The rules of a period also depend on later votes.
import { isVersion, supports } from '../../../core/src/rules.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { UPGRADES } from '../../../state/src/versions/tables.js';
import { termsIn } from '../../../state/src/versions/versions.js';

/** Returns the leaves with the upgrades and the market parameters that their state proves. */
export function addProvedRules(leaves: Leaves): Leaves {
  const { read, chain } = leaves;
  const stored = (chain.version > 1 && read(UPGRADES, '')?.all) || [];
  const upgrades = stored.flatMap(({ from, to, ...when }) =>
    isVersion(from) && isVersion(to) ? [{ from, to, ...when }] : [],
  );
  const current = supports(chain.version, 'terms') ? termsIn({ get: read }, chain) : chain;
  return { ...leaves, chain: { ...current, upgrades } };
}

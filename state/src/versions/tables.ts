// Kind 97 of the state: when the chain moved to other rules (consensus 8.6). A chain that never did
// has no such leaf.
import { UPGRADES_LEAF, upgradesField } from '../../../core/src/upgrades.js';
import { single } from '../table.js';

export const UPGRADES = single(
  { kind: UPGRADES_LEAF.kind, broughtBy: 2, visibility: 'public' },
  'upgrades',
  upgradesField,
  'When the rules version changed, and from which to which; absent if it never did.',
);

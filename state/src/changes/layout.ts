// layout: the validators switch a running chain to the layout `sheets` (consensus 8.5l).
import { beginSheets, findLayout } from '../sheets/layout.js';
import { heightIn } from './height.js';
import type { ChangeRule } from './rule.js';
import { CHANGES } from './tables.js';

export const layout: ChangeRule<'layout'> = {
  check: ({ world }) => (findLayout(world) === 'sheets' ? 'NOT_SUPPORTED' : undefined),
  carryOut({ world }) {
    beginSheets(world);
    // A second proposal could never be approved, and would ask for votes until it lapses.
    for (const { key, value } of world.entries(CHANGES))
      if (value.kind === 'layout' && value.status === 'open')
        world.set(CHANGES, key, { ...value, status: 'called off', height: heightIn(world) });
  },
};

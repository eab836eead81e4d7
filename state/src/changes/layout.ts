// layout: the validators switch a running chain to the layout `sheets` (consensus 8.5l).
import { beginSheets, findLayout } from '../sheets/layout.js';
import { callOff, LAYOUT_SUBJECT } from './rivals.js';
import type { ChangeRule } from './rule.js';

export const layout: ChangeRule<'layout'> = {
  check: ({ world }) => (findLayout(world) === 'sheets' ? 'NOT_SUPPORTED' : undefined),
  carryOut({ world }) {
    beginSheets(world);
    callOff(world, LAYOUT_SUBJECT);
  },
};

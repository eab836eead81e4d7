// meter_list: all meters of a chain with what the operator has to know of each.
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { ACCOUNT_ID_BYTES } from '../../../core/src/ids.js';
import { ACCOUNTS, METERS } from '../../../state/src/schema.js';
import { isUnbound } from '../../../state/src/tx/context.js';
import { bytes, flag, integer, list, paged, text } from './forms.js';
import { meterView } from './leaves/account.js';
import { meter } from './leaves/schemas.js';
import { method } from './method.js';
import { pageAfter } from './page.js';
import { leavesAt } from './read.js';

const listed = meter.extend({
  bound: flag('false: its binding has ended'),
  pMaxImportW: integer('most that its connection may draw'),
  pMaxExportW: integer('most that its connection may feed in'),
  node: text('node of the grid at which its home is'),
});

export const meterMethods = {
  meter_list: method({
    scope: 'operate',
    summary:
      'All meters in the order of their accounts: whose they are, who holds their keys, and what ' +
      'they showed last.',
    params: z.strictObject({
      cursor: bytes('of the previous page', ACCOUNT_ID_BYTES).optional(),
    }),
    result: paged({ meters: list(listed) }),
    run(view, { cursor }) {
      const leaves = leavesAt(view);
      const { page, ...next } = pageAfter(view.world().entries(METERS), cursor);
      const meters = page.map(({ key, value }) => {
        const home = present(leaves.read(ACCOUNTS, value.participant), 'a meter has its home');
        const { pMaxImportW, pMaxExportW, node } = home;
        const own = meterView(leaves, { id: key, meter: value });
        return { ...own, bound: !isUnbound(value), pMaxImportW, pMaxExportW, node };
      });
      return { meters, ...next, at: leaves.at };
    },
    forHomes: 'same',
  }),
};

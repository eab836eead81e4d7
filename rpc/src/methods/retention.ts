// chain_retention: how long nodes keep old blocks, and where this node's history begins.
import { z } from 'zod';
import { chooseRetentionDays } from '../../../core/src/retention.js';
import { findExpiry, HOLD_REASONS, readRetention } from '../../../state/src/retention/expiry.js';
import { count, integer, stated } from './forms.js';
import { method } from './method.js';
import { atTip, findEventTime } from './read.js';

export const retentionMethods = {
  chain_retention: method({
    scope: 'read',
    household: true,
    summary: "Returns how long nodes keep transactions and events, and where this node's begin.",
    params: z.strictObject({}),
    result: stated({
      centreDays: count('days that a centre keeps them; 0: for good'),
      nodeDays: count('days that other nodes keep them; 0: for good'),
      days: count('which of the two applies to this node'),
      invoicedUntil: integer('chain ms; the books need no earlier block'),
      due: integer('chain ms; earlier blocks are old enough for this node to delete'),
      hold: z
        .object({
          reason: z
            .enum(HOLD_REASONS)
            .describe('`open`: not settled, or still correctable; `vote`: the days are new'),
          since: integer('chain ms; if this is before `due`, it delays the deletion'),
        })
        .describe('the oldest thing that is still needed'),
      firstHeight: integer('this node has all events from this block on'),
      firstTime: integer('chain ms of that block'),
    }),
    run(view) {
      const state = { world: view.world(), chain: view.chain };
      const { centreDays, nodeDays, invoicedMs: invoicedUntil } = readRetention(state);
      const days = chooseRetentionDays({ centreDays, nodeDays }, view.roles);
      const [tip, firstHeight] = [view.tip(), view.findFirstEvents?.() ?? 1n];
      const { dueMs: due, hold } = findExpiry(state, tip.timeMs, days);
      return {
        centreDays,
        nodeDays,
        days,
        invoicedUntil,
        due,
        hold: { reason: hold.reason, since: hold.sinceMs },
        firstHeight,
        firstTime: firstHeight > tip.height ? tip.timeMs : findEventTime(view, firstHeight),
        at: atTip(view),
      };
    },
    forHomes: 'same',
  }),
};

// The diagnosis in the result of `node_why`: one state with one cause. Commands, pages, metrics and
// alerts present it, and derive no state of their own.
import { z } from 'zod';
import { count, flag, integer, list, signed, text } from './forms.js';

const NODE_STATES = ['healthy', 'degraded', 'behind', 'cut off', 'halted'] as const;

export const cause = z.object({
  code: text('code of the cause: see errors.md'),
  detail: text('human-readable explanation'),
});
export type Cause = z.output<typeof cause>;

const validator = z.object({
  name: text('its name on the chain'),
  isOwn: flag('whether it is this node'),
  reason: text(
    'why it does not vote: "offline", "silent", "starting", "behind" or an error code; null: it ' +
      'votes; "unknown": this node is cut off',
  ).nullable(),
  since: integer(
    'with a reason: when this node last saw it able to vote, chain ms; null: not since its start',
  ).nullable(),
});

export const diagnosis = z
  .object({
    state: z
      .enum(NODE_STATES)
      .describe('healthy, degraded: blocks arrive, without or with a fault; otherwise they do not'),
    summary: text('the state in English'),
    cause: cause.nullable().describe('the one cause and its remedy; null: the state is healthy'),
    others: list(cause).describe('further faults that do not follow from the cause'),
    notices: list(cause).describe('what is no fault, such as a proposal that awaits a vote'),
    validators: list(validator),
    quorum: count('validators that a block needs'),
    tolerated: signed(
      'further validators that may fail; negative: so many must return; null: this node is cut off',
    ).nullable(),
    blockTime: integer('time of the newest final block, chain ms'),
  })
  .describe("the chain's state as this node sees it");
export type Diagnosis = z.output<typeof diagnosis>;

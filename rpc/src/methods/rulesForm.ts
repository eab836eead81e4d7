// The result of `node_rules`: the newest rules version that each machine and home has reported.
import { z } from 'zod';
import { accountText, bytes, count, integer, list, text } from './forms.js';

const report = {
  version: count(
    'the newest rules version that it knows; null: not reported, as by release 0.10.0',
  ).nullable(),
  seenAt: integer('when a node last saw it, chain ms; null: never').nullable(),
};

export const rulesResult = z.object({
  machines: list(
    z.object({
      publicKey: bytes("the node's public key", 32),
      name: text('its name on the chain'),
      ...report,
    }),
  ).describe('the centres, validators and admitted full nodes'),
  homes: list(z.object({ account: accountText('the household'), ...report })).describe(
    'the households that have connected with a home program',
  ),
});
export type RulesView = z.output<typeof rulesResult>;

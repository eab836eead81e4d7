// chain_changes: what is proposed to change on the chain, and what was decided (consensus 8.5).
import { z } from 'zod';
import { equalBytes } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { bodyOf, countVotes } from '../../../state/src/changes/change.js';
import { rivalsOf } from '../../../state/src/changes/rivals.js';
import { CHANGES, endOf } from '../../../state/src/changes/tables.js';
import { networkOf } from '../../../state/src/draw.js';
import { changeWords, listLaterTerms, namesIn } from './changeWords.js';
import {
  accountText,
  count,
  cursor,
  flag,
  hash,
  integer,
  list,
  named,
  paged,
  text,
} from './forms.js';
import { method } from './method.js';
import { pageFrom } from './page.js';
import { atTip } from './read.js';
import { showBody, type ShownValue } from './show.js';

const who = {
  account: accountText('account id'),
  name: text('name of the validator or centre; null: the account is neither').nullable(),
};

const change = z.object({
  id: hash('id of the proposing transaction'),
  kind: text('kind of the proposing transaction'),
  about: text('description of the proposal'),
  body: named<ShownValue>('fields by kind: see transactions.md'),
  proposer: z.object(who),
  proposed: integer('time of the proposal, chain ms'),
  until: integer('time at which an undecided proposal expires, chain ms'),
  status: z
    .enum(['open', 'accepted', 'refused', 'called off', 'withdrawn'])
    .describe(
      'called off: a rival for the same market or layout was approved first; withdrawn: by its ' +
        'proposer, from rules version 6',
    ),
  rivals: list(hash('id of another proposal')).describe(
    'open proposals that are called off if this one is approved first',
  ),
  height: integer('height of the block that decided the proposal; null: undecided').nullable(),
  votes: list(z.object({ ...who, yes: flag('false: a vote against') })),
  missing: count('approvals still needed'),
  silent: list(z.object(who)).describe('validators that have not voted'),
});

export const changeMethods = {
  chain_changes: method({
    scope: 'read',
    household: true,
    summary:
      'Lists governance proposals that are open or were decided in the last 30 days, newest first.',
    params: z.strictObject({
      open: flag('true: only open proposals').optional(),
      cursor: cursor.optional(),
    }),
    result: paged({
      quorum: count('approvals that a proposal needs'),
      changes: list(change),
    }),
    run(view, { open = false, cursor: from }) {
      const world = view.world();
      const { timeMs } = view.tip();
      const all = world
        .entries(CHANGES)
        .filter(({ value }) => value.status !== 'open' || timeMs < endOf(value))
        .filter(({ value }) => !open || value.status === 'open')
        .sort((a, b) => Number(b.value.proposedMs - a.value.proposedMs));
      const { page, ...next } = pageFrom(all, from);
      const { validators } = networkOf(world);
      const nameOf = namesIn(world, view.chain.chainId);
      const shown = (id: AccountId) => ({ account: printAccount(id), name: nameOf(id) ?? null });
      const changes = page.map(({ key, value }) => {
        const { kind, votes, status, height } = value;
        const { yes, quorum } = countVotes(world, value);
        const hasVoted = (id: AccountId): boolean =>
          votes.some(({ validator }) => equalBytes(validator, id));
        const isOpen = status === 'open';
        return {
          id: key.id,
          kind,
          about: changeWords(value, {
            nameOf,
            chain: view.chain,
            laterTerms: listLaterTerms(world, value),
          }),
          body: showBody(bodyOf(value)),
          proposer: shown(value.proposer),
          proposed: value.proposedMs,
          until: endOf(value),
          status,
          rivals: rivalsOf(world, { key, value }),
          height: isOpen ? null : height,
          votes: votes.map((vote) => ({ ...shown(vote.validator), yes: vote.yes })),
          missing: isOpen ? quorum - yes : 0,
          silent: isOpen
            ? validators.filter(({ id }) => !hasVoted(id)).map((v) => shown(v.id))
            : [],
        };
      });
      const { quorum } = countVotes(world, { votes: [] });
      return { quorum, changes, ...next, at: atTip(view) };
    },
    forHomes: 'same',
  }),
};

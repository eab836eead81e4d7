// chain_election: who holds the bookkeeping right, and how the other validators stand
// (consensus 3.9).
import { z } from 'zod';
import { printAccount } from '../../../core/src/ids.js';
import { type SeatedValidator, validatorsOf } from '../../../state/src/draw.js';
import { listCandidatures } from '../../../state/src/election/bookkeeper.js';
import { computeTermEnergy, readTotals } from '../../../state/src/election/counts.js';
import { CANDIDACIES, ELECTION, TERM_COUNTS } from '../../../state/src/election/tables.js';
import { accountText, count, integer, list, stated, text } from './forms.js';
import { own, withoutOwn } from './hide.js';
import { method } from './method.js';
import { atTip } from './read.js';
import type { NodeView } from './view.js';

const candidate = z.object({
  account: accountText("the validator's account"),
  name: text("the validator's name"),
  household: accountText('the account whose energy counts'),
  candidacy: z
    .enum([...CANDIDACIES, 'notCounted'])
    .describe('notCounted: the validator had no household at the start of the last term'),
  term: own(
    z
      .object({
        meteredWh: integer('import and export'),
        uncoveredWh: integer('import that no guarantee of origin covers'),
      })
      .describe('the running term so far; null: the household does not stand in it')
      .nullable(),
  ),
});

export const electionMethods = {
  chain_election: method({
    scope: 'read',
    household: true,
    summary: 'Returns the election of the validator that proposes first and earns block grants.',
    params: z.strictObject({}),
    result: stated({
      hours: count('length of a term; 0: there is no election'),
      minKwh: count('least energy that a candidate must have metered in a term'),
      next: integer('time of the next election, chain ms; null: none').nullable(),
      bookkeeper: accountText('the validator that proposes first; null: a centre does').nullable(),
      candidates: list(candidate).describe('in the order of the last election'),
    }),
    run: describeElection,
    forHomes: (answer, sight) => ({
      ...answer,
      candidates: answer.candidates.map((one) =>
        sight.meter(one.household) ? one : withoutOwn(one, candidate),
      ),
    }),
    hidden: 'Without `operate`, a token gets `term` only for its own accounts.',
  }),
};

function describeElection(view: NodeView) {
  const [world, { chain }] = [view.world(), view];
  const {
    hours = 0,
    minKwh = chain.consensus.electionMinKwh,
    endMs = null,
  } = world.get(ELECTION, '') ?? {};
  const validators = hours === 0 ? [] : validatorsOf(world, chain, view.tip().timeMs);
  const stood = listCandidatures(world, validators);
  const counted = new Set<SeatedValidator>(stood.map(({ validator }) => validator));
  const others = validators
    .filter((validator) => !counted.has(validator))
    .map((validator) => ({ validator, candidacy: 'notCounted' as const }));
  const candidates = [...stood, ...others].map(({ validator, candidacy }) => {
    const { id, name, creditOf } = validator;
    const start = world.get(TERM_COUNTS, creditOf);
    const term = start ? computeTermEnergy(readTotals(world, chain, creditOf), start) : null;
    return { account: printAccount(id), name, household: printAccount(creditOf), candidacy, term };
  });
  const bookkeeper = candidates.find(({ candidacy }) => candidacy === 'ranked')?.account ?? null;
  const next = hours === 0 ? null : endMs;
  return { hours, minKwh, next, bookkeeper, candidates, at: atTip(view) };
}

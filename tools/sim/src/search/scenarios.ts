// Who proposes when and who is in the first committee: every case that is not another one with
// names changed.
import { FAULTY, HONEST } from './height.js';
import type { Scenario } from './rules.js';

const COMMITTEES = [
  [0, 1],
  [0, 2],
  [1, 2],
  [0, FAULTY],
  [1, FAULTY],
  [2, FAULTY],
] as const;

/** The faulty one proposes in the first round, a later one, or in none that is looked into. */
const ordersOf = (rounds: number): readonly (readonly number[])[] =>
  Array.from({ length: rounds + 1 }, (_, place) => [
    ...HONEST.slice(0, place),
    FAULTY,
    ...HONEST.slice(place),
  ]);

/** The duties of each honest node, in no order: equal for scenarios that differ in names alone. */
const dutiesOf = ({ proposers, committee, rounds }: Scenario): string =>
  HONEST.map((node) => {
    const place = proposers.indexOf(node);
    return `${place < rounds ? place : 'later'} ${committee.includes(node)}`;
  })
    .sort()
    .join();

export function scenarios(rest: Omit<Scenario, 'proposers' | 'committee'>): readonly Scenario[] {
  const all = ordersOf(rest.rounds).flatMap((proposers) =>
    COMMITTEES.map((committee): Scenario => ({ ...rest, proposers, committee })),
  );
  const seen = new Set<string>();
  return all.filter((scenario) => {
    const duties = dutiesOf(scenario);
    return !seen.has(duties) && seen.add(duties) !== undefined;
  });
}

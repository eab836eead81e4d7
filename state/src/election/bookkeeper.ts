// Who holds the bookkeeping right at a height (consensus 3.9c): the best candidate of the last
// election that is still in good order. It follows from the state after the previous block alone.
import { keyText } from '../../../core/src/bytes.js';
import { offencesOf } from '../centres/evidence.js';
import { standInOf } from '../centres/turns.js';
import type { SeatedValidator } from '../draw.js';
import type { World } from '../world.js';
import { type Candidacy, ELECTION } from './tables.js';

export interface Candidature {
  readonly validator: SeatedValidator;
  readonly candidacy: Candidacy;
}

/** Why a validator may not lead now, if it had `offences` before; undefined: it may. */
export function findBar(
  world: World,
  validator: SeatedValidator,
  offences: number,
): Candidacy | undefined {
  if (offencesOf(world, validator.id).count > offences) return 'signedTwice';
  if (!validator.eligible) return 'ineligible';
  return standInOf(world, validator.publicKey) === undefined ? undefined : 'away';
}

/** The candidates of the last election that still validate, in its order, as they stand now. */
export function listCandidatures(
  world: World,
  validators: readonly SeatedValidator[],
): readonly Candidature[] {
  const candidates = world.get(ELECTION, '')?.candidates ?? [];
  if (candidates.length === 0) return [];
  const byHousehold = new Map(validators.map((one) => [keyText(one.creditOf), one]));
  return candidates.flatMap(({ household, candidacy, offences }) => {
    const validator = byHousehold.get(keyText(household));
    if (validator === undefined) return [];
    const bar = candidacy === 'ranked' ? findBar(world, validator, offences) : undefined;
    return [{ validator, candidacy: bar ?? candidacy }];
  });
}

/** undefined: there is no election, or no candidate is left, so the centres propose first. */
export const findBookkeeper = (
  world: World,
  validators: readonly SeatedValidator[],
): SeatedValidator | undefined =>
  listCandidatures(world, validators).find(({ candidacy }) => candidacy === 'ranked')?.validator;
